// Imports the output of Kafka's tools and the logs of Java clients. They show a running system, so their values replace
// those of configuration files.
#include <algorithm>

#include "sim/scenario/import/cluster_plan.hpp"
#include "sim/scenario/import/imported_nodes.hpp"
#include "sim/scenario/import/pasted/pasted_text.hpp"
#include "sim/scenario/import/readers.hpp"
#include "sim/scenario/schema/releases.hpp"
#include "sim/scenario/schema/unmodelled_settings.hpp"

namespace kafkasim::sim {
namespace {

// Kafka's own topics, and the start of the broker settings that describe each.
constexpr std::pair<std::string_view, std::string_view> kInternalTopicSettings[] = {
    {"__consumer_offsets", "offsets.topic."},
    {"__transaction_state", "transaction.state.log."},
    {"__share_group_state", "share.coordinator.state.topic."}};

constexpr std::pair<std::string_view, std::string_view> kAssignorClasses[] = {
    {"range", "RangeAssignor"},
    {"roundrobin", "RoundRobinAssignor"},
    {"sticky", "StickyAssignor"},
    {"cooperative-sticky", "CooperativeStickyAssignor"}};

// Returns the entry with this name, which it adds if it is missing.
template <class Named>
Named& entry_named(std::vector<Named>& entries, const std::string& name) {
  for (Named& entry : entries)
    if (entry.name == name) return entry;
  entries.emplace_back().name = name;
  return entries.back();
}

// "producer" of "producer-12", as the client numbers its instances.
std::string without_number(const std::string& id) {
  const std::size_t dash = id.find_last_not_of("0123456789");
  return dash != std::string::npos && dash + 1 < id.size() && id[dash] == '-' ? id.substr(0, dash) : id;
}

class PastedImport {
 public:
  PastedImport(const pasted::Text& found, ImportedConfig& imported) : found_{found}, imported_{imported} {}

  void add_all() {
    for (const auto& [id, broker] : found_.brokers) add_broker(id, broker);
    replace_settings(Section::broker, found_.cluster_defaults, imported_.cluster_settings);
    for (const auto& [name, topic] : found_.topics) add_topic(name, topic);
    for (const pasted::Client& client : found_.clients) add_client(client);
    for (const auto& [name, group] : found_.groups) add_group(name, group);
    for (const std::string& version : found_.client_versions)
      if (const std::string known = kafka_version_of_client(version); !known.empty())
        imported_.client_versions.insert(known);
    for (const std::string& kind : found_.other_entities)
      imported_.omit("the settings of each " + kind, "only those of topics and brokers are imported");
  }

 private:
  void replace_settings(Section section, const pasted::Settings& settings, ImportedSettings& config) {
    for (const auto& [name, value] : settings)
      if (const auto accepted = imported_.checked_value(section, name, value, name)) config[name] = *accepted;
  }

  void add_broker(int id, const pasted::Broker& broker) {
    imported_.broker_ids.insert(id);
    if (broker.config.empty()) return;
    const std::string number = std::to_string(id);
    auto node = std::find_if(imported_.nodes.begin(), imported_.nodes.end(),
                             [&](const ImportedNode& other) { return other.count == 1 && node_id(other) == number; });
    if (node == imported_.nodes.end()) {
      if (std::any_of(imported_.nodes.begin(), imported_.nodes.end(), [](const auto& it) { return !it.is_sample; }))
        return imported_.omit("the settings of broker " + number, "no node of the deployment has this id");
      imported_.nodes.emplace_back();
      node = imported_.nodes.end() - 1;
      node->name = "broker " + number;
      node->settings = {{"broker.id", number, ""}};
      node->is_sample = true;
    }
    if (node->version.empty()) node->version = broker.version;
    for (const auto& [name, value] : broker.config) {
      std::erase_if(node->settings, [&key = name](const RawSetting& setting) { return setting.name == key; });
      node->settings.push_back({name, value, name});
    }
  }

