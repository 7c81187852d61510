// The changed designs that `review --fix` tries, and their runs. Each run happens only once.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <vector>

#include "sim/advice/review/fix/fix_candidates.hpp"

namespace kafkasim::sim {

/// All that the search asks of the simulator. A test can replace both functions.
struct FixRunner {
  /// Adds the missing runs to their reviews, as run_wanted() does.
  std::function<void(const std::vector<WantedRun>&)> run;
  /// Lists the changes that may meet the goal in the failed run, as fix_candidates() does.
  std::function<FixCandidates(const WantedRun& failed, std::size_t goal)> candidates;
};
/// `host` must outlive the runner.
FixRunner simulating_runner(const JudgeHost& host);

/// A design, given as the changes that turn the original design into it. The changes are in order and have full paths.
/// The empty list is the original design.
using ChangeList = std::vector<Change>;
ChangeList all_but(ChangeList changes, const Change& removed);

/// How far a run is from meeting one goal.
struct Shortfall {
  /// The number of failed conditions, harms to records and late recoveries. It is 0 if the run meets the goal.
  std::int64_t violations = 0;
  /// The sum of their measured values. For the recovery goal, it includes all recovery times, even if the goal is met.
  std::int64_t amount = 0;
};

class DesignTrials {
 public:
  /// `original` has one design. The runs of the unchanged design are added to `original`.
  DesignTrials(Review& original, const FixRunner& runner) : original_{original}, runner_{runner} {}

  const DesignReview& original() const { return original_.designs.front(); }
  const Design& design() const { return original().design; }

  /// Loads the changed design on the first call. Returns null if the changes make the design invalid.
  Review* review_of(const ChangeList& changes);
  bool is_valid(const ChangeList& changes) { return review_of(changes) != nullptr; }
  /// Whether `change` overwrites the value of `earlier`. A map does not, because it is merged with the earlier value.
  bool replaces(const Change& change, const Change& earlier) const;

  /// Runs each valid design with each of these faults and seeds, in parallel.
  void run(const std::vector<ChangeList>& designs, const std::vector<RunId>& ids);
  /// The number of runs of all changed designs.
  std::size_t run_count() const;

  // The following functions require that run() has been called for the design and the id.
  const ReviewedRun& result(const ChangeList& changes, RunId id);
  /// If the changes prevent the test of a fault that the original review has tested, the run fails each goal.
  Shortfall shortfall(const ChangeList& changes, RunId id, std::size_t goal);
  bool fails(const ChangeList& changes, RunId id, std::size_t goal) {
    return shortfall(changes, id, goal).violations > 0;
  }
  FixCandidates candidates(const ChangeList& changes, RunId id, std::size_t goal);

 private:
  Overrides overrides_with(const ChangeList& changes) const;

  Review& original_;
  const FixRunner& runner_;
  std::map<ChangeList, std::optional<Review>> reviews_;  // an invalid design has no review
};

}  // namespace kafkasim::sim
