// `kafkasim drill`: a quiz whose answers are decided by simulation runs.
#include <algorithm>
#include <chrono>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <optional>
#include <ostream>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <boost/random/mersenne_twister.hpp>

#include "core/base/stable_order.hpp"
#include "sim/analysis/story/story.hpp"
#include "sim/api/load.hpp"
#include "sim/api/run.hpp"
#include "sim/cli/command_line.hpp"
#include "sim/cli/interrupt.hpp"
#include "sim/cli/learn/prompt.hpp"
#include "sim/cli/learn/rehearsal.hpp"
#include "sim/cli/output/output_file.hpp"
#include "sim/cli/reported_load.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/common/util/input_files.hpp"
#include "sim/common/util/output_error.hpp"
#include "sim/common/util/parallel.hpp"
#include "sim/course/lessons/answers.hpp"
#include "sim/course/lessons/course.hpp"
#include "sim/course/lessons/installed_files.hpp"
#include "sim/course/lessons/lessons.hpp"
#include "sim/course/lessons/student_progress.hpp"
#include "sim/present/terminal/anki_cards.hpp"
#include "sim/present/terminal/drill_text.hpp"
#include "sim/present/terminal/progress.hpp"
#include "sim/scenario/change/shell_text.hpp"

namespace kafkasim::sim {
namespace {

// A scenario whose questions the drill asks.
struct DrillScenario {
  std::string file;      // the path that is read
  std::string run_name;  // the argument for `kafkasim run`
  std::string chapter;   // the heading in the list of questions
  std::vector<ScenarioPtr> variants;
  std::string text{};
  std::size_t course_chapter = 0;  // an index; only in an interview
};

// One question of a scenario.
struct QuestionRef {
  const DrillScenario* scenario = nullptr;
  std::size_t number = 0;
  std::size_t place = 0;  // among all questions before they are reordered, from 1

  std::string id() const { return scenario->run_name + "#" + std::to_string(number + 1); }
};

class Drill {
 public:
  Drill(DrillOptions options, const Terminal& terminal)
      : options_{std::move(options)},
        terminal_{terminal},
        text_{terminal.out_colours, static_cast<std::size_t>(terminal.columns)} {
    constexpr std::size_t kQuestionsAtATime = 10;
    if (asks() && terminal.in_is_terminal && !options_.interview && !options_.limit) options_.limit = kQuestionsAtATime;
  }

  int run() {
    if (options_.open) return run_open();
    if (!load()) return exit_code::usage;
    const std::size_t total = questions_.size();
    if (options_.from > total)
      throw OutputError{say("drill.from-too-large", {{"from", std::to_string(options_.from)}, {"count", total}})};
    questions_.erase(questions_.begin(), questions_.begin() + static_cast<std::ptrdiff_t>(options_.from - 1));
    if (asks() && terminal_.in_is_terminal && from_lessons_) progress_.emplace(terminal_);
    const std::vector<QuestionRef> chosen = chosen_questions();
    const bool has_open = options_.interview || (!options_.anki.empty() && from_lessons_);
    const std::vector<ModelAnswer> open = has_open ? open_questions(chosen.size()) : std::vector<ModelAnswer>{};
    if (options_.list) return list(chosen, open);
    if (!asks()) return export_cards(chosen, open);
    std::size_t answered = 0;
    for (; answered < chosen.size(); ++answered) {
      const Message heading{"drill.number",
                            {{"number", answered + options_.from}, {"count", chosen.size() + options_.from - 1}}};
      terminal_.out << text_.paragraph(heading.text() + state_note(chosen[answered]), 0, Colour::dim);
      if (!ask(chosen[answered])) break;
      std::erase_if(questions_, [&](const QuestionRef& question) { return question.place == chosen[answered].place; });
    }
    terminal_.out << text_.summary(asked_, missed_);
    if (answered == chosen.size() && !open.empty()) terminal_.out << "\n";
    const bool knew_open = answered < chosen.size() || ask_open(open);
    for (const std::size_t chapter : weak_chapters_)
      terminal_.out << (chapter == *weak_chapters_.begin() ? "\nChapters to repeat:\n" : "") << "  kafkasim learn "
                    << pad_right(std::to_string(chapter + 1), 4) << shipped_course().chapters[chapter].title << "\n";
    stop_if_interrupted();
    const bool can_resume = !options_.interview && (!options_.shuffle || follows_schedule());
    if (can_resume && !questions_.empty() && (answered > 0 || questions_.front().place > 1))
      terminal_.out << text_.pasteable_command(resume_command(questions_.front().place), 0);
    return missed_.empty() && knew_open ? exit_code::holds : exit_code::fails;
  }

