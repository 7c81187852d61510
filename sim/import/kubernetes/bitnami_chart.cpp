// Reads the values of the Bitnami Kafka chart. Its keys changed in chart 24 and again in chart 32.
#include <algorithm>
#include <utility>

#include "sim/common/util/strings.hpp"
#include "sim/import/kubernetes/resources.hpp"

namespace kafkasim::sim::kubernetes {
namespace {

struct ChartSetting {
  const char *key, *name, *fallback;  // `fallback` is the chart's default, or "" if it equals Kafka's
};

constexpr ChartSetting kOldChartSettings[] = {
    {"deleteTopicEnable", "delete.topic.enable", "false"},
    {"autoCreateTopicsEnable", "auto.create.topics.enable", ""},
    {"logFlushIntervalMessages", "log.flush.interval.messages", "10000"},
    {"logFlushIntervalMs", "log.flush.interval.ms", "1000"},
    {"logRetentionBytes", "log.retention.bytes", "1073741824"},
    {"logRetentionCheckIntervalMs", "log.retention.check.interval.ms", ""},
    {"logRetentionHours", "log.retention.hours", ""},
    {"logSegmentBytes", "log.segment.bytes", ""},
    {"logsDirs", "log.dirs", ""},
    {"maxMessageBytes", "message.max.bytes", "1000012"},
    {"defaultReplicationFactor", "default.replication.factor", ""},
    {"offsetsTopicReplicationFactor", "offsets.topic.replication.factor", "1"},
    {"transactionStateLogReplicationFactor", "transaction.state.log.replication.factor", "1"},
    {"transactionStateLogMinIsr", "transaction.state.log.min.isr", "1"},
    {"numIoThreads", "num.io.threads", ""},
    {"numNetworkThreads", "num.network.threads", ""},
    {"numPartitions", "num.partitions", ""},
    {"numRecoveryThreadsPerDataDir", "num.recovery.threads.per.data.dir", ""},
    {"socketReceiveBufferBytes", "socket.receive.buffer.bytes", ""},
    {"socketRequestMaxBytes", "socket.request.max.bytes", ""},
    {"socketSendBufferBytes", "socket.send.buffer.bytes", ""},
    {"zookeeperConnectionTimeoutMs", "zookeeper.connection.timeout.ms", "6000"},
    {"authorizerClassName", "authorizer.class.name", ""},
    {"allowEveryoneIfNoAclFound", "allow.everyone.if.no.acl.found", ""},
    {"superUsers", "super.users", ""}};

// The first major version of the chart that ends with each release of Kafka. Charts before 14 can have an older one.
constexpr std::pair<int, const char*> kChartReleases[] = {{0, "2.8"},  {15, "3.1"}, {17, "3.2"}, {19, "3.3"},
                                                          {21, "3.4"}, {23, "3.5"}, {26, "3.6"}, {27, "3.7"},
                                                          {30, "3.8"}, {31, "3.9"}, {32, "4.0"}};

constexpr std::string_view kChartKeysWithoutEffect =
    "global *Override clusterDomain kubeVersion common* *Labels *Annotations service* rbac metrics log4j* "
    "existingLog4j* logPersistence volumePermissions *SecurityContext externalAccess ingress pdb priorityClassName "
    "schedulerName runtimeClassName hostAliases hostNetwork hostIPC dns* containerPorts extraContainerPorts minId "
    "minBrokerId clusterId existingKraftSecret advertisedListeners "
    "allowPlaintextListener zookeeperChrootPath automountServiceAccountToken enableServiceLinks usePasswordFiles "
    "podManagementPolicy updateStrategy minReadySeconds sasl tls defaultInitContainers "
    "persistentVolumeClaimRetentionPolicy";

class BitnamiChart {
 public:
  BitnamiChart(const Node& values, int chart, const std::string& cluster, ImportedConfig& imported)
      : values_{values}, imported_{imported}, chart_{chart} {
    base_.cluster = cluster;
    const std::string tag = text_at(&values, "image/tag");
    if (is_older(tag, 100, 0)) base_.version = tag;
    if (!tag.empty() && base_.version.empty()) imported.omit("image.tag", "it names no version of Kafka");
  }

