#include "sim/scenario/sections/group_protocol.hpp"

#include <algorithm>
#include <string>
#include <string_view>

#include <fmt/format.h>

#include "sim/scenario/schema/kafka_settings.hpp"
#include "sim/scenario/schema/releases.hpp"

namespace kafkasim::sim {
namespace {

/// A setting of a group, with the broker's default and limits for it.
struct ConsumerGroupSetting {
  std::string_view name;  // after "consumer."
  Duration ConsumerGroupConfig::*value;
  Duration BrokerConfig::*minimum;
  Duration BrokerConfig::*maximum;
};

constexpr ConsumerGroupSetting kConsumerGroupSettings[] = {
    {"session.timeout.ms", &ConsumerGroupConfig::session_timeout, &BrokerConfig::group_consumer_min_session_timeout,
     &BrokerConfig::group_consumer_max_session_timeout},
    {"heartbeat.interval.ms", &ConsumerGroupConfig::heartbeat_interval,
     &BrokerConfig::group_consumer_min_heartbeat_interval, &BrokerConfig::group_consumer_max_heartbeat_interval},
    {"assignment.interval.ms", &ConsumerGroupConfig::assignment_interval,
     &BrokerConfig::group_consumer_min_assignment_interval, &BrokerConfig::group_consumer_max_assignment_interval},
};

std::string full_name(const ConsumerGroupSetting& setting) { return "consumer." + std::string{setting.name}; }

std::vector<Violation> exceeded_limits(const UserSettings& user, const ConsumerGroupConfig& group,
                                       const BrokerConfig& broker) {
  std::vector<Violation> violations;
  for (const ConsumerGroupSetting& setting : kConsumerGroupSettings) {
    const std::string name = full_name(setting);
    const Duration value = group.*setting.value;
    const bool too_small = value < broker.*setting.minimum;
    if (!user.has(name) || (!too_small && value <= broker.*setting.maximum)) continue;
    const Duration limit = too_small ? broker.*setting.minimum : broker.*setting.maximum;
    const std::string limit_name =
        (too_small ? "group.consumer.min." : "group.consumer.max.") + std::string{setting.name};
    violations.push_back(
        {user.place(name, {}),
         fmt::format("{} must be at {}{}, or the brokers reject it; to allow it, set {} in cluster.config",
                     in_quotes(name), too_small ? "least " : "most ", limit / 1ms, limit_name)});
  }
  return violations;
}

// The settings of consumer groups in cluster.config.
BrokerConfig coordinator_config(const Context& context) {
  BrokerConfig broker = broker_defaults(context.rules);
  for (const auto& [name, text] : context.cluster_settings.texts)
    if (name.starts_with("group.consumer.") || name == "group.coordinator.rebalance.protocols")
      apply_setting(broker, name, text);
  return broker;
}

// These are only warnings, so that a scenario can show the rejection.
void warn_of_rejection(Context& context, const UserSettings& user, const std::string& assignor) {
  const BrokerConfig broker = coordinator_config(context);
  if (user.has("group.protocol") && !broker.group_consumer_enable)
    context.warning(user.place("group.protocol", {}),
                    "group.coordinator.rebalance.protocols in cluster.config does not contain consumer, so the "
                    "coordinator rejects the member with UNSUPPORTED_VERSION");
  if (!user.has("group.remote.assignor") || assignor.empty()) return;
  const std::vector<std::string>& assignors = broker.group_consumer_assignors;
  if (assignor != "uniform" && assignor != "range")
    context.warning(user.place("group.remote.assignor", {}),
                    "the coordinator has only the assignors uniform and range, so poll() throws "
                    "UnsupportedAssignorException");
  else if (!std::ranges::contains(assignors, assignor))
    context.warning(user.place("group.remote.assignor", {}),
                    "group.consumer.assignors in cluster.config does not contain " + assignor +
                        ", so the coordinator rejects the member with UNSUPPORTED_ASSIGNOR");
}

}  // namespace

void check_group_protocol(Context& context, const UserSettings& user, const ConsumerConfig& config) {
  const auto reject = [&](std::string_view name, std::string_view protocol, std::string_view fix) {
    if (user.has(name))
      context.error(user.place(name, {}), in_quotes(name) +
                                              " cannot be set with group.protocol: " + std::string{protocol} +
                                              ": the client refuses to start; " + std::string{fix});
  };
  const std::string& assignor = config.group_remote_assignor;
  if (config.group_protocol == GroupProtocol::classic) {
    if (!assignor.empty())
      reject("group.remote.assignor", "classic", "write partition.assignment.strategy, or group.protocol: consumer");
    return;
  }
  reject("session.timeout.ms", "consumer", "write the group setting consumer.session.timeout.ms");
  reject("heartbeat.interval.ms", "consumer", "write the group setting consumer.heartbeat.interval.ms");
  reject("partition.assignment.strategy", "consumer", "write group.remote.assignor: uniform or range");
  warn_of_rejection(context, user, assignor);
}

std::vector<Violation> exceeded_group_limits(const Context& context, const UserSettings& user,
                                             const ConsumerGroupConfig& group) {
  return exceeded_limits(user, group, coordinator_config(context));
}

void check_group_settings(Context& context, const UserSettings& user, const ConsumerGroupConfig& group) {
  if (group == ConsumerGroupConfig{}) return;
  const BrokerConfig broker = coordinator_config(context);
  for (const Violation& violation : exceeded_limits(user, group, broker))
    context.error(violation.place, violation.text);
  const bool has_session = user.has("consumer.session.timeout.ms");
  const ConsumerGroupConfig effective =
      group.over({broker.group_consumer_session_timeout, broker.group_consumer_heartbeat_interval});
  if ((has_session || user.has("consumer.heartbeat.interval.ms")) &&
      effective.heartbeat_interval >= effective.session_timeout)
    context.error(user.place(has_session ? "consumer.session.timeout.ms" : "consumer.heartbeat.interval.ms", {}),
                  fmt::format("consumer.heartbeat.interval.ms ({}) must be below consumer.session.timeout.ms ({}), or "
                              "the brokers reject the setting",
                              effective.heartbeat_interval / 1ms, effective.session_timeout / 1ms));
}

void reject_group_settings(Context& context, const UserSettings& user) {
  for (const ConsumerGroupSetting& setting : kConsumerGroupSettings)
    if (const std::string name = full_name(setting); user.has(name))
      context.error(user.place(name, {}),
                    in_quotes(name) + " is a setting of the whole group; write it under consumers.NAME.config");
}

void add_group_settings(Scenario& scenario) {
  for (std::size_t i = 0; i < scenario.consumers.size(); ++i) {
    // The members differ only if a pipeline has joined the group with settings of its own.
    ConsumerGroupConfig& group = scenario.consumers[i].prototype.config.group;
    for (const MemberSpec& member : scenario.consumers[i].members) group = member.config.group.over(group);
    if (group == ConsumerGroupConfig{}) continue;
    const GroupId id{static_cast<std::int32_t>(i)};
    scenario.cluster.config.consumer_groups[id] = group;
    for (auto& [broker, config] : scenario.cluster.broker_configs) config.consumer_groups[id] = group;
  }
}

}  // namespace kafkasim::sim
