// A run describes its problems in three forms, and a subject can lead to any of them:
// - A figure is a value of the summary, such as the longest write outage of a producer.
// - A finding is one occurrence of a problem, with its cause. A finding with a weight of 0 is minor.
// - A listed problem is an entry of Result::problems. It joins the findings behind one figure of one client.
//
// asked_symptom() takes one of these paths, depending on what the subject names:
// - An expectation leads to expectation_symptom().
// - A figure leads to figure_symptom(), which tries the listed problem, then a lag or latency, and then the kind.
// - A kind leads to named_symptom(), which tries each kind that the word can mean.
// - An empty subject leads to default_symptom(), which tries the failed expectations and then the listed problems.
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

// The number of a symptom if the user has not asked for a certain outage or pause, as in "outage:2".
constexpr std::size_t kUnnumberedSymptom = 0;

// The symptoms of the client's failed expectations, in the order of the scenario.
std::vector<Symptom> failed_expectation_symptoms(const Result& result, const std::string& client) {
  std::vector<Symptom> symptoms;
  for (std::size_t i = 0; i < result.expectations.size(); ++i) {
    if (result.expectations[i].holds) continue;
    Symptom symptom = expectation_symptom(result, i);
    if (matches_client(symptom.client, client)) symptoms.push_back(std::move(symptom));
  }
  return symptoms;
}

// The first symptom of the most serious kind. SymptomKind lists the most serious kinds first.
std::optional<Symptom> most_serious_symptom(const std::vector<Symptom>& symptoms) {
  if (symptoms.empty()) return std::nullopt;
  return *std::ranges::min_element(symptoms, {}, &Symptom::kind);
}

// The first failed `gets` of an admin request that was rejected. The problems of other clients do not explain it.
std::optional<Symptom> rejected_request_check(const Result& result) {
  for (std::size_t i = 0; i < result.expectations.size(); ++i)
    if (rejected_request(result, result.expectations[i]) != nullptr) return expectation_symptom(result, i);
  return std::nullopt;
}

// The client's worst listed problem of this kind, or null. Wrong counts are left out, because they have their own
// names.
const Problem* first_problem(const Result& result, SymptomKind kind, const std::string& client) {
  for (const Problem& problem : result.problems)
    if (problem.kind == kind && matches_client(problem.client, client) && !is_wrong_count(problem)) return &problem;
  return nullptr;
}