  void read() {
    const bool is_guessed = chart_ == 0;
    if (is_guessed) chart_ = guess_chart();
    read_mode();
    state_assumptions();
    if (is_guessed && !is_old()) state_mixed_keys();
    const std::size_t first = imported_.nodes.size();
    if (is_old())
      read_old_nodes();
    else
      read_new_nodes();
    if (has("brokerRackAssignment") || flag_of(value("brokerRackAwareness/enabled"), false))
      assume_three_racks(first, imported_);
    read_provisioning();
    list_rest();
  }

 private:
  const Node* value(std::string_view path) const { return at(&values_, path); }
  bool has(std::string_view path) const { return !is_blank(value(path)); }
  bool has_in_any_group(const std::string& key) const {
    return has(key) || has("controller/" + key) || has("broker/" + key);
  }
  bool is_old() const { return chart_ < 24; }
  bool wants_zookeeper() const {
    return flag_of(value("zookeeper/enabled"), false) || has("externalZookeeper/servers") ||
           !flag_of(value("kraft/enabled"), true);
  }

  // Returns the last version of the chart that has the keys of the values.
  int guess_chart() const {
    const bool has_extra = has_in_any_group("extraConfig") || has_in_any_group("extraConfigYaml");
    const bool has_override = has_in_any_group("overrideConfiguration");
    const bool has_groups = has("controller") || has("broker") || !fields_of(value("listeners")).empty();
    if (!has_groups && !has_extra && !has_override &&
        (has("replicaCount") || has_old_chart_setting(values_) || has("auth") || wants_zookeeper() ||
         is_older(base_.version, 3, 5))) {
      const bool kraft = flag_of(value("kraft/enabled"), false) || !flag_of(value("zookeeper/enabled"), true);
      return kraft || (!base_.version.empty() && !is_older(base_.version, 3, 5)) ? 23 : 21;
    }
    if (!base_.version.empty()) return is_older(base_.version, 4, 0) ? 31 : 32;
    return wants_zookeeper() || (!has_override && (has_extra || has("kraft/enabled"))) ? 31 : 32;
  }

  void read_mode() {
    if (chart_ >= 32 || (chart_ >= 22 && !wants_zookeeper())) return;
    const Node* servers = value("externalZookeeper/servers");
    const std::size_t external = items_of(servers).size() + list_items(text_of(servers)).size();
    base_.zookeeper_servers = external > 0 && !flag_of(value("zookeeper/enabled"), chart_ < 22)
                                  ? static_cast<int>(external)
                                  : pod_count(value("zookeeper/replicaCount"), "zookeeper.replicaCount", 1, imported_);
    list_other_keys(value("zookeeper"), "zookeeper.", "enabled replicaCount",
                    std::string{kChartKeysWithoutEffect} + " image auth", imported_);
  }

  void state_assumptions() {
    const char* range = chart_ < 22 ? "21 or older" : is_old() ? "22 or 23" : chart_ < 32 ? "24 to 31" : "32";
    imported_.remark(std::string{"The values are read with the keys and defaults of the Bitnami Kafka chart "} + range +
                     ".");
    if (!base_.version.empty()) return;
    for (const auto& [first_chart, version] : kChartReleases)
      if (chart_ >= first_chart) base_.version = version;
    imported_.release.is_assumed = true;
    imported_.remark("The values name no version of Kafka, so " + base_.version + " is assumed.");
  }

  // Only the installed chart decides which of these keys count, and the values do not name it.
  void state_mixed_keys() {
    std::vector<std::string> older, newer;
    if (has("replicaCount")) older.emplace_back("replicaCount");
    for (const ChartSetting& setting : kOldChartSettings)
      if (has(setting.key)) older.emplace_back(setting.key);
    for (const char* key :
         {"controller", "broker", "listeners", "extraConfig", "extraConfigYaml", "overrideConfiguration"})
      if (has(key)) newer.emplace_back(key);
    if (older.empty() || newer.empty()) return;
    imported_.remark("The values have keys of two generations of the chart, and the scenario ignores the older ones: " +
                     joined(older, ", ") + ". If `helm list` shows chart 23 or older, remove " + joined(newer, ", ") +
                     " from a copy of the values, and import that.");
  }

