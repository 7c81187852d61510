// What a result does not cover, because its run was stopped or has left out load.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "sim/common/text/message.hpp"
#include "sim/common/util/run_limits.hpp"
#include "sim/record/result/result.hpp"

namespace kafkasim::sim {

struct EarlyStop {
  StopReason reason = StopReason::none;
  Instant at{};
  std::optional<Duration> planned;   // the scenario's duration
  std::vector<std::string> entries;  // those that did not happen, such as "crash (line 12)"
  std::string position;              // for the message with which the command ends
};

struct Coverage {
  std::optional<EarlyStop> stop;
  bool is_focused = false;
  FocusObstacle obstacle;
  std::vector<LoadPause> pauses;
  std::vector<ExpectationResult> unjudged;  // they are not in Result::expectations

  Duration paused() const;
  /// A few words for the title of a picture or a page.
  Message title() const;
};

/// Sets Result::coverage if the run was stopped or focused, and takes out the expectations that this leaves open.
void add_coverage(const Simulation& simulation, std::optional<EarlyStop> stop, Result& result);

}  // namespace kafkasim::sim
