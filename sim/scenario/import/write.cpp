// A scenario from what was found. What nobody said is made up so that it can be run at once, and says so.
#include <algorithm>
#include <map>
#include <set>

#include "sim/scenario/import/foreign.hpp"
#include "sim/scenario/literals/number_text.hpp"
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

void put_field(Node& in, std::string key, Node value) { in.fields.push_back({std::move(key), {}, std::move(value)}); }

Node settings_node(const ForeignSettings& settings) {
  Node config = map_node();
  for (const auto& [name, value] : settings) put_field(config, name, text_node(value));
  return config;
}

void put_config(Node& in, const ForeignSettings& settings) {
  if (!settings.empty()) put_field(in, "config", settings_node(settings));
}

std::string value_in(const ForeignSettings& settings, const std::string& name) {
  const auto found = settings.find(name);
  return found == settings.end() ? "" : found->second;
}

// What a controller reads itself. The rest of its file is for brokers.
constexpr const char* kOfControllers[] = {"auto.leader.rebalance.enable",
                                          "broker.session.timeout.ms",
                                          "default.replication.factor",
                                          "leader.imbalance.check.interval.seconds",
                                          "min.insync.replicas",
                                          "num.partitions",
                                          "unclean.leader.election.enable",
                                          "unclean.leader.election.interval.ms"};

// Turns what was found into the tree of a scenario.
class Writer {
 public:
  explicit Writer(Foreign& found) : found_{found} {}

  std::string scenario(const std::string& name) {
    add_missing();
    Node all_topics = topics();
    add_variants();
    Node root = map_node();
    put_field(root, "name", text_node(name));
    put_field(root, "duration", text_node("30s"));
    put_field(root, "cluster", cluster());
    put_field(root, "topics", std::move(all_topics));
    Node producers = map_node(), consumers = map_node();
    for (const ForeignClient& client : found_.producers) put_producer(producers, client);
    for (const ForeignClient& client : found_.consumers) put_consumer(consumers, client);
    put_field(root, "producers", std::move(producers));
    put_field(root, "consumers", std::move(consumers));
    if (!variants_.fields.empty()) put_field(root, "variants", std::move(variants_));
    std::string remarks;
    for (const std::string& line : found_.remarks) remarks += "# " + line + "\n";
    return remarks + yaml_text(root);
  }

 private:
  void remark(const std::string& text) {
    if (std::find(found_.remarks.begin(), found_.remarks.end(), text) == found_.remarks.end())
      found_.remarks.push_back(text);
  }

  void add_missing() {
    const auto exists = [&](const std::string& topic) {
      return std::any_of(found_.topics.begin(), found_.topics.end(),
                         [&](const auto& one) { return one.name == topic; });
    };
    for (const ForeignClient& client : found_.producers)
      if (!client.topic.empty() && !exists(client.topic)) found_.topics.push_back({client.topic, "", "", {}});
    const auto made_up = [&](const char* what) {
      remark(std::string{"The files do not define "} + what + ", so an example was added.");
    };
    if (found_.topics.empty()) {
      made_up("a topic");
      found_.topics.push_back({"events", "", "", {}});
    }
    if (found_.producers.empty()) {
      made_up("a producer");
      found_.producers.emplace_back();
    }
    if (found_.consumers.empty()) {
      made_up("a consumer");
      found_.consumers.emplace_back();
    }
  }

  void add_variants() {
    if (found_.profiles.empty()) return;
    std::vector<std::string> profiles{found_.base_profile};
    for (const std::string& profile : found_.profiles)
      if (profile != found_.base_profile) profiles.push_back(profile);
    for (const std::string& profile : profiles) {
      variant_of_[profile] = fresh(profile, "profile", false);
      put_field(variants_, variant_of_[profile], map_node());
    }
  }

  // As many as were described, and as replicas need.
  int count_brokers() {
    int described = found_.pooled;
    if (found_.pooled == 0)
      for (const ForeignBroker& broker : found_.brokers) described += broker.count;
    int needed = 1;
    for (const ForeignBroker& broker : found_.brokers)
      for (const char* name : {"offsets.topic.replication.factor", "default.replication.factor", "min.insync.replicas"})
        needed = std::max(needed, count_of(value_in(broker.config, name)));
    for (const ForeignTopic& topic : found_.topics) needed = std::max(needed, count_of(topic.replicas));
    if (described > 0 && described < needed)
      remark("The files describe " + std::to_string(described) + (described == 1 ? " broker" : " brokers") +
             ", but the replication factor needs " + std::to_string(needed) + ".");
    return std::min(std::max(described, needed), 100);
  }

