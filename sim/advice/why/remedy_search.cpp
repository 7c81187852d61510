// begin_reruns_and_choose_metric() starts the first reruns early, and find_remedies() then runs the search.
//
// A fix is a change that removes the symptom without weakening a guarantee. The search asks for three grades of fix:
// - A design fix corrects the design (ChangePriority::first).
// - A direct fix is a design fix or an ordinary change (ChangePriority::usual).
// - "Any fix" also includes a workaround (ChangePriority::last).
// Once the budget has left a rerun out ("has cut the search"), any fix counts as a design fix and as a direct fix.
//
// A phase is skipped if the earlier phases have found the fix in its last column.
//
//   phase  tests                                          is skipped after
//   1      the changes for the finding's cause            (never)
//   2      the changes for the client's other waits       a design fix
//   3      the changes for the finding's lesser causes    a direct fix; for failed sends, only a design fix
//   4      the usual fixes for this kind of symptom       a direct fix; for failed sends, only a design fix
//   5      Kafka's default for each changed setting       a direct fix
//   6      the defaults of client limits and timeouts     a design fix
//   7      pairs of changes that did not help alone       any fix
//   8      the changes that weaken a guarantee            any fix, but only if the budget has cut the search
#include "sim/advice/why/remedy_search.hpp"

#include <algorithm>
#include <initializer_list>
#include <utility>

#include "core/base/stable_order.hpp"
#include "sim/advice/fixes/fix_table.hpp"
#include "sim/advice/fixes/non_default_settings.hpp"
#include "sim/advice/fixes/proposals.hpp"
#include "sim/advice/reruns/blame.hpp"
#include "sim/advice/why/remedy_tests.hpp"

namespace kafkasim::sim {
namespace {

// A reset is a proposal that restores Kafka's default. The function returns whether `reset` concerns a numeric setting
// of a client, such as a limit or a timeout, that no fix among `remedies` changes.
bool is_client_limit_without_fix(const Proposal& reset, const std::vector<Remedy>& remedies) {
  const KeyPath& path = reset.change.path();
  const bool is_of_client = path.owner().kind == KeyOwner::Kind::producer || path.owner().kind == KeyOwner::Kind::group;
  const bool is_whole_number = reset.change.count().has_value();
  if (!is_of_client || !is_whole_number) return false;
  const auto is_fix_of_same_key = [&](const Remedy& remedy) {
    return is_fix(remedy) && remedy.proposal.change.path() == path;
  };
  return std::ranges::none_of(remedies, is_fix_of_same_key);
}

// A single change that neither helps enough nor does harm may still help together with another one.
bool may_help_in_pair(const Remedy& remedy) {
  const bool is_single_change = !remedy.proposal.prerequisite;
  const bool is_harmless_but_no_fix = remedy.group() == OutcomeGroup::no_help && !remedy.is_worse();
  // With the outcome OnlyFetches, poll() returns the records earlier, but their processing ends just as late.
  return is_single_change && is_harmless_but_no_fix && !remedy.is<outcomes::OnlyFetches>();
}

// One proposal with both changes. A proposal holds its second change in `prerequisite`.
Proposal combination_of(const Proposal& first, const Proposal& second) {
  Proposal pair{.change = first.change,
                .prerequisite = second.change,
                .risks = first.risks,
                .growth = std::max(first.growth, second.growth)};
  if (first.risks != second.risks) pair.risks.append_range(second.risks);
  return pair;
}

// The pairs of the single changes that have left the least of the symptom. If A is the best change and D the fourth
// best, the order is AB, AC, BC, AD, BD, CD. Two changes of the same setting cannot form a pair.
std::vector<Proposal> best_pairs(std::vector<Remedy> tried) {
  constexpr std::size_t kMostPairs = 6;
  std::erase_if(tried, [](const Remedy& remedy) { return !may_help_in_pair(remedy); });
  stable_order(tried, [](const Remedy& a, const Remedy& b) { return a.effect.remaining < b.effect.remaining; });
  std::vector<Proposal> pairs;
  for (std::size_t second = 1; second < tried.size(); ++second)
    for (std::size_t first = 0; first < second && pairs.size() < kMostPairs; ++first)
      if (tried[first].proposal.change.path() != tried[second].proposal.change.path())
        pairs.push_back(combination_of(tried[first].proposal, tried[second].proposal));
  return pairs;
}

// The reruns that the answer will probably need, in the order in which it needs them, and at most as many as the budget
// pays for.
std::vector<Rerun> likely_first_reruns(const Reruns& reruns, const Finding& finding) {
  const WhatIfPlan& plan = reruns.plan;
  std::vector<Rerun> likely{reruns.without_change()};
  likely.append_range(first_blame_reruns(reruns, finding));
  for (const Proposal& proposal : with_needed_removals(plan, proposals_for(*reruns.scenario, finding, reruns.symptom)))
    if (!proposal.is_already_set && !proposal.weakens_guarantee()) likely.push_back(reruns.with(proposal));
  if (plan.budget == nullptr) return likely;

  constexpr std::size_t kRerunsWithoutChange = 1;  // this rerun gives the metric, so it always starts
  const std::int64_t work_of_rerun = work_of(*reruns.before);
  const auto reruns_in_budget = static_cast<std::size_t>(plan.budget->total / work_of_rerun);
  likely.resize(std::min(likely.size(), kRerunsWithoutChange + reruns_in_budget));
  return likely;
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
    tests_.test(for_cause, RemedyTestMode::report_all);
    try_overlapping_waits();
    try_lesser_causes();
    const bool had_direct_fix_before_usual_fixes = has_direct_fix();
    try_usual_fixes();
    // If the finding has no cause, a default that helps can reveal one, which a usual fix cannot. A usual fix is
    // therefore no reason to skip the defaults for such a finding.
    const bool skips_defaults = lacks_cause() ? had_direct_fix_before_usual_fixes : has_direct_fix();
    if (!skips_defaults) try_defaults();
    try_defaults_of_client_limits();
    try_pairs();
    try_weaker_guarantees(for_cause);
    return tests_.reported();
  }

