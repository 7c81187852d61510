#include "sim/advice/fixes/effective_settings.hpp"

#include <algorithm>
#include <array>

#include "sim/common/util/strings.hpp"
#include "sim/record/result/symptom_kind.hpp"
#include "sim/scenario/model/admin_verbs.hpp"
#include "sim/scenario/model/client_names.hpp"
#include "sim/scenario/schema/kafka_settings.hpp"
#include "sim/scenario/schema/librdkafka_settings.hpp"
#include "sim/scenario/schema/share_settings.hpp"

namespace kafkasim::sim {
namespace {

std::string setting_value(const SettingValues& values, std::string_view name) {
  const auto found = std::ranges::find_if(values, [&](const auto& setting) { return setting.first == name; });
  return found == values.end() ? "" : found->second;
}

// A group setting such as consumer.session.timeout.ms defaults to the broker's setting with the prefix "group.".
std::string group_value(const GroupSpec& group, std::string_view name, const Scenario& scenario) {
  const std::string own = setting_value(member_setting_values(group.prototype, scenario.cluster.config.share), name);
  if (!own.empty() || !name.starts_with("consumer.")) return own;
  return setting_value(setting_values(scenario.cluster.config), "group." + std::string{name});
}

// The value that a timeline entry gives to a setting. The path is like "timeline.harden.set.min.insync.replicas" or
// "timeline.deploy.config.acks".
std::string entry_value(const Entry& entry, std::string_view path) {
  const auto below = [&](std::string_view word) {
    const std::string prefix = "timeline." + entry.id + "." + std::string{word} + ".";
    return path.starts_with(prefix) ? path.substr(prefix.size()) : std::string_view{};
  };
  const auto* change = entry.get_if<verbs::AlterConfig>();
  if (const std::string_view name = below("set"); change != nullptr && !name.empty())
    return setting_value(setting_values(change->topic.config), name);
  for (const SettingText& setting : entry.action().new_settings())
    if (setting.name == below("config")) return setting.text;
  return "";
}

// The value of a Kafka setting such as "topics.orders.config.retention.ms". It is empty for any other path.
std::string value_of_setting(std::string_view path, const Scenario& scenario) {
  const std::optional<SettingPath> parts = setting_path(path);
  if (!parts) return "";
  if (parts->owner == "cluster") return setting_value(setting_values(scenario.cluster.config), parts->setting);
  for (const TopicSpec& topic : scenario.topics)
    if (parts->top == "topics" && topic.name == parts->name)
      return setting_value(setting_values(topic.config), parts->setting);
  for (const ProducerSpec& producer : scenario.producers)
    if (parts->top == "producers" && matches_client(producer.name, parts->name))
      return setting_value(setting_values(producer.config), parts->setting);
  for (const GroupSpec& group : scenario.consumers)
    if (parts->top == "consumers" && group.name == parts->name) return group_value(group, parts->setting, scenario);
  return "";
}

// The values of the machines and the network, in the units that the fix table uses. It is empty for any other path.
std::string hardware_value(std::string_view path, const ClusterSpec& cluster) {
  if (path == "cluster.controllers") return std::to_string(cluster.controllers);
  if (path == "cluster.zookeeper") return std::to_string(cluster.zookeeper);
  if (path == "cluster.network.clients") return std::to_string(cluster.network.clients / 1us) + "us";
  if (path == "cluster.network.bandwidth")
    return std::to_string(cluster.network.bandwidth_bits / 1'000'000'000) + "Gbit/s";
  if (path == "cluster.host.page.cache") return std::to_string(cluster.host.page_cache_bytes >> 30) + "GiB";
  if (path == "cluster.host.zero.copy") return cluster.host.zero_copy ? "true" : "false";
  if (path == "cluster.disk.access") return cluster.disk.random_access ? "random" : "sequential";
  if (path == "cluster.disk.writeback" && cluster.disk.writeback % 1s == Duration{})
    return std::to_string(cluster.disk.writeback / 1s) + "s";
  if (path == "cluster.disk.fsync" && cluster.disk.fsync == DiskSpec{}.fsync)
    return std::to_string(Duration{cluster.disk.fsync.first} / 1ms) + "ms";
  return "";
}

}  // namespace

std::string assignment_text(const std::vector<std::vector<int>>& partitions) {
  std::vector<std::string> lists;
  for (const std::vector<int>& replicas : partitions) lists.push_back("[" + joined(replicas, ", ") + "]");
  return "[" + joined(lists, ", ") + "]";
}

std::optional<SettingPath> changed_setting(std::string_view set) {
  const std::size_t sign = set.find_first_of(kRelations);
  return sign == std::string_view::npos ? std::nullopt : setting_path(set.substr(0, sign));
}

bool follow_timeline(std::string& set, const Scenario& scenario) {
  const std::optional<SettingPath> path = changed_setting(set);
  if (!path) return true;
  const std::string owner{path->owner}, name{path->setting};
  const Entry* latest = nullptr;
  for (const Entry& entry : scenario.timeline) {
    const auto* change = entry.get_if<verbs::AlterConfig>();
    const std::span<const SettingText> settings = entry.action().new_settings();
    const bool topic = change != nullptr &&
                       (owner == "topics." + change->topic.name || owner == "consumers." + change->group) &&
                       std::ranges::contains(change->settings, name);
    const bool client =
        std::ranges::any_of(entry.targets,
                            [&](const Target& target) {
                              return owner == "producers." + target.name || owner == "consumers." + target.name;
                            }) &&
        std::ranges::any_of(settings, [&](const SettingText& setting) { return setting.name == name; });
    if (topic || client) latest = &entry;
  }
  if (latest == nullptr) return true;
  if (latest->id.empty()) return false;
  set = "timeline." + latest->id + (latest->is<verbs::AlterConfig>() ? ".set." : ".config.") + name +
        set.substr(set.find_first_of(kRelations));
  return true;
}

bool is_overridden_by_member(std::string_view set, const Scenario& changed) {
  const std::string_view path = set.substr(0, set.find('='));
  for (const GroupSpec& group : changed.consumers) {
    const std::string prefix = "consumers." + group.name + ".config.";
    if (!path.starts_with(prefix)) continue;
    const auto value_of = [&](const MemberSpec& member) {
      return setting_value(member_setting_values(member, changed.cluster.config.share), path.substr(prefix.size()));
    };
    for (const MemberSpec& member : group.members)
      if (value_of(member) != value_of(group.prototype)) return true;
  }
  return false;
}

// Empty unless the path is one of these keys of a consumer group.
static std::string group_value(std::string_view path, const Scenario& scenario) {
  constexpr std::array<std::string_view, 6> kCommits = {"auto", "sync", "async", "sync.record", "before", "none"};
  for (const GroupSpec& group : scenario.consumers) {
    const std::string prefix = "consumers." + group.name + ".";
    if (path == prefix + "members") return std::to_string(group.members.size());
    if (path == prefix + "commit") return std::string{kCommits.at(static_cast<std::size_t>(group.prototype.commit))};
    if (path == prefix + "poll.every" && group.prototype.poll_every == Duration{}) return "0ms";
    if (path == prefix + "heartbeats")
      return group.prototype.config.heartbeats_between_records ? "between_records" : "background";
    if (path == prefix + "static") return group.prototype.is_static ? "true" : "false";
  }
  return "";
}

std::string effective_value(std::string_view path, const Scenario& scenario) {
  if (std::string value = group_value(path, scenario); !value.empty()) return value;
  for (const QueueGroupSpec& group : scenario.receivers)
    if (path == "consumers." + group.name + ".confirm") return group.confirms_together ? "together" : "each";
  for (const GroupSpec& group : scenario.consumers) {
    constexpr std::array<std::string_view, 3> kModes = {"at_least_once", "at_most_once", "transactional"};
    const PipelineSpec& pipeline = group.prototype.pipeline;
    if (pipeline.on() && path == "pipelines." + pipeline.name + ".delivery")
      return std::string{kModes.at(static_cast<std::size_t>(pipeline.mode))};
  }
  for (const TopicSpec& topic : scenario.topics) {
    const std::string prefix = "topics." + topic.name + ".";
    if (path == prefix + "assignment") return assignment_text(topic.assignment);
    if (path == prefix + "partitions" && topic.assignment.empty()) return std::to_string(topic.partitions);
    if (path == prefix + "replication.factor" && topic.assignment.empty())
      return std::to_string(topic.replication_factor);
  }
  if (std::string value = hardware_value(path, scenario.cluster); !value.empty()) return value;
  for (const Entry& entry : scenario.timeline)
    if (!entry.id.empty() && path.starts_with("timeline." + entry.id + ".")) return entry_value(entry, path);
  for (const ProducerSpec& producer : scenario.producers)
    if (path == "producers." + without_instance(producer.name) + ".on.queue.full")
      return producer.config.librdkafka.waits_for_space ? "wait" : "fail";
  for (const GroupSpec& group : scenario.consumers)
    if (path == "consumers." + group.name + ".consume") return std::to_string(group.prototype.config.max_poll_records);
  if (path == "registry.compatibility") return scenario.registry.compatibility;
  return value_of_setting(path, scenario);
}

const ClientConfig* client_at(const SettingPath& path, const Scenario& scenario) {
  for (const ProducerSpec& producer : scenario.producers)
    if (path.top == "producers" && matches_client(producer.name, path.name)) return &producer.config.client;
  for (const GroupSpec& group : scenario.consumers)
    if (path.top == "consumers" && group.name == path.name) return &group.prototype.config.client;
  return nullptr;
}

Section section_at(const SettingPath& path, const Scenario& scenario) {
  const ClientConfig* client = client_at(path, scenario);
  return client == nullptr ? path.section : section_of(path.section, client->kind);
}

}  // namespace kafkasim::sim
