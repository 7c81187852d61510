#include "sim/course/exercise/exercise.hpp"

#include <algorithm>
#include <filesystem>
#include <tuple>

#include <fmt/format.h>

#include "sim/common/util/output_error.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/course/exercise/attempt.hpp"
#include "sim/course/exercise/setting_notes.hpp"
#include "sim/scenario/literals/hints.hpp"
#include "sim/scenario/literals/number_parser.hpp"
#include "sim/scenario/reader/config_files.hpp"
#include "sim/scenario/reader/goal_labels.hpp"
#include "sim/scenario/reader/tree_changes.hpp"
#include "sim/scenario/schema/option_table.hpp"
#include "sim/scenario/yaml/tree.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::int64_t kLargestAmount = 1'000'000;  // of a price or a priced value, so that no cost overflows

std::string written_value(const Node& node) {
  return node.is_text() ? node.text : yaml_text(node, YamlStyle::one_line);
}

// Follows a path whose keys may contain dots.
const Node* node_at(const Node& node, std::string_view path) {
  if (const Node* found = node.find(path)) return found;
  for (const Field& field : node.fields)
    if (path.starts_with(field.key + "."))
      if (const Node* found = node_at(field.value, path.substr(field.key.size() + 1))) return found;
  return nullptr;
}

class ExerciseReader {
 public:
  ExerciseReader(const Node& root, Diagnostics& diagnostics)
      : root_{root}, section_{*root.find("exercise")}, diagnostics_{diagnostics} {}

  Exercise read(const std::vector<ScenarioPtr>& variants) {
    exercise_.file = variants.front()->file;
    Diagnostics reported;  // when the scenario was loaded
    expand_config_files(reported, expanded_, std::filesystem::path{exercise_.file}.parent_path().string());
    exercise_.title = variants.front()->name;
    exercise_.ticket = variants.front()->about;
    if (!has_valid_keys()) return exercise_;
    exercise_.setup = text_of(section_.find("setup"));
    exercise_.chapter = text_of(section_.find("chapter"));
    exercise_.explanation = text_of(section_.find("explanation"));
    exercise_.interview = text_of(section_.find("interview"));
    if (const Node* hints = section_.find("hints"); hints != nullptr && !hints->is_list())
      exercise_.hints = {text_of(hints)};
    else if (hints != nullptr)
      for (const Node& item : hints->items) exercise_.hints.push_back(text_of(&item));
    std::erase(exercise_.hints, "");
    read_faults();
    read_goals(variants);
    for (const Field& field : fields_of("change", true)) read_setting(field);
    if (diagnostics_.has_errors()) return exercise_;
    name_settings();
    for (const Field& note : fields_of("notes", false))
      at(note.place, [&] { setting_named(note.key).definition = text_of(&note.value); });
    if (const Node* budget = section_.find("budget")) read_budget(*budget);
    exercise_.solution = read_answer("solution", true);
    read_answer("tempting", false);
    if (!diagnostics_.has_errors() && cost_of(exercise_, exercise_.solution) > exercise_.budget.value_or(0))
      diagnostics_.error(section_.find_field("solution")->place, "the solution costs more than the budget's limit");
    return exercise_;
  }

 private:
  // Reports at a place of the file what would be an error in a student's words.
  void at(const Place& place, const std::function<void()>& action) {
    try {
      action();
    } catch (const OutputError& error) {
      diagnostics_.error(place, error.what());
    }
  }

  ExerciseSetting& setting_named(const std::string& name) { return exercise_.settings[setting_index(exercise_, name)]; }

  std::string text_of(const Node* node) {
    if (node != nullptr && !node->is_text())
      diagnostics_.error(node->place, node->is_map()    ? "this must be a text; put it in quotes if it contains ': '"
                                      : node->is_list() ? "this must be a text, not a list"
                                                        : "the item has no value");
    return node == nullptr ? "" : std::string{trimmed(node->text)};
  }

