#include "sim/advice/reruns/fault_window.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "sim/advice/reruns/prefix_snapshot.hpp"
#include "sim/advice/reruns/prevention.hpp"
#include "sim/advice/reruns/rerun_metric.hpp"
#include "sim/advice/reruns/what_if_run.hpp"
#include "sim/advice/symptoms/timeline_entries.hpp"
#include "sim/common/util/parallel.hpp"

namespace kafkasim::sim {
namespace {

constexpr Duration kSearchRange = 20s;  // the search moves the fault by at most this much
constexpr int kBisections = 6;

// The last required fault with a fixed time that precedes the symptom. Earlier faults only set up the conditions.
std::optional<std::size_t> last_fault(const Scenario& scenario, const std::vector<std::string>& needed,
                                      Instant symptom_time) {
  std::optional<std::size_t> last;
  for (std::size_t i = 0; i < scenario.timeline.size(); ++i) {
    const Entry& entry = scenario.timeline[i];
    const bool fixed = entry.when.kind == When::Kind::at && entry.when.at.low == entry.when.at.high;
    const bool blamed = needed.empty() || std::ranges::contains(needed, entry_text(scenario, entry));
    if (fixed && blamed && entry.verb().time_sensitive && kStart + entry.when.at.low <= symptom_time + 1s) last = i;
  }
  return last;
}

// Searches for one edge of the window, either before or after the fault's original time.
class EdgeSearch {
 public:
  EdgeSearch(const Scenario& scenario, std::size_t fault, const Result& before, const Symptom& symptom)
      : prefix_{PrefixSnapshot::waiting_for(*showing_metric(scenario, symptom), fault, budget_for(before))},
        fault_{fault},
        symptom_{symptom} {}

  // Bisects between `harmful`, a time that causes the symptom, and `limit`. Returns the farthest time that still causes
  // the symptom, and whether that time is the limit.
  std::pair<Duration, bool> find(Duration harmful, Duration limit) {
    if (causes_symptom(limit)) return {limit, true};
    for (int i = 0; i < kBisections; ++i) {
      const Duration middle = harmful + (limit - harmful) / 2;
      (causes_symptom(middle) ? harmful : limit) = middle;
    }
    return {harmful, false};
  }

  bool causes_symptom(Duration at) {
    const WhatIfRun run = prefix_.with_entry_at(fault_, kStart + at, symptom_);
    inconclusive_ = inconclusive_ || run.unfinished;
    return symptom_.expectation ? !is_prevented(symptom_, 0, run)
                                : !is_reduced_enough(symptom_, symptom_.baseline, run.remaining);
  }

  // Whether a run exceeded its budget.
  bool inconclusive() const { return inconclusive_; }

 private:
  bool inconclusive_ = false;
  PrefixSnapshot prefix_;
  std::size_t fault_;
  const Symptom& symptom_;
};

}  // namespace

std::optional<FaultWindow> find_fault_window(const WhatIfPlan& plan, const Result& before, const Symptom& symptom,
                                             const std::vector<std::string>& needed, Instant symptom_time) {
  const std::optional<Scenario> scenario = load_rerun(plan, {.seed = plan.seed});
  const std::optional<std::size_t> fault = scenario ? last_fault(*scenario, needed, symptom_time) : std::nullopt;
  if (!fault) return std::nullopt;
  const Entry& entry = scenario->timeline[*fault];
  const Duration at = entry.when.at.low;
  const Duration end = scenario->duration.value_or(at + kSearchRange);
  const std::array<Duration, 2> bounds = {std::max(Duration{}, at - kSearchRange),
                                          std::max(at, std::min(end, at + kSearchRange))};
  std::array<std::pair<Duration, bool>, 2> edges;
  std::array<bool, 2> inconclusive = {false, false};
  const auto find = [&](std::size_t i) {
    EdgeSearch edge{*scenario, *fault, before, symptom};
    edges[i] = edge.find(at, bounds[i]);
    inconclusive[i] = edge.inconclusive();
  };
  run_ordered(2, plan.jobs, {find, [](std::size_t) { return true; }, {}});
  if (inconclusive[0] || inconclusive[1] || (edges[0].first == edges[1].first && edges[0].second)) return std::nullopt;
  return FaultWindow{entry_text(*scenario, entry), kStart + at, kStart + edges[0].first, kStart + edges[1].first};
}

}  // namespace kafkasim::sim
