// The keys that a change must remove from a scenario, because the reader rejects them together with the new value.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace kafkasim::sim {

struct Scenario;

/// A Scenario does not show which keys its file has, so the list can name keys that are absent.
struct ConflictingKeys {
  std::string owner;              // a path, such as "consumers.billing"
  std::string_view section;       // a map below the owner, such as "on.failure"
  std::vector<std::string> keys;  // paths below the owner; all but at most one are inside the section

  /// The argument of --set that removes the keys. Empty if there are none.
  std::string removal() const;
};

/// `set` is PATH=VALUE.
ConflictingKeys conflicting_keys(const std::string& set, const Scenario& scenario);

}  // namespace kafkasim::sim
