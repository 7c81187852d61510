// `kafkasim exercise`: shows a ticket, and judges the student's changes.
#include <algorithm>
#include <filesystem>
#include <ostream>

#include "sim/cli/command_line.hpp"
#include "sim/cli/judge_threads.hpp"
#include "sim/cli/learn/exercise_text.hpp"
#include "sim/cli/learn/pager.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/common/util/output_error.hpp"
#include "sim/course/exercise/attempt.hpp"
#include "sim/course/exercise/exercise_judge.hpp"
#include "sim/course/lessons/course.hpp"
#include "sim/course/lessons/shipped_exercises.hpp"
#include "sim/course/lessons/student_progress.hpp"
#include "sim/scenario/yaml/diagnostic_text.hpp"

namespace kafkasim::sim {
namespace {

std::size_t exercise_columns(const Terminal& terminal) {
  return std::min<std::size_t>(80, static_cast<std::size_t>(terminal.columns));
}

// The first unsolved one after `key`, or else the first unsolved one.
std::optional<ListedExercise> next_unsolved(const StudentProgress& progress, const std::string& key = "") {
  std::optional<ListedExercise> first;
  bool is_after = false;
  for (const ListedExercise& exercise : shipped_exercises()) {
    if (!progress.exercise(exercise.key).is_solved && is_after) return exercise;
    if (!progress.exercise(exercise.key).is_solved && !first) first = exercise;
    is_after = is_after || exercise.key == key;
  }
  return first;
}

void list_exercises(const StudentProgress& progress, const Terminal& terminal) {
  constexpr std::size_t kTitleWidth = 50;
  const Course course = shipped_course();
  for (const ListedExercise& exercise : shipped_exercises()) {
    const ExerciseProgress state = progress.exercise(exercise.key);
    std::string line = pad_left(exercise.argument, 3) + "  " + pad_right(printable_line(exercise.title), kTitleWidth);
    for (std::size_t i = 0; i < course.chapters.size(); ++i)
      if (course.chapters[i].title == exercise.chapter) line += "after chapter " + pad_left(std::to_string(i + 1), 2);
    terminal.out << line << (state.is_solved ? "  solved" : state.changes.empty() ? "" : "  tried") << "\n";
  }
  const std::optional<ListedExercise> next = next_unsolved(progress);
  terminal.out << "\n"
               << (next ? "kafkasim exercise shows exercise " + next->argument + ".\n"
                        : "You have solved all exercises. Try a mock interview: kafkasim drill --interview\n");
}

// A teacher may have changed the file since the last attempt.
Attempt remembered_attempt(const Exercise& exercise, const ExerciseProgress& state, const Terminal& terminal) {
  Attempt attempt = exercise.start;
  for (const std::string& change : state.changes) {
    try {
      attempt = with_changes(exercise, attempt, {change});
    } catch (const OutputError&) {
      terminal.err << "kafkasim: warning: the exercise no longer offers your change " << printable_line(change) << "\n";
    }
  }
  return attempt;
}

int replay_fault(const Exercise& exercise, const Attempt& attempt, const ExerciseOptions& options,
                 const Terminal& terminal) {
  RunOptions run;
  run.files = {exercise.file};
  run.variants = {*options.replay};
  run.overrides.changes = scenario_changes(exercise, attempt);
  run.seed = options.seed.value_or(1);
  return run_command(run, terminal);
}

int work_on(const ListedExercise& listed, const std::vector<std::string>& changes, const ExerciseOptions& options,
            StudentProgress& progress, const Terminal& terminal) {
  const LoadedExercise loaded = read_exercise(listed.file);
  terminal.err << render_within(loaded.findings, terminal.err_colours, static_cast<std::size_t>(terminal.err_columns));
  if (!loaded.exercise) return exit_code::usage;
  const Exercise& exercise = *loaded.exercise;
  const ExerciseText text{exercise, listed.argument, terminal.out_colours, exercise_columns(terminal)};
  if (options.replay) return replay_fault(exercise, with_changes(exercise, exercise.start, changes), options, terminal);
  if ((options.hint || options.solution) && !changes.empty())
    throw OutputError{"--hint and --solution judge no change; leave out " + in_quotes(changes.front())};
  if (options.solution) {
    terminal.out << text.solution();
    return exit_code::holds;
  }
  if (options.hint) {
    progress.change_exercise(
        listed.key, [&](ExerciseProgress& state) { state.hints = std::min(state.hints + 1, exercise.hints.size()); });
    terminal.out << text.hints(progress.is_saved() ? progress.exercise(listed.key).hints : exercise.hints.size());
    return exit_code::holds;
  }
  const Attempt attempt = with_changes(
      exercise, options.reset ? exercise.start : remembered_attempt(exercise, progress.exercise(listed.key), terminal),
      changes);
  const auto remember = [&](bool is_solved) {
    progress.change_exercise(listed.key, [&](ExerciseProgress& state) {
      state.changes = changes_of(exercise, attempt);
      state.is_solved = state.is_solved || is_solved;
    });
  };
  if (changes.empty() && !options.check) {
    if (options.reset) remember(false);
    Pager{terminal}.show(text.ticket(attempt));
    return exit_code::holds;
  }
  const ExerciseVerdict verdict = judge_attempt(exercise, attempt, host_with_threads());
  remember(verdict.is_solved());
  terminal.out << text.verdict(attempt, verdict);
  if (!verdict.is_solved()) return exit_code::fails;
  if (const auto next = next_unsolved(progress, listed.key); next && listed.argument != listed.file)
    terminal.out << "next: kafkasim exercise " << next->argument << "\n";
  return exit_code::holds;
}

}  // namespace

int exercise_command(const ExerciseOptions& options, const Terminal& terminal) {
  StudentProgress progress{terminal};
  std::vector<std::string> changes = options.words;
  std::optional<ListedExercise> listed;
  std::error_code error;
  if (!changes.empty() &&
      (!changes.front().contains('=') || std::filesystem::is_regular_file(changes.front(), error))) {
    listed = find_exercise(changes.front());
    changes.erase(changes.begin());
  } else if (!options.list) {
    if (!changes.empty() || options.replay)
      throw OutputError{"name the exercise first, as in kafkasim exercise 1 acks=all"};
    listed = next_unsolved(progress);
  }
  if (listed) return work_on(*listed, changes, options, progress, terminal);
  list_exercises(progress, terminal);
  return exit_code::holds;
}

}  // namespace kafkasim::sim
