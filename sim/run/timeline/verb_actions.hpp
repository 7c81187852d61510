// Maps each verb of the timeline to the functions that apply it and undo it.
#pragma once

#include <cstddef>
#include <vector>

#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {

struct FaultOn;
struct World;

struct VerbAction {
  /// Returns false while the action is still in progress. Null if the verb changes nothing.
  bool (*apply)(World&, std::size_t entry) = nullptr;
  /// Removes the faults in `over` from their hosts. Null unless VerbRow::undoable is set.
  void (*undo)(World&, std::size_t entry, const std::vector<FaultOn>& over) = nullptr;
};

VerbAction action_of(Verb verb);

}  // namespace kafkasim::sim
