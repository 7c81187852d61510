// A rerun goes through these steps:
// 1. start() adds a job for it to the pool.
// 2. A thread of the pool calls execute(), which simulates the changed scenario or reuses a speculative result.
// 3. get_all() waits for the result, charges the search budget, and reads the symptom's metric from the result.
#include "sim/advice/reruns/reruns.hpp"

#include <algorithm>
#include <exception>
#include <set>
#include <utility>

#include "core/base/invariant.hpp"
#include "sim/advice/reruns/rerun_metric.hpp"
#include "sim/advice/symptoms/timeline_entries.hpp"

namespace kafkasim::sim {
namespace {

// Returns nothing if the scenario is invalid with the change.
std::optional<Scenario> scenario_of_rerun(const WhatIfPlan& plan, const Scenario& unchanged, const Rerun& rerun) {
  const bool must_reload_file = rerun.change || rerun.seed != plan.seed || rerun.target_shift > 0;
  if (must_reload_file) return load_rerun(plan, rerun);
  return *without_entries(unchanged, rerun.without);
}

std::set<std::size_t> blamed_entries(const Symptom& symptom) {
  return symptom.finding ? symptom.finding->entries : std::set<std::size_t>{};
}

// The time of the first fault that the finding blames. It is kNever if that fault waits for a state of the cluster or
// for another entry, because the fault then comes at another time in each rerun.
Instant first_fixed_fault(const Scenario& scenario, const Result& result, const Symptom& symptom) {
  if (!symptom.finding) return kNever;
  Instant first = kNever;
  bool has_fixed_time = false;
  for (const std::size_t entry : symptom.finding->entries)
    if (const Instant at = result.timeline.at(entry).at.value_or(kNever); at < first) {
      first = at;
      has_fixed_time = scenario.timeline[entry].when.kind == When::Kind::at;
    }
  return has_fixed_time ? first : kNever;
}

}  // namespace

Reruns::Reruns(WhatIfPlan initial_plan, std::shared_ptr<const Scenario> unchanged, const Result& original,
               Symptom asked)
    : plan{std::move(initial_plan)},
      scenario{std::move(unchanged)},
      before{&original},
      symptom{std::move(asked)},
      possible_metrics_{possible_metrics(*scenario, original, symptom)},
      pool_{plan.jobs} {
  symptom.metric = {};  // until choose_metric() sets it
  if (!possible_metrics_.empty()) symptom.first_fault = first_fixed_fault(*scenario, original, symptom);
}

Reruns::~Reruns() {
  stop();
  if (speculative_) speculative_->stop();
}

void Reruns::stop() {
  is_stopped_ = true;
  pool_.stop();
}

std::vector<const WhatIfRun*> Reruns::get_all(const std::vector<Rerun>& reruns) {
  for (const Rerun& rerun : reruns) start(rerun, budget_of(rerun), TaskPool::Urgency::needed);
  std::vector<const WhatIfRun*> results;
  for (const Rerun& rerun : reruns) {
    StartedRerun& started = wait_for(rerun);
    if (started.run) {
      charge_search_budget(started);
      read_metric(*started.run, symptom);
    }
    results.push_back(started.run ? &*started.run : nullptr);
  }
  return results;
}

void Reruns::prefetch(const std::vector<Rerun>& reruns) {
  const bool has_spare_thread = plan.jobs > 1;
  const bool is_measurable = !possible_metrics_.empty() || symptom.expectation;
  if (!has_spare_thread || !is_measurable) return;
  for (const Rerun& rerun : reruns) start(rerun, budget_of(rerun), TaskPool::Urgency::prefetched);
}

// This function does not use get(), because the search budget neither limits this rerun nor is charged for it here.
// The caller of limit_search() has already counted the rerun as work that is done.
void Reruns::choose_metric() {
  if (possible_metrics_.empty()) return;
  const Rerun rerun = without_change();
  start(rerun, budget_for(*before), TaskPool::Urgency::needed);
  WhatIfRun& unchanged = *wait_for(rerun).run;
  read_metric(unchanged, symptom);
  if (!unchanged.unfinished) choose_best_metric(possible_metrics_, unchanged, *before, symptom);
}

RunBudget Reruns::budget_of(const Rerun& rerun) const {
  RunBudget budget = budget_for(*before);
  const bool is_longer_run = rerun.duration > Duration{};
  if (is_longer_run) {
    // The duration was chosen for the expected events. The margin lets the change itself add events.
    constexpr std::uint64_t kMarginFactor = 2;
    const std::uint64_t expected_events = std::max(kEventsOfLongerRun, kLeastFactorOfLongerRun * before->events);
    budget.events = kMarginFactor * expected_events;
  } else if (plan.budget != nullptr) {
    // A change that multiplies the events must not use up the search budget, which the other changes need too.
    constexpr std::uint64_t kMostTimesOriginalEvents = 3;
    constexpr std::uint64_t kEventsAlwaysAffordable = 2'000'000;
    const std::uint64_t share_of_search = std::max(kEventsAlwaysAffordable, kMostTimesOriginalEvents * before->events);
    budget.events = std::min(budget.events, share_of_search);
  }
  return budget;
}

void Reruns::start(const Rerun& rerun, const RunBudget& budget, TaskPool::Urgency urgency) {
  if (started_.contains(rerun)) {
    if (urgency == TaskPool::Urgency::needed) pool_.hurry(started_.at(rerun).task);
    return;
  }
  Job job{.rerun = rerun, .budget = budget, .plan = plan, .unchanged = scenario, .symptom = symptom};
  job.budget.is_cancelled = &is_stopped_;
  job.symptom.metric = {};  // the run measures all possible metrics, and get_all() reads the chosen one
  StartedRerun& started = started_[rerun];
  started.event_limit = budget.events;
  started.task = pool_.add([this, &started, job] { started.run = execute(job); }, urgency);
}

std::optional<WhatIfRun> Reruns::execute(const Job& job) const {
  if (speculative_) {
    // The speculative rerun had another budget, so its result counts only if it also fits the budget of this job.
    const WhatIfRun* const reusable = speculative_->wait_for_speculative_result(job.rerun);
    if (reusable != nullptr && reusable->result.events < job.budget.events) return *reusable;
  }
  std::optional<Scenario> changed = scenario_of_rerun(job.plan, *job.unchanged, job.rerun);
  if (!changed) return std::nullopt;
  for (const RerunMetric& metric : possible_metrics_) changed->show.push_back(show_line_of(metric));
  return job.plan.run(std::move(*changed), job.symptom, job.budget);
}

Reruns::StartedRerun& Reruns::wait_for(const Rerun& rerun) {
  StartedRerun& started = started_.at(rerun);
  do {
    if (plan.show_progress) plan.show_progress();
  } while (!pool_.wait(started.task));
  if (started.task->error) std::rethrow_exception(started.task->error);
  return started;
}

// Each rerun is charged once. An unfinished rerun may have no result, so it is charged its whole event limit.
void Reruns::charge_search_budget(StartedRerun& started) {
  if (plan.budget == nullptr || started.is_charged) return;
  started.is_charged = true;
  const WhatIfRun& run = *started.run;
  plan.budget->spent += run.unfinished ? static_cast<std::int64_t>(started.event_limit) : work_of(run.result);
}

void Reruns::adopt(std::unique_ptr<Reruns> speculative) {
  INVARIANT(started_.empty(), "no thread reads the speculative reruns yet");
  if (speculative && measures_same_as(*speculative)) speculative_ = std::move(speculative);
}

// The result of a rerun depends on only these three properties of the symptom.
bool Reruns::measures_same_as(const Reruns& other) const {
  const bool has_same_metrics = std::ranges::equal(other.possible_metrics_, possible_metrics_, {},
                                                   &RerunMetric::expression, &RerunMetric::expression);
  return has_same_metrics && other.symptom.first_fault == symptom.first_fault &&
         blamed_entries(other.symptom) == blamed_entries(symptom);
}

// An adopted object starts no more reruns, so any thread may read its `started_` without a lock.
const WhatIfRun* Reruns::wait_for_speculative_result(const Rerun& rerun) {
  if (!started_.contains(rerun)) return nullptr;
  const StartedRerun& started = started_.at(rerun);
  while (!pool_.wait(started.task))
    if (is_stopped_) return nullptr;
  return started.run && !started.run->unfinished ? &*started.run : nullptr;
}

}  // namespace kafkasim::sim
