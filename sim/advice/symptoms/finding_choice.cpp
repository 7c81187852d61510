// If Result::problems lists the symptom, select() takes the finding from that entry. Otherwise it has three steps:
// 1. It collects the findings of the symptom's kind and client.
// 2. It drops those that measure something else, such as another order, another metric or the start-up of a group.
// 3. It chooses one finding by a rule for the kind.
// A finding with a weight of 0 is minor: the key events of the run omit it.
#include "sim/advice/symptoms/finding_choice.hpp"

#include <algorithm>
#include <functional>
#include <map>
#include <tuple>

#include "sim/advice/symptoms/expectation_symptom.hpp"
#include "sim/analysis/causes/operations/store_counts.hpp"
#include "sim/record/result/start_up.hpp"
#include "sim/scenario/model/client_names.hpp"

namespace kafkasim::sim {
namespace {

using Scope = Finding::Scope;
using Findings = std::vector<const Finding*>;

// The largest finding of the first scope in `scopes` that has any.
const Finding* largest_in_first_scope(const Findings& findings, std::initializer_list<Scope> scopes) {
  for (const Scope scope : scopes) {
    const Finding* largest = nullptr;
    for (const Finding* finding : findings)
      if (finding->scope == scope && (largest == nullptr || finding->amount > largest->amount)) largest = finding;
    if (largest != nullptr) return largest;
  }
  return nullptr;
}

// Selects the largest finding of the cause that affects the most records.
Selection select_by_main_cause(const Findings& findings) {
  std::map<Cause, std::int64_t> totals;
  Selection selection;
  for (const Finding* finding : findings) {
    totals[finding->explanation.cause] += finding->amount;
    selection.total_affected += finding->amount;
  }
  // A known cause comes first, because an error that follows from an earlier one often has no cause of its own.
  const auto rank = [&](const Finding* finding) {
    const Cause cause = finding->explanation.cause;
    const bool is_major_error = finding->kind == SymptomKind::errors && finding->weight > 0;
    return std::tuple{cause != Cause::unknown, is_major_error, totals[cause], finding->amount};
  };
  for (const Finding* finding : findings)
    if (selection.finding == nullptr || rank(finding) > rank(selection.finding)) selection.finding = finding;
  if (selection.finding != nullptr) selection.share = totals[selection.finding->explanation.cause];
  return selection;
}

// Whether the lag at the end is only a few records that await their commit, compared with a large peak.
bool is_negligible_final_lag(const Finding& at_end, const Finding* peak) {
  constexpr std::int64_t kLargePeakFactor = 100;
  if (at_end.explanation.cause != Cause::not_yet_committed) return false;
  return peak != nullptr && peak->weight > 0 && at_end.amount * kLargePeakFactor < peak->amount;
}

// A group that falls behind during the traffic comes first, then a lag that remains at the end, and then the peak.
const Finding* select_lag(const Result& result, const Findings& findings) {
  const Finding* during_traffic = largest_in_first_scope(findings, {Scope::end_of_traffic, Scope::incident});
  if (during_traffic != nullptr && !keeps_up(result, during_traffic->client, during_traffic->amount))
    return during_traffic;

  const Finding* peak = largest_in_first_scope(findings, {Scope::maximum});
  // In a run that is cut off when its traffic ends, a lag at the end is normal.
  const Finding* at_end = result.cut_off ? nullptr : largest_in_first_scope(findings, {Scope::end_of_run});
  if (at_end != nullptr) return is_negligible_final_lag(*at_end, peak) ? peak : at_end;

  if (peak == nullptr) return during_traffic;
  // A lag with a known cause says more than a minor peak.
  const bool has_known_cause = during_traffic != nullptr && during_traffic->explanation.cause != Cause::unknown;
  const bool peak_is_minor = peak->weight <= 0;
  return has_known_cause && peak_is_minor ? during_traffic : peak;
}

// Keeps only the preferred findings. If no finding is preferred, all stay.
void prefer(Findings& findings, const std::function<bool(const Finding&)>& is_preferred) {
  const auto is_other = [&](const Finding* finding) { return !is_preferred(*finding); };
  if (!std::ranges::all_of(findings, is_other)) std::erase_if(findings, is_other);
}

// Several findings count the same records: in the order of a key or of a producer, and on delivery or in processing.
// Three preferences choose among them, the strongest first:
// 1. A finding has the amount that the expectation has measured. `expected` is null if there is no expectation.
// 2. A finding is not about the order of a producer. This is skipped if the amount has matched and the expectation
//    does not ask for keys.
// 3. A finding is about the order of a key if the expectation asks for keys, and about another order otherwise.
void keep_one_order(Findings& findings, const ExpectationResult* expected) {
  const auto has_measured_amount = [&](const Finding& finding) {
    return expected != nullptr && finding.amount == expected->measured.number;
  };
  const bool amount_decides =
      std::ranges::any_of(findings, [&](const Finding* finding) { return has_measured_amount(*finding); });
  const bool asks_for_keys = expected != nullptr && selects_keys(*expected);
  prefer(findings, has_measured_amount);
  if (!amount_decides || asks_for_keys)
    prefer(findings, [](const Finding& finding) { return finding.type() != FindingType::producer_order; });
  prefer(findings, [&](const Finding& finding) { return (finding.type() == FindingType::key_order) == asks_for_keys; });
}

// A finding with `only_for` explains only an expectation on that metric. For such an expectation it replaces all other
// findings, and for any other symptom it is dropped.
void keep_findings_for_metric(Findings& findings, const Symptom& symptom) {
  prefer(findings, [&](const Finding& finding) { return is_made_for(finding, symptom); });
  std::erase_if(findings,
                [&](const Finding* finding) { return !finding->only_for.empty() && !is_made_for(*finding, symptom); });
}

// The p99 latency, unless the start-up of a group accounts for it and the median is high too. Records that were written
// before the group started say nothing about the usual latency.
const Finding* select_latency(const Result& result, const Findings& findings) {
  const Finding* p99 = largest_in_first_scope(findings, {Scope::p99});
  if (p99 == nullptr) return nullptr;
  const Finding* median = largest_in_first_scope(findings, {Scope::median});
  const bool p99_is_of_start_up = p99->entries.empty() && is_start_up_wait(result, p99->client, Duration{p99->amount});
  const bool median_is_high = median != nullptr && median->weight > 0;
  return p99_is_of_start_up && median_is_high ? median : p99;
}

// Drops the effects of a group's start-up, if the run has a notable problem apart from them.
void drop_start_up_findings(const Result& result, Findings& findings) {
  const auto is_of_start_up = [&](const Finding* finding) { return is_start_up_effect(result, *finding); };
  const auto is_other_problem = [&](const Finding* finding) {
    const bool is_notable = finding->weight > 0 || !finding->entries.empty() || finding->kind == SymptomKind::pause;
    return is_notable && !is_of_start_up(finding);
  };
  if (std::ranges::any_of(findings, is_other_problem)) std::erase_if(findings, is_of_start_up);
}

// Drops the minor waits without a known cause, unless all waits are minor.
void drop_minor_unexplained_waits(Findings& findings) {
  if (std::ranges::none_of(findings, [](const Finding* finding) { return finding->weight > 0; })) return;
  std::erase_if(findings, [](const Finding* finding) {
    return finding->weight == 0 && finding->explanation.cause == Cause::unknown;
  });
}

// The longest stall if it makes up at least half of the slowest record's wait, and otherwise that record.
const Finding* select_wait(const Findings& findings) {
  const Finding* stall = largest_in_first_scope(findings, {Scope::incident});
  const Finding* slowest = largest_in_first_scope(findings, {Scope::maximum});
  if (stall == nullptr) return slowest;
  if (slowest == nullptr) return stall;
  return stall->amount * 2 >= slowest->amount ? stall : slowest;
}

// The kind of the findings that explain the symptom. The analysis reports the maximum of a latency as an outage.
SymptomKind finding_kind_for(const Symptom& symptom) {
  const bool is_max_latency = symptom.kind == SymptomKind::latency && symptom.scope == Scope::maximum;
  return is_max_latency ? SymptomKind::outage : symptom.kind;
}

Findings findings_matching(const Result& result, const Symptom& symptom) {
  const SymptomKind kind = finding_kind_for(symptom);
  Findings findings;
  for (const Finding& finding : kind == SymptomKind::controller ? result.controller_outages : result.findings) {
    if (finding.kind != kind || !matches_client(finding.client, symptom.client)) continue;
    if (symptom.number != 0 && finding.number != symptom.number) continue;
    // Wrong counts in a state store share their kinds with skipped and duplicated records.
    if (is_wrong_count(finding.kind, finding.scope) == is_wrong_count(symptom)) findings.push_back(&finding);
  }
  return findings;
}

}  // namespace

Selection largest_part(const Result& result, const Problem& problem) {
  const std::vector<std::size_t>& largest = problem.parts.empty() ? problem.findings : problem.parts[0].findings;
  if (largest.empty()) return {};
  const std::vector<Finding>& findings = findings_of(result, problem);
  Selection selection{.finding = &findings[largest.front()]};
  if (!problem.is_sum) return selection;
  selection.total_affected = problem.total;
  for (const std::size_t index : problem.findings)
    if (findings[index].explanation.cause == selection.finding->explanation.cause)
      selection.share = std::min(problem.total, selection.share + findings[index].amount);
  return selection;
}

bool is_made_for(const Finding& finding, const Symptom& symptom) {
  if (finding.only_for.empty() || !symptom.condition) return false;
  // The end of the name decides, so that a finding for `end_to_end` also explains `max_end_to_end`.
  return std::ranges::any_of(expressions_in(*symptom.condition), [&](const Expression* expression) {
    return expression->kind == Expression::Kind::name && expression->text.ends_with(finding.only_for);
  });
}

Selection select(const Result& result, const Symptom& symptom) {
  // Records that were only at risk have come to no harm, so they have no finding.
  if (symptom.unrelated || symptom.figure == Figure::at_risk) return {};
  if (const Problem* problem = problem_of(result, symptom)) return largest_part(result, *problem);

  const SymptomKind kind = finding_kind_for(symptom);
  Findings findings = findings_matching(result, symptom);
  if (kind == SymptomKind::reordered) keep_one_order(findings, expectation_of(result, symptom));
  keep_findings_for_metric(findings, symptom);
  if (symptom.scope) return {.finding = largest_in_first_scope(findings, {*symptom.scope, Scope::incident})};
  if (kind == SymptomKind::latency) return {.finding = select_latency(result, findings)};

  // An expectation measures the start-up and minor waits too, so their findings stay for it.
  if (!symptom.expectation) {
    drop_start_up_findings(result, findings);
    if (kind == SymptomKind::outage) drop_minor_unexplained_waits(findings);
  }
  if (kind == SymptomKind::outage) return {.finding = select_wait(findings)};
  if (kind == SymptomKind::lag) return {.finding = select_lag(result, findings)};
  if (is_time(kind)) return {.finding = largest_in_first_scope(findings, {Scope::incident, Scope::maximum})};
  return select_by_main_cause(findings);
}

std::int64_t amount(const Result& result, const Symptom& symptom) {
  if (symptom.unrelated) return 0;
  if (const Problem* problem = problem_of(result, symptom)) return problem->total;
  if (symptom.figure == Figure::at_risk) return highest_value(result, symptom.figure, symptom.client)->amount;
  const Selection selection = select(result, symptom);
  const std::int64_t in_summary = amount(result, symptom.kind, symptom.client);
  if (selection.finding == nullptr) return in_summary;
  if (is_time(symptom.kind) || symptom.kind == SymptomKind::lag) return selection.finding->amount;
  // For wrong counts and for kinds such as `errors`, only the findings have an amount.
  if (is_wrong_count(symptom) || in_summary == 0) return std::max(selection.total_affected, selection.finding->amount);
  return in_summary;
}

bool is_start_up_effect(const Result& result, const Symptom& symptom) {
  const Finding* finding = select(result, symptom).finding;
  return finding != nullptr && is_start_up_effect(result, *finding);
}

}  // namespace kafkasim::sim