 private:
  std::string state_note(const QuestionRef& question) const {
    return progress_ ? std::string{" ("} + repeat_label(progress_->state_of(question.id())) + ")" : "";
  }

  // Whether the next session continues by itself where this one stops.
  bool follows_schedule() const { return progress_ && progress_->is_saved() && !options_.in_order; }

  int run_open() {
    if (asks() && terminal_.in_is_terminal) progress_.emplace(terminal_);
    const std::vector<ModelAnswer> open = open_questions(0);
    if (open.empty()) throw OutputError{"no open question matches these words; kafkasim drill --open --list shows all"};
    if (!asks()) return options_.list ? list({}, open) : export_cards({}, open);
    if (progress_ && options_.words.empty())
      terminal_.out << text_.paragraph(essentials_text(shipped_answers(), *progress_), 0) << "\n";
    const bool knew_all = ask_open(open);
    stop_if_interrupted();
    if (follows_schedule() && open.size() == options_.limit)
      terminal_.out << text_.pasteable_command(resume_command(1), 0);
    return knew_all ? exit_code::holds : exit_code::fails;
  }

  // `taken` other questions count towards the limit.
  std::vector<ModelAnswer> open_questions(std::size_t taken) {
    constexpr std::size_t kInInterview = 5;
    std::string query;
    for (const std::string& word : options_.words) query += word + " ";
    std::vector<ModelAnswer> open = query.empty() ? shipped_answers() : std::vector<ModelAnswer>{};
    for (const FoundAnswer& found : query.empty() ? std::vector<FoundAnswer>{} : find_answers(query))
      if (!found.definition && !found.is_remote) open.push_back(found.answer);
    // The other questions include look-ups of error messages, which an interviewer does not ask.
    if (options_.interview) std::erase_if(open, [](const ModelAnswer& answer) { return !answer.is_essential; });
    if (options_.shuffle || options_.interview)
      shuffle(open);
    else if (options_.words.empty())
      stable_order(open, [](const ModelAnswer& a, const ModelAnswer& b) { return a.is_essential && !b.is_essential; });
    if (progress_) order_by_schedule(open, *progress_);
    open.resize(std::min({open.size(), options_.interview ? kInInterview : open.size(),
                          options_.limit ? *options_.limit - taken : open.size()}));
    return open;
  }

  // Returns whether the student knew all answers.
  bool ask_open(const std::vector<ModelAnswer>& open) {
    const std::vector<ModelAnswer> missed = rehearse(open, progress_ ? &*progress_ : nullptr, terminal_);
    for (const ModelAnswer& answer : missed) weak_chapters_.insert(shipped_course().step(answer.step).chapter);
    return missed.empty();
  }

  // Loads the files that the words name, or else the lessons that match them. Returns false if there is no question.
  bool load() {
    std::error_code error;
    const bool are_files = !options_.words.empty() && std::ranges::all_of(options_.words, [&](const auto& word) {
      return std::filesystem::is_regular_file(word, error);
    });
    from_lessons_ = !are_files;
    if (options_.interview)
      choose_interview();
    else if (are_files)
      for (const std::string& file : options_.words) scenarios_.push_back({file, file, "", {}});
    else
      for (const Lesson& lesson : search_lessons(shipped_lessons(), options_.words))
        scenarios_.push_back({(shipped("scenarios") / lesson.path()).string(),
                              lesson.file.name,
                              options_.words.empty() ? lesson.chapter : lesson.file.name + myth_mark(lesson.file.name),
                              {}});
    const std::size_t step = needs_all_questions() ? scenarios_.size() : 1;
    for (std::size_t i = 0; i < scenarios_.size() && !is_past_limit(); i += step)
      if (!load_questions(i, step)) return false;
    if (!options_.anki.empty())  // the cards must not overwrite a lesson, loaded or not
      for (const DrillScenario& scenario : scenarios_) note_input(scenario.file);
    if (questions_.empty()) terminal_.err << say(are_files ? "drill.no-questions" : "drill.no-lesson") << "\n";
    return !questions_.empty();
  }

  bool asks() const { return !options_.list && options_.anki.empty(); }

  // False if the drill takes only the first questions of the lessons. Files that the user names are always checked.
  bool needs_all_questions() const {
    const bool by_schedule = asks() && terminal_.in_is_terminal && !options_.in_order;
    return !options_.limit || !from_lessons_ || options_.shuffle || options_.interview || by_schedule;
  }

