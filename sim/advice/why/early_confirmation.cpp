#include "sim/advice/why/early_confirmation.hpp"

#include <cstdint>
#include <exception>
#include <system_error>
#include <utility>

#include "sim/advice/reruns/focused_reruns.hpp"
#include "sim/advice/why/answer.hpp"
#include "sim/api/run.hpp"
#include "sim/run/simulation/focus_limits.hpp"

namespace kafkasim::sim {
namespace {

bool benefits_from_early_confirmation(const WhatIfPlan& plan, const Scenario& scenario) {
  const bool has_idle_thread = plan.jobs > 1;
  const bool is_long = scenario.duration.value_or(Duration{}) >= kLongRunTime;
  const bool is_already_focused = scenario.focus.has_value();
  const bool is_from_journal = scenario.outside != nullptr;
  if (!has_idle_thread || !is_long || is_already_focused || is_from_journal) return false;
  const bool can_be_focused = focus_obstacle(scenario).reason.empty();
  return can_be_focused;
}

}  // namespace

EarlyConfirmation::EarlyConfirmation(WhatIfPlan plan, std::shared_ptr<const Scenario> scenario, SymptomChoice choose) {
  if (!benefits_from_early_confirmation(plan, *scenario)) return;
  try {
    thread_.emplace([this, own_plan = std::move(plan), own_scenario = std::move(scenario),
                     own_choice = std::move(choose)] { run_in_background(own_plan, own_scenario, own_choice); });
  } catch (const std::system_error&) {  // without the thread, the answer is the same and only takes longer
    thread_.reset();
  }
}

EarlyConfirmation::~EarlyConfirmation() { is_stopped_ = true; }

std::unique_ptr<Reruns> EarlyConfirmation::take() {
  is_stopped_ = true;
  thread_.reset();  // waits for the thread
  return std::move(reruns_);
}

std::optional<Result> EarlyConfirmation::run_focused(const Scenario& scenario) const {
  auto focused = std::make_shared<Scenario>(scenario);
  focused->focus.emplace();
  RunWatch watch;
  watch.go_on = [this](std::uint64_t, Instant) { return !is_stopped_; };
  return run_scenario(std::move(focused), watch);
}

void EarlyConfirmation::run_in_background(const WhatIfPlan& plan, const std::shared_ptr<const Scenario>& scenario,
                                          const SymptomChoice& choose) {
  try {
    focused_result_ = run_focused(*scenario);
    if (!focused_result_) return;
    const std::optional<Symptom> symptom = choose(*focused_result_);
    const bool has_symptom_to_prevent = symptom && !symptom->expects_more;
    if (!has_symptom_to_prevent) return;
    const Symptom symptom_with_finding = explain(*focused_result_, *symptom).symptom;
    reruns_ = std::make_unique<Reruns>(plan, scenario, *focused_result_, symptom_with_finding);
    prefetch_first_change(*reruns_);  // starts the rerun, and does not wait
  } catch (const std::exception&) {
    // The answer does not depend on this thread, so an error here must not reach the user.
    reruns_.reset();
  }
}

}  // namespace kafkasim::sim
