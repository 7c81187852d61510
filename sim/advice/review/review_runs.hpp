// Adds runs to the table of a review.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "sim/advice/review/review_table.hpp"

namespace kafkasim::sim {

/// Reads the designs, whose rows are all pending. Returns nothing if `diagnostics` gets an error. Throws OutputError if
/// the scenario has no traffic.
std::optional<Review> prepare_review(ReviewSource source, Diagnostics& diagnostics);

/// Loads each own fault without a run. Throws OutputError for an invalid one.
void check_own_faults(const Review& review);

struct WantedRun {
  Review* review = nullptr;
  std::size_t design = 0;
  RunId id;
};
/// Adds the missing ones to DesignReview::runs, side by side. It first runs the baselines that they need.
void run_wanted(const std::vector<WantedRun>& wanted, const JudgeHost& host);

/// The scenario of a run that was run.
Scenario scenario_of_run(const WantedRun& run);

/// The plan of a run whose baselines exist. If trials decide its plan, the run itself must exist.
FaultPlan plan_of_run(const WantedRun& wanted);

/// Runs the row with the name `only` and the one without a fault, or all rows if it is empty. The default seeds are 1
/// to Design::seeds. If the host throws, the review keeps the finished rows.
void run_rows(Review& review, std::optional<SeedRange> seeds, const std::string& only, const JudgeHost& host);

/// The name of a fault of any design. It also accepts the label of an own fault. Throws OutputError for other texts.
std::string known_fault_name(const Review& review, const std::string& given);

}  // namespace kafkasim::sim
