#include "sim/why/complaint.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <utility>

#include "core/base/time.hpp"
#include "sim/scenario/diagnostics.hpp"
#include "sim/text/number_text.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::array kAsked = {Harm::lost,       Harm::failed,  Harm::skipped,  Harm::reordered,
                               Harm::duplicated, Harm::outage,  Harm::pause,    Harm::lag,
                               Harm::latency,    Harm::removed, Harm::uncertain};

std::optional<std::size_t> number(std::string_view text) {
  std::size_t value = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value);
  if (error != std::errc{} || end != text.data() + text.size() || value == 0) return std::nullopt;
  return value;
}

// Measured names and the harm that they measure.
struct Measure {
  std::string_view name;
  Harm harm;
  bool missing = false;  // the harm is what it lacks
};
constexpr Measure kMeasures[] = {
    {"lost", Harm::lost},
    {"failed", Harm::failed},
    {"lost_unacked", Harm::failed},
    {"not_taken", Harm::failed},
    {"acked", Harm::failed, true},
    {"exceptions", Harm::failed},
    {"removed", Harm::removed},
    {"failed_in_log", Harm::uncertain},
    {"duplicated", Harm::duplicated},
    {"redelivered", Harm::duplicated},
    {"processed_again", Harm::duplicated},
    {"dead_lettered_again", Harm::duplicated},
    {"effects", Harm::duplicated},
    {"reordered", Harm::reordered},
    {"out_of_order", Harm::reordered},
    {"processed_out_of_order", Harm::reordered},
    {"skipped", Harm::skipped},
    {"never_processed", Harm::skipped},
    {"given_up", Harm::skipped},
    {"processed", Harm::skipped, true},
    {"delivered", Harm::skipped, true},
    {"unread", Harm::lag},
    {"gap", Harm::outage},
    {"unavailable", Harm::outage},
    {"end_to_end", Harm::outage},
    {"latency", Harm::latency},
    {"commit_wait", Harm::latency},
    {"lag", Harm::lag},
    {"stable_lag", Harm::lag},
    {"in_hand", Harm::lag},
    {"position_lag", Harm::lag},
    {"time_lag", Harm::lag},
    {"blocked", Harm::outage},
    {"dead", Harm::outage},
    {"offline", Harm::outage},
    {"unnoticed", Harm::outage},
    {"open_transactions", Harm::outage},
    {"rebalance_pause", Harm::pause},
    {"rebalances", Harm::pause},
    {"paused_partition_seconds", Harm::pause},
};

// effects(PIPELINE, twice / missing); of those that should have one effect, whatever they have in its place.
Harm harm_of_effect(std::string_view call, const Result& result, const std::string& pipeline) {
  if (call.find("once") == std::string_view::npos)
    return call.find("missing") == std::string_view::npos ? Harm::duplicated : Harm::skipped;
  return amount(result, Harm::skipped, pipeline) > 0 ? Harm::skipped : Harm::duplicated;
}

// Short waits are how a healthy cluster works.
constexpr Duration kLong = 1s;
constexpr std::int64_t kFewUnread = 20;  // one in so many

// The count that such an expectation compares with a number; 0: it says something else.
std::int64_t disorder_counted_by(const ExpectationResult& expectation) {
  constexpr std::string_view kMeasure = "out_of_order(";
  constexpr std::array<std::string_view, 3> kComparisons = {" ==", " <", " between"};
  const std::string& text = expectation.text;
  const std::size_t begin = text.find(kMeasure);
  const std::size_t end = begin == std::string::npos ? begin : text.find(')', begin);
  if (end == std::string::npos || (begin > 0 && !std::string_view{text}.substr(0, begin).ends_with(": "))) return 0;
  const std::string_view rest = std::string_view{text}.substr(end + 1);
  const bool alone = std::any_of(kComparisons.begin(), kComparisons.end(),
                                 [&](std::string_view word) { return rest.starts_with(word); });
  std::int64_t count = 0;
  const char* const last = expectation.value.data() + expectation.value.size();
  const auto [read_to, error] = std::from_chars(expectation.value.data(), last, count);
  return alone && error == std::errc{} && read_to == last ? count : 0;
}

// The comparison that begins at `rest` wants more than was measured: "> 5", or "== 5" where there were 3.
bool wants_more(std::string_view rest, const std::string& value) {
  if (rest.starts_with(" >")) return true;
  for (const std::string_view word : {std::string_view{" == "}, std::string_view{" between "}}) {
    if (!rest.starts_with(word) || !is_count(value)) continue;
    rest.remove_prefix(word.size());
    std::int64_t least = 0;
    const auto [end, error] = std::from_chars(rest.data(), rest.data() + rest.size(), least);
    const bool whole = end == rest.data() + rest.size() || *end == ' ';
    return error == std::errc{} && whole && std::stoll(value) < least;
  }
  return false;
}

// Some readers never catch up. What a run that ends with its traffic leaves is no sign of that.
std::optional<Complaint> left_behind(const Result& result, std::string_view of) {
  const std::string who = of.empty() ? sufferer(result, Harm::lag) : std::string{of};
  for (const auto& [group, delivery] : result.delivery)
    if (group == who && delivery.unread > result.total.sent / kFewUnread)
      return Complaint{Harm::lag, who, 0, std::nullopt};
  return std::nullopt;
}

}  // namespace

