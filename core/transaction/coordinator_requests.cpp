// Handles InitProducerId, AddPartitionsToTxn, AddOffsetsToTxn and EndTxn in each transaction state (R4.10-R4.13).
#include <algorithm>
#include <utility>

#include "core/base/invariant.hpp"
#include "core/transaction/coordinator.hpp"

namespace kafkasim::core {

namespace {

bool is_prepared(const TransactionMetadata& metadata) {
  const TransactionState state = metadata.current().state;
  return state == TransactionState::prepare_commit || state == TransactionState::prepare_abort;
}

void set_all_errors(AddPartitionsToTxnResponse::Transaction& result, const std::vector<TopicPartition>& partitions,
                    ErrorCode error) {
  for (const TopicPartition tp : partitions) result.partitions.push_back({tp, error});
}

std::vector<TopicPartition> ascending(std::vector<TopicPartition> partitions) {
  std::ranges::sort(partitions);
  partitions.erase(std::ranges::unique(partitions).begin(), partitions.end());
  return partitions;
}

}  // namespace

void TransactionCoordinator::on_init_producer_id(RequestToken from, const InitProducerIdRequest& request,
                                                 ProducerIdSource& ids, Turn& turn) {
  const TransactionReply reply{TransactionReply::Api::init_producer_id, from};
  ImmediateResult immediate = ErrorCode::INVALID_REQUEST;
  std::optional<Identity> expected;
  if (request.producer_id.known()) expected = Identity{request.producer_id, request.producer_epoch};
  if (request.producer_id.known() == request.producer_epoch.known())
    immediate = init(request.transactional_id, request.transaction_timeout, expected, reply, ids, turn);
  if (immediate) respond(reply, *immediate, {}, turn);
}

TransactionCoordinator::ImmediateResult TransactionCoordinator::init(TransactionalId id, Duration timeout,
                                                                     std::optional<Identity> expected,
                                                                     const TransactionReply& reply,
                                                                     ProducerIdSource& ids, Turn& turn) {
  if (timeout > config_.transaction_max_timeout)
    turn.out.note(Decided{.decision = Decision::transaction_timeout_too_large,
                          .transactional_id = id,
                          .limit = nanoseconds(config_.transaction_max_timeout),
                          .observed = nanoseconds(timeout)});
  if (timeout > config_.transaction_max_timeout || timeout <= Duration{}) return ErrorCode::INVALID_TRANSACTION_TIMEOUT;
  const Route target = route(id);
  if (target.shard == nullptr) return target.error;
  auto found = target.shard->transactions.find(id);
  if (found == target.shard->transactions.end()) {
    const InitProducerIdResponse fresh = ids.claim(turn);
    if (fresh.error != ErrorCode::NONE) return fresh.error;
    TransactionRecord record;
    record.transactional_id = id;
    record.producer_id = fresh.producer_id;
    record.timeout = timeout;
    record.updated = turn.wall;
    found = target.shard->transactions.emplace(id, TransactionMetadata{std::move(record)}).first;
  }
  TransactionMetadata& metadata = found->second;
  const TransactionRecord& current = metadata.current();
  if (metadata.pending()) return ErrorCode::CONCURRENT_TRANSACTIONS;
  const bool known = !expected || !current.producer_epoch.known() || expected->id == current.producer_id ||
                     (expected->id == current.previous_producer_id && exhausted(expected->epoch));
  if (!known) return ErrorCode::PRODUCER_FENCED;
  if (is_prepared(metadata)) return ErrorCode::CONCURRENT_TRANSACTIONS;
  if (!expected && current.producer_epoch.known())
    turn.out.note(Decided{.decision = Decision::producer_replaced, .transactional_id = id});
  if (current.state == TransactionState::ongoing) {
    TransactionReply retry_reply = reply;
    retry_reply.api = TransactionReply::Api::init_after_abort;  // the client must retry to get its own epoch
    return abort(target, metadata, retry_reply, false, ids, turn);
  }
  TransactionWrite transition;
  transition.reply = reply;
  if (exhausted(current.producer_epoch)) {
    if (expected && expected->epoch != current.producer_epoch) return ErrorCode::UNKNOWN_SERVER_ERROR;
    const InitProducerIdResponse fresh = ids.claim(turn);
    if (fresh.error != ErrorCode::NONE) return fresh.error;
    transition.records.push_back(
        metadata.prepare_new_producer_id(fresh.producer_id, timeout, expected.has_value(), turn.wall));
  } else {
    const auto epoch = expected ? std::optional{expected->epoch} : std::nullopt;
    std::optional<TransactionRecord> next = metadata.prepare_next_epoch(timeout, epoch, turn.wall);
    if (!next) return ErrorCode::PRODUCER_FENCED;
    transition.records.push_back(std::move(*next));
  }
  write(target, std::move(transition), turn);
  return std::nullopt;
}

void TransactionCoordinator::on_add_partitions(RequestToken from, const AddPartitionsToTxnRequest& request,
                                               const MetadataImage& image, Turn& turn) {
  INVARIANT(!request.transactions.empty(), "somebody takes part");
  const std::uint64_t number = next_add_number_++;
  PendingAdd& adding = pending_adds_[number];
  adding.to = from;
  adding.open = request.transactions.size();
  for (const auto& transaction : request.transactions)
    adding.response.transactions.push_back({transaction.transactional_id, {}});
  for (std::size_t index = 0; index < request.transactions.size(); ++index) {
    const AddPartitionsToTxnRequest::Transaction& transaction = request.transactions[index];
    const TransactionReply reply{TransactionReply::Api::add_partitions, from, number, index};
    // respond_for_transaction() erases the request with its last transaction, so it is looked up each time.
    auto& result = pending_adds_.at(number).response.transactions[index];
    const auto unknown = [&](TopicPartition tp) { return image.partition(tp) == nullptr; };
    if (std::ranges::any_of(transaction.partitions, unknown)) {
      for (const TopicPartition tp : transaction.partitions)
        result.partitions.push_back(
            {tp, unknown(tp) ? ErrorCode::UNKNOWN_TOPIC_OR_PARTITION : ErrorCode::OPERATION_NOT_ATTEMPTED});
      respond_for_transaction(reply, ErrorCode::NONE, turn);
      continue;
    }
    if (transaction.verify_only) {
      verify(transaction, result);
      respond_for_transaction(reply, ErrorCode::NONE, turn);
      continue;
    }
    set_all_errors(result, transaction.partitions, ErrorCode::NONE);
    const Identity producer{transaction.producer_id, transaction.producer_epoch};
    const std::int32_t version = request.from_broker ? 2 : 0;
    if (const auto error = add(transaction.transactional_id, producer, transaction.partitions, version, reply, turn))
      respond_for_transaction(reply, *error, turn);
  }
}

void TransactionCoordinator::on_add_offsets(RequestToken from, const AddOffsetsToTxnRequest& request,
                                            TopicPartition offsets, Turn& turn) {
  const TransactionReply reply{TransactionReply::Api::add_offsets, from};
  const Identity producer{request.producer_id, request.producer_epoch};
  if (const auto error = add(request.transactional_id, producer, {offsets}, 0, reply, turn))
    respond(reply, *error, {}, turn);
}

TransactionCoordinator::ImmediateResult TransactionCoordinator::add(TransactionalId id, Identity producer,
                                                                    std::vector<TopicPartition> partitions,
                                                                    std::int32_t version, const TransactionReply& reply,
                                                                    Turn& turn) {
  const Route target = route(id);
  if (target.shard == nullptr) return target.error;
  const auto found = target.shard->transactions.find(id);
  if (found == target.shard->transactions.end()) return ErrorCode::INVALID_PRODUCER_ID_MAPPING;
  TransactionMetadata& metadata = found->second;
  const TransactionRecord& current = metadata.current();
  // This check comes first, because the client may already know a new producer id that is still being written.
  if (metadata.pending()) return ErrorCode::CONCURRENT_TRANSACTIONS;
  if (current.producer_id != producer.id) return ErrorCode::INVALID_PRODUCER_ID_MAPPING;
  if (current.producer_epoch != producer.epoch) return ErrorCode::PRODUCER_FENCED;
  if (is_prepared(metadata)) return ErrorCode::CONCURRENT_TRANSACTIONS;
  partitions = ascending(std::move(partitions));
  const bool all_added = std::ranges::includes(current.partitions, partitions);
  if (current.state == TransactionState::ongoing && all_added) return ErrorCode::NONE;
  TransactionWrite transition;
  transition.reply = reply;
  transition.records.push_back(metadata.prepare_partitions(partitions, version, turn.wall));
  write(target, std::move(transition), turn);
  return std::nullopt;
}

// KIP-890: a pending transition does not matter here, because the leader checks again when it appends.
void TransactionCoordinator::verify(const AddPartitionsToTxnRequest::Transaction& transaction,
                                    AddPartitionsToTxnResponse::Transaction& result) {
  const Route target = route(transaction.transactional_id);
  ErrorCode error = target.error;
  if (target.shard != nullptr) {
    const auto found = target.shard->transactions.find(transaction.transactional_id);
    if (found == target.shard->transactions.end() || found->second.current().producer_id != transaction.producer_id) {
      error = ErrorCode::INVALID_PRODUCER_ID_MAPPING;
    } else if (found->second.current().producer_epoch != transaction.producer_epoch) {
      error = ErrorCode::PRODUCER_FENCED;
    } else if (is_prepared(found->second)) {
      error = ErrorCode::CONCURRENT_TRANSACTIONS;
    } else {
      const std::vector<TopicPartition>& added = found->second.current().partitions;
      for (const TopicPartition tp : transaction.partitions) {
        const bool is_added = std::ranges::binary_search(added, tp);
        result.partitions.push_back({tp, is_added ? ErrorCode::NONE : ErrorCode::TRANSACTION_ABORTABLE});
      }
      return;
    }
  }
  set_all_errors(result, transaction.partitions, error);
}

void TransactionCoordinator::on_end_txn(RequestToken from, const EndTxnRequest& request, ProducerIdSource& ids,
                                        Turn& turn) {
  const TransactionReply reply{TransactionReply::Api::end_txn, from};
  TransactionRecord repeated;
  if (const auto error = end(request, repeated, reply, ids, turn)) respond(reply, *error, repeated, turn);
}

// Decides whether an EndTxn is a retry after a lost response or ends the next transaction (KIP-890). With one epoch for
// each transaction, the state alone does not show this.
TransactionCoordinator::EndTxnCheck TransactionCoordinator::check_end_txn(const TransactionRecord& current,
                                                                          const EndTxnRequest& request) {
  const bool same = request.producer_epoch == current.producer_epoch;
  if (!request.bumps_epoch) return {current.producer_id == request.producer_id, same, false};
  const bool behind = current.producer_epoch.value() == request.producer_epoch.value() + 1;
  const bool rotated = current.previous_producer_id == request.producer_id &&
                       current.producer_epoch == ProducerEpoch{0} && request.producer_epoch.value() == 0x7fff - 1;
  EndTxnCheck check{current.producer_id == request.producer_id || rotated, same, behind || rotated};
  if (current.state == TransactionState::prepare_commit || current.state == TransactionState::prepare_abort)
    check.valid_epoch = behind;
  else if (current.state == TransactionState::complete_commit || current.state == TransactionState::complete_abort)
    check.valid_epoch = same || behind || rotated;
  return check;
}

TransactionCoordinator::ImmediateResult TransactionCoordinator::end(const EndTxnRequest& request,
                                                                    TransactionRecord& repeated,
                                                                    const TransactionReply& reply,
                                                                    ProducerIdSource& ids, Turn& turn) {
  const Route target = route(request.transactional_id);
  if (target.shard == nullptr) return target.error;
  const auto found = target.shard->transactions.find(request.transactional_id);
  if (found == target.shard->transactions.end()) return ErrorCode::INVALID_PRODUCER_ID_MAPPING;
  TransactionMetadata& metadata = found->second;
  const TransactionRecord& current = metadata.current();
  const EndTxnCheck check = check_end_txn(current, request);
  if (request.bumps_epoch && metadata.pending()) return ErrorCode::CONCURRENT_TRANSACTIONS;
  if (!check.producer) return ErrorCode::INVALID_PRODUCER_ID_MAPPING;
  if (!check.valid_epoch) return ErrorCode::PRODUCER_FENCED;
  if (metadata.pending()) return ErrorCode::CONCURRENT_TRANSACTIONS;

  using enum TransactionState;
  const bool commit = request.committed;
  const bool same_result = current.state == (commit ? complete_commit : complete_abort);
  const std::int32_t version = request.bumps_epoch ? 2 : 0;
  bool nothing_added = false;
  switch (current.state) {
    case ongoing:
      break;
    case prepare_commit:
    case prepare_abort:
      return commit == (current.state == prepare_commit) ? ErrorCode::CONCURRENT_TRANSACTIONS
                                                         : ErrorCode::INVALID_TXN_STATE;
    case complete_commit:
    case complete_abort:
      if (same_result && (check.repeated || !request.bumps_epoch)) {
        if (request.bumps_epoch) repeated = current;
        return ErrorCode::NONE;
      }
      [[fallthrough]];
    case empty:
      // A client may abort without knowing whether the transaction has started. It still gets a new epoch.
      if (!request.bumps_epoch || commit || check.repeated) return ErrorCode::INVALID_TXN_STATE;
      nothing_added = true;
      break;
    case dead:
    case prepare_epoch_fence:
      INVARIANT(false, "nobody stays in these states");
  }
  ProducerId next;
  if (request.bumps_epoch && exhausted(current.producer_epoch)) {
    const InitProducerIdResponse fresh = ids.claim(turn);
    if (fresh.error != ErrorCode::NONE) return fresh.error;
    next = fresh.producer_id;
  }
  TransactionWrite transition;
  transition.reply = reply;
  transition.records.push_back(metadata.prepare_end(commit, version, next, nothing_added, turn.wall));
  write(target, std::move(transition), turn);
  return std::nullopt;
}

TransactionCoordinator::ImmediateResult TransactionCoordinator::abort(const Route& target,
                                                                      TransactionMetadata& metadata,
                                                                      const TransactionReply& reply, bool timed_out,
                                                                      ProducerIdSource& ids, Turn& turn) {
  const std::int32_t version = config_.transaction_version;
  ProducerId next;
  const bool fences = !bumps_epoch(version) || !config_.rules.fence_raises_epoch_once;
  if (fences) {
    metadata.fence();
  } else if (exhausted(metadata.current().producer_epoch)) {  // ending the transaction bumps the epoch
    const InitProducerIdResponse fresh = ids.claim(turn);
    if (fresh.error != ErrorCode::NONE) return fresh.error;
    next = fresh.producer_id;
  }
  TransactionWrite transition;
  transition.reply = reply;
  transition.fences = fences;
  transition.timed_out = timed_out;
  transition.records.push_back(metadata.prepare_end(false, version, next, false, turn.wall));
  write(target, std::move(transition), turn);
  return std::nullopt;
}

}  // namespace kafkasim::core
