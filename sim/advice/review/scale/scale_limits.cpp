#include "sim/advice/review/scale/scale_limits.hpp"

#include <algorithm>
#include <cstdlib>

#include "core/protocol/batch.hpp"
#include "sim/advice/review/design/producer_rates.hpp"
#include "sim/advice/review/scale/scaled_alerts.hpp"
#include "sim/run/world/keys/key_rotation.hpp"
#include "sim/run/world/traffic.hpp"
#include "sim/scenario/model/client_names.hpp"

namespace kafkasim::sim {
namespace {

// A member does nothing else while it processes a model record, so that time is the resolution of the model.
constexpr Duration kLongestModelRecord = 250ms;

// The key or the setting that forbids a factor. It is empty if the factor is allowed.
using LimitingKey = std::string_view;

// Whether the model's count stands for the real one within 5 %. For example, 500 records allow the factor 40, because
// 13 model records stand for 520.
bool is_count_kept(std::int64_t count, std::int64_t factor) {
  return count == 0 || std::abs(count_in_model(count, factor) * factor - count) * 20 <= count;
}

// A commit waits for the slowest broker that the transaction has written to, so the model must reach most brokers too.
// `records` is 0 for a transaction that ends after a time.
bool is_transaction_kept(std::int64_t records, std::int64_t factor) {
  constexpr std::int64_t kLeastRecords = 10;
  return records == 0 || (is_count_kept(records, factor) && records / factor >= kLeastRecords);
}

// A large design has such a value every few seconds.
std::int64_t rare_high_value(const DistributionSpec& spec) { return distribution_of(spec).quantile(99'999, 100'000); }

Duration mean_time_of(const DistributionSpec& spec) { return Duration{mean_of_distribution(distribution_of(spec))}; }

// The model has only the mean time, so it lacks the waits behind the rare long ones.
bool is_time_kept(const DistributionSpec& time, std::int64_t factor) {
  constexpr Duration kLongestOmittedTime = 1s;
  return mean_time_of(time) * factor <= kLongestModelRecord && Duration{rare_high_value(time)} <= kLongestOmittedTime;
}

// Whether each poll() takes some time that does not depend on its records.
bool has_cost_of_poll(const MemberSpec& member) {
  const bool commits_synchronously = member.commit == CommitMode::sync || member.commit == CommitMode::before;
  const bool awaits_output = member.pipeline.on() && !member.pipeline.transactional();
  return commits_synchronously || awaits_output || !member.process_poll.is_zero() || member.poll_every > Duration{};
}

// Whether a full poll, of the model or of the full size, can take a good part of max.poll.interval.ms.
bool has_long_polls(const MemberSpec& member, std::int64_t factor) {
  const std::int64_t records = std::max<std::int64_t>(member.config.max_poll_records, factor);
  return 2 * records * mean_time_of(member.process) > member.config.max_poll_interval;
}

// The time for which the blocking retries of one failing record wait. Nothing means that it has no bound.
std::optional<Duration> backoff_of_failed_record(const FailureSpec& failure) {
  const bool retries_until_success = failure.then == OnRecordFailure::retry;
  if (retries_until_success && failure.records.times == 0) return std::nullopt;
  const std::int64_t retries = retries_until_success ? failure.records.times : failure.retries;
  return std::max(failure.backoff, failure.backoff_max) * retries;
}

bool is_failure_handling_kept(const FailureSpec& failure, std::int64_t factor) {
  if (!failure.has_failing_records()) return true;
  // The model would end the process less often.
  if (failure.then == OnRecordFailure::crash || failure.then == OnRecordFailure::close) return false;
  const std::optional<Duration> backoff = backoff_of_failed_record(failure);
  return backoff && *backoff * factor <= kLongestModelRecord;
}

// Backpressure must leave each thread a record, also when the consumer resumes at half of the limit.
bool is_backpressure_kept(const WorkerSpec& workers, std::int64_t factor) {
  return workers.pause_above == 0 ||
         (is_count_kept(workers.pause_above, factor) && workers.pause_above / factor >= 4 * workers.threads);
}

LimitingKey key_that_limits(const MemberSpec& member, std::int64_t factor, std::int64_t model_record_bytes) {
  const ConsumerConfig& config = member.config;
  if (member.manual || !is_time_kept(member.process, factor)) return "process";
  if (member.commit == CommitMode::sync_record) return "commit";
  if ((has_cost_of_poll(member) || has_long_polls(member, factor)) && !is_count_kept(config.max_poll_records, factor))
    return config.client.is_librdkafka() ? "consume" : "max.poll.records";
  if (member.slow.given && !keeps_time_of_slow_records(member.slow, factor) &&
      !is_time_kept(member.slow.process, factor))
    return "slow.records";
  if (!is_failure_handling_kept(member.failure, factor)) return "on.failure";
  if (!is_backpressure_kept(member.workers, factor)) return "workers";
  if (!is_transaction_kept(member.pipeline.records, factor)) return "transaction";
  // A fetch always returns one batch, so a larger record would let it carry more than at full size.
  if (2 * model_record_bytes > config.max_partition_fetch_bytes) return "max.partition.fetch.bytes";
  if (2 * model_record_bytes > config.fetch_max_bytes) return "fetch.max.bytes";
  const LibrdkafkaConsumerConfig& queue = config.librdkafka;
  if (config.client.is_librdkafka() && !is_count_kept(queue.queued_min_messages, factor)) return "queued.min.messages";
  return {};
}

LimitingKey key_that_limits(const ProducerSpec& producer, std::int64_t factor, std::int64_t model_record_bytes) {
  // The model can fill a buffer only in steps of one record.
  constexpr std::int64_t kLeastRecordsInBuffer = 32;
  const ProducerConfig& config = producer.config;
  if (has_own_rate(producer) && !is_fixed_rate(producer.rate)) return "rate";
  if (producer.transaction && !is_transaction_kept(producer.transaction->records, factor)) return "transaction";
  // The model has only the mean size, so it lacks the rare records that are too large.
  if (2 * rare_high_value(producer.value_size) > config.max_request_size) return "value.size";
  const bool is_java = !config.client.is_librdkafka();
  if (3 * model_record_bytes > 2 * std::int64_t{config.max_request_size})
    return is_java ? "max.request.size" : "message.max.bytes";
  if (is_java) return model_record_bytes * kLeastRecordsInBuffer > config.buffer_memory ? "buffer.memory" : "";

  const LibrdkafkaProducerConfig& queue = config.librdkafka;
  if (model_record_bytes * kLeastRecordsInBuffer > std::int64_t{queue.queue_max_kbytes} * 1024)
    return "queue.buffering.max.kbytes";
  if (queue.queue_max_messages > 0 && queue.queue_max_messages / factor < kLeastRecordsInBuffer)
    return "queue.buffering.max.messages";
  return {};
}

// A pipeline or a failure handler writes records of the size that it has read.
std::int64_t largest_mean_record(const Scenario& scenario, const ConnectedClients& part) {
  std::int64_t largest = 0;
  for (const std::size_t index : part.producers)
    if (const ProducerSpec& producer = scenario.producers[index]; producer.member.empty())
      largest = std::max(largest, mean_record_bytes(producer));
  for (const std::size_t index : part.groups)
    if (const PipelineSpec& pipeline = scenario.consumers[index].prototype.pipeline; pipeline.stateful())
      largest = std::max(largest, pipeline.store.value_size);
  return largest;
}

// The smallest limit of the brokers for a batch of these topics.
std::int64_t largest_batch_of_brokers(const Scenario& scenario, const ConnectedClients& part) {
  const BrokerConfig& broker = scenario.cluster.config;
  std::int64_t limit = std::min(broker.replica_fetch_max_bytes, broker.message_max_bytes);
  for (const auto& [id, config] : scenario.cluster.broker_configs)
    limit = std::min<std::int64_t>({limit, config.replica_fetch_max_bytes, config.message_max_bytes});
  for (const TopicSpec& topic : scenario.topics)
    if (part.topics.contains(topic.name))
      limit = std::min<std::int64_t>({limit, topic.config.max_message_bytes, topic.config.segment_bytes});
  return limit;
}

// Each partition with a waiting record takes a whole batch from the buffer, and the model has fewer such partitions.
bool can_partitions_fill_buffer(const Scenario& scenario, const ProducerSpec& producer) {
  std::int64_t partitions = 0;
  for (const TopicSpec& topic : scenario.topics)
    if (std::ranges::contains(producer.topics, topic.name)) partitions += topic.partitions;
  const ProducerConfig& config = producer.config;
  return !config.client.is_librdkafka() && 2 * partitions * config.batch_size > config.buffer_memory;
}

// The keys of a model are random within a partition, and their number has a limit.
bool repeats_keys_too_soon(const Scenario& scenario, const ProducerSpec& producer) {
  const bool differs = producer.key.kind == KeySpec::Kind::sequence || producer.key.keys > KeyRotation::kMostKeys;
  return differs && has_group_that_reorders_keys(scenario, producer);
}

// The logs of a model have fewer batch headers and compress better, so they reach a limit of their size later. The size
// of a segment matters too, because retention and compaction remove records only from full segments.
LimitingKey setting_that_limits(const Scenario& scenario, const ConnectedClients& part, const TopicSpec& topic) {
  constexpr int kSecondsOfLongRun = 900;
  double bytes = 0;
  for (const std::size_t index : part.producers) {
    const ProducerSpec& producer = scenario.producers[index];
    bytes += records_per_second(producer) * static_cast<double>(mean_record_bytes(producer) + kBatchHeaderBytes);
  }
  const auto can_reach = [&](std::int64_t limit) {
    return limit >= 0 && static_cast<double>(limit) * topic.partitions < bytes * kSecondsOfLongRun;
  };
  const TopicConfig& config = topic.config;
  if (can_reach(config.retention_bytes)) return "retention.bytes";
  const bool removes_records_soon = config.compacts || config.retention < kSecondsOfLongRun * 1s;
  return removes_records_soon && can_reach(config.segment_bytes) ? "segment.bytes" : "";
}

// Names what forbids the factor. The text is empty if nothing does.
std::string limit_at_factor(const Scenario& scenario, const ConnectedClients& part, std::int64_t factor) {
  if (const std::string alert = alert_that_limits(scenario, factor); !alert.empty()) return "the alert " + alert;
  const std::int64_t record_bytes = largest_mean_record(scenario, part) * factor;
  const std::int64_t broker_limit = largest_batch_of_brokers(scenario, part);
  for (const TopicSpec& topic : scenario.topics) {
    if (!part.topics.contains(topic.name)) continue;
    if (const LimitingKey setting = setting_that_limits(scenario, part, topic); !setting.empty())
      return "the setting " + std::string{setting} + " of topic " + topic.name;
  }
  for (const std::size_t index : part.groups) {
    const GroupSpec& group = scenario.consumers[index];
    for (const MemberSpec& member : group.members)
      if (const LimitingKey key = key_that_limits(member, factor, record_bytes); !key.empty())
        return "the key " + std::string{key} +
               (member.pipeline.on() ? " of pipeline " + member.pipeline.name : " of group " + group.name);
  }
  for (const std::size_t index : part.producers) {
    const ProducerSpec& producer = scenario.producers[index];
    LimitingKey key = key_that_limits(producer, factor, record_bytes);
    if (key.empty() && 2 * std::max(record_bytes, rare_high_value(producer.value_size)) > broker_limit)
      key = "value.size";
    if (key.empty() && can_partitions_fill_buffer(scenario, producer)) key = "buffer.memory";
    if (key.empty() && repeats_keys_too_soon(scenario, producer)) key = "key";
    if (!key.empty()) return "the key " + std::string{key} + " of producer " + without_instance(producer.name);
  }
  return "";
}

// A full batch of the model must have at least 85 % of the bytes of a real one, and not more than it.
bool are_batches_kept(const ProducerSpec& producer, std::int64_t record_bytes, std::int64_t factor) {
  constexpr std::int64_t kLeastPercent = 85;
  const std::int64_t records = (producer.config.batch_size - kBatchHeaderBytes) / record_bytes;
  if (producer.config.client.is_librdkafka()) {
    const std::int64_t most_records = producer.config.librdkafka.batch_num_messages;
    if (records >= most_records) return is_count_kept(most_records, factor);
  }
  return records > 0 && records / factor * factor * 100 >= records * kLeastPercent;
}

}  // namespace

std::int64_t round_factor_up_to(std::int64_t limit) {
  constexpr std::int64_t kRoundFactors[] = {1000, 500, 250, 200, 100, 50, 40, 25, 20, 15, 10, 8, 5, 4, 3, 2};
  const auto* factor = std::ranges::find_if(kRoundFactors, [&](std::int64_t round) { return round <= limit; });
  return factor == std::end(kRoundFactors) ? 1 : *factor;
}

LimitedFactor highest_allowed_factor(const Scenario& scenario, const ConnectedClients& part, std::int64_t wanted) {
  LimitedFactor found{.factor = wanted};
  while (found.factor > 1) {
    std::string limit = limit_at_factor(scenario, part, found.factor);
    if (limit.empty()) break;
    found = {.factor = round_factor_up_to(found.factor - 1), .limit = std::move(limit)};
  }
  return found;
}

std::int64_t factor_with_same_batches(const Scenario& scenario, const ConnectedClients& part, std::int64_t wanted) {
  const std::int64_t forwarded_bytes = largest_mean_record(scenario, part);
  for (std::int64_t factor = wanted; factor > 1; --factor) {
    const bool keeps_batches = std::ranges::all_of(part.producers, [&](std::size_t index) {
      const ProducerSpec& producer = scenario.producers[index];
      return are_batches_kept(producer, producer.member.empty() ? mean_record_bytes(producer) : forwarded_bytes,
                              factor);
    });
    if (keeps_batches && limit_at_factor(scenario, part, factor).empty()) return factor;
  }
  return 1;
}

bool forwards_failed_records(const MemberSpec& member) {
  const FailureSpec& failure = member.failure;
  return failure.has_failing_records() &&
         (failure.then == OnRecordFailure::dead_letter || failure.then == OnRecordFailure::retry_topics);
}

}  // namespace kafkasim::sim
