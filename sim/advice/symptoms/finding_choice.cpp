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
const Finding* by_scope(const Findings& findings, std::initializer_list<Scope> scopes) {
  for (const Scope scope : scopes) {
    const Finding* largest = nullptr;
    for (const Finding* finding : findings)
      if (finding->scope == scope && (largest == nullptr || finding->amount > largest->amount)) largest = finding;
    if (largest != nullptr) return largest;
  }
  return nullptr;
}

// Selects the largest finding of the cause that affects the most records.
Selection by_cause(const Findings& findings) {
  std::map<Cause, std::int64_t> totals;
  Selection selection;
  for (const Finding* finding : findings) {
    totals[finding->explanation.cause] += finding->amount;
    selection.total_affected += finding->amount;
  }
  // An error that follows from an earlier one often has no cause of its own.
  const auto rank = [&](const Finding* finding) {
    return std::tuple{finding->explanation.cause != Cause::unknown,
                      finding->kind == SymptomKind::errors && finding->weight > 0, totals[finding->explanation.cause],
                      finding->amount};
  };
  for (const Finding* finding : findings)
    if (selection.finding == nullptr || rank(finding) > rank(selection.finding)) selection.finding = finding;
  if (selection.finding != nullptr) selection.share = totals[selection.finding->explanation.cause];
  return selection;
}

// A group that falls behind comes first, then a lag that remains at the end, and then the peak.
const Finding* select_lag(const Result& result, const Findings& findings) {
  const Finding* with_traffic = by_scope(findings, {Scope::end_of_traffic, Scope::incident});
  if (with_traffic != nullptr && !keeps_up(result, with_traffic->client, with_traffic->amount)) return with_traffic;
  const Finding* peak = by_scope(findings, {Scope::maximum});
  const Finding* at_end = result.cut_off ? nullptr : by_scope(findings, {Scope::end_of_run});
  // A few records that await their commit at the end are less important than a large peak.
  const bool negligible = at_end != nullptr && at_end->explanation.cause == Cause::not_yet_committed &&
                          peak != nullptr && peak->weight > 0 && at_end->amount * 100 < peak->amount;
  if (negligible) return peak;
  if (at_end != nullptr) return at_end;
  const bool explained = with_traffic != nullptr && with_traffic->explanation.cause != Cause::unknown;
  return peak != nullptr && (peak->weight > 0 || !explained) ? peak : with_traffic;
}

// Keeps the findings that are preferred, unless none is.
void prefer(Findings& findings, const std::function<bool(const Finding&)>& is_preferred) {
  const auto is_other = [&](const Finding* finding) { return !is_preferred(*finding); };
  if (!std::ranges::all_of(findings, is_other)) std::erase_if(findings, is_other);
}

// Several findings count the same records: in the order of a key or of a producer, and on delivery or in processing.
// An expectation tells which order is meant.
void keep_one_order(Findings& findings, const ExpectationResult* expected) {
  const auto is_measured = [&](const Finding& finding) {
    return expected != nullptr && finding.amount == expected->measured.number;
  };
  const bool has_measured =
      std::ranges::any_of(findings, [&](const Finding* finding) { return is_measured(*finding); });
  const bool asks_for_keys = expected != nullptr && selects_keys(*expected);
  prefer(findings, is_measured);
  if (!has_measured || asks_for_keys)
    prefer(findings, [](const Finding& finding) { return finding.type() != FindingType::producer_order; });
  prefer(findings, [&](const Finding& finding) { return (finding.type() == FindingType::key_order) == asks_for_keys; });
}

// A finding that was made for the metric of an expectation replaces all others. It explains nothing else.
void keep_findings_for_metric(Findings& findings, const Symptom& symptom) {
  prefer(findings, [&](const Finding& finding) { return is_made_for(finding, symptom); });
  std::erase_if(findings,
                [&](const Finding* finding) { return !finding->only_for.empty() && !is_made_for(*finding, symptom); });
}

// The slowest records of a group are often those from before its start. They say nothing about the usual latency.
const Finding* select_latency(const Result& result, const Findings& findings) {
  const Finding* tail = by_scope(findings, {Scope::p99});
  const Finding* median = by_scope(findings, {Scope::median});
  const bool start =
      tail != nullptr && tail->entries.empty() && is_start_up_wait(result, tail->client, Duration{tail->amount});
  return start && median != nullptr && median->weight > 0 ? median : tail;
}

// Whether the finding comes before each effect of a start-up.
bool is_later_problem(const Result& result, const Finding& finding) {
  return (finding.weight > 0 || !finding.entries.empty() || finding.kind == SymptomKind::pause) &&
         !is_start_up_effect(result, finding);
}

