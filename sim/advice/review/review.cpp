#include "sim/advice/review/review.hpp"

#include <algorithm>
#include <map>
#include <ranges>
#include <set>
#include <span>

#include <fmt/format.h>

#include "core/base/stable_order.hpp"
#include "sim/advice/review/fault_plan.hpp"
#include "sim/advice/review/row_runner.hpp"
#include "sim/common/util/output_error.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/scenario/literals/hints.hpp"
#include "sim/scenario/reader/fault_sets.hpp"

namespace kafkasim::sim {
namespace {

std::int64_t judged_amount(const ReviewGoal& goal, const ReviewedRun& run) {
  const FigureValue* value = judged_figure(goal, run.outcome.figures, run.harms);
  return value == nullptr ? 0 : value->amount;
}

std::size_t fault_index(const Design& design, const std::string& name) {
  return static_cast<std::size_t>(
      std::ranges::find_if(design.faults, [&](const ReviewFault& fault) { return fault.name == name; }) -
      design.faults.begin());
}

// Accepts the label of an own fault too.
std::string known_fault_name(const Review& review, const std::string& given) {
  const std::string name = name_of_label(given);
  std::vector<std::string> names;
  for (const DesignReview& reviewed : review.designs)
    for (const ReviewFault& fault : reviewed.design.faults)
      if (!std::ranges::contains(names, fault.name)) names.push_back(fault.name);
  if (std::ranges::contains(names, name)) return name;
  throw OutputError{"there is no fault " + in_quotes(given) + "; the faults are " + joined(names, ", ")};
}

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

// A run that needs trials must have been run.
FaultPlan plan_of_run(const WantedRun& wanted) {
  const DesignReview& reviewed = reviewed_in(wanted);
  if (const auto run = reviewed.runs.find(wanted.id); run != reviewed.runs.end()) return run->second.plan;
  return plan_without_trials(request_of(wanted), cycle_until(wanted));
}

RowVerdict combined_verdict(const std::vector<RowVerdict>& verdicts) {
  for (const RowVerdict verdict : {RowVerdict::failed, RowVerdict::pending, RowVerdict::not_tested})
    if (std::ranges::contains(verdicts, verdict)) return verdict;
  return RowVerdict::passed;
}

// Runs the row `only` and the one without a fault, or else all rows. Their order is that of the table, so that an
// interrupted review has whole rows.
void run_rows(Review& review, std::optional<SeedRange> seeds, const std::string& only, const JudgeHost& host) {
  const auto seeds_of = [&](const Design& design) { return seeds.value_or(SeedRange{1, design.seeds}); };
  std::vector<WantedRun> wanted;
  for (std::size_t i = 0; i < review.designs.size(); ++i) {
    const Design& design = review.designs[i].design;
    const auto [first, last] = seeds_of(design);
    INVARIANT(first > 0 && first <= last, "the seeds of a review are a range of positive numbers");
    for (std::size_t fault = 0; fault < design.faults.size(); ++fault)
      if (fault == 0 || only.empty() || design.faults[fault].name == only)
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

std::uint64_t worst_seed(const Review& review, const std::string& name) {
  const ReviewedRun* worst = nullptr;
  for (const DesignReview& reviewed : review.designs) {
    const std::size_t fault = fault_index(reviewed.design, name);
    const ReviewedRun* run = fault < reviewed.rows.size() ? reviewed.rows[fault].worst_run() : nullptr;
    if (run != nullptr && (worst == nullptr || is_worse_run(*run, *worst))) worst = run;
  }
  return worst == nullptr ? 1 : worst->outcome.seed;
}

}  // namespace

RowVerdict ReviewRow::verdict() const {
  if (!not_applicable.empty()) return RowVerdict::not_applicable;
  RowVerdict verdict = runs.empty() ? RowVerdict::pending : RowVerdict::passed;
  for (const ReviewedRun& run : runs) {
    if (!run.outcome.is_finished) return RowVerdict::pending;
    if (!run.outcome.failures.empty()) verdict = RowVerdict::failed;
  }
  return verdict == RowVerdict::passed && !untested().empty() ? RowVerdict::not_tested : verdict;
}

std::string ReviewRow::untested() const {
  std::set<std::string> spared;
  for (const ReviewedRun& run : runs) {
    if (!run.plan.untested.empty()) return run.plan.untested;
    spared.insert_range(run.plan.topics);
  }
  for (const ReviewedRun& run : runs)
    for (const std::string& topic : run.plan.affected_topics) spared.erase(topic);
  if (spared.empty()) return "";
  return fmt::format("no fault has affected {}; try --seeds {}", topics_phrase({std::from_range, spared}),
                     std::max<std::size_t>(runs.back().outcome.seed, runs.size() + spared.size()));
}

// An assumption of a run that passes says nothing about a row that fails.
std::string ReviewRow::assumption() const {
  const bool fails = verdict() == RowVerdict::failed;
  for (const ReviewedRun& run : runs)
    if (!run.plan.assumption.empty() && fails == !run.outcome.failures.empty()) return run.plan.assumption;
  return "";
}

const ReviewedRun* ReviewRow::worst_run() const {
  const ReviewedRun* worst = nullptr;
  for (const ReviewedRun& run : runs)
    if (run.was_run && (worst == nullptr || is_worse_run(run, *worst))) worst = &run;
  return worst;
}

void DesignReview::fill_rows(SeedRange seeds) {
  for (std::size_t fault = 0; fault < rows.size(); ++fault) {
    ReviewRow& row = rows[fault] = {};
    for (auto run = runs.lower_bound({fault, seeds.first}); run != runs.upper_bound({fault, seeds.second}); ++run) {
      row.runs.push_back(run->second);
      if (row.not_applicable.empty()) row.not_applicable = run->second.plan.not_applicable;
    }
    if (!row.not_applicable.empty() || row.runs.size() <= seeds.second - seeds.first) row.runs.clear();
  }
}

GoalRow DesignReview::goal_row(std::size_t goal) const {
  GoalRow row{design.goals[goal].label, std::vector<GoalCell>(rows.size())};
  for (std::size_t fault = 0; fault < rows.size(); ++fault) {
    if (rows[fault].verdict() < RowVerdict::passed) continue;
    GoalCell& cell = row.cells[fault];
    cell.is_checked = design.goals[goal].applies_to(design.faults[fault]) && rows[fault].untested().empty();
    // The cell has the value of the first failed run that it gets.
    std::vector<const ReviewedRun*> sorted;
    for (const ReviewedRun& run : rows[fault].runs) sorted.push_back(&run);
    stable_order(sorted, [&](const ReviewedRun* a, const ReviewedRun* b) {
      return judged_amount(design.goals[goal], *a) > judged_amount(design.goals[goal], *b);
    });
    for (const ReviewedRun* run : sorted) cell.add(run->outcome, goal);
    cell.is_checked = cell.is_checked || cell.failed_seeds > 0;
  }
  return row;
}

bool DesignReview::is_unchecked(std::size_t goal) const {
  for (std::size_t fault = 0; fault < rows.size(); ++fault)
    if (design.goals[goal].applies_to(design.faults[fault]) && rows[fault].verdict() != RowVerdict::not_applicable)
      return false;
  return design.goals[goal].kind != ReviewGoal::Kind::own_expectations;
}

RowVerdict DesignReview::verdict() const {
  std::vector<RowVerdict> verdicts;
  verdicts.reserve(rows.size());
  for (const ReviewRow& row : rows) verdicts.push_back(row.verdict());
  for (std::size_t goal = 0; goal < design.goals.size(); ++goal)
    if (is_unchecked(goal)) verdicts.push_back(RowVerdict::not_tested);
  return combined_verdict(verdicts);
}

RowVerdict Review::verdict() const {
  std::vector<RowVerdict> verdicts;
  verdicts.reserve(designs.size());
  for (const DesignReview& reviewed : designs) verdicts.push_back(reviewed.verdict());
  return combined_verdict(verdicts);
}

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
  std::vector<WantedRun> pieces;
  std::set<const Baseline*> planned;
  for (const WantedRun& run : wanted) {
    DesignReview& reviewed = reviewed_in(run);
    reviewed.baselines[(run.id.seed - 1) / reviewed.design.cycle].resize(
        static_cast<std::size_t>(reviewed.design.cycle));
    const std::span<Baseline> cycle = cycle_until(run);
    for (std::size_t i = 0; i < cycle.size(); ++i)
      if (!cycle[i].run.outcome.is_finished && planned.insert(&cycle[i]).second)
        pieces.push_back({run.review, run.design, {0, run.id.seed - (cycle.size() - 1 - i)}});
  }
  host.for_each(pieces.size(),
                [&](std::size_t i) { cycle_until(pieces[i]).back() = run_baseline(request_of(pieces[i]), host); });
  pieces.clear();
  for (const WantedRun& run : wanted) {
    DesignReview& reviewed = reviewed_in(run);
    if (!reviewed.runs.try_emplace(run.id).second) continue;
    if (run.id.fault == 0)
      reviewed.runs[run.id] = judge_baseline(reviewed.design, cycle_until(run).back());
    else
      pieces.push_back(run);
  }
  host.for_each(pieces.size(), [&](std::size_t i) {
    reviewed_in(pieces[i]).runs.at(pieces[i].id) = run_with_fault(request_of(pieces[i]), cycle_until(pieces[i]), host);
  });
}

Scenario scenario_of_run(const WantedRun& run) {
  Scenario scenario = load_plan(request_of(run), plan_of_run(run));
  scenario.seed = run.id.seed;
  return scenario;
}

void run_review(Review& review, const ReviewChoice& choice, const JudgeHost& host) {
  const std::string only = choice.fault.empty() ? "" : known_fault_name(review, choice.fault);
  check_own_faults(review);
  run_rows(review, choice.seeds, only, host);
}

ChosenFault choose_fault_run(Review review, const std::string& fault, std::optional<std::uint64_t> seed,
                             const JudgeHost& host) {
  const std::string name = known_fault_name(review, fault);
  if (seed == 0) throw OutputError{"--seed: the runs of a review have the seeds 1, 2, 3 and so on"};
  ReviewChoice choice;
  if (seed) choice.seeds = {*seed, *seed};
  bool runs_row = !seed;
  for (const DesignReview& reviewed : review.designs) {
    const Design& design = reviewed.design;
    // All designs get the same seed, so each one needs the baselines of the most seeds.
    if (!seed && (!choice.seeds || design.seeds > choice.seeds->second)) choice.seeds = {1, design.seeds};
    const std::size_t index = fault_index(design, name);
    runs_row = runs_row || (index < design.faults.size() && needs_trials(design.faults[index]));
  }
  run_rows(review, choice.seeds, runs_row ? name : std::string{kNoFault}, host);
  const std::uint64_t chosen = seed ? *seed : worst_seed(review, name);
  std::map<std::string, std::vector<std::string>> changes;
  for (std::size_t i = 0; i < review.designs.size(); ++i) {
    const Design& design = review.designs[i].design;
    const std::string& variant = design.scenario->variant;
    const std::size_t index = fault_index(design, name);
    const FaultPlan plan = index < design.faults.size() ? plan_of_run({&review, i, {index, chosen}})
                                                        : FaultPlan{.not_applicable = "it has no such fault"};
    if (plan.sets.empty())
      throw OutputError{fmt::format("--fault {} cannot run{}, because {}{}", name,
                                    variant.empty() ? "" : " in the variant " + variant, plan.not_applicable,
                                    plan.untested)};
    load_plan({review.source, design, index}, plan);
    changes[variant] = plan.sets;
  }
  return {fault_set(name, changes), chosen};
}

}  // namespace kafkasim::sim
