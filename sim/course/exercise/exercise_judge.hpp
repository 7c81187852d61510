// Runs a student's settings under each fault of an exercise, and finds the cause of each failure.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "sim/advice/judge/fault_run.hpp"
#include "sim/course/exercise/exercise.hpp"
#include "sim/present/terminal/warnings_text.hpp"

namespace kafkasim::sim {

/// Each fault runs with the seeds from 1 to this one.
inline constexpr std::size_t kExerciseSeeds = 5;

struct ExerciseVerdict {
  /// The exercise's goals. One more follows if a check inside a timeline fails, or if a fault has no effect.
  std::vector<GoalRow> goals;
  std::int64_t cost = 0;
  bool is_within_budget = true;
  /// The changes without which the goals also hold, each taken back alone. Those of the solution are not tried.
  std::vector<std::string> needless{};
  std::vector<std::string> warnings{};  // of the scenario and of its runs
  bool is_solved() const;
};

/// Throws OutputError if the settings are invalid together.
ExerciseVerdict judge_attempt(const Exercise& exercise, const Attempt& attempt, const JudgeHost& host);

/// For a teacher: the warnings of the runs with the start values and with the solution, and a warning if the solution
/// does not solve the exercise.
std::vector<ShownWarning> try_exercise(const Exercise& exercise, const JudgeHost& host);

}  // namespace kafkasim::sim
