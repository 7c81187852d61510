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
  Change change;      // with its shortest key
  Proposal proposal;  // has its risks; it is empty for a change that was only the prerequisite of another one
  ChangeNeed need;
};

/// The search has not tried all changes.
struct RunLimitReached {};
/// The search has taken a change back, because a row passes only without it.
struct ChangeLeftOut {
  Change change;  // with its shortest key
  std::size_t fault = 0, goal = 0;
  bool fails_goal = true;  // otherwise the row is not tested with it
};
/// The design has so many batches that the slow recoveries had fewer further seeds than usual.
struct FewerFurtherSeeds {
  std::uint64_t seeds = 0, usual = 0;
};
using SearchLimit = std::variant<RunLimitReached, ChangeLeftOut, FewerFurtherSeeds>;

struct ReviewFix {
  std::vector<FoundChange> changes{};
  SeedRange seeds{};                  // of the final review
  Review changed{};                   // that review; its source has all overrides of the changed design
  std::vector<SearchLimit> limits{};  // in the order in which the search has met them
};

}  // namespace kafkasim::sim
