// The thread that compacts logs (R1.23). Each broker compacts its own replicas, as leader or follower (S-1).
#include <algorithm>
#include <utility>

#include "core/broker/replica/replica_manager.hpp"

namespace kafkasim::core {

namespace {

/// log.cleaner.backoff.ms, but at least 1 ms: with 0 the thread would never sleep.
Duration cleaner_backoff(const BrokerConfig& config) { return std::max<Duration>(config.log_cleaner_backoff, 1ms); }

/// The time that log.cleaner.io.max.bytes.per.second allows for reading and writing `bytes`.
Duration throttle_time(std::int64_t bytes, const BrokerConfig& config) {
  constexpr std::int64_t kSecond = 1'000'000'000;
  constexpr std::int64_t kNoLimit = 9'000'000'000;  // faster than any disk
  const std::int64_t limit = std::max<std::int64_t>(1, config.log_cleaner_io_max_bytes);
  if (limit > kNoLimit) return {};
  return Duration{bytes / limit * kSecond + bytes % limit * kSecond / limit};
}

}  // namespace

void ReplicaManager::wake_cleaner(const Partition& partition, Turn& turn) {
  if (cleaner_.awake || !config_.log_cleaner_enable) return;
  const TopicConfig& topic = partition.settings().topic;
  if (!topic.compacts || (!topic.deletes && partition.log().segments().size() < 2)) return;
  cleaner_.awake = true;
  const Duration backoff = cleaner_backoff(config_);
  Duration delay{};
  if (cleaner_.since) {
    const Duration into_round = (turn.now - *cleaner_.since) % backoff;
    if (into_round > Duration{}) delay = backoff - into_round;
  } else {
    delay = Duration{static_cast<std::int64_t>(
        turn.choices.below(Choice::timer_phase, static_cast<std::uint64_t>(nanoseconds(backoff))))};
  }
  turn.out.timer(kCleanerTimer, later(turn.now, delay));
}

void ReplicaManager::wake_cleaner(Turn& turn) {
  if (cleaner_.awake) return;
  for (const auto& [tp, partition] : partitions_) wake_cleaner(partition, turn);
}

// Compacts logs as long as one is due. Then deletes the old segments of compacted logs, which no other task does.
void ReplicaManager::clean_logs(Turn& turn) {
  while (cleaner_.pass || begin_pass(turn)) {
    const Duration busy = throttle_time(write_segment(turn), config_);
    if (busy > Duration{}) return turn.out.timer(kCleanerTimer, later(turn.now, busy));
  }
  delete_old_segments(true, turn);
  turn.out.timer(kCleanerTimer, later(turn.now, cleaner_backoff(config_)));
}

// Starts a pass over the dirtiest log that is due (R1.24, R1.25). Returns false if no log is due.
bool ReplicaManager::begin_pass(const Turn& turn) {
  std::optional<CleanableRange> dirtiest;
  for (const auto& [tp, partition] : partitions_) {
    const Log& log = partition.log();
    if (!log.config().compacts) continue;
    const Offset bound = rules_.cleaner_stops_at_high_watermark ? partition.high_watermark() : log.log_end();
    const CleanableRange range = cleanable(log, disk_.replicas.at(tp).cleaned, bound, turn.wall);
    if (log.may_be_damaged() && log.has_defect_below(range.end)) continue;  // the log is uncleanable (R1.40)
    if (!range.due(log.config()) || (dirtiest && dirtiest->dirty_ratio() >= range.dirty_ratio())) continue;
    dirtiest = range;
    cleaner_.log = tp;
  }
  if (dirtiest)
    cleaner_.pass.emplace(partitions_.at(cleaner_.log).log(), *dirtiest, turn.wall, rules_.cleaner_keeps_last_batch);
  return dirtiest.has_value();
}

// Returns the bytes that were read and written. The pass ends with its last segment, or when its log is gone.
std::int64_t ReplicaManager::write_segment(Turn& turn) {
  const TopicPartition tp = cleaner_.log;
  Partition* partition = find(tp);
  if (partition == nullptr || !cleaner_.pass->fits(partition->log())) {
    cleaner_.pass.reset();
    return 0;
  }
  disturb(tp, turn);
  CompactionPass::Written written = cleaner_.pass->write_next(partition->log());
  const std::int64_t tombstone_limit = nanoseconds(partition->log().config().delete_retention);
  for (const LocalDecision& decision :
       {LocalDecision{Decision::compacted_superseded, 0, written.superseded},
        LocalDecision{Decision::compacted_aborted, 0, written.aborted},
        LocalDecision{Decision::compacted_tombstones, tombstone_limit, written.tombstones},
        LocalDecision{Decision::compacted_keyless, 0, written.keyless}})
    if (decision.observed > 0) turn.out.note(decided_on(tp, decision));
  turn.out.note(LogCompacted{tp, written.upto, partition->is_leader(), std::move(written.records)});
  if (cleaner_.pass->done()) {
    disk_.checkpoint_cleaned(tp, cleaner_.pass->end());
    cleaner_.pass.reset();
  }
  return written.bytes;
}

// After a truncation, the pass and the checkpoint must not refer to the removed part of the log.
void ReplicaManager::cleaned_log_cut(const Partition& partition) {
  const TopicPartition tp = partition.topic_partition();
  const Log& log = partition.log();
  if (cleaner_.pass && cleaner_.log == tp && log.log_end() < cleaner_.pass->end()) cleaner_.pass.reset();
  const Offset active = log.segments().back().base;
  if (disk_.replicas.at(tp).cleaned > active) disk_.checkpoint_cleaned(tp, active);
}

}  // namespace kafkasim::core
