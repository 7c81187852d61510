// The task kafka-log-retention (R1.14-R1.20).
#include <utility>

#include "core/base/invariant.hpp"
#include "core/broker/replica/replica_manager.hpp"

namespace kafkasim::core {

namespace {

constexpr TimerKey kRetentionTimer{TimerKind::log_retention, 0};
constexpr Duration kDefaultRetention = 168h;
constexpr Duration kNearly = 1h;  // no run of a scenario with default settings lasts that long by far

}  // namespace

// Unless a topic asks for it, or holds records nearly a week old, no check of a run would find anything to do: then the
// task is left out altogether.
bool ReplicaManager::retention_matters(const Turn& turn) const {
  for (const auto& [topic, said] : image().topics)
    if (const TopicConfig merged = topic_config(topic);
        merged.deletes && (merged.retention < kDefaultRetention || merged.retention_bytes >= 0))
      return true;
  TopicId last_topic;
  TopicConfig config;
  for (const auto& [tp, partition] : partitions_) {
    const Segment& oldest = partition.log().segments().front();
    if (partition.log().log_start() > oldest.base) return true;  // an operator deleted records
    if (partition.log().size_bytes() == 0 || turn.wall - oldest.first_timestamp <= kDefaultRetention - kNearly)
      continue;
    if (std::exchange(last_topic, tp.topic) != tp.topic) config = topic_config(tp.topic);
    if (!config.deletes || config.retention == kNever.time_since_epoch()) continue;
    if (turn.wall - oldest.first_timestamp > config.retention - kNearly) return true;
  }
  return false;
}

// `formed`: the task has run for long; its next run is drawn. A process that has just started waits
// log.initial.task.delay.ms.
void ReplicaManager::arm_retention(bool formed, Turn& turn) {
  if (retention_armed_ || !retention_matters(turn)) return;
  retention_armed_ = true;
  Duration first = config_.log_initial_task_delay;
  if (formed)
    first = Duration{static_cast<std::int64_t>(turn.choices.below(
        Choice::retention_phase, static_cast<std::uint64_t>(nanoseconds(config_.log_retention_check_interval))))};
  turn.out.timer(kRetentionTimer, later(turn.now, first));
}

void ReplicaManager::note_roll(const Partition& partition, Decision roll, Turn& turn) const {
  const TopicPartition tp = partition.topic_partition();
  if (catalogue_->is_internal(tp.topic)) return;
  const Log& log = partition.log();
  const Duration limit = roll == Decision::rolled_by_age ? log.config().segment_ms : log.config().max_compaction_lag;
  turn.out.note(decided_on(tp, {roll, nanoseconds(limit), log.segments().back().base.value()}));
}

// Fetches that wait for what is deleted here hear of it with the next append, or when their time is over.
void ReplicaManager::delete_old_segments(bool compacted, Turn& turn) {
  disturb_all(turn);
  for (auto& [tp, partition] : partitions_) {
    if (partition.settings().topic.compacts != compacted) continue;
    const Offset first = partition.log().segments().front().base;
    Deletion done = partition.delete_old_segments(turn.wall);
    if (done.by_size) turn.out.note(decided_on(tp, done.by_size));
    if (done.by_age) turn.out.note(decided_on(tp, done.by_age));
    if (done.rolled) flushed(tp, partition.log().log_end(), false, turn);
    if (partition.log().segments().front().base != first)
      turn.out.note(SegmentsDeleted{tp, partition.log().log_start(), partition.is_leader(), std::move(done.batches)});
  }
  if (!compacted) turn.out.timer(kRetentionTimer, later(turn.now, config_.log_retention_check_interval));
}

}  // namespace kafkasim::core
