// The words for the result of `review --fix`. The terminal, the Markdown page and the JSON all take its words from
// here.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "sim/advice/review/fix/review_fix.hpp"

namespace kafkasim::sim {

struct FixReport {
  struct ChangeLine {
    std::string set;     // an argument of --set
    std::string effect;  // a run that fails without it
  };
  struct Note {
    std::string fault, goal;  // their names; a cost has no goal
    std::string text;
  };

  std::vector<ChangeLine> changes{};
  std::string command{};  // it reviews the changed design; empty without changes
  SeedRange seeds{};      // of the final review
  RowVerdict verdict = RowVerdict::passed;
  std::string heading{};
  std::vector<Note> costs{}, unmet{};
  std::vector<std::string> not_tested{}, remarks{};

  /// The lists that follow the changes, each with its heading.
  std::vector<std::pair<const char*, std::vector<std::string>>> sections() const;
};

/// The costs compare the runs that `before` has in its rows. The report lacks its command.
FixReport describe_fix(const Review& before, const ReviewFix& found);

}  // namespace kafkasim::sim
