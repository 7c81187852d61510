// Generates the records of a producer's traffic: their sizes, keys, timestamps and partitions.
#include <algorithm>
#include <limits>

#include "core/base/lookup.hpp"
#include "core/client/librdkafka_producer/partitioner.hpp"
#include "core/protocol/record_size.hpp"
#include "sim/run/workload/producer_steps.hpp"
#include "sim/run/world/view.hpp"

namespace kafkasim::sim {
namespace {

// Makes the random timestamps independent of the random sizes.
constexpr std::uint64_t kTimestampSalt = 0x9e37'79b9'7f4a'7c15;

// The size of a record that is the first of its batch. `key` and `value` are sizes, or -1 for null. A size that does
// not fit into 32 bits saturates, and send() then rejects the record as too large.
std::int32_t record_bytes(std::int64_t key, std::int64_t value, std::int64_t headers) {
  constexpr std::int64_t kLargest = std::numeric_limits<std::int32_t>::max();
  if (key >= kLargest || value >= kLargest) return std::numeric_limits<std::int32_t>::max();
  const auto part = [](std::int64_t size) { return size < 0 ? 1 : varint_bytes(size) + size; };
  const std::int64_t body = 3 + part(key) + part(value) + 1 + headers;
  return static_cast<std::int32_t>(std::min<std::int64_t>(varint_bytes(body) + body, kLargest));
}

const GivenText* given_of(const ProducerDriver& driver, std::int64_t index) { return find_value(driver.given, index); }

std::int64_t size_of(const std::optional<std::string>& text) {
  return text ? static_cast<std::int64_t>(text->size()) : -1;
}

const ProducerDriver::Likeness& likeness(const ProducerDriver& driver) {
  ProducerDriver::Likeness& traits = driver.likeness;
  if (traits.known) return traits;
  traits.known = true;
  traits.one_size = !driver.keys.keyed() && driver.value_size.is_constant();
  traits.alike = traits.one_size && driver.topics.size() == 1 && driver.time_offset.is_constant();
  if (traits.one_size) traits.bytes = record_bytes(-1, driver.value_size.draw(0), driver.header_bytes);
  if (traits.alike) traits.time_offset = Duration{driver.time_offset.draw(0)};
  return traits;
}

std::int32_t bytes_of(const ProducerDriver& driver, std::int64_t index) {
  const GivenText* given = given_of(driver, index);
  const std::int64_t value = value_bytes(driver, index);
  std::int64_t key = -1;
  if (given != nullptr && given->says_key) {
    key = size_of(given->key);
  } else if (driver.keys.keyed()) {
    const std::int64_t text_size = static_cast<std::int64_t>(driver.keys.text(index).size());
    key = driver.key_size.is_constant() ? std::max(text_size, driver.key_size.draw(0))
                                        : driver.key_size.draw(index_word(~driver.value_seed, index));
  }
  return record_bytes(key, value, header_bytes(driver, index));
}

core::PartitionChoice choice_of(const World& world, const ProducerDriver& driver, std::int64_t index, TopicId topic) {
  const ProducerSpec& spec = world.scenario().producers[driver.spec];
  if (spec.partition.kind == PartitionChoice::Kind::fixed)
    return core::PartitionChoice::partition(spec.partition.partition);
  if (spec.partition.kind == PartitionChoice::Kind::round_robin) {
    // Round-robin within each topic, over the partitions that partitionsFor() returns.
    const auto topics = static_cast<std::int64_t>(driver.topics.size());
    std::int32_t count = world.hosts[driver.host].producer()->partitions_for(topic);
    if (count == 0) count = std::max(1, View{world}.metadata().partition_count(topic));
    return core::PartitionChoice::partition(static_cast<std::int32_t>(index / topics % count));
  }
  if (!spec.config.partitioner_ignore_keys)
    if (const std::optional<std::string> key = key_of(driver, index))
      return core::choice_for_key(world.hosts[driver.host].producer()->config(), *key);
  return core::PartitionChoice::keyless();
}

}  // namespace

bool uniform_records(const ProducerSpec& spec, const ProducerDriver& driver) {
  return driver.given.empty() && likeness(driver).alike &&
         (spec.partition.kind == PartitionChoice::Kind::partitioner ||
          spec.partition.kind == PartitionChoice::Kind::fixed);
}

Prepared prepare_uniform(const ProducerSpec& spec, const ProducerDriver& driver, RecordRun& run) {
  const ProducerDriver::Likeness& traits = likeness(driver);
  run.time_offset = traits.time_offset;
  run.lacks_key = true;
  run.record_bytes = traits.bytes;
  const bool fixed = spec.partition.kind == PartitionChoice::Kind::fixed;
  return {driver.topics.front(),
          fixed ? core::PartitionChoice::partition(spec.partition.partition) : core::PartitionChoice::keyless()};
}

Prepared prepare(const World& world, const ProducerDriver& driver, const HandOver& records, RecordRun& run) {
  const std::int64_t index = run.first;
  const GivenText* given = given_of(driver, index);
  run.time_offset = given != nullptr && given->created
                        ? *given->created - run.handed_over
                        : Duration{driver.time_offset.draw(index_word(driver.value_seed ^ kTimestampSalt, index))};
  // An explicit timestamp must not move while send() waits for metadata. An offset of 1 ns marks it as explicit.
  if (given != nullptr && given->created && run.time_offset == Duration{}) run.time_offset = Duration{1};
  run.lacks_key = given != nullptr && given->says_key ? !given->key.has_value() : !driver.keys.keyed();
  run.record_bytes = generated_bytes(driver, index);
  if (!records.manual) {
    const TopicId topic = driver.topics[static_cast<std::size_t>(index) % driver.topics.size()];
    return {topic, choice_of(world, driver, index, topic)};
  }
  const ManualRecord& manual = *records.manual;
  return {manual.topic,
          manual.partition ? core::PartitionChoice::partition(*manual.partition)
                           : choice_of(world, driver, index, manual.topic),
          manual.more};
}

void apply_partition_table(const ProducerSpec& spec, ProducerDriver& driver, const HandOver& records, Prepared& to) {
  if (records.manual && records.manual->partition) return;
  const std::optional<std::string> key = key_of(driver, records.first);
  const auto row = key ? spec.partition.by_key.find(*key) : spec.partition.by_key.end();
  const bool listed = row != spec.partition.by_key.end();
  const std::vector<int>& partitions = listed ? row->second : spec.partition.others;
  if (partitions.empty()) return;
  const auto turn = static_cast<std::size_t>(driver.turns[listed ? *key : "others"]++);
  to.choice = core::PartitionChoice::partition(partitions[turn % partitions.size()]);
}

std::int32_t generated_bytes(const ProducerDriver& driver, std::int64_t index) {
  const ProducerDriver::Likeness& traits = likeness(driver);
  return driver.given.empty() && traits.one_size ? traits.bytes : bytes_of(driver, index);
}

std::int64_t value_bytes(const ProducerDriver& driver, std::int64_t index) {
  const GivenText* given = given_of(driver, index);
  if (given == nullptr) return driver.value_size.draw(index_word(driver.value_seed, index));
  return given->value && given->value_size >= 0 ? given->value_size : size_of(given->value);
}

std::int64_t header_bytes(const ProducerDriver& driver, std::int64_t index) {
  const GivenText* given = given_of(driver, index);
  return driver.header_bytes + (given == nullptr ? 0 : given->header_bytes);
}

std::optional<std::string> key_of(const ProducerDriver& driver, std::int64_t index) {
  const GivenText* given = given_of(driver, index);
  if (given != nullptr && given->says_key) return given->key;
  if (!driver.keys.keyed()) return std::nullopt;
  return driver.keys.text(index);
}

}  // namespace kafkasim::sim
