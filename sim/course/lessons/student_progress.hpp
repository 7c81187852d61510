// What a student has done in `learn`, `drill` and `exercise`: one small file in the user's state directory.
#pragma once

#include <filesystem>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "sim/course/lessons/repeat_schedule.hpp"
#include "sim/present/terminal/terminal.hpp"

namespace kafkasim::sim {

struct ExerciseProgress {
  bool is_solved = false;
  std::size_t hints = 0;               // the number that the student has seen
  std::vector<std::string> changes{};  // of the last attempt, as NAME=VALUE
};

/// Each change is applied to the current content of the file under a lock, so several sessions can share the file.
/// A file that is damaged, newer or not writable causes one warning. It then stays as it is, and nothing is saved.
class StudentProgress {
 public:
  explicit StudentProgress(const Terminal& terminal);
  /// Removes the file, whatever it contains. Throws OutputError if that fails.
  static void reset();

  /// The name of the step at which the course continues. It is empty for the first one.
  const std::string& step() const { return step_; }
  bool is_done(const std::string& step) const;
  /// A question of the drill is named "LESSON#NUMBER", and an open question by its text.
  RepeatState state_of(const std::string& question) const;
  /// Orders by state, and then by due day.
  bool comes_before(const std::string& question, const std::string& other) const;
  /// A sentence that says when an answered question returns. It is empty if the progress is not saved.
  std::string next_repeat_text(const std::string& question) const;
  bool is_saved() const { return saves_; }
  ExerciseProgress exercise(const std::string& key) const;

  /// Without `next`, the course continues at the same step as before.
  void finish_step(const std::string& step, const std::optional<std::string>& next);
  /// The opposite of finish_step(): the step is not done, whatever it was before.
  void reopen_step(const std::string& step, const std::optional<std::string>& next);
  void record_answer(const std::string& question, bool is_right);
  /// The question keeps its streak, and is not due before tomorrow.
  void postpone(const std::string& question);
  void change_exercise(const std::string& key, const std::function<void(ExerciseProgress&)>& change);

 private:
  std::int64_t due_day(const std::string& question) const;
  std::string json_text() const;
  void load();
  void update(const std::function<void()>& change);
  void stop_saving(const std::string& problem);

  const Terminal& terminal_;
  std::filesystem::path file_;
  bool saves_ = true;
  std::string step_;
  std::vector<std::string> done_, missed_;
  std::map<std::string, ExerciseProgress> exercises_;
  std::map<std::string, Repetition> repetitions_;  // without the missed questions
  std::int64_t today_ = local_day();               // of the last change, so it is constant while questions are sorted
};

}  // namespace kafkasim::sim
