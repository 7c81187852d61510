// What the log's answers do: states advance, clients are told, markers become due (R4.13-R4.15).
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

void TransactionCoordinator::write(const Route& at, TransactionWrite&& step, Turn& turn) {
  step.token = next_token_++;
  const bool expiry = step.records.front().state == TransactionState::dead;
  TransactionRecords records;
  for (const TransactionRecord& record : step.records) {
    if (expiry) {
      records.emplace_back(TransactionTombstone{record.transactional_id});
      continue;
    }
    records.emplace_back(record);
    // Not in Kafka's record: who repeats a request across a failover is fenced.
    std::get<TransactionRecord>(records.back()).last_producer_epoch = ProducerEpoch{};
  }
  const std::int32_t size = batch_size(records, *catalogue_, config_.transaction_version);
  const Duration limit = expiry ? kExpiryTimeout : step.records.front().timeout;
  writes_.push_back({at.partition, RecordContentsPtr{std::move(records)}, size, step.token, later(turn.now, limit)});
  at.shard->writes.push_back(std::move(step));
  arm(turn);
}

void TransactionCoordinator::on_write_done(std::uint64_t token, ErrorCode error, Turn& turn) {
  for (auto& [partition, shard] : shards_) {
    const auto found = std::find_if(shard.writes.begin(), shard.writes.end(),
                                    [token](const TransactionWrite& one) { return one.token == token; });
    if (found == shard.writes.end()) continue;
    const TransactionWrite step = std::move(*found);
    shard.writes.erase(found);
    const Route at{partition, &shard, ErrorCode::NONE};
    return error == ErrorCode::NONE ? logged(at, step, turn) : refused(at, step, write_error(error), turn);
  }
}

void TransactionCoordinator::logged(const Route& at, const TransactionWrite& step, Turn& turn) {
  const TransactionRecord& record = step.records.front();
  if (record.state == TransactionState::dead) {
    for (const TransactionRecord& gone : step.records) {
      at.shard->transactions.erase(gone.transactional_id);
      turn.out.note(note_of(gone, 0, true));
    }
    return;
  }
  TransactionMetadata& metadata = at.shard->transactions.at(record.transactional_id);
  metadata.advance(record);
  turn.out.note(note_of(record, static_cast<std::int32_t>(record.partitions.size()), step.timed_out));
  if (record.state == TransactionState::complete_commit || record.state == TransactionState::complete_abort)
    at.shard->endings.erase(record.transactional_id);
  if (record.state != TransactionState::prepare_commit && record.state != TransactionState::prepare_abort)
    return answer(step.reply, ErrorCode::NONE, record, turn);
  // Decided: the client is told at once, the partitions hear of it later.
  send_markers(*at.shard, metadata, turn);
  const TransactionRecord& end = at.shard->endings.at(record.transactional_id);
  answer(step.reply, ErrorCode::NONE, bumps_epoch(record.client_version) ? end : TransactionRecord{}, turn);
  complete_if_marked(at, record.transactional_id, turn);
}

void TransactionCoordinator::refused(const Route& at, const TransactionWrite& step, ErrorCode error, Turn& turn) {
  for (const TransactionRecord& record : step.records) {
    const TransactionalId id = record.transactional_id;
    TransactionMetadata& metadata = at.shard->transactions.at(id);
    if (at.shard->endings.contains(id) && error == ErrorCode::COORDINATOR_NOT_AVAILABLE) {
      unlogged_.push_back(id);  // nobody else may touch it meanwhile
      continue;
    }
    metadata.give_up();
    at.shard->endings.erase(id);
    if (step.fences) metadata.fence_failed();
  }
  answer(step.reply, error, {}, turn);
}

