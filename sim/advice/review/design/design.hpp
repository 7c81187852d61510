// A design is one variant of a scenario as the subject of a review. The review runs the design under each fault, which
// gives one row of its table. The runs have steady traffic, which has no end and no short peaks.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "sim/advice/review/design/record_flow.hpp"
#include "sim/advice/review/design/review_goals.hpp"
#include "sim/advice/review/design/steady_traffic.hpp"
#include "sim/api/load.hpp"

namespace kafkasim::sim {

/// A scenario file that has been read without an error.
struct ReviewSource {
  std::string file, text;  // its path and its content
  Overrides overrides;     // those of the command line, without `--fault`
  std::vector<ScenarioPtr> variants;
  std::string only_fault{};  // if it is not empty, the designs have only this fault and the row without a fault
};

struct Design {
  ScenarioPtr scenario;  // as the user wrote it
  Node tree;             // the YAML of that scenario, with the variant's settings and its `expect`

  // The table:
  std::vector<ReviewFault> faults;  // one for each row
  std::vector<ReviewGoal> goals;    // the last one stands for the scenario's own `expect`
  std::string only_fault;           // see ReviewSource

  // The traffic:
  SteadyTraffic traffic;
  WriterDepths writers;  // the depth of a topic or a writing group is the number of groups that its output has passed
  /// These changes remove the scenario's timeline and expectations, and give it `traffic` and `start: running`.
  std::vector<Change> steady_changes;
  Instant begin{};  // the earliest time of a fault
  Instant end{};    // the end of the traffic in the run without a fault

  // The runs of a row:
  /// The seeds form cycles of this length: with 3, the seeds 1 to 3 are the first cycle, and 4 to 6 the second. The
  /// runs of one cycle apply the fault to different targets and at different times.
  std::uint64_t cycle_length = 3;
  std::uint64_t default_seed_count = 3;  // the number of runs of a row; it is at most `cycle_length`

  bool has_alerts() const;
  /// The index of the goal that has the scenario's own expectations.
  std::size_t goal_of_expectations() const { return goals.size() - 1; }
};

/// The index of the row without a fault in Design::faults.
inline constexpr std::size_t kRowWithoutFault = 0;

/// A fault with ReviewFault::backlog pauses each group that writes to a topic, so that the group has the input of this
/// much time waiting when the fault begins.
inline constexpr Duration kWriterBacklog = 2s;

/// Adds the errors of the key `review` to `diagnostics`.
Design read_design(const ReviewSource& source, const ScenarioPtr& variant, Diagnostics& diagnostics);

/// Throws OutputError if the scenario has nothing that a review can test.
void require_traffic(const Scenario& scenario);

}  // namespace kafkasim::sim
