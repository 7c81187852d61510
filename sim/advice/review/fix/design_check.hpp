// Reviews a design of `review --fix`, also with seeds that have not guided the search.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <vector>

#include "sim/advice/review/fix/design_trials.hpp"
#include "sim/advice/review/fix/failure_list.hpp"
#include "sim/advice/review/fix/review_fix.hpp"

namespace kafkasim::sim {

/// Each check adds the failures that it finds to the list, but none that the search has given up.
class DesignCheck {
 public:
  /// `seeds` are those of the original review.
  DesignCheck(DesignTrials& trials, FailureList& failures, SeedRange seeds)
      : trials_{trials}, failures_{failures}, first_seeds_{seeds}, seeds_{seeds} {}

  /// Lists the failures of the original review.
  void check_original() { finds_failure({}, all_runs(first_seeds_)); }
  /// Returns whether all rows pass, with the original seeds and with new ones. It stops at the first stage that fails.
  bool confirms(const ChangeList& design);

  SeedRange first_seeds() const { return first_seeds_; }
  /// The seeds that all rows get.
  SeedRange seeds() const { return seeds_; }
  void extend_seeds_to(std::uint64_t seed) { seeds_.second = seed; }
  /// Set if the design has slow rows, and these have had fewer further seeds than usual. The design must be confirmed.
  std::optional<FewerFurtherSeeds> lack_of_seeds(const ChangeList& design);

 private:
  bool finds_failure(const ChangeList& design, const std::vector<RunId>& ids);
  std::vector<RunId> all_runs(SeedRange seeds) const;
  std::vector<RunId> runs_of_failed_rows(SeedRange seeds) const;
  std::vector<RunId> further_runs(const ChangeList& design);
  std::set<std::size_t> slow_rows(const ChangeList& design);
  std::uint64_t further_seeds() const;
  void add_new_seeds();

  DesignTrials& trials_;
  FailureList& failures_;
  SeedRange first_seeds_, seeds_;
};

}  // namespace kafkasim::sim
