#include "core/broker/replica/replication_quota.hpp"

#include <algorithm>

namespace kafkasim::core {

void ReplicationQuota::assume_idle(Instant now, const BrokerConfig& config) {
  constexpr std::int32_t kMaxIdleSamples = 10'000;
  const Duration size = std::min<Duration>(config.replication_quota_window_size, 24h);
  for (std::int32_t age = std::min(config.replication_quota_window_num, kMaxIdleSamples); age > 0; --age)
    record(0, 0, now - size * age, config);
}

void ReplicationQuota::record(std::int64_t bytes, std::int64_t in_sync_bytes, Instant now, const BrokerConfig& config) {
  if (samples_.empty()) samples_.push_back({now, now});
  if (now - samples_[current_].start >= config.replication_quota_window_size) {
    current_ = (current_ + 1) % (static_cast<std::size_t>(config.replication_quota_window_num) + 1);
    if (current_ == samples_.size()) samples_.emplace_back();
    samples_[current_] = {now, now};
  }
  Sample& sample = samples_[current_];
  sample.last_event = now;
  sample.bytes += bytes;
  sample.in_sync_bytes += in_sync_bytes;
}

ReplicationQuota::Rates ReplicationQuota::measure(Instant now, const BrokerConfig& config) {
  if (samples_.empty()) samples_.push_back({now, now});
  Rates bytes;
  Instant oldest = now;
  for (Sample& sample : samples_) {
    if ((now - sample.last_event) / config.replication_quota_window_num >= config.replication_quota_window_size)
      sample = {now, now};
    oldest = std::min(oldest, sample.start);
    bytes.total += sample.bytes;
    bytes.in_sync += sample.in_sync_bytes;
  }
  const std::int64_t window_ms = std::max<Duration>(now - oldest, config.replication_quota_window_size) / 1ms;
  return {bytes.total * 1000 / window_ms, bytes.in_sync * 1000 / window_ms};
}

bool ReplicationQuota::report_due(TopicPartition tp, BrokerId follower, Instant now) {
  const auto [last, first] = reported_.try_emplace({tp, follower}, now);
  if (!first && now - last->second < 10s) return false;
  last->second = now;
  return true;
}

}  // namespace kafkasim::core
