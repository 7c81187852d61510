#include "sim/run/world/group_view.hpp"

#include "core/group/coordinator.hpp"
#include "sim/run/world/view.hpp"

namespace kafkasim::sim {

std::optional<core::GroupSummary> group_summary(const View& view, std::string_view group) {
  const GroupId id = view.group(group);
  const core::GroupCoordinator* coordinator = view.coordinator(id);
  return coordinator == nullptr ? std::nullopt : coordinator->summary(id);
}

std::optional<core::GroupDescription> group_description(const View& view, std::string_view group) {
  const GroupId id = view.group(group);
  const core::GroupCoordinator* coordinator = view.coordinator(id);
  return coordinator == nullptr ? std::nullopt : coordinator->describe(id);
}

ConsumerGroupConfig consumer_group_settings(const BrokerConfig& broker, GroupId group) {
  const auto own = broker.consumer_groups.find(group);
  ConsumerGroupConfig settings = own == broker.consumer_groups.end() ? ConsumerGroupConfig{} : own->second;
  if (settings.session_timeout < Duration{}) settings.session_timeout = broker.group_consumer_session_timeout;
  if (settings.heartbeat_interval < Duration{}) settings.heartbeat_interval = broker.group_consumer_heartbeat_interval;
  if (settings.assignment_interval < Duration{})
    settings.assignment_interval = broker.group_consumer_assignment_interval;
  return settings;
}

}  // namespace kafkasim::sim
