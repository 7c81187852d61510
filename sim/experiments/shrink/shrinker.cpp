#include "sim/experiments/shrink/shrinker.hpp"

#include <algorithm>
#include <atomic>
#include <limits>
#include <set>
#include <utility>

#include "core/base/invariant.hpp"
#include "sim/advice/symptoms/timeline_entries.hpp"
#include "sim/api/run.hpp"
#include "sim/common/text/message.hpp"
#include "sim/common/util/output_error.hpp"
#include "sim/common/util/parallel.hpp"
#include "sim/experiments/shrink/pinning.hpp"
#include "sim/run/expect/condition.hpp"
#include "sim/run/simulation/warm_start.hpp"
#include "sim/scenario/edit/scenario_tree.hpp"

namespace kafkasim::sim {
namespace {

using Removal = ShrunkScenario::Removal;

// The largest value of the key `seed`. The option --seed takes larger ones.
constexpr std::uint64_t kMaxFileSeed = std::numeric_limits<std::int64_t>::max();

// A tree, and the scenario that its text gives.
struct ShrinkCandidate {
  Node root;
  std::string text;
  ScenarioPtr scenario{};  // null if the text has an error
  std::string error{};
  std::size_t warnings = 0;
  Complexity complexity{};
};

ShrinkCandidate read_candidate(const std::string& path, Node root) {
  std::string text = scenario_text(root);
  ShrinkCandidate candidate{std::move(root), std::move(text)};
  Loaded loaded = load_scenario(path, candidate.text);
  for (const Scenario& scenario : loaded.scenarios) check_conditions(scenario, loaded.diagnostics);
  for (const Diagnostic& diagnostic : loaded.diagnostics)
    if (diagnostic.severity == Diagnostic::Severity::error) {
      candidate.error = diagnostic.message;
      return candidate;
    }
  candidate.warnings = loaded.diagnostics.size();
  candidate.scenario = std::make_shared<const Scenario>(std::move(loaded.scenarios.front()));
  candidate.complexity = complexity_of(candidate.root, *candidate.scenario);
  return candidate;
}

// A run has a result, or violates an invariant, or was stopped and has neither.
struct TrialRun {
  std::optional<Result> result;
  std::string invariant;
  std::uint64_t events = 0;
};

TrialRun run_trial(const ScenarioPtr& scenario, bool with_findings, const std::function<bool(std::uint64_t)>& go_on) {
  TrialRun trial;
  RunWatch watch;
  watch.story = with_findings;
  watch.go_on = [&](std::uint64_t events, Instant /*now*/) { return go_on(trial.events = events); };
  try {
    trial.result = run_scenario(scenario, watch);
    if (trial.result) trial.events = trial.result->events;
  } catch (const InvariantViolation& violation) {
    const std::string_view text = violation.what();
    trial.invariant = text.substr(0, text.find('\n'));  // later lines have the seed and the time
  }
  return trial;
}

bool is_user_stop(const RunStopped& stopped) {
  return stopped.reason() == StopReason::interrupt || stopped.reason() == StopReason::timeout;
}

// The outcome of the runs of one candidate.
struct Assessment {
  Removal outcome = Removal::invalid;  // `fails` means that it fails the same way
  Failure failure{};
  std::uint64_t events = 0;
  std::size_t runs = 0;
};

// Another seed has the same load, so its value may differ freely.
enum class Match : std::uint8_t { cause, cause_and_value };

class Shrinker {
 public:
  explicit Shrinker(const ShrinkPlan& plan) : plan_{plan} {}

  std::optional<ShrunkScenario> run() {
    if (!find_failure()) return std::nullopt;
    start();
    try {
      pin();
      search();
      if (shrunk_.complete) test_removals();
      test_other_seeds();
    } catch (const RunStopped& stopped) {
      if (!is_user_stop(stopped)) throw;
      shrunk_.stop = stopped.reason();
    }
    shrunk_.root = best_.root;
    shrunk_.after = best_.complexity;
    return shrunk_;
  }

 private:
  bool find_failure() {
    const TrialRun trial = run_trial(plan_.scenario, true, [this](std::uint64_t) { return show_progress(); });
    ++shrunk_.runs;
    best_events_ = trial.events;
    original_.invariant = trial.invariant;
    if (!trial.result) return true;
    if (trial.result->expectations.empty()) return false;
    const std::optional<std::size_t> index = select_expectation(*trial.result, plan_.expectation);
    if (!index) return false;
    original_ = failure_of(*trial.result, *index);
    const TrialRun faultless = run_without_faults(*plan_.scenario, shrunk_.runs);
    needs_faults_ = passes(faultless);
    // If a value is no higher without the faults, the finding may blame a fault that did not make it too low.
    if (const std::vector<Failure> failures = failures_of(faultless); faultless.result && !failures.empty() &&
                                                                      original_.side == Failure::Side::too_low &&
                                                                      failures.front().number <= original_.number) {
      original_.symptom.reset();
      original_.cause = Cause::unknown;
    }
    if (!needs_faults_ && !original_.symptom && original_.side == Failure::Side::too_low && original_.number == 0)
      throw OutputError{say("shrink.nothing-happens", {{"expectation", original_.expectation}})};
    return true;
  }