  // Appends the settings of a key that holds a properties file or a map.
  void append(const Node* config, ImportedNode& node) const {
    if (is_blank(config)) return;
    if (config->is_list()) imported_.omit("a list of broker settings", "only a map or a text is imported");
    append_settings(config, node.settings);
    for (RawSetting& setting : settings_in_properties(config->text)) {
      if (setting.value && setting.value->contains("{{")) setting.value.reset();
      node.settings.push_back(std::move(setting));
    }
  }

  // Kubernetes uses the last entry for a variable.
  void append_variables(const Node* variables, ImportedNode& node) const {
    if (!is_blank(variables) && !variables->is_list()) imported_.omit("extraEnvVars", "not a list of variables");
    const std::vector<Node>& list = items_of(variables);
    for (auto entry = list.rbegin(); entry != list.rend(); ++entry) {
      const std::string written = text_at(&*entry, "name");
      if (!written.starts_with("KAFKA_CFG_")) {
        imported_.omit(written, "only variables that begin with KAFKA_CFG_ are imported");
        continue;
      }
      std::string name = lower_case(written.substr(10));
      std::ranges::replace(name, '_', '.');
      const Node* text = entry->find("value");
      node.settings.push_back({name, text == nullptr ? std::nullopt : known_text(*text), written});
    }
  }

  // From chart 24, the chart mounts server.properties, and the image then does not apply KAFKA_CFG_ variables.
  // That rule is confirmed only for the images of Kafka 3.
  void list_variables(const Node* variables) const {
    ImportedNode ignored;
    append_variables(variables, ignored);
    for (const RawSetting& setting : ignored.settings)
      if (chart_ < 32)
        imported_.omit(setting.written, "the image ignores it in chart 24 and later; use extraConfig",
                       OmissionKind::unused);
      else
        imported_.omit(setting.written, "the image is assumed to ignore it in chart 32; use overrideConfiguration");
  }

  void read_persistence(const Node* persistence, const std::string& prefix, ImportedNode& node) const {
    node.ephemeral = !flag_of(at(persistence, "enabled"), true);
    const Node* size = at(persistence, "size");
    if (!node.ephemeral && is_blank(at(persistence, "existingClaim")))
      node.disk_capacity = is_blank(size) ? "8GiB" : disk_size(size, prefix + "size", imported_);
    list_other_keys(persistence, prefix, node.disk_capacity.empty() ? "enabled" : "enabled size", "*", imported_);
  }

  // The old charts have their own names for the protocols. From chart 24, the default is SASL_PLAINTEXT.
  void append_broker_protocol(std::string path, ImportedNode& node) const {
    const std::string given = has(path) ? lower_case(text_at(&values_, path)) : "sasl";
    const char* protocol = is_among(given, "sasl sasl_plaintext") ? "SASL_PLAINTEXT"
                           : is_among(given, "sasl_tls sasl_ssl") ? "SASL_SSL"
                           : is_among(given, "tls mtls ssl")      ? "SSL"
                                                                  : nullptr;
    std::ranges::replace(path, '/', '.');
    if (protocol != nullptr)
      node.settings.push_back({"security.inter.broker.protocol", protocol, ""});
    else if (given != "plaintext")
      imported_.omit(path, "not a known protocol; PLAINTEXT is assumed");
  }

  void list_listeners() const {
    const Node* listeners = value("listeners");
    if (has("listeners") && (is_old() || !listeners->is_map()))
      imported_.omit("listeners", "not imported; check the security protocols");
    if (is_old()) return;
    for (const Field& field : fields_of(listeners)) {
      const std::string prefix = "listeners." + field.key + ".";
      const bool is_plaintext = lower_case(text_at(&field.value, "protocol")) == "plaintext";
      list_other_keys(&field.value, prefix, is_among(field.key, "client interbroker") ? "protocol" : "",
                      std::string{"name containerPort sslClientAuth"} + (is_plaintext ? " protocol" : ""), imported_);
    }
    list_other_keys(listeners, "listeners.", "client interbroker controller external", "advertisedListeners",
                    imported_);
  }

