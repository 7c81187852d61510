// The partition leader's part of transactions: it verifies first batches and appends markers (R4.14, R4.15, KIP-890).
#include <utility>

#include "core/base/invariant.hpp"
#include "core/broker/replica/replica_manager.hpp"

namespace kafkasim::core {

namespace {

constexpr Duration kMarkerTimeout = 30s;               // request.timeout.ms of a broker
constexpr std::uint64_t kTicketsPerRequest = 1 << 20;  // ticket = parked request * this + partition index

}  // namespace

ReplicaManager::Verified ReplicaManager::begin_verification(TopicPartition tp, const Batch& batch, bool bumps_epoch,
                                                            Turn& turn) {
  Partition* const partition = find(tp);
  if (partition == nullptr) return {missing(tp), 0};
  const Partition::Verifying verification = partition->begin_verification(batch, bumps_epoch, view(turn));
  return {verification.error, verification.guard};
}

std::vector<ReplicaManager::GroupMarker> ReplicaManager::on_markers(RequestToken from,
                                                                    const WriteTxnMarkersRequest& request, Turn& turn) {
  ParkedProduce parked;
  parked.token = from;
  parked.deadline = later(turn.now, kMarkerTimeout);
  Appended appended;
  std::vector<GroupMarker> group_markers;
  for (const WriteTxnMarkersRequest::Marker& marker : request.markers) {
    parked.markers.push_back({marker.producer_id, marker.partitions.size()});
    for (const TopicPartition tp : marker.partitions) {
      if (tp.topic == catalogue_->offsets_topic) {
        ParkedProduce::Part pending;
        pending.partition = tp;
        group_markers.push_back({parked.partitions.size(), tp, marker});
        parked.partitions.push_back(pending);
        continue;
      }
      ProduceRequest::Partition part;
      part.partition = tp;
      part.batch = marker_batch({marker.commit, marker.coordinator_epoch, marker.producer_id}, marker.producer_epoch);
      part.batch.max_timestamp = turn.wall;
      part.batch.payload = PayloadId::of_broker(self_.value(), next_marker_++);
      parked.partitions.push_back(
          append_part(part, Acks::all, {0, false, rules_.markers_need_newer_epoch ? marker.transaction_version : 0},
                      appended, turn));
      // Kafka returns this error for a partition that the broker does not host.
      if (find(tp) == nullptr) parked.partitions.back().error = ErrorCode::UNKNOWN_TOPIC_OR_PARTITION;
    }
  }
  const std::uint64_t number = produces_.next_number();
  for (GroupMarker& group_marker : group_markers) group_marker.ticket += number * kTicketsPerRequest;
  answer_or_park(std::move(parked), turn);
  after_append(appended, turn);
  return group_markers;
}

void ReplicaManager::marker_written(std::uint64_t ticket, ErrorCode error, Turn& turn) {
  ParkedProduce* const parked = produces_.find(ticket / kTicketsPerRequest);
  if (parked == nullptr) return;  // timed out, or the coordinator's connection is gone
  ParkedProduce::Part& part = parked->partitions.at(ticket % kTicketsPerRequest);
  part.done = true;
  part.error = error;
  if (parked->complete()) answer_produce(produces_.take(ticket / kTicketsPerRequest), turn);
}

void ReplicaManager::answer_markers(const ParkedProduce& produce, Turn& turn) const {
  WriteTxnMarkersResponse response;
  std::size_t next = 0;
  for (const ParkedProduce::Marked& marker : produce.markers) {
    auto& result = response.markers.emplace_back();
    result.producer_id = marker.producer_id;
    for (const std::size_t end = next + marker.count; next < end; ++next)
      result.partitions.push_back({produce.partitions[next].partition, produce.partitions[next].error});
  }
  INVARIANT(next == produce.partitions.size(), "each partition belongs to a marker");
  turn.out.reply(produce.token, std::move(response));
}

}  // namespace kafkasim::core
