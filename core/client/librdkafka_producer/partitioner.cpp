#include "core/client/librdkafka_producer/partitioner.hpp"

#include <boost/crc.hpp>

namespace kafkasim::core {
namespace {

std::uint32_t crc32_of(std::string_view key) {
  boost::crc_32_type checksum;
  checksum.process_bytes(key.data(), key.size());
  return checksum.checksum();
}

// librdkafka takes the absolute value of the signed hash, as the Go client Sarama does.
std::uint32_t fnv1a_of(std::string_view key) {
  std::uint32_t hash = 0x811c'9dc5;
  for (const char byte : key) hash = (hash ^ static_cast<unsigned char>(byte)) * 0x0100'0193;
  return static_cast<std::int32_t>(hash) < 0 ? 0U - hash : hash;
}

}  // namespace

KeyHash key_hash_of(const ProducerConfig& config) {
  if (!config.client.is_librdkafka()) return config.partitioner_ignore_keys ? KeyHash::none : KeyHash::murmur2;
  switch (config.librdkafka.partitioner) {
    case Partitioner::consistent_random:
    case Partitioner::consistent:
      return KeyHash::crc32;
    case Partitioner::murmur2_random:
    case Partitioner::murmur2:
      return KeyHash::murmur2;
    case Partitioner::fnv1a_random:
    case Partitioner::fnv1a:
      return KeyHash::fnv1a;
    case Partitioner::random:
      break;
  }
  return KeyHash::none;
}

PartitionChoice choice_for_key(const ProducerConfig& config, std::string_view key) {
  switch (key_hash_of(config)) {
    case KeyHash::murmur2:
      return PartitionChoice::key(key);
    case KeyHash::crc32:
      if (key.empty() && config.librdkafka.partitioner == Partitioner::consistent_random) break;
      return {PartitionChoice::Kind::key, static_cast<std::int32_t>(crc32_of(key))};
    case KeyHash::fnv1a:
      return {PartitionChoice::Kind::key, static_cast<std::int32_t>(fnv1a_of(key))};
    case KeyHash::none:
      // librdkafka's `random` is not sticky for a record with a key.
      if (config.client.is_librdkafka()) return {PartitionChoice::Kind::key, 0};
      break;
  }
  return PartitionChoice::keyless();
}

std::int32_t partition_for(KeyHash hash, std::int32_t value, std::int32_t partition_count) {
  if (hash == KeyHash::murmur2) return partition_for_hash(value, partition_count);
  return static_cast<std::int32_t>(static_cast<std::uint32_t>(value) % static_cast<std::uint32_t>(partition_count));
}

}  // namespace kafkasim::core
