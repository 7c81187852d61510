#include "sim/import/pasted/pasted_import.hpp"

#include <algorithm>

#include "sim/common/util/strings.hpp"
#include "sim/import/cluster_plan.hpp"
#include "sim/import/imported_nodes.hpp"
#include "sim/scenario/schema/releases.hpp"
#include "sim/scenario/schema/unmodelled_settings.hpp"

namespace kafkasim::sim::pasted {
namespace {

// Kafka's own topics, and the start of the broker settings that describe each.
constexpr std::pair<std::string_view, std::string_view> kInternalTopicSettings[] = {
    {"__consumer_offsets", "offsets.topic."},
    {"__transaction_state", "transaction.state.log."},
    {"__share_group_state", "share.coordinator.state.topic."}};

constexpr std::string_view kUnlimitedRate = "1.7976931348623157E308";  // a default, as Java prints it
// The table of settings has no defaults for those that Kafka has removed.
constexpr std::string_view kDefaultsOfOlderClients =
    " internal.leave.group.on.close=true internal.auto.downgrade.txn.commit=false ";

// The import needs these settings of a broker whatever their value is.
constexpr std::string_view kLayoutSettings =
    " process.roles controller.quorum.voters controller.quorum.bootstrap.servers zookeeper.connect log.dirs listeners "
    "listener.security.protocol.map inter.broker.listener.name authorizer.class.name num.partitions "
    "default.replication.factor ";

bool concerns_deployment(Section section, const std::string& name) {
  return !is_modelled(section, name) && !name.starts_with("controller.quorum.") && name != "interceptor.classes" &&
         (is_deployment_setting(name) || begins_with_any(name, "zookeeper.|password."));
}

class ClusterImport {
 public:
  explicit ClusterImport(ImportedConfig& imported) : imported_{imported}, file_topics_{imported.topics.size()} {}

  void add_all(const Text& found) {
    imported_.broker_count = found.broker_count;
    stated_version_ = found.stated_version;
    for (const LogBlock& block : found.blocks)
      if (block.section == Section::broker && !block.config.empty()) add_logged_broker(block);
    for (const auto& [id, broker] : found.brokers) add_broker(id, "broker", broker);
    apply(Section::broker, found.cluster_defaults, imported_.cluster_settings);
    for (const auto& [name, topic] : found.topics) add_topic(name, topic);
    if (!stated_version_.empty()) apply_stated_version();
  }

 private:
  void apply_stated_version() {
    if (imported_.nodes.empty()) imported_.client_versions = {stated_version_};
    for (ImportedNode& node : imported_.nodes)
      if (node.version.empty() || node.version.ends_with(kLatestTagSuffix))
        node.version = stated_version_;
      else if (!node.version.starts_with(stated_version_))
        imported_.omit("Kafka version " + stated_version_, "the log or the deployment of a broker has another release");
  }

  Settings settings_of(Section section, const Config& config) const {
    Settings settings = changed_settings(section, config.listed, imported_.release.number);
    for (const auto& [name, value] : config.set)
      if (!value.empty()) settings[name] = value;
    return settings;
  }

  void apply(Section section, const Config& config, ImportedSettings& target) {
    for (const auto& [name, value] : config.listed) target.erase(name);
    replace_settings(section, settings_of(section, config), target, imported_);
  }

  void add_logged_broker(const LogBlock& block) {
    const int id = std::max(id_in(value_in(block.config, "node.id")), id_in(value_in(block.config, "broker.id")));
    // Only the container or the file distinguishes brokers with generated ids.
    const int index = origins_.try_emplace(block.origin, static_cast<int>(origins_.size()) + 1).first->second;
    add_broker(id, "the broker of log " + std::to_string(index), {{{}, block.config}, block.version});
  }

  // Returns null if a deployment describes all nodes, and none has this id.
  ImportedNode* node_for(int id, const std::string& name) {
    for (ImportedNode& node : imported_.nodes)
      if (node.name == name || (node.count == 1 && node_id(node) == std::to_string(id))) return &node;
    for (const ImportedNode& node : imported_.nodes)
      if (!node.is_sample) return nullptr;
    if (imported_.nodes.size() == 1 && !imported_.nodes.front().is_excerpt && node_id(imported_.nodes.front()).empty())
      return &identified(imported_.nodes.front(), id);
    ImportedNode& node = imported_.nodes.emplace_back();
    node.name = name;
    node.is_sample = node.is_excerpt = true;
    return &identified(node, id);
  }

  static ImportedNode& identified(ImportedNode& node, int id) {
    if (id != kUnknownBroker) node.settings.push_back({"broker.id", std::to_string(id), ""});
    return node;
  }

  void add_broker(int id, const std::string& name_without_id, const Broker& broker) {
    const Settings settings = settings_of(Section::broker, broker.config);
    if (id != kUnknownBroker && value_in(settings, "process.roles") != "controller") imported_.broker_ids.insert(id);
    if (settings.empty() && broker.config.listed.empty()) return;
    const std::string name = id == kUnknownBroker ? name_without_id : "broker " + std::to_string(id);
    ImportedNode* const node = node_for(id, name);
    if (node == nullptr) return imported_.omit("the settings of " + name, "no node of the deployment has this id");
    set_version(*node, broker);
    std::erase_if(node->settings, [&](const RawSetting& it) {
      const bool is_replaced = settings.contains(it.name) ||
                               (broker.config.listed.contains(it.name) && is_modelled(Section::broker, it.name));
      if (is_replaced && node->is_excerpt && it.value != value_in(settings, it.name))
        imported_.omit("an earlier value of " + it.name, name + " is described twice");
      return is_replaced;
    });
    for (const auto& [key, value] : settings) node->settings.push_back({key, value, key});
  }