// A stall explains the slowest record if it makes up most of that record's wait. Minor waits without a known cause
// count only if there are no others, or if a check measures the longest wait.
const Finding* select_wait(Findings findings, bool longest) {
  const auto is_routine = [](const Finding* finding) {
    return finding->weight == 0 && finding->explanation.cause == Cause::unknown;
  };
  const auto is_shown = [](const Finding* finding) { return finding->weight > 0; };
  if (!longest && std::ranges::any_of(findings, is_shown)) std::erase_if(findings, is_routine);
  const Finding* stall = by_scope(findings, {Scope::incident});
  const Finding* slowest = by_scope(findings, {Scope::maximum});
  return stall != nullptr && (slowest == nullptr || stall->amount * 2 >= slowest->amount) ? stall : slowest;
}

}  // namespace

Selection largest_part(const Result& result, const Problem& problem) {
  const std::vector<std::size_t>& largest = problem.parts.empty() ? problem.findings : problem.parts[0].findings;
  if (largest.empty()) return {};
  const std::vector<Finding>& findings = findings_of(result, problem);
  Selection selection{&findings[largest.front()]};
  if (!problem.is_sum) return selection;
  selection.total_affected = problem.total;
  for (const std::size_t index : problem.findings)
    if (findings[index].explanation.cause == selection.finding->explanation.cause)
      selection.share = std::min(problem.total, selection.share + findings[index].amount);
  return selection;
}

bool is_made_for(const Finding& finding, const Symptom& symptom) {
  if (finding.only_for.empty() || !symptom.condition) return false;
  // The figure max_end_to_end measures the metric end_to_end, for example.
  return std::ranges::any_of(expressions_in(*symptom.condition), [&](const Expression* expression) {
    return expression->kind == Expression::Kind::name && expression->text.ends_with(finding.only_for);
  });
}

Selection select(const Result& result, const Symptom& symptom) {
  if (symptom.unrelated || symptom.figure == Figure::at_risk) return {};
  if (const Problem* problem = problem_of(result, symptom)) return largest_part(result, *problem);
  // The analysis reports the maximum of a latency as an outage.
  const SymptomKind kind =
      symptom.kind == SymptomKind::latency && symptom.scope == Scope::maximum ? SymptomKind::outage : symptom.kind;
  Findings findings;
  for (const Finding& finding : kind == SymptomKind::controller ? result.controller_outages : result.findings)
    if (finding.kind == kind && matches_client(finding.client, symptom.client) &&
        (symptom.number == 0 || finding.number == symptom.number) &&
        is_wrong_count(finding.kind, finding.scope) == is_wrong_count(symptom))
      findings.push_back(&finding);
  if (kind == SymptomKind::reordered) keep_one_order(findings, expectation_of(result, symptom));
  keep_findings_for_metric(findings, symptom);
  if (symptom.scope) return {by_scope(findings, {*symptom.scope, Scope::incident})};
  if (kind == SymptomKind::latency) return {select_latency(result, findings)};
  const auto is_later = [&](const Finding* finding) { return is_later_problem(result, *finding); };
  if (!symptom.expectation && std::ranges::any_of(findings, is_later))
    std::erase_if(findings, [&](const Finding* finding) { return is_start_up_effect(result, *finding); });
  if (kind == SymptomKind::outage) return {select_wait(findings, symptom.expectation.has_value())};
  if (kind == SymptomKind::lag) return {select_lag(result, findings)};
  if (is_time(kind)) return {by_scope(findings, {Scope::incident, Scope::maximum})};
  return by_cause(findings);
}

std::int64_t amount(const Result& result, const Symptom& symptom) {
  if (symptom.unrelated) return 0;
  if (const Problem* problem = problem_of(result, symptom)) return problem->total;
  if (symptom.figure == Figure::at_risk) return highest_value(result, symptom.figure, symptom.client)->amount;
  const Selection selection = select(result, symptom);
  const std::int64_t figure = amount(result, symptom.kind, symptom.client);
  if (selection.finding == nullptr) return figure;
  if (is_time(symptom.kind) || symptom.kind == SymptomKind::lag) return selection.finding->amount;
  // No figure counts some kinds of problem.
  return is_wrong_count(symptom) || figure == 0 ? std::max(selection.total_affected, selection.finding->amount)
                                                : figure;
}

bool is_start_up_effect(const Result& result, const Symptom& symptom) {
  const Finding* finding = select(result, symptom).finding;
  return finding != nullptr && is_start_up_effect(result, *finding);
}

}  // namespace kafkasim::sim
