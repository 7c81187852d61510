// Writes a scenario from the imported configuration. Its comments state the assumptions.
#include <algorithm>
#include <map>
#include <ranges>
#include <set>

#include <fmt/format.h>

#include "sim/common/text/number_format.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/import/cluster_plan.hpp"
#include "sim/import/guesses.hpp"
#include "sim/import/import.hpp"
#include "sim/import/imported_users.hpp"
#include "sim/import/missing_parts.hpp"
#include "sim/scenario/schema/releases.hpp"
#include "sim/scenario/sections/context.hpp"

namespace kafkasim::sim {
namespace {

void put_field(Node& map, std::string key, Node value) { map.fields.push_back({std::move(key), {}, std::move(value)}); }

Node settings_node(const ImportedSettings& settings) {
  Node config = map_node();
  for (const auto& [name, value] : settings) put_field(config, name, scalar_node(value));
  return config;
}

void put_config(Node& map, const ImportedSettings& settings) {
  if (!settings.empty()) put_field(map, "config", settings_node(settings));
}

Node list_node(const std::vector<std::string>& texts) {
  Node list;
  list.kind = Node::Kind::list;
  for (const std::string& text : texts) list.items.push_back(scalar_node(text));
  return list;
}

// Sets a key, or replaces its value. "a/b" is the key b in the map a.
void set_key(Node& map, const std::string& path, Node value) {
  const std::size_t slash = path.find('/');
  const std::string key = path.substr(0, slash);
  if (map.find(key) == nullptr) put_field(map, key, map_node());
  if (slash == std::string::npos)
    *map.find(key) = std::move(value);
  else
    set_key(*map.find(key), path.substr(slash + 1), std::move(value));
}

// unique_name() replaces characters that are not allowed, and appends a suffix to a name that is in use.
const char* why_renamed(const std::string& wanted, const std::string& name) {
  return name.starts_with(wanted)
             ? "In the scenario, its real name is reserved or names another client, topic or partition."
             : "A scenario does not allow the characters or the length of its real name.";
}

constexpr const char* kExampleTransaction = "100ms";  // a count could outlast transaction.timeout.ms
constexpr const char* kExampleProcessing = "1ms";
constexpr const char* kExampleKeys = "uniform(1000)";
constexpr std::size_t kMostAssumedTopics = 100;  // of one group

// Builds the YAML tree of the scenario.
class ScenarioWriter {
 public:
  explicit ScenarioWriter(ImportedConfig& imported) : imported_{imported}, plan_{plan_cluster(imported)} {}

  std::string scenario(const std::string& name) {
    complete_topics_and_clients(imported_, plan_);
    Node all_topics = topics();
    add_variants();
    Node root = map_node();
    put_field(root, "name", scalar_node(name.empty() ? "imported" : printable_line(name)));
    if (!imported_.release.name.empty()) put_field(root, "kafka", scalar_node(imported_.release.name));
    if (imported_.release.is_assumed) guesses_.push_back({{"kafka"}, "the release of your brokers"});
    put_field(root, "start", scalar_node("warm"));
    put_field(root, "duration", scalar_node("30s"));
    put_field(root, "cluster", cluster());
    put_field(root, "topics", std::move(all_topics));
    Node producers = map_node(), consumers = map_node(), pipelines = map_node(), timeline = list_node({});
    // The groups get their names first, because the name of a group is its group.id.
    for (const ImportedClient& client : imported_.consumers)
      if (client.is_pipeline())
        put_pipeline(pipelines, client);
      else
        put_consumer(consumers, client);
    for (const ImportedClient& client : imported_.producers) put_producer(producers, client);
    put_example_load(producers);
    for (Field& producer : producers.fields)
      producer.value.find("rate")->text = example_rate(producer_instances_, imported_.users);
    state_load();
    put_field(root, "producers", std::move(producers));
    if (!pipelines.fields.empty()) put_field(root, "pipelines", std::move(pipelines));
    if (!consumers.fields.empty()) put_field(root, "consumers", std::move(consumers));
    for (const auto& entry : user_entries(needed_, imported_)) {
      timeline.items.push_back(map_node());
      for (const auto& [key, value] : entry) put_field(timeline.items.back(), key, scalar_node(value));
    }
    if (!timeline.items.empty()) put_field(root, "timeline", std::move(timeline));
    if (!variants_.fields.empty()) put_field(root, "variants", std::move(variants_));
    fit_into_file(root, imported_);
    const std::string text = with_marked_guesses(repaired_scenario(yaml_text(root), imported_), guesses_);
    std::string remarks;
    for (const std::string& sentence : imported_.remarks)
      for (const std::string& line : wrap(printable_line(sentence), 118)) remarks += "# " + line + "\n";
    return remarks + text;
  }

