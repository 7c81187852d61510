// Selects the sentences below a wait: its states in the order of time, and then the facts that belong to them.
#include <algorithm>
#include <utility>

#include "core/base/stable_order.hpp"
#include "sim/analysis/problems/problems.hpp"
#include "sim/record/result/reasons.hpp"

namespace kafkasim::sim {
namespace {

// These states add nothing to another state of the same time.
constexpr std::string_view kMinorStates[] = {"wait.reconnect_backoff", "wait.retry_backoff",  "wait.replica_fetch_wait",
                                             "wait.request_queue",     "wait.reconciliation", "reason.not-rejoined"};

// The parts of `spans` that are outside `others`.
std::vector<Span> spans_outside(std::vector<Span> spans, const std::vector<Span>& others) {
  for (const Span& other : others)
    for (const Span& span : std::exchange(spans, {})) {
      if (span.begin < other.begin) spans.push_back({span.begin, std::min(span.end, other.begin)});
      if (other.end < span.end) spans.push_back({std::max(span.begin, other.end), span.end});
    }
  return spans;
}

Duration length_of_spans(const std::vector<Span>& spans) {
  Duration length{};
  for (const Span& span : spans) length += span.end - span.begin;
  return length;
}

// Whether `other` says more exactly what the state waited for.
bool is_refined_by(const Message& state, const Message& other) {
  if (state.id() == "wait.rejoin") return other.id() == "wait.heartbeat";
  // A healthy follower waits for the disk of another broker.
  return state.id() == "wait.follower" && other.id() == "wait.disk" && state.find("cut") == nullptr &&
         Message{state}.set({"condition", ""}).text() == state.text() &&
         state.find("peer")->names != other.find("host")->names;
}

// A disk comes before the states that begin at about the same time, because they wait for it.
Instant place_of_state(const Observation& state) {
  return state.times[0].begin - (state.clause.id() == "wait.disk" ? 50ms : 0ms);
}

// Whether a state says something beside the longer ones that are shown already.
bool adds_to_states(const Observation& state, const std::vector<Observation>& shown, const Finding& finding) {
  const std::string_view id = state.clause.id();
  const Duration length = length_of_spans(state.times);
  if (id == "wait.network" && id != finding.explanation.lead && finding.kind != SymptomKind::latency &&
      Duration{state.clause.find("time")->number} < 2ms)
    return false;  // the usual latency of a local network
  const auto is_covered = [&](const std::vector<Span>& rest) { return length_of_spans(rest) < length / 4; };
  for (const Observation& other : finding.explanation.observations)
    if (is_refined_by(state.clause, other.clause) && (other.continuous || id == "wait.rejoin") &&
        is_covered(spans_outside(state.times, other.times)))
      return false;
  std::vector<Span> alone = state.times;
  for (const Observation& other : shown) {
    if (other.clause.id() == id && is_covered(spans_outside(state.times, other.times))) return false;
    if (other.continuous) alone = spans_outside(alone, other.times);
  }
  if (!is_covered(alone) || id == finding.explanation.lead || (id == "wait.disk" && state.continuous) ||
      is_recorded_state(state.clause))
    return true;
  return state.continuous && length >= (finding.to - finding.from) / 4 &&
         std::count(std::begin(kMinorStates), std::end(kMinorStates), id) == 0;
}

// The parts of one wait that are longer than a fifth of it and have no state.
std::vector<Span> unobserved_spans(const Finding& finding) {
  const Explanation& explanation = finding.explanation;
  if (!is_time(finding.kind) || finding.kind == SymptomKind::latency || explanation.observations.empty()) return {};
  for (const Message& clause : explanation.reasons)  // these facts describe a part of the wait, but have no interval
    if (clause.id().starts_with("slow.") || clause.id() == "reason.records-failed" ||
        clause.id() == "reason.behind-backlog" || clause.id() == "reason.resent-by-tcp")
      return {};
  std::vector<Span> spans{{finding.from, finding.to}};
  for (const Observation& state : explanation.observations) spans = spans_outside(spans, state.times);
  std::erase_if(spans, [&](const Span& span) { return span.end - span.begin <= (finding.to - finding.from) / 5; });
  return spans;
}

}  // namespace

std::vector<Message> wait_states(const Finding& finding) {
  std::vector<Observation> states = finding.explanation.observations, kept;
  stable_order(states, [](const Observation& a, const Observation& b) {
    return std::pair{a.continuous, length_of_spans(a.times)} > std::pair{b.continuous, length_of_spans(b.times)};
  });
  // The usual latency of a link does not explain a long wait.
  for (Observation& state : states)
    if (const Duration length = length_of_spans(state.times); state.clause.id() == "wait.network" && state.continuous &&
                                                              finding.scope == Finding::Scope::maximum && length > 5s &&
                                                              Duration{state.clause.find("time")->number} < 1ms)
      state.clause = {"observed.nothing"};
  for (const Observation& state : states)
    if (adds_to_states(state, kept, finding)) kept.push_back(state);
  if (std::vector<Span> spans = unobserved_spans(finding); !spans.empty())
    kept.push_back({{"observed.nothing"}, spans.size() > 2 ? std::vector{envelope(spans)} : spans, spans.size() <= 2});
  stable_order(kept, [](const Observation& a, const Observation& b) { return place_of_state(a) < place_of_state(b); });
  Explanation shown{.observations = kept};
  for (const Observation& state : kept) shown.reasons.push_back(state.clause);
  for (const Message& clause : finding.explanation.reasons) {
    // A fault among these sentences would be read as the cause. The timeline has the faults and the rebalances.
    if (finding.explanation.observation_of(clause) != nullptr || names_fault(clause) ||
        clause.id() == "reason.healed" || clause.id() == "reason.rebalance-trigger" ||
        clause.id() == "decision.rejoin_after_revoking")
      continue;
    if (clause.id() != "reason.delayed-record") {
      const bool has_left =
          clause.id().starts_with("decision.poll_interval_exceeded") && clause.find("left") != nullptr;
      shown.reasons.push_back(
          has_left ? Message{"observed.left", {*clause.find("host"), *clause.find("left"), *clause.find("time")}}
                   : clause);
      continue;
    }
    const bool is_slowest =
        finding.scope == Finding::Scope::maximum && clause.find("time")->number >= finding.amount / 20 * 19;
    shown.reasons.insert(
        shown.reasons.begin(),
        is_slowest ? Message{"observed.slowest", {*clause.find("partition"), *clause.find("at")}} : clause);
  }
  // The outage of a single controller has no state other than its fault.
  return timed_reasons(shown.reasons.empty() && finding.kind == SymptomKind::controller ? finding.explanation : shown);
}

}  // namespace kafkasim::sim
