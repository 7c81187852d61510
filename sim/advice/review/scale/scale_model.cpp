#include "sim/advice/review/scale/scale_model.hpp"

#include <algorithm>
#include <cmath>
#include <concepts>
#include <numeric>
#include <utility>

#include "core/base/lookup.hpp"
#include "core/client/librdkafka_producer/partitioner.hpp"
#include "core/protocol/batch.hpp"
#include "sim/advice/review/scale/scaled_alerts.hpp"
#include "sim/run/world/traffic.hpp"
#include "sim/scenario/model/client_names.hpp"
#include "sim/scenario/model/client_verbs.hpp"
#include "sim/scenario/schema/option_table.hpp"
#include "sim/scenario/schema/scale_rules.hpp"

namespace kafkasim::sim {
namespace {

// A distribution with a long tail has much of its mean in rare values, so this mean needs many quantiles.
std::int64_t precise_mean(const DistributionSpec& spec) {
  constexpr std::uint64_t kQuantiles = 1 << 16;
  return spec.kind == DistributionSpec::Kind::constant ? spec.first
                                                       : mean_of_distribution(distribution_of(spec), kQuantiles);
}

// Applies the rule that the option table has for a key, or for a Kafka setting, to a typed value.
class ValueScaler {
 public:
  explicit ValueScaler(std::int64_t factor) : factor_{factor} {}

  std::int64_t factor() const { return factor_; }
  void key(std::string_view path, auto& value) const { apply(find_option(path)->scaling, value); }
  void setting(std::string_view name, auto& value) const { apply(scale_rule_of_setting(name), value); }

 private:
  // The value 0 means "none" or "no limit", and stays.
  template <std::integral Number>
  void apply(ScaleRule rule, Number& value) const {
    INVARIANT(rule == ScaleRule::divided || rule == ScaleRule::multiplied, "the option table scales this value");
    if (value == 0) return;
    value = static_cast<Number>(rule == ScaleRule::divided ? count_in_model(value, factor_) : value * factor_);
  }

  void apply(ScaleRule rule, Duration& time) const {
    INVARIANT(rule == ScaleRule::multiplied, "a time of one record is multiplied");
    time *= factor_;
  }

  void apply(ScaleRule rule, Ratio& share) const {
    INVARIANT(rule == ScaleRule::multiplied, "a share of rare records is multiplied");
    share.numerator *= factor_;
  }

  // The sum of many random values is close to its mean, so the model has a constant.
  void apply(ScaleRule rule, DistributionSpec& values) const {
    INVARIANT(rule == ScaleRule::multiplied, "a size or a time of one record is multiplied");
    values = {.first = precise_mean(values) * factor_};
  }

  void apply(ScaleRule rule, RateSpec& rate) const {
    INVARIANT(rule == ScaleRule::divided, "a rate is divided");
    rate.per_1000s /= factor_;
    const std::int64_t common = std::gcd(rate.per_second.numerator, factor_);
    rate.per_second = {rate.per_second.numerator / common, rate.per_second.denominator * (factor_ / common)};
    for (RateStep& step : rate.steps) {
      apply(rule, step.from_milli);
      apply(rule, step.to_milli);
    }
  }

