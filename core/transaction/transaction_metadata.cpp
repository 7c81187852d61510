#include "core/transaction/transaction_metadata.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

#include "core/base/invariant.hpp"

namespace kafkasim::core {

namespace {

constexpr ProducerEpoch kNoEpoch{};

ProducerEpoch next(ProducerEpoch epoch) { return ProducerEpoch{static_cast<std::int16_t>(epoch.value() + 1)}; }

bool highest(ProducerEpoch epoch) { return epoch.value() == 0x7fff; }

}  // namespace

bool is_valid_transition(TransactionState from, TransactionState to) {
  using enum TransactionState;
  const bool idle = from == empty || from == complete_commit || from == complete_abort;
  switch (to) {
    case empty:
    case dead:
      return idle;
    case ongoing:
      return idle || from == ongoing;
    case prepare_commit:
    case prepare_epoch_fence:
      return from == ongoing;
    case prepare_abort:
      return idle || from == ongoing || from == prepare_epoch_fence;
    case complete_commit:
      return from == prepare_commit;
    case complete_abort:
      return from == prepare_abort;
  }
  return false;
}

TransactionRecord TransactionMetadata::prepare(TransactionState to) {
  INVARIANT(!pending_, "a transactional id makes one step at a time");
  INVARIANT(is_valid_transition(current_.state, to), "transactional ids go through their states in order");
  pending_ = to;
  TransactionRecord record = current_;
  record.state = to;
  record.previous_producer_id = current_.producer_id;
  return record;
}

std::optional<TransactionRecord> TransactionMetadata::prepare_next_epoch(Duration timeout,
                                                                         std::optional<ProducerEpoch> expected,
                                                                         Instant now) {
  INVARIANT(!exhausted(current_.producer_epoch), "there is a next epoch");
  ProducerEpoch epoch = next(current_.producer_epoch);
  ProducerEpoch last = kNoEpoch;
  if (expected) {
    const bool is_current = current_.producer_epoch == kNoEpoch || *expected == current_.producer_epoch;
    if (is_current) {
      last = current_.producer_epoch;
    } else if (*expected == current_.last_producer_epoch) {  // a retry: the first response was lost
      epoch = current_.producer_epoch;
      last = current_.last_producer_epoch;
    } else {
      return std::nullopt;
    }
  }
  TransactionRecord record = prepare(TransactionState::empty);
  record.producer_epoch = epoch;
  record.last_producer_epoch = last;
  record.timeout = timeout;
  record.partitions.clear();
  record.started = kNoTransaction;
  record.updated = now;
  return record;
}

TransactionRecord TransactionMetadata::prepare_new_producer_id(ProducerId new_id, Duration timeout,
                                                               bool keep_last_epoch, Instant now) {
  TransactionRecord record = prepare(TransactionState::empty);
  record.producer_id = new_id;
  record.producer_epoch = ProducerEpoch{0};
  record.last_producer_epoch = keep_last_epoch ? current_.producer_epoch : kNoEpoch;
  record.timeout = timeout;
  record.partitions.clear();
  record.started = kNoTransaction;
  record.updated = now;
  return record;
}

TransactionRecord TransactionMetadata::prepare_partitions(const std::vector<TopicPartition>& partitions,
                                                          std::int32_t version, Instant now) {
  TransactionRecord record = prepare(TransactionState::ongoing);
  if (current_.state != TransactionState::ongoing) record.started = now;
  record.partitions.clear();
  std::ranges::set_union(current_.partitions, partitions, std::back_inserter(record.partitions));
  record.updated = now;
  record.client_version = version;
  return record;
}

TransactionRecord TransactionMetadata::prepare_end(bool commit, std::int32_t version, ProducerId next_id,
                                                   bool nothing_added, Instant now) {
  TransactionRecord record = prepare(commit ? TransactionState::prepare_commit : TransactionState::prepare_abort);
  if (bumps_epoch(version)) {
    if (!highest(current_.producer_epoch)) record.producer_epoch = next(current_.producer_epoch);
    record.last_producer_epoch = current_.producer_epoch;
  }
  if (nothing_added) record.started = now;
  record.next_producer_id = next_id;
  record.updated = now;
  record.client_version = version;
  return record;
}

TransactionRecord TransactionMetadata::prepare_complete(Instant now) {
  failed_epoch_fence_ = false;
  const bool commit = current_.state == TransactionState::prepare_commit;
  TransactionRecord record = prepare(commit ? TransactionState::complete_commit : TransactionState::complete_abort);
  if (bumps_epoch(current_.client_version) && current_.next_producer_id.known()) {
    record.producer_id = current_.next_producer_id;
    record.producer_epoch = ProducerEpoch{0};
  }
  record.next_producer_id = ProducerId{};
  record.partitions.clear();
  record.updated = now;
  return record;
}

TransactionRecord TransactionMetadata::prepare_dead() {
  TransactionRecord record = prepare(TransactionState::dead);
  record.partitions.clear();
  return record;
}

void TransactionMetadata::fence() {
  INVARIANT(current_.state == TransactionState::ongoing, "only the producer of an open transaction is fenced");
  if (!failed_epoch_fence_ && !highest(current_.producer_epoch))
    current_.producer_epoch = next(current_.producer_epoch);
  current_.last_producer_epoch = kNoEpoch;
}

void TransactionMetadata::complete_transition(TransactionRecord next) {
  INVARIANT(pending_ == next.state, "the log has what was prepared");
  INVARIANT(next.state != TransactionState::dead, "an expired transactional id is forgotten, not kept");
  current_ = std::move(next);
  pending_.reset();
}

void TransactionMetadata::remove(TopicPartition partition) {
  INVARIANT(current_.state == TransactionState::prepare_commit || current_.state == TransactionState::prepare_abort,
            "markers are written between the decision and the end");
  const auto found = std::ranges::lower_bound(current_.partitions, partition);
  if (found != current_.partitions.end() && *found == partition) current_.partitions.erase(found);
}

}  // namespace kafkasim::core
