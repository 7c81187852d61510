// The identity of a record at its consumers. An offset is no identity, because a truncated log assigns it again.
#pragma once

#include <cstdint>

#include "core/base/ids.hpp"
#include "core/base/small_vector.hpp"
#include "core/protocol/record_run.hpp"
#include "sim/run/net/topology.hpp"

namespace kafkasim::sim {

/// All copies of a record have the same id. The records that a producer sends to a partition have consecutive ids, so
/// a set of them needs one interval.
using RecordId = std::int64_t;

/// What the lowest bits of an id count.
enum class IdScheme : std::uint8_t {
  position,  // the records of one producer in one partition
  offset,    // the offsets of one leader epoch, for records that no producer has sent
  number,    // all records of one producer, because it can send a record again in another batch or partition
};
inline constexpr int kIdCountBits = 40, kIdSourceBits = 20;

constexpr RecordId record_id(IdScheme scheme, std::int64_t source, std::int64_t count) {
  return (((static_cast<std::int64_t>(scheme) << kIdSourceBits) + source) << kIdCountBits) + count;
}
constexpr IdScheme id_scheme(RecordId id) { return static_cast<IdScheme>(id >> (kIdCountBits + kIdSourceBits)); }
/// The producer of a record, unless its scheme is IdScheme::offset.
constexpr HostIndex id_producer(RecordId id) {
  return static_cast<HostIndex>((id >> kIdCountBits) & ((RecordId{1} << kIdSourceBits) - 1));
}
/// The partition within which an id of a record of `tp` is unique. An id with IdScheme::number has none.
inline TopicPartition id_partition(TopicPartition tp, RecordId id) {
  return id_scheme(id) == IdScheme::number ? TopicPartition{} : tp;
}
/// The id of a preloaded record. All of them have leader epoch 0.
constexpr RecordId preloaded_id(std::int64_t offset) { return record_id(IdScheme::offset, 1, offset); }
/// The lowest id with the same scheme and source.
constexpr RecordId first_id_of_source(RecordId id) { return id >> kIdCountBits << kIdCountBits; }

/// Records of one batch that have consecutive offsets and ids.
struct RecordSpan {
  RecordId id = 0;
  std::int64_t offset = 0;
  std::int32_t count = 0;
  std::int32_t skip = 0;             // the records of `runs` before the first one
  const RecordRuns* runs = nullptr;  // null if no producer has sent them; valid until the history changes its batches
  HostIndex producer = 0;

  RecordId end_id() const { return id + count; }
  std::int64_t end_offset() const { return offset + count; }
  /// The records with the ids [from, to).
  RecordSpan part(RecordId from, RecordId to) const {
    const auto passed = static_cast<std::int32_t>(from - id);
    return {from, offset + passed, static_cast<std::int32_t>(to - from), skip + passed, runs, producer};
  }
};
using RecordSpans = SmallVector<RecordSpan, 1>;

/// Calls visit(id, number) with the id of each record and its index at its producer. The span must have `runs`.
template <class Visit>
void each_numbered(const RecordSpan& span, Visit&& visit) {
  RecordId id = span.id;
  each_part(*span.runs, span.skip, span.count, [&](const RecordRun& run) {
    for (std::int32_t i = 0; i < run.count; ++i) visit(id++, run.first + i);
  });
}

}  // namespace kafkasim::sim
