#include "sim/record/result/reasons.hpp"

#include <algorithm>

namespace kafkasim::sim {
namespace {

// The clause without the unwanted names. It is empty if none remains.
Message without_names(const Message& clause, const std::function<bool(const Message&)>& unwanted) {
  std::vector<Message> singles = single_clauses(clause);
  if (std::erase_if(singles, unwanted) == 0) return clause;
  for (const Message& single : singles) singles.front().absorb(Message{single});
  return singles.empty() ? Message{} : singles.front();
}

Message with_times(const Observation& state) {
  const Span whole = envelope(state.times), first = state.times.front();
  if (instant_text(whole.begin) == instant_text(whole.end))
    return {"observed.instant", {{"at", whole.begin}, {"state", state.clause}}};
  Message message{state.continuous ? "observed.interval" : "observed.at-times",
                  {{"from", first.begin}, {"to", first.end}, {"state", state.clause}}};
  if (state.times.size() > 1) message.set({"second_from", state.times[1].begin}).set({"second_to", whole.end});
  return message;
}

// A state does not repeat the interval of the state before it.
std::vector<Message> with_times(const Explanation& explanation, const std::vector<Message>& reasons) {
  std::vector<Message> timed;
  std::string previous;
  for (const Message& clause : reasons) {
    const Observation* state = explanation.observation_of(clause);
    timed.push_back(state == nullptr ? clause : with_times(*state));
    std::string times = state == nullptr ? "" : Message{timed.back()}.set({"state", "-"}).text();
    if (state != nullptr && times == previous) timed.back() = {"observed.meanwhile", {{"state", clause}}};
    previous = std::move(times);
  }
  return timed;
}

Duration time_outside(const Observation& state, Span other) {
  Duration time{};
  for (const Span& span : state.times)
    time +=
        span.end - span.begin - std::max(Duration{}, std::min(span.end, other.end) - std::max(span.begin, other.begin));
  return time;
}

// The state that covers most of the rest of the wait, if that is notable.
const Observation* other_phase(const Explanation& explanation, const Observation& lead) {
  const Span known = envelope(lead.times);
  const Observation* best = nullptr;
  Duration longest = (known.end - known.begin) / 4;
  for (const Observation& state : explanation.observations)
    if (const Duration time = time_outside(state, known); state.continuous && time > longest) {
      best = &state;
      longest = time;
    }
  return best;
}

}  // namespace

Message conjunction(const std::vector<Message>& parts) {
  const Message flat = clauses(parts);
  if (flat.id() != "clauses") return flat;
  Message whole;
  for (const Message& part : flat.find("parts")->messages)
    whole = whole ? Message{"reason.and", {{"first", whole}, {"second", part}}} : part;
  return whole;
}

bool names_fault(const Message& clause) { return clause.id().starts_with("impairment."); }

bool is_state(const Message& clause) {
  static constexpr std::string_view kOthers[] = {"reason.not-rejoined",
                                                 "reason.not-joined",
                                                 "reason.request",
                                                 "reason.recently-caught-up",
                                                 "reason.controller-unavailable",
                                                 "reason.offline-not-reported",
                                                 "reason.transaction-not-ended"};
  return clause.id().starts_with("wait.") || std::count(std::begin(kOthers), std::end(kOthers), clause.id()) > 0;
}

bool is_recorded_state(const Message& clause) {
  return clause.id() == "wait.no_leader" || clause.id() == "wait.min_isr" || clause.id() == "wait.unreachable" ||
         (clause.id().starts_with("wait.failover") && clause.find("idle") == nullptr);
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
  const auto has_clause = [&explanation](std::string_view id) {
    return std::any_of(explanation.reasons.begin(), explanation.reasons.end(),
                       [id](const Message& clause) { return clause.id() == id; });
  };
  if (explanation.reasons.empty()) return;
  const std::string_view lead = has_clause(explanation.lead) ? explanation.lead : explanation.reasons.front().id();
  for (Message& reason : explanation.reasons) reason = without_names(reason, unwanted);
  for (Observation& state : explanation.observations) state.clause = without_names(state.clause, unwanted);
  std::erase(explanation.reasons, Message{});
  std::erase_if(explanation.observations, [](const Observation& state) { return !state.clause; });
  if (!has_clause(lead)) explanation.cause = Cause::unknown;
}

std::vector<Message> timed_reasons(const Explanation& explanation) {
  return with_times(explanation, explanation.reasons);
}

Message brief_reason(const Explanation& explanation) {
  std::vector<Message> faults, others;
  for (const Message& clause : explanation.reasons) {
    const auto takes_it = [&](Message& fault) { return fault.text() == clause.text() || fault.absorb(clause); };
    if (names_fault(clause) && std::none_of(faults.begin(), faults.end(), takes_it)) faults.push_back(clause);
    if (!names_fault(clause) && clause.id() != "reason.delayed-record") others.push_back(clause);
  }
  if (others.empty()) return conjunction(faults);
  // Takes the clause with this id, or else the first one.
  const auto take = [&others](std::string_view id) {
    auto found = std::find_if(others.begin(), others.end(), [id](const Message& clause) { return clause.id() == id; });
    if (found == others.end()) found = others.begin();
    Message taken = std::move(*found);
    others.erase(found);
    return taken;
  };
  const bool faults_first = names_fault(explanation.reasons.front()) && explanation.lead.empty();
  std::vector<Message> shown{take(explanation.lead)};
  // A fault beside the states of a wait would be read as its cause.
  if (!faults.empty() && explanation.observations.empty())
    return faults_first ? clauses({conjunction(faults), shown.front()}) : clauses({shown.front(), conjunction(faults)});
  const Observation* lead = explanation.observation_of(shown.front());
  if (const Observation* other = lead == nullptr ? nullptr : other_phase(explanation, *lead))
    shown.push_back(other->clause);
  else if (!others.empty())
    shown.push_back(take(explanation.detail));
  // The times of one record would be read as those of the statistic.
  if (explanation.reasons.front().id() == "reason.delayed-record" && lead != nullptr)
    return {"observed.of-record", {{"state", lead->clause}}};
  if (const Observation* second = explanation.observation_of(shown.back());
      lead != nullptr && second != nullptr && second->times.front().begin + 1s < lead->times.front().begin)
    std::swap(shown.front(), shown.back());
  return clauses(with_times(explanation, shown));
}

std::string reason_text(const Message& reason) {
  return reason.id() == "clauses" ? reason_sentences(reason.find("parts")->messages) : reason.text();
}

std::string reason_sentences(const std::vector<Message>& reasons) {
  std::vector<Message> sentences;
  for (const Message& reason : reasons) {
    const MessageArgument* parts = reason.id() == "clauses" ? reason.find("parts") : nullptr;
    for (const Message& clause : parts == nullptr ? std::vector{reason} : parts->messages)
      if (!names_fault(clause) || sentences.empty() || !sentences.back().absorb(clause)) sentences.push_back(clause);
  }
  std::string text;
  for (const Message& sentence : sentences) text += (text.empty() ? "" : " ") + sentence.sentence();
  return text;
}

}  // namespace kafkasim::sim
