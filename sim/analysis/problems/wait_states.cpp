// Selects the sentences below a wait: its states in the order of time, and then the facts that belong to them.
#include <algorithm>
#include <utility>

#include "core/base/stable_order.hpp"
#include "sim/analysis/problems/problems.hpp"
#include "sim/record/result/reasons.hpp"

namespace kafkasim::sim {
namespace {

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

// One record that waits for so many round trips in a row waits for something else.
bool outlasts_its_latency(const FindingStep& state, const Finding& finding) {
  constexpr std::int64_t kMostTrips = 50;
  return state.state == WaitKind::network && state.continuous && finding.scope == Finding::Scope::maximum &&
         length_of_spans(state.times) > std::max<Duration>(1s, kMostTrips * state.duration);
}

// Whether `other` says more exactly what the state waited for.
bool is_refined_by(const FindingStep& state, const FindingStep& other) {
  if (state.state == WaitKind::rejoin) return other.state == WaitKind::heartbeat;
  // A healthy follower waits for the disk of another broker.
  return state.state == WaitKind::follower && other.state == WaitKind::disk && !state.peer_has_fault &&
         state.hosts != other.hosts;
}

// A disk comes before the states that begin at about the same time, because they wait for it.
Instant place_of_state(const FindingStep& state) {
  return state.times[0].begin - (state.state == WaitKind::disk ? 50ms : 0ms);
}

// Whether a state says something beside the longer ones that are shown already.
bool adds_to_states(const FindingStep& state, const std::vector<FindingStep>& shown, const Finding& finding) {
  const Duration length = length_of_spans(state.times);
  if (state.state == WaitKind::network && !state.leads() && finding.kind != SymptomKind::latency &&
      state.duration < 2ms)
    return false;  // the usual latency of a local network
  const auto is_covered = [&](const std::vector<Span>& rest) { return length_of_spans(rest) < length / 4; };
  for (const FindingStep& other : finding.explanation.steps)
    if (is_refined_by(state, other) && (other.continuous || state.state == WaitKind::rejoin) &&
        is_covered(spans_outside(state.times, other.times)))
      return false;
  std::vector<Span> alone = state.times;
  for (const FindingStep& other : shown) {
    if (other.clause.has_template_of(state.clause) && is_covered(spans_outside(state.times, other.times))) return false;
    if (other.continuous) alone = spans_outside(alone, other.times);
  }
  if (!is_covered(alone) || state.leads() || (state.state == WaitKind::disk && state.continuous) ||
      state.is(StepKind::recorded_state) || state.state == WaitKind::failover || state.state == WaitKind::no_leader ||
      state.state == WaitKind::min_isr)
    return true;
  // A rebalance ends a wait, also if the fault of the former owner lasts.
  const Duration notable = state.state == WaitKind::heartbeat ? Duration{1s} : Duration::max();
  return state.continuous && length >= std::min(notable, (finding.to - finding.from) / 4) &&
         !state.is(StepKind::minor_state) && state.state != WaitKind::coordinator;
}

// The parts of one wait that are longer than a fifth of it and have no state.
std::vector<Span> unobserved_spans(const Finding& finding) {
  const Explanation& explanation = finding.explanation;
  if (!is_time(finding.kind) || finding.kind == SymptomKind::latency || !explanation.has_observations()) return {};
  if (explanation.find(StepKind::delay) != nullptr || explanation.find(StepKind::slow_work) != nullptr) return {};
  std::vector<Span> spans{{finding.from, finding.to}};
  for (const FindingStep& state : explanation.steps)
    if (!outlasts_its_latency(state, finding)) spans = spans_outside(spans, state.times);
  std::erase_if(spans, [&](const Span& span) { return span.end - span.begin <= (finding.to - finding.from) / 5; });
  return spans;
}

}  // namespace

std::vector<Message> wait_states(const Finding& finding) {
  std::vector<FindingStep> states = finding.explanation.steps, kept;
  // A state of an instant does not explain a wait of seconds.
  const Duration shortest = finding.to - finding.from >= 1s ? 100ms : 0ms;
  std::erase_if(states, [&](const FindingStep& step) {
    return !step.is_observed() || length_of_spans(step.times) < shortest || outlasts_its_latency(step, finding);
  });
  stable_order(states, [](const FindingStep& a, const FindingStep& b) {
    return std::pair{a.continuous, length_of_spans(a.times)} > std::pair{b.continuous, length_of_spans(b.times)};
  });
  for (const FindingStep& state : states)
    if (adds_to_states(state, kept, finding)) kept.push_back(state);
  if (std::vector<Span> spans = unobserved_spans(finding); !spans.empty()) {
    FindingStep& unknown = kept.emplace_back(StepKind::state, Message{"observed.nothing"});
    unknown.observe(spans.size() > 2 ? std::vector{envelope(spans)} : spans, spans.size() <= 2);
    unknown.state = WaitKind::consume;  // the wait itself
  }
  stable_order(kept, [](const FindingStep& a, const FindingStep& b) { return place_of_state(a) < place_of_state(b); });
  for (const FindingStep& step : finding.explanation.steps) {
    const Message& clause = step.clause;
    // A fault among these sentences would be read as the cause. The timeline has the faults and the rebalances.
    if (step.is_observed() || step.is_fault() || step.is(StepKind::fault_end) || step.is(StepKind::rebalance_trigger) ||
        step.decision == Decision::rejoin_after_revoking)
      continue;
    if (step.is(StepKind::premise) && finding.kind == SymptomKind::lag) {
      kept.insert(kept.begin(), step);
      continue;
    }
    if (!step.is(StepKind::delayed_record)) {
      // A decision about a member stands before the states that follow from it.
      const auto follows = [&](const FindingStep& state) {
        return step.is(StepKind::decision) && state.is_observed() && state.times[0].begin + 100ms >= step.stamp.at;
      };
      kept.emplace(std::find_if(kept.begin(), kept.end(), follows),
                   clause.find("left") != nullptr ? clause.with_template("observed.left") : clause);
      continue;
    }
    const bool is_slowest =
        finding.scope == Finding::Scope::maximum && step.duration.count() >= finding.amount / 20 * 19;
    kept.emplace(kept.begin(), is_slowest ? clause.with_template("observed.slowest") : clause);
  }
  // The outage of a single controller has no state other than its fault.
  const bool has_only_faults = kept.empty() && finding.kind == SymptomKind::controller;
  return timed_reasons(has_only_faults ? finding.explanation.steps : kept, &finding);
}

}  // namespace kafkasim::sim
