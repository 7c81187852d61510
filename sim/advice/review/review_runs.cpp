#include "sim/advice/review/review_runs.hpp"

#include <algorithm>
#include <set>
#include <span>
#include <utility>

#include "core/base/stable_order.hpp"
#include "sim/advice/review/fault_plan.hpp"
#include "sim/advice/review/plan_runner.hpp"
#include "sim/advice/review/row_runner.hpp"
#include "sim/common/util/output_error.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/scenario/literals/hints.hpp"

namespace kafkasim::sim {
namespace {

DesignReview& design_review_of(const WantedRun& wanted) { return wanted.review->designs[wanted.design]; }

// The seeds form cycles of Design::cycle_length seeds. With cycles of 3, the seeds 4, 5 and 6 form the cycle with the
// number 1, and have the indices 0, 1 and 2.
struct CyclePosition {
  std::uint64_t number = 0;
  std::size_t index = 0;
};

CyclePosition cycle_position_of(const WantedRun& wanted) {
  const std::uint64_t length = design_review_of(wanted).design.cycle_length;
  const std::uint64_t earlier_seeds = wanted.id.seed - 1;
  return {.number = earlier_seeds / length, .index = static_cast<std::size_t>(earlier_seeds % length)};
}

// The baselines from the first seed of the run's cycle to the run's own seed. DesignReview::baselines must have the
// cycle.
std::span<Baseline> baselines_up_to(const WantedRun& wanted) {
  const CyclePosition position = cycle_position_of(wanted);
  return std::span{design_review_of(wanted).baselines.at(position.number)}.first(position.index + 1);
}

Baseline& baseline_of_seed(const WantedRun& wanted) { return baselines_up_to(wanted).back(); }

RowRequest request_of(const WantedRun& wanted) {
  return {.source = wanted.review->source,
          .design = design_review_of(wanted).design,
          .fault = wanted.id.fault,
          .seed = wanted.id.seed,
          .is_trial = wanted.review->is_trial};
}

// Adds empty baselines for the run's cycle, so that parallel runs can store theirs without changing a container.
void reserve_cycle(const WantedRun& wanted) {
  DesignReview& reviewed = design_review_of(wanted);
  reviewed.baselines[cycle_position_of(wanted).number].resize(static_cast<std::size_t>(reviewed.design.cycle_length));
}

// Runs the baselines that the wanted runs need and the review lacks. A run avoids the targets of the earlier seeds of
// its cycle, so the baselines of those seeds are needed too.
void run_baselines(const std::vector<WantedRun>& wanted, const JudgeHost& host) {
  std::vector<WantedRun> missing;
  std::set<const Baseline*> already_listed;
  for (const WantedRun& run : wanted) {
    reserve_cycle(run);
    const std::size_t last_index = cycle_position_of(run).index;
    const std::uint64_t first_seed = run.id.seed - last_index;
    for (std::size_t index = 0; index <= last_index; ++index) {
      const WantedRun without_fault{
          .review = run.review, .design = run.design, .id = {.fault = kRowWithoutFault, .seed = first_seed + index}};
      const Baseline& baseline = baseline_of_seed(without_fault);
      if (baseline.run.outcome.is_finished || already_listed.contains(&baseline)) continue;
      already_listed.insert(&baseline);
      missing.push_back(without_fault);
    }
  }
  host.for_each(missing.size(),
                [&](std::size_t i) { baseline_of_seed(missing[i]) = run_baseline(request_of(missing[i]), host); });
}

SeedRange seeds_or_default(std::optional<SeedRange> seeds, const Design& design) {
  return seeds.value_or(SeedRange{1, design.default_seed_count});
}

// The runs have the order of the table's rows, so that an interrupted review has whole rows.
std::vector<WantedRun> runs_of_rows(Review& review, std::optional<SeedRange> seeds, const std::string& only_fault) {
  std::vector<WantedRun> wanted;
  for (std::size_t i = 0; i < review.designs.size(); ++i) {
    const Design& design = review.designs[i].design;
    const auto [first, last] = seeds_or_default(seeds, design);
    INVARIANT(first > 0 && first <= last, "the seeds of a review are a range of positive numbers");
    for (std::size_t fault = 0; fault < design.faults.size(); ++fault) {
      const bool is_selected = only_fault.empty() || design.faults[fault].name == only_fault;
      if (!is_selected && fault != kRowWithoutFault) continue;
      for (std::uint64_t offset = 0; offset <= last - first; ++offset)
        wanted.push_back({.review = &review, .design = i, .id = {.fault = fault, .seed = first + offset}});
    }
  }
  stable_order(wanted, [](const WantedRun& a, const WantedRun& b) { return a.id.fault < b.id.fault; });
  return wanted;
}

}  // namespace

std::optional<Review> prepare_review(ReviewSource source, Diagnostics& diagnostics) {
  Review review{std::move(source)};
  diagnostics.add_source(review.source.file, review.source.text);
  for (const ScenarioPtr& variant : review.source.variants) {
    require_traffic(*variant);
    DesignReview& added = review.designs.emplace_back(DesignReview{read_design(review.source, variant, diagnostics)});
    added.rows.resize(added.design.faults.size());
  }
  if (diagnostics.has_errors()) return std::nullopt;
  return review;
}

void check_own_faults(const Review& review) {
  for (const DesignReview& reviewed : review.designs) {
    const Design& design = reviewed.design;
    for (std::size_t fault = 0; fault < design.faults.size(); ++fault) {
      if (design.faults[fault].kind != ReviewFault::Kind::own) continue;
      load_plan({.source = review.source, .design = design, .fault = fault}, plan_draft(design, design.faults[fault]));
    }
  }
}

void run_wanted(const std::vector<WantedRun>& wanted, const JudgeHost& host) {
  run_baselines(wanted, host);
  std::vector<WantedRun> missing;
  for (const WantedRun& run : wanted) {
    DesignReview& reviewed = design_review_of(run);
    if (reviewed.runs.contains(run.id)) continue;
    // The entry is added now, so that the parallel runs do not change the map.
    ReviewedRun& entry = reviewed.runs[run.id];
    if (run.id.has_fault())
      missing.push_back(run);
    else
      entry = judge_baseline(reviewed.design, baseline_of_seed(run));
  }
  host.for_each(missing.size(), [&](std::size_t i) {
    const WantedRun& run = missing[i];
    design_review_of(run).runs.at(run.id) = run_with_fault(request_of(run), baselines_up_to(run), host);
  });
}

Scenario scenario_of_run(const WantedRun& run) {
  Scenario scenario = load_plan(request_of(run), plan_of_run(run));
  scenario.seed = run.id.seed;
  return scenario;
}

FaultPlan plan_of_run(const WantedRun& wanted) {
  const DesignReview& reviewed = design_review_of(wanted);
  if (const auto run = reviewed.runs.find(wanted.id); run != reviewed.runs.end()) return run->second.plan;
  return plan_from_baselines(request_of(wanted), baselines_up_to(wanted));
}

void run_rows(Review& review, std::optional<SeedRange> seeds, const std::string& only_fault, const JudgeHost& host) {
  const std::vector<WantedRun> wanted = runs_of_rows(review, seeds, only_fault);
  const auto fill_table = [&] {
    for (DesignReview& reviewed : review.designs) reviewed.fill_rows(seeds_or_default(seeds, reviewed.design));
  };
  try {
    run_wanted(wanted, host);
  } catch (...) {
    fill_table();
    throw;
  }
  fill_table();
}

std::string known_fault_name(const Review& review, const std::string& given) {
  const std::string name = name_of_label(given);
  std::vector<std::string> names;
  for (const DesignReview& reviewed : review.designs)
    for (const ReviewFault& fault : reviewed.design.faults)
      if (!std::ranges::contains(names, fault.name)) names.push_back(fault.name);
  if (std::ranges::contains(names, name)) return name;
  throw OutputError{"there is no fault " + in_quotes(given) + "; the faults are " + joined(names, ", ")};
}

}  // namespace kafkasim::sim