  void read_old_nodes() {
    ImportedNode node = base_;
    node.name = imported_.place;
    node.count = pod_count(value("replicaCount"), "replicaCount", 1, imported_);
    const bool has_file = has("config") || has("existingConfigmap");  // the image then ignores the variables
    append(value("config"), node);
    if (!has_file) append_variables(value("extraEnvVars"), node);
    if (!has_file && has("auth/interBrokerProtocol")) append_broker_protocol("auth/interBrokerProtocol", node);
    if (has_file && has("extraEnvVars")) imported_.omit("extraEnvVars", "config replaces it", OmissionKind::unused);
    for (const ChartSetting& setting : kOldChartSettings) {
      if (has(setting.key) && has_file) {
        imported_.omit(setting.key, "config replaces it", OmissionKind::unused);
      } else if (has(setting.key)) {
        std::optional<std::string> text = known_text(*value(setting.key));
        if (text && text->starts_with('_')) text->erase(0, 1);  // it keeps Helm from printing 1e+09
        node.settings.push_back({setting.name, text, setting.key});
      } else if (!has_file && *setting.fallback != '\0' &&
                 (base_.zookeeper_servers > 0 || !is_among(setting.name, "zookeeper.*"))) {
        node.settings.push_back({setting.name, setting.fallback, ""});
      }
    }
    if (has("logRetentionCheckIntervalMs") && text_at(&values_, "logRetentionCheckIntervalMs") != "300000")
      imported_.remark(
          "Some versions of the chart misspell the variable for logRetentionCheckIntervalMs, so it has no effect "
          "there.");
    const std::string roles = text_at(&values_, "kraft/processRoles");
    if (base_.zookeeper_servers == 0)
      node.settings.push_back({"process.roles", roles.empty() ? "broker,controller" : roles, ""});
    read_persistence(value("persistence"), "persistence.", node);
    if (node.count > 0) imported_.nodes.push_back(std::move(node));
  }

  void read_new_nodes() {
    const bool kraft = base_.zookeeper_servers == 0;
    if (kraft)
      read_group("controller", 3,
                 flag_of(value("controller/controllerOnly"), false) ? "controller" : "broker,controller");
    else if (has("controller") && text_at(&values_, "controller/replicaCount") != "0")
      imported_.omit("controller", "the scenario uses ZooKeeper");
    read_group("broker", 0, kraft ? "broker" : "");
  }

  void read_group(const std::string& name, int default_count, const std::string& roles) {
    const Node* group = value(name);
    ImportedNode node = base_;
    node.name = name;
    node.count = pod_count(at(group, "replicaCount"), name + ".replicaCount", default_count, imported_);
    if (node.count == 0) {
      if (fields_of(group).size() > (at(group, "replicaCount") != nullptr ? 1U : 0U))
        imported_.omit("the other keys of " + name, "its replicaCount is 0", OmissionKind::unused);
      return;
    }
    list_variables(at(group, "extraEnvVars"));
    list_variables(value("extraEnvVars"));
    const Node* file = is_blank(at(group, "config")) ? value("config") : at(group, "config");
    if (file != value("config") && has("config"))
      imported_.omit("config", name + ".config replaces it", OmissionKind::unused);
    for (const std::string& key : list_items(addition_keys(), " ")) {
      if (chart_ < 32 && !is_blank(file)) {
        if (has(key) || !is_blank(at(group, key))) imported_.omit(key, "config replaces it", OmissionKind::unused);
        continue;
      }
      append(at(group, key), node);
      append(value(key), node);
    }
    append(file, node);
    if (chart_ >= 32 || is_blank(file)) append_broker_protocol("listeners/interbroker/protocol", node);
    if (!roles.empty()) node.settings.push_back({"process.roles", roles, ""});
    read_persistence(at(group, "persistence"), name + ".persistence.", node);
    list_other_keys(group, name + ".", "replicaCount controllerOnly config extraEnvVars persistence " + addition_keys(),
                    kChartKeysWithoutEffect, imported_);
    imported_.nodes.push_back(std::move(node));
  }

  // The keys that add settings to the generated file, from the strongest to the weakest.
  std::string addition_keys() const { return chart_ < 32 ? "extraConfigYaml extraConfig" : "overrideConfiguration"; }

