// Writes a scenario from the imported configuration. Missing parts get examples, so that the scenario runs at once. A
// comment in the scenario names each example.
#include <algorithm>
#include <map>
#include <set>

#include "sim/scenario/import/imported_config.hpp"
#include "sim/scenario/literals/number_parser.hpp"
#include "sim/scenario/schema/option_table.hpp"
#include "sim/scenario/schema/releases.hpp"
#include "sim/scenario/sections/context.hpp"

namespace kafkasim::sim {
namespace {

Node text_node(std::string value) {
  Node node;
  node.kind = Node::Kind::text;
  node.text = std::move(value);
  return node;
}

Node map_node() {
  Node node;
  node.kind = Node::Kind::map;
  return node;
}

void put_field(Node& map, std::string key, Node value) { map.fields.push_back({std::move(key), {}, std::move(value)}); }

Node settings_node(const ImportedSettings& settings) {
  Node config = map_node();
  for (const auto& [name, value] : settings) put_field(config, name, text_node(value));
  return config;
}

void put_config(Node& map, const ImportedSettings& settings) {
  if (!settings.empty()) put_field(map, "config", settings_node(settings));
}

std::string value_in(const ImportedSettings& settings, const std::string& name) {
  const auto found = settings.find(name);
  return found == settings.end() ? "" : found->second;
}

// The settings that a controller reads. The other settings in its file apply only to brokers.
constexpr const char* kControllerSettings[] = {"auto.leader.rebalance.enable",
                                               "broker.session.timeout.ms",
                                               "default.replication.factor",
                                               "leader.imbalance.check.interval.seconds",
                                               "min.insync.replicas",
                                               "num.partitions",
                                               "unclean.leader.election.enable",
                                               "unclean.leader.election.interval.ms"};

// Builds the YAML tree of the scenario.
class ScenarioWriter {
 public:
  explicit ScenarioWriter(ImportedConfig& imported) : imported_{imported} {}

  std::string scenario(const std::string& name) {
    add_missing();
    Node all_topics = topics();
    add_variants();
    Node root = map_node();
    put_field(root, "name", text_node(name));
    if (!imported_.release.name.empty()) put_field(root, "kafka", text_node(imported_.release.name));
    put_field(root, "duration", text_node("30s"));
    put_field(root, "cluster", cluster());
    put_field(root, "topics", std::move(all_topics));
    Node producers = map_node(), consumers = map_node();
    for (const ImportedClient& client : imported_.producers) put_producer(producers, client);
    for (const ImportedClient& client : imported_.consumers) put_consumer(consumers, client);
    put_field(root, "producers", std::move(producers));
    put_field(root, "consumers", std::move(consumers));
    if (!variants_.fields.empty()) put_field(root, "variants", std::move(variants_));
    std::string remarks;
    for (const std::string& line : imported_.remarks) remarks += "# " + line + "\n";
    return remarks + yaml_text(root);
  }

 private:
  void remark(const std::string& text) {
    if (std::find(imported_.remarks.begin(), imported_.remarks.end(), text) == imported_.remarks.end())
      imported_.remarks.push_back(text);
  }

  void add_missing() {
    const auto exists = [&](const std::string& topic) {
      return std::any_of(imported_.topics.begin(), imported_.topics.end(),
                         [&](const auto& other) { return other.name == topic; });
    };
    for (const ImportedClient& client : imported_.producers)
      if (!client.topic.empty() && !exists(client.topic)) imported_.topics.push_back({client.topic, "", "", {}});
    const auto remark_on_example = [&](const char* part) {
      remark(std::string{"The files do not define "} + part + ", so an example was added.");
    };
    if (imported_.topics.empty()) {
      remark_on_example("a topic");
      imported_.topics.push_back({"events", "", "", {}});
    }
    if (imported_.producers.empty()) {
      remark_on_example("a producer");
      imported_.producers.emplace_back();
    }
    if (imported_.consumers.empty()) {
      remark_on_example("a consumer");
      imported_.consumers.emplace_back();
    }
  }

  void add_variants() {
    if (imported_.profiles.empty()) return;
    std::vector<std::string> profiles{imported_.base_profile};
    for (const std::string& profile : imported_.profiles)
      if (profile != imported_.base_profile) profiles.push_back(profile);
    for (const std::string& profile : profiles) {
      variant_of_[profile] = unique_name(profile, "profile", false);
      put_field(variants_, variant_of_[profile], map_node());
    }
  }

