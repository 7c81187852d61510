// What a scenario asks: every measured name of its lines.
#pragma once

#include <string>
#include <vector>

#include "sim/run/expect/condition.hpp"

namespace kafkasim::sim {

struct Name;

struct Question {
  const Name* name = nullptr;
  std::string text;        // "offsets(t-0)"
  bool over_time = false;  // its past matters, not only how it stands when it is asked
  bool acts = false;       // of a `when` or a `wait`: something happens when it comes true
  Place place;
};

/// In the order of the file's parts: timeline, `expect`, `ask`, `show`. Lines with mistakes ask nothing.
std::vector<Question> questions_of(const Scenario& scenario);

/// What is asked when the run is over, compiled: lines of `expect`, `ask` and `show`, in this order.
std::vector<Condition> closing_lines(const Scenario& scenario);

}  // namespace kafkasim::sim
