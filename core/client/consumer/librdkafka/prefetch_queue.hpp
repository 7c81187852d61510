// The one queue in which librdkafka keeps the fetched records of all partitions until the application polls (L-27).
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "core/base/dense_map.hpp"
#include "core/base/fields.hpp"
#include "core/base/ring_buffer.hpp"
#include "core/client/consumer/fetcher.hpp"
#include "core/client/consumer/subscription_state.hpp"
#include "core/protocol/effects.hpp"

namespace kafkasim::core::consumer {

class PrefetchQueue {
 public:
  /// Appends the records of a fetch response, without control records and aborted records. Afterwards
  /// `fetch.next_offset` is the offset of the next fetch.
  void append(CompletedFetch& fetch);
  /// The fetcher continues at another offset. The application's position follows after the records that are queued.
  void append_reset(const PositionSet& reset, SubscriptionState& positions, Turn& turn);
  /// Discards the queued records of a partition.
  void discard(TopicPartition tp);
  /// Removes up to `limit` records, and advances the application's positions past them.
  Fetched take(std::int32_t limit, SubscriptionState& positions, Turn& turn);

  std::int64_t records() const { return records_; }
  std::int64_t bytes() const { return bytes_; }
  bool empty() const { return partitions_.empty(); }
  bool holds(TopicPartition tp) const { return partitions_.contains(tp); }
  void add_payloads(std::vector<PayloadId>& payloads) const;

  friend bool operator==(const PrefetchQueue&, const PrefetchQueue&) = default;
  FIELDS(entries_, partitions_, records_, bytes_, last_version_)

  /// Records of one batch. An entry without records only moves the position.
  struct Entry {
    PolledRecords range;
    Offset next;  // the position after this entry
    LeaderEpoch epoch;
    std::int64_t bytes = 0;
    std::optional<PositionSet::Why> reset{};
    std::int64_t version = 0;
    friend bool operator==(const Entry&, const Entry&) = default;
    FIELDS(range, next, epoch, bytes, reset, version)
  };
  /// The totals of a partition that has entries. Entries with another version were discarded.
  struct Totals {
    std::int64_t version = 0, entries = 0, records = 0, bytes = 0;
    friend bool operator==(const Totals&, const Totals&) = default;
    FIELDS(version, entries, records, bytes)
  };

 private:
  void push(Entry entry);
  bool is_discarded(const Entry& entry) const;
  /// Moves `count` records of the first entry to `out`, and removes the entry if none remain.
  void take_front(std::int32_t count, PartitionState& partition, Fetched& out);

  RingBuffer<Entry> entries_;
  PartitionMap<Totals> partitions_;
  std::int64_t records_ = 0;
  std::int64_t bytes_ = 0;
  std::int64_t last_version_ = 0;
};

}  // namespace kafkasim::core::consumer