  // The first candidate is the original run as a file of its own, with one expectation.
  void start() {
    if (const std::uint64_t seed = plan_.scenario->seed; seed > kMaxFileSeed)
      throw OutputError{
          say("shrink.large-seed", {{"seed", std::to_string(seed)}, {"limit", std::to_string(kMaxFileSeed)}})};
    std::vector<ExpectLine> expectations;
    for (const ExpectLine& line : plan_.scenario->expect)
      if (!original_.invariant.empty() || (expectations.empty() && line.text == original_.expectation))
        expectations.push_back(line);
    ShrinkCandidate first = read(tree_of_run(*plan_.scenario, plan_.text, plan_.overrides, expectations));
    if (!first.scenario) throw OutputError{say("shrink.invalid-copy", {{"error", first.error}})};
    shrunk_.before = first.complexity;
    if (!try_candidate(std::move(first))) throw OutputError{say("shrink.not-reproduced")};
  }

  // The pinned tree may have more entries. If it fails in another way, the search starts from the unpinned tree.
  void pin() {
    ++shrunk_.runs;
    ShrinkCandidate pinned = read(pin_timeline(best_.root, best_.scenario));
    if (pinned.text != best_.text) try_candidate(std::move(pinned));
  }

  void search() {
    for (std::string previous; previous != best_.text && has_budget();) {
      previous = best_.text;
      for (const ReductionPass pass : reduction_passes()) {
        // After an accepted edit, the next untested edit has about the same index in the new list.
        for (std::optional<std::size_t> next = 0; next && has_budget();)
          next = accept_first(pass(best_.root, *best_.scenario), *next);
      }
    }
    shrunk_.complete = has_budget();
  }

  // Accepts the first suitable edit at or after `first`, and returns its index.
  std::optional<std::size_t> accept_first(const std::vector<TreeEdit>& edits, std::size_t first) {
    if (first >= edits.size()) return std::nullopt;
    std::vector<std::optional<std::pair<ShrinkCandidate, Assessment>>> tested(edits.size() - first);
    std::vector<std::string> rejected;  // the threads read rejected_, so it must not change yet
    std::optional<std::size_t> accepted;
    const auto test = [&](std::size_t i) {
      Node root = best_.root;
      edits[first + i](root);
      ShrinkCandidate candidate = read(std::move(root));
      if (!candidate.scenario || candidate.complexity >= best_.complexity || candidate.warnings > best_.warnings ||
          rejected_.contains(candidate.text))
        return;
      Assessment assessment = assess(candidate.scenario);
      tested[i].emplace(std::move(candidate), std::move(assessment));
    };
    in_parallel(tested.size(), test, [&](std::size_t i) {
      if (!tested[i]) return true;
      shrunk_.runs += tested[i]->second.runs;
      if (tested[i]->second.outcome == Removal::fails) {
        accepted = i;
        return false;
      }
      rejected.push_back(std::move(tested[i]->first.text));
      tested[i].reset();
      return has_budget();
    });
    rejected_.insert_range(rejected);
    if (!accepted) return std::nullopt;
    accept(std::move(tested[*accepted]->first), tested[*accepted]->second);
    return first + *accepted;
  }

  void test_removals() {
    std::vector<Removal> removals(best_.scenario->timeline.size());
    in_parallel(removals.size(), [&](std::size_t i) {
      // The text of a candidate has one line for each entry.
      if (best_.scenario->timeline[i].place.line == shrunk_.failure.line) {
        removals[i] = Removal::is_expectation;
        return;
      }
      Node root = best_.root;
      remove_entries(root, i, 1);
      removals[i] = assess(read(std::move(root)).scenario).outcome;
    });
    shrunk_.removals = std::move(removals);
  }

  void test_other_seeds() {
    std::vector<Removal> outcomes(ShrunkScenario::kOtherSeeds);
    in_parallel(outcomes.size(), [&](std::size_t i) {
      Scenario scenario = *best_.scenario;
      scenario.seed += i + 1;
      outcomes[i] = assess(std::make_shared<const Scenario>(std::move(scenario)), Match::cause).outcome;
    });
    const auto count = [&](Removal outcome) { return static_cast<std::size_t>(std::ranges::count(outcomes, outcome)); };
    if (count(Removal::unfinished) > 0) return;
    shrunk_.differing_seeds = count(Removal::fails_differently);
    shrunk_.failing_seeds = count(Removal::fails) + shrunk_.differing_seeds;
  }

