#include "sim/run/simulation/reader_needs.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <list>
#include <optional>
#include <set>
#include <string>
#include <type_traits>

#include "core/broker/share/share_views.hpp"
#include "core/group/coordinator.hpp"
#include "sim/run/history/share_history.hpp"
#include "sim/run/simulation/gc_roots.hpp"
#include "sim/run/world/state_stores.hpp"
#include "sim/run/world/view.hpp"
#include "sim/run/world/world.hpp"
#include "sim/scenario/model/client_verbs.hpp"

namespace kafkasim::sim {
namespace {

// Visits the requests of a consumer. One that waits for a connection is sent even after its partitions are revoked.
template <class Visit>
void each_pending_request(const core::Consumer& consumer, Visit&& visit) {
  consumer.each_field([&]<class Part>(const char*, const Part& transport) {
    if constexpr (std::is_same_v<Part, core::consumer::Transport>)
      transport.each_field([&]<class Field>(const char*, const Field& requests) {
        if constexpr (std::is_same_v<Field, std::list<core::consumer::Outcome>>)
          for (const core::consumer::Outcome& pending : requests) visit(pending.request.request);
      });
  });
}

// The offsets in messages that are in transit, in a queue or waiting at a broker. A late request gets the same response
// as without the collection, and a consumer starts at the offset that a response names.
LeastOffsets named_in_messages(const World& world) {
  LeastOffsets named;
  const auto fetched = [&](const auto& partitions) {
    for (const FetchRequest::Partition& part : partitions) lower(named, part.partition, part.fetch_offset);
  };
  const auto told = [&](const auto& partitions) {
    for (const auto& part : partitions) lower(named, part.partition, part.offset);
  };
  const auto requested = [&](const Request& request) {
    if (const auto* fetch = get_if<FetchRequest>(&request)) fetched(fetch->partitions);
    if (const auto* commit = get_if<OffsetCommitRequest>(&request)) told(commit->partitions);
  };
  for (const Host& host : world.hosts)
    if (const core::Consumer* consumer = host.consumer()) each_pending_request(*consumer, requested);
  world.network.envelopes().each([&](const Envelope& envelope) {
    if (const auto* request = get_if<Request>(&envelope.body)) {
      requested(*request);
    } else if (const auto* response = get_if<Response>(&envelope.body)) {
      if (const auto* committed = get_if<OffsetFetchResponse>(response)) told(committed->partitions);
      if (const auto* offsets = get_if<ListOffsetsResponse>(response)) told(offsets->partitions);
      if (const auto* states = get_if<ReadShareGroupStateResponse>(response))
        for (const ShareStateResult& result : states->partitions)
          lower(named, result.state.key.partition, result.state.start_offset);
      if (const auto* acquired = get_if<ShareFetchResponse>(response))
        for (const ShareFetchResponse::Partition& part : acquired->partitions)
          if (!part.records.empty()) lower(named, part.partition, part.records.front().base_offset);
    }
  });
  for (const Host& host : world.hosts)
    if (const core::Broker* broker = host.broker())
      broker->replicas().waiting_fetches().each([&](const auto& fetch) { fetched(fetch.partitions); });
  return named;
}

// Records that applications hold or can seek back to, wherever their positions and committed offsets are.
void add_held_by_applications(const World& world, LeastOffsets& named) {
  for (const Host& host : world.hosts)
    if (const core::ShareConsumer* consumer = host.share_consumer())
      for (const PolledRecords& records : consumer->unacknowledged()) lower(named, records.partition, records.first);
  for (const ConsumerDriver& driver : world.consumers) {
    for (const PolledRecords& records : driver.to_process) lower(named, records.partition, records.first);
    for (const auto& [tp, open] : driver.work.open) {
      if (!open.offsets.empty()) lower(named, tp, Offset{open.done()});
      if (driver.member.pipeline.transactional() && open.committed < open.end) lower(named, tp, Offset{open.committed});
    }
    for (const auto& [tp, offset] : driver.work.pending_seeks) lower(named, tp, offset);
    if (driver.member.deduplicate != Deduplicate::offset) continue;
    for (const auto& [source, done] : world.processed.at(driver.group)) {  // see seek_own_offsets()
      const bool first_gap = driver.member.workers.threads > 0;
      lower(named, source.preloaded, Offset{first_gap ? done.intervals().begin()->second : done.end_value()});
    }
  }
}

// The topics that a `subscribe` of the timeline names, for any group.
std::set<std::string> subscribed_later(const Scenario& scenario) {
  std::set<std::string> topics;
  for (const Entry& entry : scenario.timeline)
    if (const auto* call = entry.get_if<verbs::Subscribe>()) topics.insert_range(call->topics);
  return topics;
}

bool reads(const World& world, const GroupSpec& group, TopicPartition tp, const std::set<std::string>& later_topics) {
  const std::string& topic = world.plan->names->topic(tp.topic);
  if (group.assign.empty() && may_read(group, topic)) return true;
  return later_topics.contains(topic) || std::ranges::contains(group.topics, topic) ||
         std::ranges::any_of(group.assign, [&](const AssignedPartition& assigned) {
           return assigned.topic == topic && assigned.partition == tp.partition;
         });
}

bool begins_at_the_end(const GroupSpec& group) {
  const auto latest = [](const MemberSpec& member) {
    const OffsetReset reset = member.config.auto_offset_reset;
    return reset == OffsetReset::latest || reset == OffsetReset::none;
  };
  return latest(group.prototype) && std::ranges::all_of(group.members, latest);
}

// How far back a group can begin in a partition, from the nearest to the farthest.
enum class Reach : std::uint8_t { at_commit_or_end, at_commit_or_start, at_start };

Reach may_begin(const Scenario& scenario, const GroupSpec& group) {
  if (begins_at_the_end(group)) return Reach::at_commit_or_end;
  return group.has_random_id || commits_may_expire(scenario, group) ? Reach::at_start : Reach::at_commit_or_start;
}

// Whether no election can undo what a coordinator has committed to this partition, and none has done so.
bool is_on_all_replicas(const View& view, TopicPartition tp) {
  const core::Partition* leader = view.leader_replica(tp);
  if (leader == nullptr || view.history().partition(tp).elections_unclean > 0) return false;
  return std::ranges::all_of(leader->replicas(), [&](BrokerId broker) {
    const core::Partition* replica = view.replica(tp, broker);
    return replica != nullptr && replica->log().log_end() >= leader->high_watermark() &&
           replica->leader_epoch() == leader->leader_epoch() && std::ranges::contains(leader->isr(), broker);
  });
}

// Where a share group can begin again: at the start offset that its coordinator has stored, or at that of a leader.
Offset share_group_start(const World& world, GroupId group, TopicPartition tp) {
  const SharePartitionHistory* history = world.shares->group(group)->find(tp);
  const PartitionHistory& partition = world.history.partition(tp);
  // After a loss, the check of skipped records reads the batches at the reused offsets.
  if (history == nullptr || partition.elections_unclean > 0 || !partition.read_and_lost.empty()) return Offset{0};
  const View view{world};
  const Catalogue& names = view.names();
  const std::int32_t stored_in = core::share_state_partition(names.group(group), names.topic(tp.topic), tp.partition,
                                                             view.metadata().partition_count(names.share_state_topic));
  if (!is_on_all_replicas(view, {names.share_state_topic, stored_in})) return Offset{0};
  Offset start{history->stored_start};
  for (const Host& host : world.hosts)
    if (const auto loaded = host.broker() ? core::share_partition(*host.broker(), {group, tp}) : std::nullopt)
      start = std::min(start, loaded->start_offset);
  return start;
}

// The lower of what the members were told and what the coordinator has. Only the coordinator knows the offsets that a
// transaction has committed.
Offset least_committed(const World& world, GroupId group, TopicPartition tp) {
  const auto& told = world.history.group(group).committed;
  const auto known = told.find(tp);
  const Offset offset = known == told.end() ? Offset{} : known->second;
  if (!offset.known() && !world.history.has_transactions()) return offset;
  const View view{world};
  const TopicPartition log = view.offsets_partition(group);
  if (!is_on_all_replicas(view, log)) return Offset{0};
  if (!world.history.has_transactions()) return offset;
  const core::GroupCoordinator* coordinator = view.coordinator(group);
  if (coordinator == nullptr || coordinator->loading(log.partition)) return Offset{0};
  const core::CommittedOffsets& stored = coordinator->committed(view.current_id(group));
  const auto commit = stored.find(tp);
  if (commit == stored.end()) return offset;
  return offset.known() ? std::min(offset, commit->second.offset) : commit->second.offset;
}

// Where the group would begin if all its members started now. Unknown if that is the end of the log.
Offset restart_offset(const World& world, GroupId id, TopicPartition tp) {
  const GroupSpec& group = world.scenario().consumers[static_cast<std::size_t>(id.value())];
  if (group.share()) return share_group_start(world, id, tp);
  const Reach begins = may_begin(world.scenario(), group);
  const Offset committed = begins == Reach::at_start ? Offset{} : least_committed(world, id, tp);
  return committed.known() || begins == Reach::at_commit_or_end ? committed : Offset{0};
}

}  // namespace

void lower(LeastOffsets& offsets, TopicPartition tp, Offset to) {
  if (!to.known()) return;
  Offset& least = offsets.try_emplace(tp, to).first->second;
  least = std::min(least, to);
}

ReaderNeeds::ReaderNeeds(const World& world)
    : world_{world}, named_{named_in_messages(world)}, later_topics_{subscribed_later(world.scenario())} {
  add_held_by_applications(world, named_);
  for (const Host& host : world.hosts)
    if (const core::Consumer* consumer = host.consumer())
      for (const auto& [tp, partition] : consumer->subscriptions().partitions())
        lower(named_, tp, std::max(partition.position.offset, Offset{0}));  // without a position, it can begin anywhere
}

Offset ReaderNeeds::first_needed(TopicPartition tp, Offset bound) const {
  if (const auto named = named_.find(tp); named != named_.end()) bound = std::min(bound, named->second);
  if (world_.state_stores)  // a task can restore its store from the start of the changelog
    for (const auto& [member, instance] : world_.state_stores->instances)
      if (instance.changelog == tp.topic) return Offset{0};
  const auto [readers, is_new] = readers_.try_emplace(tp.topic);
  const std::vector<GroupSpec>& groups = world_.scenario().consumers;
  for (std::int32_t i = 0; is_new && i < std::ssize(groups); ++i)
    if (!groups[i].assign.empty() || reads(world_, groups[i], tp, later_topics_)) readers->second.push_back(i);
  for (const std::int32_t i : readers->second) {
    if (!groups[i].assign.empty() && !reads(world_, groups[i], tp, later_topics_)) continue;
    if (const Offset restart = restart_offset(world_, GroupId{i}, tp); restart.known())
      bound = std::min(bound, restart);
  }
  return bound;
}

std::set<PayloadId> batches_for_consumers(const World& world) {
  std::set<PayloadId> batches;
  world.network.envelopes().each([&](const Envelope& envelope) {
    const auto* response = get_if<Response>(&envelope.body);
    const auto* fetched = response == nullptr ? nullptr : get_if<FetchResponse>(response);
    if (fetched == nullptr) return;
    for (const FetchResponse::Partition& part : fetched->partitions)
      for (const Batch& batch : part.records) batches.insert(batch.payload);
  });
  for (const Host& host : world.hosts)
    if (const core::Consumer* consumer = host.consumer())
      for (const PayloadId id : consumer->fetched()) batches.insert(id);
  for (const Host& host : world.hosts)
    if (const core::ShareConsumer* consumer = host.share_consumer())
      for (const PayloadId id : consumer->fetched()) batches.insert(id);
  return batches;
}

std::set<PayloadId> polled_batches(const World& world) {
  std::set<PayloadId> batches;
  for (const ConsumerDriver& driver : world.consumers)
    for (const PolledRecords& records : driver.to_process) batches.insert(records.batch->payload);
  return batches;
}

}  // namespace kafkasim::sim
