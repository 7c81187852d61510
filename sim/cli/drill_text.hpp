// What `kafkasim drill` says, question by question.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "sim/cli/load.hpp"
#include "sim/report/result.hpp"
#include "sim/report/style.hpp"

namespace kafkasim::sim {

/// A question with the runs that decide it.
struct DrillQuestion {
  std::vector<ScenarioPtr> variants;  // those that have a say in it
  std::string source;                 // the text of the scenario file
  std::vector<Result> results;        // theirs
  std::size_t number = 0;             // among the questions of the scenario
  const AskedResult& asked() const { return results.front().asked[number]; }
  std::vector<std::size_t> right() const { return right_answers(results, number); }
};

/// A bet that was wrong, for the page at the end.
struct WrongBet {
  std::string question, bet, right, overlooked, command;  // bet: "" = none was made
};

class DrillText {
 public:
  DrillText(bool coloured, std::size_t columns) : style_{coloured}, columns_{columns} {}

  /// The situation, the story up to the blow, the question, its answers.
  std::string question(const DrillQuestion& question) const;
  /// Right or wrong, the figures that decide it, what was overlooked, what comes next. `bet`: none was made.
  std::string outcome(const DrillQuestion& question, std::optional<std::size_t> bet, const std::string& command) const;
  std::string summary(std::size_t asked, const std::vector<WrongBet>& wrong) const;
  /// Broken at blanks, each line indented; whatever a terminal would obey is shown instead.
  std::string paragraph(const std::string& text, std::size_t indent, Colour colour = Colour::plain) const;
  /// To copy: a row that ends goes on where it is pasted.
  std::string to_copy(const std::string& text, std::size_t indent) const;
  /// A paragraph behind its number.
  std::string item(std::size_t number, const std::string& text) const;

 private:
  std::string story(const DrillQuestion& question) const;
  std::string figures(const DrillQuestion& question, std::size_t answer) const;

  Style style_;
  std::size_t columns_;
};

}  // namespace kafkasim::sim
