#include "sim/advice/symptoms/symptom_choice.hpp"

#include <algorithm>
#include <cstdlib>
#include <utility>

#include "sim/advice/symptoms/admin_checks.hpp"
#include "sim/advice/symptoms/expectation_symptom.hpp"
#include "sim/advice/symptoms/finding_choice.hpp"
#include "sim/record/result/start_up.hpp"
#include "sim/record/result/table/measurements.hpp"
#include "sim/scenario/model/client_names.hpp"

namespace kafkasim::sim {
namespace {

// The most serious failed expectation. With `explained`, it considers only those that have a finding.
std::optional<Symptom> failed_expectation(const Result& result, const std::string& client, bool explained) {
  std::optional<Symptom> most_serious;
  for (std::size_t i = 0; i < result.expectations.size(); ++i) {
    if (result.expectations[i].holds) continue;
    Symptom symptom = expectation_symptom(result, i);
    if (explained && (symptom.expects_more || select(result, symptom).finding == nullptr)) continue;
    if ((client.empty() || matches_client(symptom.client, client)) &&
        (!most_serious || symptom.kind < most_serious->kind))
      most_serious = std::move(symptom);
  }
  return most_serious;
}

// The first failed `gets` of an admin request that was rejected. The problems of other clients do not explain it.
std::optional<Symptom> rejected_request_check(const Result& result) {
  for (std::size_t i = 0; i < result.expectations.size(); ++i)
    if (rejected_request(result, result.expectations[i]) != nullptr) return expectation_symptom(result, i);
  return std::nullopt;
}

// The worst problem that the name of this kind stands for, or null.
const Problem* first_problem(const Result& result, SymptomKind kind, const std::string& client) {
  for (const Problem& problem : result.problems)
    if (problem.kind == kind && matches_client(problem.client, client) && !is_wrong_count(problem)) return &problem;
  return nullptr;
}

// A symptom stands for a problem if both have the same main finding.
Symptom with_listed_problem(const Result& result, Symptom symptom) {
  const Finding* finding = symptom.number == 0 ? select(result, symptom).finding : nullptr;
  for (const Problem& problem : result.problems)
    if (finding != nullptr && problem.client == symptom.client && largest_part(result, problem).finding == finding) {
      symptom.problem = problem.statement.key();
      symptom.figure = problem.figure;
    }
  return symptom;
}

// One word that users type can mean several kinds of symptom. The first kind that occurred is chosen.
std::vector<SymptomKind> meanings_of(SymptomKind asked, std::size_t number) {
  using enum SymptomKind;
  if (asked == lost) return {lost, failed, uncertain};
  if (asked == failed) return {failed, uncertain, errors};
  if (asked == duplicated) return {duplicated, aborted};
  if (asked == skipped) return {skipped, passed};
  if (asked == pause && number == 0) return {pause, outage};
  if (asked == outage) return {outage, blocked};
  return {asked};
}

// The summary measures these kinds, so a finding alone does not show that one has occurred.
bool has_own_figure(SymptomKind kind) {
  using enum SymptomKind;
  constexpr SymptomKind kKinds[] = {lost, failed, removed, skipped, uncertain, outage, pause, latency, aborted};
  return std::ranges::contains(kKinds, kind);
}

// Whether the outage is a minor one, and a call of the client has blocked for longer.
bool is_less_than_blocked_call(const Result& result, const Finding& outage, const std::string& client) {
  const Finding* call = select(result, {SymptomKind::blocked, client}).finding;
  return outage.weight == 0 && call != nullptr && call->amount > outage.amount;
}

std::optional<Symptom> symptom_of_kind(const Result& result, SymptomKind kind, std::size_t number,
                                       const std::string& client) {
  const Problem* listed = first_problem(result, kind, client);
  // The reruns measure a latency until processing ends, so the answer must explain that time if it is the longer one.
  if (listed != nullptr && (listed->is_sum || listed->figure == Figure::max_time_to_processed) &&
      !listed->parts.empty())
    return problem_symptom(result, *listed);

  Symptom symptom{kind, client, number};
  if (client.empty())
    symptom.client = listed != nullptr && !listed->of_start_up ? listed->client : most_affected_client(result, kind);
  const Finding* finding = select(result, symptom).finding;
  if (amount(result, kind, symptom.client) == 0 && (finding == nullptr || has_own_figure(kind))) return std::nullopt;
  if (finding != nullptr) {
    if (kind == SymptomKind::outage && number == 0 && is_less_than_blocked_call(result, *finding, client))
      return std::nullopt;
    if (symptom.client.empty()) symptom.client = without_instance(finding->client);
    if (kind == SymptomKind::lag || kind == SymptomKind::latency) symptom.scope = finding->scope;
  }
  if (symptom.client.empty()) return std::nullopt;
  return with_listed_problem(result, std::move(symptom));
}

// A group's figures share `missing` and `twice` with pipelines. The most frequent reason stands for missing records.
Figure explained_figure(const Result& result, Figure figure, const std::string& client) {
  if ((figure == Figure::missing || figure == Figure::twice) && !highest_value(result, figure, client))
    figure = figure == Figure::missing ? Figure::missing_records : Figure::processed_twice;
  if (figure != Figure::missing_records) return figure;
  std::int64_t most = 0;
  for (const FigureValue& value : figure_values(result))
    if (is_missing_reason(value.figure) && (client.empty() || value.client == client) && value.amount > most) {
      most = value.amount;
      figure = value.figure;
    }
  return figure;
}

// Of the findings that sum up a lag or a latency, the one whose amount is nearest to the value decides the scope.
std::optional<Symptom> nearest_lag_or_latency(const Result& result, const FigureValue& value) {
  const bool is_latency = row_of(value.figure).is_time();
  const auto distance = [&](const Finding& finding) { return std::abs(finding.amount - value.amount); };
  const Finding* nearest = nullptr;
  for (const Finding& finding : result.findings) {
    const bool has_kind = is_latency ? finding.kind == SymptomKind::latency || finding.kind == SymptomKind::outage
                                     : finding.kind == SymptomKind::lag;
    const bool sums_up = finding.scope != Finding::Scope::incident && finding.only_for.empty();
    if (!has_kind || !sums_up || !matches_client(finding.client, value.client)) continue;
    if (nearest == nullptr || distance(finding) < distance(*nearest)) nearest = &finding;
  }
  if (nearest == nullptr) return std::nullopt;
  return Symptom{
      .kind = is_latency ? SymptomKind::latency : SymptomKind::lag, .client = value.client, .scope = nearest->scope};
}

// A group counts the records that were lost, failed or duplicated before they reached it, but their cause belongs to a
// producer. The producers of its dead letters have the group's own name.
std::optional<Symptom> symptom_of_same_kind(const Result& result, Figure figure, const std::string& client) {
  const SymptomKind kind = row_of(figure).why.value();
  if (kind == SymptomKind::lost && figure != Figure::missing_dead_letter_lost)
    return named_symptom(result, kind, 0, "");
  std::optional<Symptom> own = named_symptom(result, kind, 0, client);
  const bool may_be_of_producer = figure == Figure::missing_failed || figure == Figure::processed_twice;
  return own || !may_be_of_producer ? own : named_symptom(result, kind, 0, "");
}

std::optional<Symptom> wrong_count_symptom(const Result& result, SymptomKind kind, const std::string& client) {
  const Finding* finding =
      select(result, {.kind = kind, .client = client, .scope = Finding::Scope::end_of_run}).finding;
  if (finding == nullptr) return std::nullopt;
  return with_listed_problem(result, {.kind = kind, .client = finding->client, .scope = Finding::Scope::end_of_run});
}

std::optional<Symptom> default_symptom(const Result& result, const std::string& client) {
  std::optional<Symptom> failed = failed_expectation(result, client, true);
  if (!failed && client.empty()) failed = rejected_request_check(result);
  if (!failed) failed = failed_expectation(result, client, false);
  if (failed) return failed;
  for (const Problem& problem : result.problems) {
    if (matches_client(problem.client, client)) return problem_symptom(result, problem);
    // A problem covers all instances of a client, and the user can ask about one of them.
    if (!problem.client.empty() && matches_client(client, problem.client))
      if (std::optional<Symptom> own = named_symptom(result, problem.kind, 0, client)) return own;
  }
  return std::nullopt;
}

}  // namespace

std::optional<Symptom> asked_symptom(const Result& result, const WhySubject& subject, const std::string& client) {
  if (subject.expectation > 0) {
    const std::size_t index = subject.expectation - 1;
    if (index >= result.expectations.size() || result.expectations[index].holds) return std::nullopt;
    Symptom symptom = expectation_symptom(result, index);
    if (!client.empty()) symptom.client = client;
    return symptom;
  }
  if (subject.figure != Figure::none) return figure_symptom(result, subject.figure, client);
  if (!subject.kind) return default_symptom(result, client);
  if (subject.is_wrong_count) return wrong_count_symptom(result, *subject.kind, client);
  return named_symptom(result, *subject.kind, subject.number, client);
}

std::optional<Symptom> named_symptom(const Result& result, SymptomKind asked_kind, std::size_t number,
                                     const std::string& client) {
  if (asked_kind == SymptomKind::controller)
    return result.controller_outages.empty() || !client.empty() ? std::nullopt : std::optional{Symptom{asked_kind}};
  for (const SymptomKind kind : meanings_of(asked_kind, number))
    if (std::optional<Symptom> symptom = symptom_of_kind(result, kind, number, client)) return symptom;
  // The story also shows problems that the metric does not count, such as a long rebalance in which nothing pauses.
  if (const Finding* finding = select(result, {asked_kind, client, number}).finding;
      finding != nullptr && finding->weight > 0)
    return Symptom{asked_kind, client.empty() ? without_instance(finding->client) : client, number};
  const Problem* listed = number == 0 ? first_problem(result, asked_kind, client) : nullptr;
  return listed == nullptr ? std::nullopt : std::optional{problem_symptom(result, *listed)};
}

std::optional<Symptom> figure_symptom(const Result& result, Figure figure, const std::string& client) {
  figure = explained_figure(result, figure, client);
  const FigureRow& row = row_of(figure);
  const std::optional<FigureValue> value = highest_value(result, figure, client);
  if (!row.why || !value || value->amount == 0) return std::nullopt;
  // No record has come to harm, so there is no finding.
  if (figure == Figure::at_risk) return Symptom{.kind = *row.why, .client = value->client, .figure = figure};
  std::optional<Symptom> symptom;
  for (const Problem& problem : result.problems)
    if (problem.figure == value->figure && problem.client == value->client) symptom = problem_symptom(result, problem);
  if (!symptom && row.section >= TableSection::lag) symptom = nearest_lag_or_latency(result, *value);
  if (!symptom) symptom = symptom_of_same_kind(result, figure, value->client);
  if (symptom) symptom->figure = figure;
  return symptom;
}

Symptom problem_symptom(const Result& result, const Problem& problem) {
  Symptom symptom{
      .kind = problem.kind, .client = problem.client, .problem = problem.statement.key(), .figure = problem.figure};
  const Finding* finding = largest_part(result, problem).finding;
  if (finding != nullptr && (problem.kind == SymptomKind::lag || problem.kind == SymptomKind::latency))
    symptom.scope = finding->scope;
  if (is_wrong_count(problem)) symptom.scope = Finding::Scope::end_of_run;
  return symptom;
}

std::string most_affected_client(const Result& result, SymptomKind kind) {
  if (kind == SymptomKind::controller) return {};
  std::string most_affected;
  std::int64_t largest = 0;
  const bool waits = kind == SymptomKind::outage || kind == SymptomKind::latency;
  for (const auto& [client, value] : amounts_by_client(result, kind))
    if (value > largest && !(waits && is_start_up_wait(result, client, Duration{value}))) {
      most_affected = client;
      largest = value;
    }
  return most_affected;
}

}  // namespace kafkasim::sim
