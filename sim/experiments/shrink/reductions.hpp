// The edits that can make a scenario simpler, and the order that defines "simpler".
#pragma once

#include <compare>
#include <cstdint>
#include <functional>
#include <span>
#include <vector>

#include "sim/scenario/model/scenario.hpp"
#include "sim/scenario/yaml/tree.hpp"

namespace kafkasim::sim {

/// Scenarios are compared by these members, in this order. None is negative, so every chain of simpler scenarios ends.
struct Complexity {
  std::int64_t sample_files = 0;
  std::int64_t entries = 0;
  std::int64_t machines = 0;  // brokers, queues and client processes
  std::int64_t values = 0;    // YAML values, without `duration`
  std::int64_t decimals = 0;  // the decimal places of all times, in seconds
  std::int64_t numbers = 0;   // the sum of the counts, rates, broker ids and member numbers
  std::int64_t duration = 0;  // in nanoseconds; the maximum if the scenario has none
  std::int64_t times = 0;     // the sum of all times, in milliseconds

  friend auto operator<=>(const Complexity&, const Complexity&) = default;
};

/// `scenario` was read from `root`.
Complexity complexity_of(const Node& root, const Scenario& scenario);

/// Changes a copy of the tree for which the edit was made. The result may be invalid, or not simpler.
using TreeEdit = std::function<void(Node& root)>;

/// Lists the edits of one kind, the largest reduction first. `scenario` was read from `root`.
using ReductionPass = std::vector<TreeEdit> (*)(const Node& root, const Scenario& scenario);

/// The passes in the order in which they run. Those that shorten the later runs most come first.
std::span<const ReductionPass> reduction_passes();

/// Removes `count` timeline entries, starting at index `first`.
void remove_entries(Node& root, std::size_t first, std::size_t count);

}  // namespace kafkasim::sim
