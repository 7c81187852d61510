#include "sim/serve/gateway/group_ledger.hpp"

#include <algorithm>

#include "core/base/id_map.hpp"
#include "sim/run/check/outside.hpp"
#include "sim/run/history/history.hpp"
#include "sim/run/progress/progress.hpp"
#include "sim/run/world/world.hpp"

namespace kafkasim::sim::wire {

void append_range(std::vector<FetchedRange>& ranges, const FetchedRange& range) {
  if (range.begin >= range.end) return;
  if (!ranges.empty() && ranges.back().epoch == range.epoch && ranges.back().end == range.begin)
    ranges.back().end = range.end;
  else
    ranges.push_back(range);
}

OutsideGroup& GroupLedger::history_of(GroupId group) const { return world_.outside_history->groups.at(group); }

OutsideLog GroupLedger::current_log(TopicPartition tp) const {
  return {tp, View{world_}.metadata().incarnations.of(tp.topic)};
}

void GroupLedger::set_active(const Member& member, bool active) {
  const auto found = members_.find(member);
  if (found == members_.end()) return;
  for (const TopicPartition tp : found->second.partitions) {
    std::set<Member>& owners = owners_[{found->second.client, tp}];
    if (active)
      owners.insert(member);
    else
      owners.erase(member);
  }
}

void GroupLedger::assigned(const Sender& sender, GroupId group, const MemberId& member, const Assignment& partitions) {
  const Client client{sender.application, sender.client_id};
  owner_ledger_.assigned(sender, group, member, partitions);
  claim_for_member({group, member});
  for (const TopicPartition tp : partitions) {
    Holder& holder = holders_[{group, tp}];
    holder = {.member = member, .client = client, .has_fetched = holder.has_fetched && holder.member == member};
    // What the client has fetched without this assignment was not fetched for the group.
    Stream& stream = streams_[current_log(tp)][client];
    stream.examined[group] = stream.sealed = stream.fetches.size();
  }
  set_active({group, member}, false);
  members_[{group, member}] = {client, sender.connection, partitions, world_.now()};
  set_active({group, member}, true);
}

void GroupLedger::heard_from(const Sender& sender, GroupId group, const MemberId& member) {
  owner_ledger_.heard_from(sender, group, member);
  const auto found = members_.find({group, member});
  if (found != members_.end() && std::exchange(found->second.connection, sender.connection) != sender.connection)
    set_active(found->first, true);
}

void GroupLedger::owns(const Sender& sender, GroupId group, const MemberId& member, Assignment partitions) {
  const auto found = members_.find({group, member});
  if (found == members_.end()) return;
  // The list may lack new partitions that the member has not acknowledged yet.
  partitions.append_range(found->second.partitions);
  owner_ledger_.releases(sender, group, member, OutsideOwner::Release::revoked, partitions);
}

void GroupLedger::confirm_poll_timeout(const Sender& sender, GroupId group) {
  // librdkafka completes unsubscribe() in the next poll(), and then it joins at once. Its timer leaves earlier.
  constexpr Duration kAtOnce = 50ms;
  if (const auto suspected = suspected_.extract({sender.connection, group});
      suspected && (suspected.mapped().stated || world_.now() > suspected.mapped().at + kAtOnce))
    world_.outside_history->applications.at(sender.application).poll_timeouts.push_back(suspected.mapped());
  world_.touched |= domain::consumers;
}

void GroupLedger::joins(const Sender& sender, GroupId group, Duration interval) {
  OutsideApplication& application = world_.outside_history->applications.at(sender.application);
  application.groups.insert(group);
  application.joins_group = true;
  poll_intervals_[{{sender.application, sender.client_id}, group}] = interval;
  confirm_poll_timeout(sender, group);
}

void GroupLedger::commits(const Sender& sender, GroupId group,
                          const std::vector<OffsetCommitRequest::Partition>& partitions) {
  confirm_poll_timeout(sender, group);
  OutsideApplication& application = world_.outside_history->applications.at(sender.application);
  application.groups.insert(group);
  bool moves = false;
  for (const OffsetCommitRequest::Partition& part : partitions) {
    const auto& readings = history_of(group).partitions;
    const auto reading = readings.find(current_log(part.partition));
    const Offset first{reading == readings.end() ? 0 : reading->second.began};
    Offset& last = requested_.try_emplace({group, part.partition}, first).first->second;
    moves = std::exchange(last, part.offset) < part.offset || moves;
  }
  if (!moves) return;
  ++application.offset_commits;
  application.last_work = application.last_commit = world_.now();
  if (const auto holder = holders_.find({group, partitions.front().partition}); holder != holders_.end())
    if (const auto member = members_.find({group, holder->second.member}); member != members_.end())
      member->second.committed_at = {world_.now(), member->second.committed_at.front()};
}

bool GroupLedger::has_uncommitted(GroupId group, const Assignment& partitions) const {
  return std::ranges::any_of(
      partitions, [&](TopicPartition tp) { return uncommitted_offsets(View{world_}, group, current_log(tp)) > 0; });
}

IdMap<GroupId, std::vector<MemberId>> GroupLedger::members_of(HostIndex application) const {
  IdMap<GroupId, std::vector<MemberId>> found;
  for (const auto& [member, membership] : members_)
    if (membership.client.first == application) found[member.first].push_back(member.second);
  return found;
}

void GroupLedger::disconnected(std::int32_t connection) {
  owner_ledger_.disconnected(connection);
  fetchers_.erase(connection);
  std::erase_if(suspected_, [connection](const auto& entry) { return entry.first.first == connection; });
}

void GroupLedger::left(const Sender& sender, GroupId group, const MemberId& member, std::string_view reason) {
  owner_ledger_.releases(sender, group, member, OutsideOwner::Release::left);
  claim_for_member({group, member});
  if (const auto interval = poll_intervals_.find({{sender.application, sender.client_id}, group});
      interval != poll_intervals_.end()) {
    const bool stated = reason.contains("poll timeout has expired");
    const Instant then = world_.now() - interval->second / 10 * 9;  // the client's timer can start before the request
    const auto known = members_.find({group, member});
    if (stated || (reason.empty() && known != members_.end() && known->second.since <= then &&
                   known->second.committed_at.back() <= then && has_uncommitted(group, known->second.partitions)))
      suspected_[{sender.connection, group}] = {world_.now(), group, interval->second, stated};
    if (stated) confirm_poll_timeout(sender, group);
  }
  set_active({group, member}, false);
  if (const auto node = members_.extract({group, member}))
    for (const TopicPartition tp : node.mapped().partitions)
      if (const auto holder = holders_.find({group, tp}); holder != holders_.end() && holder->second.member == member)
        holders_.erase(holder);
}

void GroupLedger::closed_by_client(std::int32_t connection) {
  owner_ledger_.closed_by_client(connection);
  for (const auto& [member, membership] : members_)
    if (membership.connection == connection) set_active(member, false);
}

void GroupLedger::before_deletion(TopicId topic) {
  for (auto& [id, group] : world_.outside_history->groups)
    for (auto& [log, reading] : group.partitions)
      if (log.first.topic == topic) reading.before_deletion = outside_log_facts(View{world_}, id, log);
  for (auto& [host, application] : world_.outside_history->applications)
    for (const TopicPartition tp : View{world_}.partitions(topic))
      application.before_deletion[current_log(tp)] = outside_stored(View{world_}, host, tp);
}

std::set<GroupId> GroupLedger::readers(const Sender& sender, BrokerId broker, TopicPartition tp) {
  std::set<GroupId> groups;
  if (const auto found = owners_.find({{sender.application, sender.client_id}, tp}); found != owners_.end())
    for (const auto& [group, member] : found->second) groups.insert(group);
  if (const auto known = fetchers_.find(sender.connection); known != fetchers_.end()) groups.insert(known->second);
  if (groups.size() != 1) return groups;
  const auto holder = holders_.find({*groups.begin(), tp});
  if (holder == holders_.end() || holder->second.client.second != sender.client_id) return groups;
  // A consumer has one connection to each broker. A second one that is new to the group belongs to another reader.
  const bool is_new = fetchers_.emplace(sender.connection, *groups.begin()).second;
  std::int32_t& first = holder->second.connections[broker];
  if (first == sender.connection || !fetchers_.contains(first))
    first = sender.connection;
  else if (is_new)
    history_of(*groups.begin()).shared_fetches = true;
  return groups;
}

OutsideReading& GroupLedger::reading_from(GroupId group, const OutsideLog& log, std::int64_t offset) const {
  OutsideReading& reading = history_of(group).partitions[log];
  reading.began = reading.began < 0 ? offset : std::min(reading.began, offset);
  world_.touched |= domain::consumers;
  return reading;
}

void GroupLedger::count(GroupId group, const OutsideLog& log, std::int64_t offset,
                        const std::vector<FetchedRange>& ranges, Instant at) {
  OutsideReading& reading = reading_from(group, log, offset);
  // The last response of the previous owner can arrive after the assignment.
  const auto owners = history_of(group).owners.find(log.first);
  const Instant first_fetch = owners == history_of(group).owners.end() ? kNever : owners->second.back().first_fetch;
  const bool is_new_owner = reading.fetched_at < first_fetch && first_fetch <= at;
  if (reading.position >= 0 && (is_new_owner || offset < reading.position))
    reading.resumptions.push_back(
        {is_new_owner ? first_fetch : at, world_.scheduler.executing(), offset, is_new_owner,
         at == world_.now() ? GroupProgress{View{world_}, group}.committed(log.first) : reading.committed,
         end_of_offsets(reading.fetched), end_of_offsets(reading.processed)});
  reading.position = ranges.empty() ? offset : ranges.back().end;
  reading.fetched_at = at;
  for (const FetchedRange& range : ranges) {
    const std::int64_t again = reading.fetched[range.epoch].insert(range.begin, range.end);
    reading.fetches += range.end - range.begin;
    reading.refetches += again;
    if (again > 0) reading.first_refetch = std::min(reading.first_refetch, world_.now());
    if (!reading.resumptions.empty()) reading.resumptions.back().refetches += again;
  }
}

// Only the commits that may explain a missing record or a backward commit are kept, so that their list stays short.
void GroupLedger::note_commit(OutsideReading& reading, std::int64_t from, std::int64_t offset, bool stands) const {
  if (from >= offset) return;
  const bool has_witness = world_.outside_history->has_witness;
  const std::int64_t fetched = count_offsets(reading.fetched, from, offset);
  const std::int64_t early = has_witness ? fetched - count_offsets(reading.processed, from, offset) : 0;
  const auto latest = reading.commits.rbegin();
  const bool follows_backward_commit =
      std::any_of(latest, latest + std::min<std::ptrdiff_t>(std::ssize(reading.commits), kRisesAfterPrematureCommit),
                  [&](const OutsideCommit& commit) { return commit.offset < commit.from && offset <= commit.from; });
  if (early == 0 && fetched >= offset - from && !follows_backward_commit) return;
  const std::int64_t last_line = std::min(offset, end_of_offsets(reading.processed));
  const bool overtakes =
      count_offsets(reading.fetched, from, last_line) > count_offsets(reading.processed, from, last_line);
  reading.commits.push_back({world_.now(), world_.scheduler.executing(), from, offset,
                             stands && overtakes && world_.outside_history->orders_lines});
  if (stands) reading.committed_early += early;
}

// Without a committed offset, a new member should begin where the group began, and any member should leave no gap.
void GroupLedger::note_reset(HostIndex application, GroupId group, const OutsideLog& log, std::int64_t offset) {
  const auto holder = holders_.find({group, log.first});
  const bool is_new = holder != holders_.end() && !std::exchange(holder->second.has_fetched, true);
  const auto known = history_of(group).partitions.find(log);
  if (known == history_of(group).partitions.end() || known->second.committed_at != kNever) return;
  const OffsetsByEpoch& fetched = known->second.fetched;
  const std::int64_t expected = is_new || fetched.empty() ? known->second.began : fetched.rbegin()->second.end_value();
  if (offset > expected && !GroupProgress{View{world_}, group}.committed(log.first).known())
    world_.outside_history->applications.at(application).resets_forward = true;
}

void GroupLedger::fetched(const Sender& sender, const std::set<GroupId>& groups, const OutsideLog& log,
                          std::int64_t offset, const std::vector<FetchedRange>& ranges) {
  for (const GroupId group : groups) {
    note_reset(sender.application, group, log, offset);
    count(group, log, offset, ranges, world_.now());
    if (groups.size() > 1 && !ranges.empty()) history_of(group).shared_fetches = true;
  }
  Stream& stream = streams_[log][{sender.application, sender.client_id}];
  if (stream.fetches.size() == stream.sealed || stream.fetches.back().groups != groups)
    stream.fetches.push_back({groups, offset, world_.now()});
  Fetches& last = stream.fetches.back();
  last.connection = sender.connection;
  last.began = std::min(last.began, offset);
  for (const FetchedRange& range : ranges) append_range(last.ranges, range);
}

void GroupLedger::claim(GroupId group, const OutsideLog& log, Stream& stream, bool contests) {
  stream.sealed = stream.fetches.size();
  for (std::size_t& next = stream.examined[group]; next < stream.fetches.size(); ++next) {
    Fetches& fetches = stream.fetches[next];
    const bool is_shared = !fetches.groups.empty();
    if ((is_shared && (!contests || fetches.ranges.empty())) || !fetches.groups.insert(group).second) continue;
    count(group, log, fetches.began, fetches.ranges, fetches.at);
    if (contests && !is_shared) fetchers_.emplace(fetches.connection, group);  // it may never commit again
    if (is_shared)
      for (const GroupId reader : fetches.groups) history_of(reader).shared_fetches = true;
  }
}

// A member still fetches after it has closed the connection to its coordinator.
bool GroupLedger::claim_for_holder(GroupId group, TopicPartition tp) {
  const auto holder = holders_.find({group, tp});
  if (holder == holders_.end()) return false;
  claim(group, current_log(tp), streams_[current_log(tp)][holder->second.client], false);
  return true;
}

void GroupLedger::claim_for_member(const Member& member) {
  if (const auto found = members_.find(member); found != members_.end())
    for (const TopicPartition tp : found->second.partitions) claim_for_holder(member.first, tp);
}

void GroupLedger::claim_from_any_client(GroupId group, TopicPartition tp, std::optional<HostIndex> application) {
  // Only the fetches of another group's members are certainly not those of this group.
  const auto is_open = [this](const Fetches& fetches) {
    return !fetches.ranges.empty() && std::ranges::all_of(fetches.groups, [this](GroupId other) {
      return history_of(other).rebalances.empty() || history_of(other).shared_fetches;
    });
  };
  int clients = 0;
  for (auto& [client, stream] : streams_[current_log(tp)]) {
    if (application.value_or(client.first) != client.first) continue;
    const auto first = stream.fetches.begin() + static_cast<std::ptrdiff_t>(stream.examined[group]);
    if (std::none_of(first, stream.fetches.end(), is_open)) continue;
    claim(group, current_log(tp), stream, true);
    if (++clients > 1) history_of(group).shared_fetches = true;
  }
}

// Otherwise a commit chooses where the next fetch begins, as a reset of the offsets or a seek in a listener does.
bool GroupLedger::is_reading(GroupId group, TopicPartition tp) const {
  const OutsideGroup& history = history_of(group);
  const auto owners = history.owners.find(tp);
  return owners == history.owners.end() ? !history.partitions.at(current_log(tp)).fetched.empty()
                                        : history.members > 0 && owners->second.back().first_fetch != kNever;
}

void GroupLedger::committed(const Sender& sender, GroupId group, TopicPartition tp, Offset offset, bool stands) {
  if (!offset.known() || View{world_}.metadata().partition(tp) == nullptr) return;
  const OutsideLog log = current_log(tp);
  // A transactional producer has another client.id than the consumer whose offsets it sends.
  if (history_of(group).members == 0 && !stands)
    claim_from_any_client(group, tp, sender.application);
  else if (history_of(group).members == 0 || !claim_for_holder(group, tp))
    claim(group, log, streams_[log][{sender.application, sender.client_id}], true);
  OutsideReading& reading = reading_from(group, log, offset.value());
  const Offset before = stands ? reading.committed : GroupProgress{View{world_}, group}.committed(tp);
  const std::int64_t from = std::max(reading.began, before.value());
  note_commit(reading, from, offset.value(), stands);
  if (offset < before && is_reading(group, tp))
    reading.commits.push_back({world_.now(), world_.scheduler.executing(), before.value(), offset.value()});
  if (stands) {
    OutsideApplication& application = world_.outside_history->applications.at(sender.application);
    application.committed_records += offset.value() - from;
    application.commit_lead =
        std::max(application.commit_lead,
                 application.committed_records - world_.history.producer(sender.application)->counts.acked);
  }
  reading.committed_at = world_.now();
  if (stands) reading.committed = offset;
}

bool GroupLedger::witnessed(GroupId named, TopicPartition tp, std::int64_t offset) {
  std::vector<std::pair<OutsideReading*, LeaderEpoch>> candidates;
  std::vector<OutsideGroup*> fitting;
  const auto look_in = [&](OutsideGroup& group) {
    // The line can arrive after the topic's deletion.
    auto reading = group.partitions.upper_bound(current_log(tp));
    if (reading == group.partitions.begin() || (--reading)->first.first != tp) return false;
    const OffsetsByEpoch& fetched = reading->second.fetched;
    const auto latest = std::find_if(fetched.rbegin(), fetched.rend(),
                                     [offset](const auto& of_epoch) { return of_epoch.second.contains(offset); });
    if (latest == fetched.rend()) return false;
    candidates.emplace_back(&reading->second, latest->first);
    fitting.push_back(&group);
    return true;
  };
  for (auto& [id, group] : world_.outside_history->groups) {
    if (!tp.topic.known() || (named.known() && id != named) || look_in(group)) continue;
    // A consumer with a manual assignment can process a record before its first commit.
    const bool is_meant = named.known() || world_.outside_history->groups.size() == 1;
    if (!claim_for_holder(id, tp) && is_meant && group.rebalances.empty()) claim_from_any_client(id, tp, std::nullopt);
    look_in(group);
  }
  if (candidates.size() != 1) {
    for (auto& [id, group] : world_.outside_history->groups)
      if (candidates.empty() && (!named.known() || id == named)) fitting.push_back(&group);
    for (OutsideGroup* group : fitting) group->shared_witness = true;
    has_stray_line_ = has_stray_line_ || (candidates.empty() && !named.known());
    return false;
  }
  const auto [reading, epoch] = candidates.front();
  ++reading->witnessed;
  const std::int64_t again = reading->processed[epoch].insert(offset, offset + 1);
  reading->witnessed_again += again;
  if (again == 0 && offset < reading->committed.value()) ++reading->late_lines;
  if (!reading->resumptions.empty()) reading->resumptions.back().witnessed_again += again;
  world_.touched |= domain::consumers;
  return true;
}

void GroupLedger::add(GroupId group) {
  if (const auto [added, is_new] = world_.outside_history->groups.try_emplace(group); is_new)
    added->second.shared_witness = has_stray_line_;
}

}  // namespace kafkasim::sim::wire
