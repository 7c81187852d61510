#include "sim/advice/symptoms/symptom.hpp"

#include <algorithm>
#include <charconv>
#include <functional>
#include <utility>

#include "core/base/lookup.hpp"
#include "core/base/time.hpp"
#include "sim/analysis/causes/operations/store_counts.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/record/result/start_up.hpp"
#include "sim/record/result/table/measurements.hpp"
#include "sim/scenario/model/client_names.hpp"
#include "sim/scenario/yaml/diagnostics.hpp"

namespace kafkasim::sim {
namespace {

using Scope = Finding::Scope;

std::optional<std::size_t> positive_number(std::string_view text) {
  std::size_t value = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value);
  if (error != std::errc{} || end != text.data() + text.size() || value == 0) return std::nullopt;
  return value;
}

// The largest finding of the first scope in `scopes` that has any.
const Finding* by_scope(const std::vector<const Finding*>& findings, std::initializer_list<Scope> scopes) {
  for (const Scope scope : scopes) {
    const Finding* largest = nullptr;
    for (const Finding* finding : findings)
      if (finding->scope == scope && (largest == nullptr || finding->amount > largest->amount)) largest = finding;
    if (largest != nullptr) return largest;
  }
  return nullptr;
}

// Selects the largest finding of the cause that affects the most records.
Selection by_cause(const std::vector<const Finding*>& findings) {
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

const Finding* select_lag(const Result& result, const std::vector<const Finding*>& findings) {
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

// The order by key and the order by producer count the same records. An expectation tells which one is meant.
void keep_one_order(std::vector<const Finding*>& findings, const ExpectationResult* expected) {
  const auto is_measured = [&](const Finding* finding) {
    return expected != nullptr && finding->amount == expected->measured.number;
  };
  const auto by_producer = [](const Finding* finding) { return finding->type() == FindingType::producer_order; };
  const bool any_measured = std::ranges::any_of(findings, is_measured);
  if (any_measured) std::erase_if(findings, std::not_fn(is_measured));
  const bool asks_for_delivery = expected != nullptr && selects_keys(*expected);
  const bool prefers_key = !any_measured || asks_for_delivery;
  if (prefers_key && !std::ranges::all_of(findings, by_producer)) std::erase_if(findings, by_producer);
  // So do the order of delivery and the order of processing.
  const auto by_key = [](const Finding* finding) { return finding->type() == FindingType::key_order; };
  const auto is_other = [&](const Finding* finding) { return by_key(finding) != asks_for_delivery; };
  if (!std::ranges::all_of(findings, is_other)) std::erase_if(findings, is_other);
}

// The slowest records of a group are often those from before its start. They say nothing about the usual latency.
const Finding* select_latency(const Result& result, const std::vector<const Finding*>& findings) {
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
const Finding* select_wait(std::vector<const Finding*> findings, bool longest) {
  const auto is_routine = [](const Finding* finding) {
    return finding->weight == 0 && finding->explanation.cause == Cause::unknown;
  };
  const auto is_shown = [](const Finding* finding) { return finding->weight > 0; };
  if (!longest && std::ranges::any_of(findings, is_shown)) std::erase_if(findings, is_routine);
  const Finding* stall = by_scope(findings, {Scope::incident});
  const Finding* slowest = by_scope(findings, {Scope::maximum});
  return stall != nullptr && (slowest == nullptr || stall->amount * 2 >= slowest->amount) ? stall : slowest;
}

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

// The main finding of the problem's largest part, and the records that have its cause.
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

bool is_about_counts(const Problem& problem) {
  return problem.figure == Figure::overcounted || problem.figure == Figure::undercounted;
}

// The worst problem that the name of this kind stands for, or null.
const Problem* first_problem(const Result& result, SymptomKind kind, const std::string& client) {
  for (const Problem& problem : result.problems)
    if (problem.kind == kind && matches_client(problem.client, client) && !is_about_counts(problem)) return &problem;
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

}  // namespace

Symptom problem_symptom(const Result& result, const Problem& problem) {
  Symptom symptom{
      .kind = problem.kind, .client = problem.client, .problem = problem.statement.key(), .figure = problem.figure};
  const Finding* finding = largest_part(result, problem).finding;
  if (finding != nullptr && (problem.kind == SymptomKind::lag || problem.kind == SymptomKind::latency))
    symptom.scope = finding->scope;
  if (is_about_counts(problem)) symptom.scope = Scope::end_of_run;
  return symptom;
}

const Problem* problem_of(const Result& result, const Symptom& symptom) {
  if (symptom.problem.empty()) return nullptr;
  for (const Problem& problem : result.problems)
    if (problem.kind == symptom.kind && problem.client == symptom.client && problem.statement.key() == symptom.problem)
      return &problem;
  return nullptr;
}

bool is_wrong_count(const Symptom& symptom) { return symptom.scope && is_wrong_count(symptom.kind, *symptom.scope); }

std::string_view subject_name(const Symptom& symptom) {
  return is_wrong_count(symptom) ? wrong_count_metric(symptom.kind) : name(symptom.kind);
}

std::string_view subject_to_ask(const Problem& problem) {
  if (is_about_counts(problem)) return id_of(problem.figure);
  return name(problem.kind == SymptomKind::passed ? SymptomKind::skipped : problem.kind);
}

std::string_view word_to_ask(const Problem& problem) {
  const bool is_no_outage = problem.kind == SymptomKind::outage && problem.figure != Figure::none;
  return is_no_outage ? id_of(problem.figure) : subject_to_ask(problem);
}

bool is_made_for(const Finding& finding, const Symptom& symptom) {
  return !finding.only_for.empty() && symptom.expected.contains(std::string{finding.only_for} + "(");
}

Selection select(const Result& result, const Symptom& symptom) {
  if (symptom.unrelated || symptom.figure == Figure::at_risk) return {};
  if (const Problem* problem = problem_of(result, symptom)) return largest_part(result, *problem);
  // The analysis reports the maximum of a latency as an outage.
  const SymptomKind kind =
      symptom.kind == SymptomKind::latency && symptom.scope == Scope::maximum ? SymptomKind::outage : symptom.kind;
  std::vector<const Finding*> findings;
  for (const Finding& finding : kind == SymptomKind::controller ? result.controller_outages : result.findings)
    if (finding.kind == kind && matches_client(finding.client, symptom.client) &&
        (symptom.number == 0 || finding.number == symptom.number) &&
        is_wrong_count(finding.kind, finding.scope) == is_wrong_count(symptom))
      findings.push_back(&finding);
  if (kind == SymptomKind::reordered) keep_one_order(findings, expectation_of(result, symptom));
  const auto is_asked = [&](const Finding* finding) { return is_made_for(*finding, symptom); };
  const bool has_asked = std::ranges::any_of(findings, is_asked);
  std::erase_if(findings,
                [&](const Finding* finding) { return has_asked ? !is_asked(finding) : !finding->only_for.empty(); });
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

bool keeps_up(const Result& result, std::string_view group, std::int64_t lag) {
  constexpr Duration kBetweenCommits = 8s;  // auto.commit.interval.ms plus a margin for the commit's response
  for (const auto& [name, delivery] : result.delivery)
    if (name == group && delivery["unread"] * (result.simulated / 1s) > result.total["sent"] && !result.cut_off)
      return false;
  return lag * (result.simulated / 1s) <= result.total["sent"] * (kBetweenCommits / 1s);
}

const ExpectationResult* expectation_of(const Result& result, const Symptom& symptom) {
  if (!symptom.expectation) return nullptr;
  return find_element(result.expectations,
                      [&](const ExpectationResult& expectation) { return expectation.text == symptom.expected; });
}

std::string expectation_value(const Result& result, const Symptom& symptom) {
  const ExpectationResult* expected = expectation_of(result, symptom);
  if (expected == nullptr) return "";
  return is_count(expected->value) ? grouped(std::stoll(expected->value)) : expected->value;
}

std::vector<std::string> subject_words() {
  std::vector<std::string> words;
  words.reserve(kWrongCountKinds.size() + kSymptomKinds);
  for (const SymptomKind kind : kWrongCountKinds) words.emplace_back(wrong_count_metric(kind));
  for (std::size_t i = 0; i < kSymptomKinds; ++i)
    if (const auto kind = static_cast<SymptomKind>(i); kind != SymptomKind::passed) words.emplace_back(name(kind));
  return words;
}

ParsedSubject read_subject(std::string_view text) {
  WhySubject asked;
  if (text.empty()) return {asked, ""};
  if (text.contains('@') || text.contains('#')) {
    asked.record = std::string{text};
    return {asked, ""};
  }
  const std::size_t colon = text.substr(0, text.find('(')).find(':');
  const std::string_view word = text.substr(0, colon);
  std::optional<std::size_t> occurrence;
  if (colon != std::string_view::npos) {
    occurrence = positive_number(text.substr(colon + 1));
    if (!occurrence) return {asked, say("why.bad-number", {{"subject", word}})};
  }
  if (const auto line = positive_number(text); line || word == "expectation") {
    if (!line && !occurrence) return {asked, say("why.no-number")};
    asked.expectation = line ? *line : *occurrence;
    return {asked, ""};
  }
  for (const SymptomKind kind : kWrongCountKinds) {
    if (word != wrong_count_metric(kind)) continue;
    return {{.kind = kind, .record = {}, .wrong_count = true}, occurrence ? say("why.not-numbered") : ""};
  }
  for (std::size_t i = 0; i < kSymptomKinds; ++i) {
    const auto kind = static_cast<SymptomKind>(i);
    if (kind == SymptomKind::passed) continue;  // `skipped` finds it
    if (word != name(kind) && (word != "throughput" || kind != SymptomKind::latency)) continue;
    if (occurrence && kind != SymptomKind::outage && kind != SymptomKind::pause)
      return {asked, say("why.not-numbered")};
    asked.kind = kind;
    asked.number = occurrence.value_or(0);
    return {asked, ""};
  }
  if (const FigureRow* row = find_figure(word) != nullptr ? find_figure(word) : figure_of_metric(word)) {
    const bool is_numbered = row->figure == Figure::outage || row->figure == Figure::pause;
    if (occurrence && !is_numbered) return {asked, say("why.not-numbered")};
    asked.kind = row->why;
    asked.number = occurrence.value_or(0);
    asked.figure = occurrence ? Figure::none : row->figure;
    if (const std::size_t open = word.find('('); open != std::string_view::npos && word.ends_with(')'))
      asked.client = word.substr(open + 1, word.size() - open - 2);
    return {asked, ""};
  }
  std::vector<std::string> words = subject_words();
  for (const FigureRow& row : figure_rows())
    if (row.why && row.presence != RowPresence::detail)
      words.emplace_back(text.find(' ') == text.npos ? row.name : row.label);
  words.insert(words.begin(), "expectation:1");
  return {asked, say("why.bad-subject", {{"subject", text}, {"hint", hint(text, words)}})};
}

bool is_start_up_effect(const Result& result, const Symptom& symptom) {
  const Finding* finding = select(result, symptom).finding;
  return finding != nullptr && is_start_up_effect(result, *finding);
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

std::optional<Symptom> named_symptom(const Result& result, SymptomKind asked_kind, std::size_t number,
                                     const std::string& client) {
  if (asked_kind == SymptomKind::controller)
    return result.controller_outages.empty() || !client.empty() ? std::nullopt : std::optional{Symptom{asked_kind}};
  // One name that users type can mean several kinds of symptom. The first kind that occurred is chosen.
  std::vector<SymptomKind> candidates{asked_kind};
  if (asked_kind == SymptomKind::lost) candidates = {SymptomKind::lost, SymptomKind::failed, SymptomKind::uncertain};
  if (asked_kind == SymptomKind::failed)
    candidates = {SymptomKind::failed, SymptomKind::uncertain, SymptomKind::errors};
  if (asked_kind == SymptomKind::duplicated) candidates = {SymptomKind::duplicated, SymptomKind::aborted};
  if (asked_kind == SymptomKind::skipped) candidates = {SymptomKind::skipped, SymptomKind::passed};
  if (asked_kind == SymptomKind::pause && number == 0) candidates = {SymptomKind::pause, SymptomKind::outage};
  if (asked_kind == SymptomKind::outage) candidates = {SymptomKind::outage, SymptomKind::blocked};
  for (const SymptomKind kind : candidates) {
    const Problem* listed = first_problem(result, kind, client);
    // The reruns measure a latency until processing ends, so the answer must explain that time if it is the longer one.
    if (listed != nullptr && (listed->is_sum || listed->figure == Figure::max_time_to_processed) &&
        !listed->parts.empty())
      return problem_symptom(result, *listed);
    Symptom symptom{kind, client, number};
    if (client.empty())
      symptom.client = listed != nullptr && !listed->of_start_up ? listed->client : most_affected_client(result, kind);
    const Finding* finding = select(result, symptom).finding;
    const bool has_figure = kind == SymptomKind::lost || kind == SymptomKind::failed || kind == SymptomKind::removed ||
                            kind == SymptomKind::skipped || kind == SymptomKind::uncertain ||
                            kind == SymptomKind::outage || kind == SymptomKind::pause || kind == SymptomKind::latency ||
                            kind == SymptomKind::aborted;
    if (amount(result, kind, symptom.client) == 0 && (finding == nullptr || has_figure)) continue;
    if (kind == SymptomKind::outage && number == 0 && finding != nullptr && finding->weight == 0)
      if (const Finding* call = select(result, {SymptomKind::blocked, client}).finding;
          call != nullptr && call->amount > finding->amount)
        continue;
    if (finding != nullptr && symptom.client.empty()) symptom.client = without_instance(finding->client);
    if (finding != nullptr && (kind == SymptomKind::lag || kind == SymptomKind::latency))
      symptom.scope = finding->scope;
    if (!symptom.client.empty()) return with_listed_problem(result, std::move(symptom));
  }
  // The story also shows problems that the metric does not count, such as a long rebalance in which nothing pauses.
  if (const Finding* finding = select(result, {asked_kind, client, number}).finding;
      finding != nullptr && finding->weight > 0)
    return Symptom{asked_kind, client.empty() ? without_instance(finding->client) : client, number};
  const Problem* listed = number == 0 ? first_problem(result, asked_kind, client) : nullptr;
  return listed == nullptr ? std::nullopt : std::optional{problem_symptom(result, *listed)};
}

std::optional<FigureValue> highest_value(const Result& result, Figure figure, const std::string& client) {
  std::optional<FigureValue> highest;
  for (FigureValue& value : figure_values(result))
    if (value.figure == figure && (client.empty() || value.client == without_instance(client)) &&
        (!highest || value.amount > highest->amount))
      highest = std::move(value);
  return highest;
}

// A group's figures share `missing` and `twice` with pipelines. The most frequent reason stands for missing records.
static Figure explained_figure(const Result& result, Figure figure, const std::string& client) {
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
  // Of the findings that sum up a lag or a latency, the one with the nearest amount.
  const Finding* nearest = nullptr;
  const auto distance = [&](const Finding& finding) { return std::abs(finding.amount - value->amount); };
  for (const Finding& finding : result.findings) {
    const bool is_latency = finding.kind == SymptomKind::latency || finding.kind == SymptomKind::outage;
    if ((row.is_time() ? is_latency : finding.kind == SymptomKind::lag) && finding.scope != Scope::incident &&
        finding.only_for.empty() && matches_client(finding.client, value->client) &&
        (nearest == nullptr || distance(finding) < distance(*nearest)))
      nearest = &finding;
  }
  if (!symptom && nearest != nullptr && row.section >= TableSection::lag)
    symptom = {.kind = row.is_time() ? SymptomKind::latency : SymptomKind::lag,
               .client = value->client,
               .scope = nearest->scope};
  // A group counts the lost records that it has received, but their cause belongs to a producer.
  // The producers of a group's dead letters have the group's name.
  const bool is_of_any_producer = row.why == SymptomKind::lost && figure != Figure::missing_dead_letter_lost;
  if (!symptom) symptom = named_symptom(result, *row.why, 0, is_of_any_producer ? "" : value->client);
  // So does that of a failed send or of a duplicate in the log.
  if (!symptom && (figure == Figure::missing_failed || figure == Figure::processed_twice))
    symptom = named_symptom(result, *row.why, 0, "");
  if (symptom) symptom->figure = figure;
  return symptom;
}

std::optional<Symptom> wrong_count_symptom(const Result& result, SymptomKind kind, const std::string& client) {
  const Finding* finding = select(result, {.kind = kind, .client = client, .scope = Scope::end_of_run}).finding;
  if (finding == nullptr) return std::nullopt;
  return with_listed_problem(result, {.kind = kind, .client = finding->client, .scope = Scope::end_of_run});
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

}  // namespace kafkasim::sim
