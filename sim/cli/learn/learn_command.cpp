// `kafkasim learn`: the course. Each step draws a run, asks for a prediction, and shows what the run did.
#include <algorithm>
#include <cstdint>
#include <optional>
#include <ostream>
#include <set>
#include <string>
#include <vector>

#include <fmt/format.h>

#include "core/base/invariant.hpp"
#include "sim/api/load.hpp"
#include "sim/api/run.hpp"
#include "sim/cli/command_line.hpp"
#include "sim/cli/interrupt.hpp"
#include "sim/cli/learn/explain_command.hpp"
#include "sim/cli/learn/pager.hpp"
#include "sim/cli/learn/prompt.hpp"
#include "sim/cli/reported_load.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/common/util/output_error.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/course/lessons/answers.hpp"
#include "sim/course/lessons/course.hpp"
#include "sim/course/lessons/lessons.hpp"
#include "sim/course/lessons/shipped_exercises.hpp"
#include "sim/course/lessons/student_progress.hpp"
#include "sim/course/search/words.hpp"
#include "sim/present/terminal/drill_text.hpp"
#include "sim/present/terminal/record_boxes.hpp"
#include "sim/scenario/literals/hints.hpp"
#include "sim/scenario/literals/number_parser.hpp"

namespace kafkasim::sim {
namespace {

struct StepRun {
  Result result;
  std::vector<RecordPicture> pictures;
};

// A missed question returns after this many further steps, or else after the last step of the course.
constexpr std::size_t kStepsBeforeRepeat = 2;

class Learner {
 public:
  explicit Learner(const Terminal& terminal)
      : terminal_{terminal},
        columns_{std::min<std::size_t>(80, static_cast<std::size_t>(terminal.columns))},
        text_{terminal.out_colours, columns_},
        pager_{terminal},
        progress_{terminal} {}

  void list() {
    bool has_missed = false;
    for (std::size_t i = 0; i < course_.steps.size(); ++i) {
      const Course::Step& step = course_.steps[i];
      if (step.number.ends_with(".1"))
        terminal_.out << text_.paragraph(std::to_string(step.chapter + 1) + " " + course_.chapters[step.chapter].title,
                                         0, Colour::bold);
      terminal_.out << pad_left(step.number, 6) << "  " << variants_of(step).front()->name
                    << (is_missed(step) ? "  (missed)"
                        : is_done(step) ? "  (done)"
                                        : "")
                    << "\n";
      has_missed = has_missed || is_missed(step);
    }
    terminal_.out << "\nkafkasim learn " << (has_missed ? "repeats the missed questions, and " : "")
                  << "continues with step " << course_.steps[bookmarked_step()].number << ".\n";
  }

  // Without words, the step at which the student stopped. A question opens a step only if its answer fits and the
  // course teaches it. Otherwise it gets the answer.
  std::optional<std::size_t> choose_step(const std::string& words) {
    if (words.empty()) return bookmarked_step();
    if (const std::optional<std::size_t> named = named_step(words)) return named;
    for (std::size_t i = 0; i < course_.steps.size(); ++i)
      for (const std::string& term : course_.steps[i].terms)
        if (joined_words(term, true) == joined_words(words, true)) return i;
    std::vector<FoundAnswer> found;
    if (words.find_first_not_of("0123456789.") != std::string::npos) found = find_answers(words);
    const bool fits = !found.empty() && found.front().fits;
    std::erase_if(found, [](const FoundAnswer& entry) { return entry.definition || entry.is_remote; });
    if (found.empty())
      throw OutputError{"there is no step for " + in_quotes(words) +
                        "; write a number such as 3.2, or see kafkasim learn --list"};
    const FoundAnswer& best = found.front();
    if (best.answer.is_taught && (fits || !words.contains(' '))) return named_step(best.answer.step);
    terminal_.out << (best.fits ? answer_text(best, terminal_) : closest_text(found, false, terminal_));
    return std::nullopt;
  }

  void print(std::size_t index) {
    const StepRun run = open(index);
    pager_.show(question_blocks(index, run, false));
    pager_.show(answer_blocks(index, run, std::nullopt));
    pager_.show({chapter_ending(index)});
    pager_.show(change_blocks(index));
    if (index + 1 < course_.steps.size())
      terminal_.out << "next: kafkasim learn " << course_.steps[index + 1].number << "\n";
  }

  // The bookmark moves when the student answers its step, or a second step in a row. Any other step is a look-up.
  // A student who `resumes` the course first gets the questions that were missed in earlier sessions.
  void converse(std::size_t first, bool resumes) {
    const std::size_t bookmark = bookmarked_step(), count = course_.steps.size();
    for (std::size_t index = 0; resumes && index < count; ++index)
      if (index != first && !repeat_if_missed(index)) return;
    for (std::size_t index = first; index < count + kStepsBeforeRepeat; ++index) {
      const bool is_lookup = index == first && index != bookmark;
      if (index < count && !take_step(index, is_lookup ? Visit::lookup : Visit::in_order)) return;
      if (index >= first + kStepsBeforeRepeat && !repeat_if_missed(index - kStepsBeforeRepeat)) return;
    }
    terminal_.out << "\nThis was the last step. Try a mock interview: kafkasim drill --interview\n";
  }

