// The follower's side of a fetch response (R2.5-R2.7, R2.36).
#include "core/base/invariant.hpp"
#include "core/broker/replica/replica_manager.hpp"

namespace kafkasim::core {

FollowerStep ReplicaManager::follow(const FetchResponse::Partition& response, const FetchRequest::Partition& requested,
                                    Turn& turn) {
  Partition* partition = find(requested.partition);
  const std::int64_t bytes = response.records.size_bytes();
  if (partition == nullptr || (bytes > 0 && !can_write(requested.partition, bytes, turn))) {
    INVARIANT(disk_.offline(requested.partition), "a fetcher fetches for hosted replicas");
    FollowerStep failed;
    failed.outcome = FollowerStep::Outcome::failed;
    return failed;
  }
  const FollowerStep step = partition->on_fetch_response(response, requested);
  if (throttles_ && step.outcome == FollowerStep::Outcome::appended)
    record_received(*partition, response, step.appended_bytes, turn);
  settle_step(*partition, step, turn);
  return step;
}

FollowerStep ReplicaManager::follow_leader_offsets(TopicPartition tp, Offset leader_log_start, Offset leader_log_end,
                                                   LeaderEpoch requested_epoch, Turn& turn) {
  Partition* partition = find(tp);
  INVARIANT(partition != nullptr, "a fetcher follows hosted replicas, and no step of this kind breaks a directory");
  const FollowerStep step = partition->on_leader_offsets(leader_log_start, leader_log_end, requested_epoch);
  settle_step(*partition, step, turn);
  return step;
}

FollowerStep ReplicaManager::follow_epoch_end(const OffsetForLeaderEpochResponse::Partition& response,
                                              const OffsetForLeaderEpochRequest::Partition& requested, Turn& turn) {
  Partition* partition = find(requested.partition);
  INVARIANT(partition != nullptr, "a fetcher truncates only hosted replicas");
  ++unrest_;
  const FollowerStep step = partition->on_epoch_response(response, requested);
  settle_step(*partition, step, turn);
  return step;
}

void ReplicaManager::settle_step(Partition& partition, const FollowerStep& step, Turn& turn) {
  const TopicPartition tp = partition.topic_partition();
  if (step.outcome == FollowerStep::Outcome::truncated) {
    turn.out.note(LogTruncated{tp, step.log_end_before, step.log_end, step.last_epoch, step.to_high_watermark});
    cleaned_log_cut(partition);
    recheck_fetches(tp, turn);  // consumers may wait at a follower (KIP-392)
  }
  if (step.roll != Decision::none) note_roll(partition, step.roll, turn);
  if (step.outcome == FollowerStep::Outcome::appended && step.log_end > step.log_end_before)
    turn.out.note(LogAppended{tp, step.log_end_before, step.log_end, {}});
  if (step.flushed_to.known()) flushed(tp, step.flushed_to, step.synced, turn);
  if (step.hw_moved && rules_.follower_wakes_consumers) on_high_watermark(partition, turn);
}

}  // namespace kafkasim::core
