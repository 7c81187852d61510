#include "sim/advice/reruns/fault_window.hpp"

#include <algorithm>
#include <array>

#include "sim/advice/reruns/prefix_snapshot.hpp"
#include "sim/advice/reruns/prevention.hpp"
#include "sim/advice/reruns/rerun_metric.hpp"
#include "sim/advice/reruns/what_if_run.hpp"
#include "sim/advice/symptoms/timeline_entries.hpp"
#include "sim/common/util/parallel.hpp"

namespace kafkasim::sim {
namespace {

constexpr Duration kSearchRange = 20s;  // the search moves the fault by at most this much
constexpr int kBisections = 6;          // they narrow an edge to 1/64 of the range, which is about 0.3 s

// The last fault with a fixed time that the symptom needs and that precedes the symptom. Earlier faults only prepare
// the state in which that fault causes the symptom.
std::optional<std::size_t> last_fault(const Scenario& scenario, const std::vector<std::string>& needed,
                                      Instant symptom_time) {
  constexpr Duration kLateFaultMargin = 1s;  // a fault still counts if it follows `symptom_time` by at most this much
  std::optional<std::size_t> last;
  for (std::size_t i = 0; i < scenario.timeline.size(); ++i) {
    const Entry& entry = scenario.timeline[i];
    const bool has_fixed_time = entry.when.kind == When::Kind::at && entry.when.at.low == entry.when.at.high;
    if (!has_fixed_time || !entry.verb().time_sensitive) continue;
    const bool is_needed = needed.empty() || std::ranges::contains(needed, entry_text(scenario, entry));
    const bool precedes_symptom = kStart + entry.when.at.low <= symptom_time + kLateFaultMargin;
    if (is_needed && precedes_symptom) last = i;
  }
  return last;
}

// The earlier or the later end of the window.
struct FaultWindowEdge {
  Duration time{};               // the farthest injection time that still causes the symptom
  bool is_at_limit = false;      // the fault causes the symptom even at the limit of the search
  bool is_inconclusive = false;  // a run of the search did not finish
};

// Searches for one edge of the window, either before or after the fault's original time.
class EdgeSearch {
 public:
  EdgeSearch(const Scenario& scenario, std::size_t fault, const Result& before, const Symptom& symptom)
      : prefix_{PrefixSnapshot::waiting_for(*showing_metric(scenario, symptom), fault, budget_for(before))},
        fault_{fault},
        symptom_{symptom} {}

  // Bisects between `harmful`, a time that causes the symptom, and `limit`, which can be earlier or later.
  FaultWindowEdge find(Duration harmful, Duration limit) {
    if (causes_symptom(limit)) return {.time = limit, .is_at_limit = true, .is_inconclusive = has_unfinished_run_};
    Duration harmless = limit;
    for (int i = 0; i < kBisections; ++i) {
      const Duration middle = harmful + (harmless - harmful) / 2;
      if (causes_symptom(middle))
        harmful = middle;
      else
        harmless = middle;
    }
    return {.time = harmful, .is_inconclusive = has_unfinished_run_};
  }

 private:
  bool causes_symptom(Duration at) {
    const WhatIfRun run = prefix_.with_entry_at(fault_, kStart + at, symptom_);
    if (run.unfinished) has_unfinished_run_ = true;
    // An expectation has its own limit, so it needs no amount to compare with.
    if (symptom_.expectation) return !meets_symptom_limit(symptom_, /*amount_before=*/0, run);
    return !is_reduced_enough(symptom_, symptom_.original_amount, run.remaining);
  }

  PrefixSnapshot prefix_;
  std::size_t fault_;
  const Symptom& symptom_;
  bool has_unfinished_run_ = false;
};

}  // namespace

std::optional<FaultWindow> find_fault_window(const WhatIfPlan& plan, const Result& before, const Symptom& symptom,
                                             const std::vector<std::string>& needed, Instant symptom_time) {
  const std::optional<Scenario> scenario = load_rerun(plan, {.seed = plan.seed});
  if (!scenario) return std::nullopt;
  const std::optional<std::size_t> fault = last_fault(*scenario, needed, symptom_time);
  if (!fault) return std::nullopt;

  const Entry& entry = scenario->timeline[*fault];
  const Duration original = entry.when.at.low;
  const Duration end_of_run = scenario->duration.value_or(original + kSearchRange);
  const Duration earliest = std::max(Duration{}, original - kSearchRange);
  const Duration latest = std::clamp(end_of_run, original, original + kSearchRange);

  // The two searches run in parallel.
  const std::array limits{earliest, latest};
  std::array<FaultWindowEdge, 2> edges;
  const auto find_edge = [&](std::size_t i) {
    edges[i] = EdgeSearch{*scenario, *fault, before, symptom}.find(original, limits[i]);
  };
  run_ordered(edges.size(), plan.jobs, {.work = find_edge, .done = [](std::size_t) { return true; }, .waiting = {}});

  const auto& [early, late] = edges;
  if (early.is_inconclusive || late.is_inconclusive) return std::nullopt;
  // The early edge is at its limit and equals the late edge only if the window is the single instant 0 s.
  const bool is_only_start_of_run = early.is_at_limit && early.time == late.time;
  if (is_only_start_of_run) return std::nullopt;
  return FaultWindow{.fault = entry_text(*scenario, entry),
                     .original_time = kStart + original,
                     .from = kStart + early.time,
                     .to = kStart + late.time};
}

}  // namespace kafkasim::sim
