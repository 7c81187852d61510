// The broker verifies a transactional write with the transaction coordinator before it appends it (KIP-890).
#include <algorithm>
#include <utility>

#include "core/broker/broker.hpp"

namespace kafkasim::core {

void Broker::verify(TransactionVerifier::HeldRequest&& held, Turn& turn) {
  TransactionVerifier::Verification to_verify;
  AddPartitionsToTxnRequest::Transaction& transaction = to_verify.transaction;
  held.verified.clear();
  bool adds_partitions = false;
  const auto begin_partition = [&](TopicPartition tp, const Batch& batch) {
    const bool needs_verification = batch.transactional && (adds_partitions || verifies_);
    const ReplicaManager::Verified verification = needs_verification
                                                      ? replicas_.begin_verification(tp, batch, adds_partitions, turn)
                                                      : ReplicaManager::Verified{};
    if (verification.guard != 0) transaction.partitions.push_back(tp);
    transaction.producer_id = batch.producer_id;
    transaction.producer_epoch = batch.producer_epoch;
    held.verified.push_back(verification);
  };
  if (const auto* produce = get_if<ProduceRequest>(&held.request)) {
    transaction.transactional_id = produce->transactional_id;
    adds_partitions = produce->adds_partitions;
    for (const ProduceRequest::Partition& part : produce->partitions) begin_partition(part.partition, part.batch);
  } else {
    const auto& commit = get<TxnOffsetCommitRequest>(held.request);
    const auto deleted = [this](const OffsetCommitRequest::Partition& offset) {  // OP-4
      return image().incarnations.of(offset.partition.topic) > 0 && image().partition(offset.partition) == nullptr;
    };
    if (std::ranges::any_of(commit.partitions, deleted))
      return turn.out.reply(held.from, TxnOffsetCommitResponse{ErrorCode::UNKNOWN_TOPIC_OR_PARTITION});
    transaction.transactional_id = commit.transactional_id;
    adds_partitions = commit.adds_partitions;
    Batch offsets;
    offsets.producer_id = commit.producer_id;
    offsets.producer_epoch = commit.producer_epoch;
    offsets.transactional = true;
    begin_partition(coordinators_.offsets_partition(commit.group), offsets);
  }
  if (transaction.partitions.empty()) return go_on(std::move(held), turn);
  to_verify.coordinator = coordinators_.find({GroupId{}, transaction.transactional_id}, image()).node;
  verifier_.verify(std::move(held), std::move(to_verify), turn);
}

void Broker::go_on(TransactionVerifier::HeldRequest&& held, Turn& turn) {
  if (auto* produce = get_if<ProduceRequest>(&held.request))
    replicas_.on_produce(held.from, std::move(*produce), turn, held.verified);
  else
    coordinators_.on_txn_offset_commit(held.from, get<TxnOffsetCommitRequest>(held.request), held.verified.front(),
                                       turn);
}

// Repeats until neither the coordinators nor the verified requests have more work.
void Broker::settle_coordinators(Turn& turn) {
  for (;;) {
    coordinators_.settle(replicas_, turn);
    if (verifier_.settled()) return;
    std::vector<TransactionVerifier::HeldRequest> ready = verifier_.take_ready();
    std::vector<TransactionVerifier::HeldRequest> retries = verifier_.take_retries();
    for (TransactionVerifier::HeldRequest& held : ready) go_on(std::move(held), turn);
    for (TransactionVerifier::HeldRequest& held : retries) verify(std::move(held), turn);
  }
}

}  // namespace kafkasim::core