  void read_provisioning() {
    const Node* provisioning = value("provisioning");
    if (!flag_of(at(provisioning, "enabled"), false)) {
      if (has("provisioning/topics"))
        imported_.omit("provisioning.topics", "provisioning.enabled is not true", OmissionKind::unused);
      return;
    }
    for (const Node& entry : items_of(provisioning->find("topics"))) {
      const auto number = [&](std::string_view key, std::string_view shared_key) {
        const Node* given = is_blank(entry.find(key)) ? provisioning->find(shared_key) : entry.find(key);
        return is_blank(given) ? "1" : given->text;
      };
      ImportedTopic topic;
      topic.name = text_at(&entry, "name");
      if (topic.name.empty()) {
        imported_.omit("an entry of provisioning.topics", "it has no key `name`, so the chart cannot create it");
        continue;
      }
      topic.partitions = number("partitions", "numPartitions");
      topic.replicas = number("replicationFactor", "replicationFactor");
      topic.cluster.name = base_.cluster;
      list_other_keys(&entry, "provisioning.topics.", "name partitions replicationFactor config", "", imported_);
      add_topic(std::move(topic), entry.find("config"), imported_);
    }
    list_other_keys(provisioning, "provisioning.", "enabled topics numPartitions replicationFactor",
                    std::string{kChartKeysWithoutEffect} + " image auth parallel waitForKafka useHelmHooks resources*",
                    imported_);
  }

  void list_rest() {
    std::string read = "enabled image config extraEnvVars provisioning brokerRack* kraft listeners ";
    read += is_old() ? "replicaCount persistence" : "controller broker " + addition_keys();
    if (base_.zookeeper_servers > 0 || !flag_of(value("zookeeper/enabled"), true))
      read += " zookeeper externalZookeeper";
    std::string of_other_charts =
        "replicaCount persistence controller broker extraConfig extraConfigYaml "
        "overrideConfiguration zookeeper externalZookeeper";
    if (!is_old()) of_other_charts += " auth";
    if (chart_ >= 32 && !flag_of(value("kraft/enabled"), true))
      imported_.omit("kraft.enabled", "only other versions of the chart read it; chart 32 always uses KRaft");
    read += " configurationOverrides";
    if (has("configurationOverrides"))
      imported_.omit("configurationOverrides", std::string{"the Bitnami chart ignores this key; put its settings in "} +
                                                   (is_old()      ? "extraEnvVars"
                                                    : chart_ < 32 ? "extraConfig"
                                                                  : "overrideConfiguration"));
    for (const ChartSetting& setting : kOldChartSettings)
      (is_old() ? read : of_other_charts) += std::string{" "} + setting.key;
    for (const Field& field : values_.fields)
      if (!is_blank(&field.value) && is_among(field.key, of_other_charts) && !is_among(field.key, read))
        imported_.omit(field.key, "only other versions of the chart read it");
    list_other_keys(&values_, "", read + " " + of_other_charts, kChartKeysWithoutEffect, imported_);
    list_other_keys(value("image"), "image.", "tag", "*", imported_);
    list_other_keys(value("kraft"), "kraft.", is_old() ? "enabled processRoles" : "enabled", "*", imported_);
    list_listeners();
    const std::string protocol = text_at(&values_, "listeners/client/protocol");
    if (!is_old() && lower_case(protocol) != "plaintext")
      imported_.omit("listeners.client.protocol",
                     "the clients of the scenario use PLAINTEXT; the chart's default is SASL_PLAINTEXT");
  }

  const Node& values_;
  ImportedConfig& imported_;
  int chart_;
  ImportedNode base_;
};

}  // namespace

bool has_old_chart_setting(const Node& values) {
  return std::ranges::any_of(kOldChartSettings,
                             [&](const ChartSetting& setting) { return values.find(setting.key) != nullptr; });
}

void read_bitnami_chart(const Node& values, int chart, const std::string& cluster, ImportedConfig& imported) {
  BitnamiChart{values, chart, cluster, imported}.read();
}

}  // namespace kafkasim::sim::kubernetes
