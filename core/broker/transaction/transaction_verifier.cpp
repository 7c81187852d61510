#include "core/broker/transaction/transaction_verifier.hpp"

#include <algorithm>
#include <utility>

#include "core/base/invariant.hpp"
#include "core/broker/channels.hpp"

namespace kafkasim::core {

namespace {

constexpr Duration kVerificationBackoff = 20ms;        // add.partitions.to.txn.retry.backoff.ms
constexpr Duration kMaxVerificationRetryTime = 100ms;  // add.partitions.to.txn.retry.backoff.max.ms
constexpr TimerKey kVerificationRetry{TimerKind::transaction,
                                      static_cast<std::int32_t>(TransactionTimer::verification)};
constexpr TimerKey kVerifierNetwork{TimerKind::transaction,
                                    static_cast<std::int32_t>(TransactionTimer::verification_network)};

bool adds_partitions(const Request& request) {
  if (const auto* produce = get_if<ProduceRequest>(&request)) return produce->adds_partitions;
  return get<TxnOffsetCommitRequest>(request).adds_partitions;
}

}  // namespace

TransactionVerifier::TransactionVerifier() : sender_{kVerificationChannels, kVerifierNetwork} {}

void TransactionVerifier::verify(HeldRequest&& held, Verification&& verification, Turn& turn) {
  const std::uint64_t number = next_++;
  const TransactionalId id = verification.transaction.transactional_id;
  const ProducerEpoch epoch = verification.transaction.producer_epoch;
  verification.transaction.verify_only = !adds_partitions(held.request);
  pending_.emplace(number, Pending{std::move(held), std::move(verification.transaction)});
  if (!verification.coordinator.known()) return settle(number, ErrorCode::COORDINATOR_NOT_AVAILABLE, turn);
  Numbers& waiting = waiting_[verification.coordinator];
  const auto same_id = std::ranges::find_if(waiting, [&](std::uint64_t waiting_number) {
    return pending_.at(waiting_number).transaction.transactional_id == id;
  });
  if (same_id != waiting.end()) {  // one entry for each transactional id: the newer request wins
    const ProducerEpoch waiting_epoch = pending_.at(*same_id).transaction.producer_epoch;
    if (waiting_epoch > epoch) return settle(number, ErrorCode::INVALID_PRODUCER_EPOCH, turn);
    const std::uint64_t old = std::exchange(*same_id, number);
    settle(old, waiting_epoch < epoch ? ErrorCode::INVALID_PRODUCER_EPOCH : ErrorCode::NETWORK_EXCEPTION, turn);
  } else {
    waiting.push_back(number);
  }
  send(verification.coordinator, turn);
}

void TransactionVerifier::send(BrokerId coordinator, Turn& turn) {
  const auto found = waiting_.find(coordinator);
  if (found == waiting_.end() || in_flight_.contains(coordinator)) return;
  AddPartitionsToTxnRequest request;
  request.from_broker = true;
  for (const std::uint64_t number : found->second) request.transactions.push_back(pending_.at(number).transaction);
  in_flight_.emplace(coordinator, std::move(found->second));
  waiting_.erase(found);
  sender_.submit(coordinator, std::move(request), coordinator.value(), turn);
}

void TransactionVerifier::on_response(ChannelId channel, Correlation correlation,
                                      const AddPartitionsToTxnResponse* response, Turn& turn) {
  const std::optional<std::int64_t> tag = sender_.on_response(channel, correlation, turn);
  if (!tag) return;
  const BrokerId coordinator{static_cast<std::int32_t>(*tag)};
  const auto asked = in_flight_.take(coordinator);
  INVARIANT(asked && response != nullptr, "an answer belongs to a request");
  for (std::size_t i = 0; i < asked->size(); ++i) settle((*asked)[i], response->transactions.at(i).partitions, turn);
  send(coordinator, turn);
}

void TransactionVerifier::on_disconnected(ChannelId channel, bool refused, Turn& turn) {
  fail_requests(sender_.on_disconnected(channel, refused, turn), turn);
}

void TransactionVerifier::fail_requests(const std::vector<std::int64_t>& tags, Turn& turn) {
  for (const std::int64_t tag : tags) {
    const BrokerId coordinator{static_cast<std::int32_t>(tag)};
    const auto asked = in_flight_.take(coordinator);
    INVARIANT(asked.has_value(), "a request is lost once");
    for (const std::uint64_t number : *asked) settle(number, ErrorCode::NETWORK_EXCEPTION, turn);
    send(coordinator, turn);
  }
}

void TransactionVerifier::on_timer(TimerKey key, Turn& turn) {
  if (key == kVerifierNetwork) return fail_requests(sender_.on_timer(turn), turn);
  for (auto& [at, held] : std::exchange(backing_off_, {})) {
    if (at <= turn.now)
      retries_.push_back(std::move(held));
    else
      backing_off_.emplace_back(at, std::move(held));
  }
  arm(turn);
}

void TransactionVerifier::settle(std::uint64_t number, ErrorCode error, Turn& turn) {
  std::vector<AddPartitionsToTxnResponse::Partition> results;
  for (const TopicPartition tp : pending_.at(number).transaction.partitions) results.push_back({tp, error});
  settle(number, results, turn);
}

void TransactionVerifier::settle(std::uint64_t number,
                                 const std::vector<AddPartitionsToTxnResponse::Partition>& results, Turn& turn) {
  auto node = pending_.extract(number);
  INVARIANT(!node.empty(), "a question has one answer");
  HeldRequest& held = node.mapped().held;
  bool concurrent = false;
  std::size_t next = 0;
  for (ReplicaManager::Verified& verified : held.verified) {
    if (verified.guard == 0) continue;
    const ErrorCode error = results.at(next++).error;
    // Producers expect INVALID_PRODUCER_EPOCH in these responses.
    verified.error = error == ErrorCode::PRODUCER_FENCED ? ErrorCode::INVALID_PRODUCER_EPOCH : error;
    concurrent = concurrent || error == ErrorCode::CONCURRENT_TRANSACTIONS;
  }
  // The markers of the previous transaction are usually written soon, so a retry here is cheaper than one by the
  // client. The client gets the error after kMaxVerificationRetryTime.
  const bool wait = concurrent && adds_partitions(held.request) && turn.now - held.since < kMaxVerificationRetryTime;
  if (!wait) return ready_.push_back(std::move(held));
  backing_off_.emplace_back(later(turn.now, kVerificationBackoff), std::move(held));
  arm(turn);
}

void TransactionVerifier::arm(Turn& turn) const {
  Instant next = kNever;
  for (const auto& [at, held] : backing_off_) next = std::min(next, at);
  turn.out.timer(kVerificationRetry, next);
}

}  // namespace kafkasim::core
