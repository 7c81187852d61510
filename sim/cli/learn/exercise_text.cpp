#include "sim/cli/learn/exercise_text.hpp"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "sim/common/text/number_format.hpp"
#include "sim/course/exercise/attempt.hpp"
#include "sim/course/exercise/setting_notes.hpp"
#include "sim/course/lessons/course.hpp"
#include "sim/scenario/change/shell_text.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::size_t kCellWidth = 6, kNumberWidth = 5;

std::string owner_title(const SettingOwner& owner) {
  if (owner.section == "cluster") return "the cluster";
  if (owner.section == "timeline") return "timeline entry " + owner.name;
  return (owner.section == "consumers" ? "group" : owner.section.substr(0, owner.section.size() - 1)) + " " +
         owner.name;
}

}  // namespace

ExerciseText::ExerciseText(const Exercise& exercise, std::string argument, bool coloured, std::size_t columns)
    : exercise_{exercise},
      argument_{std::move(argument)},
      style_{coloured},
      text_{coloured, columns},
      columns_{columns} {
  for (const Exercise::Fault& fault : exercise.faults) fault_width_ = std::max(fault_width_, width(fault.name) + 4);
}

std::string ExerciseText::heading() const {
  const std::string number = argument_ == exercise_.file ? "" : " " + argument_;
  return text_.paragraph("Exercise" + number + ": " + exercise_.title, 0, Colour::bold);
}

std::string ExerciseText::command(const std::vector<std::string>& words) const {
  std::string line = "kafkasim exercise " + shell_path(argument_);
  for (const std::string& word : words) line += " " + shell_word(word);
  return line;
}

// A paragraph with a name in its left margin.
std::string ExerciseText::row(const std::string& name, std::size_t indent, const std::string& text) const {
  indent = std::min(indent, columns_ / 2);
  std::string lines, margin = "  " + printable_line(name) + " ";
  for (const std::string& line : wrap(printable(text), columns_ - indent))
    lines += pad_right(std::exchange(margin, ""), indent) + line + "\n";
  return lines;
}

std::string ExerciseText::budget_label() const {
  std::vector<std::string> prices;
  for (const ExerciseSetting& setting : exercise_.settings)
    if (setting.price > 0) prices.push_back(std::to_string(setting.price) + " for each of the " + setting.name);
  return fmt::format("The cost is at most {}, at {}", exercise_.budget.value_or(0), joined(prices));
}

void ExerciseText::add_settings(const Attempt& attempt, std::vector<std::string>& blocks) const {
  const Course course = shipped_course();
  std::string owner;
  for (std::size_t i = 0; i < attempt.size(); ++i) {
    const ExerciseSetting& setting = exercise_.settings[i];
    std::string& text = blocks.emplace_back();
    if (const std::string own = owner_title(setting.owner); own != std::exchange(owner, own))
      text += text_.paragraph("Settings of " + own, 0, Colour::bold);
    const std::string start = attempt[i] == setting.start ? "" : "; at the start " + setting.start;
    const std::string step = setting.step.empty() ? "" : " Course: " + course.step(setting.step).number + ".";
    text += text_.paragraph(fmt::format("{}={} ({}{})", setting.name, attempt[i], offered_values(setting), start), 2,
                            Colour::cyan);
    if (!setting.definition.empty()) text += text_.paragraph(setting.definition + step, 4);
  }
}

std::vector<std::string> ExerciseText::ticket(const Attempt& attempt) const {
  std::string text = heading() + "\n";
  for (const std::string& paragraph : {exercise_.ticket, exercise_.setup})
    if (!paragraph.empty()) text += text_.paragraph(paragraph, 0) + "\n";
  std::vector<std::string> blocks{text};
  text = text_.paragraph("Faults", 0, Colour::bold);
  for (const Exercise::Fault& fault : exercise_.faults) text += row(fault.name, fault_width_, fault.description);
  blocks.push_back(text);
  text = text_.paragraph("Goals, for " + std::to_string(kExerciseSeeds) + " random seeds", 0, Colour::bold);
  std::size_t number = 0;
  for (const Exercise::Goal& goal : exercise_.goals)
    text += row(
        std::to_string(++number), kNumberWidth,
        goal.label + " (" + (goal.faults.size() == exercise_.faults.size() ? "each fault" : joined(goal.faults)) + ")");
  if (exercise_.budget) text += row(std::to_string(++number), kNumberWidth, budget_label());
  blocks.push_back(text);
  add_settings(attempt, blocks);
  blocks.push_back(
      "\nTry one or more changes:\n" + text_.pasteable_command({command({}) + " NAME=VALUE"}, 2) +
      text_.paragraph("Your changes add up. --check judges the present settings, and --reset returns to the start. "
                      "--hint and --solution help.",
                      0, Colour::dim));
  return blocks;
}

