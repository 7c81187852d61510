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

// Returns nothing if the scenario is invalid with the change. A rerun without one needs no new load.
std::optional<Scenario> scenario_of_rerun(const WhatIfPlan& plan, const Scenario& unchanged, const Rerun& rerun) {
  if (rerun.change || rerun.seed != plan.seed || rerun.target_shift > 0) return load_rerun(plan, rerun);
  return *without_entries(unchanged, rerun.without);
}

std::set<std::size_t> blamed_entries(const Symptom& symptom) {
  return symptom.finding ? symptom.finding->entries : std::set<std::size_t>{};
}

}  // namespace

Reruns::Reruns(WhatIfPlan effort, std::shared_ptr<const Scenario> unchanged, const Result& run, Symptom asked)
    : plan{std::move(effort)},
      scenario{std::move(unchanged)},
      before{&run},
      symptom{std::move(asked)},
      metrics_{possible_metrics(*scenario, run, symptom)},
      pool_{plan.jobs} {
  symptom.metric = {};
  if (!metrics_.empty()) symptom.first_fault = first_fixed_fault(*scenario, run, symptom);
}

Reruns::~Reruns() {
  stop();
  if (guess_) guess_->stop();
}

void Reruns::stop() {
  is_stopped_ = true;
  pool_.stop();
}

std::vector<const WhatIfRun*> Reruns::get_all(const std::vector<Rerun>& reruns) {
  for (const Rerun& rerun : reruns) start(rerun, TaskPool::Urgency::needed);
  std::vector<const WhatIfRun*> results;
  for (const Rerun& rerun : reruns) {
    StartedRerun& started = started_.at(rerun);
    do {
      if (plan.show_progress) plan.show_progress();
    } while (!pool_.wait(started.task));
    if (started.task->error) std::rethrow_exception(started.task->error);
    results.push_back(started.run ? &*started.run : nullptr);
    if (!started.run) continue;
    if (plan.budget != nullptr && !std::exchange(started.is_paid, true))
      plan.budget->spent +=
          started.run->unfinished ? static_cast<std::int64_t>(started.most_events) : work_of(started.run->result);
    read_metric(*started.run, symptom);
  }
  return results;
}

void Reruns::expect(const std::vector<Rerun>& reruns) {
  const bool has_measure = !metrics_.empty() || symptom.expectation;
  if (plan.jobs < 2 || !has_measure) return;
  for (const Rerun& rerun : reruns) start(rerun, TaskPool::Urgency::expected);
}

void Reruns::choose_metric() {
  if (metrics_.empty()) return;
  SearchBudget* const budget = std::exchange(plan.budget, nullptr);  // limit_search() has counted this rerun
  const WhatIfRun& unchanged = *get(without_change());
  plan.budget = budget;
  if (!unchanged.unfinished) choose_best_metric(metrics_, unchanged, *before, symptom);
}

// A rerun reads only the compared parts of the symptom.
void Reruns::adopt(std::unique_ptr<Reruns> guess) {
  INVARIANT(started_.empty(), "no thread reads the guess yet");
  if (guess && std::ranges::equal(guess->metrics_, metrics_, {}, &RerunMetric::expression, &RerunMetric::expression) &&
      guess->symptom.first_fault == symptom.first_fault && blamed_entries(guess->symptom) == blamed_entries(symptom))
    guess_ = std::move(guess);
}

// One rerun may take only a part of the search's budget, so that it leaves some for the other changes.
RunBudget Reruns::budget_of(const Rerun& rerun) const {
  constexpr std::uint64_t kEventsOfAnyRerun = 2'000'000;
  RunBudget budget = budget_for(*before);
  if (rerun.duration > Duration{})
    budget.events = 2 * std::max(kEventsOfLongerRun, 2 * before->events);
  else if (plan.budget != nullptr)
    budget.events = std::min(budget.events, std::max(kEventsOfAnyRerun, 3 * before->events));
  budget.is_cancelled = &is_stopped_;
  return budget;
}

void Reruns::start(const Rerun& rerun, TaskPool::Urgency urgency) {
  if (const auto known = started_.find(rerun); known != started_.end()) {
    if (urgency == TaskPool::Urgency::needed) pool_.hurry(known->second.task);
    return;
  }
  const RunBudget budget = budget_of(rerun);
  StartedRerun& started = started_[rerun];
  started.most_events = budget.events;
  Symptom unmeasured = symptom;  // the run shows all metrics, and get_all() reads the chosen one
  unmeasured.metric = {};
  const auto work = [this, &started, rerun, budget, unmeasured, effort = plan, unchanged = scenario] {
    // The guess had another budget, so its result counts only if it fits this one.
    if (const WhatIfRun* early = guess_ ? guess_->finished(rerun) : nullptr;
        early != nullptr && early->result.events < budget.events) {
      started.run = *early;
    } else if (std::optional<Scenario> changed = scenario_of_rerun(effort, *unchanged, rerun)) {
      for (const RerunMetric& metric : metrics_) changed->show.push_back({"", metric.expression(), {}});
      started.run = effort.run(std::move(*changed), unmeasured, budget);
    }
  };
  started.task = pool_.add(work, urgency);
}

// An adopted guess starts no further rerun, so any thread may read its list.
const WhatIfRun* Reruns::finished(const Rerun& rerun) {
  const auto found = started_.find(rerun);
  if (found == started_.end()) return nullptr;
  const StartedRerun& started = found->second;
  while (!pool_.wait(started.task))
    if (is_stopped_) return nullptr;
  return started.run && !started.run->unfinished ? &*started.run : nullptr;
}

}  // namespace kafkasim::sim
