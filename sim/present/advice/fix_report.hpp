// The result of `review --fix`. The terminal, the Markdown page and the JSON all take its words from here.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "sim/advice/review/review.hpp"

namespace kafkasim::sim {

struct ReviewFix {
  struct Change {
    std::string set;     // an argument of --set
    std::string effect;  // a run that fails without it
  };
  struct Note {
    std::string fault, goal;  // their names; a cost has no goal
    std::string text;
  };

  std::vector<Change> changes{};
  std::vector<std::string> sets{};  // all arguments of --set of the changed design
  std::string command{};            // that reviews it; empty without changes
  SeedRange seeds{};                // of the final review
  RowVerdict verdict = RowVerdict::passed;
  std::string heading{};
  std::vector<Note> costs{}, unmet{};
  std::vector<std::string> not_tested{}, remarks{};

  /// The lists that follow the changes, each with its heading.
  std::vector<std::pair<const char*, std::vector<std::string>>> sections() const;
};

/// Such as "A member crashes for 30 s: recovery 71 s -> 21 s". The goal fails only in the run `without` the change.
std::string effect_of_change(const Design& design, std::size_t fault, std::size_t goal, const ReviewedRun& without,
                             const ReviewedRun& with);

/// Completes a fix that has its changes and its seeds. `after` has all runs of these seeds, and gets their rows. The
/// costs compare the runs that `before` has in its rows.
void judge_fix(const Review& before, Review& after, ReviewFix& fix);

}  // namespace kafkasim::sim
