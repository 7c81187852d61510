#include "sim/advice/review/chosen_fault.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "sim/advice/review/review_runs.hpp"
#include "sim/advice/review/row_runner.hpp"
#include "sim/common/util/output_error.hpp"

namespace kafkasim::sim {
namespace {

std::optional<std::size_t> fault_index(const Design& design, const std::string& name) {
  const auto fault = std::ranges::find(design.faults, name, &ReviewFault::name);
  if (fault == design.faults.end()) return std::nullopt;
  return static_cast<std::size_t>(fault - design.faults.begin());
}

// All designs get the same seed, so each one runs the most seeds that any has.
SeedRange seeds_of_all_designs(const Review& review) {
  std::uint64_t last = 1;
  for (const DesignReview& reviewed : review.designs) last = std::max(last, reviewed.design.seeds);
  return {1, last};
}

bool any_needs_trials(const Review& review, const std::string& name) {
  return std::ranges::any_of(review.designs, [&](const DesignReview& reviewed) {
    const std::optional<std::size_t> fault = fault_index(reviewed.design, name);
    return fault && needs_trials(reviewed.design.faults[*fault]);
  });
}

std::uint64_t worst_seed(const Review& review, const std::string& name) {
  const ReviewedRun* worst = nullptr;
  for (const DesignReview& reviewed : review.designs) {
    const std::optional<std::size_t> fault = fault_index(reviewed.design, name);
    const ReviewedRun* run = fault ? reviewed.rows[*fault].worst_run() : nullptr;
    if (run != nullptr && (worst == nullptr || is_worse_run(*run, *worst))) worst = run;
  }
  return worst == nullptr ? 1 : worst->outcome.seed;
}

// Throws OutputError if the design cannot have the fault, or is invalid with it.
std::vector<Change> changes_of_run(Review& review, std::size_t index, const std::string& name, std::uint64_t seed) {
  const Design& design = review.designs[index].design;
  const std::string& variant = design.scenario->variant;
  const std::optional<std::size_t> fault = fault_index(design, name);
  const FaultPlan plan =
      fault ? plan_of_run({&review, index, {*fault, seed}}) : FaultPlan{.not_applicable = "it has no such fault"};
  if (plan.changes.empty())
    throw OutputError{fmt::format("--fault {} cannot run{}, because {}{}", name,
                                  variant.empty() ? "" : " in the variant " + variant, plan.not_applicable,
                                  plan.untested)};
  load_plan({review.source, design, fault.value()}, plan);
  return plan.changes;
}

}  // namespace

ChosenFault choose_fault_run(Review review, const std::string& fault, std::optional<std::uint64_t> seed,
                             const JudgeHost& host) {
  const std::string name = known_fault_name(review, fault);
  if (seed == 0) throw OutputError{"--seed: the runs of a review have the seeds 1, 2, 3 and so on"};
  // With a given seed, the plan of most faults follows from the runs without a fault.
  const bool runs_row = !seed || any_needs_trials(review, name);
  run_rows(review, seed ? SeedRange{*seed, *seed} : seeds_of_all_designs(review),
           runs_row ? name : std::string{kNoFault}, host);
  ChosenFault chosen{{name}, seed ? *seed : worst_seed(review, name)};
  for (std::size_t i = 0; i < review.designs.size(); ++i)
    chosen.fault.changes[review.designs[i].design.scenario->variant] = changes_of_run(review, i, name, chosen.seed);
  return chosen;
}

}  // namespace kafkasim::sim
