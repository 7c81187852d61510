#include "sim/course/exercise/attempt.hpp"

#include "sim/common/text/number_format.hpp"
#include "sim/common/util/output_error.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/course/exercise/value_spelling.hpp"
#include "sim/scenario/literals/number_parser.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::int64_t kMillisecond = 1'000'000, kSecond = 1'000'000'000;

// A number in the unit of the range: as it is written, or nanoseconds.
std::optional<std::int64_t> range_number(const ExerciseSetting& setting, const std::string& text) {
  const std::string value = comparable_value(setting.path, text);
  if (read_integer(setting.high)) {
    const auto number = read_integer(value);
    return number ? std::optional{*number} : std::nullopt;
  }
  const auto time = read_duration(setting.path.ends_with(".ms") ? value + "ms" : value);
  return time && time->count() % kMillisecond == 0 ? std::optional{time->count()} : std::nullopt;
}

std::string range_text(const ExerciseSetting& setting, std::int64_t number) {
  if (read_integer(setting.high)) return std::to_string(number);
  return number % kSecond == 0 ? std::to_string(number / kSecond) + "s" : std::to_string(number / kMillisecond) + "ms";
}

const std::string& yaml_of(const ExerciseSetting& setting, const std::string& value) {
  for (const ExerciseSetting::Choice& choice : setting.choices)
    if (choice.name == value) return choice.yaml;
  return value;
}

}  // namespace

std::vector<std::string> sample_values(const ExerciseSetting& setting) {
  if (setting.choices.empty()) return {setting.low, setting.high};
  std::vector<std::string> values;
  values.reserve(setting.choices.size());
  for (const ExerciseSetting::Choice& choice : setting.choices) values.push_back(choice.name);
  return values;
}

std::string offered_values(const ExerciseSetting& setting) {
  if (setting.choices.empty()) return setting.low + " to " + setting.high;
  std::string text;
  for (const ExerciseSetting::Choice& choice : setting.choices)
    text += (text.empty() ? "" : &choice == &setting.choices.back() ? " or " : ", ") + choice.name;
  return text;
}

const ExerciseSetting::Choice* choice_with_value(const ExerciseSetting& setting, const std::string& yaml) {
  for (const ExerciseSetting::Choice& choice : setting.choices)
    if (choice.yaml == yaml) return &choice;
  for (const ExerciseSetting::Choice& choice : setting.choices)
    if (comparable_value(setting.path, choice.yaml) == comparable_value(setting.path, yaml)) return &choice;
  return nullptr;
}

std::string accepted_value(const ExerciseSetting& setting, const std::string& text) {
  for (const ExerciseSetting::Choice& choice : setting.choices)
    if (comparable_word(choice.name) == comparable_word(text)) return choice.name;
  if (const ExerciseSetting::Choice* choice = choice_with_value(setting, text)) return choice->name;
  if (setting.choices.empty()) {
    const std::optional<std::int64_t> number = range_number(setting, text);
    if (number && number >= range_number(setting, setting.low) && number <= range_number(setting, setting.high))
      return range_text(setting, *number);
  }
  const char* const form = !setting.choices.empty()     ? ""
                           : read_integer(setting.high) ? "a whole number from "
                                                        : "a duration in s or ms from ";
  throw OutputError{setting.name + " cannot be " + in_quotes(text) + " in this exercise; write " + form +
                    offered_values(setting)};
}

std::size_t setting_index(const Exercise& exercise, const std::string& name) {
  const std::string wanted = comparable_word(name);
  std::vector<std::string> names, matches;
  std::size_t found = 0;
  for (const ExerciseSetting& setting : exercise.settings) {
    if (comparable_word(setting.name) == wanted) return names.size();
    if (("." + comparable_word(setting.path)).ends_with("." + wanted)) {
      found = names.size();
      matches.push_back(setting.name);
    }
    names.push_back(setting.name);
  }
  if (matches.size() == 1) return found;
  if (!matches.empty()) throw OutputError{in_quotes(name) + " is ambiguous; the exercise has " + joined(matches)};
  const std::optional<std::string> near = nearest(name, names);
  throw OutputError{"the exercise " + in_quotes(exercise.title) + " has no setting " + in_quotes(name) +
                    (near ? "; did you mean " + in_quotes(*near) + "?" : "; you can change " + joined(names))};
}

Attempt with_changes(const Exercise& exercise, Attempt attempt, const std::vector<std::string>& words) {
  for (const std::string& word : words) {
    const std::size_t equals = word.find('=');
    if (equals == std::string::npos || equals == 0)
      throw OutputError{in_quotes(word) + " is not a change; write NAME=VALUE without spaces, such as " +
                        exercise.settings.front().name + "=" + exercise.settings.front().start};
    const std::size_t index = setting_index(exercise, word.substr(0, equals));
    attempt[index] = accepted_value(exercise.settings[index], std::string{trimmed(word.substr(equals + 1))});
  }
  return attempt;
}

std::vector<std::string> changes_of(const Exercise& exercise, const Attempt& attempt) {
  std::vector<std::string> changes;
  for (std::size_t i = 0; i < attempt.size(); ++i)
    if (attempt[i] != exercise.start[i]) changes.push_back(exercise.settings[i].name + "=" + attempt[i]);
  return changes;
}

std::vector<Change> scenario_changes(const Exercise& exercise, const Attempt& attempt) {
  std::vector<Change> changes;
  for (std::size_t i = 0; i < attempt.size(); ++i) {
    const ExerciseSetting& setting = exercise.settings[i];
    if (attempt[i] == setting.start) continue;
    const KeyPath path = KeyPath::parse(setting.path);
    const Change start{path, yaml_of(setting, setting.start)}, chosen{path, yaml_of(setting, attempt[i])};
    if (start.value().is_map() && chosen.value().is_map())
      changes.push_back(Change::removal(path));  // the two maps would be merged
    changes.push_back(chosen);
  }
  return changes;
}

std::int64_t cost_of(const Exercise& exercise, const Attempt& attempt) {
  std::int64_t cost = 0;
  for (std::size_t i = 0; i < attempt.size(); ++i)
    cost += exercise.settings[i].price * read_integer(attempt[i]).value_or(0);
  return cost;
}

AttemptScenarios scenarios_of(const Exercise& exercise, const Attempt& attempt) {
  LoadedFiles loaded = load_files({exercise.file}, {{scenario_changes(exercise, attempt)}});
  for (const Diagnostic& finding : loaded.findings)
    if (finding.severity == Diagnostic::Severity::error) return {{}, finding.message};
  return {std::move(loaded.scenarios.front()), "", std::move(loaded.findings)};
}

}  // namespace kafkasim::sim
