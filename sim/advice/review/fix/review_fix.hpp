// The result of `review --fix` as data.
#pragma once

#include <cstddef>
#include <cstdint>
#include <variant>
#include <vector>

#include "sim/advice/fixes/proposal.hpp"
#include "sim/advice/review/review_table.hpp"

namespace kafkasim::sim {

/// A run that fails a goal without one of the changes, and meets it with all of them.
struct PreventedFailure {
  RunId run;
  std::size_t goal = 0;
  ReviewedRun without, with;
};
/// The design is invalid without the change.
struct NeededByAnotherChange {};
/// No run that has failed so far needs the change.
struct NoKnownNeed {};
using ChangeNeed = std::variant<NoKnownNeed, NeededByAnotherChange, PreventedFailure>;

struct FoundChange {
  Change change;      // with the shortest form of its key
  Proposal proposal;  // tells the risks; it is empty if the change was only the prerequisite of another change
  ChangeNeed need;
};

/// The search has used up its runs before it could try all candidates.
struct RunLimitReached {};
/// The search has taken a change back, because a row passes only without it.
struct ChangeLeftOut {
  Change change;  // with the shortest form of its key
  std::size_t fault = 0, goal = 0;
  bool fails_goal = true;  // false if the change prevents the test of the fault instead
};
/// The rows that recover slowly are checked with more seeds than the other rows. This design sends so many batches that
/// there were fewer of these further seeds than usual.
struct FewerFurtherSeeds {
  std::uint64_t seeds = 0, usual = 0;
};
/// A reason why the result may be incomplete.
using SearchLimit = std::variant<RunLimitReached, ChangeLeftOut, FewerFurtherSeeds>;

struct ReviewFix {
  std::vector<FoundChange> changes{};
  SeedRange seeds{};                  // of the final review
  Review changed{};                   // the final review; its source has all overrides of the changed design
  std::vector<SearchLimit> limits{};  // in the order in which they occurred
};

}  // namespace kafkasim::sim
