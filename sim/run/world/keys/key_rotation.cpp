#include "sim/run/world/keys/key_rotation.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <mutex>
#include <string>

#include "core/client/librdkafka_producer/partitioner.hpp"
#include "sim/run/kernel/quantile_table.hpp"
#include "sim/run/kernel/wide.hpp"

namespace kafkasim::sim {
namespace {

// The weight of each key, by its number. The sum is about 2^56.
std::vector<std::uint64_t> weights_of_keys(const KeySpec& spec) {
  constexpr int kSpareBits = 8;
  constexpr std::uint64_t kTotal = UINT64_MAX >> kSpareBits;
  if (spec.kind == KeySpec::Kind::zipf) {
    std::vector<std::uint64_t> weights = zipf_thresholds(spec.keys, spec.shape.numerator, spec.shape.denominator);
    for (std::size_t i = weights.size(); i-- > 0;)
      weights[i] = (weights[i] - (i == 0 ? 0 : weights[i - 1])) >> kSpareBits;
    return weights;
  }
  const auto count = static_cast<std::size_t>(std::min(spec.keys, KeyRotation::kMostKeys));
  if (spec.kind != KeySpec::Kind::hot) return std::vector<std::uint64_t>(count, kTotal / count);
  const auto hot = static_cast<std::uint64_t>(Wide{kTotal} * static_cast<Wide>(spec.shape.numerator) /
                                              static_cast<Wide>(spec.shape.denominator));
  std::vector<std::uint64_t> weights(count, (kTotal - hot) / (count - 1));
  weights.front() = hot;
  return weights;
}

std::vector<std::vector<std::int32_t>> keys_of_partitions(const ProducerSpec& producer, std::size_t key_count) {
  const int partitions = producer.key_rotation->partitions;
  const core::KeyHash hash = core::key_hash_of(producer.config);
  std::vector<std::vector<std::int32_t>> keys(static_cast<std::size_t>(partitions));
  for (std::size_t number = 0; number < key_count; ++number) {
    const core::PartitionChoice choice = core::choice_for_key(producer.config, "k" + std::to_string(number));
    keys[static_cast<std::size_t>(core::partition_for(hash, choice.value, partitions))].push_back(
        static_cast<std::int32_t>(number));
  }
  return keys;
}

}  // namespace

KeyRotation::KeyRotation(const ProducerSpec& producer) {
  // With fewer keys in a partition, the worker threads of a member would get uneven shares.
  constexpr std::size_t kLeastKeysOfPartition = 64;
  const std::vector<std::uint64_t> weights = weights_of_keys(producer.key);
  const auto thinning = static_cast<std::size_t>(producer.key_rotation->thinning);
  std::uint64_t end = 0;
  for (const std::vector<std::int32_t>& keys : keys_of_partitions(producer, weights.size())) {
    // The first keys are the most frequent ones. They share the weight of those that are left out.
    const std::size_t kept = std::min(keys.size(), std::max(kLeastKeysOfPartition, keys.size() / thinning));
    std::uint64_t left_out = 0;
    for (std::size_t i = kept; i < keys.size(); ++i) left_out += weights[static_cast<std::size_t>(keys[i])];
    for (std::size_t i = 0; i < kept; ++i) {
      end += weights[static_cast<std::size_t>(keys[i])] + left_out / kept;
      keys_.push_back(keys[i]);
      key_ends_.push_back(end);
    }
    partition_ends_.push_back(end);
  }
}

std::shared_ptr<const KeyRotation> KeyRotation::shared(const ProducerSpec& producer) {
  constexpr std::size_t kMostTables = 8;  // each one has up to 12 MB
  static std::mutex mutex;
  static std::map<std::array<std::int64_t, 7>, std::shared_ptr<const KeyRotation>> tables;
  const KeySpec& key = producer.key;
  const std::array<std::int64_t, 7> parameters{static_cast<std::int64_t>(key.kind),
                                               key.keys,
                                               key.shape.numerator,
                                               key.shape.denominator,
                                               static_cast<std::int64_t>(core::key_hash_of(producer.config)),
                                               producer.key_rotation->partitions,
                                               producer.key_rotation->thinning};
  const std::lock_guard lock{mutex};
  if (const auto known = tables.find(parameters); known != tables.end()) return known->second;
  if (tables.size() >= kMostTables) tables.clear();
  return tables[parameters] = std::make_shared<const KeyRotation>(producer);
}

std::int64_t KeyRotation::key_number(std::uint64_t turn, std::uint64_t choice) const {
  const auto partition_end = std::ranges::upper_bound(partition_ends_, multiply_high(turn, partition_ends_.back()));
  const std::uint64_t begin = partition_end == partition_ends_.begin() ? 0 : *(partition_end - 1);
  const auto key_end = std::ranges::upper_bound(key_ends_, begin + multiply_high(choice, *partition_end - begin));
  return keys_[static_cast<std::size_t>(key_end - key_ends_.begin())];
}

}  // namespace kafkasim::sim