// Links the symptom to the listed problem that has the same main finding, if there is one.
Symptom with_listed_problem(const Result& result, Symptom symptom) {
  if (symptom.number != kUnnumberedSymptom) return symptom;
  const Finding* finding = select(result, symptom).finding;
  if (finding == nullptr) return symptom;
  for (const Problem& problem : result.problems)
    if (problem.client == symptom.client && largest_part(result, problem).finding == finding) {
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
  if (asked == pause && number == kUnnumberedSymptom) return {pause, outage};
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
  const Finding* call = select(result, {.kind = SymptomKind::blocked, .client = client}).finding;
  return outage.weight == 0 && call != nullptr && call->amount > outage.amount;
}

// Whether the listed problem itself is the answer to a question about its kind. This holds for a sum of records. It
// also holds for the longest time until processing ends, because the reruns measure a latency by that time.
bool problem_answers_for_its_kind(const Problem& problem) {
  return !problem.parts.empty() && (problem.is_sum || problem.figure == Figure::max_time_to_processed);
}

// The symptom of exactly this kind. Returns nothing if the kind has not occurred.
std::optional<Symptom> symptom_of_kind(const Result& result, SymptomKind kind, std::size_t number,
                                       const std::string& client) {
  const Problem* listed = first_problem(result, kind, client);
  if (listed != nullptr && problem_answers_for_its_kind(*listed)) return problem_symptom(result, *listed);

  Symptom symptom{.kind = kind, .client = client, .number = number};
  if (client.empty())
    symptom.client = listed != nullptr && !listed->of_start_up ? listed->client : most_affected_client(result, kind);
  const Finding* finding = select(result, symptom).finding;
  const bool has_occurred = amount(result, kind, symptom.client) != 0 || (finding != nullptr && !has_own_figure(kind));
  if (!has_occurred) return std::nullopt;
  if (finding != nullptr) {
    // The next meaning of the word `outage` is `blocked`, which is then the better answer.
    const bool is_longest_outage = kind == SymptomKind::outage && number == kUnnumberedSymptom;
    if (is_longest_outage && is_less_than_blocked_call(result, *finding, client)) return std::nullopt;
    if (symptom.client.empty()) symptom.client = without_instance(finding->client);
    if (kind == SymptomKind::lag || kind == SymptomKind::latency) symptom.scope = finding->scope;
  }
  if (symptom.client.empty()) return std::nullopt;
  return with_listed_problem(result, std::move(symptom));
}

// The value to explain if the user asks for `asked`. The missing records of a group are a sum, so their most frequent
// reason in that group is explained.
std::optional<FigureValue> explained_value(const Result& result, Figure asked, const std::string& client) {
  std::optional<FigureValue> highest = highest_value(result, figure_for_client(result, asked, client), client);
  if (!highest || highest->figure != Figure::missing_records) return highest;
  std::optional<FigureValue> main_reason;
  for (const FigureValue& value : figure_values(result)) {
    const bool is_reason = is_missing_reason(value.figure) && value.client == highest->client;
    if (is_reason && (!main_reason || value.amount > main_reason->amount)) main_reason = value;
  }
  return main_reason;
}

// The sections of the summary whose figures a finding on lag or latency can explain.
bool may_be_lag_or_latency(const FigureRow& row) {
  constexpr TableSection kSections[] = {TableSection::lag, TableSection::latency, TableSection::other,
                                        TableSection::expectations};
  return std::ranges::contains(kSections, row.section);
}

// The symptom for a figure of lag or latency. Its scope, such as the maximum or the p99, is that of the finding whose
// amount is nearest to the figure's value.
std::optional<Symptom> nearest_lag_or_latency(const Result& result, const FigureValue& value) {
  const SymptomKind kind = row_of(value.figure).is_time() ? SymptomKind::latency : SymptomKind::lag;
  const auto distance = [&](const Finding& finding) { return std::abs(finding.amount - value.amount); };
  const Finding* nearest = nullptr;
  for (const Finding& finding : result.findings) {
    // The analysis reports the maximum of a latency as an outage.
    const bool has_kind = finding.kind == kind || (kind == SymptomKind::latency && finding.kind == SymptomKind::outage);
    const bool sums_up_run = finding.scope != Finding::Scope::incident && finding.only_for.empty();
    if (!has_kind || !sums_up_run || !matches_client(finding.client, value.client)) continue;
    if (nearest == nullptr || distance(finding) < distance(*nearest)) nearest = &finding;
  }
  if (nearest == nullptr) return std::nullopt;
  return Symptom{.kind = kind, .client = value.client, .scope = nearest->scope};
}

// A symptom of the kind that the figure measures. A group counts the records that were lost, failed or duplicated
// before they reached it, but the findings on those records belong to a producer.
std::optional<Symptom> symptom_of_same_kind(const Result& result, Figure figure, const std::string& client) {
  const std::string any_client;
  const SymptomKind kind = row_of(figure).why.value();
  // Lost dead letters are the exception, because their producer has the group's own name.
  if (kind == SymptomKind::lost && figure != Figure::missing_dead_letter_lost)
    return named_symptom(result, kind, kUnnumberedSymptom, any_client);
  if (std::optional<Symptom> own = named_symptom(result, kind, kUnnumberedSymptom, client)) return own;
  const bool may_be_of_producer = figure == Figure::missing_failed || figure == Figure::processed_twice;
  if (!may_be_of_producer) return std::nullopt;
  return named_symptom(result, kind, kUnnumberedSymptom, any_client);
}

std::optional<Symptom> wrong_count_symptom(const Result& result, SymptomKind kind, const std::string& client) {
  const Finding* finding =
      select(result, {.kind = kind, .client = client, .scope = Finding::Scope::end_of_run}).finding;
  if (finding == nullptr) return std::nullopt;
  return with_listed_problem(result, {.kind = kind, .client = finding->client, .scope = Finding::Scope::end_of_run});
}

// The most serious failed expectation that a finding explains. Otherwise a rejected admin request, and then the most
// serious of the other failed expectations.
std::optional<Symptom> failed_expectation(const Result& result, const std::string& client) {
  const std::vector<Symptom> failed = failed_expectation_symptoms(result, client);
  std::vector<Symptom> explained;
  for (const Symptom& symptom : failed)
    if (!symptom.expects_more && select(result, symptom).finding != nullptr) explained.push_back(symptom);
  if (!explained.empty()) return most_serious_symptom(explained);
  if (client.empty())
    if (std::optional<Symptom> rejected = rejected_request_check(result)) return rejected;
  return most_serious_symptom(failed);
}

// The symptom that `why` explains if the user names no subject.
std::optional<Symptom> default_symptom(const Result& result, const std::string& client) {
  if (std::optional<Symptom> failed = failed_expectation(result, client)) return failed;
  for (const Problem& problem : result.problems) {
    if (matches_client(problem.client, client)) return problem_symptom(result, problem);
    // A problem covers all instances of a client, and the user can ask about one of them.
    if (!problem.client.empty() && matches_client(client, problem.client))
      if (std::optional<Symptom> own = named_symptom(result, problem.kind, kUnnumberedSymptom, client)) return own;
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
  if (asked_kind == SymptomKind::controller) {
    // An outage of the controller belongs to no client.
    if (result.controller_outages.empty() || !client.empty()) return std::nullopt;
    return Symptom{.kind = asked_kind};
  }
  for (const SymptomKind kind : meanings_of(asked_kind, number))
    if (std::optional<Symptom> symptom = symptom_of_kind(result, kind, number, client)) return symptom;

  // The key events also show problems that no figure counts, such as a long rebalance in which nothing pauses.
  Symptom asked{.kind = asked_kind, .client = client, .number = number};
  if (const Finding* finding = select(result, asked).finding; finding != nullptr && finding->weight > 0) {
    if (client.empty()) asked.client = without_instance(finding->client);
    return asked;
  }

  if (number != kUnnumberedSymptom) return std::nullopt;
  if (const Problem* listed = first_problem(result, asked_kind, client)) return problem_symptom(result, *listed);
  return std::nullopt;
}

Figure figure_for_client(const Result& result, Figure named, const std::string& client) {
  if (named != Figure::missing && named != Figure::twice) return named;
  const bool pipeline_has_figure = highest_value(result, named, client).has_value();
  if (pipeline_has_figure) return named;
  return named == Figure::twice ? Figure::processed_twice : Figure::missing_records;
}

std::optional<Symptom> figure_symptom(const Result& result, Figure figure, const std::string& client) {
  const std::optional<FigureValue> value = explained_value(result, figure, client);
  if (!value || value->amount == 0) return std::nullopt;
  figure = value->figure;
  const FigureRow& row = row_of(figure);
  if (!row.why) return std::nullopt;
  // Records that were only at risk have come to no harm, so they have no finding.
  if (figure == Figure::at_risk) return Symptom{.kind = *row.why, .client = value->client, .figure = figure};
  std::optional<Symptom> symptom;
  for (const Problem& problem : result.problems)
    if (problem.figure == value->figure && problem.client == value->client) symptom = problem_symptom(result, problem);
  if (!symptom && may_be_lag_or_latency(row)) symptom = nearest_lag_or_latency(result, *value);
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
  const bool start_up_can_cause_it = kind == SymptomKind::outage || kind == SymptomKind::latency;
  for (const auto& [client, value] : amounts_by_client(result, kind)) {
    if (value <= largest) continue;
    if (start_up_can_cause_it && is_start_up_wait(result, client, Duration{value})) continue;
    most_affected = client;
    largest = value;
  }
  return most_affected;
}

}  // namespace kafkasim::sim
