#include "sim/advice/review/fix/fix_candidates.hpp"

#include <memory>
#include <optional>
#include <set>
#include <utility>

#include "sim/advice/fixes/fix_table.hpp"
#include "sim/advice/fixes/non_default_settings.hpp"
#include "sim/advice/fixes/proposals.hpp"
#include "sim/advice/review/zone_outage.hpp"
#include "sim/advice/symptoms/expectation_symptom.hpp"
#include "sim/advice/symptoms/symptom_choice.hpp"
#include "sim/advice/why/answer.hpp"
#include "sim/api/run.hpp"

namespace kafkasim::sim {
namespace {

// The time of a rebalance listener belongs to the load too. A change of all groups would give a goal other records to
// judge.
bool changes_the_test(const Change& change) {
  const KeyPath& path = change.path();
  const Option* option = path.option();
  const bool removes_listener_time =
      (path.key() == "on.revoked" || path.key() == "on.assigned") && change.yaml() == "0s";
  return path.owner().kind == KeyOwner::Kind::entry || (option != nullptr && option->role == KeyRole::load) ||
         removes_listener_time || path == KeyPath{{}, "consumers"};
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

Result explained_run(const ScenarioPtr& scenario, const JudgeHost& host) {
  std::optional<Result> result;
  const RunWatch watch{.go_on = [&](std::uint64_t, Instant now) { return host.go_on(now); }};
  host.for_each(1, [&](std::size_t) { result = run_scenario(scenario, watch); });
  return std::move(result).value();
}

// Sorts proposals into the lists, each one once.
class CandidateLists {
 public:
  void add(std::vector<Proposal>& list, std::vector<Proposal> proposals) {
    for (Proposal& proposal : proposals) {
      if (!proposal.prerequisite) proposal.prerequisite = proposal.conflicts.removal();
      const bool alters_test =
          changes_the_test(proposal.change) || (proposal.prerequisite && changes_the_test(*proposal.prerequisite));
      if (proposal.is_already_set || alters_test || !known_.emplace(proposal.change, proposal.prerequisite).second)
        continue;
      (proposal.weakens_guarantee() ? lists.weaker : list).push_back(std::move(proposal));
    }
  }

  FixCandidates lists;

 private:
  std::set<std::pair<Change, std::optional<Change>>> known_;
};

}  // namespace

FixCandidates fix_candidates(const WantedRun& failed, std::size_t goal, const JudgeHost& host) {
  const auto scenario = std::make_shared<const Scenario>(scenario_of_run(failed));
  const Result result = explained_run(scenario, host);
  const DesignReview& reviewed = failed.review->designs[failed.design];
  CandidateLists candidates;
  auto& [for_cause, others, weaker] = candidates.lists;
  if (reviewed.design.faults[failed.id.fault].meets == ReviewFault::Subject::rack)
    candidates.add(for_cause, quorum_changes(scenario->cluster));
  for (const Symptom& asked : symptoms_behind(result, reviewed.runs.at(failed.id), reviewed.design, goal)) {
    const Answer answer = explain(result, asked);
    const Symptom& symptom = answer.symptom;
    const FixSubject subject = fix_subject(*scenario, answer.finding, symptom);
    const std::vector<Proposal> own = proposals_for(*scenario, answer.finding, symptom);
    candidates.add(for_cause.empty() ? for_cause : others, own);
    for (const Proposal& proposal : own) candidates.add(others, further_values(proposal, subject));
    for (const Finding& related : related_findings(answer.finding, symptom))
      candidates.add(others, proposals_for(*scenario, related, symptom));
    candidates.add(others, propose_all(usual_fixes(symptom.kind), subject));
    candidates.add(others, resets_to_defaults(symptom, *scenario));
  }
  return std::move(candidates.lists);
}

}  // namespace kafkasim::sim
