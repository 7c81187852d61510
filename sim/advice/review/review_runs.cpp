#include "sim/advice/review/review_runs.hpp"

#include <algorithm>
#include <memory>
#include <set>
#include <span>
#include <utility>

#include "core/base/stable_order.hpp"
#include "sim/advice/review/fault_plan.hpp"
#include "sim/advice/review/plan_runner.hpp"
#include "sim/advice/review/row_runner.hpp"
#include "sim/advice/review/scale/full_size_repeats.hpp"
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

struct ScaledRun {
  WantedRun run;
  ScaleModel scale;
};

ScaledRun at_scale_of_row(const WantedRun& run) { return {run, design_review_of(run).scale.of_row(run.id.fault)}; }

// The baselines from the first seed of the run's cycle to the run's own seed. DesignReview::baselines must have the
// cycle.
std::span<Baseline> baselines_up_to(const ScaledRun& wanted) {
  const CyclePosition position = cycle_position_of(wanted.run);
  BaselineCycles& cycles = design_review_of(wanted.run).baselines.at(wanted.scale);
  return std::span{cycles.at(position.number)}.first(position.index + 1);
}

Baseline& baseline_of_seed(const ScaledRun& wanted) { return baselines_up_to(wanted).back(); }

RowRequest request_of(const ScaledRun& wanted) {
  const WantedRun& run = wanted.run;
  return {.source = run.review->source,
          .design = design_review_of(run).design,
          .fault = run.id.fault,
          .seed = run.id.seed,
          .is_trial = run.review->is_trial,
          .scale = wanted.scale};
}

// Adds empty baselines for the run's cycle, so that parallel runs can store theirs without changing a container.
void reserve_cycle(const ScaledRun& wanted) {
  DesignReview& reviewed = design_review_of(wanted.run);
  reviewed.baselines[wanted.scale][cycle_position_of(wanted.run).number].resize(
      static_cast<std::size_t>(reviewed.design.cycle_length));
}

// Runs the baselines that the wanted runs need and the review lacks. A run avoids the targets of the earlier seeds of
// its cycle, so the baselines of those seeds are needed too.
void run_baselines(const std::vector<ScaledRun>& wanted, const JudgeHost& host) {
  std::vector<ScaledRun> missing;
  std::set<const Baseline*> already_listed;
  for (const ScaledRun& with_fault : wanted) {
    reserve_cycle(with_fault);
    const std::size_t last_index = cycle_position_of(with_fault.run).index;
    const std::uint64_t first_seed = with_fault.run.id.seed - last_index;
    for (std::size_t index = 0; index <= last_index; ++index) {
      ScaledRun without_fault = with_fault;
      without_fault.run.id = {.fault = kRowWithoutFault, .seed = first_seed + index};
      const Baseline& baseline = baseline_of_seed(without_fault);
      if (baseline.run.outcome.is_finished || already_listed.contains(&baseline)) continue;
      already_listed.insert(&baseline);
      missing.push_back(std::move(without_fault));
    }
  }
  host.for_each(missing.size(),
                [&](std::size_t i) { baseline_of_seed(missing[i]) = run_baseline(request_of(missing[i]), host); });
}

// A model has no latency, and its lag without a fault is only a few records. The control has both.
ReviewedRun run_of_row_without_fault(const ScaledRun& wanted) {
  const DesignReview& reviewed = design_review_of(wanted.run);
  ReviewedRun run = judge_baseline(reviewed.design, baseline_of_seed(wanted));
  if (wanted.scale.is_full_size() || reviewed.scale.control_figures.empty()) return run;
  std::vector<FigureValue>& figures = run.outcome.figures;
  if (!run.fails_any_goal())
    std::erase_if(figures, [](const FigureValue& value) { return value.figure == Figure::peak_lag; });
  for (const FigureValue& value : reviewed.scale.control_figures)
    if (value.figure != Figure::peak_lag || !run.fails_any_goal()) figures.push_back(value);
  return run;
}

