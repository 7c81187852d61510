#include "sim/record/result/reasons.hpp"

#include <algorithm>

#include "sim/record/result/steps/record_history.hpp"
#include "sim/record/result/steps/short_history.hpp"

namespace kafkasim::sim {
namespace {

// The clause without the unwanted names. It is empty if none remains.
Message without_names(const Message& clause, const std::function<bool(const Message&)>& unwanted) {
  std::vector<Message> singles = single_clauses(clause);
  if (std::erase_if(singles, unwanted) == 0) return clause;
  for (const Message& single : singles) singles.front().absorb(Message{single});
  return singles.empty() ? Message{} : singles.front();
}

Message with_times(const FindingStep& state) {
  const Span whole = envelope(state.times), first = state.times.front();
  if (instant_text(whole.begin) == instant_text(whole.end))
    return {"observed.instant", {{"at", whole.begin}, {"state", state.clause}}};
  Message message{state.continuous ? "observed.interval" : "observed.at-times",
                  {{"from", first.begin}, {"to", first.end}, {"state", state.clause}}};
  if (state.times.size() > 1) message.set({"second_from", state.times[1].begin}).set({"second_to", whole.end});
  return message;
}

// The clauses of these states say that something waited, so their times are those of a step of the wait.
bool is_worded_as_wait(WaitKind kind) {
  using enum WaitKind;
  constexpr WaitKind kKinds[] = {
      consume,  producer_id,  linger,         in_flight_limit,   rejected,          retry_backoff,    session,
      rejoin,   heartbeat,    revocation,     initial_delay,     target_assignment, member_heartbeat, committing,
      follower, isr_change,   coordinator,    reconnect_backoff, retransmission,    controller,       request_queue,
      disk,     share_commit, circuit_breaker};
  return std::find(std::begin(kKinds), std::end(kKinds), kind) != std::end(kKinds);
}

// A record can be sent, or a backlog can peak, in the middle of any state.
bool has_own_times(const FindingStep& state, const Finding* wait) {
  if (state.is(StepKind::recorded_state) || (wait != nullptr && wait->kind == SymptomKind::controller)) return true;
  if (!state.state || !is_worded_as_wait(*state.state)) return false;
  if (wait == nullptr || wait->scope == Finding::Scope::incident || state.state == WaitKind::consume) return true;
  const Span whole = envelope(state.times);
  return whole.begin - wait->from > 250ms && wait->to - whole.end > 250ms;
}

Message waiter_of(const Finding* wait) {
  if (wait == nullptr || wait->kind == SymptomKind::errors) return {"waiter.any"};
  if (wait->type() == FindingType::long_rebalance) return {"waiter.group"};
  if (wait->kind == SymptomKind::pause) return {"waiter.partition"};
  if (wait->kind == SymptomKind::blocked) return {"waiter.call"};
  return {wait->explanation.find(StepKind::delayed_record) != nullptr ? "waiter.record" : "waiter.records"};
}

Duration time_outside(const FindingStep& state, Span other) {
  Duration time{};
  for (const Span& span : state.times)
    time +=
        span.end - span.begin - std::max(Duration{}, std::min(span.end, other.end) - std::max(span.begin, other.begin));
  return time;
}

// The state that covers most of the rest of the wait, if that is notable.
const FindingStep* other_phase(const Explanation& explanation, const FindingStep& lead) {
  const Span known = envelope(lead.times);
  const FindingStep* best = nullptr;
  Duration longest = (known.end - known.begin) / 4;
  for (const FindingStep& state : explanation.steps)
    if (const Duration time = time_outside(state, known); state.continuous && time > longest) {
      best = &state;
      longest = time;
    }
  return best;
}

// Faults with the same clause count as one.
Message faults_of(const Explanation& explanation) {
  std::vector<Message> faults;
  for (const FindingStep& step : explanation.steps) {
    const auto takes_it = [&](Message& fault) {
      return fault.full_key() == step.clause.full_key() || fault.absorb(step.clause);
    };
    if (step.is_fault() && std::none_of(faults.begin(), faults.end(), takes_it)) faults.push_back(step.clause);
  }
  return conjunction(faults);
}

// The step with this emphasis, or else the first one. Faults and `taken` do not count.
const FindingStep* brief_step(const Explanation& explanation, FindingStep::Emphasis emphasis,
                              const FindingStep* taken) {
  const FindingStep* first = nullptr;
  for (const FindingStep& step : explanation.steps) {
    if (step.is_fault() || step.is(StepKind::delayed_record) || &step == taken) continue;
    if (step.emphasis == emphasis) return &step;
    if (first == nullptr) first = &step;
  }
  return first;
}

}  // namespace

Message conjunction(const std::vector<Message>& parts) {
  Message whole;
  for (const Message& part : clauses(parts).parts())
    whole = whole ? Message{"reason.and", {{"first", whole}, {"second", part}}} : part;
  return whole;
}

std::string_view condition_of(ImpairmentKind kind) {
  using enum ImpairmentKind;
  return kind == frozen ? "frozen" : kind == crashed || kind == power_lost || kind == halted ? "down" : "";
}

std::vector<Message> single_clauses(const Message& clause) {
  for (const MessageArgument& argument : clause.arguments()) {
    if (argument.names.size() < 2 || argument.name == "peers") continue;  // one fault has all its peers
    std::vector<Message> singles;
    for (const std::string& name : argument.names) singles.push_back(Message{clause}.set({argument.name, name}));
    return singles;
  }
  return {clause};
}

void remove_clauses(Explanation& explanation, const std::function<bool(const Message&)>& unwanted) {
  const bool had_lead = explanation.find(FindingStep::Emphasis::lead) != nullptr;
  for (FindingStep& step : explanation.steps) {
    for (const Message& single : single_clauses(step.clause))
      for (const MessageArgument& argument : single.arguments())
        if (unwanted(single) && argument.names.size() == 1 && step.clause.find(argument.name)->names.size() > 1)
          std::erase(step.host_names, argument.names.front());
    step.clause = without_names(step.clause, unwanted);
  }
  std::erase_if(explanation.steps, [](const FindingStep& step) { return !step; });
  if (had_lead && explanation.find(FindingStep::Emphasis::lead) == nullptr) explanation.cause = Cause::unknown;
}

// A state does not repeat the interval of the state before it, and faults of one time share a clause.
std::vector<Message> timed_reasons(const std::vector<FindingStep>& steps, const Finding* wait) {
  std::vector<Message> timed;
  std::string previous;
  for (const FindingStep& step : steps) {
    if (step.is_fault() && !timed.empty() && timed.back().absorb(step.clause)) continue;
    timed.push_back(step.is_observed() ? with_times(step) : step.clause);
    std::string times = step.is_observed() ? Message{timed.back()}.set({"state", "-"}).full_key() : "";
    if (step.is_observed() && times == previous) timed.back() = {"observed.meanwhile", {{"state", step.clause}}};
    if (step.is_observed() && !has_own_times(step, wait)) timed.back().set({"waiter", waiter_of(wait)});
    previous = std::move(times);
  }
  return timed;
}

std::vector<Message> finding_reasons(const Finding& finding) {
  std::vector<Message> history = has_record_history(finding.kind) ? record_history(finding) : std::vector<Message>{};
  return history.empty() ? timed_reasons(finding.explanation.steps, &finding) : history;
}

std::vector<Message> short_causes(const Finding& finding) {
  if (!is_time(finding.kind) && finding.kind != SymptomKind::lag) return short_history(finding);
  std::vector<Message> sentences;
  for (const FindingStep& cause : finding.causes) sentences.push_back(cause.clause);
  return sentences;
}

Message brief_reason(const Explanation& explanation) {
  using enum FindingStep::Emphasis;
  const Message faults = faults_of(explanation);
  const FindingStep* chosen = explanation.find(lead);
  const bool faults_first = chosen != nullptr && chosen->is_fault();
  const FindingStep* first = brief_step(explanation, faults_first ? detail : lead, nullptr);
  if (first == nullptr) return faults;
  // A fault beside the states of a wait would be read as its cause.
  if (faults && !explanation.has_observations())
    return faults_first ? clauses({faults, first->clause}) : clauses({first->clause, faults});
  // The times of one record would be read as those of the statistic.
  if (explanation.steps.front().is(StepKind::delayed_record) && first->is_observed())
    return {"observed.of-record", {{"state", first->clause}}};
  const FindingStep* second = first->is_observed() ? other_phase(explanation, *first) : nullptr;
  if (second == nullptr) second = brief_step(explanation, detail, first);
  if (second == nullptr) return clauses(timed_reasons({*first}));
  if (first->is_observed() && second->is_observed() && second->times.front().begin + 1s < first->times.front().begin)
    std::swap(first, second);
  return clauses(timed_reasons({*first, *second}));
}

std::string reason_text(const Message& reason) {
  return reason.parts().size() > 1 ? reason_sentences({reason}) : reason.text();
}

std::string reason_sentences(const std::vector<Message>& reasons) {
  std::string text;
  for (const Message& sentence : clauses(reasons).parts()) text += (text.empty() ? "" : " ") + sentence.sentence();
  return text;
}

}  // namespace kafkasim::sim