  // Returns the number of brokers in the files, or more if the replication settings need more.
  int count_brokers() {
    int described = imported_.pool_brokers;
    if (imported_.pool_brokers == 0)
      for (const ImportedBroker& broker : imported_.brokers) described += broker.count;
    int needed = 1;
    for (const ImportedBroker& broker : imported_.brokers)
      for (const char* name : {"offsets.topic.replication.factor", "default.replication.factor", "min.insync.replicas"})
        needed = std::max(needed, parse_count(value_in(broker.config, name)));
    for (const ImportedTopic& topic : imported_.topics) needed = std::max(needed, parse_count(topic.replicas));
    if (described > 0 && described < needed)
      remark("The files describe " + std::to_string(described) + (described == 1 ? " broker" : " brokers") +
             ", but the replication factor needs " + std::to_string(needed) + ".");
    return std::min(std::max(described, needed), 100);
  }

  // The combined nodes of a scenario are its first brokers, so this also moves them to the front.
  void put_controllers(Node& cluster, int brokers) {
    int combined = imported_.pool_combined;
    for (const ImportedBroker& broker : imported_.brokers) combined += broker.combined ? broker.count : 0;
    const int described = combined + imported_.controllers;
    const bool all_combined = combined > 0 && imported_.controllers == 0;
    const int most = static_cast<int>(find_option("cluster/controllers")->high);
    const int count = std::min({described, most, all_combined ? brokers : most});
    if (count < described)
      remark("The files describe " + std::to_string(described) + " controllers. The scenario has " +
             std::to_string(count) + ".");
    if (combined > 0 && !all_combined)
      remark("The files mix combined nodes and dedicated controllers. In the scenario, all controllers are dedicated.");
    if (count > 1 || (all_combined && brokers > 1) || imported_.release.number < kKraftIsProductionReady)
      put_field(cluster, "controllers", text_node(std::to_string(std::max(count, 1))));
    if (!all_combined) return;
    put_field(cluster, "combined", text_node("true"));
    std::stable_partition(imported_.brokers.begin(), imported_.brokers.end(),
                          [](const ImportedBroker& broker) { return broker.combined; });
  }

  // Settings that all brokers share go to cluster.config, and the others to brokers.config. Topic defaults such as
  // num.partitions can only be set for the whole cluster.
  Node cluster() {
    Node node = map_node(), per_broker = map_node();
    const int count = count_brokers();
    put_field(node, "brokers", text_node(std::to_string(count)));
    if (imported_.release.zookeeper_servers > 0)
      put_field(node, "zookeeper", text_node(std::to_string(imported_.release.zookeeper_servers)));
    else
      put_controllers(node, count);
    ImportedSettings common;
    for (const char* name : kControllerSettings)
      if (const std::string value = value_in(imported_.controller_config, name); !value.empty()) common[name] = value;
    if (!imported_.brokers.empty()) {
      for (const char* name : {"num.partitions", "default.replication.factor", "log.cleanup.policy"})
        use_first_value(name, common);
      for (const auto& setting : imported_.brokers.front().config)
        if (std::all_of(imported_.brokers.begin(), imported_.brokers.end(), [&](const ImportedBroker& broker) {
              return value_in(broker.config, setting.first) == setting.second;
            }))
          common.insert_or_assign(setting.first, setting.second);
    }
    if (!imported_.brokers.empty() || imported_.controllers > 0) {  // a scenario's defaults differ from Kafka's
      common.try_emplace("num.partitions", "1");
      common.try_emplace("default.replication.factor", "1");
    }
    int id = 0;
    for (ImportedBroker& broker : imported_.brokers) {
      std::erase_if(broker.config,
                    [&](const auto& setting) { return value_in(common, setting.first) == setting.second; });
      for (int i = 0; i < broker.count && id < count; ++i) {
        ++id;
        if (!broker.config.empty()) put_field(per_broker, std::to_string(id), settings_node(broker.config));
      }
    }
    put_config(node, common);
    if (!per_broker.fields.empty()) put_field(node, "brokers.config", std::move(per_broker));
    return node;
  }

  void use_first_value(const std::string& name, ImportedSettings& common) {
    std::string first;
    for (ImportedBroker& broker : imported_.brokers) {
      const std::string value = value_in(broker.config, name);
      broker.config.erase(name);
      if (first.empty()) first = value;
      if (!value.empty() && value != first)
        remark("The brokers have different values for " + name + ". The first broker's value is used.");
    }
    if (!first.empty()) common[name] = first;
  }

