// Records of __transaction_state, and the markers that end a transaction in a partition's log (R4.8, R4.14).
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "core/base/fields.hpp"
#include "core/base/ids.hpp"
#include "core/base/tagged_union.hpp"
#include "core/base/time.hpp"

namespace kafkasim {

/// The state of a transactional id in its coordinator. The last two states are never written to the log.
enum class TransactionState : std::uint8_t {
  empty,
  ongoing,
  prepare_commit,
  prepare_abort,
  complete_commit,
  complete_abort,
  dead,
  prepare_epoch_fence,
};

/// The name that Kafka prints, such as "PrepareCommit".
constexpr std::string_view name(TransactionState state) {
  constexpr std::string_view kNames[] = {"Empty",          "Ongoing",       "PrepareCommit", "PrepareAbort",
                                         "CompleteCommit", "CompleteAbort", "Dead",          "PrepareEpochFence"};
  return kNames[static_cast<std::size_t>(state)];
}

/// The start time when there is no transaction.
inline constexpr Instant kNoTransaction = Instant::min();

/// The persistent state of a transactional id, from which a new coordinator recovers.
struct TransactionRecord {
  TransactionalId transactional_id;
  ProducerId producer_id;
  ProducerId previous_producer_id;  // the id before its epochs were exhausted
  ProducerId next_producer_id;      // the id that the client uses after this transaction
  ProducerEpoch producer_epoch;
  ProducerEpoch last_producer_epoch;  // a retried request may still carry it (KIP-360)
  Duration timeout{};                 // transaction.timeout.ms
  TransactionState state = TransactionState::empty;
  std::vector<TopicPartition> partitions;  // ascending
  Instant started = kNoTransaction;        // by the coordinator's clock
  Instant updated{};                       // the time of the last transition, by the coordinator's clock
  std::int32_t client_version = 0;         // the transaction.version of the client's request
  friend bool operator==(const TransactionRecord&, const TransactionRecord&) = default;
  FIELDS(transactional_id, producer_id, previous_producer_id, next_producer_id, producer_epoch, last_producer_epoch,
         timeout, state, partitions, started, updated, client_version)
};

/// Deletes a transactional id that has expired.
struct TransactionTombstone {
  TransactionalId transactional_id;
  friend bool operator==(const TransactionTombstone&, const TransactionTombstone&) = default;
  FIELDS(transactional_id)
};

using TransactionRecords = std::vector<TaggedUnion<TransactionRecord, TransactionTombstone>>;

/// The only record of a control batch. It commits or aborts all that its producer wrote since the previous marker.
struct TransactionMarker {
  bool commit = false;
  CoordinatorEpoch coordinator_epoch;
  ProducerId producer_id;  // equal to that of the batch
  friend bool operator==(const TransactionMarker&, const TransactionMarker&) = default;
  FIELDS(commit, coordinator_epoch, producer_id)
};

}  // namespace kafkasim
