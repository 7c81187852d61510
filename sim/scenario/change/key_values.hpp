// Reads the value that a key has in a loaded scenario, whether its file writes that key or not.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "sim/scenario/change/key_path.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {

/// The value as a scenario would write it. It is known for each Kafka setting, and for the keys of key_values.cpp.
std::optional<std::string> current_value(const KeyPath& path, const Scenario& scenario);

/// Whether the path names a setting of a group, and one of its members has another value.
bool is_overridden_by_member(const KeyPath& path, const Scenario& scenario);

/// The settings of the producer or the group whose own setting this is. It is null for any other path.
const ClientConfig* client_at(const KeyPath& path, const Scenario& scenario);
/// The section of the path's setting, for the library of its client.
Section section_at(const KeyPath& path, const Scenario& scenario);

/// A replica assignment as a scenario writes it: "[[1, 2], [2, 3]]".
std::string assignment_text(const std::vector<std::vector<int>>& partitions);

}  // namespace kafkasim::sim
