#include "sim/advice/why/remedy_search.hpp"

#include <algorithm>
#include <utility>

#include "core/base/stable_order.hpp"
#include "sim/advice/fixes/fix_table.hpp"
#include "sim/advice/fixes/non_default_settings.hpp"
#include "sim/advice/fixes/proposals.hpp"
#include "sim/advice/reruns/blame.hpp"
#include "sim/advice/why/remedy_tests.hpp"

namespace kafkasim::sim {
namespace {

// If a fix is known, a reset is still worth a rerun for a client's limit or timeout that no fix changes.
bool is_other_client_limit(const Proposal& reset, const std::vector<Remedy>& remedies) {
  const KeyPath& path = reset.change.path();
  const bool is_of_client = path.owner().kind == KeyOwner::Kind::producer || path.owner().kind == KeyOwner::Kind::group;
  return is_of_client && reset.change.count() && std::ranges::none_of(remedies, [&](const Remedy& remedy) {
           return is_fix(remedy) && remedy.proposal.change.path() == path;
         });
}

Proposal combination_of(const Proposal& first, const Proposal& second) {
  Proposal pair{.change = first.change,
                .prerequisite = second.change,
                .risks = first.risks,
                .growth = std::max(first.growth, second.growth)};
  if (first.risks != second.risks) pair.risks.append_range(second.risks);
  return pair;
}

// The pairs of the single changes that have left the least of the symptom. Two changes of one key are no pair.
std::vector<Proposal> best_pairs(std::vector<Remedy> tried) {
  constexpr std::size_t kMostPairs = 6;
  std::erase_if(tried, [](const Remedy& remedy) {
    return remedy.group() != OutcomeGroup::no_help || remedy.is_worse() || remedy.is<outcomes::OnlyFetches>() ||
           remedy.proposal.prerequisite;
  });
  stable_order(tried, [](const Remedy& a, const Remedy& b) { return a.effect.remaining < b.effect.remaining; });
  std::vector<Proposal> pairs;
  for (std::size_t second = 1; second < tried.size(); ++second)
    for (std::size_t first = 0; first < second && pairs.size() < kMostPairs; ++first)
      if (tried[first].proposal.change.path() != tried[second].proposal.change.path())
        pairs.push_back(combination_of(tried[first].proposal, tried[second].proposal));
  return pairs;
}

class RemedySearch {
 public:
  RemedySearch(Reruns& reruns, Finding& finding, const RemedyListener& listener)
      : plan_{reruns.plan},
        symptom_{reruns.symptom},
        scenario_{*reruns.scenario},
        finding_{finding},
        tests_{reruns, finding, listener} {}

  std::vector<Remedy> run() {
    const std::vector<Proposal> for_cause = proposals_for_finding(finding_);
    tests_.test(for_cause, Reported::all);
    try_related_causes();
    const bool had_fix = has_fix(ChangePriority::usual);
    try_usual_fixes();
    try_defaults(had_fix);
    try_defaults_of_client_limits();
    if (!has_fix(ChangePriority::last)) tests_.test(best_pairs(tests_.tried()), Reported::fixes);
    if (!is_short() || !has_fix(ChangePriority::last)) tests_.test(for_cause, Reported::weaker);
    return tests_.reported();
  }

 private:
  // A longer timeout lets failed sends succeed but leaves their wait, so only a corrected design is enough for them.
  ChangePriority enough_for_symptom() const {
    return symptom_.kind == SymptomKind::failed ? ChangePriority::first : ChangePriority::usual;
  }

  // The client's waits at the same time come first, and then the lesser causes.
  void try_related_causes() {
    const std::vector<Finding> related = related_findings(finding_, symptom_);
    for (std::size_t i = 0; i < related.size(); ++i) {
      const bool is_wait = i < symptom_.waits.size();
      if (!has_fix(is_wait ? ChangePriority::first : enough_for_symptom()))
        tests_.test(proposals_for_finding(related[i]), Reported::fixes);
    }
  }

  void try_usual_fixes() {
    if (has_fix(enough_for_symptom())) return;
    const FixSubject subject = fix_subject(scenario_, finding_, symptom_);
    tests_.test(with_needed_removals(plan_, propose_all(usual_fixes(symptom_.kind), subject)), Reported::gains);
  }

  // A usual fix does not explain a finding without a cause, so only an earlier fix makes this phase needless for it.
  void try_defaults(bool had_fix) {
    const bool lacks_cause = finding_.explanation.cause == Cause::unknown;
    if (lacks_cause ? had_fix : has_fix(ChangePriority::usual)) return;
    const std::size_t known = tests_.reported().size();
    tests_.test(resets_to_defaults(symptom_, scenario_), Reported::fixes);
    if (lacks_cause && tests_.reported().size() > known)
      finding_.explanation.append(cause_of_setting(tests_.reported()[known].proposal.change, scenario_));
  }

  void try_defaults_of_client_limits() {
    if (has_fix(ChangePriority::first)) return;
    std::vector<Proposal> resets = resets_to_defaults(symptom_, scenario_);
    std::erase_if(resets, [&](const Proposal& reset) { return !is_other_client_limit(reset, tests_.reported()); });
    tests_.test(resets, Reported::fixes);
  }

  std::vector<Proposal> proposals_for_finding(const Finding& finding) const {
    return with_needed_removals(plan_, proposals_for(scenario_, finding, symptom_));
  }

  bool is_short() const { return plan_.budget != nullptr && plan_.budget->has_shortened; }

  // Whether a fix has this priority or a better one. A search that has run out of its budget is content with any fix.
  bool has_fix(ChangePriority lowest) const {
    return std::ranges::any_of(tests_.reported(), [&](const Remedy& remedy) {
      return is_fix(remedy) && (is_short() || remedy.proposal.priority <= lowest);
    });
  }

  const WhatIfPlan& plan_;
  const Symptom& symptom_;
  const Scenario& scenario_;
  Finding& finding_;
  RemedyTests tests_;
};

}  // namespace

bool begin_reruns(Reruns& reruns, const Finding& finding) {
  const WhatIfPlan& plan = reruns.plan;
  std::vector<Rerun> first{reruns.without_change()};
  first.append_range(first_blame_reruns(reruns, finding));
  for (const Proposal& proposal : with_needed_removals(plan, proposals_for(*reruns.scenario, finding, reruns.symptom)))
    if (!proposal.is_already_set && !proposal.weakens_guarantee()) first.push_back(reruns.with(proposal));
  if (plan.budget != nullptr)
    first.resize(std::min(first.size(), 1 + static_cast<std::size_t>(plan.budget->total / work_of(*reruns.before))));
  reruns.expect(first);
  if (!reruns.symptom.metric) reruns.choose_metric();
  return reruns.symptom.expectation || reruns.symptom.metric;
}

std::vector<Remedy> find_remedies(Reruns& reruns, Finding& finding, const RemedyListener& listener) {
  return RemedySearch{reruns, finding, listener}.run();
}

}  // namespace kafkasim::sim