  void add_topic(const std::string& name, const pasted::Topic& found) {
    for (const auto& [partition, replicas] : found.assignment)
      imported_.broker_ids.insert(replicas.begin(), replicas.end());
    if (found.has_shrunk_isr)
      imported_.remark("Some replicas are out of sync. In the scenario, all are in sync at first.");
    for (const auto& [internal, prefix] : kInternalTopicSettings) {
      if (name != internal) continue;
      if (!found.partitions.empty() && name == kInternalTopicSettings[0].first)
        replace_settings(Section::broker, {{std::string{prefix} + "num.partitions", found.partitions}},
                         imported_.cluster_settings);
      if (!found.replicas.empty())
        replace_settings(Section::broker, {{std::string{prefix} + "replication.factor", found.replicas}},
                         imported_.cluster_settings);
      return;
    }
    ImportedTopic& topic = entry_named(imported_.topics, name);
    replace_settings(Section::topic, found.config, topic.config);
    if (topic.partitions.empty() && found.partitions_seen > 0) topic.partitions = std::to_string(found.partitions_seen);
    if (!found.partitions.empty()) topic.partitions = found.partitions;
    if (!found.replicas.empty()) topic.replicas = found.replicas;
    if (found.assignment.empty()) return;
    const int count =
        found.partitions.empty() ? found.assignment.rbegin()->first + 1 : parse_count(found.partitions, 10'000);
    const std::size_t replicas = found.assignment.begin()->second.size();
    if (found.has_observers) {
      topic.replicas = std::to_string(replicas);
      imported_.omit("the observers of topic " + name,
                     "Apache Kafka has none, so only the other replicas are imported");
    }
    topic.assignment.clear();
    for (const auto& [partition, its_replicas] : found.assignment)
      if (partition == std::ssize(topic.assignment) && its_replicas.size() == replicas)
        topic.assignment.push_back(its_replicas);
    if (found.partitions.empty()) {
      topic.partitions = std::to_string(count);
      topic.replicas = std::to_string(replicas);
      imported_.remark(
          "A topic without its first line of kafka-topics is assumed to end with the last listed partition.");
    }
    if (std::ssize(topic.assignment) == count && std::ssize(found.assignment) == count) return;
    topic.assignment.clear();
    imported_.omit("the assignment of topic " + name, "some partitions are missing or have another number of replicas");
  }

  // A log lists every setting. The scenario gets those that differ from the defaults of its release.
  pasted::Settings changed_settings(Section section, const pasted::Settings& all_values) const {
    pasted::Settings changed;
    for (const auto& [name, value] : all_values) {
      const KafkaSetting* setting = find_setting(section, name);
      if (setting == nullptr || value.empty() || name == "client.id" || name == "group.id" ||
          name == "group.instance.id" ||
          (!is_modelled(section, name) && (is_deployment_setting(name) || name == "metric.reporters")))
        continue;
      const std::string text = name == "acks" && value == "-1" ? "all" : value;
      const std::string fallback = in_lower_case(setting_in(imported_.release.number, *setting).fallback);
      if (in_lower_case(text) != fallback && !text.ends_with(".DefaultPartitioner")) changed[name] = text;
    }
    return changed;
  }

  // The consumers of one group become its members, and the numbered producers of one client.id become instances.
  void add_client(const pasted::Client& found) {
    const std::string id = value_in(found.config, "client.id"), group = value_in(found.config, "group.id");
    if (found.consumes && group.empty())
      return imported_.omit("consumers without a group.id", "the log does not show which partitions they read");
    const Section section = found.consumes ? Section::consumer : Section::producer;
    const pasted::Settings settings = changed_settings(section, found.config);
    pasted::Settings shared = settings;
    shared.erase("transactional.id");
    std::string name = found.consumes ? group : without_number(id);
    if (const auto known = logged_.find({found.consumes, name});
        !found.consumes && known != logged_.end() && known->second.first != shared)
      name = id;
    const auto [entry, is_new] = logged_.try_emplace({found.consumes, name}, shared, std::set<std::string>{});
    entry->second.second.insert(id);
    ImportedClient& client = entry_named(found.consumes ? imported_.consumers : imported_.producers, name);
    client.instances = std::max(client.instances, static_cast<int>(entry->second.second.size()));
    if (entry->second.first != shared)
      imported_.remark("Several clients of " + name + " log different settings. The first one's are used.");
    if (!is_new) return;
    client.config.clear();
    client.librdkafka = false;
    replace_settings(section, settings, client.config);
    if (!value_in(found.config, "group.instance.id").empty()) client.keys["static"] = "true";
  }

  void add_group(const std::string& name, const pasted::Group& group) {
    ImportedClient& client = entry_named(imported_.consumers, name);
    if (!group.topics.empty() && !client.keys.contains("pattern"))
      client.topics.assign(group.topics.begin(), group.topics.end());
    const int members = std::max(group.member_count, static_cast<int>(group.members.size()));
    if (members > 0 && client.instance_ids.empty()) client.instances = members;
    if (members == 0 && group.has_offsets)
      imported_.remark("The group " + name + " has no active members. In the scenario, it runs.");
    if (group.has_lag)
      imported_.remark("The consumer lag is not imported, because the scenario starts with empty topics.");
    if (logged_.contains({true, name}) || client.librdkafka || group.assignor.empty()) return;
    for (const auto& [assignor, java_class] : kAssignorClasses)
      if (group.assignor == assignor)
        return replace_settings(
            Section::consumer,
            {{"partition.assignment.strategy", "org.apache.kafka.clients.consumer." + std::string{java_class}}},
            client.config);
    if (group.assignor == "uniform")
      replace_settings(Section::consumer, {{"group.protocol", "consumer"}}, client.config);
    else
      imported_.omit("the assignor of group " + name, "not modelled");
  }

  const pasted::Text& found_;
  ImportedConfig& imported_;
  // By role and name: the settings of the first block, and the client ids.
  std::map<std::pair<bool, std::string>, std::pair<pasted::Settings, std::set<std::string>>> logged_;
};

}  // namespace

bool is_pasted_text(std::string_view text) {
  pasted::Text found;
  pasted::parse(text, found);
  return !found.empty();
}

void read_pasted_files(const InputFiles& files, ImportedConfig& imported) {
  pasted::Text found;
  for (const InputFile* file : files) pasted::parse(file->text, found);
  imported.place = files.size() == 1 ? files.front()->path : "";
  PastedImport{found, imported}.add_all();
}

}  // namespace kafkasim::sim
