// DeleteRecords: the leader advances its log start offset and responds when the followers have done the same (R1.19).
#include <algorithm>
#include <utility>

#include "core/broker/replica/replica_manager.hpp"

namespace kafkasim::core {

void ReplicaManager::on_delete_records(RequestToken from, const DeleteRecordsRequest& request, Turn& turn) {
  const TopicPartition tp = request.partition;
  const auto reject = [&](ErrorCode error) { turn.out.reply(from, DeleteRecordsResponse{error, {}}); };
  if (catalogue_->is_internal(tp.topic)) return reject(ErrorCode::INVALID_TOPIC_EXCEPTION);
  Partition* partition = find(tp);
  if (partition == nullptr) return reject(missing(tp));
  const Offset before = partition->log().log_start();
  disturb(tp, turn);
  const Partition::RecordsDeleted result = partition->delete_records(request.before);
  if (result.error != ErrorCode::NONE) return reject(result.error);
  if (const Offset start = partition->log().log_start(); start > before) {
    SegmentsDeleted deleted{tp, start, true, {}};
    for (const Batch& batch : partition->log().batches()) {
      if (batch.payload.client < 0 || batch.last_offset() < before || batch.base_offset >= start) continue;
      if (batch.last_offset() < start) {
        deleted.batches.push_back(batch.payload);
        continue;
      }
      OffsetRuns& runs = deleted.partial.emplace_back(CompactedRecords{batch.payload, batch.base_offset, {}}).records;
      const auto below = static_cast<std::int32_t>(start - batch.base_offset);
      for (const OffsetRun& run : batch.runs())
        if (run.first < below) runs.push_back({run.first, std::min(run.end(), below) - run.first});
    }
    turn.out.note(Decided{Decision::deleted_by_request, tp});
    turn.out.note(std::move(deleted));
    arm_retention(true, turn);  // the retention task deletes the files
  }
  ParkedDelete parked{from, later(turn.now, request.timeout), {{tp, result.up_to}}};
  if (partition->low_watermark(image()) >= result.up_to)
    answer_delete(parked, turn);
  else
    deletes_.park(std::move(parked), turn);
}

void ReplicaManager::prune(TopicPartition tp, Offset before, Turn& turn) {
  Partition* const partition = find(tp);
  if (partition == nullptr) return;
  disturb(tp, turn);
  if (partition->delete_records(before).error == ErrorCode::NONE) arm_retention(true, turn);
}

void ReplicaManager::recheck_deletes(TopicPartition tp, Turn& turn) {
  if (deletes_.size() == 0) return;
  const Partition* replica = partition(tp);
  deletes_.check(tp, [&](const ParkedDelete& parked) {
    const bool waits =
        replica != nullptr && replica->is_leader() && replica->low_watermark(image()) < parked.partitions.front().up_to;
    if (!waits) answer_delete(parked, turn);
    return !waits;
  });
}

// The response reports the current state: success, loss of leadership, or a timeout.
void ReplicaManager::answer_delete(const ParkedDelete& request, Turn& turn) const {
  const ParkedDelete::Part& part = request.partitions.front();
  const Partition* replica = partition(part.partition);
  DeleteRecordsResponse response;
  if (replica == nullptr) {
    response.error = missing(part.partition);
  } else if (!replica->is_leader()) {
    response.error = ErrorCode::NOT_LEADER_OR_FOLLOWER;
  } else {
    response.low_watermark = replica->low_watermark(image());
    if (response.low_watermark < part.up_to) response.error = ErrorCode::REQUEST_TIMED_OUT;
  }
  turn.out.reply(request.token, response);
}

}  // namespace kafkasim::core
