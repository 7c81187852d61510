// A record batch as the system sees it: identity, positions and sizes, never bytes (R1.1-R1.6).
#pragma once

#include <algorithm>
#include <cstdint>
#include <initializer_list>
#include <span>
#include <vector>

#include "core/base/fields.hpp"
#include "core/base/ids.hpp"
#include "core/base/index_iterator.hpp"
#include "core/base/invariant.hpp"
#include "core/base/shared_value.hpp"
#include "core/base/small_vector.hpp"
#include "core/base/tagged_union.hpp"
#include "core/base/time.hpp"
#include "core/protocol/codecs/compression.hpp"
#include "core/protocol/group_records.hpp"
#include "core/protocol/record_key.hpp"
#include "core/protocol/share_records.hpp"
#include "core/protocol/transaction_records.hpp"

namespace kafkasim {

inline constexpr std::int32_t kBatchHeaderBytes = 61;  // all fields before the records (R1.1)

/// Which client batch this is: the world knows its records by (client, serial). client < 0: written by a broker.
struct PayloadId {
  std::int32_t client = -1;
  std::uint32_t serial = 0;
  /// The id of a batch that a broker writes itself. Broker 0 has no negative, so it takes the lowest number.
  static constexpr PayloadId of_broker(std::int32_t broker, std::uint32_t serial) {
    return {broker == 0 ? INT32_MIN : -broker, serial};
  }
  friend constexpr bool operator==(const PayloadId&, const PayloadId&) = default;
  friend constexpr auto operator<=>(const PayloadId& a, const PayloadId& b) { return a.rank() <=> b.rank(); }
  FIELDS(client, serial)
  constexpr std::int64_t rank() const { return std::int64_t{client} * (std::int64_t{1} << 32) + serial; }
};

/// What brokers write for themselves and read back: an alternative for each kind of log that they keep.
using RecordContents = TaggedUnion<GroupRecords, TransactionRecords, TransactionMarker, ShareRecords>;
using RecordContentsPtr = SharedValue<RecordContents>;

/// Records at `count` offsets in a row, the first one `first` above the base offset of their batch.
struct OffsetRun {
  std::int32_t first = 0;
  std::int32_t count = 0;
  std::int32_t end() const { return first + count; }
  friend bool operator==(const OffsetRun&, const OffsetRun&) = default;
  FIELDS(first, count)
};
using OffsetRuns = SmallVector<OffsetRun, 1>;
using OffsetRunsPtr = SharedValue<OffsetRuns>;

/// Records that compaction has taken out of a client's batch, or with it.
struct CompactedRecords {
  PayloadId batch;
  Offset base_offset;
  OffsetRuns records;
  friend bool operator==(const CompactedRecords&, const CompactedRecords&) = default;
  FIELDS(batch, base_offset, records)
};

/// Times of `count` records in a row.
struct RecordTimes {
  std::int32_t count = 0;
  Instant first{};
  Duration spacing{};
  friend bool operator==(const RecordTimes&, const RecordTimes&) = default;
  FIELDS(count, first, spacing)
};
using RecordTimesRuns = SmallVector<RecordTimes, 3>;
using RecordTimesPtr = SharedValue<RecordTimesRuns>;

/// As its writer made it, a batch has a record at each of its offsets. Compaction takes records away and leaves the
/// offsets, and the sequences, as they were: a record is named by its distance from the base offset, and how many there
/// are says nothing about where the batch ends.
struct Batch {
  enum class Kind : std::uint8_t { data, control };

  Offset base_offset;                   // unassigned (-1) until the leader appends it
  std::int32_t record_count = 0;        // 0: compaction left the header alone
  std::int32_t last_offset_delta = -1;  // from the first offset to the last
  std::int32_t size_bytes = 0;          // header included
  LeaderEpoch leader_epoch;             // stamped by the leader at append (R1.4)
  ProducerId producer_id;
  ProducerEpoch producer_epoch;
  Kind kind = Kind::data;  // control: written by a broker for its readers, who never hand it to an application
  bool transactional = false;
  std::int32_t base_sequence = -1;
  Instant max_timestamp{};  // of its newest record
  bool lacks_keys = false;  // of a client: its records have none
  Codec codec = Codec::none;
  PayloadKind payload_kind = PayloadKind::json;
  std::int32_t size_before_compression = 0;  // only with a codec
  PayloadId payload;
  // Immutable, shared between the replicas' logs.
  RecordContentsPtr contents;  // of a broker's own batch
  OffsetRunsPtr kept;          // where its records are, ascending, unless there is one at each offset
  RecordTimesPtr times;        // as they were written, unless evenly spaced
  Duration spacing{};          // else: between the times of its records, the last of which has max_timestamp
  RecordKeysPtr keys;          // of a client's records in a topic that is compacted: one for each that it holds
  /// Compaction takes its tombstones, or its marker, from then on (KIP-534); kNever: it has not met them yet.
  Instant delete_horizon = kNever;

