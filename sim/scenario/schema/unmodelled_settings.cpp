#include "sim/scenario/schema/unmodelled_settings.hpp"

#include <algorithm>
#include <iterator>

#include "sim/common/util/strings.hpp"
#include "sim/scenario/literals/hints.hpp"

namespace kafkasim::sim {

std::string unmodelled_feature(const KafkaSetting& setting, std::string_view value) {
  // The default of each setting turns its feature off.
  constexpr std::pair<std::string_view, std::string_view> kOptionalFeatures[] = {
      {"buffer.memory.allocation.strategy", "incremental buffer allocation"},
      {"errors.deadletterqueue.topic.name", "the dead-letter queue of a share group (KIP-1191)"},
      {"log.remote.copy.lag.ms", "delayed upload to remote storage (KIP-1241)"},
      {"max.decompressed.message.bytes", "the size limit for decompressed records"},
      {"partitioner.rack.aware", "rack-aware partitioning"},
      {"remote.copy.lag.ms", "delayed upload to remote storage (KIP-1241)"}};
  for (const auto& [name, feature] : kOptionalFeatures) {
    if (name != setting.name) continue;
    const auto number = setting_number(setting, value);
    const std::string text = number ? std::to_string(*number) : lower_case(value);
    if (text != setting.fallback) return std::string{feature} + " is not modelled; remove " + in_quotes(name);
  }
  return {};
}

std::string unmodelled_value(Section section, std::string_view name, std::string_view value) {
  if (section == Section::consumer && name.starts_with("share.")) return "it needs a group with 'share: true'";
  if (const KafkaSetting* setting = find_setting(section, name))
    if (std::string problem = unmodelled_feature(*setting, value); !problem.empty()) return problem;
  BrokerConfig broker;
  TopicConfig topic;
  ProducerConfig producer;
  ConsumerConfig consumer;
  return section == Section::broker     ? apply_setting(broker, name, value)
         : section == Section::topic    ? apply_setting(topic, name, value)
         : section == Section::producer ? apply_setting(producer, name, value)
                                        : apply_setting(consumer, name, value);
}

bool looks_like_setting(Section section, std::string_view name, std::string_view value) {
  const auto is_name_part = [](char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '.' || c == '_' ||
           c == '-';
  };
  if (value.empty() || value.front() == '=' || !std::ranges::all_of(name, is_name_part)) return false;
  return name.contains('.') || was_removed(name) || nearest(name, setting_names(section));
}

bool is_listener_setting(std::string_view name) { return name.starts_with("listener.name."); }

bool is_deployment_setting(std::string_view name) {
  constexpr std::string_view kPrefixes[] = {"ssl.",
                                            "sasl.",
                                            "security.",
                                            "listener",
                                            "advertised.",
                                            "controller.listener",
                                            "inter.broker.",
                                            "log.dirs",
                                            "metadata.log.dir",
                                            "metric",
                                            "kafka.metrics",
                                            "broker.id",
                                            "node.id",
                                            "process.roles",
                                            "controller.quorum.",
                                            "client.id",
                                            "client.dns.lookup",
                                            "bootstrap.",
                                            "metadata.broker.list",
                                            "enable.ssl.",
                                            "enable.sasl.",
                                            "https.",
                                            "log_level",
                                            "log.connection.close",
                                            "debug",
                                            "statistics.interval.ms",
                                            "key.serializer",
                                            "value.serializer",
                                            "key.deserializer",
                                            "value.deserializer",
                                            "authorizer.",
                                            "principal.builder",
                                            "super.users",
                                            "early.start.listeners",
                                            "auto.include.jmx",
                                            "enable.metrics.push",
                                            "delegation.token.",
                                            "interceptor.classes",
                                            "config.providers"};
  return name == "log.dir" ||
         std::ranges::any_of(kPrefixes, [&](std::string_view prefix) { return name.starts_with(prefix); });
}

bool was_removed(std::string_view name) {
  if (name.starts_with("zookeeper.") || name.starts_with("password.encoder.")) return true;
  for (const Section section : {Section::broker, Section::topic})
    if (const KafkaSetting* setting = find_in_any_release(section, name))
      return setting->details.removed <= Release{4, 0};
  return false;
}

}  // namespace kafkasim::sim