 private:
  enum class Visit : std::uint8_t { in_order, lookup, repeat };

  // A chapter's number means its first step, and a term means the step that defines it.
  std::optional<std::size_t> named_step(const std::string& word) const {
    for (std::size_t i = 0; i < course_.steps.size(); ++i)
      if (const Course::Step& step = course_.steps[i]; step.name == word || step.number == word ||
                                                       step.number == word + ".1" ||
                                                       std::ranges::contains(step.terms, word))
        return i;
    return std::nullopt;
  }

  std::size_t bookmarked_step() const { return named_step(progress_.step()).value_or(0); }

  bool is_done(const Course::Step& step) const { return progress_.is_done(step.name); }

  bool is_missed(const Course::Step& step) const {
    return progress_.state_of(step.question_id()) == RepeatState::missed;
  }

  // After the last step, the course continues with the first one that the student has never answered.
  std::string step_after(std::size_t index) const {
    if (index + 1 < course_.steps.size()) return course_.steps[index + 1].name;
    for (std::size_t i = 0; i < index; ++i)
      if (!is_done(course_.steps[i]) && !is_missed(course_.steps[i])) return course_.steps[i].name;
    return "";
  }

  // The first variant is the step's run, and the second one its change.
  std::vector<ScenarioPtr> variants_of(const Course::Step& step) const {
    bool failed = false;
    const auto loaded = load_and_report({step.file()}, {}, terminal_, failed);
    if (failed || loaded.front().size() != 2 || loaded.front().front()->ask.empty())
      throw OutputError{step.file() + ": a step needs two variants and a question; install kafkasim again"};
    return loaded.front();
  }

  static StepRun simulate(const ScenarioPtr& scenario) {
    StepRun run;
    RunWatch watch;
    watch.story = false;
    watch.pictures = &run.pictures;
    run.result = *run_scenario(scenario, watch);
    return run;
  }

  // The last picture before the time, and at the end of the run also its values. An empty line follows each.
  std::string picture_text(std::size_t index, const StepRun& run, Instant before) const {
    std::set<std::string> terms;
    for (std::size_t i = 0; i <= index; ++i) terms.insert_range(course_.steps[i].terms);
    const auto picture = std::find_if(run.pictures.rbegin(), run.pictures.rend(),
                                      [&](const RecordPicture& taken) { return taken.at < before; });
    std::string text = picture == run.pictures.rend() ? "" : record_boxes(*picture, columns_, &terms) + "\n";
    if (before != kNever || run.result.shown.empty()) return text;
    for (const ShownValue& shown : run.result.shown) {
      const auto time = read_duration(shown.value);
      const bool is_time = time && shown.value.contains(' ');
      text += text_.paragraph(shown.label + ": " + (is_time ? short_duration(*time) : shown.value), 2);
    }
    return text + "\n";
  }

  StepRun open(std::size_t index) {
    variants_ = variants_of(course_.steps[index]);
    return simulate(variants_.front());
  }

  std::vector<std::string> question_blocks(std::size_t index, const StepRun& run, bool is_repeat) const {
    const Scenario& scenario = *variants_.front();
    const AskedResult& asked = run.result.asked.front();
    const std::string title = course_.steps[index].number + "  " + scenario.name;
    const std::string note =
        is_repeat ? "  missed earlier" : fmt::format("  step {} of {}", index + 1, course_.steps.size());
    const Style style{terminal_.out_colours};
    const std::string idea = style(Colour::bold, pad_right(title, columns_ - note.size())) + style(Colour::dim, note) +
                             "\n\n" + text_.paragraph(scenario.step.idea, 0) + "\n";
    const std::string picture = picture_text(index, run, asked.until.value_or(kStart));
    std::string question = text_.paragraph(asked.question, 0, Colour::bold);
    for (std::size_t i = 0; i < asked.answers.size(); ++i) question += text_.item(i + 1, asked.answers[i].text);
    question += "\n";
    if (pager_.fits(picture + question)) return {idea, picture + question};
    return {idea, picture, question};
  }

  static std::size_t right_answer(const StepRun& run) {
    const std::vector<std::size_t> right = right_answers({run.result}, 0);
    INVARIANT(right.size() == 1, "the run of a step confirms exactly one answer");
    return right.front();
  }

  std::vector<std::string> answer_blocks(std::size_t index, const StepRun& run,
                                         std::optional<std::size_t> given) const {
    const std::size_t right = right_answer(run);
    const std::string verdict = !given ? "The answer: " : given == right ? "Correct: " : "Incorrect. The answer: ";
    const Colour colour = !given ? Colour::bold : given == right ? Colour::green : Colour::red;
    return {text_.paragraph(verdict + run.result.asked.front().answers[right].text + ".", 0, colour) +
                text_.paragraph(variants_.front()->about, 0) + "\n",
            picture_text(index, run, kNever),
            text_.paragraph("In an interview: \"" + variants_.front()->step.interview + "\"", 0, Colour::cyan) + "\n"};
  }

