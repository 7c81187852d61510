// librdkafka's partitioners: the hash of a key, and the partition for a hash (L-21).
#pragma once

#include <cstdint>
#include <string_view>

#include "core/client/producer/partition_choice.hpp"
#include "core/protocol/config.hpp"

namespace kafkasim::core {

/// The function that maps keys to partitions. Two producers place a key alike only if they use the same one.
enum class KeyHash : std::uint8_t { none, murmur2, crc32, fnv1a };

/// KeyHash::none if the producer's partitioner ignores keys.
KeyHash key_hash_of(const ProducerConfig& config);

/// What a producer with these settings makes of a key. It is keyless if the partitioner treats the key as absent.
PartitionChoice choice_for_key(const ProducerConfig& config, std::string_view key);

/// The partition for the value of a choice from choice_for_key(). `hash` is not KeyHash::none.
std::int32_t partition_for(KeyHash hash, std::int32_t value, std::int32_t partition_count);

}  // namespace kafkasim::core
