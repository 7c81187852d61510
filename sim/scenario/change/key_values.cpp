#include "sim/scenario/change/key_values.hpp"

#include <algorithm>
#include <array>

#include "core/base/lookup.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/scenario/model/admin_verbs.hpp"
#include "sim/scenario/model/client_names.hpp"
#include "sim/scenario/schema/kafka_settings.hpp"
#include "sim/scenario/schema/librdkafka_settings.hpp"
#include "sim/scenario/schema/share_settings.hpp"

namespace kafkasim::sim {
namespace {

using KeyValue = std::optional<std::string>;

// Reads the value of one row of the option table from the part of the scenario that has it.
template <class Part>
struct ValueReader {
  std::string_view option;
  KeyValue (*read)(const Part&);
};

KeyValue boolean_value(bool value) { return value ? "true" : "false"; }

KeyValue value_if(bool is_known, std::string value) { return is_known ? KeyValue{std::move(value)} : std::nullopt; }

// A key with a unit has the unit in which the table of fixes writes it.
constexpr ValueReader<ClusterSpec> kClusterValues[] = {
    {"cluster/controllers", [](const ClusterSpec& c) -> KeyValue { return std::to_string(c.controllers); }},
    {"cluster/zookeeper", [](const ClusterSpec& c) -> KeyValue { return std::to_string(c.zookeeper); }},
    {"cluster/network/clients",
     [](const ClusterSpec& c) -> KeyValue { return std::to_string(c.network.clients / 1us) + "us"; }},
    {"cluster/network/bandwidth",
     [](const ClusterSpec& c) -> KeyValue {
       return std::to_string(c.network.bandwidth_bits / 1'000'000'000) + "Gbit/s";
     }},
    {"cluster/host/page.cache",
     [](const ClusterSpec& c) -> KeyValue { return std::to_string(c.host.page_cache_bytes >> 30) + "GiB"; }},
    {"cluster/host/zero.copy", [](const ClusterSpec& c) { return boolean_value(c.host.zero_copy); }},
    {"cluster/disk/access",
     [](const ClusterSpec& c) -> KeyValue { return c.disk.random_access ? "random" : "sequential"; }},
    {"cluster/disk/writeback",
     [](const ClusterSpec& c) {
       return value_if(c.disk.writeback % 1s == Duration{}, std::to_string(c.disk.writeback / 1s) + "s");
     }},
    {"cluster/disk/fsync",
     [](const ClusterSpec& c) {
       return value_if(c.disk.fsync == DiskSpec{}.fsync, std::to_string(Duration{c.disk.fsync.first} / 1ms) + "ms");
     }},
};

constexpr ValueReader<TopicSpec> kTopicValues[] = {
    {"topics/*/assignment", [](const TopicSpec& t) -> KeyValue { return assignment_text(t.assignment); }},
    {"topics/*/partitions",
     [](const TopicSpec& t) { return value_if(t.assignment.empty(), std::to_string(t.partitions)); }},
    {"topics/*/replication.factor",
     [](const TopicSpec& t) { return value_if(t.assignment.empty(), std::to_string(t.replication_factor)); }},
};

constexpr ValueReader<ProducerSpec> kProducerValues[] = {
    {"producers/*/on.queue.full",
     [](const ProducerSpec& p) -> KeyValue { return p.config.librdkafka.waits_for_space ? "wait" : "fail"; }},
};

constexpr std::array kCommitWords = {"auto", "sync", "async", "sync.record", "before", "none"};

constexpr ValueReader<GroupSpec> kGroupValues[] = {
    {"consumers/*/members", [](const GroupSpec& g) -> KeyValue { return std::to_string(g.members.size()); }},
    {"consumers/*/commit",
     [](const GroupSpec& g) -> KeyValue { return kCommitWords.at(static_cast<std::size_t>(g.prototype.commit)); }},
    {"consumers/*/poll.every",
     [](const GroupSpec& g) { return value_if(g.prototype.poll_every == Duration{}, "0ms"); }},
    {"consumers/*/heartbeats",
     [](const GroupSpec& g) -> KeyValue {
       return g.prototype.config.heartbeats_between_records ? "between_records" : "background";
     }},
    {"consumers/*/static", [](const GroupSpec& g) { return boolean_value(g.prototype.is_static); }},
    {"consumers/*/consume",
     [](const GroupSpec& g) -> KeyValue { return std::to_string(g.prototype.config.max_poll_records); }},
};

constexpr ValueReader<QueueGroupSpec> kReceiverValues[] = {
    {"consumers/*/confirm",
     [](const QueueGroupSpec& g) -> KeyValue { return g.confirms_together ? "together" : "each"; }},
};

constexpr std::array kDeliveryWords = {"at_least_once", "at_most_once", "transactional"};

constexpr ValueReader<PipelineSpec> kPipelineValues[] = {
    {"pipelines/*/delivery",
     [](const PipelineSpec& p) -> KeyValue { return kDeliveryWords.at(static_cast<std::size_t>(p.mode)); }},
};

template <class Part, std::size_t kCount>
KeyValue read_option(const ValueReader<Part> (&readers)[kCount], const KeyPath& path, const Part& part) {
  const Option* option = path.option();
  for (const ValueReader<Part>& reader : readers)
    if (option != nullptr && reader.option == option->path) return reader.read(part);
  return std::nullopt;
}

KeyValue value_among(const SettingValues& values, std::string_view name) {
  for (const auto& [setting, value] : values)
    if (setting == name && !value.empty()) return value;
  return std::nullopt;
}

template <class Spec>
const Spec* spec_named(const std::vector<Spec>& specs, const std::string& name) {
  return find_element(specs, [&](const Spec& spec) { return spec.name == name; });
}

// The first instance of the producer.
const ProducerSpec* producer_named(const Scenario& scenario, const std::string& name) {
  return find_element(scenario.producers, [&](const ProducerSpec& spec) {
    return spec.name == name || without_instance(spec.name) == name;
  });
}

KeyValue member_setting(const MemberSpec& member, const std::string& name, const Scenario& scenario) {
  return value_among(member_setting_values(member, scenario.cluster.config.share), name);
}

// A group setting such as consumer.session.timeout.ms defaults to the broker's setting with the prefix "group.".
KeyValue group_setting(const GroupSpec& group, const std::string& name, const Scenario& scenario) {
  KeyValue own = member_setting(group.prototype, name, scenario);
  if (own || !name.starts_with("consumer.")) return own;
  return value_among(setting_values(scenario.cluster.config), "group." + name);
}

// An entry changes the settings of a topic under its key `set`, and those of a client under `config`.
KeyValue entry_setting(const Entry& entry, const KeyPath& path) {
  constexpr std::string_view kSet = "set";
  if (const auto* change = entry.get_if<verbs::AlterConfig>(); change != nullptr && path.is_below(kSet))
    return value_among(setting_values(change->topic.config), path.key().substr(kSet.size() + 1));
  for (const SettingText& setting : entry.action().new_settings())
    if (path.is_own_setting() && setting.name == path.setting()) return setting.text;
  return std::nullopt;
}

// For the owners that have both a `config` and other keys.
template <class Spec, std::size_t kCount>
KeyValue setting_or_option(const ValueReader<Spec> (&readers)[kCount], const KeyPath& path, const Spec* spec) {
  if (spec == nullptr) return std::nullopt;
  return path.is_own_setting() ? value_among(setting_values(spec->config), path.setting())
                               : read_option(readers, path, *spec);
}

KeyValue value_of_consumers(const KeyPath& path, const Scenario& scenario) {
  if (const GroupSpec* group = spec_named(scenario.consumers, path.owner().name))
    return path.is_own_setting() ? group_setting(*group, path.setting(), scenario)
                                 : read_option(kGroupValues, path, *group);
  const QueueGroupSpec* receivers = spec_named(scenario.receivers, path.owner().name);
  return receivers == nullptr ? std::nullopt : read_option(kReceiverValues, path, *receivers);
}

}  // namespace

std::optional<std::string> current_value(const KeyPath& path, const Scenario& scenario) {
  const std::string& name = path.owner().name;
  switch (path.owner().kind) {
    case KeyOwner::Kind::cluster:
      return setting_or_option(kClusterValues, path, &scenario.cluster);
    case KeyOwner::Kind::topic:
      return setting_or_option(kTopicValues, path, spec_named(scenario.topics, name));
    case KeyOwner::Kind::producer:
      return setting_or_option(kProducerValues, path, producer_named(scenario, name));
    case KeyOwner::Kind::group:
      return value_of_consumers(path, scenario);
    case KeyOwner::Kind::pipeline:
      for (const GroupSpec& group : scenario.consumers)
        if (group.prototype.pipeline.name == name) return read_option(kPipelineValues, path, group.prototype.pipeline);
      return std::nullopt;
    case KeyOwner::Kind::entry:
      for (const Entry& entry : scenario.timeline)
        if (entry.id == name) return entry_setting(entry, path);
      return std::nullopt;
    case KeyOwner::Kind::registry:
      return value_if(path.key() == "compatibility", scenario.registry.compatibility);
    case KeyOwner::Kind::scenario:
    case KeyOwner::Kind::mirror:
    case KeyOwner::Kind::queue:
      break;
  }
  return std::nullopt;
}

bool is_overridden_by_member(const KeyPath& path, const Scenario& scenario) {
  if (path.owner().kind != KeyOwner::Kind::group || !path.is_own_setting()) return false;
  const GroupSpec* group = spec_named(scenario.consumers, path.owner().name);
  if (group == nullptr) return false;
  const KeyValue common = member_setting(group->prototype, path.setting(), scenario);
  return std::ranges::any_of(group->members, [&](const MemberSpec& member) {
    return member_setting(member, path.setting(), scenario) != common;
  });
}

const ClientConfig* client_at(const KeyPath& path, const Scenario& scenario) {
  if (!path.is_own_setting()) return nullptr;
  if (path.owner().kind == KeyOwner::Kind::producer)
    if (const ProducerSpec* producer = producer_named(scenario, path.owner().name)) return &producer->config.client;
  if (path.owner().kind == KeyOwner::Kind::group)
    if (const GroupSpec* group = spec_named(scenario.consumers, path.owner().name))
      return &group->prototype.config.client;
  return nullptr;
}

Section section_at(const KeyPath& path, const Scenario& scenario) {
  const ClientConfig* client = client_at(path, scenario);
  return client == nullptr ? path.section() : section_of(path.section(), client->kind);
}

std::string assignment_text(const std::vector<std::vector<int>>& partitions) {
  std::vector<std::string> lists;
  lists.reserve(partitions.size());
  for (const std::vector<int>& replicas : partitions) lists.push_back("[" + joined(replicas, ", ") + "]");
  return "[" + joined(lists, ", ") + "]";
}

}  // namespace kafkasim::sim