  const std::vector<Field>& fields_of(const std::string& key, bool is_required) {
    static const std::vector<Field> kNone;
    const Field* field = section_.find_field(key);
    if (field == nullptr ? is_required : field->value.fields.empty())
      diagnostics_.error(field == nullptr ? root_.find_field("exercise")->place : field->place,
                         "an exercise needs a map under " + in_quotes(key) + ", such as " +
                             std::string{find_option("exercise/" + key)->example});
    return field == nullptr ? kNone : field->value.fields;
  }

  bool has_valid_keys() {
    std::vector<std::string> known;
    for (const Option* option : options_below("exercise")) known.emplace_back(option->key());
    const auto require_value = [this](const Field& field) {
      if (field.value.kind == Node::Kind::nothing)
        diagnostics_.error(field.place, in_quotes(field.key) + " has no value; write one, or remove the key");
    };
    for (const Field& field : section_.fields) {
      if (!std::ranges::contains(known, field.key))
        diagnostics_.error(field.place,
                           "unknown key " + in_quotes(field.key) + " under exercise" + hint(field.key, known));
      else
        require_value(field);
      if (field.key == "change" || field.key == "faults" || field.key == "notes" || field.key == "budget")
        std::ranges::for_each(field.value.fields, require_value);
    }
    return !diagnostics_.has_errors();
  }

  void read_faults() {
    const Node* variants = root_.find("variants");
    if (variants == nullptr)
      return diagnostics_.error(root_.find_field("exercise")->place,
                                "an exercise needs 'variants', one for each fault");
    std::vector<std::string> names;
    for (const Field& variant : variants->fields) {
      names.push_back(variant.key);
      const Node* described = section_.find("faults") == nullptr ? nullptr : section_.find("faults")->find(variant.key);
      exercise_.faults.push_back({variant.key, described != nullptr           ? text_of(described)
                                               : variant.value.fields.empty() ? "No fault."
                                                                              : written_value(variant.value)});
    }
    for (const Field& field : fields_of("faults", false))
      if (variants->find(field.key) == nullptr)
        diagnostics_.error(field.place, "unknown variant " + in_quotes(field.key) + hint(field.key, names));
  }

  void read_goals(const std::vector<ScenarioPtr>& variants) {
    constexpr const char* kAdvice =
        "'expect' must be a list of goals, each with one label that is not the name of a variant, such as "
        "'- No order is lost: lost() == 0'";
    const Node* expect = root_.find("expect");
    if (expect == nullptr || !expect->is_list())
      return diagnostics_.error(root_.find_field(expect == nullptr ? "exercise" : "expect")->place, kAdvice);
    for (const Node& item : expect->items) {
      if (is_labelled_goal(root_, item))
        exercise_.goals.push_back({item.fields.front().key, item.fields.front().place});
      else
        diagnostics_.error(item.place, kAdvice);
    }
    for (const Field& variant :
         root_.find("variants") == nullptr ? std::vector<Field>{} : root_.find("variants")->fields)
      if (const Field* own = variant.value.find_field("expect"))
        diagnostics_.error(own->place, "a fault cannot have its own 'expect'; add a goal to the top-level list");
    if (diagnostics_.has_errors()) return;
    for (const ScenarioPtr& variant : variants)
      for (const ExpectLine& line : variant->expect) {
        std::vector<std::string>& faults = exercise_.goals[exercise_.goal_of(line)].faults;
        if (faults.empty() || faults.back() != variant->variant) faults.push_back(variant->variant);
      }
  }

  void read_values(const Node& values, ExerciseSetting& setting) {
    for (const Node& item : values.items)
      setting.choices.push_back({written_value(item), yaml_text(item, YamlStyle::one_line)});
    for (const Field& field : values.fields)
      setting.choices.push_back({field.key, yaml_text(field.value, YamlStyle::one_line)});
    if (const std::size_t dots = values.text.find(".."); dots != std::string::npos) {
      setting.low = trimmed(values.text.substr(0, dots));
      setting.high = trimmed(values.text.substr(dots + 2));
    }
    const bool is_range = read_integer(setting.high) ? read_integer(setting.low).has_value()
                                                     : read_duration(setting.low) && read_duration(setting.high);
    if (setting.choices.empty() && !is_range)
      throw OutputError{"write a list of values, a map from names to values, or a range such as 1..12 or 100ms..5s"};
    if (read_integer(setting.high) ? read_integer(setting.low).value_or(0) > *read_integer(setting.high)
                                   : read_duration(setting.low).value_or(0s) > read_duration(setting.high).value_or(0s))
      throw OutputError{"a range begins with its lower bound; write " + setting.high + ".." + setting.low};
    for (const std::string& bound : {setting.low, setting.high})
      if (read_duration(bound).value_or(0s) % 1ms != Duration{})
        throw OutputError{"a range must have whole milliseconds"};
  }

