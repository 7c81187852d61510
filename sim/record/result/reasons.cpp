#include "sim/record/result/reasons.hpp"

#include <algorithm>

namespace kafkasim::sim {
namespace {

// The argument that holds the clauses of a message that only groups them. Null for any other message.
const MessageArgument* grouped_clauses(const Message& message) {
  if (message.id() == "clauses") return message.find("parts");
  if (message.id() == "share.meanwhile") return message.find("share");
  const bool groups = message.id().starts_with("share.") || message.id() == "reason.backlog-lasted";
  return groups ? message.find("reason") : nullptr;
}

void collect_reason_clauses(const Message& message, const Message* step, std::vector<ReasonClause>& found) {
  const MessageArgument* inner = grouped_clauses(message);
  if (inner == nullptr) return found.push_back({&message, step});
  for (const Message& part : inner->messages)
    collect_reason_clauses(part, message.id() == "share.time" ? &message : step, found);
}

// The message without the unwanted clauses. It is empty if none remains.
Message without_clauses(const Message& message, const std::function<bool(const Message&)>& unwanted) {
  if (const MessageArgument* inner = grouped_clauses(message)) {
    std::vector<Message> parts;
    for (const Message& part : inner->messages) parts.push_back(without_clauses(part, unwanted));
    const Message rest = clauses(std::move(parts));
    return !rest || message.id() == "clauses" ? rest : Message{message}.set({inner->name, rest});
  }
  std::vector<Message> singles = single_clauses(message);
  if (std::erase_if(singles, unwanted) == 0) return message;
  for (const Message& single : singles) singles.front().absorb(Message{single});
  return singles.empty() ? Message{} : singles.front();
}

// The first clause of a group keeps the words of that group. The others become sentences of their own.
void add_sentences(const Message& message, std::vector<Message>& sentences) {
  const MessageArgument* inner = grouped_clauses(message);
  if (inner == nullptr && names_fault(message) && !sentences.empty() && sentences.back().absorb(message)) return;
  if (inner == nullptr) return sentences.push_back(message);
  const std::size_t first = sentences.size();
  for (const Message& part : inner->messages) add_sentences(part, sentences);
  if (message.id() != "clauses" && first < sentences.size())
    sentences[first] = Message{message}.set({inner->name, sentences[first]});
}

Duration step_time(const ReasonClause& clause) {
  return Duration{clause.step == nullptr ? 0 : clause.step->find("time")->number};
}

}  // namespace

std::vector<ReasonClause> reason_clauses(const std::vector<Message>& reasons) {
  std::vector<ReasonClause> found;
  for (const Message& reason : reasons) collect_reason_clauses(reason, nullptr, found);
  return found;
}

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
  static constexpr std::string_view kOthers[] = {"reason.not-replaced",         "reason.not-rejoined",
                                                 "reason.not-joined",           "reason.request",
                                                 "reason.recently-caught-up",   "reason.controller-unavailable",
                                                 "reason.offline-not-reported", "reason.transaction-not-ended"};
  return clause.id().starts_with("wait.") || std::count(std::begin(kOthers), std::end(kOthers), clause.id()) > 0;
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
  const auto has_lead = [&explanation](std::string_view id) {
    const std::vector<ReasonClause> whole = reason_clauses(explanation.reasons);
    return std::any_of(whole.begin(), whole.end(), [id](const ReasonClause& item) { return item.clause->id() == id; });
  };
  if (explanation.reasons.empty()) return;
  const std::string_view lead =
      has_lead(explanation.lead) ? explanation.lead : reason_clauses(explanation.reasons).front().clause->id();
  for (Message& reason : explanation.reasons) reason = without_clauses(reason, unwanted);
  std::erase(explanation.reasons, Message{});
  if (!explanation.reasons.empty()) {  // nothing precedes the first step any more
    Message& first = explanation.reasons.front();
    if (first.id() == "share.meanwhile") first = Message{grouped_clauses(first)->messages.front()};
    first.set({"then", ""});
  }
  if (!has_lead(lead)) explanation.cause = Cause::unknown;
}

Message brief_reason(const Explanation& explanation) {
  std::vector<ReasonClause> whole = reason_clauses(explanation.reasons), states;
  // The times of one record's steps would be read as those of the statistic.
  const bool timed =
      std::erase_if(whole, [](const ReasonClause& item) { return item.clause->id() == "reason.delayed-record"; }) == 0;
  std::vector<Message> faults;
  for (const ReasonClause& item : whole) {
    const auto takes_it = [&](Message& fault) {
      return fault.text() == item.clause->text() || fault.absorb(*item.clause);
    };
    if (!names_fault(*item.clause))
      states.push_back(item);
    else if (std::none_of(faults.begin(), faults.end(), takes_it))
      faults.push_back(*item.clause);
  }
  // Takes the clause with this id from the longest step, or else the first clause.
  const auto take = [&states](std::string_view id) {
    auto best = states.begin();
    for (auto item = states.begin(); item != states.end(); ++item)
      if (item->clause->id() == id && (best->clause->id() != id || step_time(*item) > step_time(*best))) best = item;
    const ReasonClause taken = *best;
    std::erase_if(states, [&](const ReasonClause& item) { return *item.clause == *taken.clause; });
    return taken;
  };
  const auto with_time = [timed](const ReasonClause& item) {
    if (!timed || item.step == nullptr || !is_state(*item.clause)) return *item.clause;
    return Message{*item.step}.set({"then", ""}).set({"reason", *item.clause});
  };
  if (states.empty()) return conjunction(faults);
  const bool faults_first = names_fault(*whole.front().clause) && explanation.lead.empty();
  const ReasonClause lead = take(explanation.lead);
  if (faults_first) return clauses({conjunction(faults), with_time(lead)});
  if (!faults.empty() || states.empty()) return clauses({with_time(lead), conjunction(faults)});
  const ReasonClause detail = take(explanation.detail);
  if (detail.step == lead.step) return clauses({with_time(lead), *detail.clause});
  return clauses({with_time(lead), with_time(detail)});
}

std::string reason_text(const Message& reason) {
  if (reason.id() != "clauses") return reason.text();
  std::vector<Message> first = reason.find("parts")->messages;
  auto split = std::stable_partition(first.begin(), first.end(), std::not_fn(names_fault));
  if (first.size() == 2) return reason_sentences({reason});
  if (split == first.begin() || split == first.end()) split = first.begin() + 1;
  return conjunction({first.begin(), split}).sentence() + " " + conjunction({split, first.end()}).sentence();
}

std::string reason_sentences(const std::vector<Message>& reasons) {
  std::vector<Message> sentences;
  for (const Message& reason : reasons) add_sentences(reason, sentences);
  std::string text;
  for (const Message& sentence : sentences) text += (text.empty() ? "" : " ") + sentence.sentence();
  return text;
}

}  // namespace kafkasim::sim
