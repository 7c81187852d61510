// Converts between a student's words, the values of an exercise's settings, and scenarios.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "sim/course/exercise/exercise.hpp"

namespace kafkasim::sim {

/// The choice that has this value in any spelling, or null.
const ExerciseSetting::Choice* choice_with_value(const ExerciseSetting& setting, const std::string& yaml);
/// The value that the text stands for. Throws OutputError if the setting does not offer it.
std::string accepted_value(const ExerciseSetting& setting, const std::string& text);
/// The index of a setting. Its path, and an unambiguous end of that path, also name it. Throws OutputError.
std::size_t setting_index(const Exercise& exercise, const std::string& name);
/// Applies words of the form NAME=VALUE. Throws OutputError.
Attempt with_changes(const Exercise& exercise, Attempt attempt, const std::vector<std::string>& words);

/// NAME=VALUE for each setting that differs from the start.
std::vector<std::string> changes_of(const Exercise& exercise, const Attempt& attempt);
/// The settings that differ from the start, as changes of the scenario.
std::vector<Change> scenario_changes(const Exercise& exercise, const Attempt& attempt);
/// The names of the choices, or the bounds of the range.
std::vector<std::string> sample_values(const ExerciseSetting& setting);
/// "0, 1 or all", or "500 to 60000".
std::string offered_values(const ExerciseSetting& setting);

std::int64_t cost_of(const Exercise& exercise, const Attempt& attempt);

struct AttemptScenarios {
  std::vector<ScenarioPtr> variants;  // one for each fault, or none if the settings are invalid together
  std::string rejection;              // then the reason
  std::vector<Diagnostic> warnings{};
};
AttemptScenarios scenarios_of(const Exercise& exercise, const Attempt& attempt);

}  // namespace kafkasim::sim
