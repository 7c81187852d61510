// A broker and the transactions of its clients: what has to be verified before it enters a partition (KIP-890).
#include <utility>

#include "core/broker/broker.hpp"

namespace kafkasim::core {

void Broker::verify(TransactionVerifier::Held&& held, Turn& turn) {
  TransactionVerifier::Question question;
  AddPartitionsToTxnRequest::Transaction& about = question.transaction;
  held.verified.clear();
  bool adds = false;
  const auto look_at = [&](TopicPartition tp, const Batch& batch) {
    const bool asks = batch.transactional && (adds || verifies_);
    const ReplicaManager::Verified begun =
        asks ? replicas_.begin_verification(tp, batch, adds, turn) : ReplicaManager::Verified{};
    if (begun.guard != 0) about.partitions.push_back(tp);
    about.producer_id = batch.producer_id;
    about.producer_epoch = batch.producer_epoch;
    held.verified.push_back(begun);
  };
  if (const auto* produce = std::get_if<ProduceRequest>(&held.request)) {
    about.transactional_id = produce->transactional_id;
    adds = produce->adds_partitions;
    for (const ProduceRequest::Partition& part : produce->partitions) look_at(part.partition, part.batch);
  } else {
    const auto& commit = std::get<TxnOffsetCommitRequest>(held.request);
    about.transactional_id = commit.transactional_id;
    adds = commit.adds_partitions;
    Batch offsets;
    offsets.producer_id = commit.producer_id;
    offsets.producer_epoch = commit.producer_epoch;
    offsets.transactional = true;
    look_at(coordinators_.offsets_partition(commit.group), offsets);
  }
  if (about.partitions.empty()) return go_on(std::move(held), turn);
  question.coordinator = coordinators_.find({GroupId{}, about.transactional_id}, image()).node;
  verifier_.ask(std::move(held), std::move(question), turn);
}

void Broker::go_on(TransactionVerifier::Held&& held, Turn& turn) {
  if (auto* produce = std::get_if<ProduceRequest>(&held.request))
    replicas_.on_produce(held.from, std::move(*produce), turn, held.verified);
  else
    coordinators_.on_txn_offset_commit(held.from, std::get<TxnOffsetCommitRequest>(held.request), held.verified.front(),
                                       turn);
}

// Until neither coordinators nor verified requests move anything.
void Broker::settle_coordinators(Turn& turn) {
  for (;;) {
    coordinators_.settle(replicas_, turn);
    if (verifier_.settled()) return;
    std::vector<TransactionVerifier::Held> ready = verifier_.take_ready();
    std::vector<TransactionVerifier::Held> again = verifier_.take_again();
    for (TransactionVerifier::Held& one : ready) go_on(std::move(one), turn);
    for (TransactionVerifier::Held& one : again) verify(std::move(one), turn);
  }
}

}  // namespace kafkasim::core
