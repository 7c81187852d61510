// The keys that a change must remove from a scenario, because the scenario reader rejects them together with the new
// value. For example, group.protocol=consumer conflicts with the client's session.timeout.ms.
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
  std::vector<std::string> keys{};  // the keys inside that map, such as "dead_letter"

  /// The change that removes the keys. Returns nothing if there are no keys.
  std::optional<Change> removal() const;
};

ConflictingKeys conflicting_keys(const Change& change, const Scenario& scenario);

}  // namespace kafkasim::sim
