// Reviews a design of `review --fix`, also with seeds that have not guided the search.
//
// A row is one fault of the review. The check uses three consecutive ranges of seeds:
// - The original seeds are those of the user's review, such as 1..3.
// - The new seeds, such as 4..6, show that the changes do not only fit the original seeds. All rows get them.
// - The further seeds, such as 7..26, are only for slow rows, whose recovery takes more than half of the allowed time.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <vector>

#include "sim/advice/review/fix/design_trials.hpp"
#include "sim/advice/review/fix/failure_list.hpp"
#include "sim/advice/review/fix/review_fix.hpp"

namespace kafkasim::sim {

/// Each check adds the failures that it finds to the FailureList, except for goals that the search has given up.
class DesignCheck {
 public:
  DesignCheck(DesignTrials& trials, FailureList& failures, SeedRange original_seeds)
      : trials_{trials}, failures_{failures}, original_seeds_{original_seeds}, last_seed_{original_seeds.second} {}

  /// Adds the failures of the original review.
  void check_original() { record_failures(ChangeList{}, all_runs(original_seeds_)); }
  /// Returns whether all rows pass with all their seeds. The check stops at the first stage that finds a failure.
  bool confirms(const ChangeList& design);

  SeedRange original_seeds() const { return original_seeds_; }
  /// The original seeds and the new seeds so far.
  SeedRange seeds_of_all_rows() const {
    const auto [first_original, last_original] = original_seeds_;
    return {first_original, last_seed_};
  }
  bool is_further_seed(std::uint64_t seed) const { return seed > last_seed_; }
  /// Gives all rows the seeds up to `last_seed`.
  void extend_seeds_to(std::uint64_t last_seed) { last_seed_ = last_seed; }
  /// Returns a value if the design has slow rows that got fewer further seeds than usual. The design must be confirmed.
  std::optional<FewerFurtherSeeds> lack_of_seeds(const ChangeList& design);

 private:
  bool record_failures(const ChangeList& design, const std::vector<RunId>& ids);
  std::vector<RunId> all_runs(SeedRange seeds) const;
  std::vector<RunId> runs_of_failed_rows(SeedRange seeds) const;
  std::vector<RunId> runs_with_further_seeds(const ChangeList& design);
  std::set<std::size_t> slow_rows(const ChangeList& design);
  std::uint64_t further_seed_count() const;
  void add_new_seeds();

  DesignTrials& trials_;
  FailureList& failures_;
  SeedRange original_seeds_;
  std::uint64_t last_seed_;  // the last seed that all rows get
};

}  // namespace kafkasim::sim
