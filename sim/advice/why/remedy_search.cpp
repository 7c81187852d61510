// The search has these phases. Each phase is skipped if the earlier ones have found the fix in its last column.
//
//   phase  tests                                          is skipped after
//   1      the changes for the finding's cause            (never)
//   2      the changes for the client's other waits       a design fix
//   3      the changes for the finding's lesser causes    a sufficient fix
//   4      the usual fixes for this kind of symptom       a sufficient fix
//   5      Kafka's default for each changed setting       a direct fix
//   6      the defaults of client limits and timeouts     a design fix
//   7      pairs of changes that did not help alone       any fix
//   8      the changes that weaken a guarantee            any fix, but only if the budget has cut the search
//
// A design fix corrects the design (ChangePriority::first). A direct fix is any fix but a workaround
// (ChangePriority::last). A sufficient fix is a design fix for failed sends, and a direct fix for other symptoms. Once
// the budget has cut the search, any fix counts as all three.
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

// Whether the reset concerns a number of a client, such as a limit or a timeout, that none of the known fixes changes.
bool is_other_client_limit(const Proposal& reset, const std::vector<Remedy>& remedies) {
  const KeyPath& path = reset.change.path();
  const bool is_of_client = path.owner().kind == KeyOwner::Kind::producer || path.owner().kind == KeyOwner::Kind::group;
  if (!is_of_client || !reset.change.count()) return false;
  const auto is_fix_of_same_key = [&](const Remedy& remedy) {
    return is_fix(remedy) && remedy.proposal.change.path() == path;
  };
  return std::ranges::none_of(remedies, is_fix_of_same_key);
}

// A single change that neither helps enough nor does harm may still help together with another one.
bool may_help_in_pair(const Remedy& remedy) {
  const bool is_single_change = !remedy.proposal.prerequisite;
  return is_single_change && remedy.group() == OutcomeGroup::no_help && !remedy.is_worse() &&
         !remedy.is<outcomes::OnlyFetches>();
}

// A proposal holds its second change in `prerequisite`.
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
  std::erase_if(tried, [](const Remedy& remedy) { return !may_help_in_pair(remedy); });
  stable_order(tried, [](const Remedy& a, const Remedy& b) { return a.effect.remaining < b.effect.remaining; });
  std::vector<Proposal> pairs;
  for (std::size_t second = 1; second < tried.size(); ++second)
    for (std::size_t first = 0; first < second && pairs.size() < kMostPairs; ++first)
      if (tried[first].proposal.change.path() != tried[second].proposal.change.path())
        pairs.push_back(combination_of(tried[first].proposal, tried[second].proposal));
  return pairs;
}

// The number of reruns like the original run that the whole budget pays for. The plan must have a budget.
std::size_t reruns_in_total_budget(const Reruns& reruns) {
  return static_cast<std::size_t>(reruns.plan.budget->total / work_of(*reruns.before));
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
    const bool had_fix_for_a_cause = has_direct_fix();
    try_usual_fixes();
    // A usual fix does not explain a finding without a cause, but a default may. For such a finding, only a fix from
    // phases 1 to 3 makes the defaults needless.
    const bool skips_defaults = lacks_cause() ? had_fix_for_a_cause : has_direct_fix();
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
      if (has_sufficient_fix()) return;
      Finding with_lesser_cause = finding_;
      with_lesser_cause.explanation.cause = cause;
      tests_.test(proposals_for_finding(with_lesser_cause), RemedyTestMode::report_fixes);
    }
  }

  void try_usual_fixes() {
    if (has_sufficient_fix()) return;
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
    std::erase_if(resets, [&](const Proposal& reset) { return !is_other_client_limit(reset, tests_.reported()); });
    tests_.test(resets, RemedyTestMode::report_fixes);
  }

  void try_pairs() {
    if (has_any_fix()) return;
    tests_.test(best_pairs(tests_.tried()), RemedyTestMode::report_fixes);
  }

  void try_weaker_guarantees(const std::vector<Proposal>& for_cause) {
    if (is_cut_by_budget() && has_any_fix()) return;
    tests_.test(for_cause, RemedyTestMode::weaker_guarantees);
  }

  std::vector<Proposal> proposals_for_finding(const Finding& finding) const {
    return with_needed_removals(plan_, proposals_for(scenario_, finding, symptom_));
  }

  bool lacks_cause() const { return finding_.explanation.cause == Cause::unknown; }
  bool is_cut_by_budget() const { return plan_.budget != nullptr && plan_.budget->has_cut_search; }

  bool has_any_fix() const { return std::ranges::any_of(tests_.reported(), is_fix); }
  bool has_design_fix() const { return has_fix_as_good_as(ChangePriority::first); }
  bool has_direct_fix() const { return has_fix_as_good_as(ChangePriority::usual); }

  // A longer timeout lets failed sends succeed but leaves their wait, so only a design fix is sufficient for them.
  bool has_sufficient_fix() const { return symptom_.kind == SymptomKind::failed ? has_design_fix() : has_direct_fix(); }

  bool has_fix_as_good_as(ChangePriority priority) const {
    if (is_cut_by_budget()) return has_any_fix();
    return std::ranges::any_of(tests_.reported(), [&](const Remedy& remedy) {
      return is_fix(remedy) && remedy.proposal.priority <= priority;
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
  std::vector<Rerun> likely{reruns.without_change()};
  likely.append_range(first_blame_reruns(reruns, finding));
  for (const Proposal& proposal : with_needed_removals(plan, proposals_for(*reruns.scenario, finding, reruns.symptom)))
    if (!proposal.is_already_set && !proposal.weakens_guarantee()) likely.push_back(reruns.with(proposal));
  if (plan.budget != nullptr) {
    constexpr std::size_t kRerunsWithoutChange = 1;  // this rerun gives the metric, so it always starts
    likely.resize(std::min(likely.size(), kRerunsWithoutChange + reruns_in_total_budget(reruns)));
  }
  reruns.prefetch(likely);  // starts the reruns on idle threads, and does not wait
  if (!reruns.symptom.metric) reruns.choose_metric();
  return reruns.symptom.expectation || reruns.symptom.metric;
}

std::vector<Remedy> find_remedies(Reruns& reruns, Finding& finding, const RemedyListener& listener) {
  return RemedySearch{reruns, finding, listener}.run();
}

}  // namespace kafkasim::sim
