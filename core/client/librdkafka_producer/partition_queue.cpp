#include "core/client/librdkafka_producer/partition_queue.hpp"

#include <algorithm>
#include <limits>
#include <utility>

namespace kafkasim::core::librdkafka {
namespace {

// The size limit of a batch includes the header of its request, and the largest possible overhead of its last record.
constexpr std::int32_t kRequestOverhead = 80;

ProducerBatch empty_batch(TopicPartition tp, const RecordRun& first, std::int32_t limit, std::uint64_t number) {
  ProducerBatch batch;
  batch.partition = tp;
  batch.write_limit = limit;
  batch.created = batch.last_attempt = first.handed_over;
  batch.newest = first.create_time(0);
  batch.number = number;
  return batch;
}

// Moves records from the run to the batch while they fit, until it holds `most`.
void fill(ProducerBatch& batch, RecordRun& run, std::int32_t most) {
  while (run.count > 0 && batch.record_count < most) {
    const ProducerBatch::Fit fit = batch.fit(run);
    if (!batch.has_room(fit)) return;
    const std::int32_t fitting = std::clamp((batch.write_limit - batch.size_bytes) / fit.bytes, 1, fit.alike);
    const std::int32_t count = std::min(fitting, most - batch.record_count);
    batch.append(run, count, fit);
    batch.pool_bytes += count * payload_bytes(run);
    run.pass(count);
  }
}

// The records of `batch` from the `skip`th on, `count` of them, as a batch of their own.
ProducerBatch part_of(const ProducerBatch& batch, std::int32_t skip, std::int32_t count) {
  constexpr std::int32_t kNoLimit = std::numeric_limits<std::int32_t>::max();
  ProducerBatch part;
  each_part(batch.runs, skip, count, [&](RecordRun run) {
    if (part.record_count == 0) part = empty_batch(batch.partition, run, kNoLimit, batch.number);
    fill(part, run, count);
  });
  part.write_limit = batch.write_limit;
  return part;
}

}  // namespace

std::int64_t payload_bytes(const RecordRun& run) {
  // Five fields of one byte each, and the lengths of the record and of its value.
  return std::max(0, run.record_bytes - 5 - 2 * varint_bytes(run.record_bytes));
}

std::int32_t records_until(const RecordRun& run, Instant limit) {
  if (run.handed_over > limit) return 0;
  if (run.timestamp(run.count - 1) <= limit) return run.count;
  return static_cast<std::int32_t>((limit - run.handed_over) / run.spacing) + 1;
}

void PartitionQueue::append(TopicPartition tp, RecordRun run, const ProducerConfig& config) {
  records_ += run.count;
  bytes_ += run.count * payload_bytes(run);
  const std::int32_t most = config.librdkafka.batch_num_messages;
  if (!later_.empty()) fill(later_.back(), run, most);
  while (run.count > 0) {
    const std::int32_t limit = std::min(config.batch_size, config.max_request_size) - kRequestOverhead;
    if (!later_.empty()) later_.back().append_closed = true;
    fill(later_.emplace_back(empty_batch(tp, run, limit, ++last_number_)), run, most);
  }
}

ProducerBatch PartitionQueue::take_head() {
  RingBuffer<ProducerBatch>& first = earlier_.empty() ? later_ : earlier_;
  ProducerBatch batch = std::move(first.front());
  first.pop_front();
  records_ -= batch.record_count;
  bytes_ -= batch.pool_bytes;
  batch.append_closed = true;
  return batch;
}

void PartitionQueue::put_back(ProducerBatch batch) {
  records_ += batch.record_count;
  bytes_ += batch.pool_bytes;
  for (; !earlier_.empty() && earlier_.back().number >= batch.number; earlier_.pop_back())
    later_.push_front(std::move(earlier_.back()));
  for (; !later_.empty() && later_.front().number < batch.number; later_.pop_front())
    earlier_.push_back(std::move(later_.front()));
  later_.push_front(std::move(batch));
}

std::vector<ProducerBatch> PartitionQueue::take_expired(Instant limit) {
  std::vector<ProducerBatch> expired;
  while (!empty() && front().created <= limit) {
    const bool closed = front().append_closed;
    ProducerBatch batch = take_head();
    std::int32_t count = 0;
    for (const RecordRun& run : batch.runs) count += records_until(run, limit);
    if (batch.serial != 0 || batch.has_sequence() || count == 0 || count == batch.record_count) {
      expired.push_back(std::move(batch));
      continue;
    }
    expired.push_back(part_of(batch, 0, count));
    ProducerBatch rest = part_of(batch, count, batch.record_count - count);
    rest.append_closed = closed;
    put_back(std::move(rest));
  }
  return expired;
}

bool PartitionQueue::reaches_limits(const ProducerConfig& config) const {
  return records_ >= config.librdkafka.batch_num_messages || bytes_ >= config.batch_size;
}

Instant PartitionQueue::due_at(const ProducerConfig& config, bool flushing) const {
  const ProducerBatch& head = front();
  const Instant lingered = flushing || reaches_limits(config) ? head.created : later(head.created, config.linger);
  return std::max(lingered, later(head.last_attempt, head.backoff));
}

std::int64_t PartitionQueue::records_below_limits(const RecordRun& next, const ProducerConfig& config) const {
  if (reaches_limits(config)) return kUnlimited;
  return std::min(config.librdkafka.batch_num_messages - records_ - 1,
                  (config.batch_size - bytes_ - 1) / std::max<std::int64_t>(1, payload_bytes(next)));
}

}  // namespace kafkasim::core::librdkafka
