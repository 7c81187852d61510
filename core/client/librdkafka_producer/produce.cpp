// produce(): the limits of the local queue and the choice of a partition (L-3 to L-5, L-21, L-22).
#include <algorithm>
#include <utility>

#include "core/base/invariant.hpp"
#include "core/client/librdkafka_producer/librdkafka_producer.hpp"
#include "core/client/librdkafka_producer/partitioner.hpp"

namespace kafkasim::core {
namespace {

// The size that message.max.bytes limits: the key, the value and the largest possible overhead of a record.
std::int64_t largest_size(const RecordRun& run) { return librdkafka::payload_bytes(run) + 36; }

std::int64_t queue_max_bytes(const ProducerConfig& config) {
  return std::int64_t{config.librdkafka.queue_max_kbytes} * 1024;
}

// These partitioners hash a missing key like an empty one.
bool hashes_missing_key(Partitioner partitioner) {
  return partitioner == Partitioner::consistent || partitioner == Partitioner::murmur2 ||
         partitioner == Partitioner::fnv1a;
}

}  // namespace

std::int32_t LibrdkafkaProducer::produce(RecordRun run, TopicId topic, PartitionChoice choice, Turn& turn, bool more) {
  INVARIANT(!blocked_ && !closing_, "the application's thread is free, and the producer is open");
  INVARIANT(run.count > 0 && run.timestamp(run.count - 1) <= turn.now,
            "records are passed to produce() at or before now");
  run.time_offset += turn.wall - turn.now;  // CreateTime is the machine's clock
  metadata_.add_topic(topic, turn.now);
  std::int32_t taken = run.count;
  rejecting_ = false;
  if (const ErrorCode error = refusal(run, topic, choice); error != ErrorCode::NONE) {
    reject({run, topic, choice}, error, turn);
  } else {
    const auto accepted = static_cast<std::int32_t>(std::min<std::int64_t>(run.count, free_space_for(run)));
    if (accepted > 0) accept({first_of(run, accepted), topic, choice}, turn);
    // An application would wait forever with a record that is larger than the queue.
    const bool waits = config_.librdkafka.waits_for_space && records_ > 0;
    if (accepted < run.count && waits) {
      blocked_ = {first_of(after(run, accepted), 1), topic, choice};
      taken = accepted + 1;
    } else if (accepted < run.count) {
      reject({after(run, accepted), topic, choice}, ErrorCode::LOCAL_QUEUE_FULL, turn);
      rejecting_ = true;
    }
  }
  if (!more || blocked_) pass(turn);
  return taken;
}

void LibrdkafkaProducer::prepare(TopicId topic, Turn& turn) {
  metadata_.add_topic(topic, turn.now);
  for (TopicPartition tp{topic, 0}; tp.partition < metadata_.partition_count(topic); ++tp.partition)
    if (const BrokerId leader = metadata_.leader(tp).id; leader.known()) network_.ready(leader, turn);
  pass(turn);
}

void LibrdkafkaProducer::flush(std::int32_t call, Turn& turn) {
  flushes_.push_back(call);
  schedule_all();
  pass(turn);
}

// The error that produce() returns even if the queue has free space, or NONE.
ErrorCode LibrdkafkaProducer::refusal(const RecordRun& run, TopicId topic, PartitionChoice choice) const {
  if (fatal_error_ != ErrorCode::NONE) return ErrorCode::LOCAL_FATAL;
  if (transactions_.enabled() && transactions_.send_error() != ErrorCode::NONE) return ErrorCode::LOCAL_STATE;
  if (largest_size(run) > config_.max_request_size) return ErrorCode::MESSAGE_TOO_LARGE;
  if (metadata_.is_missing(topic))
    return metadata_.is_unauthorized(topic) ? ErrorCode::TOPIC_AUTHORIZATION_FAILED : ErrorCode::LOCAL_UNKNOWN_TOPIC;
  if (choice.kind != PartitionChoice::Kind::partition) return ErrorCode::NONE;
  const std::int32_t count = metadata_.partition_count(topic);
  return count > 0 && choice.value >= count ? ErrorCode::LOCAL_UNKNOWN_PARTITION : ErrorCode::NONE;
}

// How many records like those of the run fit into the queue.
std::int64_t LibrdkafkaProducer::free_space_for(const RecordRun& run) const {
  const std::int64_t most = config_.librdkafka.queue_max_messages, others = config_.librdkafka.key_and_header_bytes;
  const std::int64_t value_size = librdkafka::payload_bytes(run) - others;  // only values count
  const std::int64_t used = std::max<std::int64_t>(0, bytes_ - records_ * others);
  return std::min(
      most == 0 ? kUnlimited : most - records_,
      value_size <= 0 ? kUnlimited : std::max<std::int64_t>(0, queue_max_bytes(config_) - used) / value_size);
}

void LibrdkafkaProducer::accept(const Unassigned& records, Turn& turn) {
  records_ += records.run.count;
  bytes_ += records.run.count * librdkafka::payload_bytes(records.run);
  oldest_ = std::min(oldest_, records.run.handed_over);
  if (metadata_.partition_count(records.topic) == 0)
    topics_[records.topic].unassigned.push_back(records);
  else
    assign(records, Instant::min(), turn);
}

// The partition of all records with this choice, unless it is random.
std::optional<std::int32_t> LibrdkafkaProducer::fixed_partition(TopicId topic, PartitionChoice choice) const {
  if (choice.kind == PartitionChoice::Kind::partition) return choice.value;
  const std::int32_t count = metadata_.partition_count(topic);
  if (count == 1) return 0;
  if (choice.kind == PartitionChoice::Kind::keyless && hashes_missing_key(config_.librdkafka.partitioner))
    choice = choice_for_key(config_, "");
  const KeyHash hash = key_hash_of(config_);
  if (choice.kind == PartitionChoice::Kind::keyless || hash == KeyHash::none) return std::nullopt;
  return partition_for(hash, choice.value, count);
}

// A partition without a leader causes one more draw.
std::int32_t LibrdkafkaProducer::random_partition(TopicId topic, Turn& turn) const {
  const auto count = static_cast<std::uint64_t>(metadata_.partition_count(topic));
  const auto draw = [&] { return static_cast<std::int32_t>(turn.choices.below(Choice::sticky_partition, count)); };
  const std::int32_t partition = draw();
  return metadata_.leader({topic, partition}).id.known() ? partition : draw();
}

// The partitioner runs when a record is passed to produce(), but not before `earliest`.
void LibrdkafkaProducer::assign(Unassigned records, Instant earliest, Turn& turn) {
  RecordRun& run = records.run;
  if (const auto partition = fixed_partition(records.topic, records.choice))
    return enqueue({records.topic, *partition}, run);
  const Duration sticky_linger = config_.librdkafka.sticky_linger;
  const bool sticky = records.choice.kind == PartitionChoice::Kind::keyless && sticky_linger > Duration{};
  Topic& topic = topics_[records.topic];
  const auto available = [&] { return metadata_.leader({records.topic, topic.sticky_partition}).id.known(); };
  while (run.count > 0) {
    const Instant at = std::max(run.handed_over, earliest);
    if (sticky && (at >= topic.sticky_until || !available())) {
      topic.sticky_partition = random_partition(records.topic, turn);
      topic.sticky_until = later(at, sticky_linger);
    }
    const std::int32_t count = sticky && available() ? librdkafka::records_until(run, topic.sticky_until - 1ns) : 1;
    enqueue({records.topic, sticky ? topic.sticky_partition : random_partition(records.topic, turn)},
            first_of(run, count));
    run.pass(count);
  }
}

void LibrdkafkaProducer::enqueue(TopicPartition tp, const RecordRun& run) {
  Partition& partition = partitions_[tp];
  partition.queue.append(tp, run, config_);
  if (transactions_.enabled()) transactions_.add(tp);
  schedule(tp, partition);
}

// The library removes the partitions of a topic that is gone, denied or smaller than before (L-3).
void LibrdkafkaProducer::fail_removed_partitions(Turn& turn) {
  for (auto& [tp, partition] : partitions_)
    while (!partition.queue.empty() && tp.partition >= metadata_.partition_count(tp.topic)) {
      ProducerBatch batch = partition.queue.take_head();
      close_batch(batch, turn);
      explain_failure(tp, payload(batch), ErrorCode::LOCAL_UNKNOWN_PARTITION, turn);
      fail(batch, ErrorCode::LOCAL_UNKNOWN_PARTITION, turn);
      fail_transaction(ErrorCode::LOCAL_UNKNOWN_PARTITION);
    }
}

// Applies new metadata to the queued records.
void LibrdkafkaProducer::assign_waiting(Turn& turn) {
  fail_removed_partitions(turn);
  for (auto& [id, topic] : topics_) {
    if (metadata_.is_unauthorized(id)) fail_unassigned(topic, kNever, ErrorCode::TOPIC_AUTHORIZATION_FAILED, turn);
    if (metadata_.is_missing(id)) fail_unassigned(topic, kNever, ErrorCode::UNKNOWN_TOPIC_OR_PARTITION, turn);
    const std::int32_t count = metadata_.partition_count(id);
    for (; count > 0 && !topic.unassigned.empty(); topic.unassigned.pop_front()) {
      const Unassigned& records = topic.unassigned.front();
      if (records.choice.kind != PartitionChoice::Kind::partition || records.choice.value < count) {
        assign(records, turn.now, turn);
        continue;
      }
      records_ -= records.run.count;
      bytes_ -= records.run.count * librdkafka::payload_bytes(records.run);
      reject(records, ErrorCode::LOCAL_UNKNOWN_PARTITION, turn);
      fail_transaction(ErrorCode::LOCAL_UNKNOWN_PARTITION);
    }
  }
}

// Fails the records of the topic that were passed to produce() at or before `limit`.
void LibrdkafkaProducer::fail_unassigned(Topic& topic, Instant limit, ErrorCode error, Turn& turn) {
  while (!topic.unassigned.empty()) {
    Unassigned& records = topic.unassigned.front();
    const std::int32_t count = librdkafka::records_until(records.run, limit);
    if (count == 0) return;
    records_ -= count;
    bytes_ -= count * librdkafka::payload_bytes(records.run);
    reject({first_of(records.run, count), records.topic, records.choice}, error, turn);
    if (error != ErrorCode::TRANSACTION_ABORTED) fail_transaction(error);
    records.run.pass(count);
    if (records.run.count == 0) topic.unassigned.pop_front();
  }
}

// The application calls produce() again. The record's linger.ms and message.timeout.ms count from this call.
void LibrdkafkaProducer::try_unblock(Turn& turn) {
  const ErrorCode error = refusal(blocked_->run, blocked_->topic, blocked_->choice);
  const bool fits = free_space_for(blocked_->run) > 0;
  if (error == ErrorCode::NONE && !fits && records_ > 0) return;
  Unassigned record = *std::exchange(blocked_, std::nullopt);
  record.run.handed_over = turn.now;
  if (error == ErrorCode::NONE && fits)
    accept(record, turn);
  else
    reject(record, error == ErrorCode::NONE ? ErrorCode::LOCAL_QUEUE_FULL : error, turn);
  turn.out.add(SendUnblocked{});
}

void LibrdkafkaProducer::reject(const Unassigned& records, ErrorCode error, Turn& turn) {
  const bool named = records.choice.kind == PartitionChoice::Kind::partition;
  const TopicPartition tp{records.topic, named ? records.choice.value : -1};
  if (error == ErrorCode::MESSAGE_TOO_LARGE)
    turn.out.note(decided_on(tp, {Decision::message_too_large, config_.max_request_size, largest_size(records.run)}));
  explain_failure(tp, {}, error, turn);
  turn.out.note(RecordsRejected{tp, records.run, error});
}

// Notes the decision behind an error that the library makes itself.
void LibrdkafkaProducer::explain_failure(TopicPartition tp, PayloadId payload, ErrorCode error, Turn& turn) const {
  const LibrdkafkaProducerConfig& own = config_.librdkafka;
  Decided decided = decided_on(tp, {}, payload);
  const auto decide = [&decided](Decision decision, std::int64_t limit) {
    decided.decision = decision;
    decided.limit = limit;
  };
  const bool after_error =
      error == ErrorCode::LOCAL_FATAL || error == ErrorCode::LOCAL_PURGE_QUEUE || error == ErrorCode::LOCAL_STATE;
  if (error == ErrorCode::LOCAL_MSG_TIMED_OUT) {
    decide(Decision::message_timed_out, nanoseconds(config_.delivery_timeout));
  } else if (error == ErrorCode::LOCAL_QUEUE_FULL && own.queue_max_messages > 0 && records_ >= own.queue_max_messages) {
    decide(Decision::queue_full, own.queue_max_messages);
  } else if (error == ErrorCode::LOCAL_QUEUE_FULL) {
    decide(Decision::queue_bytes_full, own.queue_max_kbytes);
  } else if (error == ErrorCode::LOCAL_UNKNOWN_TOPIC ||
             ((error == ErrorCode::UNKNOWN_TOPIC_OR_PARTITION || error == ErrorCode::LOCAL_UNKNOWN_PARTITION) &&
              metadata_.is_missing(tp.topic) && !metadata_.is_unauthorized(tp.topic))) {
    decide(Decision::topic_not_found, nanoseconds(own.metadata_propagation_max));
  } else if (after_error && fatal_error_ != ErrorCode::NONE) {
    decided.decision = Decision::producer_failed;
    decided.error = fatal_error_;
  } else if (after_error && transaction_error_ != ErrorCode::NONE) {
    decided.decision = Decision::transaction_failed;
    decided.error = transaction_error_;
  }
  if (decided.decision != Decision::none) turn.out.note(std::move(decided));
}

std::int64_t LibrdkafkaProducer::records_until_event(const RecordRun& next, TopicId topic) const {
  if (blocked_ || next.spacing <= Duration{} || refusal(next, topic, {}) != ErrorCode::NONE) return 0;
  const std::int64_t free_space = free_space_for(next);
  if (free_space == 0) return rejecting_ ? 1ms / next.spacing : 0;  // further rejections are reported up to 1 ms late
  const auto known = topics_.find(topic);
  std::int64_t silent = std::min<std::int64_t>(free_space, 1s / next.spacing);  // the queue may have no limit
  if (metadata_.partition_count(topic) == 0)
    return known != topics_.end() && !known->second.unassigned.empty() ? silent : 0;
  std::optional<std::int32_t> number = fixed_partition(topic, {});
  if (!number) {
    if (known == topics_.end() || next.handed_over >= known->second.sticky_until) return 0;
    number = known->second.sticky_partition;
    if (!metadata_.leader({topic, *number}).id.known()) return 0;
    silent = std::min<std::int64_t>(silent, (known->second.sticky_until - 1ns - next.handed_over) / next.spacing + 1);
  }
  const auto partition = partitions_.find({topic, *number});
  if (partition == partitions_.end() || partition->second.queue.empty()) return 0;
  return std::min(silent, partition->second.queue.records_below_limits(next, config_));
}

}  // namespace kafkasim::core