 private:
  void remark(const std::string& text) { imported_.remark(text); }
  int brokers() const { return static_cast<int>(plan_.brokers.size()); }

  bool is_used(const std::string& topic, std::string_view operation) const {
    return used_topics_.contains({topic, std::string{operation}});
  }

  // Without records, no fault of a consumer has an effect, so each subscription needs a topic with a producer. So does
  // each topic that a client names or that the import has added, because a review cannot test a topic without records.
  void put_example_load(Node& producers) {
    ImportedClient load;
    load.name = "example-load";
    load.config = safe_producer_settings(imported_.release.number);
    load.is_example = true;
    const auto is_fed = [&](const std::string& topic) {
      return is_used(scenario_name_of(topic), "write") || std::ranges::contains(load.topics, topic);
    };
    for (const ImportedTopic& topic : imported_.topics) {
      const auto names_it = [&](const ImportedClient& client) {
        return !client.is_example && std::ranges::contains(client.topics, topic.name);
      };
      const bool needs_records = topic.is_assumed ? is_used(scenario_name_of(topic.name), "read")
                                                  : std::ranges::any_of(imported_.consumers, names_it);
      if (needs_records && !is_system_topic(topic.name) && !is_fed(topic.name)) load.topics.push_back(topic.name);
    }
    for (const std::vector<std::string>& topics : subscriptions_) {
      const auto first = std::ranges::find_if_not(topics, is_system_topic);
      if (first != topics.end() && std::ranges::none_of(topics, is_fed)) load.topics.push_back(*first);
    }
    if (load.topics.empty()) return;
    remark("No producer writes to a topic of a group, so the producer example-load was added.");
    put_producer(producers, load);
    for (const char* key : {"topic", "topics"})
      guesses_.push_back({{"producers", producers.fields.back().key, key}, "the topics that get records"});
  }

