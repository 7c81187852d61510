// The keys that a change must remove from a scenario, because the reader rejects them together with the new value.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "sim/scenario/change/change.hpp"

namespace kafkasim::sim {

struct Scenario;

/// A Scenario does not show which keys its file has, so the list can name keys that are absent.
struct ConflictingKeys {
  KeyPath map{};                    // such as "consumers.billing.on.failure"
  std::vector<std::string> keys{};  // inside that map

  /// The change that removes the keys, if there are any.
  std::optional<Change> removal() const;
};

ConflictingKeys conflicting_keys(const Change& change, const Scenario& scenario);

}  // namespace kafkasim::sim
