// Read-only access to a consumer group at its current coordinator, in the same form for both group protocols.
#pragma once

#include <optional>
#include <string_view>

#include "core/group/group_description.hpp"

namespace kafkasim::sim {

class View;

/// These return nothing if the group has no coordinator, or if the coordinator does not know the group. A summary takes
/// constant time, and a description copies all assignments.
std::optional<core::GroupSummary> group_summary(const View& view, std::string_view group);
std::optional<core::GroupDescription> group_description(const View& view, std::string_view group);

}  // namespace kafkasim::sim
