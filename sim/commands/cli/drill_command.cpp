// `kafkasim drill`: a quiz whose answers are decided by simulation runs.
#include <poll.h>
#include <unistd.h>

#include <algorithm>
#include <cstdint>
#include <filesystem>
#include <istream>
#include <optional>
#include <ostream>
#include <string>
#include <utility>
#include <vector>

#include "core/base/invariant.hpp"
#include "sim/analysis/story/story.hpp"
#include "sim/commands/cli/command_line.hpp"
#include "sim/commands/cli/installed_files.hpp"
#include "sim/commands/cli/interrupt.hpp"
#include "sim/commands/cli/lessons.hpp"
#include "sim/commands/runner/load.hpp"
#include "sim/commands/runner/recorded_run.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/common/util/output_error.hpp"
#include "sim/common/util/parallel.hpp"
#include "sim/present/terminal/drill_text.hpp"
#include "sim/present/terminal/progress.hpp"
#include "sim/present/terminal/shell_text.hpp"
#include "sim/scenario/literals/number_parser.hpp"
#include "sim/scenario/yaml/diagnostics.hpp"

namespace kafkasim::sim {
namespace {

// A scenario whose questions the drill asks.
struct DrillScenario {
  std::string file;      // the path that is read
  std::string run_name;  // the argument for `kafkasim run`
  std::string chapter;   // the heading in the list of questions
  std::vector<ScenarioPtr> variants;
  std::string text{};
};

// One question of a scenario.
struct QuestionRef {
  const DrillScenario* scenario = nullptr;
  std::size_t number = 0;
};

// The user's reply to one question.
struct Reply {
  enum class Kind : std::uint8_t { answer, skip, quit };
  Kind kind = Kind::quit;
  std::size_t answer = 0;
};

// Returns a trimmed line, or nothing at the end of the input or after an interrupt.
std::optional<std::string> read_line(const Terminal& terminal) {
  if (terminal.in_is_terminal && terminal.in->rdbuf()->in_avail() <= 0) {
    pollfd keyboard{STDIN_FILENO, POLLIN, 0};
    while (poll(&keyboard, 1, 300) <= 0)  // notices Ctrl-C while it waits
      if (interrupted()) return std::nullopt;
  }
  std::string line;
  if (!std::getline(*terminal.in, line)) return std::nullopt;
  return std::string{trimmed(line)};
}

class Drill {
 public:
  Drill(const DrillOptions& options, const Terminal& terminal)
      : options_{options},
        terminal_{terminal},
        text_{terminal.out_colours, static_cast<std::size_t>(terminal.columns)} {}

  int run() {
    if (!load()) return exit_code::usage;
    const std::size_t total = questions_.size();
    if (options_.from > total)
      throw OutputError{say("drill.from-too-large", {{"from", std::to_string(options_.from)}, {"count", total}})};
    if (options_.list) return list();
    std::size_t next = options_.from;
    for (bool proceed = true; proceed && next <= total; next += proceed ? 1 : 0) {
      terminal_.out << text_.paragraph(say("drill.number", {{"number", next}, {"count", total}}), 0, Colour::dim);
      proceed = ask(*questions_[next - 1].scenario, questions_[next - 1].number);
    }
    terminal_.out << text_.summary(asked_, missed_);
    stop_if_interrupted();
    if (next > 1 && next <= total) terminal_.out << text_.pasteable_command(resume_command(next), 0);
    return missed_.empty() ? exit_code::holds : exit_code::fails;
  }

 private:
  // Loads the files that the words name, or else the lessons that match them. Returns false if there is no question.
  bool load() {
    std::error_code error;
    const bool are_files = !options_.words.empty() &&
                           std::all_of(options_.words.begin(), options_.words.end(),
                                       [&](const auto& word) { return std::filesystem::is_regular_file(word, error); });
    if (are_files)
      for (const std::string& file : options_.words) scenarios_.push_back({file, file, "", {}});
    else
      for (const Lesson& lesson : search_lessons(shipped_lessons(), options_.words))
        scenarios_.push_back({(shipped("scenarios") / lesson.path()).string(),
                              lesson.file.name,
                              options_.words.empty() ? lesson.chapter : lesson.file.name,
                              {}});
    std::vector<std::string> files;
    for (const DrillScenario& scenario : scenarios_) files.push_back(scenario.file);
    bool failed = false;
    std::vector<std::string> texts;
    std::vector<std::vector<ScenarioPtr>> loaded = load_files(files, {{}, options_.seed}, terminal_, failed, &texts);
    if (failed) return false;
    for (std::size_t i = 0; i < loaded.size(); ++i) {
      scenarios_[i].variants = std::move(loaded[i]);
      scenarios_[i].text = std::move(texts[i]);
    }
    for (const DrillScenario& scenario : scenarios_)
      for (std::size_t i = 0; i < scenario.variants.front()->ask.size(); ++i) questions_.push_back({&scenario, i});
    if (questions_.empty()) terminal_.err << say(are_files ? "drill.no-questions" : "drill.no-lesson") << "\n";
    return !questions_.empty();
  }

