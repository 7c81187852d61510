// Shared by the group and transaction coordinators: the partition for a name, writes to the log, and their errors.
#pragma once

#include <cstdint>
#include <string_view>

#include "core/base/error_code.hpp"
#include "core/base/fields.hpp"
#include "core/base/time.hpp"
#include "core/log/producer_state.hpp"
#include "core/protocol/batch.hpp"

namespace kafkasim::core {

/// The partition of the internal topic for a group id or a transactional id: abs(java_hash(name)) mod partitions, where
/// abs(INT_MIN) = 0 (R5.1, R4.8). `partitions` must be positive.
std::int32_t coordinator_partition(std::string_view name, std::int32_t partitions);

/// A batch for the broker to append to `partition` of the coordinator's topic as the leader, with acks=all.
struct PendingWrite {
  std::int32_t partition = 0;
  RecordContentsPtr records;
  std::int32_t size_bytes = 0;  // including the batch header
  std::uint64_t token = 0;      // the coordinator's id for this write; the broker passes it to on_write_done()
  Instant deadline = kNever;    // REQUEST_TIMED_OUT if the write is not committed by then
  // These are set for a transactional write or a marker.
  ProducerId producer_id{};
  ProducerEpoch producer_epoch{};
  AppendTerms terms{};  // the verification guard and the transaction version, which the log checks on append
  friend bool operator==(const PendingWrite&, const PendingWrite&) = default;
  FIELDS(partition, records, size_bytes, token, deadline, producer_id, producer_epoch, terms)
};

/// Maps the error of a failed append to the error that the client gets, as Kafka does (R5.4).
ErrorCode write_error(ErrorCode append_error);

}  // namespace kafkasim::core
