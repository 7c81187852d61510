// Reduces a failing run to a small scenario that fails the same way.
//
// The search applies the passes of reductions.hpp until none of their edits is accepted. It accepts a candidate that is
// valid, is simpler, and has the same failure (failure.hpp). Candidates run in parallel, but the first accepted one in
// the order of the edits is taken, so the result does not depend on the number of threads.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "sim/api/load.hpp"
#include "sim/common/util/run_limits.hpp"
#include "sim/experiments/shrink/failure.hpp"
#include "sim/experiments/shrink/reductions.hpp"

namespace kafkasim::sim {

struct ShrinkPlan {
  ScenarioPtr scenario;      // one variant, with its seed
  std::string text;          // of the scenario's file
  Overrides overrides;       // with which it was read
  std::string expectation;   // as for select_expectation()
  std::size_t max_runs = 0;  // the budget of the search; the checks of its result are not counted
  std::size_t jobs = 1;
  /// The calling thread calls this a few times a second, with the runs so far and the size of the best scenario.
  std::function<void(std::size_t, const Complexity&)> progress;
};

/// The result of a search, and the facts that runs have shown about it.
struct ShrunkScenario {
  /// The outcome of a run without one timeline entry. The entry that contains the expectation is not removed.
  enum class Removal : std::uint8_t { passes, fails, fails_differently, invalid, unfinished, is_expectation };
  static constexpr std::size_t kOtherSeeds = 20;

  Node root;
  Failure failure;           // of the scenario in `root`
  Complexity before, after;  // `before` is the size of the original file
  std::size_t runs = 0;
  bool complete = false;                       // no edit is accepted any more
  StopReason stop = StopReason::none;          // Ctrl-C or the timeout ended the work early
  std::vector<Removal> removals;               // by entry; empty if they were not tested
  std::optional<std::size_t> failing_seeds{};  // among the next kOtherSeeds seeds; none if they were not tested
  std::size_t differing_seeds = 0;             // those of them that have another cause, or do not need the faults
};

/// Returns nothing if the run does not fail. Throws OutputError if the failure cannot be reduced, and RunStopped if a
/// limit stops the work before a failing scenario is known.
std::optional<ShrunkScenario> shrink(const ShrinkPlan& plan);

/// The scenario as a file, with comments on its origin and on the checks. shrunk_file.cpp defines this function.
std::string shrunk_file(const ShrinkPlan& plan, const ShrunkScenario& shrunk);

}  // namespace kafkasim::sim
