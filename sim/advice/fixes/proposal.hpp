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
  std::optional<Change> prerequisite{};  // it allows `change`, or makes it effective
  /// The keys that the scenario may have to lose for `change`. There are none if it has a prerequisite.
  ConflictingKeys conflicts{};

  std::string_view weakened_guarantee{};  // the id of a message, or empty
  std::vector<std::string_view> risks{};  // the ids of messages
  ChangePriority priority = ChangePriority::usual;

  Direction direction = Direction::none;
  std::int64_t growth = 0;  // the factor by which it raises a capacity or a timeout, rounded up; 0 if it raises none
  bool is_already_set = false;    // the scenario has this value, so the change is reported but not run
  bool restores_default = false;  // it resets a setting of the scenario to Kafka's default

  bool weakens_guarantee() const { return !weakened_guarantee.empty(); }
  bool has_same_changes(const Proposal& other) const {
    return change == other.change && prerequisite == other.prerequisite;
  }
};

}  // namespace kafkasim::sim
