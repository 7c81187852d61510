#include <cstdint>
#include <string_view>

#include "core/client/librdkafka_producer/partitioner.hpp"
#include "tests/support/catch.hpp"

namespace librdkafka_partitioner_test {

using namespace kafkasim;
using namespace kafkasim::core;

namespace {

ProducerConfig with_partitioner(Partitioner partitioner) {
  ProducerConfig config = default_producer_config(ClientKind::librdkafka);
  config.librdkafka.partitioner = partitioner;
  return config;
}

std::int32_t partition_of_key(const ProducerConfig& config, std::string_view key, std::int32_t partitions) {
  return partition_for(key_hash_of(config), choice_for_key(config, key).value, partitions);
}

}  // namespace

TEST_CASE("librdkafka's default partitioner takes the CRC32 of the key (L-21)", "[librdkafka]") {
  struct Row {
    std::string_view key;
    std::uint32_t hash;
    std::int32_t of_3, of_6, of_12;
  };
  const Row rows[] = {{"a", 0xe8b7be43, 0, 3, 3},          {"abc", 0x352441c2, 0, 0, 6},
                      {"kafka", 0x5bbc7517, 2, 5, 11},     {"hello", 0x3610a686, 1, 4, 10},
                      {"key-0", 0x79eb8fec, 0, 0, 0},      {"key-1", 0x0eecbf7a, 2, 2, 2},
                      {"key-2", 0x97e5eec0, 0, 0, 0},      {"user-42", 0x7d06b873, 1, 1, 7},
                      {"order-1001", 0x0dc31a39, 0, 3, 9}, {"42", 0x3224b088, 2, 2, 8}};
  const ProducerConfig config = with_partitioner(Partitioner::consistent_random);
  for (const Row& row : rows) {
    INFO(row.key);
    CHECK(static_cast<std::uint32_t>(choice_for_key(config, row.key).value) == row.hash);
    CHECK(partition_of_key(config, row.key, 3) == row.of_3);
    CHECK(partition_of_key(config, row.key, 6) == row.of_6);
    CHECK(partition_of_key(config, row.key, 12) == row.of_12);
  }
}

TEST_CASE("only murmur2 places keys as the Java client does (L-21)", "[librdkafka]") {
  const ProducerConfig java;
  for (const std::string_view key : {"", "a", "abc", "kafka", "hello", "user-42", "order-1001"})
    CHECK(partition_of_key(with_partitioner(Partitioner::murmur2_random), key, 12) == partition_of_key(java, key, 12));
  CHECK(choice_for_key(with_partitioner(Partitioner::consistent_random), "") == PartitionChoice::keyless());
  CHECK(choice_for_key(with_partitioner(Partitioner::consistent), "") != PartitionChoice::keyless());
}

TEST_CASE("fnv1a takes the absolute value of the signed hash", "[librdkafka]") {
  const ProducerConfig config = with_partitioner(Partitioner::fnv1a);
  CHECK(choice_for_key(config, "kafka").value == 0x0d33c4e1);
  CHECK(choice_for_key(config, "").value == 0x7ee3623b);
}

}  // namespace librdkafka_partitioner_test