  // Whether a question after the last chosen one is loaded. The command that resumes the drill names it.
  bool is_past_limit() const {
    return options_.limit && questions_.size() >= options_.from && questions_.size() - options_.from >= *options_.limit;
  }

  // Loads `count` scenarios. Returns false if one has errors.
  bool load_questions(std::size_t first, std::size_t count) {
    std::vector<std::string> files, texts;
    for (std::size_t i = 0; i < count; ++i) files.push_back(scenarios_[first + i].file);
    bool failed = false;
    std::vector<std::vector<ScenarioPtr>> loaded =
        load_and_report(files, {{}, options_.seed}, terminal_, failed, &texts);
    if (failed) return false;
    for (std::size_t i = 0; i < count; ++i) {
      DrillScenario& scenario = scenarios_[first + i];
      scenario.variants = std::move(loaded[i]);
      scenario.text = std::move(texts[i]);
      for (std::size_t number = 0; number < scenario.variants.front()->ask.size(); ++number)
        questions_.push_back({&scenario, number, questions_.size() + 1});
    }
    return true;
  }

  template <class Item>
  void shuffle(std::vector<Item>& items) {  // the standard function differs between libraries
    for (std::size_t i = items.size(); i > 1; --i) std::swap(items[i - 1], items[random_() % i]);
  }

  // One lesson from each of ten chapters of the course.
  void choose_interview() {
    const Course course = shipped_course();
    for (std::size_t i = 0; i < course.chapters.size(); ++i) {
      const std::string& name = course.chapters[i].practice[random_() % course.chapters[i].practice.size()];
      scenarios_.push_back({scenario_file(name), name, course.chapters[i].title, {}, "", i});
    }
    shuffle(scenarios_);
    scenarios_.resize(std::min<std::size_t>(scenarios_.size(), 10));
  }

  std::vector<QuestionRef> chosen_questions() {
    std::vector<QuestionRef> chosen = questions_;
    if (options_.interview) std::erase_if(chosen, [](const QuestionRef& question) { return question.number > 0; });
    if (options_.shuffle) shuffle(chosen);
    if (progress_ && !options_.in_order)
      stable_order(chosen,
                   [&](const QuestionRef& a, const QuestionRef& b) { return progress_->comes_before(a.id(), b.id()); });
    chosen.resize(std::min(chosen.size(), options_.limit.value_or(chosen.size())));
    return chosen;
  }

  int export_cards(const std::vector<QuestionRef>& chosen, const std::vector<ModelAnswer>& open) {
    const OutputFile file{options_.anki, "--anki", [](std::string_view start) {
                            return start.starts_with(kAnkiHeader) ? FileAuthor::kafkasim : FileAuthor::unknown;
                          }};
    std::string cards = kAnkiHeader;
    for (const ModelAnswer& answer : open) cards += anki_card(answer.question, answer.text, answer.step);
    Progress progress{terminal_};
    const ProgressLine line{progress};
    for (std::size_t i = 0; i < chosen.size(); ++i) {
      const auto show = [&](std::size_t, std::size_t) { progress.show_runs(i, chosen.size(), 0); };
      show(0, 0);
      const std::optional<DrillQuestion> question = simulate(chosen[i], show);
      stop_if_interrupted();
      if (question) cards += anki_cards(*question, from_lessons_ ? chosen[i].scenario->run_name : "");
    }
    progress.clear();
    file.write(cards);
    terminal_.out << printable_line(options_.anki) << "\n";
    return exit_code::holds;
  }

  SuggestedCommand resume_command(std::size_t from) const {
    std::string command = "kafkasim drill";
    if (options_.open) command += " --open";
    if (options_.shuffle) command += " --shuffle";
    if (!follows_schedule()) command += " --from " + std::to_string(from);
    if (options_.seed) command += " --seed " + std::to_string(*options_.seed);
    for (const std::string& word : options_.words) command += " " + shell_word(word);
    return {command, {"drill.next.resume"}};
  }

  int list(const std::vector<QuestionRef>& chosen, const std::vector<ModelAnswer>& open) {
    std::string chapter;
    for (const auto& [scenario, number, place] : chosen) {
      if (scenario->chapter != chapter) terminal_.out << text_.paragraph(scenario->chapter, 0, Colour::bold);
      chapter = scenario->chapter;
      terminal_.out << text_.item(place, scenario->variants.front()->ask[number].question);
    }
    if (!chosen.empty() && !open.empty()) terminal_.out << text_.paragraph("Open questions", 0, Colour::bold);
    for (std::size_t i = 0; i < open.size(); ++i) terminal_.out << text_.item(chosen.size() + i + 1, open[i].question);
    return exit_code::holds;
  }

