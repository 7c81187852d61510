// The coordinator's state of one transactional id: its producer id and epoch, and the valid state transitions (R4.9).
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "core/base/fields.hpp"
#include "core/base/ids.hpp"
#include "core/base/time.hpp"
#include "core/protocol/transaction_records.hpp"

namespace kafkasim::core {

/// Whether the transition is valid (R4.9). PrepareAbort may also follow an idle state, because clients of
/// transaction.version 2 abort without knowing whether the transaction has started.
bool is_valid_transition(TransactionState from, TransactionState to);

/// From version 2 on, each transaction has its own epoch (KIP-890).
constexpr bool bumps_epoch(std::int32_t transaction_version) { return transaction_version >= 2; }

/// The highest epoch is reserved for fencing. A producer with the epoch below it gets a new producer id (R4.10).
constexpr bool exhausted(ProducerEpoch epoch) { return epoch.value() >= 0x7fff - 1; }

/// A transition takes effect only when it is in the log, so it has two steps. A `prepare_` function returns the record
/// to write. No other transition may be prepared until complete_transition() or cancel_transition().
/// The parameter `version` is the transaction.version of the request, and `now` is the coordinator's wall-clock time.
class TransactionMetadata {
 public:
  TransactionMetadata() = default;
  explicit TransactionMetadata(TransactionRecord record) : current_{std::move(record)} {}

  const TransactionRecord& current() const { return current_; }
  /// The target state of the pending transition, if there is one.
  std::optional<TransactionState> pending() const { return pending_; }
  /// Whether the epoch was bumped to fence a producer and the write failed. The epoch is then not bumped again.
  bool failed_epoch_fence() const { return failed_epoch_fence_; }

  /// Bumps the epoch for a new producer, or for one that recovers from an error and has the epoch `expected`. Returns
  /// nothing if that producer is fenced. The current epoch must not be exhausted().
  std::optional<TransactionRecord> prepare_next_epoch(Duration timeout, std::optional<ProducerEpoch> expected,
                                                      Instant now);
  /// Assigns a new producer id when the epochs are exhausted. `keep_last_epoch`: the producer has sent its epoch and
  /// may retry with it.
  TransactionRecord prepare_new_producer_id(ProducerId new_id, Duration timeout, bool keep_last_epoch, Instant now);
  /// Adds `partitions`, which must be sorted.
  TransactionRecord prepare_partitions(const std::vector<TopicPartition>& partitions, std::int32_t version,
                                       Instant now);
  /// Prepares a commit or an abort. `next_id` is the producer id after this transaction if the epochs are exhausted.
  /// `nothing_added` marks the abort of an empty transaction.
  TransactionRecord prepare_end(bool commit, std::int32_t version, ProducerId next_id, bool nothing_added, Instant now);
  /// Returns the record to write after all markers are written.
  TransactionRecord prepare_complete(Instant now);
  /// Prepares the expiry of the transactional id. After the write, the caller drops this object instead of calling
  /// complete_transition().
  TransactionRecord prepare_dead();

  /// Before transaction.version 2: bumps the epoch at once, before the write, so that the current producer is fenced.
  /// The transaction must be ongoing.
  void fence();
  /// The fence's log write failed.
  void fence_failed() { failed_epoch_fence_ = true; }

  /// The write of `next` has succeeded.
  void complete_transition(TransactionRecord next);
  /// The write has failed.
  void cancel_transition() { pending_.reset(); }
  /// Removes a partition whose marker is written.
  void remove(TopicPartition partition);

  friend bool operator==(const TransactionMetadata&, const TransactionMetadata&) = default;
  FIELDS(current_, pending_, failed_epoch_fence_)

 private:
  TransactionRecord prepare(TransactionState to);

  TransactionRecord current_;
  std::optional<TransactionState> pending_;
  bool failed_epoch_fence_ = false;
};

}  // namespace kafkasim::core
