#include "sim/record/recorder/lag_meter.hpp"

#include <algorithm>
#include <utility>

#include "core/group/coordinator.hpp"
#include "core/replication/partition.hpp"
#include "sim/run/check/failover.hpp"
#include "sim/run/check/positions.hpp"
#include "sim/run/history/share_history.hpp"
#include "sim/run/world/view.hpp"
#include "sim/run/world/world.hpp"

namespace kafkasim::sim {

namespace {

TopicPartition offsets_partition_of(const View& view, const std::string& group) {
  const TopicId topic = view.names().offsets_topic;
  return {topic, core::coordinator_partition(group, view.metadata().partition_count(topic))};
}

// A new topic with the same name begins at offset 0, without committed offsets.
void forget_offsets(LagMeter::Group& group, const TopicDeleted& deletion) {
  for (TopicPartition tp{deletion.topic, 0}; tp.partition < deletion.partitions; ++tp.partition) {
    if (const auto lag = group.lag.find(tp); lag != group.lag.end()) group.total -= std::exchange(lag->second, 0);
    group.visible.erase(tp);
    group.committed.erase(tp);
  }
}

}  // namespace

LagMeter::LagMeter(const World& world) {
  const auto& topics = world.plan->names->topics;
  for (const GroupSpec& spec : world.scenario().consumers) {
    groups_[spec.name];
    for (std::size_t t = 0; t < topics.size(); ++t) {
      const bool subscribed = std::find(spec.topics.begin(), spec.topics.end(), topics[t]) != spec.topics.end();
      const bool assigned = std::any_of(spec.assign.begin(), spec.assign.end(),
                                        [&](const AssignedPartition& at) { return at.topic == topics[t]; });
      if (subscribed || assigned) readers_[TopicId{static_cast<std::int32_t>(t)}].push_back(spec.name);
    }
    // What lies in the logs at the start is known from the start.
    for (const TopicPartition tp : partitions_read(View{world}, spec))
      if (const core::Partition* leader = View{world}.leader_replica(tp))
        groups_[spec.name].visible[tp] = leader->high_watermark().value();
  }
}

bool LagMeter::watches(std::size_t note_kind) const {
  return !groups_.empty() && (note_kind == kNoteKind<HighWatermarkMoved> || note_kind == kNoteKind<TopicDeleted> ||
                              note_kind == kNoteKind<ShareRecordsChanged> || note_kind == kNoteKind<ShareStateLoaded>);
}

void LagMeter::noted(const World& world, HostIndex, const Note& note) {
  if (const auto* changed = get_if<ShareRecordsChanged>(&note)) return count_completed(world, changed->key);
  if (const auto* loaded = get_if<ShareStateLoaded>(&note)) return count_completed(world, loaded->state.key);
  if (const auto* deletion = get_if<TopicDeleted>(&note)) {
    for (auto& [name, group] : groups_) {
      forget_offsets(group, *deletion);
      look(world, group);
    }
    return;
  }
  const auto& moved = get<HighWatermarkMoved>(note);
  if (moved.partition.topic == world.plan->names->offsets_topic) return hear_commits(world, moved.partition);
  const auto readers = readers_.find(moved.partition.topic);
  if (readers == readers_.end()) return;
  for (const std::string& name : readers->second) {
    if (world.mirror && moved_client(View{world}, name) != nullptr) continue;
    Group& group = groups_[name];
    std::int64_t& visible = group.visible[moved.partition];
    visible = std::max(visible, moved.to.value());  // followers and new leaders are behind for a moment
    update(group, moved.partition);
    look(world, group);
  }
}

// A commit counts when the coordinator's log has it, whenever the member hears of it.
void LagMeter::hear_commits(const World& world, TopicPartition kept) {
  const View view{world};
  if (const auto count = static_cast<std::size_t>(view.metadata().partition_count(kept.topic));
      by_offsets_partition_.size() != count) {
    by_offsets_partition_.assign(count, {});
    for (const auto& [name, group] : groups_)
      if (count > 0)
        by_offsets_partition_[static_cast<std::size_t>(offsets_partition_of(view, name).partition)].push_back(
            view.group(name));
  }
  if (kept.partition >= std::ssize(by_offsets_partition_)) return;
  for (const GroupId id : by_offsets_partition_[static_cast<std::size_t>(kept.partition)]) {
    const core::GroupCoordinator* coordinator = view.coordinator(id);
    if (coordinator == nullptr) continue;
    Group& group = groups_[view.names().group(id)];
    const core::Partition* leader = view.leader_replica(kept);
    const bool leads = leader != nullptr && leader->is_leader() && !coordinator->loading(kept.partition);
    if (!leads || !read_new_commits(group, id, *coordinator, *leader))
      for (const auto& [tp, committed] : coordinator->committed(id)) set_committed(group, tp, committed.offset);
    group.commits_until = leads ? leader->high_watermark() : Offset{};
    group.commits_epoch = leads ? leader->leader_epoch() : LeaderEpoch{};
    look(world, group);
  }
}

// In a group with many partitions, the new records of the log tell faster which offsets have changed. Returns false if
// the caller must compare all offsets.
bool LagMeter::read_new_commits(Group& group, GroupId id, const core::GroupCoordinator& coordinator,
                                const core::Partition& leader) {
  constexpr std::size_t kManyPartitions = 256;
  const core::CommittedOffsets& committed = coordinator.committed(id);
  const Offset end = leader.high_watermark();
  if (committed.size() < kManyPartitions || group.commits_epoch != leader.leader_epoch() || group.commits_until > end)
    return false;
  const auto& batches = leader.log().batches();
  auto batch = std::partition_point(batches.begin(), batches.end(), [&group](const Batch& candidate) {
    return candidate.next_offset() <= group.commits_until;
  });
  for (; batch != batches.end() && batch->base_offset < end; ++batch) {
    const auto* records = batch->contents ? get_if<GroupRecords>(&*batch->contents) : nullptr;
    if (records == nullptr) return false;  // a transaction marker
    for (const GroupRecord& record : *records) {
      const auto* commit = get_if<OffsetCommitRecord>(&record.value);
      const auto found = commit != nullptr && commit->group == id ? committed.find(commit->partition) : committed.end();
      if (found != committed.end()) set_committed(group, found->first, found->second.offset);
    }
  }
  return true;
}

void LagMeter::set_committed(Group& group, TopicPartition tp, Offset offset) {
  // Unlike try_emplace(), find() needs no search in a dense map.
  const auto found = group.committed.find(tp);
  std::int64_t& known = found != group.committed.end() ? found->second : (group.committed[tp] = -1);
  if (std::exchange(known, offset.value()) != offset.value()) update(group, tp);
}

// For a share group, the number of complete offsets takes the place of the committed offset.
void LagMeter::count_completed(const World& world, SharePartitionKey key) {
  const std::string& name = world.plan->names->group(key.group);
  const SharePartitionHistory* partition = world.shares->group(key.group)->find(key.partition);
  if (partition == nullptr) return;
  Group& group = groups_[name];
  group.committed[key.partition] = partition->completed.size();
  update(group, key.partition);
  look(world, group);
}

void LagMeter::update(Group& group, TopicPartition tp) {
  const auto committed = group.committed.find(tp);
  if (committed == group.committed.end()) return;
  const std::int64_t fresh = std::max<std::int64_t>(0, group.visible[tp] - committed->second);
  std::int64_t& lag = group.lag[tp];
  group.total += fresh - lag;
  lag = fresh;
  group.max_partition = std::max(group.max_partition, lag);
}

// One event may move several partitions: only what is true behind it counts.
void LagMeter::look(const World& world, Group& group) {
  if (world.phase == Phase::traffic) group.with_traffic = group.total;
  if (group.total > group.max) {
    group.at_first_commit = group.max == 0 && group.total > 1;
    group.max = group.total;
    group.drained = kNever;
  } else if (group.total == 0 && group.max > 0 && group.drained == kNever) {
    group.drained = world.now();
  }
}

}  // namespace kafkasim::sim