  SuggestedCommand resume_command(std::size_t from) const {
    std::string command = "kafkasim drill --from " + std::to_string(from);
    if (options_.seed) command += " --seed " + std::to_string(*options_.seed);
    for (const std::string& word : options_.words) command += " " + shell_word(word);
    return {command, {"drill.next.resume"}};
  }

  int list() {
    std::string chapter;
    for (std::size_t i = options_.from - 1; i < questions_.size(); ++i) {
      const auto& [scenario, number] = questions_[i];
      if (scenario->chapter != chapter) terminal_.out << text_.paragraph(scenario->chapter, 0, Colour::bold);
      chapter = scenario->chapter;
      terminal_.out << text_.item(i + 1, scenario->variants.front()->ask[number].question);
    }
    return exit_code::holds;
  }

  // Returns false if the user quits.
  bool ask(const DrillScenario& scenario, std::size_t number) {
    DrillQuestion question;
    question.number = number;
    question.source = scenario.text;
    for (const ScenarioPtr& variant : scenario.variants)
      if (variant->ask[number].concerns(variant->variant)) question.variants.push_back(variant);
    if (!simulate(question)) return false;
    terminal_.out << text_.question(question);
    const Reply reply = read_reply(question.asked().answers.size());
    if (reply.kind == Reply::Kind::quit) return false;
    const std::optional<std::size_t> given =
        reply.kind == Reply::Kind::answer ? std::optional{reply.answer} : std::nullopt;
    const std::string seed = options_.seed ? " --seed " + std::to_string(*options_.seed) : "";
    const SuggestedCommand command{"kafkasim run " + shell_word(scenario.run_name) + seed, {"drill.next.run"}};
    terminal_.out << text_.outcome(question, given, command) << std::flush;
    record_answer(question, given, command);
    return true;
  }

  void record_answer(const DrillQuestion& question, std::optional<std::size_t> given, const SuggestedCommand& command) {
    const std::vector<std::size_t> right = question.right();
    if (right.size() != 1) return;  // the question does not count
    ++asked_;
    if (given == right.front()) return;
    const AskedResult& asked = question.asked();
    missed_.push_back({asked.question, given ? asked.answers[*given].text : "", asked.answers[right.front()].text,
                       asked.overlooked, command});
  }

  // The run precedes the question, because the question shows its first events.
  bool simulate(DrillQuestion& question) {
    std::vector<std::optional<Result>> runs(question.variants.size());
    std::size_t done = 0;
    Progress progress{terminal_};
    OrderedWork tasks;
    tasks.work = [&](std::size_t i) {
      RunWatch watch;
      watch.log_level = "off";
      watch.go_on = [](std::uint64_t, Instant) { return !interrupted(); };
      runs[i] = run_recorded(question.variants[i], watch);
    };
    tasks.done = [&](std::size_t i) {
      ++done;
      return runs[i].has_value();
    };
    tasks.waiting = [&] {
      progress.show_runs(done, runs.size(), 0);
      return !interrupted();
    };
    const ProgressLine line{progress};
    if (!run_ordered(runs.size(), all_cores(), tasks)) return false;
    for (std::optional<Result>& result : runs) question.results.push_back(std::move(*result));
    std::vector<std::vector<StoryLine>*> stories;
    for (Result& result : question.results) stories.push_back(&result.story);
    if (stories.size() > 1) merge_variant_stories(std::move(stories));
    return true;
  }

  // On a terminal, an invalid reply repeats the prompt. From a file, it is an error.
  Reply read_reply(std::size_t answers) {
    for (;;) {
      terminal_.out << say("drill.prompt", {{"count", answers}}) << " " << std::flush;
      const std::optional<std::string> line = read_line(terminal_);
      if (!terminal_.in_is_terminal) terminal_.out << printable(line.value_or("")) << "\n";
      if (!line || *line == "q") {
        terminal_.out << "\n";
        return {};
      }
      if (line->empty()) return {Reply::Kind::skip, 0};
      const Read<std::int64_t> number = read_integer(*line);
      if (number.ok() && number.value >= 1 && number.value <= static_cast<std::int64_t>(answers))
        return {Reply::Kind::answer, static_cast<std::size_t>(number.value) - 1};
      const std::string problem = say("drill.invalid-answer", {{"input", in_quotes(*line)}, {"count", answers}});
      if (!terminal_.in_is_terminal) throw OutputError{problem};
      terminal_.out << text_.paragraph(problem, 0);
    }
  }

  const DrillOptions& options_;
  const Terminal& terminal_;
  DrillText text_;
  std::vector<DrillScenario> scenarios_;
  std::vector<QuestionRef> questions_;  // in the order in which they are asked
  std::size_t asked_ = 0;
  std::vector<MissedQuestion> missed_;
};

}  // namespace

int drill_command(const DrillOptions& options, const Terminal& terminal) {
  try {
    return Drill{options, terminal}.run();
  } catch (const InvariantViolation& violation) {
    terminal.err << "kafkasim: internal error: " << violation.what() << "\n";
    return exit_code::broken;
  }
}

}  // namespace kafkasim::sim
