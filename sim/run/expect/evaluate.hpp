// Do the expectations hold? Evaluated over the end of a run and what the recorder remembers.
#pragma once

#include <string>
#include <vector>

#include "sim/run/check/verdict.hpp"
#include "sim/run/expect/condition.hpp"
#include "sim/run/figures/dimension.hpp"
#include "sim/scenario/expression/value.hpp"

namespace kafkasim::sim {

struct Outcome {
  /// `serve` adds checks of the last two kinds to those of the scenario.
  enum class Kind : std::uint8_t { expectation, entry_applied, command_succeeds };

  std::string text;  // the line as written; for `any`, a summary
  bool holds = false;
  std::string value;  // what was measured: the left side
  Place place;
  Value measured{};  // the same, to be compared with other runs'
  Dimension dimension = Dimension::any;
  std::optional<std::size_t> gets{};  // the timeline entry whose `gets` has failed
  Kind kind = Kind::expectation;
};

/// The `id` of a check in result.json. The scenario's own checks have none.
constexpr std::string_view outcome_id(Outcome::Kind kind) {
  return kind == Outcome::Kind::entry_applied      ? "entry-applied"
         : kind == Outcome::Kind::command_succeeds ? "command-succeeds"
                                                   : "";
}

/// The scenario's `expect` list, then timeline lines as they were judged and waits that failed.
std::vector<Outcome> evaluate_expectations(const View& view, const Verdict& verdict);

/// The lines of one answer of the scenario's `ask` list; it is right when all of them hold.
std::vector<Outcome> evaluate_answer(const AnswerSpec& answer, const View& view, const Verdict& verdict);

/// The values of the scenario's `show` list, also as people read them.
struct Shown {
  Value value{};
  std::string text{};
  Dimension dimension = Dimension::any;
};
std::vector<Shown> evaluate_shown(const View& view, const Verdict& verdict);

/// One line at this moment; `verdict` null before the end.
Outcome evaluate_line(const CompiledLine& line, const View& view, const Verdict* verdict);

}  // namespace kafkasim::sim
