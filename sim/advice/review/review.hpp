// The command `review` as a function. It tries the faults on each design, which is one variant of the scenario, and can
// then search for changes that meet the goals.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>

#include "sim/advice/review/fix/review_fix.hpp"
#include "sim/advice/review/review_runs.hpp"
#include "sim/common/util/run_limits.hpp"

namespace kafkasim::sim {

struct ReviewChoice {
  std::optional<SeedRange> seeds{};     // the default is 1 to Design::default_seed_count
  std::string fault{};                  // run only this row and the one without a fault; empty means all
  bool searches_fix = false;            // search for changes that meet the goals; the review must have one design
  std::optional<std::int64_t> scale{};  // the highest factor of a scale model; by default the design decides
};

struct ReviewOutcome {
  Review review;
  std::optional<ReviewFix> fix{};
  std::optional<RunStopped> stop{};  // set if the host has stopped the work; the review then has the finished rows
};

/// Functions that a review calls before its long steps. Each one can be empty.
struct ReviewListener {
  std::function<void(const Review&)> scales_are_known{};  // before the rows
  std::function<void(const Review&)> rows_are_known{};    // before the search for a fix
};

/// `pending` comes from prepare_review(). Throws OutputError for an unknown fault, and for an invalid fault or goal
/// under the key `review`. A design that has baselines from an earlier call keeps them, and its scale.
ReviewOutcome run_review(Review pending, const ReviewChoice& choice, const JudgeHost& host,
                         const ReviewListener& listener = {});

}  // namespace kafkasim::sim
