#include "sim/present/terminal/drill_text.hpp"

#include <algorithm>

#include "sim/common/text/number_format.hpp"
#include "sim/present/terminal/drill_setup.hpp"
#include "sim/record/result/reasons.hpp"
#include "sim/scenario/model/control_verbs.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::size_t kMostDrillEvents = 10;  // the most events to show before the question
constexpr std::size_t kDrillClockWidth = 10;

// Whether the timeline entry with this id only waits, and does nothing to the cluster.
bool is_wait(const Scenario& scenario, const std::string& id) {
  return std::ranges::any_of(scenario.timeline,
                             [&](const Entry& entry) { return entry.is<verbs::Wait>() && entry.id == id; });
}

// The actions up to `until` and the cluster's reactions. Lines with findings are omitted, as they would give away the
// answer.
std::vector<const StoryLine*> lines_until(Instant until, const DrillQuestion& question) {
  std::vector<const StoryLine*> lines;
  const std::string& last = question.variants.front()->ask[question.number].until;
  // After the line of the `until` entry, further lines of the same time are omitted.
  bool reached = false;
  for (const StoryLine& line : question.results.front().story) {
    if (reached && line.at == until) break;
    reached = reached || (line.at == until && line.entry == last);
    if (!line.findings.empty() || (question.results.size() > 1 && line.variants.size() != question.results.size()))
      continue;
    const bool is_action = line.kind == StoryKind::fault || (line.kind == StoryKind::action && line.cause == 0 &&
                                                             !is_wait(*question.variants.front(), line.entry));
    const bool is_reaction = (line.kind == StoryKind::election || line.kind == StoryKind::group) && !line.minor;
    if ((is_action && line.at <= until) || (is_reaction && line.at < until && !lines.empty())) lines.push_back(&line);
  }
  return lines;
}

}  // namespace

std::string DrillText::paragraph(const std::string& text, std::size_t indent, Colour colour) const {
  std::string rows;
  for (const std::string& line : wrap(printable(text), columns_ - indent))
    rows += std::string(indent, ' ') + style_(colour, line) + "\n";
  return rows;
}

std::string DrillText::pasteable_command(const SuggestedCommand& suggestion, std::size_t indent) const {
  std::string rows;
  for (const std::string& row : command_rows({printable(suggestion.command), suggestion.remark}, columns_ - indent))
    rows += std::string(indent, ' ') + style_(Colour::dim, row) + "\n";
  return rows;
}

std::string DrillText::item(std::size_t number, const std::string& text) const {
  constexpr std::size_t kIndent = 5;
  const std::string lines = paragraph(text, kIndent);
  return style_(Colour::cyan, pad_left(std::to_string(number), kIndent - 2)) +
         lines.substr(std::min(kIndent - 2, lines.size()));
}

std::string DrillText::story(const DrillQuestion& question) const {
  if (!question.asked().until) return "";
  const std::vector<const StoryLine*> lines = lines_until(*question.asked().until, question);
  const std::size_t left_out = lines.size() > kMostDrillEvents ? lines.size() - kMostDrillEvents : 0;
  std::string text;
  for (std::size_t i = left_out; i < lines.size(); ++i) {
    const StoryLine& line = *lines[i];
    const std::string event_text =
        line.message().text() + (line.reason() ? " (" + reason_text(line.reason()) + ")" : "");
    const std::string body = paragraph(event_text, kDrillClockWidth + 4);
    text += "  " + style_(Colour::dim, pad_left(clock_text(line.at), kDrillClockWidth)) +
            (body.size() > kDrillClockWidth + 2 ? body.substr(kDrillClockWidth + 2) : "\n");
  }
  return text.empty() ? "" : text + "\n";
}

std::string DrillText::question(const DrillQuestion& question) const {
  std::string text;
  for (const std::string& line : setup_lines(question.variants, question.number, question.source))
    text += paragraph(line, 2, Colour::dim);
  if (question.results.size() > 1)
    for (const Result& result : question.results)
      for (const Trait& trait : result.traits)
        if (trait.of == result.variant)
          text += paragraph(say("drill.setup.variant", {{"name", trait.of}, {"settings", trait.text}}), 2, Colour::dim);
  text += "\n" + story(question) + paragraph(question.asked().question, 0, Colour::bold) + "\n";
  const std::vector<AnswerResult>& answers = question.asked().answers;
  for (std::size_t i = 0; i < answers.size(); ++i) text += item(i + 1, answers[i].text);
  return text + "\n";
}

std::string DrillText::outcome(const DrillQuestion& question, std::optional<std::size_t> given) const {
  const AskedResult& asked = question.asked();
  const std::vector<std::size_t> right = question.right();
  std::string text;
  // This can happen with a seed other than those that the question was tested with.
  if (right.size() != 1) return paragraph(say("drill.ambiguous"), 2, Colour::yellow);
  const std::string& answer = asked.answers[right.front()].text;
  if (given == right.front())
    text = paragraph(say("drill.correct", {{"answer", answer}}), 2, Colour::green);
  else
    text = paragraph(say(given ? "drill.incorrect" : "drill.skipped", {{"answer", answer}}), 2,
                     given ? Colour::red : Colour::plain);
  if (!asked.overlooked.empty()) text += paragraph(asked.overlooked, 2);
  if (!asked.next.empty()) text += paragraph(say("drill.follow-up", {{"question", asked.next}}), 2, Colour::cyan);
  return text;
}

std::string DrillText::follow_up_answer(const DrillQuestion& question, const SuggestedCommand& command) const {
  const std::string answer = question.right().size() == 1 ? question.asked().next_answer : "";
  return (answer.empty() ? "" : paragraph(answer, 4)) + pasteable_command(command, 2) + "\n";
}

std::string DrillText::summary(std::size_t asked, const std::vector<MissedQuestion>& missed_questions) const {
  if (asked == 0) return "";
  const Message score{missed_questions.empty() ? "drill.score" : "drill.review",
                      {{"correct", asked - missed_questions.size()}, {"count", asked}}};
  std::string text = paragraph(score.text(), 0, missed_questions.empty() ? Colour::green : Colour::bold);
  for (const MissedQuestion& missed : missed_questions) {
    text += "\n" + paragraph(missed.question, 2, Colour::bold);
    if (!missed.given.empty()) text += paragraph(say("drill.review.given", {{"answer", missed.given}}), 4, Colour::red);
    text += paragraph(say("drill.review.correct", {{"answer", missed.right}}), 4, Colour::green);
    if (!missed.overlooked.empty()) text += paragraph(missed.overlooked, 4);
    text += pasteable_command(missed.command, 4);
  }
  return text;
}

}  // namespace kafkasim::sim