void TransactionCoordinator::answer(const TransactionReply& reply, ErrorCode error, const TransactionRecord& record,
                                    Turn& turn) {
  const bool told = error == ErrorCode::NONE;
  const ProducerId id = told ? record.producer_id : ProducerId{};
  const ProducerEpoch epoch = told ? record.producer_epoch : ProducerEpoch{};
  switch (reply.api) {
    case TransactionReply::Api::none:
      return;
    case TransactionReply::Api::init_producer_id:
      return turn.out.reply(reply.to, InitProducerIdResponse{error, id, epoch});
    case TransactionReply::Api::fenced_init:
      return turn.out.reply(reply.to,
                            InitProducerIdResponse{told ? ErrorCode::CONCURRENT_TRANSACTIONS : error, {}, {}});
    case TransactionReply::Api::add_partitions:
      return answer_part(reply, error, turn);
    case TransactionReply::Api::add_offsets:
      return turn.out.reply(reply.to, AddOffsetsToTxnResponse{error});
    case TransactionReply::Api::end_txn:
      return turn.out.reply(reply.to, EndTxnResponse{error, id, epoch});
  }
}

// One transaction of a request is settled; the last one sends the answer.
void TransactionCoordinator::answer_part(const TransactionReply& reply, ErrorCode error, Turn& turn) {
  const auto found = adding_.find(reply.adding);
  INVARIANT(found != adding_.end(), "a request is answered once");
  if (error != ErrorCode::NONE)
    for (auto& part : found->second.response.transactions.at(reply.place).partitions) part.error = error;
  if (--found->second.open > 0) return;
  turn.out.reply(found->second.to, std::move(found->second.response));
  adding_.erase(found);
}

void TransactionCoordinator::send_markers(TransactionShard& shard, TransactionMetadata& metadata, Turn& turn) {
  const TransactionRecord decided = metadata.now();
  shard.endings.insert_or_assign(decided.transactional_id, metadata.prepare_complete(turn.wall));
  if (decided.partitions.empty()) return;
  markers_.push_back({decided.transactional_id,
                      {decided.producer_id, decided.producer_epoch, CoordinatorEpoch{shard.epoch.value()},
                       decided.state == TransactionState::prepare_commit, decided.client_version, decided.partitions}});
}

void TransactionCoordinator::complete_if_marked(const Route& at, TransactionalId id, Turn& turn) {
  const auto end = at.shard->endings.find(id);
  if (end == at.shard->endings.end() || !at.shard->transactions.at(id).now().partitions.empty()) return;
  TransactionWrite step;
  step.records.push_back(end->second);
  write(at, std::move(step), turn);
}

bool TransactionCoordinator::wants(const MarkerOrder& order) const {
  const TransactionShard* const shard = shards_.find(partition_for(order.transactional_id));
  if (shard == nullptr || shard->loading || shard->epoch.value() != order.marker.coordinator_epoch.value())
    return false;
  const auto found = shard->transactions.find(order.transactional_id);
  return found != shard->transactions.end() && shard->endings.contains(order.transactional_id) &&
         found->second.now().producer_id == order.marker.producer_id &&
         found->second.now().producer_epoch == order.marker.producer_epoch;
}

bool TransactionCoordinator::on_marker(const MarkerOrder& order, TopicPartition partition, ErrorCode error,
                                       Turn& turn) {
  if (!wants(order)) return false;
  const Route at = route(order.transactional_id);
  switch (error) {
    case ErrorCode::NONE:
      at.shard->transactions.at(order.transactional_id).remove(partition);
      complete_if_marked(at, order.transactional_id, turn);
      return false;
    case ErrorCode::INVALID_PRODUCER_EPOCH:
    case ErrorCode::TRANSACTION_COORDINATOR_FENCED:
      // Somebody newer has ended it there: this coordinator does not finish it.
      at.shard->endings.erase(order.transactional_id);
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

void TransactionCoordinator::log_endings_again(Turn& turn) {
  for (const TransactionalId id : std::exchange(unlogged_, {}))
    if (const Route at = route(id); at.shard != nullptr) complete_if_marked(at, id, turn);
}

}  // namespace kafkasim::core
