#include "sim/run/history/takeovers.hpp"

#include <algorithm>

#include "core/base/invariant.hpp"
#include "sim/run/history/group_terms.hpp"
#include "sim/run/history/pauses/listener_pauses.hpp"

namespace kafkasim::sim {
namespace {

// Returns null if the member has caught up in that partition, or never took it over.
Takeover* open_takeover(GroupHistory& group, HostIndex member, TopicPartition tp) {
  const auto found = group.behind.find(tp);
  if (found == group.behind.end()) return nullptr;
  Takeover& takeover = group.takeovers.at(found->second);
  INVARIANT(takeover.partition == tp, "a takeover is of one partition");
  return takeover.member == member ? &takeover : nullptr;
}

}  // namespace

void record_takeover(GroupHistory& group, const Takeover& takeover) {
  // The previous owner may not know yet that it was removed from the group.
  if (const auto before = group.behind.find(takeover.partition); before != group.behind.end())
    group.takeovers.at(before->second).lost = takeover.assigned;
  group.behind[takeover.partition] = group.takeovers.size();
  group.takeovers.push_back(takeover);
}

void record_takeover_poll(GroupHistory& group, HostIndex member, TopicPartition tp, bool at_log_end, Instant now) {
  Takeover* takeover = open_takeover(group, member, tp);
  if (takeover == nullptr) return;
  takeover->first_poll = std::min(takeover->first_poll, now);
  if (!at_log_end) return;
  takeover->caught_up = now;
  group.behind.erase(tp);
}

void record_takeover_lost(GroupHistory& group, HostIndex member, TopicPartition tp, Instant now) {
  Takeover* takeover = open_takeover(group, member, tp);
  if (takeover == nullptr) return;
  takeover->lost = now;
  group.behind.erase(tp);
}

bool MemberHistory::uses_consumer_protocol(Instant at) const {
  return (std::ranges::upper_bound(protocol_changes, at) - protocol_changes.begin()) % 2 == 1;
}

void History::member_started(HostIndex member, bool consumer_protocol, Instant now) {
  GroupHistory* group = group_of(member);
  if (group == nullptr) return;
  for (ApplicationDeliveries& application : group->applications) application.follow_process(member, true);
  if (!consumer_protocol && !group->members.contains(member)) return;
  MemberHistory& history = group->members[member];
  if (history.uses_consumer_protocol() != consumer_protocol) history.protocol_changes.push_back(now);
}

void History::on(HostIndex, const Decided& note, Instant now) {
  if (!removes_member(note.decision)) return;
  const auto member = std::ranges::find(hosts_, note.member);
  if (member == hosts_.end()) return;
  const auto host = static_cast<HostIndex>(member - hosts_.begin());
  if (GroupHistory* group = group_of(host)) group->members[host].removals.push_back(now);
}

void History::joins(HostIndex member, core::consumer::JoinStep step, Instant now) {
  GroupHistory* group = group_of(member);
  INVARIANT(group != nullptr, "whoever joins has a group");
  end_listener_pauses(*group, member, now);
  group->members[member].joins.push_back({now, step});
}

bool History::catches_up(HostIndex member) const {
  const GroupHistory* group = group_of(member);
  return group != nullptr && !group->behind.empty();
}

void History::caught_up(HostIndex member, TopicPartition tp, Instant now) {
  if (GroupHistory* group = group_of(member)) record_takeover_poll(*group, member, tp, true, now);
}

}  // namespace kafkasim::sim
