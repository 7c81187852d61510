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

EarlyConfirmation::EarlyConfirmation(WhatIfPlan plan, std::shared_ptr<const Scenario> scenario, SymptomChoice choose) {
  if (plan.jobs < 2 || scenario->duration.value_or(Duration{}) < kLongRunTime || scenario->focus ||
      scenario->outside != nullptr || !focus_obstacle(*scenario).reason.empty())
    return;
  try {
    thread_.emplace([this, effort = std::move(plan), whole = std::move(scenario), choice = std::move(choose)] {
      guess(effort, whole, choice);
    });
  } catch (const std::system_error&) {  // the answer is the same without a guess
    thread_.reset();
  }
}

EarlyConfirmation::~EarlyConfirmation() { is_stopped_ = true; }

std::unique_ptr<Reruns> EarlyConfirmation::take() {
  is_stopped_ = true;
  thread_.reset();
  return std::move(reruns_);
}

void EarlyConfirmation::guess(const WhatIfPlan& plan, const std::shared_ptr<const Scenario>& scenario,
                              const SymptomChoice& choose) {
  try {
    auto focused = std::make_shared<Scenario>(*scenario);
    focused->focus.emplace();
    RunWatch watch;
    watch.go_on = [this](std::uint64_t, Instant) { return !is_stopped_; };
    focused_ = run_scenario(std::move(focused), watch);
    if (!focused_) return;
    const std::optional<Symptom> symptom = choose(*focused_);
    if (!symptom || symptom->expects_more) return;
    reruns_ = std::make_unique<Reruns>(plan, scenario, *focused_, explain(*focused_, *symptom).symptom);
    expect_first_change(*reruns_);
  } catch (const std::exception&) {  // only the runs that the answer needs may report an error
    reruns_.reset();
  }
}

}  // namespace kafkasim::sim
