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

// Whether the change alters the faults or the load, and not the design that has to withstand them.
bool changes_the_test(const Change& change) {
  const KeyPath& path = change.path();
  const bool is_in_timeline = path.owner().kind == KeyOwner::Kind::entry;
  const bool sets_load = path.option() != nullptr && path.option()->role == KeyRole::load;
  // The time that a rebalance listener takes is a part of the load.
  const bool removes_listener_time =
      (path.key() == "on.revoked" || path.key() == "on.assigned") && change.yaml() == "0s";
  // With other groups, a goal would judge other records.
  const bool replaces_all_groups = path == KeyPath{{}, "consumers"};
  return is_in_timeline || sets_load || removes_listener_time || replaces_all_groups;
}

bool can_fail_goal(SymptomKind kind, const ReviewGoal& goal) {
  const SymptomSeverity severity = severity_of(kind);
  if (goal.kind == ReviewGoal::Kind::missing) return severity == SymptomSeverity::loss;
  if (goal.kind == ReviewGoal::Kind::duplicates) return severity == SymptomSeverity::duplication;
  if (goal.kind == ReviewGoal::Kind::order) return severity == SymptomSeverity::reordering;
  return severity == SymptomSeverity::delay;  // for `recovery`, and for the goals that the user has written
}

// The symptoms of the goal's failed conditions, as far as a change can prevent them.
std::vector<Symptom> symptoms_of_failed_conditions(const Result& result, const ReviewedRun& run, std::size_t goal) {
  std::vector<Symptom> symptoms;
  for (const FailedCondition& failure : run.outcome.failures) {
    if (failure.goal != goal) continue;
    for (std::size_t i = 0; i < result.expectations.size(); ++i) {
      if (result.expectations[i].text != failure.condition) continue;
      Symptom symptom = expectation_symptom(result, i);
      if (!symptom.unrelated && !symptom.expects_more) symptoms.push_back(std::move(symptom));
    }
  }
  return symptoms;
}

// Lists the symptoms of the run, beginning with the most likely reason for the failure of the goal.
std::vector<Symptom> symptoms_behind(const Result& result, const ReviewedRun& run, const Design& design,
                                     std::size_t goal) {
  std::vector<Symptom> symptoms = symptoms_of_failed_conditions(result, run, goal);
  for (const Problem& problem : result.problems)
    if (can_fail_goal(problem.kind, design.goals[goal])) symptoms.push_back(problem_symptom(result, problem));
  for (const Problem& problem : result.problems)
    if (!can_fail_goal(problem.kind, design.goals[goal])) symptoms.push_back(problem_symptom(result, problem));
  return symptoms;
}

// Runs the scenario with its analysis as a single job of the host, which can interrupt the run.
Result explained_run(const ScenarioPtr& scenario, const JudgeHost& host) {
  std::optional<Result> result;
  const RunWatch watch{.go_on = [&](std::uint64_t, Instant now) { return host.go_on(now); }};
  host.for_each(1, [&](std::size_t) { result = run_scenario(scenario, watch); });
  return std::move(result).value();
}

// Collects the candidates without duplicates. A proposal that weakens a guarantee always goes to the list `weaker`.
class CandidateLists {
 public:
  void add_for_cause(std::vector<Proposal> proposals) { add_to(lists_.for_cause, std::move(proposals)); }
  void add_others(std::vector<Proposal> proposals) { add_to(lists_.others, std::move(proposals)); }
  bool has_any_for_cause() const { return !lists_.for_cause.empty(); }
  FixCandidates take() { return std::move(lists_); }

 private:
  void add_to(std::vector<Proposal>& list, std::vector<Proposal> proposals) {
    for (Proposal& proposal : proposals) {
      // If the change conflicts with keys of the scenario, the removal of these keys becomes its prerequisite.
      if (!proposal.prerequisite) proposal.prerequisite = proposal.conflicts.removal();
      if (proposal.is_already_set || changes_the_test(proposal.change)) continue;
      if (proposal.prerequisite && changes_the_test(*proposal.prerequisite)) continue;
      const bool is_new = known_.emplace(proposal.change, proposal.prerequisite).second;
      if (!is_new) continue;
      if (proposal.weakens_guarantee())
        lists_.weaker.push_back(std::move(proposal));
      else
        list.push_back(std::move(proposal));
    }
  }

  FixCandidates lists_;
  std::set<std::pair<Change, std::optional<Change>>> known_;  // pairs of a change and its prerequisite
};

}  // namespace

FixCandidates fix_candidates(const WantedRun& failed, std::size_t goal, const JudgeHost& host) {
  const DesignReview& reviewed = failed.review->designs[failed.design];
  // A scale model shows the causes, but a proposal needs the values of the full size.
  const auto scenario = std::make_shared<const Scenario>(scenario_of_run(failed));
  const Result result =
      explained_run(std::make_shared<const Scenario>(scaled(*scenario, reviewed.runs.at(failed.id).scale)), host);
  CandidateLists candidates;
  const bool is_rack_fault = reviewed.design.faults[failed.id.fault].meets == ReviewFault::Subject::rack;
  if (is_rack_fault) candidates.add_for_cause(quorum_changes(scenario->cluster));

  for (const Symptom& asked : symptoms_behind(result, reviewed.runs.at(failed.id), reviewed.design, goal)) {
    const Answer answer = explain(result, asked);
    const Symptom& symptom = answer.symptom;
    const FixSubject subject = fix_subject(*scenario, answer.finding, symptom);
    const std::vector<Proposal> for_finding = proposals_for(*scenario, answer.finding, symptom);
    // The first finding that yields a candidate counts as the cause.
    if (candidates.has_any_for_cause())
      candidates.add_others(for_finding);
    else
      candidates.add_for_cause(for_finding);

    for (const Proposal& proposal : for_finding) candidates.add_others(further_values(proposal, subject));
    for (const Finding& related : related_findings(answer.finding, symptom))
      candidates.add_others(proposals_for(*scenario, related, symptom));
    candidates.add_others(propose_all(usual_fixes(symptom.kind), subject));
    candidates.add_others(resets_to_defaults(symptom, *scenario));
  }
  return candidates.take();
}

}  // namespace kafkasim::sim