std::string ExerciseText::failures(const Attempt& attempt, const ExerciseVerdict& verdict, std::size_t fault) const {
  std::string text;
  for (std::uint64_t seed = 1; seed <= kExerciseSeeds; ++seed) {
    std::string cause;
    const std::size_t length = text.size();
    for (std::size_t goal = 0; goal < verdict.goals.size(); ++goal) {
      const GoalCell& cell = verdict.goals[goal].cells[fault];
      if (cell.seed != seed) continue;
      text += text_.paragraph(fmt::format("{} fails goal {} with {} of {} seeds.", exercise_.faults[fault].name,
                                          goal + 1, cell.failed_seeds, kExerciseSeeds),
                              0, Colour::red);
      text += text_.paragraph("Goal: " + verdict.goals[goal].label + ".", 2);
      const bool is_new = !cell.cause.empty() && cell.cause != std::exchange(cause, cell.cause);
      text += text_.paragraph(cell.measured, 2) + (is_new ? text_.paragraph("Cause: " + cause, 2) : "");
    }
    if (text.size() == length) continue;
    std::vector<std::string> words = changes_of(exercise_, attempt);
    words.insert(words.end(), {"--replay", exercise_.faults[fault].name, "--seed", std::to_string(seed)});
    text += text_.pasteable_command({command(words)}, 2) + "\n";
  }
  return text;
}

std::string ExerciseText::grid(const ExerciseVerdict& verdict) const {
  const auto mark = [&](bool holds) {
    return holds ? style_(Colour::green, "ok") + "    " : style_(Colour::red, "FAIL") + "  ";
  };
  const auto trimmed_line = [](std::string line) { return line.erase(line.find_last_not_of(' ') + 1) + "\n"; };
  std::string header = pad_right("", fault_width_ - 5) + "Goal ";
  for (std::size_t goal = 1; goal <= verdict.goals.size(); ++goal)
    header += pad_right(std::to_string(goal), kCellWidth);
  std::string text = trimmed_line(header);
  for (std::size_t fault = 0; fault < exercise_.faults.size(); ++fault) {
    std::string line = pad_right("  " + exercise_.faults[fault].name, fault_width_);
    for (const GoalRow& goal : verdict.goals)
      line += goal.cells[fault].is_checked ? mark(goal.cells[fault].failed_seeds == 0) : pad_right("-", kCellWidth);
    text += trimmed_line(line);
  }
  std::size_t number = 0;
  const auto labelled = [&](bool holds, const std::string& label) {
    return "  " + mark(holds) +
           text_.paragraph(std::to_string(++number) + " " + label, 2 + kCellWidth).substr(2 + kCellWidth);
  };
  text += "\n";
  for (const GoalRow& goal : verdict.goals) text += labelled(goal.holds(), goal.label);
  if (exercise_.budget)
    text += labelled(verdict.is_within_budget, fmt::format("{}. Yours is {}.", budget_label(), verdict.cost));
  return text;
}

std::string ExerciseText::interview() const {
  return exercise_.interview.empty()
             ? ""
             : text_.paragraph("In an interview: \"" + exercise_.interview + "\"", 0, Colour::cyan);
}

std::string ExerciseText::verdict(const Attempt& attempt, const ExerciseVerdict& verdict) const {
  const std::vector<std::string> changes = changes_of(exercise_, attempt);
  std::string text = heading() + "\n";
  for (std::size_t fault = 0; fault < exercise_.faults.size(); ++fault) text += failures(attempt, verdict, fault);
  for (const std::string& warning : verdict.warnings) text += text_.paragraph("warning: " + warning, 0, Colour::yellow);
  text += (verdict.warnings.empty() ? "" : "\n") + grid(verdict) + "\n";
  const std::string with = changes.empty() ? "without changes." : "with " + joined(changes) + ".";
  if (!verdict.is_solved()) return text + text_.paragraph("Not solved " + with, 0, Colour::bold);
  text += text_.paragraph("Solved " + with, 0, Colour::green);
  for (const std::string& name : verdict.needless)
    text += text_.paragraph("The goals also hold without your change of " + name + ".", 0);
  return text + (exercise_.explanation.empty() ? "" : text_.paragraph(exercise_.explanation, 0)) + interview();
}

std::string ExerciseText::hints(std::size_t count) const {
  std::string text = heading();
  for (std::size_t i = 0; i < count; ++i) text += text_.item(i + 1, exercise_.hints[i]);
  return text + text_.paragraph(count < exercise_.hints.size()
                                    ? "--hint shows the next hint."
                                    : "There is no further hint. --solution shows a solution.",
                                0, Colour::dim);
}

std::string ExerciseText::solution() const {
  std::vector<std::string> words = changes_of(exercise_, exercise_.solution);
  words.insert(words.begin(), "--reset");
  return heading() + "\n" + (exercise_.explanation.empty() ? "" : text_.paragraph(exercise_.explanation, 0)) +
         interview() + "\nCheck this solution:\n" + text_.pasteable_command({command(words)}, 2);
}

}  // namespace kafkasim::sim
