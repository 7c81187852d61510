// Formats the ticket, the verdict and the solution of an exercise for the terminal.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "sim/course/exercise/exercise_judge.hpp"
#include "sim/present/terminal/drill_text.hpp"

namespace kafkasim::sim {

class ExerciseText {
 public:
  /// `argument` names the exercise in the printed commands.
  ExerciseText(const Exercise& exercise, std::string argument, bool coloured, std::size_t columns);

  /// Its blocks, between which a screen may end.
  std::vector<std::string> ticket(const Attempt& attempt) const;
  /// The failures come first, so that the grid stays on the screen.
  std::string verdict(const Attempt& attempt, const ExerciseVerdict& verdict) const;
  /// The first `count` hints.
  std::string hints(std::size_t count) const;
  std::string solution() const;

 private:
  std::string heading() const;
  std::string command(const std::vector<std::string>& words) const;
  std::string row(const std::string& name, std::size_t indent, const std::string& text) const;
  void add_settings(const Attempt& attempt, std::vector<std::string>& blocks) const;
  std::string budget_label() const;
  std::string failures(const Attempt& attempt, const ExerciseVerdict& verdict, std::size_t fault) const;
  std::string grid(const ExerciseVerdict& verdict) const;
  std::string interview() const;

  const Exercise& exercise_;
  std::string argument_;
  Style style_;
  DrillText text_;
  std::size_t columns_, fault_width_ = 0;
};

}  // namespace kafkasim::sim
