// What a partition remembers of each idempotent producer, and which transactions are open in it (ProducerStateManager;
// R4.2-R4.7, R4.19-R4.21).
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "core/base/dense_map.hpp"
#include "core/base/error_code.hpp"
#include "core/base/fields.hpp"
#include "core/base/id_map.hpp"
#include "core/base/ids.hpp"
#include "core/base/small_vector.hpp"
#include "core/protocol/batch.hpp"

namespace kafkasim::core {

/// A batch still known for duplicate detection.
struct BatchMetadata {
  std::int32_t first_sequence = -1;
  std::int32_t last_sequence = -1;
  Offset first_offset;
  Offset last_offset;
  friend bool operator==(const BatchMetadata&, const BatchMetadata&) = default;
  FIELDS(first_sequence, last_sequence, first_offset, last_offset)
};

struct ProducerEntry {
  ProducerEpoch epoch;
  SmallVector<BatchMetadata, 5> batches;  // oldest first, at most kCachedBatches; none: a marker began the epoch
  Instant last_timestamp{};               // of its newest batch
  CoordinatorEpoch coordinator_epoch;     // of its newest marker
  Offset transaction_start;               // known: its transaction is open here since that offset
  /// -1: none yet, so that 0 comes next.
  std::int32_t last_sequence() const { return batches.empty() ? -1 : batches.back().last_sequence; }
  friend bool operator==(const ProducerEntry&, const ProducerEntry&) = default;
  FIELDS(epoch, batches, last_timestamp, coordinator_epoch, transaction_start)
};

using ProducerEntries = DenseMap<ProducerId, ProducerEntry>;

struct ProducerCheck {
  ErrorCode error = ErrorCode::NONE;
  std::optional<BatchMetadata> duplicate;  // the original append of the same batch
  std::int32_t expected_sequence = 0;      // with OUT_OF_ORDER_SEQUENCE_NUMBER
};

/// What a leader knows of a batch beside the batch itself.
struct AppendTerms {
  /// Of the verification that preceded it (KIP-890); 0: none.
  std::uint64_t guard = 0;
  /// transaction.partition.verification.enable: a transaction is begun by verified batches only.
  bool wants_guard = false;
  /// Of the client whose transaction a marker ends.
  std::int32_t transaction_version = 0;
  /// The producer has written to the log before the run, so its sequence is checked even without an entry.
  bool knows_producer = false;
  /// Rules::unknown_producer_starts_at_zero.
  bool wants_sequence_zero = true;
  friend bool operator==(const AppendTerms&, const AppendTerms&) = default;
  FIELDS(guard, wants_guard, transaction_version, knows_producer, wants_sequence_zero)
};

/// A transaction that a marker has ended here.
struct CompletedTransaction {
  ProducerId producer_id;
  Offset first_offset;
  Offset marker;
  bool aborted = false;
  Offset last_stable_offset;  // with this marker, wherever the high watermark is (R4.21)
  friend bool operator==(const CompletedTransaction&, const CompletedTransaction&) = default;
  FIELDS(producer_id, first_offset, marker, aborted, last_stable_offset)
};

/// A first batch on its way: the coordinator is asked whether the partition takes part (KIP-890).
struct Verification {
  std::uint64_t guard = 0;
  ProducerEpoch epoch;
  std::int32_t lowest_sequence = 0;  // what comes later must not overtake it
  bool bumps_epoch = false;          // transaction.version 2
  Instant since{};
  friend bool operator==(const Verification&, const Verification&) = default;
  FIELDS(guard, epoch, lowest_sequence, bumps_epoch, since)
};

class ProducerState {
 public:
  static constexpr std::size_t kCachedBatches = 5;  // older repeats are out of order (R4.3)

  ProducerState() = default;

  /// What a leader answers to this batch (R4.2, R4.15, R4.23): a duplicate, INVALID_PRODUCER_EPOCH,
  /// OUT_OF_ORDER_SEQUENCE_NUMBER, INVALID_TXN_STATE, TRANSACTION_COORDINATOR_FENCED or NONE. A batch without producer
  /// id always passes; markers and what a coordinator writes for a transaction have no sequence.
  ProducerCheck check(const Batch& batch, const AppendTerms& terms = {}) const;
  /// Takes in an appended batch with its final offsets, checked or not (followers do not check, R4.5).
  std::optional<CompletedTransaction> update(const Batch& batch);
  /// Takes in what `older` remembers of the batches that end above `from` and at or below `to`, as if they were told
  /// one by one, and which transactions it leaves open.
  void absorb(const ProducerState& older, Offset from, Offset to);
  /// Drops producers whose last batch is that old (R4.6).
  void expire(Instant wall, Duration age);
  /// What a snapshot tells takes the place of everything but the verifications under way.
  void reload(ProducerEntries entries);

  // --- transactions ------------------------------------------------------------------------------------------------

  /// Everything below is where all in-sync replicas have it: markers there are final.
  void on_high_watermark(Offset high_watermark) {
    if (!unreplicated_.empty()) drop_replicated(high_watermark);
  }
  /// First offset of the first transaction that is open, or whose marker may still be lost (R4.20); unknown: none.
  Offset first_unstable() const { return open_.empty() && unreplicated_.empty() ? Offset{} : first_transaction(); }
  bool has_open_transaction(ProducerId producer, ProducerEpoch epoch) const;
  /// The guard for the next batch of that producer; 0: its transaction is open here, nobody need ask.
  std::uint64_t begin_verification(const Batch& batch, bool bumps_epoch, Instant now);

  const ProducerEntries& entries() const { return entries_; }
  /// By first offset.
  const std::map<Offset, ProducerId>& open() const { return open_; }

  friend bool operator==(const ProducerState&, const ProducerState&) = default;
  FIELDS(entries_, open_, unreplicated_, verifying_, next_guard_)

 private:
  ProducerCheck check_marker(const Batch& batch, const AppendTerms& terms) const;
  bool verified(const Batch& batch, const AppendTerms& terms) const;
  std::optional<CompletedTransaction> end(const Batch& marker, ProducerEntry& entry);
  void drop_replicated(Offset high_watermark);
  Offset first_transaction() const;

  ProducerEntries entries_;
  std::map<Offset, ProducerId> open_;      // by first offset
  std::map<Offset, Offset> unreplicated_;  // ended above the high watermark: first offset, marker
  IdMap<ProducerId, Verification> verifying_;
  std::uint64_t next_guard_ = 1;
};

}  // namespace kafkasim::core
