// Writes transitions to the log. When a write completes, the state advances, the client gets its response, and markers
// are sent (R4.13-R4.15).
#include <algorithm>
#include <utility>

#include "core/base/invariant.hpp"
#include "core/transaction/coordinator.hpp"
#include "core/transaction/record_size.hpp"

namespace kafkasim::core {

namespace {

constexpr Duration kExpiryTimeout = 30s;  // request.timeout.ms of a broker

TransactionStateChanged note_of(const TransactionRecord& record, std::int32_t partitions, bool timed_out) {
  return {record.transactional_id, record.producer_id, record.producer_epoch, record.state, partitions, timed_out};
}

}  // namespace

void TransactionCoordinator::write(const Route& target, TransactionWrite&& transition, Turn& turn) {
  transition.token = next_token_++;
  const bool expiry = transition.records.front().state == TransactionState::dead;
  TransactionRecords records;
  for (const TransactionRecord& record : transition.records) {
    if (expiry) {
      records.emplace_back(TransactionTombstone{record.transactional_id});
      continue;
    }
    records.emplace_back(record);
    // Kafka's record lacks this field, so a producer that retries a request across a failover is fenced.
    get<TransactionRecord>(records.back()).last_producer_epoch = ProducerEpoch{};
  }
  const std::int32_t size = batch_size(records, *catalogue_, config_.transaction_version);
  const Duration limit = expiry ? kExpiryTimeout : transition.records.front().timeout;
  writes_.push_back(
      {target.partition, RecordContentsPtr{std::move(records)}, size, transition.token, later(turn.now, limit)});
  target.shard->writes.push_back(std::move(transition));
  arm(turn);
}

void TransactionCoordinator::on_write_done(std::uint64_t token, ErrorCode error, Turn& turn) {
  for (auto& [partition, shard] : shards_) {
    const auto found =
        std::ranges::find_if(shard.writes, [token](const TransactionWrite& pending) { return pending.token == token; });
    if (found == shard.writes.end()) continue;
    const TransactionWrite transition = std::move(*found);
    shard.writes.erase(found);
    const Route target{partition, &shard, ErrorCode::NONE};
    return error == ErrorCode::NONE ? on_write_succeeded(target, transition, turn)
                                    : on_write_failed(target, transition, write_error(error), turn);
  }
}

void TransactionCoordinator::on_write_succeeded(const Route& target, const TransactionWrite& transition, Turn& turn) {
  const TransactionRecord& record = transition.records.front();
  if (record.state == TransactionState::dead) {
    for (const TransactionRecord& expired : transition.records) {
      target.shard->transactions.erase(expired.transactional_id);
      turn.out.note(note_of(expired, 0, true));
    }
    return;
  }
  TransactionMetadata& metadata = target.shard->transactions.at(record.transactional_id);
  metadata.complete_transition(record);
  turn.out.note(note_of(record, static_cast<std::int32_t>(record.partitions.size()), transition.timed_out));
  if (record.state == TransactionState::complete_commit || record.state == TransactionState::complete_abort)
    target.shard->completions.erase(record.transactional_id);
  if (record.state != TransactionState::prepare_commit && record.state != TransactionState::prepare_abort)
    return respond(transition.reply, ErrorCode::NONE, record, turn);
  // The outcome is final, so the client gets its response before the markers are written.
  send_markers(*target.shard, metadata, turn);
  const TransactionRecord& end = target.shard->completions.at(record.transactional_id);
  respond(transition.reply, ErrorCode::NONE, bumps_epoch(record.client_version) ? end : TransactionRecord{}, turn);
  complete_if_markers_written(target, record.transactional_id, turn);
}

void TransactionCoordinator::on_write_failed(const Route& target, const TransactionWrite& transition, ErrorCode error,
                                             Turn& turn) {
  for (const TransactionRecord& record : transition.records) {
    const TransactionalId id = record.transactional_id;
    TransactionMetadata& metadata = target.shard->transactions.at(id);
    if (target.shard->completions.contains(id) && error == ErrorCode::COORDINATOR_NOT_AVAILABLE) {
      unlogged_.push_back(id);  // the transition stays pending, which blocks all others
      continue;
    }
    metadata.cancel_transition();
    target.shard->completions.erase(id);
    if (transition.fences) metadata.fence_failed();
  }
  respond(transition.reply, error, {}, turn);
}

void TransactionCoordinator::respond(const TransactionReply& reply, ErrorCode error, const TransactionRecord& record,
                                     Turn& turn) {
  const bool succeeded = error == ErrorCode::NONE;
  const ProducerId id = succeeded ? record.producer_id : ProducerId{};
  const ProducerEpoch epoch = succeeded ? record.producer_epoch : ProducerEpoch{};
  switch (reply.api) {
    case TransactionReply::Api::none:
      return;
    case TransactionReply::Api::init_producer_id:
      return turn.out.reply(reply.to, InitProducerIdResponse{error, id, epoch});
    case TransactionReply::Api::init_after_abort:
      return turn.out.reply(reply.to,
                            InitProducerIdResponse{succeeded ? ErrorCode::CONCURRENT_TRANSACTIONS : error, {}, {}});
    case TransactionReply::Api::add_partitions:
      return respond_for_transaction(reply, error, turn);
    case TransactionReply::Api::add_offsets:
      return turn.out.reply(reply.to, AddOffsetsToTxnResponse{error});
    case TransactionReply::Api::end_txn:
      return turn.out.reply(reply.to, EndTxnResponse{error, id, epoch});
  }
}

// Records the result for one transaction of an AddPartitionsToTxn request. The last result sends the response.
void TransactionCoordinator::respond_for_transaction(const TransactionReply& reply, ErrorCode error, Turn& turn) {
  const auto found = pending_adds_.find(reply.add_number);
  INVARIANT(found != pending_adds_.end(), "a request is answered once");
  if (error != ErrorCode::NONE)
    for (auto& part : found->second.response.transactions.at(reply.index).partitions) part.error = error;
  if (--found->second.open > 0) return;
  turn.out.reply(found->second.to, std::move(found->second.response));
  pending_adds_.erase(found);
}

void TransactionCoordinator::send_markers(TransactionShard& shard, TransactionMetadata& metadata, Turn& turn) {
  const TransactionRecord decided = metadata.current();
  shard.completions.insert_or_assign(decided.transactional_id, metadata.prepare_complete(turn.wall));
  if (decided.partitions.empty()) return;
  markers_.push_back({decided.transactional_id,
                      {decided.producer_id, decided.producer_epoch, CoordinatorEpoch{shard.epoch.value()},
                       decided.state == TransactionState::prepare_commit, decided.client_version, decided.partitions}});
}

void TransactionCoordinator::complete_if_markers_written(const Route& target, TransactionalId id, Turn& turn) {
  const auto end = target.shard->completions.find(id);
  if (end == target.shard->completions.end() || !target.shard->transactions.at(id).current().partitions.empty()) return;
  TransactionWrite transition;
  transition.records.push_back(end->second);
  write(target, std::move(transition), turn);
}

bool TransactionCoordinator::needs_marker(const PendingMarker& pending_marker) const {
  const TransactionShard* const shard = shards_.find(partition_for(pending_marker.transactional_id));
  if (shard == nullptr || shard->loading || shard->epoch.value() != pending_marker.marker.coordinator_epoch.value())
    return false;
  const auto found = shard->transactions.find(pending_marker.transactional_id);
  return found != shard->transactions.end() && shard->completions.contains(pending_marker.transactional_id) &&
         found->second.current().producer_id == pending_marker.marker.producer_id &&
         found->second.current().producer_epoch == pending_marker.marker.producer_epoch;
}

bool TransactionCoordinator::on_marker(const PendingMarker& pending_marker, TopicPartition partition, ErrorCode error,
                                       Turn& turn) {
  if (!needs_marker(pending_marker)) return false;
  const Route target = route(pending_marker.transactional_id);
  switch (error) {
    case ErrorCode::NONE:
      target.shard->transactions.at(pending_marker.transactional_id).remove(partition);
      complete_if_markers_written(target, pending_marker.transactional_id, turn);
      return false;
    case ErrorCode::INVALID_PRODUCER_EPOCH:
    case ErrorCode::TRANSACTION_COORDINATOR_FENCED:
      // The partition has seen a newer producer or coordinator epoch, so this coordinator does not complete the
      // transaction.
      target.shard->completions.erase(pending_marker.transactional_id);
      return false;
    case ErrorCode::MESSAGE_TOO_LARGE:
    case ErrorCode::RECORD_LIST_TOO_LARGE:
      // The topic's size limit is below the size of a marker. Kafka does not retry, so the transaction never completes.
      return false;
    default:
      INVARIANT(retriable(error), "a marker is written, refused for now or overtaken");
      return true;
  }
}

void TransactionCoordinator::retry_completions(Turn& turn) {
  for (const TransactionalId id : std::exchange(unlogged_, {}))
    if (const Route target = route(id); target.shard != nullptr) complete_if_markers_written(target, id, turn);
}

}  // namespace kafkasim::core