  std::int64_t factor_;
};

// Random arrivals would be much noisier in the model. Bursts of at least one model record keep their number, so they
// stay random. `burst` is that of the full size.
void scale_rate(const ValueScaler& scale, std::string_view path, std::int64_t burst, RateSpec& rate) {
  scale.key(path, rate);
  if (rate.kind == RateSpec::Kind::poisson && burst < scale.factor()) rate.kind = RateSpec::Kind::even;
}

// The value takes the bytes of the other records' keys and headers too.
void scale_record_size(const ValueScaler& scale, ProducerSpec& producer) {
  std::int64_t bytes = mean_record_bytes(producer);
  const std::int64_t without_value = bytes - precise_mean(producer.value_size);
  scale.key("producers/*/value.size", bytes);
  producer.value_size = {.first = bytes - without_value};
}

std::optional<KeyRotationSpec> key_rotation_of(const Scenario& scenario, const ProducerSpec& producer,
                                               std::int64_t factor) {
  const bool hashes_keys = producer.key.keys > 1 && producer.partition.kind == PartitionChoice::Kind::partitioner &&
                           core::key_hash_of(producer.config) != core::KeyHash::none;
  const auto topic = std::ranges::find(scenario.topics, producer.topics.front(), &TopicSpec::name);
  if (!hashes_keys || topic == scenario.topics.end()) return std::nullopt;
  return KeyRotationSpec{.partitions = topic->partitions,
                         .thinning = has_group_that_reorders_keys(scenario, producer) ? factor : 1};
}

// The producers send in turn, as their many records would.
Duration phase_in_model(const Scenario& scenario, std::size_t index) {
  const ProducerSpec& producer = scenario.producers[index];
  const Ratio rate = producer.rate.per_second;
  const Duration spacing = Duration{1s} * producer.burst * rate.denominator / rate.numerator;
  return spacing * static_cast<std::int64_t>(index) / std::ssize(scenario.producers);
}

// The share of a full batch's buffer that its records take. A record above the batch size has a buffer of its own size.
double fill_of_buffer(const ProducerConfig& config, std::int64_t record_bytes) {
  const std::int64_t records = (config.batch_size - kBatchHeaderBytes) / record_bytes;
  return records <= 0 ? 1 : static_cast<double>(records * record_bytes) / config.batch_size;
}

// The Java producer takes `batch.size` from its buffer for each batch, however much of it the records use. The model
// gets a buffer that holds the same records.
void keep_capacity_of_buffer(ProducerConfig& config, std::int64_t record_bytes, std::int64_t factor) {
  const double ratio = fill_of_buffer(config, record_bytes) / fill_of_buffer(config, record_bytes * factor);
  config.buffer_memory = std::llround(static_cast<double>(config.buffer_memory) * ratio);
}

void scale_producer(const ValueScaler& scale, Scenario& scenario, std::size_t index) {
  ProducerSpec& producer = scenario.producers[index];
  scale.setting("queue.buffering.max.messages", producer.config.librdkafka.queue_max_messages);
  scale.setting("batch.num.messages", producer.config.librdkafka.batch_num_messages);
  if (!producer.member.empty()) {
    scale.key("pipelines/*/headers", producer.header_bytes);  // its records have the size of the member's input
    return;
  }
  keep_capacity_of_buffer(producer.config, mean_record_bytes(producer), scale.factor());
  scale_record_size(scale, producer);
  scale_rate(scale, "producers/*/rate", producer.burst, producer.rate);
  const bool has_bursts = producer.burst >= scale.factor();
  scale.key("producers/*/burst", producer.burst);
  if (producer.rate.kind == RateSpec::Kind::even && !has_bursts) producer.phase = phase_in_model(scenario, index);
  if (producer.count) scale.key("producers/*/count", *producer.count);
  if (producer.transaction) scale.key("producers/*/transaction/every", producer.transaction->records);
  producer.key_rotation = key_rotation_of(scenario, producer, scale.factor());
}

void scale_member(const ValueScaler& scale, MemberSpec& member) {
  scale.key("consumers/*/process", member.process);
  scale.setting("max.poll.records", member.config.max_poll_records);
  scale.setting("queued.min.messages", member.config.librdkafka.queued_min_messages);
  scale.key("consumers/*/workers/pause.above", member.workers.pause_above);
  if (keeps_time_of_slow_records(member.slow, scale.factor()))
    scale.key("consumers/*/slow.records/share", member.slow.records.share);
  else
    scale.key("consumers/*/slow.records/process", member.slow.process);
  scale.key("consumers/*/on.failure/backoff", member.failure.backoff);
  scale.key("consumers/*/on.failure/backoff.max", member.failure.backoff_max);
  scale.key("pipelines/*/transaction/every", member.pipeline.records);
  scale.key("pipelines/*/state.store/value.size", member.pipeline.store.value_size);
  scale.key("pipelines/*/state.store/restore.process", member.pipeline.store.restore_time);
}

void scale_preload(const ValueScaler& scale, PreloadSpec& preload) {
  scale.key("topics/*/preload/records", preload.records);
  scale.key("topics/*/preload/batch", preload.batch);
  scale.key("topics/*/preload/spacing", preload.spacing);
  scale.key("topics/*/preload/value.size", preload.value_size);
}

// A member finishes its record before a slowdown ends, and a model record can take longer than the whole slowdown. So a
// whole number of model records fills the slowdown. For example, 100 records of 1 s in a slowdown of 10 s become one
// record of 10 s. The member is then at most one model record ahead.
void scale_slowdown(const ValueScaler& scale, Entry& entry) {
  DistributionSpec process = entry.get<verbs::Slow>().process;
  const bool per_poll = entry.get<verbs::Slow>().per_poll;
  scale.key("timeline/*/slow/process", process);
  if (!per_poll && entry.lasts && process.first > 0) {
    const std::int64_t length = entry.lasts->low.count();
    process.first = length / std::max<std::int64_t>(1, (length + process.first - 1) / process.first);
  }
  auto& slow = entry.emplace<verbs::Slow>();
  slow.process = std::move(process);
  slow.per_poll = per_poll;
}

// The producers of `scenario` still have their full size.
void scale_rate_change(const ValueScaler& scale, const Scenario& scenario, Entry& entry) {
  const std::string name = without_instance(entry.targets.front().name);
  const auto producer =
      std::ranges::find(scenario.producers, name, [](const ProducerSpec& spec) { return without_instance(spec.name); });
  INVARIANT(producer != scenario.producers.end(), "the entry names a producer");
  RateSpec rate = entry.get<verbs::Rate>().to;
  scale_rate(scale, "timeline/*/rate/to", producer->burst, rate);
  entry.emplace<verbs::Rate>().to = std::move(rate);
}

void scale_timeline(const ScaleModel& model, Scenario& scenario) {
  for (Entry& entry : scenario.timeline) {
    if (!entry.is<verbs::Slow, verbs::Rate>()) continue;
    const ValueScaler scale{model.factor_of_client(entry.targets.front().name)};
    if (scale.factor() == 1) continue;
    if (entry.is<verbs::Slow>())
      scale_slowdown(scale, entry);
    else
      scale_rate_change(scale, scenario, entry);
  }
}

}  // namespace

void ScaleModel::set_factor(const Scenario& scenario, const ConnectedClients& part, std::int64_t factor) {
  INVARIANT(factor >= 1, "a model is no larger than its design");
  if (factor == 1) return;
  for (const std::string& topic : part.topics) of_topics_[topic] = factor;
  for (const std::size_t producer : part.producers)
    of_clients_[without_instance(scenario.producers[producer].name)] = factor;
  for (const std::size_t group : part.groups) {
    of_clients_[scenario.consumers[group].name] = factor;
    for (const GroupApplication& application : scenario.consumers[group].applications)
      of_clients_[application.name] = factor;
  }
}

std::int64_t ScaleModel::factor_of_topic(const std::string& topic) const {
  return value_or(of_topics_, topic, std::int64_t{1});
}

std::int64_t ScaleModel::factor_of_client(std::string_view client) const {
  return value_or(of_clients_, without_instance(client), std::int64_t{1});
}

std::int64_t ScaleModel::factor_of(const ConnectedClients& part) const {
  std::int64_t factor = 1;
  for (const std::string& topic : part.topics) factor = std::max(factor, factor_of_topic(topic));
  return factor;
}

std::int64_t ScaleModel::highest_factor() const {
  std::int64_t highest = 1;
  for (const auto& [topic, factor] : of_topics_) highest = std::max(highest, factor);
  return highest;
}

std::int64_t mean_record_bytes(const ProducerSpec& producer) {
  constexpr std::int64_t kRecordFields = 9;  // the lengths, the attributes, the timestamp and the offset
  const auto longest_key_text = static_cast<std::int64_t>(1 + std::to_string(producer.key.keys).size());
  const bool has_keys = producer.key.kind != KeySpec::Kind::none;
  const std::int64_t key = has_keys ? std::max(longest_key_text, precise_mean(producer.key_size)) : 0;
  return kRecordFields + key + precise_mean(producer.value_size) + producer.header_bytes;
}

std::int64_t count_in_model(std::int64_t count, std::int64_t factor) {
  return std::max<std::int64_t>(1, (count + factor / 2) / factor);
}

bool has_group_that_reorders_keys(const Scenario& scenario, const ProducerSpec& producer) {
  return std::ranges::any_of(scenario.consumers, [&](const GroupSpec& group) {
    const MemberSpec& member = group.prototype;
    const bool reorders = !member.failure.retry_topics.empty() ||
                          (member.workers.threads > 0 && member.workers.order == WorkerSpec::Order::none);
    return reorders && reaches_group(scenario, producer, group);
  });
}

// A slow model record lacks the usual time of the other records that it stands for. That error is the share itself.
bool keeps_time_of_slow_records(const SlowRecordSpec& slow, std::int64_t factor) {
  constexpr std::int64_t kMostPercent = 3;
  const Ratio share = slow.records.share;
  return share.numerator > 0 && share.numerator * factor * 100 <= share.denominator * kMostPercent;
}

Scenario scaled(Scenario scenario, const ScaleModel& model) {
  scale_timeline(model, scenario);
  scale_alerts(scenario, model.highest_factor());
  for (std::size_t i = 0; i < scenario.producers.size(); ++i)
    if (const ValueScaler scale{model.factor_of_client(scenario.producers[i].name)}; scale.factor() > 1)
      scale_producer(scale, scenario, i);
  for (GroupSpec& group : scenario.consumers) {
    const ValueScaler scale{model.factor_of_client(group.name)};
    if (scale.factor() == 1) continue;
    scale_member(scale, group.prototype);
    for (MemberSpec& member : group.members) scale_member(scale, member);
  }
  for (TopicSpec& topic : scenario.topics)
    if (const ValueScaler scale{model.factor_of_topic(topic.name)}; topic.preload && scale.factor() > 1)
      scale_preload(scale, *topic.preload);
  return scenario;
}

}  // namespace kafkasim::sim
