// The changes of a partition that the facts of a finished run give: its registrations, truncations and deletions.
#pragma once

#include <cstddef>

#include "core/base/ids.hpp"

namespace kafkasim::sim {
struct Facts;
class JsonWriter;
class View;
}  // namespace kafkasim::sim

namespace kafkasim::sim::page {

/// A measure of how much happened to the partition. The report omits the partitions with the least.
std::size_t eventfulness(const Facts& facts, TopicPartition tp);

/// Writes the keys `registration`, `cuts` and `starts`. `all_replicas` counts the brokers that ever had a replica.
void write_partition_steps(JsonWriter& json, const View& view, const Facts& facts, TopicPartition tp,
                           std::size_t all_replicas);

}  // namespace kafkasim::sim::page
