#include "sim/commands/whatif/danger.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "sim/commands/whatif/entries.hpp"
#include "sim/commands/whatif/shared_beginning.hpp"
#include "sim/commands/whatif/tried_run.hpp"
#include "sim/common/util/parallel.hpp"

namespace kafkasim::sim {
namespace {

constexpr Duration kReach = 20s;  // as far from the scenario's instant it is tried
constexpr int kHalvings = 6;
constexpr int kBetween = 3;  // instants tried on each side of the scenario's

// The last fault with a fixed instant before the harm, of those that it needs: others before it prepared it.
std::optional<std::size_t> last_fault(const Scenario& scenario, const std::vector<std::string>& needed,
                                      Instant harmed) {
  std::optional<std::size_t> last;
  for (std::size_t i = 0; i < scenario.timeline.size(); ++i) {
    const Entry& entry = scenario.timeline[i];
    const bool fixed = entry.when.kind == When::Kind::at && entry.when.at.low == entry.when.at.high;
    const bool blamed = needed.empty() || std::find(needed.begin(), needed.end(), entry_text(entry)) != needed.end();
    if (fixed && blamed && is_fault(entry.verb) && kStart + entry.when.at.low <= harmed + 1s) last = i;
  }
  return last;
}

// Towards one side of the scenario's instant.
class Edge {
 public:
  Edge(const Scenario& scenario, std::size_t fault, const Result& before, const Complaint& complaint)
      : beginning_{SharedBeginning::waiting_for(scenario, fault, bound_of(before))},
        fault_{fault},
        before_{before},
        complaint_{complaint} {}

  // `harmful` does the harm. The farthest instant towards `limit` that still does, and whether that is the limit.
  std::pair<Duration, bool> find(Duration harmful, Duration limit) {
    if (harms(limit)) return {limit, true};
    for (int i = 0; i < kHalvings; ++i) {
      const Duration middle = harmful + (limit - harmful) / 2;
      (harms(middle) ? harmful : limit) = middle;
    }
    return {harmful, false};
  }

  bool harms(Duration at) {
    const TriedRun run = beginning_.struck(fault_, kStart + at, complaint_);
    unknown_ = unknown_ || run.unfinished;
    return complaint_.expectation ? !is_over(complaint_, 0, run) : run.left > amount(before_, complaint_) / 20;
  }

  // Some trial reached its bound.
  bool unknown() const { return unknown_; }

 private:
  bool unknown_ = false;
  SharedBeginning beginning_;
  std::size_t fault_;
  const Result& before_;
  const Complaint& complaint_;
};

}  // namespace

std::optional<Danger> danger_window(const TrialPlan& plan, const Result& before, const Complaint& complaint,
                                    const std::vector<std::string>& needed, Instant harmed) {
  const std::optional<Scenario> scenario = planned(plan, "", plan.seed);
  const std::optional<std::size_t> fault = scenario ? last_fault(*scenario, needed, harmed) : std::nullopt;
  if (!fault) return std::nullopt;
  const Entry& entry = scenario->timeline[*fault];
  const Duration at = entry.when.at.low;
  const Duration end = scenario->duration.value_or(at + kReach);
  const std::array<Duration, 2> limits = {std::max(Duration{}, at - kReach), std::max(at, std::min(end, at + kReach))};
  std::array<std::pair<Duration, bool>, 2> edges;
  std::array<bool, 2> always = {true, true}, unknown = {false, false};
  const auto find = [&](std::size_t i) {
    Edge edge{*scenario, *fault, before, complaint};
    edges[i] = edge.find(at, limits[i]);
    for (int k = 1; k <= kBetween && always[i]; ++k)
      always[i] = edge.harms(at + (edges[i].first - at) * k / (kBetween + 1));
    unknown[i] = edge.unknown();
  };
  if (!run_ordered(2, plan.jobs, {find, [](std::size_t) { return true; }, plan.go_on})) return std::nullopt;
  if (unknown[0] || unknown[1]) return std::nullopt;
  Danger danger{entry_text(entry), kStart + at,     kStart + edges[0].first,   kStart + edges[1].first,
                edges[0].second,   edges[1].second, kReach / (1 << kHalvings), always[0] && always[1]};
  return danger;
}

}  // namespace kafkasim::sim
