#include "sim/run/progress/group_view.hpp"

#include "core/group/coordinator.hpp"
#include "sim/run/world/view.hpp"

namespace kafkasim::sim {

std::optional<core::GroupSummary> group_summary(const View& view, std::string_view group) {
  const GroupId id = view.current_id(view.group(group));
  const core::GroupCoordinator* coordinator = view.coordinator(id);
  return coordinator == nullptr ? std::nullopt : coordinator->summary(id);
}

std::optional<core::GroupDescription> group_description(const View& view, std::string_view group) {
  const GroupId id = view.current_id(view.group(group));
  const core::GroupCoordinator* coordinator = view.coordinator(id);
  return coordinator == nullptr ? std::nullopt : coordinator->describe(id);
}

}  // namespace kafkasim::sim
