// Applies the replication quotas to the fetches of followers, on the leader and on the follower (R2.8, OP-7).

#include "core/broker/replica/replica_manager.hpp"

#include <algorithm>

namespace kafkasim::core {
namespace {

bool has_throttled_replicas(const TopicConfig& topic) {
  return !topic.leader_throttled.empty() || !topic.follower_throttled.empty();
}

}  // namespace

void ReplicaManager::follow_throttles(TopicId topic, const Turn& turn) {
  const auto config = image().topics.find(topic);
  if (throttles_ || config == image().topics.end() || !has_throttled_replicas(config->second)) return;
  throttles_ = true;
  // A leader records every response to a follower, even one without throttled bytes.
  if (!sessions_.empty()) leader_quota_.assume_idle(turn.now, config_);
}

bool ReplicaManager::leader_throttles(const Partition& partition, const FetchRequest::Partition& part,
                                      BrokerId follower, Turn& turn) {
  const TopicPartition tp = part.partition;
  if (!throttles_ || !partition.is_leader() || std::ranges::contains(partition.isr(), follower) ||
      !partition.settings().topic.leader_throttled.contains(tp.partition, self_))
    return false;
  const ReplicationQuota::Rates rates = leader_quota_.measure(turn.now, config_);
  if (rates.total <= config_.leader_throttled_rate) return false;
  if (part.fetch_offset < partition.log().log_end() && leader_quota_.report_due(tp, follower, turn.now))
    turn.out.note(Decided{.decision = Decision::leader_throttled,
                          .partition = tp,
                          .broker = follower,
                          .limit = config_.leader_throttled_rate,
                          .observed = rates.in_sync});
  return true;
}

void ReplicaManager::record_sent(const FetchResponse& response, BrokerId follower, const Turn& turn) {
  std::int64_t bytes = 0, in_sync_bytes = 0;
  for (const FetchResponse::Partition& answer : response.partitions) {
    const Partition* replica = partition(answer.partition);
    if (replica == nullptr || !replica->settings().topic.leader_throttled.contains(answer.partition.partition, self_))
      continue;
    bytes += answer.sent_bytes();
    if (std::ranges::contains(replica->isr(), follower)) in_sync_bytes += answer.sent_bytes();
  }
  leader_quota_.record(bytes, in_sync_bytes, turn.now, config_);
}

bool ReplicaManager::follower_throttles(const Partition& partition, Turn& turn) {
  const TopicPartition tp = partition.topic_partition();
  if (!throttles_ || !partition.settings().topic.follower_throttled.contains(tp.partition, self_) || has_no_lag(tp))
    return false;
  const ReplicationQuota::Rates rates = follower_quota_.measure(turn.now, config_);
  if (rates.total <= config_.follower_throttled_rate) return false;
  if (follower_quota_.report_due(tp, self_, turn.now))
    turn.out.note(Decided{.decision = Decision::follower_throttled,
                          .partition = tp,
                          .broker = self_,
                          .limit = config_.follower_throttled_rate,
                          .observed = rates.in_sync});
  return true;
}

// The ISR decides for a replica that has received no records since it became throttled.
bool ReplicaManager::has_no_lag(TopicPartition tp) const {
  if (const auto known = caught_up_.find(tp); known != caught_up_.end()) return known->second;
  const PartitionRegistration* registration = image().partition(tp);
  return registration != nullptr && std::ranges::contains(registration->isr, self_);
}

void ReplicaManager::record_received(const Partition& partition, const FetchResponse::Partition& response,
                                     std::int64_t bytes, const Turn& turn) {
  const TopicPartition tp = partition.topic_partition();
  if (!partition.settings().topic.follower_throttled.contains(tp.partition, self_)) {
    caught_up_.erase(tp);
    return;
  }
  const std::int64_t received = bytes + response.partial_bytes;
  follower_quota_.record(received, has_no_lag(tp) ? received : 0, turn.now, config_);
  if (bytes > 0) caught_up_[tp] = partition.log().log_end() >= response.high_watermark;
}

}  // namespace kafkasim::core
