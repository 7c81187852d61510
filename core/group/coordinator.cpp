#include "core/group/coordinator.hpp"

#include <algorithm>
#include <utility>

#include "core/base/invariant.hpp"
#include "core/group/consumer_groups.hpp"

namespace kafkasim::core {

GroupCoordinator::GroupCoordinator() = default;

GroupCoordinator::GroupCoordinator(CataloguePtr catalogue, const BrokerConfig& config)
    : catalogue_{std::move(catalogue)}, config_{config}, partitions_{config.offsets_topic_num_partitions} {}

std::int32_t GroupCoordinator::partition_for(GroupId group) const {
  return partition_for(catalogue_->group(group), partitions_);
}

void GroupCoordinator::on_elected(std::int32_t partition, LeaderEpoch epoch, Turn&) { shards_.elect(partition, epoch); }

void GroupCoordinator::load(std::int32_t partition, LeaderEpoch epoch, const std::vector<RecordContentsPtr>& log,
                            Turn& turn, bool long_ago) {
  GroupShard* const found = shards_.loading_in(partition, epoch);
  if (found == nullptr) return;
  GroupShard& shard = *found;
  for (const RecordContentsPtr& contents : log) {
    if (const auto* marker = get_if<TransactionMarker>(&*contents)) {
      shard.replay(*marker);
    } else if (const auto* records = get_if<GroupRecords>(&*contents)) {  // the others belong to share groups
      shard.replay(*records);
      replay_consumer_records(*records);
    }
  }
  shard.loading = false;
  for (const GroupId id : consumer_groups_of(partition)) {
    shard.groups.erase(id);  // its offsets have created an entry
    start_consumer_timers(id, turn);
  }
  for (auto& [id, group] : shard.groups) {
    GroupStep step{turn, config_, deadlines_};
    group.on_loaded(step);
  }
  const Duration interval = config_.offsets_retention_check_interval;
  const auto span = static_cast<std::uint64_t>(nanoseconds(interval));
  const Duration first =
      long_ago ? Duration{static_cast<std::int64_t>(turn.choices.below(Choice::timer_phase, span))} : interval;
  shard.sweep_at = later(turn.now, first);
  arm(turn);
}

void GroupCoordinator::on_resigned(std::int32_t partition, Turn& turn) {
  GroupShard* const found = shards_.find(partition);
  if (found == nullptr) return;
  for (auto& [id, group] : found->groups) {
    GroupStep step{turn, config_, deadlines_};
    group.on_unloaded(step);
    deadlines_.cancel(id);
  }
  for (const GroupId id : consumer_groups_of(partition)) {
    consumer_->groups.erase(id);
    deadlines_.cancel(id);
  }
  for (WriteInFlight& write : found->writes) {
    if (consumer_) consumer_->unconfirmed.erase(write.token);
    if (write.kind == WriteInFlight::Kind::marker && !write.timed_out)
      marked_.push_back({write.ticket, ErrorCode::NOT_LEADER_OR_FOLLOWER});
    for (DeferredReply& reply : write.replies) {
      reply.error = ErrorCode::NOT_COORDINATOR;
      send(reply, turn);
    }
  }
  shards_.resign(partition);
  std::erase_if(writes_, [partition](const PendingWrite& write) { return write.partition == partition; });
  arm(turn);
}

void GroupCoordinator::on_timer(Turn& turn) {
  armed_ = kNever;
  while (const auto due = deadlines_.take_due(turn.now)) {
    const Route to = route(due->group);
    INVARIANT(to.shard != nullptr, "deadlines end with the leadership");
    if (consumer_group(due->group) != nullptr) {
      // The next deadline waits for the next turn, when it is known whether the log has accepted this write.
      if (on_consumer_deadline(to, *due, turn)) return arm(turn);
      continue;
    }
    GroupStep step{turn, config_, deadlines_};
    to.shard->groups.at(due->group).on_deadline(*due, step);
    group_wrote(*to.shard, to.partition, step);
  }
  for (auto& [partition, shard] : shards_) {
    if (shard.next_limit() <= turn.now) expire_waits(shard, partition, turn);
    if (shard.sweep_at <= turn.now) sweep(shard, partition, turn);
  }
  arm(turn);
}

void GroupCoordinator::arm(Turn& turn) {
  Instant next = deadlines_.next();
  for (const auto& [partition, shard] : shards_) next = std::min(next, shard.next_limit());
  if (next == armed_) return;
  armed_ = next;
  turn.out.timer({TimerKind::group, 0}, next);
}

const ClassicGroup* GroupCoordinator::group(GroupId id) const {
  const GroupShard* const shard = shards_.find(partition_for(id));
  if (shard == nullptr) return nullptr;
  const auto found = shard->groups.find(id);
  return found == shard->groups.end() ? nullptr : &found->second;
}

const CommittedOffsets& GroupCoordinator::committed(GroupId id) const {
  static const CommittedOffsets kNone;
  const GroupShard* const shard = shards_.find(partition_for(id));
  return shard == nullptr ? kNone : shard->offsets.committed(id);
}

std::set<TopicPartition> GroupCoordinator::unstable(GroupId id) const {
  const GroupShard* const shard = shards_.find(partition_for(id));
  if (shard == nullptr || !config_.rules.transactional_offsets_are_fenced) return {};
  std::set<TopicPartition> partitions = shard->offsets.partitions(id);
  std::erase_if(partitions, [&](TopicPartition tp) { return !shard->offsets.unstable(id, tp); });
  return partitions;
}

bool GroupCoordinator::leads(std::int32_t partition) const { return shards_.leads(partition); }

bool GroupCoordinator::loading(std::int32_t partition) const { return shards_.loading(partition); }

}  // namespace kafkasim::core
