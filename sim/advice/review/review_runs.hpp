// Adds runs to the table of a review. A row of the table is one design under one fault, with a run for each seed. A run
// with a fault is planned from baselines, which are the runs without a fault.
#pragma once

#include <cstddef>
#include <expected>
#include <optional>
#include <string>
#include <vector>

#include "sim/advice/review/review_table.hpp"

namespace kafkasim::sim {

/// Reads the designs, and runs nothing yet. Returns nothing if `diagnostics` gets an error. Throws OutputError if
/// the scenario has no traffic.
std::optional<Review> prepare_review(ReviewSource source, Diagnostics& diagnostics);

/// Loads one variant of the review's file with other overrides. Returns the first error if that design is invalid.
std::expected<Review, std::string> prepare_changed_review(const Review& original, const std::string& variant,
                                                          Overrides overrides);

/// Loads each fault under `review.faults`, without running it. Throws OutputError for an invalid one.
void check_own_faults(const Review& review);

/// Identifies a run in a review, whether it has been run or not.
struct WantedRun {
  Review* review = nullptr;
  std::size_t design = 0;  // in Review::designs
  RunId id;
};
/// Runs the wanted runs that DesignReview::runs lacks, in parallel, and adds them. The baselines that they need run
/// first. Each run has the scale of its row, and is repeated at full size if a model cannot decide it.
void run_wanted(const std::vector<WantedRun>& wanted, const JudgeHost& host);

/// The scenario of a finished run, with its fault and its seed, at full size.
Scenario scenario_of_run(const WantedRun& run);

/// The plan of a run whose baselines exist. Some faults are tried with several plans, such as a member's crash at
/// several steps of its work. The plan that is kept depends on the results, so such a run must itself exist.
FaultPlan plan_of_run(const WantedRun& wanted);

/// Runs the row of `only_fault` and the row without a fault. If `only_fault` is empty, all rows run. The default seeds
/// are 1 to Design::default_seed_count. If the host throws, the review keeps the finished rows.
void run_rows(Review& review, std::optional<SeedRange> seeds, const std::string& only_fault, const JudgeHost& host);

/// The name of the fault that `given` means: the name of a fault of any design, or the label of a fault under
/// `review.faults`. Throws OutputError for other texts.
std::string known_fault_name(const Review& review, const std::string& given);

}  // namespace kafkasim::sim
