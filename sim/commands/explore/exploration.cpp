#include "sim/commands/explore/exploration.hpp"

#include <algorithm>
#include <memory>
#include <string_view>
#include <utility>

#include "sim/commands/runner/recorded_run.hpp"
#include "sim/common/util/parallel.hpp"
#include "sim/run/check/verdict.hpp"
#include "sim/run/metrics/names.hpp"
#include "sim/run/simulation/simulation.hpp"
#include "sim/run/world/consumer_driver.hpp"

namespace kafkasim::sim {
namespace {

// Crashes that go out from one run up to the round. Each piece has its own: copies of a run share what does not change,
// and so belong to one thread.
constexpr std::size_t kTogether = 12;
// When the crash comes in the run that is left half way: never.
constexpr Duration kNotInTime = std::chrono::hours{24 * 365 * 100};

// The scenario with a crash of each party; its instant is set for each point.
std::vector<std::shared_ptr<const Scenario>> struck(const StruckScenario& file, const WorkPath& path, Duration lasts) {
  std::vector<std::shared_ptr<const Scenario>> all;
  for (const Party& party : path.parties) all.push_back(file.with({party.target, path.begins - kStart, lasts}));
  return all;
}

std::shared_ptr<const Scenario> at(const Scenario& scenario, Duration instant) {
  auto moved = std::make_shared<Scenario>(scenario);
  moved->timeline.back().when.at = {instant, instant};
  return moved;
}

// The names under which scenario files ask for the same.
constexpr const char* kAgain = "processed_again";
constexpr const char* kNeverDone = "never_processed";

Effects effects_of(Simulation& run, const std::string& worker) {
  run.run();
  Verdict verdict;
  judge_effects(run.view(), verdict);
  if (const auto of = verdict.pipelines.find(worker); of != verdict.pipelines.end())
    return {of->second.twice.total(), of->second.missing.total()};
  Subject subject;
  subject.group = worker;
  const auto measured = [&](const char* name) {
    return find_names(name).front()->evaluate({run.view(), subject, &verdict}).number;
  };
  return {measured(kAgain), measured(kNeverDone)};
}

TriedCrash tried(Simulation run, const std::shared_ptr<const Scenario>& crash, const CrashPoint& point,
                 const Exploration& found) {
  run.strike(at(*crash, point.at - kStart), crash->timeline.size() - 1);
  const Effects effects = effects_of(run, found.worker);
  return {point, effects, effects.twice > found.calm.twice || effects.missing > found.calm.missing};
}

// True: all were tried.
bool try_all(const ExplorePlan& plan, const StruckScenario& file, Exploration& found) {
  const std::vector<CrashPoint>& points = found.path.points;
  const auto scenarios = struck(file, found.path, plan.lasts);
  const std::shared_ptr<const Scenario> waiting = at(*scenarios.front(), kNotInTime);
  found.crashes.resize(points.size());
  std::size_t done = 0;
  OrderedWork pieces;
  pieces.work = [&](std::size_t piece) {
    Simulation run{waiting};
    run.leave_out_latency_parts();
    const std::size_t end = std::min(points.size(), (piece + 1) * kTogether);
    for (std::size_t i = piece * kTogether; i < end; ++i) {
      while (run.events() < points[i].event && run.step()) {
      }
      found.crashes[i] = tried(run, scenarios[points[i].party], points[i], found);
    }
  };
  pieces.waiting = [&] { return !plan.go_on || plan.go_on(done, points.size()); };
  pieces.done = [&](std::size_t piece) {
    done = std::min(points.size(), (piece + 1) * kTogether);
    return pieces.waiting();
  };
  return run_ordered((points.size() + kTogether - 1) / kTogether, plan.jobs, pieces);
}

// Prefers a finding that blames the crash, because the run may have the same harm without it.
std::optional<Finding> finding_of_crash(const std::shared_ptr<const Scenario>& scenario, const std::string& worker,
                                        SymptomKind kind) {
  const std::optional<Result> result = run_recorded(scenario, RunWatch{});
  const auto rank = [&](const Finding& finding) {
    return std::pair{finding.entries.contains(scenario->timeline.size() - 1), finding.amount};
  };
  std::optional<Finding> best;
  for (const Finding& finding : result->findings)
    if (finding.kind == kind && finding.client == worker && (!best || rank(finding) > rank(*best))) best = finding;
  return best;
}

void add_example(const StruckScenario& file, SymptomKind kind, std::int64_t Effects::*count, Exploration& found) {
  const auto worst = std::max_element(
      found.crashes.begin(), found.crashes.end(),
      [count](const TriedCrash& a, const TriedCrash& b) { return a.effects.*count < b.effects.*count; });
  if (worst == found.crashes.end() || worst->effects.*count <= found.calm.*count) return;
  const OneCrash crash{found.path.parties[worst->point.party].target, worst->point.at - kStart, found.lasts};
  found.examples.push_back({kind, static_cast<std::size_t>(worst - found.crashes.begin()),
                            finding_of_crash(file.with(crash), found.worker, kind)});
}

}  // namespace

std::size_t Exploration::harmful() const {
  return static_cast<std::size_t>(
      std::count_if(crashes.begin(), crashes.end(), [](const TriedCrash& one) { return one.harmful; }));
}

std::string Exploration::scenario_text(const StruckScenario& file, const TriedCrash& crash) const {
  const std::string& target = path.parties[crash.point.party].target;
  const auto expected = [](const std::string& what, std::int64_t many) { return what + " == " + std::to_string(many); };
  const std::string twice = commits ? kAgain + ("(" + worker + ")") : "effects(" + worker + ", twice)";
  const std::string missing = commits ? kNeverDone + ("(" + worker + ")") : "effects(" + worker + ", missing)";
  return file.text({target, crash.point.at - kStart, lasts},
                   say("explore.crash", {{"process", target}, {"phase", phase(crash.point.phase)}}),
                   {expected(twice, crash.effects.twice), expected(missing, crash.effects.missing)});
}

std::optional<Exploration> explore(const ExplorePlan& plan, std::string& problem) {
  const StruckScenario file{plan.file};
  const std::shared_ptr<const Scenario> calm = file.calm();
  const std::optional<WorkRound> round = typical_round(calm, plan.worker);
  if (!round) {
    problem = say("explore.no-round", {{"worker", plan.worker}});
    return std::nullopt;
  }
  Exploration found;
  found.scenario = calm->name;
  found.variant = plan.file.variant;
  found.seed = plan.file.seed;
  found.worker = plan.worker;
  found.records = round->records();
  found.lasts = plan.lasts;
  found.left_out = file.left_out();
  found.path = path_of(calm, *round);
  Simulation names{calm};
  const MemberSpec& member = names.view().consumer_driver(round->member)->member;
  found.promise = member.pipeline;
  found.deduplicate = member.deduplicate;
  if (!member.pipeline.on())
    found.commits =
        member.commit == CommitMode::automatic && !member.config.enable_auto_commit ? CommitMode::none : member.commit;
  for (const auto& [tp, range] : round->inputs)
    found.inputs.push_back(
        {"explore.input",
         {{"partition", names.view().names().name(tp)}, {"first", range.first}, {"last", range.second - 1}}});
  found.calm = effects_of(names, plan.worker);
  if (!try_all(plan, file, found)) return std::nullopt;
  add_example(file, SymptomKind::duplicated, &Effects::twice, found);
  add_example(file, SymptomKind::skipped, &Effects::missing, found);
  return found;
}

}  // namespace kafkasim::sim