  // A path that ends at the name of a properties file has that name as its value.
  Node start_node(const ExerciseSetting& setting) const {
    if (const Node* written = node_at(root_, setting.path)) return *written;
    Diagnostics errors;
    Node start = value_at_path(errors, expanded_, setting.path, setting.place);
    if (errors.has_errors()) throw OutputError{errors.sorted().front().message};
    if (start.kind != Node::Kind::nothing) return start;
    constexpr std::string_view kConfig = "config.";
    std::string advice = "; write its start value there";
    if (const std::size_t at = setting.path.rfind(kConfig); at != std::string::npos) {
      const std::size_t name = at + kConfig.size();
      std::vector<std::string> written;
      const Node config = value_at_path(errors, expanded_, setting.path.substr(0, name - 1), setting.place);
      for (const Field& field : config.fields) written.push_back(field.key);
      if (const auto similar = nearest(setting.path.substr(name), written))
        advice += ", or did you mean " + in_quotes(*similar) + "?";
    }
    throw OutputError{"the scenario does not set " + setting.path + advice};
  }

  std::string start_of(const ExerciseSetting& setting) const {
    const Node start = start_node(setting);
    if (const ExerciseSetting::Choice* choice = choice_with_value(setting, yaml_text(start, YamlStyle::one_line)))
      return choice->name;
    try {
      return accepted_value(setting, written_value(start));
    } catch (const OutputError&) {
      for (const ExerciseSetting::Choice& choice : setting.choices)
        if (choice.name.contains("..") && !written_value(start).contains(".."))
          throw OutputError{"a range has no brackets and no other values; write " + choice.name + " alone"};
      throw OutputError{
          fmt::format("the start value {} is not among the values of {} ({}); offer it here, or change the scenario",
                      in_quotes(written_value(start)), setting.name, offered_values(setting))};
    }
  }

  void read_setting(const Field& field) {
    const SettingOwner owner = setting_owner(root_, field.key);
    ExerciseSetting setting{.name = owner.key, .path = field.key, .owner = owner, .place = field.place, .start = ""};
    at(field.place, [&] {
      read_values(field.value, setting);
      setting.start = start_of(setting);
    });
    if (const Node* variants = root_.find("variants"))
      for (const Field& variant : variants->fields)
        if (node_at(variant.value, field.key) != nullptr)
          diagnostics_.error(field.place,
                             "the fault " + in_quotes(variant.key) + " also sets this; remove one of them");
    const SettingNote note = setting_note(owner, field.key);
    setting.definition = note.definition;
    setting.step = note.step;
    exercise_.start.push_back(setting.start);
    exercise_.settings.push_back(std::move(setting));
  }

  // Settings with the same short name also get the name of their topic or client.
  void name_settings() {
    for (ExerciseSetting& setting : exercise_.settings)
      for (const ExerciseSetting& other : exercise_.settings)
        if (&other != &setting && other.owner.key == setting.owner.key)
          setting.name = setting.owner.name + "." + setting.owner.key;
  }

  static std::int64_t amount_of(const std::string& text) {
    const auto number = read_integer(text);
    if (!number || *number < 0 || *number > kLargestAmount)
      throw OutputError{"a budget, a price and each value with a price must be whole numbers from 0 to 1000000"};
    return *number;
  }