 private:
  void try_overlapping_waits() {
    for (const Finding& wait : symptom_.waits) {
      if (has_design_fix()) return;
      tests_.test(proposals_for_finding(wait), RemedyTestMode::report_fixes);
    }
  }

  void try_lesser_causes() {
    for (const Cause cause : finding_.explanation.lesser_causes) {
      if (has_fix_for_kind_of_symptom()) return;
      Finding with_lesser_cause = finding_;
      with_lesser_cause.explanation.cause = cause;
      tests_.test(proposals_for_finding(with_lesser_cause), RemedyTestMode::report_fixes);
    }
  }

  void try_usual_fixes() {
    if (has_fix_for_kind_of_symptom()) return;
    const FixSubject subject = fix_subject(scenario_, finding_, symptom_);
    const std::vector<Proposal> proposals = propose_all(usual_fixes(symptom_.kind), subject);
    tests_.test(with_needed_removals(plan_, proposals), RemedyTestMode::report_harmless);
  }

  // The first setting whose default helps becomes the cause of a finding that has none.
  void try_defaults() {
    const std::size_t reported_before = tests_.reported().size();
    tests_.test(resets_to_defaults(symptom_, scenario_), RemedyTestMode::report_fixes);
    if (!lacks_cause() || tests_.reported().size() == reported_before) return;
    const Remedy& first_helpful_reset = tests_.reported()[reported_before];
    finding_.explanation.append(cause_of_setting(first_helpful_reset.proposal.change, scenario_));
  }

  void try_defaults_of_client_limits() {
    if (has_design_fix()) return;
    std::vector<Proposal> resets = resets_to_defaults(symptom_, scenario_);
    std::erase_if(resets,
                  [&](const Proposal& reset) { return !is_client_limit_without_fix(reset, tests_.reported()); });
    tests_.test(resets, RemedyTestMode::report_fixes);
  }

  void try_pairs() {
    if (has_any_fix()) return;
    tests_.test(best_pairs(tests_.tried()), RemedyTestMode::report_fixes);
  }

  void try_weaker_guarantees(const std::vector<Proposal>& for_cause) {
    if (is_cut_by_budget() && has_any_fix()) return;
    tests_.test(for_cause, RemedyTestMode::test_weaker_guarantees);
  }

  std::vector<Proposal> proposals_for_finding(const Finding& finding) const {
    return with_needed_removals(plan_, proposals_for(scenario_, finding, symptom_));
  }

  bool lacks_cause() const { return finding_.explanation.cause == Cause::unknown; }
  bool is_cut_by_budget() const { return plan_.budget != nullptr && plan_.budget->has_cut_search; }

  bool has_any_fix() const { return std::ranges::any_of(tests_.reported(), is_fix); }
  bool has_design_fix() const { return has_fix_with_priority({ChangePriority::first}); }
  bool has_direct_fix() const { return has_fix_with_priority({ChangePriority::first, ChangePriority::usual}); }

  // A longer timeout lets failed sends succeed but leaves their wait, so failed sends need a design fix.
  bool has_fix_for_kind_of_symptom() const {
    return symptom_.kind == SymptomKind::failed ? has_design_fix() : has_direct_fix();
  }

  bool has_fix_with_priority(std::initializer_list<ChangePriority> priorities) const {
    if (is_cut_by_budget()) return has_any_fix();
    return std::ranges::any_of(tests_.reported(), [&](const Remedy& remedy) {
      return is_fix(remedy) && std::ranges::contains(priorities, remedy.proposal.priority);
    });
  }

  const WhatIfPlan& plan_;
  const Symptom& symptom_;
  const Scenario& scenario_;
  Finding& finding_;
  RemedyTests tests_;
};

}  // namespace

bool begin_reruns_and_choose_metric(Reruns& reruns, const Finding& finding) {
  reruns.prefetch(likely_first_reruns(reruns, finding));  // starts the reruns on idle threads, and does not wait
  if (!reruns.symptom.metric) reruns.choose_metric();
  return reruns.symptom.expectation || reruns.symptom.metric;
}

std::vector<Remedy> find_remedies(Reruns& reruns, Finding& finding, const RemedyListener& listener) {
  return RemedySearch{reruns, finding, listener}.run();
}

}  // namespace kafkasim::sim