  void set_version(ImportedNode& node, const Broker& broker) {
    if (!broker.version.empty()) node.version = broker.version;
    if (!node.version.empty() || !stated_version_.empty() || !broker.config.listed.contains(kProtocolVersion)) return;
    node.version = before(broker.config.listed.at(kProtocolVersion), "-");
    imported_.remark(std::string{"The release comes from "} + kProtocolVersion + ". The brokers may be newer.");
  }

  // Returns false for any other topic.
  bool add_internal_topic(const std::string& name, const Topic& found) {
    for (const auto& [internal, prefix] : kInternalTopicSettings) {
      if (name != internal) continue;
      const std::string start{prefix};
      Config config;
      if (name == kInternalTopicSettings[0].first) config.set[start + "num.partitions"] = found.partitions;
      else if (!found.partitions.empty())
        config.listed[start + "num.partitions"] = found.partitions;
      config.set[start + "replication.factor"] = replication_factor(found);
      if (name == kInternalTopicSettings[1].first)
        config.set[start + "min.isr"] = value_in(found.config.set, "min.insync.replicas");
      apply(Section::broker, config, imported_.cluster_settings);
      if (!found.assignment.empty() || !found.config.set.empty())
        imported_.omit("the assignment and the settings of " + name,
                       "the brokers' settings describe an internal topic");
      return true;
    }
    return false;
  }

  static std::string replication_factor(const Topic& found) {
    if (found.assignment.empty() || (!found.replicas.empty() && !found.has_observers)) return found.replicas;
    return std::to_string(found.assignment.begin()->second.size());
  }

  ImportedTopic& topic_named(const std::string& name) {
    for (std::size_t i = 0; i < file_topics_; ++i)
      if (imported_.topics[i].name == name) return imported_.topics[i];
    imported_.topics.emplace_back().name = name;
    return imported_.topics.back();
  }

  void add_topic(const std::string& name, const Topic& found) {
    for (const auto& [partition, replicas] : found.assignment) imported_.broker_ids.insert_range(replicas);
    if (found.has_shrunk_isr)
      imported_.remark("Some replicas are out of sync. In the scenario, all are in sync at first.");
    if (add_internal_topic(name, found)) return;
    ImportedTopic& topic = topic_named(name);
    apply(Section::topic, found.config, topic.config);
    if (!found.partitions.empty()) topic.partitions = found.partitions;
    const int listed =
        std::max(found.partitions_seen, found.assignment.empty() ? 0 : found.assignment.rbegin()->first + 1);
    const int seen = std::max(listed, found.partitions_of_members);
    if (found.partitions.empty() && seen > std::max(id_in(topic.partitions), 0)) {
      topic.may_have_more_partitions = listed == 0 && topic.partitions.empty();
      topic.partitions = std::to_string(seen);
      imported_.remark("A topic without a partition count is assumed to end with the last listed partition.");
    }
    if (const std::string replicas = replication_factor(found); !replicas.empty()) topic.replicas = replicas;
    if (found.has_observers)
      imported_.omit("the observers of topic " + name,
                     "Apache Kafka has none, so only the other replicas are imported");
    if (!found.assignment.empty()) set_assignment(topic, found);
  }

  void set_assignment(ImportedTopic& topic, const Topic& found) {
    const std::size_t replicas = found.assignment.begin()->second.size();
    topic.assignment.clear();
    for (const auto& [partition, its_replicas] : found.assignment)
      if (partition == std::ssize(topic.assignment) && its_replicas.size() == replicas)
        topic.assignment.push_back(its_replicas);
    const int count = id_in(topic.partitions);
    if (std::ssize(topic.assignment) == count && std::ssize(found.assignment) == count) return;
    topic.assignment.clear();
    imported_.omit("the assignment of topic " + topic.name,
                   "some partitions are missing or have another number of replicas");
  }

  ImportedConfig& imported_;
  const std::size_t file_topics_;
  std::map<std::string, int> origins_;
  std::string stated_version_;
};

}  // namespace

Settings changed_settings(Section section, const Settings& listed, Release release) {
  Settings changed;
  for (const auto& [name, value] : listed) {
    if (value.empty() || value == kUnlimitedRate || value.ends_with(".DefaultPartitioner")) continue;
    if (kDefaultsOfOlderClients.contains(" " + name + "=" + value + " ")) continue;
    const std::string text = name == "acks" && value == "-1" ? "all" : value;
    const KafkaSetting* setting = find_setting(section, name);
    const bool is_default =
        setting != nullptr && lower_case(text) == lower_case(setting_in(release, *setting).fallback);
    if (kLayoutSettings.contains(" " + name + " ") || (!is_default && !concerns_deployment(section, name)))
      changed[name] = text;
  }
  return changed;
}

void replace_settings(Section section, const Settings& settings, ImportedSettings& config, ImportedConfig& imported) {
  for (const auto& [name, value] : settings)
    if (const auto accepted = imported.checked_value(section, name, value, name)) config[name] = *accepted;
}

void import_text(const Text& found, ImportedConfig& imported) {
  imported.place = found.paths.size() == 1 ? found.paths.front() : "";
  for (const LineWarning& warning : found.warnings) imported.warnings.push_back(warning);
  imported.client_versions = found.client_versions;
  ClusterImport{imported}.add_all(found);
  import_clients(found, imported);
}

}  // namespace kafkasim::sim::pasted
