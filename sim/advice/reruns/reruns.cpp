#include "sim/advice/reruns/reruns.hpp"

#include <algorithm>
#include <chrono>
#include <set>
#include <system_error>
#include <utility>

#include "core/base/invariant.hpp"
#include "sim/advice/reruns/rerun_metric.hpp"
#include "sim/advice/symptoms/timeline_entries.hpp"

namespace kafkasim::sim {

Reruns::Reruns(WhatIfPlan effort, std::shared_ptr<const Scenario> unchanged, const Result& run, Symptom asked)
    : plan{std::move(effort)},
      scenario{std::move(unchanged)},
      before{&run},
      symptom{std::move(asked)},
      metrics_{possible_metrics(*scenario, run, symptom)} {
  symptom.metric.clear();
  if (!metrics_.empty()) symptom.first_fault = first_fixed_fault(*scenario, run, symptom);
}

Reruns::~Reruns() {
  stop();
  if (guess_) guess_->stop();
}

void Reruns::stop() {
  const std::lock_guard lock{mutex_};
  is_stopped_ = true;
  changed_.notify_all();
}

// A rerun reads only these parts of the symptom.
void Reruns::adopt(std::unique_ptr<Reruns> guess) {
  INVARIANT(tasks_.empty(), "no thread reads the guess yet");
  const auto blamed = [](const Symptom& of) { return of.finding ? of.finding->entries : std::set<std::size_t>{}; };
  if (guess && guess->metrics_ == metrics_ && guess->symptom.first_fault == symptom.first_fault &&
      blamed(guess->symptom) == blamed(symptom))
    guess_ = std::move(guess);
}

const WhatIfRun* Reruns::finished(const Rerun& rerun) {
  std::unique_lock lock{mutex_};
  const auto found = tasks_.find(rerun);
  if (found == tasks_.end()) return nullptr;
  const Task& task = found->second;
  changed_.wait(lock, [&] { return task.is_done || is_stopped_; });
  return task.is_done && task.run && !task.run->unfinished ? &*task.run : nullptr;
}

void Reruns::take_tasks() {
  std::unique_lock lock{mutex_};
  while (true) {
    changed_.wait(lock, [&] { return is_stopped_ || !needed_.empty() || !expected_.empty(); });
    if (is_stopped_) return;
    std::deque<Task*>& queue = needed_.empty() ? expected_ : needed_;
    Task& task = *queue.front();
    queue.pop_front();
    if (!task.work) continue;
    const auto work = std::exchange(task.work, nullptr);
    lock.unlock();
    try {
      task.run = work();
    } catch (...) {
      task.error = std::current_exception();
    }
    lock.lock();
    task.is_done = true;
    changed_.notify_all();
  }
}

// The caller holds the mutex.
Reruns::Task& Reruns::enqueue(const Rerun& rerun, bool is_needed) {
  const auto [known, is_new] = tasks_.try_emplace(rerun);
  Task& task = known->second;
  if (is_new) {
    // One rerun may take only a part of the search's budget, so that it leaves some for the other changes.
    RunBudget limit = budget_for(*before);
    if (rerun.duration > Duration{})
      limit.events = 2 * std::max(kEventsOfLongerRun, 2 * before->events);
    else if (plan.budget != nullptr)
      limit.events = std::min(limit.events, std::max<std::uint64_t>(2'000'000, 3 * before->events));
    limit.is_cancelled = &is_stopped_;
    task.most_events = limit.events;
    Symptom unmeasured = symptom;
    unmeasured.metric.clear();
    task.work = [this, rerun, limit, unmeasured, effort = plan, unchanged = scenario]() -> std::optional<WhatIfRun> {
      // The guess had another limit.
      if (const WhatIfRun* early = guess_ ? guess_->finished(rerun) : nullptr;
          early != nullptr && early->result.events < limit.events)
        return *early;
      const bool is_loaded = rerun.set.empty() && rerun.seed == effort.seed && rerun.target_shift == 0;
      std::optional<Scenario> changed =
          is_loaded ? *without_entries(*unchanged, rerun.without) : load_rerun(effort, rerun);
      if (!changed) return std::nullopt;
      for (const std::string& metric : metrics_) changed->show.push_back({"", metric, {}});
      return run_what_if(std::move(*changed), unmeasured, limit);
    };
  }
  if (task.work) (is_needed ? needed_ : expected_).push_back(&task);
  try {
    if (is_new && threads_.size() < std::max<std::size_t>(1, plan.jobs))
      threads_.emplace_back([this] { take_tasks(); });
  } catch (const std::system_error&) {  // fewer threads give the same results
    if (threads_.empty()) throw;
  }
  changed_.notify_all();
  return task;
}

void Reruns::expect(const std::vector<Rerun>& reruns) {
  if (plan.jobs < 2 || (metrics_.empty() && !symptom.expectation)) return;
  const std::lock_guard lock{mutex_};
  for (const Rerun& rerun : reruns) enqueue(rerun, false);
}

std::vector<const WhatIfRun*> Reruns::get(const std::vector<Rerun>& reruns) {
  std::unique_lock lock{mutex_};
  for (const Rerun& rerun : reruns) enqueue(rerun, true);
  std::vector<const WhatIfRun*> results;
  for (const Rerun& rerun : reruns) {
    Task& task = tasks_.at(rerun);
    do {
      if (plan.show_progress) plan.show_progress();
    } while (!changed_.wait_for(lock, std::chrono::milliseconds{200}, [&] { return task.is_done; }));
    if (task.error) std::rethrow_exception(task.error);
    results.push_back(task.run ? &*task.run : nullptr);
    if (!task.run) continue;
    if (plan.budget != nullptr && !std::exchange(task.is_paid, true))
      plan.budget->spent +=
          task.run->unfinished ? static_cast<std::int64_t>(task.most_events) : work_of(task.run->result);
    read_metric(*task.run, symptom);
  }
  return results;
}

void Reruns::choose_metric() {
  if (metrics_.empty()) return;
  SearchBudget* const budget = std::exchange(plan.budget, nullptr);  // limit_search() has counted this rerun
  const WhatIfRun& unchanged = *get({with({})}).front();
  plan.budget = budget;
  if (!unchanged.unfinished) choose_best_metric(metrics_, unchanged, *before, symptom);
}

}  // namespace kafkasim::sim