std::int64_t amount(const Result& result, const Complaint& complaint) {
  const std::int64_t much = amount(result, complaint.harm, complaint.of);
  const ExpectationResult* const expected = expectation_of(result, complaint);
  return much > 0 || complaint.harm != Harm::reordered || expected == nullptr ? much : disorder_counted_by(*expected);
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
    if (!which) return {asked, "after the colon stands a number from 1 on, such as " + std::string{word} + ":2"};
  }
  if (const auto line = number(text); line || word == "expectation") {
    if (!line && !which) return {asked, "which one? Such as expectation:1"};
    asked.expectation = line ? *line : *which;
    return {asked, ""};
  }
  std::vector<std::string> words{"expectation:1"};
  for (const Harm harm : kAsked) {
    words.emplace_back(name(harm));
    if (word != name(harm)) continue;
    if (which && harm != Harm::outage && harm != Harm::pause) return {asked, "only outages and pauses are numbered"};
    asked.harm = harm;
    asked.number = which.value_or(0);
    return {asked, ""};
  }
  return {asked, "'" + std::string{text} + "' is nothing that can be asked about" + hint(text, words) +
                     " A record is written as orders-0@42 or checkout#4711"};
}

std::optional<Complaint> about(const ExpectationResult& expectation, std::size_t index, const Result& result) {
  const std::string& text = expectation.text;
  for (std::size_t open = text.find('('); open != std::string::npos; open = text.find('(', open + 1)) {
    std::size_t begin = open;
    while (begin > 0 && (std::isalpha(static_cast<unsigned char>(text[begin - 1])) != 0 || text[begin - 1] == '_'))
      --begin;
    const std::string_view measure = std::string_view{text}.substr(begin, open - begin);
    const auto* const found = std::find_if(std::begin(kMeasures), std::end(kMeasures),
                                           [&](const Measure& one) { return one.name == measure; });
    if (found == std::end(kMeasures)) continue;
    const std::size_t end = text.find_first_of(",)", open);
    std::string of = text.substr(open + 1, end - open - 1);
    const std::vector<std::string> clients = clients_of(result);
    if (std::find(clients.begin(), clients.end(), of.substr(0, of.find('/'))) == clients.end())
      of = sufferer(result, found->harm);
    const bool effect = measure == "effects";
    Harm harm = effect ? harm_of_effect(std::string_view{text}.substr(open, text.find(')', open) - open), result, of)
                       : found->harm;
    if (harm == Harm::skipped && amount(result, harm, of) == 0 && amount(result, Harm::passed, of) > 0)
      harm = Harm::passed;  // they were none of its business
    std::size_t behind = text.find(')', open);
    while (behind != std::string::npos && behind + 1 < text.size() && text[behind + 1] == ')') ++behind;  // max(lag(G))
    const bool more = !effect && !found->missing && behind != std::string::npos &&
                      wants_more(std::string_view{text}.substr(behind + 1), expectation.value);
    return Complaint{.harm = harm, .of = of, .expectation = index, .expected = text, .too_little = more};
  }
  return std::nullopt;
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

std::string sufferer(const Result& result, Harm harm) {
  std::string most;
  std::int64_t of_it = 0;
  const bool waits = harm == Harm::outage || harm == Harm::latency;
  for (const std::string& client : clients_of(result))
    if (const std::int64_t one = amount(result, harm, client);
        one > of_it && !(waits && only_waits_for_its_start(result, client, Duration{one}))) {
      most = client;
      of_it = one;
    }
  return most;
}

std::optional<Complaint> worst(const Result& result, std::string_view of) {
  // What an author expects in vain is worse than what he did not speak of.
  std::optional<Complaint> missed;
  for (std::size_t i = 0; i < result.expectations.size(); ++i) {
    if (result.expectations[i].holds) continue;
    std::optional<Complaint> one = about(result.expectations[i], i, result);
    if (one && !one->too_little && (of.empty() || belongs(one->of, of)) && amount(result, *one) > 0 &&
        (!missed || one->harm < missed->harm))
      missed = std::move(one);
  }
  if (missed) return missed;
  const auto gravest = [&](std::initializer_list<Harm> harms) -> std::optional<Complaint> {
    for (const Harm harm : harms) {
      const std::string who = of.empty() ? sufferer(result, harm) : std::string{of};
      const std::int64_t one = who.empty() ? 0 : amount(result, harm, who);
      if (one > (is_time(harm) ? Duration{kLong}.count() : 0)) return Complaint{harm, who, 0, std::nullopt};
    }
    return std::nullopt;
  };
  if (const auto done = gravest({Harm::lost, Harm::failed, Harm::skipped, Harm::reordered, Harm::duplicated}))
    return done;
  if (!result.cut_off)
    if (const auto behind = left_behind(result, of)) return behind;
  const auto waited = gravest({Harm::outage, Harm::pause, Harm::latency, Harm::passed});
  // Records that were deleted before their group came are worse than a moment's wait.
  constexpr Duration kMoment = 10s;
  for (const auto& [group, figures] : result.delivery)
    if (figures.came_late > 0 && belongs(group, of) && (!waited || amount(result, *waited) < kMoment.count()))
      return Complaint{Harm::passed, group, 0, std::nullopt};
  if (waited) return waited;
  return left_behind(result, of);
}

}  // namespace kafkasim::sim
