#include "sim/advice/review/fix_candidates.hpp"

#include <algorithm>
#include <memory>
#include <optional>
#include <set>
#include <string>

#include "sim/advice/fixes/fix_table.hpp"
#include "sim/advice/fixes/non_default_settings.hpp"
#include "sim/advice/review/zone_outage.hpp"
#include "sim/advice/why/answer.hpp"
#include "sim/api/recorded_run.hpp"

namespace kafkasim::sim {
namespace {

// The processing times belong to the load. A change of all groups would give a goal other records to judge.
bool changes_the_test(const std::string& set) {
  const std::string path = set.substr(0, set.find('='));
  return path.starts_with("timeline.") || path == "consumers" || path.ends_with(".rate") || path.ends_with(".key") ||
         path.ends_with(".process") || set.ends_with(".on.revoked=0s") || set.ends_with(".on.assigned=0s");
}

bool can_fail_goal(SymptomKind kind, const ReviewGoal& goal) {
  const SymptomSeverity severity = severity_of(kind);
  if (goal.kind == ReviewGoal::Kind::missing) return severity == SymptomSeverity::loss;
  if (goal.kind == ReviewGoal::Kind::duplicates) return severity == SymptomSeverity::duplication;
  if (goal.kind == ReviewGoal::Kind::order) return severity == SymptomSeverity::reordering;
  return severity == SymptomSeverity::delay;
}

// The first symptom is the one that most likely fails the goal.
std::vector<Symptom> symptoms_behind(const Result& result, const ReviewedRun& run, const Design& design,
                                     std::size_t goal) {
  std::vector<Symptom> symptoms;
  for (const FailedCondition& failure : run.outcome.failures)
    for (std::size_t i = 0; i < result.expectations.size(); ++i)
      if (failure.goal == goal && result.expectations[i].text == failure.condition)
        if (Symptom symptom = expectation_symptom(result, i); !symptom.unrelated && !symptom.expects_more)
          symptoms.push_back(std::move(symptom));
  for (const bool fits : {true, false})
    for (const Problem& problem : result.problems)
      if (can_fail_goal(problem.kind, design.goals[goal]) == fits) symptoms.push_back(problem_symptom(result, problem));
  return symptoms;
}

}  // namespace

FixCandidates fix_candidates(const WantedRun& failed, std::size_t goal, const JudgeHost& host) {
  const auto scenario = std::make_shared<const Scenario>(scenario_of_run(failed));
  std::optional<Result> result;
  RunWatch watch;
  watch.go_on = [&](std::uint64_t, Instant now) { return host.go_on(now); };
  host.for_each(1, [&](std::size_t) { result = run_recorded(scenario, watch); });
  FixCandidates candidates;
  std::set<std::string> known;
  const auto add = [&](std::size_t list, std::vector<ConfigChange> changes) {
    for (ConfigChange& change : changes) {
      if (change.prerequisite.empty()) change.prerequisite = change.conflicts.removal();
      if (!change.already_set && !changes_the_test(change.set) && !changes_the_test(change.prerequisite) &&
          known.insert(change.set + " " + change.prerequisite).second)
        candidates[change.tradeoff.empty() ? list : 2].push_back(std::move(change));
    }
  };
  const DesignReview& reviewed = failed.review->designs[failed.design];
  if (reviewed.design.faults[failed.id.fault].meets == ReviewFault::Subject::rack)
    add(0, quorum_changes(scenario->cluster));
  for (const Symptom& asked : symptoms_behind(*result, reviewed.runs.at(failed.id), reviewed.design, goal)) {
    const Answer answer = explain(*result, asked);
    const Symptom& symptom = answer.symptom;
    const std::vector<ConfigChange> own = candidate_changes(answer.finding, symptom, *scenario);
    add(candidates[0].empty() ? 0 : 1, own);
    for (const ConfigChange& change : own) add(1, further_values(change, answer.finding, symptom, *scenario));
    for (const Finding& related : related_findings(answer.finding, symptom))
      add(1, candidate_changes(related, symptom, *scenario));
    add(1, applicable_changes(usual_rows(symptom.kind), answer.finding, symptom, *scenario));
    add(1, resets_to_defaults(symptom, *scenario));
  }
  return candidates;
}

}  // namespace kafkasim::sim
