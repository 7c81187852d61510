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

/// All that the search asks of the simulator. A test can script both functions.
struct FixRunner {
  /// Has the contract of run_wanted().
  std::function<void(const std::vector<WantedRun>&)> run;
  /// Has the contract of fix_candidates().
  std::function<FixCandidates(const WantedRun& failed, std::size_t goal)> candidates;
};
/// `host` must outlive it.
FixRunner simulating_runner(const JudgeHost& host);

/// A design, as the changes of the original one in their order. They have full paths.
using ChangeList = std::vector<Change>;
ChangeList all_but(ChangeList changes, const Change& removed);

/// How far a run is from one goal.
struct Shortfall {
  std::int64_t count = 0;   // of the conditions and the clients' figures that fail; 0 if the goal holds
  std::int64_t amount = 0;  // their sum; that of the recovery times is also known if the goal holds
};

class DesignTrials {
 public:
  /// `original` has one design. It also gets the runs without a change.
  DesignTrials(Review& original, const FixRunner& runner) : original_{original}, runner_{runner} {}

  const DesignReview& original() const { return original_.designs.front(); }
  const Design& design() const { return original().design; }

  /// It is null if the design is invalid with these changes.
  Review* review_of(const ChangeList& changes);
  bool is_valid(const ChangeList& changes) { return review_of(changes) != nullptr; }
  /// Whether `change` leaves nothing of the earlier one. A map is merged with the earlier value instead.
  bool replaces(const Change& change, const Change& earlier) const;

  /// Runs each valid design with each of these rows and seeds, side by side.
  void run(const std::vector<ChangeList>& designs, const std::vector<RunId>& ids);
  /// The number of runs of all changed designs.
  std::size_t run_count() const;

  // These need a run that has happened.
  const ReviewedRun& result(const ChangeList& changes, RunId id);
  /// A change that keeps a run from being a test meets no goal in it.
  Shortfall shortfall(const ChangeList& changes, RunId id, std::size_t goal);
  bool fails(const ChangeList& changes, RunId id, std::size_t goal) { return shortfall(changes, id, goal).count > 0; }
  FixCandidates candidates(const ChangeList& changes, RunId id, std::size_t goal);

 private:
  Overrides overrides_with(const ChangeList& changes) const;

  Review& original_;
  const FixRunner& runner_;
  std::map<ChangeList, std::optional<Review>> reviews_;
};

}  // namespace kafkasim::sim
