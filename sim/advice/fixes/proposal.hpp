// A change of one scenario that may prevent a symptom. Only a rerun shows whether it does.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "sim/advice/fixes/conflicting_keys.hpp"
#include "sim/advice/fixes/fix.hpp"
#include "sim/scenario/change/change.hpp"

namespace kafkasim::sim {

struct Proposal {
  Change change;
  std::optional<Change> prerequisite{};  // a second change that allows `change`, or makes `change` effective
  /// The keys that may have to be removed from the scenario before it accepts `change`. A proposal with a prerequisite
  /// has none.
  ConflictingKeys conflicts{};

  // The disadvantages of the change
  std::string_view weakened_guarantee{};  // the id of a message, or empty
  std::vector<std::string_view> risks{};  // the ids of messages
  ChangePriority priority = ChangePriority::usual;

  // How the new value compares with the value in the scenario
  Direction direction = Direction::none;
  /// The factor by which the proposal raises a capacity or a timeout, rounded up: 3 for a change from 120 s to 300 s.
  /// It is 0 if the proposal raises neither. A higher limit may only postpone the symptom, which a longer run shows.
  std::int64_t growth = 0;
  bool is_already_set = false;    // the scenario has this value, so the change is reported but not run
  bool restores_default = false;  // the change resets a setting of the scenario to Kafka's default

  bool weakens_guarantee() const { return !weakened_guarantee.empty(); }
  bool has_same_changes(const Proposal& other) const {
    return change == other.change && prerequisite == other.prerequisite;
  }
};

}  // namespace kafkasim::sim
