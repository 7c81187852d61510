#include "sim/experiments/crash_points/harmful_steps.hpp"

#include <algorithm>
#include <cstddef>
#include <map>
#include <string>
#include <utility>

#include "core/base/stable_order.hpp"
#include "sim/experiments/crash_points/crash_points.hpp"
#include "sim/experiments/crash_points/harms.hpp"
#include "sim/run/simulation/simulation.hpp"
#include "sim/run/world/consumer_driver.hpp"

namespace kafkasim::sim {
namespace {

// A phase can have a point for each of its records. Its first and last points and two between them stand for all.
constexpr std::size_t kPointsOfPhase = 4;

std::vector<CrashPoint> points_of_member(const CrashPoints& path) {
  std::map<WorkPhase, std::vector<CrashPoint>> phases;
  for (const CrashPoint& point : path.points)
    if (point.participant == 0) phases[point.phase].push_back(point);
  std::vector<CrashPoint> chosen;
  for (const auto& [phase, points] : phases) {
    const std::size_t count = std::min(points.size(), kPointsOfPhase);
    for (std::size_t i = 0; i < count; ++i)
      chosen.push_back(points[i == 0 ? 0 : i * (points.size() - 1) / (count - 1)]);
  }
  stable_order(chosen, [](const CrashPoint& a, const CrashPoint& b) { return a.event < b.event; });
  return chosen;
}

ProcessingOutcome outcome_without_more_traffic(Simulation& run, const std::string& worker) {
  run.end_traffic_now();
  run.run();
  return processing_outcome(run, worker);
}

ProcessingOutcome outcome_of_crash(Simulation run, const Scenario& scenario, Instant at, const std::string& worker) {
  run.schedule_dormant_entry(with_crash_at(scenario, at), scenario.timeline.size() - 1);
  while (run.now() <= at && run.step()) {
  }
  return outcome_without_more_traffic(run, worker);
}

// For each figure and client, the point with the most records. `run` has not begun.
std::vector<HarmfulStep> steps_of_round(Simulation& run, const Scenario& scenario,
                                        const std::vector<CrashPoint>& points, const std::string& worker) {
  std::vector<ProcessingOutcome> outcomes;
  for (const CrashPoint& point : points) {
    while (run.events() < point.event && run.step()) {
    }
    outcomes.push_back(outcome_of_crash(run, scenario, point.at, worker));
  }
  const ProcessingOutcome without_crash = outcome_without_more_traffic(run, worker);
  std::map<std::pair<Figure, std::string>, std::pair<std::int64_t, Instant>> worst;
  for (std::size_t i = 0; i < points.size(); ++i)
    for (const RecordHarm& harm : outcomes[i].worse_than(without_crash))
      if (auto& known = worst[{harm.figure, harm.client}]; harm.count > known.first) known = {harm.count, points[i].at};
  std::map<Instant, HarmfulStep> by_time;
  for (const auto& [kind, found] : worst)
    by_time.try_emplace(found.second, HarmfulStep{found.second})
        .first->second.harms.push_back({kind.first, ClientRole::none, kind.second, found.first});
  std::vector<HarmfulStep> steps;
  steps.reserve(by_time.size());
  for (auto& [at, step] : by_time) steps.push_back(std::move(step));
  return steps;
}

}  // namespace

std::optional<std::vector<HarmfulStep>> harmful_steps(const Scenario& scenario, const RoundChoice& choice,
                                                      const WithHeldRecord& with_held) {
  const std::shared_ptr<const Scenario> prefix = with_crash_at(scenario, kAfterTheRun);
  std::optional<WorkRound> round = typical_round(prefix, choice);
  if (!round) round = typical_round(prefix, {choice.worker, choice.member});
  if (!round) return std::nullopt;
  Simulation run{prefix};
  run.leave_out_latency_parts();
  const bool can_cover = commits_in_background(run.view().consumer_driver(round->member)->member);
  std::vector<HarmfulStep> steps =
      steps_of_round(run, scenario, points_of_member(find_crash_points(prefix, *round)), choice.worker);
  if (!can_cover) return steps;
  const auto without_crash = [&](const HeldRecord& held) { return with_crash_at(*with_held(held), kAfterTheRun); };
  if (const auto covered = find_covered_record(prefix, round->member, choice.from, without_crash))
    steps.push_back({covered->crash, covered->held, {{Figure::never_processed, ClientRole::group, choice.worker, 1}}});
  return steps;
}

}  // namespace kafkasim::sim
