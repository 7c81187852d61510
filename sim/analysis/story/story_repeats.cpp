// Folds series of lines. The first line keeps its own names and numbers, and counts the later ones.
#include <algorithm>
#include <map>

#include "sim/analysis/story/narration.hpp"

namespace kafkasim::sim {
namespace {

// The index of the clause's template in `templates`, which has one message for each template seen so far.
std::string template_number(const Message& clause, std::vector<Message>& templates) {
  std::size_t number = 0;
  while (number < templates.size() && !templates[number].has_template_of(clause)) ++number;
  if (number == templates.size()) templates.push_back(clause);
  return std::to_string(number) + ":";
}

// Equal for lines with the same kinds of event and of trigger, and with the same group. With `named`, the hosts and the
// partitions are the same too. The numbers of a timeline entry count as names.
std::string series_key(const StoryLine& line, bool named, std::vector<Message>& templates) {
  std::vector<std::string> parts;
  std::vector<StoryClause> stated = line.events;
  append_clauses(stated, line.reasons);
  for (const StoryClause& typed : stated) {
    if (typed.type == ClauseType::fault || typed.type == ClauseType::role) continue;
    const Message& clause = typed.message;
    std::string part = !named ? template_number(clause, templates) : line.is_entry ? clause.full_key() : clause.key();
    for (const MessageArgument& argument : clause.arguments())
      if (argument.name == "group" || argument.name == "does" || argument.name == "result")
        for (const std::string& name : argument.names) part += name;
    if (!std::ranges::contains(parts, part)) parts.push_back(std::move(part));
  }
  std::ranges::sort(parts);
  std::string key = line.minor ? "minor" : "";
  for (const std::string& part : parts) key += " " + part;
  return key;
}

void fold_series(const std::vector<StoryLine*>& series) {
  constexpr std::int64_t kListedTimes = 5;
  StoryLine& first = *series.front();
  first.repeats = std::ssize(series) - 1;
  bool is_same = true;
  std::int64_t records = 0;
  std::vector<std::string> times;
  for (std::size_t i = 1; i < series.size(); ++i) {
    StoryLine& line = *series[i];
    line.repeated = line.minor = true;
    is_same = is_same && line.message().full_key() == first.message().full_key() &&
              line.reason().key() == first.reason().key();
    if (const MessageArgument* count = line.events.front().message.find("records")) records += count->number;
    if (times.empty() || times.back() != instant_text(line.at)) times.push_back(instant_text(line.at));
    for (const std::size_t finding : line.findings)
      if (!std::ranges::contains(first.findings, finding)) first.findings.push_back(finding);
  }
  const bool rebalances = first.type() == ClauseType::rebalance_end;
  const Message when{std::ssize(times) <= kListedTimes ? "story.repeats.at" : "story.repeats.between",
                     {{"times", times}, {"from", series[1]->at}, {"to", series.back()->at}}};
  first.repetition = {
      is_same      ? "story.repeats.same"
      : rebalances ? "story.repeats.rebalances"
                   : "story.repeats.similar",
      {{"count", first.repeats}, {"when", when}, present_if(first.kind == StoryKind::cut, {"records", records})}};
}

}  // namespace

void fold_repeats(std::vector<StoryLine>& lines, const std::vector<Finding>& findings) {
  // The shortest series. A count hides more if the names differ, or if the scenario lists each entry.
  constexpr std::size_t kSameNames = 4, kOtherNames = 7, kOtherEntries = 13;
  std::vector<Message> templates;
  for (const bool named : {false, true}) {
    std::map<std::string, std::vector<StoryLine*>> by_key;
    for (StoryLine& line : lines) {
      if (!line.entry.empty() || line.repeated || line.repeats > 0) continue;
      if (line.findings.empty())
        by_key[series_key(line, named, templates)].push_back(&line);
      else if (named)
        by_key[id_of(findings[line.findings.front()].explanation.cause) + line.message().key()].push_back(&line);
    }
    for (const auto& [key, series] : by_key)
      if (series.size() >= (named ? kSameNames : series.front()->is_entry ? kOtherEntries : kOtherNames))
        fold_series(series);
  }
}

}  // namespace kafkasim::sim