  void state_load() {
    std::vector<std::string> idle;
    for (const std::string& topic : topics_)
      if (is_used(topic, "read") && !is_used(topic, "write")) idle.push_back(topic);
    if (!idle.empty()) remark("Consumers get no records from topics without a producer: " + joined(idle, ", ") + ".");
    remark("The duration is an example, and the network has the simulator's defaults.");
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

  Node cluster() {
    Node node = map_node(), per_broker = map_node();
    put_field(node, "brokers", scalar_node(std::to_string(brokers())));
    if (plan_.has_assumed_brokers) guesses_.push_back({{"cluster", "brokers"}, "the number of your brokers"});
    if (imported_.nodes.empty()) guesses_.push_back({{"cluster", "zookeeper"}, "the number of your ZooKeeper servers"});
    if (imported_.release.zookeeper_servers > 0)
      put_field(node, "zookeeper", scalar_node(std::to_string(imported_.release.zookeeper_servers)));
    else if (plan_.controllers > 1 || (plan_.combined && brokers() > 1) ||
             imported_.release.number < kKraftIsProductionReady)
      put_field(node, "controllers", scalar_node(std::to_string(plan_.controllers)));
    if (plan_.combined) put_field(node, "combined", scalar_node("true"));
    std::vector<std::string> racks;
    int id = 0;
    for (const PlannedBroker& broker : plan_.brokers) {
      ++id;
      if (!broker.rack.empty()) racks.push_back(broker.rack);
      if (!broker.config.empty()) put_field(per_broker, std::to_string(id), settings_node(broker.config));
    }
    if (!racks.empty()) put_field(node, "racks", list_node(racks));
    if (plan_.has_assumed_controllers) guess_controllers(node, {racks.begin(), racks.end()});
    if (plan_.log_dirs > 1) set_key(node, "disk/dirs", scalar_node(std::to_string(plan_.log_dirs)));
    if (!plan_.disk_capacity.empty()) set_key(node, "disk/capacity", scalar_node(plan_.disk_capacity));
    put_config(node, plan_.config);
    if (!per_broker.fields.empty()) put_field(node, "brokers.config", std::move(per_broker));
    return node;
  }

  // One of two zones would have the majority of the guessed quorum, so the third controller gets a site of its own.
  void guess_controllers(Node& cluster, const std::set<std::string>& zones) {
    guesses_.push_back({{"cluster", "controllers"}, "the number of your controllers"});
    if (zones.size() != 2) return;
    std::vector<std::string> racks{std::from_range, zones};
    racks.push_back(zones.contains("third-site") ? *zones.rbegin() + "-2" : "third-site");
    put_field(cluster, "controllers.rack", list_node(racks));
    guesses_.push_back({{"cluster", "controllers.rack"}, "the zones of your controllers"});
    remark("The brokers are in two zones. The cluster survives the loss of either only with a controller at a third "
           "site, which is assumed.");
  }

  // Returns the assignment with the broker ids of the scenario. It is empty if an id is unknown.
  Node assignment_of(const ImportedTopic& topic) {
    Node assignment = list_node({});
    for (const std::vector<int>& replicas : topic.assignment) {
      std::vector<std::string> ids;
      for (const int real_id : replicas)
        for (std::size_t i = 0; i < plan_.brokers.size(); ++i)
          if (plan_.brokers[i].real_id == std::to_string(real_id)) ids.push_back(std::to_string(i + 1));
      if (ids.size() != replicas.size()) {
        imported_.omit("topic " + topic.name, "its replica assignment names brokers that the files do not identify");
        return {};
      }
      assignment.items.push_back(list_node(ids));
    }
    return assignment;
  }

  Node topics() {
    Node map = map_node();
    std::set<std::string> defined;
    for (const ImportedTopic& topic : imported_.topics) {
      imported_.place = topic.place;
      if (!defined.insert(topic.name).second) {
        imported_.omit("topic " + topic.name, "it is defined twice; the first definition is used");
        continue;
      }
      const std::string name = unique_name(topic.name, "topic", true);
      Node node = map_node();
      if (Node assignment = assignment_of(topic); !assignment.items.empty()) {
        put_field(node, "assignment", std::move(assignment));
      } else {
        if (const int count = parse_count(topic.partitions, 10'000); count > 0)
          put_field(node, "partitions", scalar_node(std::to_string(count)));
        if (const int count = parse_count(topic.replicas); count > 0)
          put_field(node, "replication.factor", scalar_node(std::to_string(count)));
      }
      // The brokers' files would give Kafka's default. Without them, the topic gets that of the simulator.
      if (node.find("assignment") == nullptr && node.find("replication.factor") == nullptr &&
          !plan_.config.contains("default.replication.factor"))
        guesses_.push_back({{"topics", name}, "add its replication.factor"});
      put_config(node, topic.config);
      put_field(map, name, std::move(node));
      if (topic.is_assumed) guesses_.push_back({{"topics", name}, "its partitions, replication.factor and config"});
      if (topic.may_have_more_partitions) guesses_.push_back({{"topics", name, "partitions"}, "it may have more"});
      original_topics_.push_back(topic.name);
      topics_.push_back(name);
      if (topic.is_dedicated) dedicated_.insert(name);
      const std::string policy = topic.config.contains("cleanup.policy") ? topic.config.at("cleanup.policy")
                                                                         : value_in(plan_.config, "log.cleanup.policy");
      if (policy.contains("compact")) compacted_.insert(name);
    }
    return map;
  }

  // Returns the original names of the topics for a client whose files name none.
  std::vector<std::string> guess_topics(const ImportedClient& client, const std::string& operation) {
    if (!client.own_topic.empty()) {
      remark("A consumer with isolation.level=read_uncommitted would read the aborted records of a transactional "
             "producer. The files do not say that they share a topic, so the topic " +
             client.own_topic + " is an example that separates them.");
      return {client.own_topic};
    }
    // complete_topics_and_clients() ensures that there is such a topic.
    std::vector<std::string> shared;
    for (std::size_t i = 0; i < topics_.size(); ++i)
      if (!is_system_topic(original_topics_[i]) && !dedicated_.contains(topics_[i]))
        shared.push_back(original_topics_[i]);
    const bool uses_one = operation == "write" || client.is_pipeline() || topics_.size() > kMostAssumedTopics;
    // A topic that is not compacted needs no assumption about keys.
    const auto plain = std::ranges::find_if(
        shared, [&](const std::string& topic) { return !compacted_.contains(scenario_name_of(topic)); });
    if (uses_one) shared = {plain == shared.end() ? shared.at(0) : *plain};
    if (topics_.size() == dedicated_.size() + 1) return shared;
    const bool has_internal = std::ranges::any_of(original_topics_, is_system_topic);
    const std::string subscription = has_internal ? "all topics that are not internal" : "all topics";
    remark((operation == "write" ? "A producer without a known topic is assumed to write to "
                                 : "A group without known topics is assumed to subscribe to ") +
           (uses_one ? scenario_name_of(shared.front()) : subscription) + ".");
    return shared;
  }

  // Returns the scenario's names of the topics that a client uses, and records that it needs a permission for them.
  std::vector<std::string> use_topics(const ImportedClient& client, const std::string& operation) {
    const std::vector<std::string> wanted = client.topics.empty() ? guess_topics(client, operation) : client.topics;
    std::vector<std::string> names;
    for (std::size_t i = 0; i < topics_.size(); ++i) {
      if (!std::ranges::contains(wanted, original_topics_[i])) continue;
      names.push_back(topics_[i]);
      used_topics_.emplace(topics_[i], operation);
      needed_.push_back({client.principal, operation, "topic", original_topics_[i], topics_[i]});
    }
    return names;
  }

  static void put_client_keys(Node& node, const ImportedClient& client, const ImportedSettings& config) {
    if (client.librdkafka) put_field(node, "client", scalar_node("librdkafka"));
    if (!client.principal.empty()) put_field(node, "principal", scalar_node(client.principal));
    for (const auto& [key, value] : client.keys) set_key(node, key, scalar_node(value));
    put_config(node, config);
  }

  bool is_transactional(const ImportedSettings& config) {
    const std::string id = value_in(config, "transactional.id");
    if (id.empty() || id == "null") return false;
    remark(std::string{"A transactional producer is assumed to commit after every "} + kExampleTransaction + ".");
    return true;
  }

  void put_producer(Node& producers, const ImportedClient& client) {
    Node node = map_node();
    const std::vector<std::string> names = use_topics(client, "write");
    put_field(node, names.size() == 1 ? "topic" : "topics",
              names.size() == 1 ? scalar_node(names.front()) : list_node(names));
    if (client.instances > 1) put_field(node, "instances", scalar_node(std::to_string(client.instances)));
    put_field(node, "rate", scalar_node(""));  // it depends on the number of all instances
    producer_instances_ += client.instances;
    if (std::ranges::any_of(names, [&](const std::string& name) { return compacted_.contains(name); })) {
      remark("A compacted topic needs keys, so its producer gets example keys.");
      put_field(node, "key", scalar_node(kExampleKeys));
    }
    if (!client.keys.contains("transaction/every") && is_transactional(client.config))
      set_key(node, "transaction/every", scalar_node(kExampleTransaction));
    if (const std::string id = value_in(client.config, "transactional.id"); !id.empty())
      needed_.push_back({client.principal, "write", "transactional.id", id, id});
    put_client_keys(node, client, client.config);
    const std::string name = unique_name(client.name, "producer", false);
    put_field(producers, name, std::move(node));
    put_profiles("producers." + name, ".instances", client);
    if (client.is_example) guesses_.push_back({{"producers", name, "config"}, "the settings of your producer"});
    guesses_.push_back({{"producers", name, "rate"}, "the records that each instance sends"});
    guesses_.push_back({{"producers", name, "key"}, "the number of different keys"});
    if (client.topics.empty()) guesses_.push_back({{"producers", name, "topic"}, "the topic that it writes to"});
    if (!client.keys.contains("transaction/every"))
      guesses_.push_back({{"producers", name, "transaction", "every"}, "the size of a transaction"});
  }

  Node members_of(const ImportedClient& client) const {
    if (client.member_topics.empty()) return scalar_node(std::to_string(client.instances));
    Node members = map_node();
    for (const std::vector<std::string>& topics : client.member_topics) {
      std::vector<std::string> names;
      for (std::size_t i = 0; i < topics_.size(); ++i)
        if (std::ranges::contains(topics, original_topics_[i])) names.push_back(topics_[i]);
      Node member = map_node();
      if (!names.empty()) put_field(member, "topics", list_node(names));
      put_field(members, std::to_string(members.fields.size() + 1), std::move(member));
    }
    return members;
  }

  void put_subscription(Node& node, const ImportedClient& client) {
    if (client.keys.contains("pattern")) {
      subscriptions_.push_back(topics_of_pattern(client.keys.at("pattern"), imported_.topics));
      for (const std::string& topic : subscriptions_.back()) used_topics_.emplace(scenario_name_of(topic), "read");
      return;
    }
    const std::vector<std::string> names = use_topics(client, "read");
    subscriptions_.append_range(client.member_topics);
    subscriptions_.push_back(original_names_of(names));
    std::vector<std::string> partitions;
    for (const auto& [topic, number] : client.assigned)
      partitions.push_back(scenario_name_of(topic) + "-" + std::to_string(number));
    put_field(node, partitions.empty() ? "topics" : "assign", list_node(partitions.empty() ? names : partitions));
  }

  std::vector<std::string> original_names_of(const std::vector<std::string>& names) const {
    std::vector<std::string> originals;
    for (std::size_t i = 0; i < topics_.size(); ++i)
      if (std::ranges::contains(names, topics_[i])) originals.push_back(original_topics_[i]);
    return originals;
  }

  std::string scenario_name_of(const std::string& topic) const {
    const auto found = std::ranges::find(original_topics_, topic);
    return found == original_topics_.end() ? topic
                                           : topics_[static_cast<std::size_t>(found - original_topics_.begin())];
  }

  void put_consumer(Node& consumers, const ImportedClient& client) {
    Node node = map_node();
    put_subscription(node, client);
    const ImportedSettings& config = client.config;
    if (client.instances > 1 && !client.has_random_group()) put_field(node, "members", members_of(client));
    put_field(node, "process", scalar_node(kExampleProcessing));
    const bool manual_commit = lower_case(value_in(config, "enable.auto.commit")).starts_with('f');
    if (manual_commit && client.commit.empty())
      remark("enable.auto.commit is false, so the application is assumed to commit after each poll.");
    if (manual_commit || !client.commit.empty())
      put_field(node, "commit", scalar_node(client.commit.empty() ? "sync" : client.commit));
    put_client_keys(node, client, config);
    if (!client.dead_letter_topic.empty())
      set_key(node, "on.failure/then", scalar_node("dead_letter(" + scenario_name_of(client.dead_letter_topic) + ")"));
    const std::string name = unique_name(client.name.empty() ? client.stand_in : client.name, "consumer", false);
    if (client.name.empty() && client.stand_in.empty())
      remark("The import found no group.id for a consumer, so its group is named " + name + ".");
    if (!client.name.empty() && !client.has_random_group())
      needed_.push_back({client.principal, "read", "group", client.name, name});
    if (!client.name.empty() && name != client.name)
      remark(fmt::format("The group {} is named {}. {}", client.name, name, why_renamed(client.name, name)));
    if (!client.name.empty() && !groups_.insert(client.name).second)
      remark("Several consumers have the group.id " + client.name + ". In the scenario, each has its own group.");
    put_field(consumers, name, std::move(node));
    put_profiles("consumers." + name, ".members", client);
    if (client.has_random_group())
      remark("The binding " + name + " has no group, so it gets a new group id at each start." +
             (client.instances > 1 ? " The scenario has only one of its consumers." : ""));
    else if (!client.has_counted_instances && client.assigned.empty())
      guesses_.push_back(client.instances > 1 ? Guess{{"consumers", name, "members"}, "add those of other instances"}
                                              : Guess{{"consumers", name}, "add its members, if it has several"});
    guesses_.push_back({{"consumers", name, "process"}, "the time to process one record"});
    guesses_.push_back({{"consumers", name, "on.failure", "fail"}, "the share of records for which the code throws"});
    if (client.is_example) guesses_.push_back({{"consumers", name, "config"}, "the settings of your consumer"});
    if (client.topics.empty()) guesses_.push_back({{"consumers", name, "topics"}, "the topics that it reads"});
    if (client.commit.empty()) guesses_.push_back({{"consumers", name, "commit"}, "when the code commits"});
  }

  void put_pipeline(Node& pipelines, const ImportedClient& client) {
    Node node = map_node();
    const std::vector<std::string> inputs = use_topics(client, "read");
    subscriptions_.push_back(original_names_of(inputs));
    const std::string output = scenario_name_of(client.output_topic);
    used_topics_.emplace(output, "write");
    const std::string group = unique_name(client.name, "streams-group", false);
    if (!client.name.empty() && group != client.name)
      remark(fmt::format("The group {} is named {}. {}", client.name, group, why_renamed(client.name, group)));
    const std::string name = unique_name(client.name.empty() ? "" : group + "-streams", "streams", false);
    put_field(node, "from", list_node(inputs));
    put_field(node, "to", scalar_node(output));
    put_field(node, "group", scalar_node(group));
    if (client.instances > 1) put_field(node, "instances", scalar_node(std::to_string(client.instances)));
    put_field(node, "process", scalar_node(kExampleProcessing));
    // repaired_scenario() lists the keys that only a group can have.
    put_client_keys(node, client, {});
    if (!client.config.empty()) put_field(node, "consumer.config", settings_node(client.config));
    if (!client.output_config.empty()) put_field(node, "producer.config", settings_node(client.output_config));
    put_field(pipelines, name, std::move(node));
    put_profiles("pipelines." + name, ".instances", client);
    if (!client.has_counted_instances)
      guesses_.push_back(client.instances > 1 ? Guess{{"pipelines", name, "instances"}, "add those of other processes"}
                                              : Guess{{"pipelines", name}, "add its instances, if it has several"});
    if (client.topics.empty()) guesses_.push_back({{"pipelines", name, "from"}, "the topics that it reads"});
    guesses_.push_back({{"pipelines", name, "to"}, "the topic that it writes to"});
    guesses_.push_back({{"pipelines", name, "process"}, "the time to process one record"});
  }

  void put_profiles(const std::string& path, const std::string& count_key, const ImportedClient& client) {
    for (const auto& [profile, changes] : client.profiles) {
      Node* const variant = variants_.find(variant_of_[profile]);
      if (variant == nullptr) continue;
      if (!changes.config.empty())
        put_field(*variant, path + (client.is_pipeline() ? ".consumer.config" : ".config"),
                  settings_node(changes.config));
      if (!changes.output_config.empty())
        put_field(*variant, path + ".producer.config", settings_node(changes.output_config));
      if (changes.instances > 0) put_field(*variant, path + count_key, scalar_node(std::to_string(changes.instances)));
      if (!client.config.contains("transactional.id") && is_transactional(changes.config))
        set_key(*variant, path + ".transaction/every", scalar_node(kExampleTransaction));
      for (const auto& [key, value] : changes.keys) set_key(*variant, path + "." + key, scalar_node(value));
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
      remark(fmt::format("The topic {} is named {}. {}", wanted, name, why_renamed(wanted, name)));
    return name;
  }

  ImportedConfig& imported_;
  const ClusterPlan plan_;
  std::vector<NeededPermission> needed_;
  std::set<std::pair<std::string, std::string>> used_topics_;  // with "read" or "write"
  std::vector<std::vector<std::string>> subscriptions_;        // of groups and members, with the names in the files
  std::vector<Guess> guesses_;
  std::set<std::string> groups_;  // the group ids so far
  Node variants_ = map_node();
  std::map<std::string, std::string> variant_of_;      // by profile
  std::vector<std::string> original_topics_, topics_;  // the names of the topics in the files and in the scenario
  std::set<std::string> taken_, compacted_, dedicated_;
  int producer_instances_ = 0;
  std::map<std::string, int> partitions_;  // by topic, for name_problem()
};

}  // namespace

std::string write_scenario(ImportedConfig& imported, const std::string& name) {
  return ScenarioWriter{imported}.scenario(name);
}

}  // namespace kafkasim::sim
