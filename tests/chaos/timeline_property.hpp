// Compares the printed timeline with the elections and rebalances that the controller and the coordinators reported.
#pragma once

#include <string>
#include <vector>

#include "core/protocol/notes.hpp"
#include "sim/record/result/result.hpp"
#include "sim/run/world/observer.hpp"

namespace kafkasim::chaos {

class TimelineProperty {
 public:
  void noted(const sim::World& world, const Note& note);
  /// Describes each election and each group's rebalances that the timeline lacks.
  std::vector<std::string> omissions(const sim::Result& result) const;

 private:
  std::vector<Instant> elections_;  // in the topics of clients
};

}  // namespace kafkasim::chaos
