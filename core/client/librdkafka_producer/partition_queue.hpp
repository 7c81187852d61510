// The records of one partition that wait in librdkafka's producer (L-6, L-8, L-12, L-15).
#pragma once

#include <cstdint>
#include <vector>

#include "core/base/fields.hpp"
#include "core/base/ring_buffer.hpp"
#include "core/client/producer/producer_batch.hpp"
#include "core/protocol/config.hpp"

namespace kafkasim::core::librdkafka {

/// The size of the key and the value of a record. The limits of the queue count these bytes.
std::int64_t payload_bytes(const RecordRun& run);

/// librdkafka cuts a batch from the head of the queue when it sends. This class stores the records in the batches that
/// these cuts will give, and the last batch takes records until it leaves. `pool_bytes` of a batch is its payload.
class PartitionQueue {
 public:
  void append(TopicPartition tp, RecordRun run, const ProducerConfig& config);
  /// Removes the first batch. It takes no more records.
  ProducerBatch take_head();
  /// Puts a batch back at its old place.
  void put_back(ProducerBatch batch);
  /// Removes the records that were passed to produce() at or before `limit`. A batch that has been built for a request
  /// expires as a whole with its first record.
  std::vector<ProducerBatch> take_expired(Instant limit);

  /// When the first batch may be sent. The queue must not be empty. `flushing` ends linger.ms.
  Instant due_at(const ProducerConfig& config, bool flushing) const;
  /// How many more records like `next` leave the queue below batch.num.messages and batch.size. If it is at one of
  /// these limits already, more records do not change due_at(), and the result is kUnlimited.
  std::int64_t records_below_limits(const RecordRun& next, const ProducerConfig& config) const;

  bool empty() const { return batches_.empty(); }
  const RingBuffer<ProducerBatch>& batches() const { return batches_; }

  friend bool operator==(const PartitionQueue&, const PartitionQueue&) = default;
  FIELDS(batches_, records_, bytes_, last_number_)

 private:
  bool reaches_limits(const ProducerConfig& config) const;

  RingBuffer<ProducerBatch> batches_;  // ordered by their numbers
  std::int64_t records_ = 0;
  std::int64_t bytes_ = 0;
  std::uint64_t last_number_ = 0;
};

/// How many records at the start of the run were passed to produce() at or before `limit`.
std::int32_t records_until(const RecordRun& run, Instant limit);

}  // namespace kafkasim::core::librdkafka