  Node topics() {
    Node map = map_node();
    for (const ImportedTopic& topic : imported_.topics) {
      if (!topic.name.empty() &&
          std::find(original_topics_.begin(), original_topics_.end(), topic.name) != original_topics_.end())
        continue;
      const std::string name = unique_name(topic.name, "topic", true);
      Node node = map_node();
      if (parse_count(topic.partitions, 10'000) > 0) put_field(node, "partitions", text_node(topic.partitions));
      if (parse_count(topic.replicas) > 0) put_field(node, "replication.factor", text_node(topic.replicas));
      put_config(node, topic.config);
      put_field(map, name, std::move(node));
      original_topics_.push_back(topic.name);
      topics_.push_back(name);
    }
    return map;
  }

  void put_producer(Node& producers, const ImportedClient& client) {
    Node node = map_node();
    const auto topic = std::find(original_topics_.begin(), original_topics_.end(), client.topic);
    const auto index = topic == original_topics_.end() ? 0 : topic - original_topics_.begin();
    put_field(node, "topic", text_node(topics_[static_cast<std::size_t>(index)]));
    put_field(node, "rate", text_node("100/s"));
    put_config(node, client.config);
    const std::string name = unique_name(client.name, "producer", false);
    put_field(producers, name, std::move(node));
    put_profiles("producers." + name, client);
  }

  void put_consumer(Node& consumers, const ImportedClient& client) {
    Node node = map_node(), list;
    list.kind = Node::Kind::list;
    for (const std::string& topic : topics_) list.items.push_back(text_node(topic));
    put_field(node, "topics", std::move(list));
    if (client.instances > 1) put_field(node, "members", text_node(std::to_string(client.instances)));
    const std::string auto_commit = value_in(client.config, "enable.auto.commit");
    const bool manual_commit = auto_commit.starts_with('f') || auto_commit.starts_with('F');
    if (manual_commit && client.commit.empty())
      remark("enable.auto.commit is false, so the application is assumed to commit after each poll.");
    if (manual_commit || !client.commit.empty())
      put_field(node, "commit", text_node(client.commit.empty() ? "sync" : client.commit));
    put_config(node, client.config);
    const std::string name = unique_name(client.name, "consumer", false);
    put_field(consumers, name, std::move(node));
    put_profiles("consumers." + name, client);
  }

  void put_profiles(const std::string& path, const ImportedClient& client) {
    for (const auto& [profile, changes] : client.profiles) {
      Node* const variant = variants_.find(variant_of_[profile]);
      if (variant == nullptr) continue;
      if (!changes.config.empty()) put_field(*variant, path + ".config", settings_node(changes.config));
      if (changes.instances > 0) put_field(*variant, path + ".members", text_node(std::to_string(changes.instances)));
    }
  }

  // Returns a valid, unused name that is as close to `wanted` as possible.
  std::string unique_name(const std::string& wanted, const std::string& fallback, bool is_topic) {
    std::string name;
    for (const char c : wanted.substr(0, 200)) {
      const bool letter = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9');
      if (letter || c == '-' || c == '_' || (is_topic && c == '.'))
        name += c;
      else if (!name.empty() && name.back() != '-')
        name += '-';
    }
    while (name != wanted && name.ends_with('-')) name.pop_back();
    if (name.empty()) name = fallback;
    const auto usable = [&](const std::string& candidate) {
      return name_problem(partitions_, candidate, is_topic).empty() && !taken_.contains(candidate);
    };
    if (!usable(name)) name += "-" + fallback;
    const std::string prefix = name + "_";
    for (int i = 2; !usable(name); ++i) name = prefix + std::to_string(i);
    taken_.insert(name);
    if (is_topic) partitions_[name] = 1;
    if (is_topic && !wanted.empty() && name != wanted)
      remark("The topic " + name + " was renamed, because its real name cannot be used in this scenario.");
    return name;
  }

  ImportedConfig& imported_;
  Node variants_ = map_node();
  std::map<std::string, std::string> variant_of_;      // by profile
  std::vector<std::string> original_topics_, topics_;  // the names of the topics in the files and in the scenario
  std::set<std::string> taken_;
  std::map<std::string, int> partitions_;  // by topic, for name_problem()
};

}  // namespace

std::string write_scenario(ImportedConfig& imported, const std::string& name) {
  return ScenarioWriter{imported}.scenario(name);
}

}  // namespace kafkasim::sim
