// One variant of a scenario as the subject of a review: its faults, its goals, and its steady traffic.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "sim/advice/review/record_flow.hpp"
#include "sim/advice/review/review_goals.hpp"
#include "sim/advice/review/steady_traffic.hpp"
#include "sim/api/load.hpp"

namespace kafkasim::sim {

/// A scenario file that has been read without an error.
struct ReviewSource {
  std::string file, text;
  Overrides overrides;  // without a fault
  std::vector<ScenarioPtr> variants;
};

struct Design {
  ScenarioPtr scenario;  // as the user wrote it
  Node tree;             // that scenario with the variant's settings and its `expect`
  std::vector<ReviewFault> faults;
  std::vector<ReviewGoal> goals;
  SteadyTraffic traffic;
  WriterDepths writers;
  /// The changes that remove the scenario's own run, and give it that traffic in a running system.
  std::vector<Change> steady_changes;
  Instant begin{};  // the earliest time of a fault
  Instant end{};    // of the traffic without a fault
  /// The seeds form cycles of this length, beginning with 1. Each run of a cycle has another target and another time.
  std::uint64_t cycle = 3;
  std::uint64_t seeds = 3;  // the number of runs of a row by default; it is at most `cycle`

  /// The index of the goal that has the scenario's own expectations.
  std::size_t goal_of_expectations() const { return goals.size() - 1; }
};

/// The index of the row without a fault in Design::faults.
inline constexpr std::size_t kRowWithoutFault = 0;

/// In `last-copy`, each group that writes has a backlog of this length.
inline constexpr Duration kWriterBacklog = 2s;

/// Adds the errors of the key `review` to `diagnostics`.
Design read_design(const ReviewSource& source, const ScenarioPtr& variant, Diagnostics& diagnostics);

/// Throws OutputError if the scenario has nothing that a review can test.
void require_traffic(const Scenario& scenario);

}  // namespace kafkasim::sim
