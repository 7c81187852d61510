// The rows of the option table, by part of the file.
#pragma once

#include <span>

#include "sim/scenario/schema/option_table.hpp"

namespace kafkasim::sim {

/// The row of a key that describes the records or the work that they need.
constexpr Option of_load(Option option) {
  option.role = KeyRole::load;
  return option;
}

std::span<const Option> cluster_options();     // top level, cluster, topics
std::span<const Option> queue_options();       // queues, direct
std::span<const Option> mirror_options();      // mirror
std::span<const Option> outside_options();     // outside
std::span<const Option> client_options();      // producers, consumers
std::span<const Option> monitoring_options();  // monitoring
std::span<const Option> timeline_options();    // timeline
std::span<const Option> unmodelled_options();  // known, but an error

}  // namespace kafkasim::sim
