#include "sim/cli/learn/rehearsal.hpp"

#include <cstdint>
#include <ostream>
#include <string>

#include <fmt/format.h>

#include "core/base/stable_order.hpp"
#include "sim/cli/learn/prompt.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/course/lessons/answers.hpp"
#include "sim/present/terminal/drill_text.hpp"

namespace kafkasim::sim {
namespace {

enum class SelfJudgement : std::uint8_t { knew, missed, skipped, quit };

// A question that was reworded or merged keeps its progress, because each earlier text is one of its wordings. Of
// several texts with progress, the most urgent one counts.
const std::string& progress_name(const ModelAnswer& answer, const StudentProgress& progress) {
  const std::string* name = &answer.question;
  for (const std::string& wording : answer.wordings)
    if (progress.state_of(wording) != RepeatState::unseen &&
        (progress.state_of(*name) == RepeatState::unseen || progress.comes_before(wording, *name)))
      name = &wording;
  return *name;
}

std::vector<std::string> answer_sentences(std::string_view text) {
  std::vector<std::string> sentences;
  for (std::size_t end = text.find(". "); end != std::string_view::npos; end = text.find(". ")) {
    sentences.emplace_back(text.substr(0, end + 1));
    text.remove_prefix(end + 2);
  }
  sentences.emplace_back(text);
  return sentences;
}

// An answer without key points of its own is shown as a list of its sentences.
std::string answer_with_points(const ModelAnswer& answer, const DrillText& text) {
  std::string rows = answer.points.empty() ? "" : text.paragraph(answer.text, 2, Colour::cyan) + "\n";
  rows += text.paragraph("Key points:", 2, Colour::bold);
  const std::vector<std::string> points = answer.points.empty() ? answer_sentences(answer.text) : answer.points;
  for (std::size_t i = 0; i < points.size(); ++i) rows += text.item(i + 1, points[i]);
  return rows;
}

std::string open_heading(const std::vector<ModelAnswer>& questions, std::size_t index,
                         const StudentProgress* progress) {
  if (index >= questions.size()) return "A question that you missed";
  const ModelAnswer& answer = questions[index];
  std::string heading = fmt::format("Open question {} of {}", index + 1, questions.size());
  if (answer.is_essential) heading += ", essential";
  if (progress == nullptr) return heading;
  return heading + " (" + repeat_label(progress->state_of(progress_name(answer, *progress))) + ")";
}

// Returns the sentence that says when the question returns.
std::string record_judgement(const ModelAnswer& answer, SelfJudgement judgement, StudentProgress& progress) {
  const std::string& name = progress_name(answer, progress);
  if (judgement == SelfJudgement::skipped)
    progress.postpone(name);
  else
    progress.record_answer(name, judgement == SelfJudgement::knew);
  return progress.next_repeat_text(name);
}

SelfJudgement ask_open_question(const ModelAnswer& answer, const DrillText& text, const Terminal& terminal) {
  terminal.out << text.paragraph(answer.question, 0, Colour::bold);
  if (terminal.in_is_terminal) {
    terminal.out << "Answer aloud. Enter shows the model answer, and q quits. " << std::flush;
    if (read_line(terminal).value_or("q") == "q") return SelfJudgement::quit;
  }
  terminal.out << "\n"
               << answer_with_points(answer, text) << text.paragraph(course_pointer(answer), 2, Colour::dim) << "\n";
  for (;;) {
    terminal.out << "Did you cover the key points? (y, n, Enter: skip, q: quit): " << std::flush;
    const std::string reply = read_line(terminal).value_or("q");
    if (!terminal.in_is_terminal) terminal.out << printable(reply) << "\n";
    if (reply == "y" || reply == "yes") return SelfJudgement::knew;
    if (reply == "n" || reply == "no") return SelfJudgement::missed;
    if (reply == "q") return SelfJudgement::quit;
    // A script that answers a mock interview may go on with numbers.
    if (reply.empty() || !terminal.in_is_terminal) return SelfJudgement::skipped;
  }
}

}  // namespace

void order_by_schedule(std::vector<ModelAnswer>& questions, const StudentProgress& progress) {
  stable_order(questions, [&](const ModelAnswer& a, const ModelAnswer& b) {
    return progress.comes_before(progress_name(a, progress), progress_name(b, progress));
  });
}

std::string essentials_text(const std::vector<ModelAnswer>& questions, const StudentProgress& progress) {
  std::size_t count = 0, seen = 0;
  for (const ModelAnswer& answer : questions) {
    if (!answer.is_essential) continue;
    ++count;
    if (progress.state_of(progress_name(answer, progress)) != RepeatState::unseen) ++seen;
  }
  return fmt::format("You have seen {} of the {} essential questions.", seen, count);
}

std::vector<ModelAnswer> rehearse(const std::vector<ModelAnswer>& questions, StudentProgress* progress,
                                  const Terminal& terminal) {
  const DrillText text{terminal.out_colours, static_cast<std::size_t>(terminal.columns)};
  std::vector<ModelAnswer> queue = questions, missed;
  std::size_t judged = 0;
  for (std::size_t i = 0; i < queue.size(); ++i) {
    const bool is_first_attempt = i < questions.size();
    const ModelAnswer answer = queue[i];
    terminal.out << text.paragraph(open_heading(questions, i, progress), 0, Colour::dim);
    const SelfJudgement judgement = ask_open_question(answer, text, terminal);
    // A question that was known only at the second attempt also returns in the next session.
    if (progress != nullptr && is_first_attempt && judgement != SelfJudgement::quit)
      terminal.out << text.paragraph(record_judgement(answer, judgement, *progress), 0, Colour::dim);
    terminal.out << "\n";
    if (judgement == SelfJudgement::quit) break;
    if (judgement == SelfJudgement::missed && terminal.in_is_terminal) queue.push_back(answer);
    if (judgement == SelfJudgement::skipped || !is_first_attempt) continue;
    ++judged;
    if (judgement == SelfJudgement::missed) missed.push_back(answer);
  }
  if (judged > 0)
    terminal.out << "Open questions that you knew: " << judged - missed.size() << " of " << judged << "\n";
  for (const ModelAnswer& answer : missed) terminal.out << text.paragraph("To repeat: " + answer.question, 2);
  return missed;
}

}  // namespace kafkasim::sim
