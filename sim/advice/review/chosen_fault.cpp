#include "sim/advice/review/chosen_fault.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "sim/advice/review/plan_runner.hpp"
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

// The chosen seed applies to all designs, so each design runs as many seeds as the design with the most.
SeedRange seeds_of_all_designs(const Review& review) {
  std::uint64_t last = 1;
  for (const DesignReview& reviewed : review.designs) last = std::max(last, reviewed.design.default_seed_count);
  return {1, last};
}

// Whether the plan of the fault depends on the results of runs with that fault, in any design.
bool any_runs_several_plans(const Review& review, const std::string& name) {
  return std::ranges::any_of(review.designs, [&](const DesignReview& reviewed) {
    const std::optional<std::size_t> fault = fault_index(reviewed.design, name);
    return fault && runs_several_plans(reviewed.design.faults[*fault]);
  });
}

// The seed of the row's worst run in all designs. It is 1 if the row has no run.
std::uint64_t worst_seed(const Review& review, const std::string& name) {
  const ReviewedRun* worst = nullptr;
  for (const DesignReview& reviewed : review.designs) {
    const std::optional<std::size_t> fault = fault_index(reviewed.design, name);
    const ReviewedRun* run = fault ? reviewed.rows[*fault].worst_run() : nullptr;
    if (run != nullptr && (worst == nullptr || is_worse_run(*run, *worst))) worst = run;
  }
  return worst == nullptr ? 1 : worst->outcome.seed;
}

[[noreturn]] void throw_fault_cannot_run(const std::string& name, const Design& design, const std::string& reason) {
  const std::string& variant = design.scenario->variant;
  const std::string in_variant = variant.empty() ? "" : " in the variant " + variant;
  throw OutputError{fmt::format("--fault {} cannot run{}, because {}", name, in_variant, reason)};
}

// Throws OutputError if the design cannot have the fault, or is invalid with it.
std::vector<Change> changes_of_run(Review& review, std::size_t design_index, const std::string& name,
                                   std::uint64_t seed) {
  const Design& design = review.designs[design_index].design;
  const std::optional<std::size_t> fault = fault_index(design, name);
  if (!fault) throw_fault_cannot_run(name, design, "it has no such fault");
  const FaultPlan plan =
      plan_of_run({.review = &review, .design = design_index, .id = {.fault = *fault, .seed = seed}});
  if (plan.changes.empty()) {
    const std::string reason = plan.not_applicable + plan.untested;  // only one of the two texts is set
    throw_fault_cannot_run(name, design, reason);
  }
  // The scenario is loaded only to find its errors.
  load_plan({.source = review.source, .design = design, .fault = *fault}, plan);
  return plan.changes;
}

}  // namespace

ChosenFault choose_fault_run(Review review, const std::string& fault, std::optional<std::uint64_t> seed,
                             const JudgeHost& host) {
  const std::string name = known_fault_name(review, fault);
  if (seed == 0) throw OutputError{"--seed: the runs of a review have the seeds 1, 2, 3 and so on"};
  // With a given seed, the plan of most faults follows from the runs without a fault, so only those are needed.
  const bool needs_runs_with_fault = !seed || any_runs_several_plans(review, name);
  const std::string row_to_run = needs_runs_with_fault ? name : std::string{kNoFault};
  const SeedRange seeds = seed ? SeedRange{*seed, *seed} : seeds_of_all_designs(review);
  run_rows(review, seeds, row_to_run, host);

  ChosenFault chosen{.fault = {.name = name}, .seed = seed ? *seed : worst_seed(review, name)};
  for (std::size_t i = 0; i < review.designs.size(); ++i) {
    const std::string& variant = review.designs[i].design.scenario->variant;
    chosen.fault.changes[variant] = changes_of_run(review, i, name, chosen.seed);
  }
  return chosen;
}

}  // namespace kafkasim::sim