  /// `count` records, one at each offset.
  void set_records(std::int32_t count) {
    record_count = count;
    last_offset_delta = count - 1;
  }
  std::int32_t uncompressed_bytes() const { return codec == Codec::none ? size_bytes : size_before_compression; }
  /// Writes the records with the codec `to`. Without compression, the batch would have `bytes`.
  void encode(Codec to, std::int32_t bytes) {
    codec = to;
    size_before_compression = to == Codec::none ? 0 : bytes;
    size_bytes = compressed_size(to, payload_kind, bytes);
  }
  /// R1.8: whether the leader of a topic with this compression.type writes the batch again. The internal topics keep
  /// the coordinators' batches as they are, and markers are never compressed.
  bool needs_recompression(Codec of_topic) const {
    return of_topic != Codec::producer && of_topic != codec && payload.client >= 0;
  }
  /// Where its records are.
  OffsetRuns runs() const { return kept ? *kept : OffsetRuns{{0, record_count}}; }

  Offset last_offset() const { return base_offset + last_offset_delta; }
  Offset next_offset() const { return base_offset + (last_offset_delta + 1); }
  bool idempotent() const { return producer_id.known(); }
  std::int32_t last_sequence() const;
  /// Time of the record `delta` above the base offset (CreateTime or LogAppendTime).
  Instant timestamp(std::int32_t delta) const;
  Instant oldest_timestamp() const;
  /// LogAppendTime: all records get the time of the append (R1.2).
  void stamp(Instant at) {
    max_timestamp = at;
    spacing = {};
    times.reset();
  }

  friend bool operator==(const Batch&, const Batch&) = default;
  FIELDS(base_offset, record_count, last_offset_delta, size_bytes, leader_epoch, producer_id, producer_epoch, kind,
         transactional, base_sequence, max_timestamp, payload, contents, kept, times, spacing, lacks_keys, keys,
         delete_horizon, codec, payload_kind, size_before_compression)
};

/// Sequence arithmetic wraps from 2^31-1 to 0 (R1.3).
constexpr std::int32_t advance_sequence(std::int32_t sequence, std::int32_t by) {
  const std::int64_t next = std::int64_t{sequence} + by;
  return static_cast<std::int32_t>(next > 0x7fffffffLL ? next - 0x80000000LL : next);
}
inline std::int32_t Batch::last_sequence() const { return advance_sequence(base_sequence, last_offset_delta); }

inline Instant Batch::timestamp(std::int32_t delta) const {
  if (!times) {
    const std::int32_t newest = kept && !kept->empty() ? kept->back().end() - 1 : last_offset_delta;
    return max_timestamp - spacing * (newest - delta);
  }
  auto run = times->begin();
  for (; run != times->end() && delta >= run->count; ++run) delta -= run->count;
  INVARIANT(run != times->end(), "every record has its time");
  return run->first + run->spacing * delta;
}

inline Instant Batch::oldest_timestamp() const {
  if (!times) return std::min(max_timestamp, timestamp(0));
  Instant oldest = max_timestamp;
  for (const RecordTimes& run : *times)
    oldest = std::min({oldest, run.first, run.first + run.spacing * (run.count - 1)});
  return oldest;
}

/// The control batch that ends a transaction in a partition: one record at an offset of its own (R4.14).
inline constexpr std::int32_t kMarkerBytes = kBatchHeaderBytes + 17;
Batch marker_batch(const TransactionMarker& marker, ProducerEpoch epoch);

/// Once a leader has appended a batch nobody changes it: replicas, answers and readers hold the same one.
using SharedBatch = SharedValue<Batch>;

/// Batches in a row, as a read gives them.
class Batches {
 public:
  using value_type = Batch;
  using const_iterator = IndexIterator<const Batches, const Batch>;

  Batches() = default;
  Batches(std::initializer_list<Batch> batches) {
    for (const Batch& batch : batches) push_back(batch);
  }

  std::size_t size() const { return shared_.size(); }
  bool empty() const { return shared_.empty(); }
  const Batch& operator[](std::size_t index) const { return *shared_[index]; }
  const Batch& front() const { return *shared_.front(); }
  const Batch& back() const { return *shared_.back(); }
  const_iterator begin() const { return {this, 0}; }
  const_iterator end() const { return {this, size()}; }
  /// For whoever keeps them.
  std::span<const SharedBatch> shared() const { return {shared_.data(), shared_.size()}; }
  std::int64_t size_bytes() const {
    std::int64_t bytes = 0;
    for (const SharedBatch& batch : shared_) bytes += batch->size_bytes;
    return bytes;
  }

  void push_back(const SharedBatch& batch) { shared_.push_back(batch); }
  void push_back(Batch batch) { shared_.emplace_back(std::move(batch)); }

  friend bool operator==(const Batches&, const Batches&) = default;
  FIELDS(shared_)

 private:
  SmallVector<SharedBatch, 3> shared_;
};

}  // namespace kafkasim