  // What all brokers say is the cluster's, what some say is their own. Numbers of topics are the cluster's alone.
  Node cluster() {
    Node made = map_node(), own = map_node();
    const int count = count_brokers();
    put_field(made, "brokers", text_node(std::to_string(count)));
    ForeignSettings common;
    for (const char* name : kOfControllers)
      if (const std::string value = value_in(found_.controller, name); !value.empty()) common[name] = value;
    if (!found_.brokers.empty()) {
      for (const char* name : {"num.partitions", "default.replication.factor", "log.cleanup.policy"})
        take_first(name, common);
      for (const auto& setting : found_.brokers.front().config)
        if (std::all_of(found_.brokers.begin(), found_.brokers.end(), [&](const ForeignBroker& one) {
              return value_in(one.config, setting.first) == setting.second;
            }))
          common.insert_or_assign(setting.first, setting.second);
    }
    if (!found_.brokers.empty() || found_.controllers > 0) {  // Kafka's defaults, where a scenario has others
      common.try_emplace("num.partitions", "1");
      common.try_emplace("default.replication.factor", "1");
    }
    int id = 0;
    for (ForeignBroker& broker : found_.brokers) {
      std::erase_if(broker.config, [&](const auto& one) { return value_in(common, one.first) == one.second; });
      for (int i = 0; i < broker.count && id < count; ++i) {
        ++id;
        if (!broker.config.empty()) put_field(own, std::to_string(id), settings_node(broker.config));
      }
    }
    put_config(made, common);
    if (!own.fields.empty()) put_field(made, "brokers.config", std::move(own));
    return made;
  }

  void take_first(const std::string& name, ForeignSettings& common) {
    std::string first;
    for (ForeignBroker& broker : found_.brokers) {
      const std::string value = value_in(broker.config, name);
      broker.config.erase(name);
      if (first.empty()) first = value;
      if (!value.empty() && value != first)
        remark("The brokers have different values for " + name + ". The first broker's value is used.");
    }
    if (!first.empty()) common[name] = first;
  }

  Node topics() {
    Node all = map_node();
    for (const ForeignTopic& topic : found_.topics) {
      if (!topic.name.empty() && std::find(read_.begin(), read_.end(), topic.name) != read_.end()) continue;
      const std::string name = fresh(topic.name, "topic", true);
      Node one = map_node();
      if (count_of(topic.partitions, 10'000) > 0) put_field(one, "partitions", text_node(topic.partitions));
      if (count_of(topic.replicas) > 0) put_field(one, "replication.factor", text_node(topic.replicas));
      put_config(one, topic.config);
      put_field(all, name, std::move(one));
      read_.push_back(topic.name);
      topics_.push_back(name);
    }
    return all;
  }

  void put_producer(Node& producers, const ForeignClient& client) {
    Node one = map_node();
    const auto topic = std::find(read_.begin(), read_.end(), client.topic);
    const auto index = topic == read_.end() ? 0 : topic - read_.begin();
    put_field(one, "topic", text_node(topics_[static_cast<std::size_t>(index)]));
    put_field(one, "rate", text_node("100/s"));
    put_config(one, client.config);
    const std::string name = fresh(client.name, "producer", false);
    put_field(producers, name, std::move(one));
    put_profiles("producers." + name, client);
  }

  void put_consumer(Node& consumers, const ForeignClient& client) {
    Node one = map_node(), list;
    list.kind = Node::Kind::list;
    for (const std::string& topic : topics_) list.items.push_back(text_node(topic));
    put_field(one, "topics", std::move(list));
    if (client.instances > 1) put_field(one, "members", text_node(std::to_string(client.instances)));
    const std::string automatic = value_in(client.config, "enable.auto.commit");
    const bool by_hand = automatic.starts_with('f') || automatic.starts_with('F');
    if (by_hand && client.commit.empty())
      remark("enable.auto.commit is false, so the application is assumed to commit after each poll.");
    if (by_hand || !client.commit.empty())
      put_field(one, "commit", text_node(client.commit.empty() ? "sync" : client.commit));
    put_config(one, client.config);
    const std::string name = fresh(client.name, "consumer", false);
    put_field(consumers, name, std::move(one));
    put_profiles("consumers." + name, client);
  }

  void put_profiles(const std::string& path, const ForeignClient& client) {
    for (const auto& [profile, differs] : client.profiles) {
      Node* const variant = variants_.find(variant_of_[profile]);
      if (variant == nullptr) continue;
      if (!differs.config.empty()) put_field(*variant, path + ".config", settings_node(differs.config));
      if (differs.instances > 0) put_field(*variant, path + ".members", text_node(std::to_string(differs.instances)));
    }
  }

  // A name as near to the wish as the language has it; all are different.
  std::string fresh(const std::string& wish, const std::string& otherwise, bool topic) {
    std::string name;
    for (const char c : wish.substr(0, 200)) {
      const bool letter = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9');
      if (letter || c == '-' || c == '_' || (topic && c == '.'))
        name += c;
      else if (!name.empty() && name.back() != '-')
        name += '-';
    }
    while (name != wish && name.ends_with('-')) name.pop_back();
    if (name.empty()) name = otherwise;
    const auto usable = [&](const std::string& one) {
      return name_problem(partitions_, one, topic).empty() && !taken_.contains(one);
    };
    if (!usable(name)) name += "-" + otherwise;
    const std::string beginning = name + "_";
    for (int i = 2; !usable(name); ++i) name = beginning + std::to_string(i);
    taken_.insert(name);
    if (topic) partitions_[name] = 1;
    if (topic && !wish.empty() && name != wish)
      remark("The topic " + name + " was renamed, because its real name cannot be used in this scenario.");
    return name;
  }

  Foreign& found_;
  Node variants_ = map_node();
  std::map<std::string, std::string> variant_of_;  // by profile
  std::vector<std::string> read_, topics_;         // names of topics as they were and as they are
  std::set<std::string> taken_;
  std::map<std::string, int> partitions_;  // of topics
};

}  // namespace

std::string scenario_of(Foreign& found, const std::string& name) { return Writer{found}.scenario(name); }

}  // namespace kafkasim::sim