  // It is empty unless the step is the last one of its chapter.
  std::string chapter_ending(std::size_t index) const {
    const std::size_t chapter = course_.steps[index].chapter;
    if (index + 1 < course_.steps.size() && course_.steps[index + 1].chapter == chapter) return "";
    std::vector<std::string> practice = course_.chapters[chapter].practice;
    for (std::string& lesson : practice) lesson += myth_mark(lesson);
    const std::string exercises = exercises_of_chapter(course_.chapters[chapter].title);
    return text_.paragraph("More on this chapter, with kafkasim run NAME: " + joined(practice) + ".", 0, Colour::dim) +
           (exercises.empty() ? "" : text_.paragraph(exercises, 0)) + "\n";
  }

  std::vector<std::string> change_blocks(std::size_t index) const {
    const StepTexts& texts = variants_.front()->step;
    return {text_.paragraph("The same run " + texts.change + ":", 0, Colour::bold) + "\n" +
                picture_text(index, simulate(variants_.back()), kNever),
            text_.paragraph(texts.outcome, 0) + "\n"};
  }

  // Returns false if the student quits.
  bool repeat_if_missed(std::size_t index) {
    return !is_missed(course_.steps[index]) || take_step(index, Visit::repeat);
  }

  // Returns false if the student quits.
  bool take_step(std::size_t index, Visit visit) {
    const StepRun run = open(index);
    if (!pager_.show(question_blocks(index, run, visit == Visit::repeat))) return false;
    const StudentReply reply = read_reply(run.result.asked.front().answers.size(), terminal_);
    if (reply.kind == StudentReply::Kind::quit) return false;
    const bool is_right = reply.answer == right_answer(run);
    record(index, is_right, visit == Visit::in_order ? std::optional{step_after(index)} : std::nullopt);
    std::vector<std::string> blocks = answer_blocks(index, run, reply.answer);
    // These lines join the last block, so that they never have a screen of their own.
    blocks.back() += (visit == Visit::repeat ? "" : chapter_ending(index)) +
                     text_.paragraph(progress_note(index, visit, is_right), 0, Colour::dim) +
                     text_.paragraph("t: try it " + variants_.front()->step.change, 0);
    return pager_.show(blocks) && wants_next_step(index);
  }

  void record(std::size_t index, bool is_right, const std::optional<std::string>& bookmark) {
    const Course::Step& step = course_.steps[index];
    if (!is_right || is_missed(step)) progress_.record_answer(step.question_id(), is_right);
    if (is_right)
      progress_.finish_step(step.name, bookmark);
    else
      progress_.reopen_step(step.name, bookmark);
  }

  std::string progress_note(std::size_t index, Visit visit, bool is_right) const {
    std::string note;
    if (!is_right && visit != Visit::repeat) note = "This question returns later. ";
    if (!is_right && visit == Visit::repeat) note = progress_.next_repeat_text(course_.steps[index].question_id());
    if (visit == Visit::lookup && index + 1 < course_.steps.size())
      note += "Your bookmark stays at step " + course_.steps[bookmarked_step()].number +
              ", unless you also answer the next step.";
    return note;
  }

  bool wants_next_step(std::size_t index) {
    for (;;) {
      terminal_.out << "Enter: next step    q: quit  " << std::flush;
      const std::string line = read_line(terminal_).value_or("q");
      if (line.empty()) return true;
      if (line == "q") {
        terminal_.out << "\n";
        return false;
      }
      if (line != "t")
        terminal_.out << "Type t or q, or only Enter.\n";
      else if (!pager_.show(change_blocks(index)))
        return false;
    }
  }

  const Terminal& terminal_;
  std::size_t columns_;
  DrillText text_;
  Pager pager_;
  Course course_ = shipped_course();
  StudentProgress progress_;
  std::vector<ScenarioPtr> variants_;  // of the open step
};

}  // namespace

int learn_command(const LearnOptions& options, const Terminal& terminal) {
  if (options.reset) {
    StudentProgress::reset();
    terminal.out << "Your progress in the course, the drills and the exercises is reset.\n";
    return exit_code::holds;
  }
  if (options.answers) {
    terminal.out << revision_sheet();
    return exit_code::holds;
  }
  const std::string step = joined(options.words, " ");
  Learner learner{terminal};
  if (options.list) {
    learner.list();
  } else if (const std::optional<std::size_t> index = learner.choose_step(step)) {
    if (terminal.in_is_terminal && terminal.out_is_terminal)
      learner.converse(*index, step.empty());
    else
      learner.print(*index);
  }
  stop_if_interrupted();
  return exit_code::holds;
}

}  // namespace kafkasim::sim
