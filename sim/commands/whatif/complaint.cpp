#include "sim/commands/whatif/complaint.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <functional>
#include <utility>

#include "core/base/time.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/scenario/yaml/diagnostics.hpp"

namespace kafkasim::sim {
namespace {

using Scope = Finding::Scope;

std::optional<std::size_t> number(std::string_view text) {
  std::size_t value = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value);
  if (error != std::errc{} || end != text.data() + text.size() || value == 0) return std::nullopt;
  return value;
}

// The order in which `why` prefers scopes if the user names none.
const Finding* by_scope(const std::vector<const Finding*>& findings, std::initializer_list<Scope> scopes) {
  for (const Scope scope : scopes) {
    const Finding* largest = nullptr;
    for (const Finding* finding : findings)
      if (finding->scope == scope && (largest == nullptr || finding->amount > largest->amount)) largest = finding;
    if (largest != nullptr) return largest;
  }
  return nullptr;
}

Selection by_cause(const std::vector<const Finding*>& findings) {
  std::map<Cause, std::int64_t> totals;
  Selection selection;
  for (const Finding* finding : findings) {
    totals[finding->explanation.cause] += finding->amount;
    selection.of_all += finding->amount;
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

const Finding* of_lag(const Result& result, const std::vector<const Finding*>& findings) {
  const Finding* with_traffic = by_scope(findings, {Scope::end_of_traffic, Scope::incident});
  if (with_traffic != nullptr && !keeps_up(result, with_traffic->client, with_traffic->amount)) return with_traffic;
  const Finding* peak = by_scope(findings, {Scope::maximum});
  const Finding* at_end = result.cut_off ? nullptr : by_scope(findings, {Scope::end_of_run});
  if (at_end != nullptr) return at_end;
  return peak != nullptr && (peak->weight > 0 || with_traffic == nullptr) ? peak : with_traffic;
}

// The order by key and the order by producer count the same records. An expectation tells which one is meant.
void keep_one_order(std::vector<const Finding*>& findings, const ExpectationResult* expected) {
  const auto is_measured = [&](const Finding* finding) {
    return expected != nullptr && finding->amount == expected->measured.number;
  };
  const auto by_producer = [](const Finding* finding) { return finding->symptom.id() == "finding.producer-order"; };
  if (std::any_of(findings.begin(), findings.end(), is_measured))
    std::erase_if(findings, std::not_fn(is_measured));
  else if (!std::all_of(findings.begin(), findings.end(), by_producer))
    std::erase_if(findings, by_producer);
}

// The slowest records of a group are often those from before its start. They say nothing about the usual latency.
const Finding* of_latency(const std::vector<const Finding*>& findings) {
  const Finding* tail = by_scope(findings, {Scope::p99});
  const Finding* median = by_scope(findings, {Scope::median});
  const bool start = tail != nullptr && (tail->explanation.cause == Cause::initial_rebalance_delay ||
                                         tail->explanation.cause == Cause::reader_came_late);
  return start && median != nullptr && median->weight > 0 ? median : tail;
}

// A stall explains the slowest record if it makes up most of that record's wait.
const Finding* of_wait(const std::vector<const Finding*>& findings) {
  const Finding* stall = by_scope(findings, {Scope::incident});
  const Finding* slowest = by_scope(findings, {Scope::maximum});
  return stall != nullptr && (slowest == nullptr || stall->amount * 2 >= slowest->amount) ? stall : slowest;
}

std::optional<Complaint> failed_expectation(const Result& result, const std::string& of, bool explained) {
  std::optional<Complaint> gravest;
  for (std::size_t i = 0; i < result.expectations.size(); ++i) {
    if (result.expectations[i].holds) continue;
    Complaint complaint = about(result, i);
    if (explained && (complaint.too_little || select(result, complaint).finding == nullptr)) continue;
    if ((of.empty() || matches_client(complaint.of, of)) && (!gravest || complaint.kind < gravest->kind))
      gravest = std::move(complaint);
  }
  return gravest;
}

// The largest finding of these harms that has at least this weight in the story.
std::optional<Complaint> notable(const Result& result, const std::string& of, std::initializer_list<SymptomKind> harms,
                                 int weight) {
  for (const SymptomKind kind : harms) {
    const Finding* largest = nullptr;
    for (const Finding& finding : result.findings)
      if (finding.kind == kind && finding.weight >= weight && matches_client(finding.client, of) &&
          (largest == nullptr || finding.amount > largest->amount))
        largest = &finding;
    if (largest == nullptr) continue;
    const std::string client = largest->client.substr(0, largest->client.find('/'));
    if (kind == SymptomKind::lag) return named_harm(result, kind, 0, client);
    return Complaint{.kind = kind,
                     .of = client,
                     .scope = kind == SymptomKind::latency ? std::optional{largest->scope} : std::nullopt};
  }
  return std::nullopt;
}

std::optional<Complaint> measured(const Result& result, const std::string& of,
                                  std::initializer_list<SymptomKind> harms) {
  for (const SymptomKind kind : harms) {
    const std::string client = of.empty() ? sufferer(result, kind) : of;
    if (!client.empty() && amount(result, kind, client) > (is_time(kind) ? Duration{1s}.count() : 0))
      return Complaint{kind, client};
  }
  return std::nullopt;
}

// A group that has not caught up when the run ends, although it had the settle phase to do so.
std::optional<Complaint> left_behind(const Result& result, const std::string& of) {
  constexpr std::int64_t kNegligible = 20;  // one record in so many
  for (const auto& [group, delivery] : result.delivery)
    if (matches_client(group, of) && delivery.unread > result.total.sent / kNegligible)
      return named_harm(result, SymptomKind::lag, 0, group);
  return std::nullopt;
}

}  // namespace

Selection select(const Result& result, const Complaint& complaint) {
  if (complaint.unrelated) return {};
  // The maximum of a latency is an outage, and the other way round.
  const SymptomKind kind = complaint.kind == SymptomKind::latency && complaint.scope == Scope::maximum
                               ? SymptomKind::outage
                               : complaint.kind;
  std::vector<const Finding*> findings;
  for (const Finding& finding : result.findings)
    if (finding.kind == kind && matches_client(finding.client, complaint.of) &&
        (complaint.number == 0 || finding.number == complaint.number))
      findings.push_back(&finding);
  if (kind == SymptomKind::reordered) keep_one_order(findings, expectation_of(result, complaint));
  if (kind == SymptomKind::outage) return {of_wait(findings)};
  if (complaint.scope) return {by_scope(findings, {*complaint.scope, Scope::incident})};
  if (kind == SymptomKind::lag) return {of_lag(result, findings)};
  if (kind == SymptomKind::latency) return {of_latency(findings)};
  if (is_time(kind)) return {by_scope(findings, {Scope::incident, Scope::maximum})};
  return by_cause(findings);
}

std::int64_t amount(const Result& result, const Complaint& complaint) {
  for (const auto& [group, lag] : result.lag) {
    if (complaint.kind != SymptomKind::lag || group != complaint.of) continue;
    if (complaint.scope == Scope::maximum && lag.max > 0) return lag.max;
    if (complaint.scope == Scope::end_of_run && lag.at_end) return *lag.at_end;
  }
  if (complaint.kind == SymptomKind::latency && complaint.scope == Scope::median)
    for (const auto* latencies : {&result.produce_latency, &result.end_to_end_latency})
      for (const auto& [client, latency] : *latencies)
        if (matches_client(client, complaint.of)) return latency.p50.count();
  return complaint.unrelated ? 0 : amount(result, complaint.kind, complaint.of);
}

bool keeps_up(const Result& result, std::string_view group, std::int64_t lag) {
  constexpr Duration kBetweenCommits = 8s;  // auto.commit.interval.ms, and what comes until it is answered
  for (const auto& [name, delivery] : result.delivery)
    if (name == group && delivery.unread * (result.simulated / 1s) > result.total.sent && !result.cut_off) return false;
  return lag * (result.simulated / 1s) <= result.total.sent * (kBetweenCommits / 1s);
}

const ExpectationResult* expectation_of(const Result& result, const Complaint& complaint) {
  if (!complaint.expectation) return nullptr;
  const auto found = std::find_if(result.expectations.begin(), result.expectations.end(),
                                  [&](const ExpectationResult& one) { return one.text == complaint.expected; });
  return found == result.expectations.end() ? nullptr : &*found;
}

ReadSubject read_subject(std::string_view text) {
  AskedFor asked;
  if (text.empty()) return {asked, ""};
  if (text.find('@') != std::string_view::npos || text.find('#') != std::string_view::npos) {
    asked.record = std::string{text};
    return {asked, ""};
  }
  const std::size_t colon = text.find(':');
  const std::string_view word = text.substr(0, colon);
  std::optional<std::size_t> which;
  if (colon != std::string_view::npos) {
    which = number(text.substr(colon + 1));
    if (!which) return {asked, say("why.bad-number", {{"subject", word}})};
  }
  if (const auto line = number(text); line || word == "expectation") {
    if (!line && !which) return {asked, say("why.no-number")};
    asked.expectation = line ? *line : *which;
    return {asked, ""};
  }
  std::vector<std::string> words{"expectation:1"};
  for (std::size_t i = 0; i < kSymptomKinds; ++i) {
    const auto kind = static_cast<SymptomKind>(i);
    if (kind == SymptomKind::passed) continue;  // `skipped` finds it
    words.emplace_back(name(kind));
    if (word != name(kind)) continue;
    if (which && kind != SymptomKind::outage && kind != SymptomKind::pause) return {asked, say("why.not-numbered")};
    asked.kind = kind;
    asked.number = which.value_or(0);
    return {asked, ""};
  }
  return {asked, say("why.bad-subject", {{"subject", text}, {"hint", hint(text, words)}})};
}

bool only_waits_for_its_start(const Result& result, const std::string& group, Duration longest) {
  constexpr Duration kMoment = 1s;
  for (const auto& [name, figures] : result.delivery)
    if (name == group && figures.comes_later) return true;
  for (const auto& [name, figures] : result.groups)
    if (name == group && !figures.rebalances.empty())
      return kStart + longest <= later(figures.rebalances.front().span.end, kMoment);
  return false;
}

std::string sufferer(const Result& result, SymptomKind kind) {
  std::string most;
  std::int64_t of_it = 0;
  const bool waits = kind == SymptomKind::outage || kind == SymptomKind::latency;
  for (const std::string& client : clients_of(result))
    if (const std::int64_t one = amount(result, kind, client);
        one > of_it && !(waits && only_waits_for_its_start(result, client, Duration{one}))) {
      most = client;
      of_it = one;
    }
  return most;
}

std::optional<Complaint> named_harm(const Result& result, SymptomKind asked_kind, std::size_t number,
                                    const std::string& of) {
  // Users call several harms by one name. The first one that occurred is meant.
  std::vector<SymptomKind> meant{asked_kind};
  if (asked_kind == SymptomKind::lost) meant = {SymptomKind::lost, SymptomKind::failed, SymptomKind::uncertain};
  if (asked_kind == SymptomKind::failed) meant = {SymptomKind::failed, SymptomKind::uncertain, SymptomKind::errors};
  if (asked_kind == SymptomKind::duplicated) meant = {SymptomKind::duplicated, SymptomKind::aborted};
  if (asked_kind == SymptomKind::skipped) meant = {SymptomKind::skipped, SymptomKind::passed};
  if (asked_kind == SymptomKind::pause && number == 0) meant = {SymptomKind::pause, SymptomKind::outage};
  if (asked_kind == SymptomKind::outage) meant = {SymptomKind::outage, SymptomKind::blocked};
  for (const SymptomKind kind : meant) {
    Complaint complaint{kind, of.empty() ? sufferer(result, kind) : of, number};
    const Finding* finding = select(result, complaint).finding;
    const bool has_metric = kind <= SymptomKind::aborted && kind != SymptomKind::reordered &&
                            kind != SymptomKind::lag && kind != SymptomKind::passed && kind != SymptomKind::duplicated;
    if (amount(result, complaint) == 0 && (finding == nullptr || has_metric)) continue;
    if (kind == SymptomKind::outage && number == 0 && finding != nullptr && finding->weight == 0)
      if (const Finding* call = select(result, {SymptomKind::blocked, of}).finding;
          call != nullptr && call->amount > finding->amount)
        continue;
    if (finding != nullptr && complaint.of.empty()) complaint.of = finding->client.substr(0, finding->client.find('/'));
    if (finding != nullptr && (kind == SymptomKind::lag || kind == SymptomKind::latency))
      complaint.scope = finding->scope;
    if (!complaint.of.empty()) return complaint;
  }
  // The story also shows problems that the metric does not count, such as a long rebalance in which nothing pauses.
  if (const Finding* finding = select(result, {asked_kind, of, number}).finding;
      finding != nullptr && finding->weight > 0)
    return Complaint{asked_kind, of.empty() ? finding->client.substr(0, finding->client.find('/')) : of, number};
  return std::nullopt;
}

std::optional<Complaint> worst(const Result& result, const std::string& of) {
  constexpr int kFatal = 95, kLong = 86;
  std::optional<Complaint> found = failed_expectation(result, of, true);
  if (!found)
    found = measured(result, of,
                     {SymptomKind::lost, SymptomKind::failed, SymptomKind::skipped, SymptomKind::reordered,
                      SymptomKind::duplicated});
  if (!found) found = notable(result, of, {SymptomKind::errors, SymptomKind::aborted}, kFatal);
  if (!found && !result.cut_off) found = left_behind(result, of);
  if (!found)
    found = notable(
        result, of,
        {SymptomKind::outage, SymptomKind::pause, SymptomKind::errors, SymptomKind::lag, SymptomKind::blocked}, kLong);
  if (!found) found = failed_expectation(result, of, false);
  if (!found) found = notable(result, of, {SymptomKind::reordered, SymptomKind::uncertain, SymptomKind::passed}, 75);
  if (!found)
    found = measured(result, of, {SymptomKind::outage, SymptomKind::pause, SymptomKind::latency, SymptomKind::passed});
  if (!found) found = left_behind(result, of);
  if (!found) found = notable(result, of, {SymptomKind::errors, SymptomKind::latency, SymptomKind::retained}, 1);
  return found;
}

}  // namespace kafkasim::sim
