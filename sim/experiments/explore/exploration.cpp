#include "sim/experiments/explore/exploration.hpp"

#include <algorithm>
#include <map>
#include <memory>
#include <utility>

#include "sim/analysis/problems/problems.hpp"
#include "sim/api/run.hpp"
#include "sim/common/util/parallel.hpp"
#include "sim/run/simulation/simulation.hpp"
#include "sim/run/world/consumer_driver.hpp"

namespace kafkasim::sim {
namespace {

// The crash points that one task tries. A task simulates the prefix once and copies it for each point. Tasks cannot
// share a prefix, because copies of a simulation share data and must stay in one thread.
constexpr std::size_t kPointsPerTask = 12;

// One scenario for each participant, in which it crashes. The time of the crash is set later for each point.
std::vector<std::shared_ptr<const Scenario>> crash_scenarios(const CrashScenario& file, const CrashPoints& path,
                                                             Duration downtime) {
  std::vector<std::shared_ptr<const Scenario>> scenarios;
  for (const RoundParticipant& participant : path.participants)
    scenarios.push_back(file.with({participant.target, path.begins - kStart, downtime}));
  return scenarios;
}

ProcessingOutcome run_to_outcome(Simulation& run, const std::string& worker) {
  run.run();
  return processing_outcome(run, worker);
}

CrashResult try_crash(Simulation run, const std::shared_ptr<const Scenario>& crash, const CrashPoint& point,
                      const Exploration& found) {
  run.schedule_dormant_entry(with_crash_at(*crash, point.at), crash->timeline.size() - 1);
  const ProcessingOutcome outcome = run_to_outcome(run, found.worker);
  const CrashSpec spec{found.path.participants[point.participant].target, point.at - kStart, found.downtime};
  return {point, spec, outcome, !outcome.worse_than(found.baseline).empty()};
}

// The traffic must last until an automatic commit has followed the round, and until the member is back.
void try_covered_record(const CrashScenario& file, const Scenario& scenario, const MemberSpec& member,
                        Exploration& found) {
  const RoundParticipant& instance = found.path.participants.front();
  CrashSpec spec{instance.target, found.path.begins - kStart, found.downtime};
  const Duration needed = ((spec.at + 2 * member.config.auto_commit_interval + found.downtime) / 1s + 1) * 1s;
  if (scenario.duration.value_or(Duration{}) < needed) spec.duration = needed;
  const auto without_crash = [&](const std::optional<HeldRecord>& held) {
    CrashSpec dormant = spec;
    dormant.held = held;
    return with_crash_at(*file.with(dormant), kAfterTheRun);
  };
  const std::optional<CoveredRecord> covered =
      find_covered_record(without_crash(std::nullopt), instance.host, kStart, without_crash);
  if (!covered) return;
  spec.at = covered->crash - kStart;
  spec.held = covered->held;
  Simulation run{file.with(spec)};
  const ProcessingOutcome outcome = run_to_outcome(run, found.worker);
  const auto later =
      std::ranges::find_if(found.crashes, [&](const CrashResult& other) { return other.point.at > covered->crash; });
  found.crashes.insert(
      later, {{0, covered->crash, 0, WorkPhase::covered}, spec, outcome, !outcome.worse_than(found.baseline).empty()});
}

// Returns false after an interrupt.
bool try_all(const ExplorePlan& plan, const CrashScenario& file, Exploration& found) {
  const std::vector<CrashPoint>& points = found.path.points;
  const auto scenarios = crash_scenarios(file, found.path, plan.downtime);
  const std::shared_ptr<const Scenario> prefix = with_crash_at(*scenarios.front(), kAfterTheRun);
  found.crashes.resize(points.size());
  std::size_t done = 0;
  OrderedWork tasks;
  tasks.work = [&](std::size_t task) {
    Simulation run{prefix};
    run.leave_out_latency_parts();
    const std::size_t end = std::min(points.size(), (task + 1) * kPointsPerTask);
    for (std::size_t i = task * kPointsPerTask; i < end; ++i) {
      while (run.events() < points[i].event && run.step()) {
      }
      found.crashes[i] = try_crash(run, scenarios[points[i].participant], points[i], found);
    }
  };
  tasks.waiting = [&] { return !plan.go_on || plan.go_on(done, points.size()); };
  tasks.done = [&](std::size_t task) {
    done = std::min(points.size(), (task + 1) * kPointsPerTask);
    return tasks.waiting();
  };
  return run_ordered((points.size() + kPointsPerTask - 1) / kPointsPerTask, plan.jobs, tasks);
}

// Prefers a finding that blames the crash, because the run may have the same symptom without it.
std::optional<Problem> problem_of_crash(const std::shared_ptr<const Scenario>& scenario, const std::string& client,
                                        SymptomKind kind) {
  const std::optional<Result> result = run_scenario(scenario, RunWatch{});
  const auto rank = [&](const Finding& finding) {
    return std::pair{finding.entries.contains(scenario->timeline.size() - 1), finding.amount};
  };
  std::optional<Finding> best;
  for (const Finding& finding : result->findings)
    if (finding.kind == kind && matches_client(finding.client, client) && (!best || rank(finding) > rank(*best)))
      best = finding;
  return best ? std::optional{single_problem(*result, *best)} : std::nullopt;
}

void add_examples(const CrashScenario& file, Exploration& found) {
  std::map<SymptomKind, std::pair<std::size_t, RecordHarm>> worst;  // with the index of its crash
  for (std::size_t i = 0; i < found.crashes.size(); ++i)
    for (const RecordHarm& harm : found.crashes[i].outcome.worse_than(found.baseline))
      if (auto& known = worst[*row_of(harm.figure).why]; harm.count > known.second.count) known = {i, harm};
  for (const auto& [kind, example] : worst) {
    const CrashSpec& crash = found.crashes[example.first].spec;
    found.examples.push_back({kind, example.first, problem_of_crash(file.with(crash), example.second.client, kind)});
  }
}

}  // namespace

std::size_t Exploration::harmful_count() const {
  return static_cast<std::size_t>(
      std::ranges::count_if(crashes, [](const CrashResult& crash) { return crash.harmful; }));
}

std::string Exploration::scenario_text(const CrashScenario& file, const CrashResult& crash) const {
  std::vector<std::string> expect;
  for (const Figure figure :
       {commits ? Figure::processed_again : Figure::twice, commits ? Figure::never_processed : Figure::missing})
    expect.push_back(count_expectation(figure, worker, crash.outcome.count_of(figure, worker)));
  for (const RecordHarm& harm : crash.outcome.worse_than(baseline))
    if (const std::string line = count_expectation(harm.figure, harm.client, harm.count);
        !std::ranges::contains(expect, line))
      expect.push_back(line);
  const std::string name = say("explore.crash", {{"process", crash.spec.target}, {"phase", phase(crash.point.phase)}});
  return file.text(crash.spec, name, expect);
}

std::optional<Exploration> explore(const ExplorePlan& plan, std::string& problem) {
  const CrashScenario file{plan.file};
  const std::shared_ptr<const Scenario> without_crash = file.without_crash();
  const std::optional<WorkRound> round = typical_round(without_crash, {plan.worker});
  if (!round) {
    problem = say("explore.no-round", {{"worker", plan.worker}});
    return std::nullopt;
  }
  Exploration found;
  found.scenario = without_crash->name;
  found.variant = plan.file.variant;
  found.seed = plan.file.seed;
  found.worker = plan.worker;
  found.records = round->records();
  found.downtime = plan.downtime;
  found.faults_removed = file.faults_removed();
  found.path = find_crash_points(without_crash, *round);
  Simulation baseline_run{without_crash};
  const MemberSpec member = baseline_run.view().consumer_driver(round->member)->member;
  found.pipeline = member.pipeline;
  found.deduplicate = member.deduplicate;
  if (!member.pipeline.on())
    found.commits =
        member.commit == CommitMode::automatic && !member.config.enable_auto_commit ? CommitMode::none : member.commit;
  for (const auto& [tp, range] : round->inputs)
    found.inputs.push_back(
        {"explore.input",
         {{"partition", baseline_run.view().names().name(tp)}, {"first", range.first}, {"last", range.second - 1}}});
  found.baseline = run_to_outcome(baseline_run, plan.worker);
  if (!try_all(plan, file, found)) return std::nullopt;
  if (commits_in_background(member)) try_covered_record(file, *without_crash, member, found);
  add_examples(file, found);
  return found;
}

}  // namespace kafkasim::sim
