#include "sim/state/group_beliefs.hpp"

#include <algorithm>
#include <set>

#include "core/base/stable_order.hpp"
#include "core/group/coordinator.hpp"
#include "sim/run/history/group_terms.hpp"
#include "sim/run/progress/group_view.hpp"
#include "sim/run/world/host.hpp"
#include "sim/run/world/view.hpp"

namespace kafkasim::sim {
namespace {

class ConsumerGroupBeliefs {
 public:
  ConsumerGroupBeliefs(const View& view, const std::string& name, const core::GroupDescription& group)
      : view_{view}, name_{name}, group_{group} {}

  PartitionBeliefs collect() const {
    PartitionBeliefs state{name_,
                           {"state.consumer-group",
                            {{"state", state_name(group_.state)},
                             {"epoch", group_.epoch},
                             {"target", group_.assignment_epoch},
                             {"assignor", group_.assignor},
                             {"members", group_.members}}},
                           {}};
    std::set<const core::Consumer*> known;
    for (const core::MemberDescription& member : group_.member_descriptions) {
      state.beliefs.push_back(member_belief(member));
      known.insert(process_of(member));
    }
    for (const Host& host : view_.hosts()) {
      const core::Consumer* consumer = host.up() ? host.consumer() : nullptr;
      if (consumer == nullptr || !host.name.starts_with(name_ + "/") || known.contains(consumer)) continue;
      Belief belief{host.name, label(host.name), clauses({{"state.member.outside"}, client_wait(*consumer)})};
      if (consumer->subscribed() && !consumer->assignment().empty()) belief.stale_reason = {"state.wrong.ownership"};
      state.beliefs.push_back(std::move(belief));
    }
    stable_order(state.beliefs, [](const Belief& a, const Belief& b) {
      return a.name.size() != b.name.size() ? a.name.size() < b.name.size() : a.name < b.name;
    });
    return state;
  }

 private:
  static Message label(const std::string& client) { return {"state.member", {{"name", client}}}; }

  // Null if the process that joined with the member's id has ended.
  const core::Consumer* process_of(const core::MemberDescription& member) const {
    const Host* host = view_.find(member.client);
    const core::Consumer* consumer = host != nullptr && host->up() ? host->consumer() : nullptr;
    return consumer != nullptr && !consumer->closed() && consumer->member_id() == member.id ? consumer : nullptr;
  }

  std::vector<std::string> names(Assignment partitions) const {
    std::ranges::sort(partitions);
    std::vector<std::string> result;
    for (const TopicPartition tp : partitions) result.push_back(view_.names().name(tp));
    return result;
  }

  Message partitions(const char* id, const Assignment& assignment) const {
    return {id, {{"partitions", assignment.empty() ? std::vector{say("state.member.nothing")} : names(assignment)}}};
  }

  Belief member_belief(const core::MemberDescription& member) const {
    std::vector<Message> parts{{member.protocol == GroupType::classic ? "state.member.classic" : "state.member.epoch",
                                {{"epoch", member.epoch}}},
                               partitions("state.member.assigned", member.assigned)};
    if (member.target != member.assigned) parts.push_back(partitions("state.member.target", member.target));
    if (!member.pending_revocation.empty())
      parts.push_back(partitions("state.member.revoking", member.pending_revocation));
    parts.push_back(member_wait(member));
    return {member.client, label(member.client), clauses(parts)};
  }

  Message member_wait(const core::MemberDescription& member) const {
    const core::Consumer* consumer = process_of(member);
    const Host* host = view_.find(member.client);
    if (consumer == nullptr || host->frozen || is_cut_off(view_, *host) || member.epoch == kStaticLeaveEpoch)
      return {"state.member.silent", {{"at", member.session_deadline}}};
    if (Message wait = client_wait(*consumer)) return wait;
    if (Message wait = unreleased(member)) return wait;
    const bool current =
        member.epoch == group_.epoch && member.assigned == member.target && member.pending_revocation.empty();
    if (current) return {};
    if (member.protocol == GroupType::classic) return {"state.member.waits.rejoin"};
    return {"state.member.waits.heartbeat", {{"at", consumer->membership_status().next_heartbeat}}};
  }

  // The partitions of the member's target that other members still hold.
  Message unreleased(const core::MemberDescription& member) const {
    const GroupId id = view_.current_id(view_.group(name_));
    Assignment held;
    for (const TopicPartition tp : member.target)
      if (const MemberId* owner = view_.coordinator(id)->owner(id, tp); owner != nullptr && *owner != member.id)
        held.push_back(tp);
    return held.empty() ? Message{} : partitions("state.member.waits.release", held);
  }

  static Message client_wait(const core::Consumer& consumer) {
    static constexpr const char* kWaits[] = {nullptr,
                                             "state.member.waits.coordinator",
                                             "state.member.waits.metadata",
                                             "state.member.waits.poll",
                                             "state.member.waits.commit",
                                             "state.member.waits.listener"};
    if (consumer.protocol() != GroupProtocol::consumer) return {};
    const core::consumer::MembershipStatus status = consumer.membership_status();
    if (status.state == core::consumer::MembershipState::fatal)
      return {"state.member.failed", {{"error", name(status.error)}}};
    const char* id = kWaits[static_cast<std::size_t>(status.wait)];
    return id == nullptr ? Message{} : Message{id};
  }

  const View& view_;
  const std::string& name_;
  const core::GroupDescription& group_;
};

}  // namespace

std::optional<PartitionBeliefs> consumer_group_beliefs(const View& view, const std::string& group) {
  const auto description = group_description(view, group);
  if (!description || description->type != GroupType::consumer) return std::nullopt;
  return ConsumerGroupBeliefs{view, group, *description}.collect();
}

}  // namespace kafkasim::sim