  // Several threads call this function and the functions that it uses.
  Assessment assess(const ScenarioPtr& scenario, Match match = Match::cause_and_value) const {
    if (!scenario) return {};
    const TrialRun trial = run_bounded(scenario, true);
    Assessment assessment{Removal::fails_differently, {}, trial.events, 1};
    const std::vector<Failure> failures = failures_of(trial);
    if (failures.empty()) assessment.outcome = trial.result ? Removal::passes : Removal::unfinished;
    const auto same = std::ranges::find_if(failures, [&](const Failure& failure) {
      return match == Match::cause ? has_same_cause(original_, failure)
                                   : is_same_failure(original_, failure, needs_faults_);
    });
    if (same != failures.end() && (!needs_faults_ || passes(run_without_faults(*scenario, assessment.runs)))) {
      assessment.outcome = Removal::fails;
      assessment.failure = *same;
    }
    return assessment;
  }

  // The faults are disabled and not removed, because other entries and the expectation may refer to them. A scenario
  // without faults is not run again, and has no result.
  TrialRun run_without_faults(const Scenario& scenario, std::size_t& runs) const {
    std::set<std::size_t> faults;
    for (std::size_t i = 0; i < scenario.timeline.size(); ++i)
      if (scenario.timeline[i].verb().fault) faults.insert(i);
    if (faults.empty()) return {};
    ++runs;
    return run_bounded(without_entries(scenario, faults), false);
  }

  bool passes(const TrialRun& trial) const { return trial.result && failures_of(trial).empty(); }

  // The violated invariant, or the failures of the original expectation. A timeline can check it several times.
  std::vector<Failure> failures_of(const TrialRun& trial) const {
    if (!trial.invariant.empty()) return {{.invariant = trial.invariant}};
    std::vector<Failure> failures;
    for (std::size_t i = 0; trial.result && i < trial.result->expectations.size(); ++i) {
      const ExpectationResult& expectation = trial.result->expectations[i];
      if (!expectation.holds && expectation.text == original_.expectation)
        failures.push_back(failure_of(*trial.result, i));
    }
    return failures;
  }

  // An edit can keep a timeline from ending or a client from starting warm, or multiply the events of a run.
  TrialRun run_bounded(const ScenarioPtr& scenario, bool with_findings) const {
    constexpr std::uint64_t kTimesTheEvents = 5, kSpareEvents = 200'000;
    const std::uint64_t limit = kTimesTheEvents * best_events_ + kSpareEvents;
    try {
      return run_trial(scenario, with_findings, [&](std::uint64_t events) { return events < limit && !cancelled_; });
    } catch (const RunStopped& stopped) {
      if (is_user_stop(stopped)) throw;
      return {};
    } catch (const WarmStartFailed&) {
      return {};
    }
  }

  // `done` gets the indices in order. If it returns false, the runs that are in progress are cancelled.
  void in_parallel(std::size_t count, const std::function<void(std::size_t)>& work,
                   const std::function<bool(std::size_t)>& done = {}) {
    const auto finish = [&](std::size_t i) {
      if (const StopReason reason = run_limits.requested; reason != StopReason::none) throw RunStopped{reason, ""};
      if (done && !done(i)) cancelled_ = true;
      return show_progress() && !cancelled_;
    };
    run_ordered(count, plan_.jobs, {work, finish, [this] { return show_progress(); }});
    cancelled_ = false;
  }

  bool try_candidate(ShrinkCandidate candidate) {
    const Assessment assessment = assess(candidate.scenario);
    shrunk_.runs += assessment.runs;
    if (assessment.outcome == Removal::fails) accept(std::move(candidate), assessment);
    return assessment.outcome == Removal::fails;
  }

  void accept(ShrinkCandidate candidate, const Assessment& assessment) {
    best_ = std::move(candidate);
    best_events_ = assessment.events;
    shrunk_.failure = assessment.failure;
    if (!original_.symptom) shrunk_.failure.symptom.reset();  // the search did not keep this symptom
  }

  ShrinkCandidate read(Node root) const { return read_candidate(plan_.scenario->file, std::move(root)); }
  bool has_budget() const { return shrunk_.runs < plan_.max_runs; }

  // Always returns true, which tells a run to continue.
  bool show_progress() const {
    if (plan_.progress) plan_.progress(shrunk_.runs, best_.complexity);
    return true;
  }

  const ShrinkPlan& plan_;
  Failure original_;
  bool needs_faults_ = false;  // the original run passes without its faults
  ShrinkCandidate best_;
  std::uint64_t best_events_ = 0;
  std::set<std::string> rejected_;  // the texts of the candidates that ran and were not accepted
  std::atomic<bool> cancelled_{false};
  ShrunkScenario shrunk_;
};

}  // namespace

std::optional<ShrunkScenario> shrink(const ShrinkPlan& plan) { return Shrinker{plan}.run(); }

}  // namespace kafkasim::sim
