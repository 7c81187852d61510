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
  /// Puts a batch back at its old place. The time depends on the distance from the batch that was put back last.
  void put_back(ProducerBatch batch);
  /// Removes the records that were passed to produce() at or before `limit`. A batch that has been built for a request
  /// expires as a whole with its first record.
  std::vector<ProducerBatch> take_expired(Instant limit);

  /// When the first batch may be sent. The queue must not be empty. `flushing` ends linger.ms.
  Instant due_at(const ProducerConfig& config, bool flushing) const;
  /// How many more records like `next` leave the queue below batch.num.messages and batch.size. If it is at one of
  /// these limits already, more records do not change due_at(), and the result is kUnlimited.
  std::int64_t records_below_limits(const RecordRun& next, const ProducerConfig& config) const;

  bool empty() const { return later_.empty(); }
  const ProducerBatch& front() const { return (*this)[0]; }
  const ProducerBatch& operator[](std::size_t index) const {
    return index < earlier_.size() ? earlier_[index] : later_[index - earlier_.size()];
  }
  IndexIterator<const PartitionQueue, const ProducerBatch> begin() const { return {this, 0}; }
  IndexIterator<const PartitionQueue, const ProducerBatch> end() const {
    return {this, earlier_.size() + later_.size()};
  }

  friend bool operator==(const PartitionQueue&, const PartitionQueue&) = default;
  FIELDS(earlier_, later_, records_, bytes_, last_number_)

 private:
  bool reaches_limits(const ProducerConfig& config) const;

  // The batches in the order of their numbers. Thousands can return one after another, so the queue is split where the
  // last one was put back. `later_` is empty only if `earlier_` is.
  RingBuffer<ProducerBatch> earlier_, later_;
  std::int64_t records_ = 0;
  std::int64_t bytes_ = 0;
  std::uint64_t last_number_ = 0;
};

/// How many records at the start of the run were passed to produce() at or before `limit`.
std::int32_t records_until(const RecordRun& run, Instant limit);

}  // namespace kafkasim::core::librdkafka