  // Returns false if the user quits.
  bool ask(const QuestionRef& ref) {
    Progress progress{terminal_};
    const ProgressLine progress_line{progress};
    const std::optional<DrillQuestion> question =
        simulate(ref, [&](std::size_t done, std::size_t runs) { progress.show_runs(done, runs, 0); });
    progress.clear();
    if (!question) return false;
    terminal_.out << text_.question(*question);
    const StudentReply reply = read_reply(question->asked().answers.size(), terminal_);
    if (reply.kind == StudentReply::Kind::quit) return false;
    const std::string seed = options_.seed ? " --seed " + std::to_string(*options_.seed) : "";
    const SuggestedCommand command{"kafkasim run " + shell_path(ref.scenario->run_name) + seed, {"drill.next.run"}};
    terminal_.out << text_.outcome(*question, reply.answer) << std::flush;
    record_answer(ref, *question, reply.answer, command);
    // A person gets time to think about the follow-up question.
    std::optional<std::string> line{""};
    if (terminal_.in_is_terminal && !question->asked().next_answer.empty()) {
      terminal_.out << "  Enter shows its answer. " << std::flush;
      line = read_line(terminal_);
    }
    terminal_.out << text_.follow_up_answer(*question, command);
    if (progress_ && question->right().size() == 1)
      terminal_.out << text_.paragraph(progress_->next_repeat_text(ref.id()), 0, Colour::dim) << "\n";
    return line && *line != "q";
  }

  void record_answer(const QuestionRef& ref, const DrillQuestion& question, std::optional<std::size_t> given,
                     const SuggestedCommand& command) {
    const std::vector<std::size_t> right = question.right();
    if (right.size() != 1) return;  // the question does not count
    ++asked_;
    if (progress_) progress_->record_answer(ref.id(), given == right.front());
    if (given == right.front()) return;
    if (options_.interview) weak_chapters_.insert(ref.scenario->course_chapter);
    const AskedResult& asked = question.asked();
    missed_.push_back({asked.question, given ? asked.answers[*given].text : "", asked.answers[right.front()].text,
                       asked.overlooked, command});
  }

  // The run precedes the question, because the question shows its first events.
  std::optional<DrillQuestion> simulate(const QuestionRef& ref,
                                        const std::function<void(std::size_t done, std::size_t runs)>& show_progress) {
    DrillQuestion question;
    question.number = ref.number;
    question.source = ref.scenario->text;
    for (const ScenarioPtr& variant : ref.scenario->variants)
      if (variant->ask[ref.number].concerns(variant->variant)) question.variants.push_back(variant);
    std::vector<std::optional<Result>> runs(question.variants.size());
    std::size_t done = 0;
    OrderedWork tasks;
    tasks.work = [&](std::size_t i) {
      RunWatch watch;
      watch.log_level = "off";
      watch.go_on = [](std::uint64_t, Instant) { return !interrupted(); };
      runs[i] = run_scenario(question.variants[i], watch);
    };
    tasks.done = [&](std::size_t i) {
      ++done;
      return runs[i].has_value();
    };
    tasks.waiting = [&] {
      show_progress(done, runs.size());
      return !interrupted();
    };
    if (!run_ordered(runs.size(), all_cores(), tasks)) return std::nullopt;
    for (std::optional<Result>& result : runs) question.results.push_back(std::move(*result));
    std::vector<std::vector<StoryLine>*> stories;
    for (Result& result : question.results) stories.push_back(&result.story);
    if (stories.size() > 1) merge_variant_stories(std::move(stories));
    return question;
  }

  DrillOptions options_;
  const Terminal& terminal_;
  DrillText text_;
  std::vector<DrillScenario> scenarios_;
  std::vector<QuestionRef> questions_;  // those that are not answered yet, in the order of the lessons
  bool from_lessons_ = true;
  boost::random::mt19937_64 random_{
      options_.seed.value_or(static_cast<std::uint64_t>(std::chrono::system_clock::now().time_since_epoch().count()))};
  std::optional<StudentProgress> progress_;
  std::set<std::size_t> weak_chapters_;
  std::size_t asked_ = 0;
  std::vector<MissedQuestion> missed_;
};

}  // namespace

int drill_command(const DrillOptions& options, const Terminal& terminal) { return Drill{options, terminal}.run(); }

}  // namespace kafkasim::sim