  void read_budget(const Node& budget) {
    const Node *const limit = budget.find("limit"), *const prices = budget.find("prices");
    if (limit == nullptr || prices == nullptr || prices->fields.empty() || budget.fields.size() != 2)
      return diagnostics_.error(budget.place,
                                "write a budget as " + std::string{find_option("exercise/budget")->example});
    at(limit->place, [&] { exercise_.budget = amount_of(limit->text); });
    for (const Field& price : prices->fields)
      at(price.place, [&] {
        ExerciseSetting& setting = setting_named(price.key);
        setting.price = amount_of(price.value.text);
        for (const ExerciseSetting::Choice& choice : setting.choices) amount_of(choice.name);
        if (setting.choices.empty()) amount_of(setting.low), amount_of(setting.high);
      });
  }

  Attempt read_answer(const std::string& key, bool is_required) {
    Attempt answer = exercise_.start;
    for (const Field& field : fields_of(key, is_required))
      at(field.place, [&] {
        const std::string value = written_value(field.value);
        if (field.value.kind == Node::Kind::nothing && choice_with_value(setting_named(field.key), value) == nullptr)
          throw OutputError{in_quotes(field.key) + " has no value"};
        answer = with_changes(exercise_, answer, {field.key + "=" + value});
      });
    return answer;
  }

  const Node &root_, &section_;
  Node expanded_ = root_;  // with the settings of its properties files
  Diagnostics& diagnostics_;
  Exercise exercise_;
};

// The text of the scenario without its choices. Reading them again for each choice would take quadratic time.
std::string text_without_choices(Node root) {
  root.find("exercise")->find("change")->fields.clear();
  return yaml_text(root);
}

// A value can need another change, so it is tried with the start and with the solution.
void try_choices(const Exercise& exercise, const Node& root, Diagnostics& diagnostics) {
  const Place& solution = root.find("exercise")->find_field("solution")->place;
  const std::string text = text_without_choices(root);
  if (const std::string reason = scenarios_of(exercise, exercise.solution).rejection; !reason.empty())
    diagnostics.error(solution, "the solution is invalid: " + reason);
  for (std::size_t i = 0; i < exercise.settings.size(); ++i) {
    const ExerciseSetting& setting = exercise.settings[i];
    for (const std::string& value : sample_values(setting)) {
      const auto rejection = [&](Attempt attempt) {
        attempt[i] = value;
        return first_error(exercise.file, text, scenario_changes(exercise, attempt));
      };
      if (const std::string reason = rejection(exercise.start);
          !reason.empty() && !rejection(exercise.solution).empty())
        diagnostics.warning(setting.place,
                            fmt::format("{}={} is invalid with the other settings of the start and of the solution: {}",
                                        setting.name, value, reason));
    }
  }
}

}  // namespace

std::size_t Exercise::goal_of(const ExpectLine& line) const {
  std::size_t goal = 0;
  while (goal + 1 < goals.size() && std::tie(goals[goal + 1].place.line, goals[goal + 1].place.column) <=
                                        std::tie(line.place.line, line.place.column))
    ++goal;
  return goal;
}

bool is_exercise(const std::string& text) {
  Diagnostics ignored;
  return text.contains("exercise") && parse_yaml("", text, ignored).find("exercise") != nullptr;
}

LoadedExercise read_exercise(const std::string& file, bool tries_choices) {
  LoadedFiles loaded = load_files({file}, {});
  if (loaded.scenarios.empty()) return {std::nullopt, std::move(loaded.findings)};
  Diagnostics diagnostics;
  diagnostics.add_source(file, loaded.texts.front());
  const Node root = parse_yaml(file, loaded.texts.front(), diagnostics);
  LoadedExercise read;
  if (root.find("exercise") != nullptr) {
    read.exercise = ExerciseReader{root, diagnostics}.read(loaded.scenarios.front());
    if (tries_choices && !diagnostics.has_errors()) try_choices(*read.exercise, root, diagnostics);
  } else {
    diagnostics.error({file, 0, 0}, "this scenario has no key 'exercise'; kafkasim run runs it");
  }
  read.findings = diagnostics.sorted();
  make_printable(read.findings);
  if (diagnostics.has_errors()) read.exercise.reset();
  return read;
}

}  // namespace kafkasim::sim
