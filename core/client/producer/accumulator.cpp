#include "core/client/producer/accumulator.hpp"

#include <algorithm>
#include <utility>

#include "core/base/invariant.hpp"

namespace kafkasim::core {
namespace {
/// Java's estimate of a record counts 21 bytes for its length, attributes, timestamp and offset; the record itself has
/// one byte each for the last three and a length of as many bytes as it needs. The difference:
std::int64_t unused_overhead(std::int32_t record_bytes) {
  std::int64_t length_bytes = 1;
  for (std::int64_t limit = 1 << 6; record_bytes - length_bytes >= limit; limit <<= 7) ++length_bytes;
  return 21 - 3 - length_bytes;
}

/// Appends without effect but one until the batch is full or the sticky partitioner moves on: at least 1.
std::int32_t appendable(const ProducerBatch& batch, const ProducerBatch::Fit& each, const StickyPartitioner* sticky) {
  std::int64_t room = batch.room(each.bytes);
  if (sticky != nullptr) {  // the record that reaches its limit is the last
    const std::int64_t header = batch.record_count == 0 ? kBatchHeaderBytes : 0;
    const std::int64_t left = sticky->hard_limit() - sticky->produced_bytes() - header;
    room = std::min(room, batch.uncompressed(left) + each.bytes - 1);
  }
  if (room >= std::int64_t{each.alike} * each.bytes) return each.alike;
  return std::max(1, static_cast<std::int32_t>(room / each.bytes));
}
}  // namespace

Accumulator::Accumulator(const ProducerConfig& config) : config_{config}, available_{config.buffer_memory} {}

std::int64_t Accumulator::upper_bound(std::int32_t record_bytes) {
  return std::int64_t{kBatchHeaderBytes} + record_bytes + unused_overhead(record_bytes);
}

Accumulator::Sticky& Accumulator::sticky(TopicId topic, const ClientMetadata& metadata) {
  if (const auto known = sticky_.find(topic); known != sticky_.end()) return known->second;
  const Sticky fresh{StickyPartitioner{config_.batch_size}, metadata.partition_count(topic)};
  return sticky_.emplace(topic, fresh).first->second;
}

/// P-7: what a batch that begins with this record takes from the pool.
std::int64_t Accumulator::buffer_size(const RecordRun& run) const {
  return std::max(std::int64_t{config_.batch_size}, upper_bound(run.record_bytes));
}

/// False: buffer.memory is short.
bool Accumulator::start_batch(Queue& queue, TopicPartition tp, const RecordRun& run, Instant earliest) {
  const std::int64_t bytes = buffer_size(run);
  if (bytes > available_) return false;
  available_ -= bytes;
  ProducerBatch& batch = queue.batches.emplace_back();
  batch.partition = tp;
  batch.write_limit = static_cast<std::int32_t>(bytes);
  if (config_.batch_size == 0) batch.write_limit = kBatchHeaderBytes + run.record_bytes + 1;  // no second record
  if (config_.compression != Codec::none) batch.factor = estimates_[tp.topic].factor();
  batch.pool_bytes = bytes;
  batch.created = std::max(run.handed_over, earliest);
  batch.last_attempt = batch.created;
  batch.newest = run.create_time(0);
  batch.number = ++last_batch_;
  entered(queue);
  return true;
}

Accumulator::Appended Accumulator::append(TopicId topic, PartitionChoice choice, RecordRun run, Instant earliest,
                                          const ClientMetadata& metadata, Turn& turn) {
  INVARIANT(run.record_bytes > 0, "records have a size");
  if (choice.kind == PartitionChoice::Kind::keyless && !config_.client.rules.uniform_sticky_partitioner) [[unlikely]]
    return append_keyless_older(topic, run, earliest, metadata, turn);
  Sticky* const sticky = choice.kind == PartitionChoice::Kind::keyless ? &this->sticky(topic, metadata) : nullptr;
  StickyPartitioner* const partitioner = sticky == nullptr ? nullptr : &sticky->partitioner;
  const auto draw = [&] { partitioner->choose(draw_partition(topic, sticky->partitions, metadata, turn)); };
  Appended result;

  TopicPartition tp{topic, choice.value};
  if (choice.kind == PartitionChoice::Kind::key)
    tp.partition = partition_for_hash(choice.value, metadata.partition_count(topic));
  if (partitioner != nullptr && !partitioner->chosen()) draw();
  Queue* its = nullptr;
  while (run.count > 0) {
    if (its == nullptr || (partitioner != nullptr && tp.partition != partitioner->current_partition())) {
      if (partitioner != nullptr) tp.partition = partitioner->current_partition();
      its = find(tp);
      if (its == nullptr) its = &add_queue(tp, metadata);
    }
    Queue& queue = *its;
    // P-54: a switch that was held back by an open batch happens before the next append.
    ProducerBatch* last = queue.last();
    const bool all_full = last == nullptr || last->full();
    if (partitioner != nullptr && all_full && partitioner->add(0, true)) {
      draw();
      continue;
    }
    ProducerBatch::Fit each = last == nullptr || last->append_closed ? ProducerBatch::Fit{} : last->fit(run);
    if (last != nullptr && !last->has_room(each)) {
      last->append_closed = true;  // counts as full from now on (P-8)
      seen_.ready_until = Instant::min();
      result.wake = true;
      // Closing made the queue full: the switch is looked at again, but only once there is memory (as in Java).
      if (!all_full && partitioner != nullptr && buffer_size(run) <= available_) continue;
    }
    if (last == nullptr || last->append_closed) {
      if (!start_batch(queue, tp, run, earliest)) {
        result.out_of_memory = true;
        return result;
      }
      result.wake = true;
      last = queue.last();
      each = last->fit(run);
    }
    ProducerBatch& batch = *last;
    const bool begun = batch.record_count == 0;
    const std::int64_t bytes_before = begun ? 0 : batch.counted_bytes();
    const std::int32_t count = appendable(batch, each, partitioner);
    batch.append(run, count, each);
    const bool full = batch.full();
    if (full) {
      result.wake = true;
      seen_.ready_until = Instant::min();
    }
    result.count += count;
    run.pass(count);
    if (partitioner != nullptr && partitioner->add(batch.counted_bytes() - bytes_before, full)) draw();
  }
  return result;
}

const ProducerBatch* Accumulator::open_batch(const StickyPartitioner& partitioner, TopicId topic) const {
  const Rules& rules = config_.client.rules;
  if (!partitioner.chosen() || !(rules.uniform_sticky_partitioner || rules.sticky_partitioner)) return nullptr;
  const Queue* queue = find(TopicPartition{topic, partitioner.current_partition()});
  const ProducerBatch* last = queue == nullptr ? nullptr : queue->last();
  return last == nullptr || last->full() ? nullptr : last;
}

std::int64_t Accumulator::silent_room(RecordRun next, TopicId topic) const {
  const auto it = sticky_.find(topic);
  if (it == sticky_.end() || next.record_bytes <= 0) return 0;
  const StickyPartitioner& partitioner = it->second.partitioner;
  const ProducerBatch* const batch = open_batch(partitioner, topic);
  if (batch == nullptr) return 0;
  // Spacing is told in whole nanoseconds: a record may come a little later than it says, and take a byte more.
  constexpr std::int64_t kRounding = 4;
  // With compression, the estimate must leave room for one more record with the longest deltas.
  constexpr std::int32_t kLongestDeltas = 16;
  const std::int32_t reserve = batch->factor == 0 ? 0 : std::min(next.record_bytes, 1 << 30) + kLongestDeltas;
  std::int64_t bytes = std::min(batch->room(reserve) - reserve,
                                batch->uncompressed(partitioner.hard_limit() - partitioner.produced_bytes())) -
                       1 - kRounding;
  std::int32_t room = 0;
  while (bytes > 0) {
    next.count = static_cast<std::int32_t>(bytes / next.record_bytes + 1);
    const ProducerBatch::Fit each = batch->fit(next, room);
    const auto fitting = static_cast<std::int32_t>(std::min<std::int64_t>(bytes / each.bytes, each.alike));
    room += fitting;
    if (fitting < each.alike) break;
    bytes -= std::int64_t{fitting} * each.bytes;
    next.handed_over = next.timestamp(fitting);
  }
  return room;
}

bool Accumulator::only_lingers(TopicId topic, Instant now) const {
  if (seen_.batches != 1) return seen_.batches == 0;
  const auto it = sticky_.find(topic);
  const ProducerBatch* const batch = it == sticky_.end() ? nullptr : open_batch(it->second.partitioner, topic);
  return batch != nullptr && now < later(batch->last_attempt, config_.linger);
}

void Accumulator::release(std::int64_t pool_bytes) {
  available_ += pool_bytes;
  INVARIANT(available_ <= config_.buffer_memory, "memory comes back once");
}

std::int32_t Accumulator::reset_estimate(const ProducerBatch& rejected) {
  if (rejected.compressed == 0) return 0;
  CompressionEstimate& estimate = estimates_[rejected.partition.topic];
  estimate.reset(rejected.compression_ratio());
  return estimate.factor();
}

void Accumulator::mute(TopicPartition tp) { muted_.insert(tp); }

}  // namespace kafkasim::core
