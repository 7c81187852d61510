#include "sim/advice/review/review_runs.hpp"

#include <algorithm>
#include <set>
#include <span>
#include <utility>

#include "core/base/stable_order.hpp"
#include "sim/advice/review/fault_plan.hpp"
#include "sim/advice/review/row_runner.hpp"
#include "sim/common/util/output_error.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/scenario/literals/hints.hpp"

namespace kafkasim::sim {
namespace {

DesignReview& reviewed_in(const WantedRun& wanted) { return wanted.review->designs[wanted.design]; }

// The baselines from the first seed of the run's cycle to its own. They must exist.
std::span<Baseline> cycle_until(const WantedRun& wanted) {
  DesignReview& reviewed = reviewed_in(wanted);
  const std::uint64_t length = reviewed.design.cycle, index = wanted.id.seed - 1;
  return std::span{reviewed.baselines.at(index / length)}.first(static_cast<std::size_t>(index % length) + 1);
}

RowRequest request_of(const WantedRun& wanted) {
  return {wanted.review->source, reviewed_in(wanted).design, wanted.id.fault, wanted.id.seed, wanted.review->is_trial};
}

// The target of a run depends on the earlier seeds of its cycle, so their baselines are needed too.
void run_baselines(const std::vector<WantedRun>& wanted, const JudgeHost& host) {
  std::vector<WantedRun> missing;
  std::set<const Baseline*> planned;
  for (const WantedRun& run : wanted) {
    DesignReview& reviewed = reviewed_in(run);
    const std::uint64_t length = reviewed.design.cycle, cycle = (run.id.seed - 1) / length;
    reviewed.baselines[cycle].resize(static_cast<std::size_t>(length));
    std::uint64_t seed = cycle * length + 1;
    for (const Baseline& baseline : cycle_until(run)) {
      if (!baseline.run.outcome.is_finished && planned.insert(&baseline).second)
        missing.push_back({run.review, run.design, {kRowWithoutFault, seed}});
      ++seed;
    }
  }
  host.for_each(missing.size(),
                [&](std::size_t i) { cycle_until(missing[i]).back() = run_baseline(request_of(missing[i]), host); });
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
  for (const DesignReview& reviewed : review.designs)
    for (std::size_t fault = 0; fault < reviewed.design.faults.size(); ++fault)
      if (reviewed.design.faults[fault].kind == ReviewFault::Kind::own)
        load_plan({review.source, reviewed.design, fault}, plan_draft(reviewed.design, reviewed.design.faults[fault]));
}

void run_wanted(const std::vector<WantedRun>& wanted, const JudgeHost& host) {
  run_baselines(wanted, host);
  std::vector<WantedRun> missing;
  for (const WantedRun& run : wanted) {
    DesignReview& reviewed = reviewed_in(run);
    if (!reviewed.runs.try_emplace(run.id).second) continue;
    if (run.id.has_fault())
      missing.push_back(run);
    else
      reviewed.runs[run.id] = judge_baseline(reviewed.design, cycle_until(run).back());
  }
  host.for_each(missing.size(), [&](std::size_t i) {
    const WantedRun& run = missing[i];
    reviewed_in(run).runs.at(run.id) = run_with_fault(request_of(run), cycle_until(run), host);
  });
}

Scenario scenario_of_run(const WantedRun& run) {
  Scenario scenario = load_plan(request_of(run), plan_of_run(run));
  scenario.seed = run.id.seed;
  return scenario;
}

FaultPlan plan_of_run(const WantedRun& wanted) {
  const DesignReview& reviewed = reviewed_in(wanted);
  if (const auto run = reviewed.runs.find(wanted.id); run != reviewed.runs.end()) return run->second.plan;
  return plan_without_trials(request_of(wanted), cycle_until(wanted));
}

// The runs have the order of the table, so that an interrupted review has whole rows.
void run_rows(Review& review, std::optional<SeedRange> seeds, const std::string& only, const JudgeHost& host) {
  const auto seeds_of = [&](const Design& design) { return seeds.value_or(SeedRange{1, design.seeds}); };
  std::vector<WantedRun> wanted;
  for (std::size_t i = 0; i < review.designs.size(); ++i) {
    const Design& design = review.designs[i].design;
    const auto [first, last] = seeds_of(design);
    INVARIANT(first > 0 && first <= last, "the seeds of a review are a range of positive numbers");
    for (std::size_t fault = 0; fault < design.faults.size(); ++fault)
      if (fault == kRowWithoutFault || only.empty() || design.faults[fault].name == only)
        for (std::uint64_t run = 0; run <= last - first; ++run) wanted.push_back({&review, i, {fault, first + run}});
  }
  stable_order(wanted, [](const WantedRun& a, const WantedRun& b) { return a.id.fault < b.id.fault; });
  const auto fill = [&] {
    for (DesignReview& reviewed : review.designs) reviewed.fill_rows(seeds_of(reviewed.design));
  };
  try {
    run_wanted(wanted, host);
  } catch (...) {
    fill();
    throw;
  }
  fill();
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
