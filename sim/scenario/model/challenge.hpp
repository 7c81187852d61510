// The section `challenge`, which makes a scenario a challenge of the playground. The first variant shows the harm.
#pragma once

#include <string>
#include <vector>

#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {

struct ChallengeSpec {
  std::string measure;  // durability, order, rebalances or lag
  std::string setup, button, rule;
  std::vector<ExpectLine> goal;
  std::vector<ShowLine> causes;  // a sentence, and the expression of its time
  std::vector<ShowLine> entry_causes;  // a sentence, and the id of the timeline entry that gives its time
  /// The button of each repair, by the name of its variant, in the order of the file.
  std::vector<SettingText> repairs;
  std::string explanation, cost;  // of this variant's repair
};

}  // namespace kafkasim::sim
