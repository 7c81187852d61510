// Produce: append, wait for the high watermark, answer (R2.38-R2.44).
#include <algorithm>
#include <utility>

#include "core/base/invariant.hpp"
#include "core/broker/replica/replica_manager.hpp"

namespace kafkasim::core {

namespace {

/// What a producer is told when its partition could not be verified: newer clients know the reason, the others are sent
/// one that makes them try again without asking for metadata.
ErrorCode verification_error(ErrorCode error, bool adds_partitions) {
  switch (error) {
    case ErrorCode::NETWORK_EXCEPTION:
    case ErrorCode::COORDINATOR_LOAD_IN_PROGRESS:
    case ErrorCode::COORDINATOR_NOT_AVAILABLE:
    case ErrorCode::NOT_COORDINATOR:
      return ErrorCode::NOT_ENOUGH_REPLICAS;
    case ErrorCode::CONCURRENT_TRANSACTIONS:
      return adds_partitions ? error : ErrorCode::NOT_ENOUGH_REPLICAS;
    default:
      return error;
  }
}

}  // namespace

void ReplicaManager::on_produce(RequestToken from, ProduceRequest&& request, Turn& turn,
                                const std::vector<Verified>& verified) {
  Appended appended;
  ParkedProduce produce;
  produce.token = from;
  produce.deadline = later(turn.now, request.timeout);
  AppendTerms terms{.wants_guard = config_.transaction_partition_verification_enable,
                    .wants_sequence_zero = rules_.unknown_producer_starts_at_zero};
  for (const ProduceRequest::Partition& part : request.partitions) expect_append(part.partition, part.batch);
  for (std::size_t i = 0; i < request.partitions.size(); ++i) {
    const Verified said = i < verified.size() ? verified[i] : Verified{};
    const TopicPartition to = request.partitions[i].partition;
    const bool internal = catalogue_->is_internal(to.topic);
    if (internal || said.error != ErrorCode::NONE) {
      if (!internal && said.guard != 0)
        turn.out.note(Decided{.decision = Decision::transaction_not_verified,
                              .partition = to,
                              .payload = request.partitions[i].batch.payload,
                              .error = said.error});
      ParkedProduce::Part refused;
      refused.partition = to;
      refused.error = internal ? ErrorCode::INVALID_TOPIC_EXCEPTION  // only coordinators write there
                               : verification_error(said.error, request.adds_partitions);
      refused.done = true;
      produce.partitions.push_back(refused);
      continue;
    }
    terms.guard = said.guard;
    produce.partitions.push_back(append_part(request.partitions[i], request.acks, terms, appended, turn));
  }
  if (request.acks == Acks::none) {
    const bool failed = std::any_of(produce.partitions.begin(), produce.partitions.end(),
                                    [](const auto& part) { return part.error != ErrorCode::NONE; });
    if (failed) {
      turn.out.drop(from);
    } else {
      turn.out.no_reply(from);
    }
  } else {
    answer_or_park(std::move(produce), turn);
  }
  after_append(appended, turn);
}

void ReplicaManager::answer_or_park(ParkedProduce&& produce, Turn& turn) {
  // A later part may have taken an earlier part's directory offline. The group coordinator completes its own markers.
  for (ParkedProduce::Part& part : produce.partitions) {
    if (part.done || !part.required_offset.known() || find(part.partition) != nullptr) continue;
    part.done = true;
    part.error = ErrorCode::KAFKA_STORAGE_ERROR;
  }
  if (produce.complete())
    answer_produce(produce, turn);
  else
    produces_.park(std::move(produce), turn);
}

ParkedProduce::Part ReplicaManager::append_part(ProduceRequest::Partition& request, Acks acks, const AppendTerms& terms,
                                                Appended& appended, Turn& turn) {
  ParkedProduce::Part part;
  part.partition = request.partition;
  part.done = true;
  Partition* partition = find(request.partition);
  if (partition == nullptr) {
    part.error = missing(request.partition);
    return part;
  }
  if (partition->is_leader() && !can_write(request.partition, request.batch.size_bytes, turn)) {
    part.error = ErrorCode::KAFKA_STORAGE_ERROR;
    return part;
  }
  const PayloadId payload = request.batch.payload;
  disturb(request.partition, turn);
  const ProduceAppend result = partition->append(std::move(request.batch), acks, view(turn), terms);
  if (result.roll != Decision::none) note_roll(*partition, result.roll, turn);
  if (result.rejection) turn.out.note(decided_on(request.partition, result.rejection, payload));
  part.error = result.error;
  part.record_errors = result.record_errors;
  part.log_start_offset = partition->log().log_start();
  if (result.error != ErrorCode::NONE) return part;
  if (result.flushed_to.known()) flushed(request.partition, result.flushed_to, result.synced, turn);
  part.base_offset = result.base_offset;
  part.required_offset = result.required_offset;
  if (!result.duplicate) {
    appended.grown.push_back(request.partition);
    turn.out.note(LogAppended{request.partition, result.base_offset, result.required_offset,
                              payload.client < 0 ? PayloadId{} : payload});
  } else if (payload.client >= 0) {
    turn.out.note(BatchKnown{request.partition, result.base_offset, payload});
  }
  if (result.hw_moved) appended.moved.push_back(request.partition);
  if (acks == Acks::all) {
    const std::optional<ErrorCode> verdict = partition->check_produce(part.required_offset);
    part.done = verdict.has_value();
    part.error = verdict.value_or(ErrorCode::NONE);
  }
  return part;
}

void ReplicaManager::after_append(const Appended& appended, Turn& turn) {
  for (const TopicPartition tp : appended.moved)
    if (Partition* partition = find(tp)) on_high_watermark(*partition, turn);  // else its directory has failed since
  for (const TopicPartition tp : appended.grown) recheck_fetches(tp, turn);
}

ProduceAppend ReplicaManager::append(TopicPartition tp, Batch batch, Turn& turn, const AppendTerms& terms) {
  Partition* partition = find(tp);
  ProduceAppend refused;
  if (partition == nullptr) {
    refused.error = missing(tp);
    return refused;
  }
  if (partition->is_leader() && !can_write(tp, batch.size_bytes, turn)) {
    refused.error = ErrorCode::KAFKA_STORAGE_ERROR;
    return refused;
  }
  disturb(tp, turn);
  const ProduceAppend result = partition->append(std::move(batch), Acks::all, view(turn), terms);
  if (result.roll != Decision::none) note_roll(*partition, result.roll, turn);
  if (result.rejection) turn.out.note(decided_on(tp, result.rejection));
  if (result.error != ErrorCode::NONE) return result;
  if (result.flushed_to.known()) flushed(tp, result.flushed_to, result.synced, turn);
  turn.out.note(LogAppended{tp, result.base_offset, result.required_offset, {}});
  if (result.hw_moved) on_high_watermark(*partition, turn);
  recheck_fetches(tp, turn);
  return result;
}

void ReplicaManager::on_high_watermark(Partition& partition, Turn& turn) {
  const TopicPartition tp = partition.topic_partition();
  if (partition.is_leader()) turn.out.note(HighWatermarkMoved{tp, partition.high_watermark()});
  if (tp.topic == catalogue_->offsets_topic || tp.topic == catalogue_->transactions_topic) touched_.push_back(tp);
  if (catalogue_->share_state_topic.known()) advanced_.push_back(tp);
  recheck_produces(tp, turn);
  recheck_fetches(tp, turn);
}

void ReplicaManager::recheck_produces(TopicPartition tp, Turn& turn) {
  if (produces_.size() == 0) return;
  const Partition* partition = find(tp);
  produces_.check(tp, [&](ParkedProduce& produce) {
    for (ParkedProduce::Part& part : produce.partitions) {
      if (part.partition != tp || part.done || !part.required_offset.known()) continue;  // a group coordinator's marker
      const std::optional<ErrorCode> verdict =
          partition == nullptr ? missing(tp) : partition->check_produce(part.required_offset);
      part.done = verdict.has_value();
      part.error = verdict.value_or(ErrorCode::NONE);
    }
    if (!produce.complete()) return false;
    answer_produce(produce, turn);
    return true;
  });
}

void ReplicaManager::answer_produce(const ParkedProduce& produce, Turn& turn) const {
  if (!produce.markers.empty()) return answer_markers(produce, turn);
  ProduceResponse response;
  response.partitions.reserve(produce.partitions.size());
  for (const ParkedProduce::Part& part : produce.partitions) {
    ProduceResponse::Partition answer;
    answer.partition = part.partition;
    answer.error = part.error;
    answer.record_errors = part.record_errors;
    if (part.error == ErrorCode::NONE) {
      answer.base_offset = part.base_offset;
      answer.log_start_offset = part.log_start_offset;
    }
    if (part.error == ErrorCode::NOT_LEADER_OR_FOLLOWER) answer.current_leader = leader_hint(part.partition);
    response.partitions.push_back(answer);
  }
  turn.out.reply(produce.token, std::move(response));
}

ErrorCode ReplicaManager::missing(TopicPartition tp) const {
  if (disk_.offline(tp)) return ErrorCode::KAFKA_STORAGE_ERROR;
  return image().partition(tp) == nullptr ? ErrorCode::UNKNOWN_TOPIC_OR_PARTITION : ErrorCode::NOT_LEADER_OR_FOLLOWER;
}

CurrentLeader ReplicaManager::leader_hint(TopicPartition tp) const {
  if (const Partition* here = partition(tp)) return here->current_leader();
  const PartitionRegistration* registration = image().partition(tp);
  return registration == nullptr ? CurrentLeader{} : CurrentLeader{registration->leader, registration->leader_epoch};
}

}  // namespace kafkasim::core
