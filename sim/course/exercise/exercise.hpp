// An exercise: a scenario whose variants are faults and whose expectations are goals, with settings to change.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "sim/api/load.hpp"
#include "sim/course/exercise/setting_notes.hpp"

namespace kafkasim::sim {

/// A setting that the student may change. It has either choices or a range.
struct ExerciseSetting {
  struct Choice {
    std::string name, yaml;
  };
  std::string name, path;  // "acks" and "producers.checkout.config.acks"
  SettingOwner owner;
  Place place;
  std::string start;  // the name of a choice, or a number
  std::vector<Choice> choices{};
  std::string low{}, high{};  // whole numbers or durations
  std::string definition{};
  std::string step{};      // the step of the course that teaches it; it may be empty
  std::int64_t price = 0;  // for each unit of its value
};

/// The value of each setting, in the order of Exercise::settings and in the form of ExerciseSetting::start.
using Attempt = std::vector<std::string>;

struct Exercise {
  struct Goal {
    std::string label;
    Place place;
    std::vector<std::string> faults{};  // those under which it is checked
  };
  struct Fault {
    std::string name, description;
  };
  std::string file, title, ticket, setup;
  std::string chapter;  // the title of the chapter of the course that it follows; it may be empty
  std::vector<Goal> goals;
  std::vector<Fault> faults;
  std::vector<ExerciseSetting> settings;
  std::optional<std::int64_t> budget;
  std::vector<std::string> hints;
  Attempt start, solution;
  std::string explanation, interview;

  /// The goal to which a line of `expect` belongs.
  std::size_t goal_of(const ExpectLine& line) const;
};

/// Whether the text of a scenario has the key `exercise`.
bool is_exercise(const std::string& text);

struct LoadedExercise {
  std::optional<Exercise> exercise;  // absent if there is an error
  std::vector<Diagnostic> findings;  // without the warnings about the scenario
};
/// With `tries_choices`, it also loads the scenario with each choice, and warns of those that are invalid.
LoadedExercise read_exercise(const std::string& file, bool tries_choices = false);

}  // namespace kafkasim::sim
