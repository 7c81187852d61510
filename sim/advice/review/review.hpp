// `review` as a function: it tries the faults on each design, and can then search for changes that meet the goals.
#pragma once

#include <functional>
#include <optional>
#include <string>

#include "sim/advice/review/fix/review_fix.hpp"
#include "sim/advice/review/review_runs.hpp"
#include "sim/common/util/run_limits.hpp"

namespace kafkasim::sim {

struct ReviewChoice {
  std::optional<SeedRange> seeds{};  // the default is 1 to Design::seeds
  std::string fault{};               // run only this row and the one without a fault; empty means all
  bool searches_fix = false;         // the review must then have one design
};

struct ReviewOutcome {
  Review review;
  std::optional<ReviewFix> fix{};
  std::optional<RunStopped> stop{};  // set if the host has stopped the work; the review then has the finished rows
};

/// `pending` comes from prepare_review(). `rows_are_known` gets the finished table before the search, which can take
/// many times as long. Throws OutputError for an unknown fault, and for an own fault or goal that is invalid.
ReviewOutcome run_review(Review pending, const ReviewChoice& choice, const JudgeHost& host,
                         const std::function<void(const Review&)>& rows_are_known = {});

}  // namespace kafkasim::sim
