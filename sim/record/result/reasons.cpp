#include "sim/record/result/reasons.hpp"

#include <algorithm>

#include "sim/common/util/strings.hpp"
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

}  // namespace

Message conjunction(const std::vector<Message>& parts) {
  Message whole;
  for (const Message& part : clauses(parts).parts())
    whole = whole ? Message{"reason.and", {{"first", whole}, {"second", part}}} : part;
  return whole;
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

std::vector<Message> short_causes(const Finding& finding) {
  if (!is_time(finding.kind) && finding.kind != SymptomKind::lag) return short_history(finding);
  std::vector<Message> sentences;
  for (const FindingStep& cause : finding.causes) sentences.push_back(cause.clause);
  return sentences;
}

std::string reason_text(const Message& reason) {
  return reason.parts().size() > 1 ? reason_sentences({reason}) : reason.text();
}

std::string reason_sentences(const std::vector<Message>& reasons) {
  std::vector<std::string> sentences;
  for (const Message& sentence : clauses(reasons).parts()) sentences.push_back(sentence.sentence());
  return joined(sentences, " ");
}

}  // namespace kafkasim::sim
