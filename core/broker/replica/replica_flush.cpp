// The task kafka-log-flusher, which flushes logs by time (log.flush.interval.ms, flush.ms).
#include <algorithm>

#include "core/broker/replica/replica_manager.hpp"

namespace kafkasim::core {

namespace {

constexpr Duration kEndless = kNever.time_since_epoch();

bool flusher_repeats(const BrokerConfig& config) {
  return config.log_flush_check > Duration::zero() && config.log_flush_check != kEndless;
}

}  // namespace

// The task checks the logs every log.flush.scheduler.interval.ms. With the default it runs only once,
// log.initial.task.delay.ms after the broker starts.
void ReplicaManager::start_flusher(bool formed, Turn& turn) {
  started_ = turn.now;
  if (formed) {
    if (!flusher_repeats(config_)) return;
    const auto interval = static_cast<std::uint64_t>(nanoseconds(config_.log_flush_check));
    const std::uint64_t phase = turn.choices.below(Choice::timer_phase, interval);
    turn.out.timer(kFlushTimer, later(turn.now, Duration{static_cast<std::int64_t>(phase)}));
    return;
  }
  const auto& topics = image().topics;
  const bool has_flush_interval = std::ranges::any_of(
      topics, [this](const auto& topic) { return topic_config(topic.first).flush_interval != kEndless; });
  if (has_flush_interval || flusher_repeats(config_))
    turn.out.timer(kFlushTimer, later(turn.now, config_.log_initial_task_delay));
}

void ReplicaManager::flush_old_records(Turn& turn) {
  for (auto& [tp, partition] : partitions_) {
    Log& log = partition.log();
    const auto last = flushed_at_.find(tp);
    const Duration age = turn.now - (last == flushed_at_.end() ? started_ : last->second);
    if (log.flushed_end() >= log.log_end() || age < partition.settings().topic.flush_interval) continue;
    log.flush();
    flushed(tp, log.log_end(), false, turn);
  }
  if (flusher_repeats(config_)) turn.out.timer(kFlushTimer, later(turn.now, config_.log_flush_check));
}

void ReplicaManager::flushed(TopicPartition tp, Offset to, bool synced, Turn& turn) {
  turn.out.flush(tp, to, synced);
  if (flusher_repeats(config_)) flushed_at_[tp] = turn.now;
  if (cleaner_.awake) return;  // otherwise a closed segment may be the cleaner's first work
  if (const Partition* partition = find(tp)) wake_cleaner(*partition, turn);
}

}  // namespace kafkasim::core