// Adds the runs to their reviews, or replaces them there.
void run_at_scales(const std::vector<ScaledRun>& wanted, const JudgeHost& host) {
  run_baselines(wanted, host);
  std::vector<const ScaledRun*> with_fault;
  for (const ScaledRun& scaled_run : wanted) {
    // The entry is added now, so that the parallel runs do not change the map.
    ReviewedRun& entry = design_review_of(scaled_run.run).runs[scaled_run.run.id];
    if (scaled_run.run.id.has_fault())
      with_fault.push_back(&scaled_run);
    else
      entry = run_of_row_without_fault(scaled_run);
  }
  host.for_each(with_fault.size(), [&](std::size_t i) {
    const ScaledRun& next = *with_fault[i];
    design_review_of(next.run).runs.at(next.run.id) = run_with_fault(request_of(next), baselines_up_to(next), host);
  });
}

// One run of each row that needs the full size. If that run fails, the others of its row may no longer need it.
std::vector<ScaledRun> next_repeats(const std::vector<WantedRun>& wanted) {
  std::vector<ScaledRun> repeats;
  std::set<std::pair<const DesignReview*, std::size_t>> rows;
  for (const WantedRun& run : wanted) {
    const DesignReview& reviewed = design_review_of(run);
    if (needs_full_size(reviewed, run.id) && rows.emplace(&reviewed, run.id.fault).second)
      repeats.push_back({run, ScaleModel{}});
  }
  return repeats;
}

// The row of a run that still needs the full size is pending.
void forget_undecided_runs(Review& review) {
  for (DesignReview& reviewed : review.designs) {
    std::vector<RunId> undecided;
    for (const auto& [id, run] : reviewed.runs)
      if (needs_full_size(reviewed, id)) undecided.push_back(id);
    for (const RunId id : undecided) reviewed.runs.erase(id);
  }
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

std::expected<Review, std::string> prepare_changed_review(const Review& original, const std::string& variant,
                                                          Overrides overrides) {
  const auto first_error_in = [](const std::vector<Diagnostic>& findings) {
    const auto error = std::ranges::find(findings, Diagnostic::Severity::error, &Diagnostic::severity);
    return std::unexpected{error == findings.end() ? "the file lacks the variant" : error->message};
  };
  ReviewSource source = original.source;
  source.overrides = std::move(overrides);
  source.variants.clear();
  Loaded loaded = load_scenario(source.file, source.text, {.overrides = source.overrides, .variants = {variant}});
  for (Scenario& scenario : loaded.scenarios)
    if (scenario.variant == variant) source.variants.push_back(std::make_shared<const Scenario>(std::move(scenario)));
  if (source.variants.empty()) return first_error_in(loaded.diagnostics);
  Diagnostics diagnostics;
  std::optional<Review> review = prepare_review(std::move(source), diagnostics);
  if (!review) return first_error_in(diagnostics.sorted());
  return *std::move(review);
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
  std::vector<ScaledRun> missing;
  std::set<std::pair<const DesignReview*, RunId>> already_listed;
  for (const WantedRun& run : wanted) {
    const DesignReview& reviewed = design_review_of(run);
    if (!reviewed.runs.contains(run.id) && already_listed.emplace(&reviewed, run.id).second)
      missing.push_back(at_scale_of_row(run));
  }
  run_at_scales(missing, host);
  for (auto repeats = next_repeats(wanted); !repeats.empty(); repeats = next_repeats(wanted))
    run_at_scales(repeats, host);
}

Scenario scenario_of_run(const WantedRun& run) {
  Scenario scenario = load_plan(request_of({run, ScaleModel{}}), plan_of_run(run));
  scenario.seed = run.id.seed;
  return scenario;
}

FaultPlan plan_of_run(const WantedRun& wanted) {
  const DesignReview& reviewed = design_review_of(wanted);
  if (const auto run = reviewed.runs.find(wanted.id); run != reviewed.runs.end()) return run->second.plan;
  const ScaledRun scaled_run = at_scale_of_row(wanted);
  return plan_from_baselines(request_of(scaled_run), baselines_up_to(scaled_run));
}

void run_rows(Review& review, std::optional<SeedRange> seeds, const std::string& only_fault, const JudgeHost& host) {
  const std::vector<WantedRun> wanted = runs_of_rows(review, seeds, only_fault);
  const auto fill_table = [&] {
    for (DesignReview& reviewed : review.designs) reviewed.fill_rows(seeds_or_default(seeds, reviewed.design));
  };
  try {
    run_wanted(wanted, host);
  } catch (...) {
    forget_undecided_runs(review);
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
