// Reads the clusters and topics of the Strimzi operator.
#include <algorithm>
#include <map>

#include "sim/common/util/strings.hpp"
#include "sim/import/imported_nodes.hpp"
#include "sim/import/kubernetes/resources.hpp"
#include "sim/scenario/literals/number_parser.hpp"

namespace kafkasim::sim::kubernetes {
namespace {

// The operator removes these options from spec.kafka.config.
constexpr std::string_view kIgnoredOptions =
    "listeners* advertised.* broker.* listener.* host.name* port* inter.broker.listener.name* sasl.* ssl.* security.* "
    "password.* log.dir* zookeeper.connect* zookeeper.set.acl* zookeeper.ssl* zookeeper.clientcnxnsocket* authorizer.* "
    "super.user* cruise.control.metrics.topic* cruise.control.metrics.reporter.bootstrap.servers node.id* "
    "process.roles* controller.* metadata.log.dir* zookeeper.metadata.migration.enable cordoned.log.dirs "
    "prometheus.metrics.reporter.*";
constexpr std::string_view kAllowedOptions =
    "zookeeper.connection.timeout.ms sasl.server.max.receive.size ssl.cipher.suites ssl.protocol ssl.enabled.protocols "
    "ssl.secure.random.implementation cruise.control.metrics.topic.* controller.quorum.election.backoff.max.ms "
    "controller.quorum.election.timeout.ms controller.quorum.fetch.timeout.ms *.connections.max.reauth.ms "
    "*.max.connections *.max.connection.creation.rate";
// Strimzi 0.48 allows these too. It runs Kafka 4.0 and 4.1, and Strimzi 0.47 runs Kafka 3.9 and 4.0.
constexpr std::string_view kNewlyAllowedOptions =
    "broker.session.timeout.ms broker.heartbeat.interval.ms controller.socket.timeout.ms";

std::string annotation(const Resource& resource, std::string_view name) {
  return text_of(find_below(resource.root, {"metadata", "annotations", name}));
}

std::string cluster_label(const Resource& resource) {
  return text_of(find_below(resource.root, {"metadata", "labels", "strimzi.io/cluster"}));
}

void list_annotations(const Resource& resource, ImportedConfig& imported) {
  for (const Field& field : fields_of(resource.at("metadata/annotations")))
    if (field.key.starts_with("strimzi.io/") && !is_among(field.key, "*/kraft */node-pools"))
      imported.omit(field.key, "this annotation is not applied");
}

void read_storage(const Node* storage, const std::string& path, ImportedNode& node, ImportedConfig& imported) {
  if (is_blank(storage)) return;
  std::vector<const Node*> volumes;
  const bool is_jbod = text_at(storage, "type") == "jbod";
  if (is_jbod) list_other_keys(storage, path + ".", "type volumes", "", imported);
  for (const Node& volume : items_of(storage->find("volumes"))) volumes.push_back(&volume);
  if (!is_jbod) volumes = {storage};
  const std::string prefix = path + (is_jbod ? ".volumes." : ".");
  node.log_dirs = static_cast<int>(volumes.size());
  node.disk_capacity.clear();
  node.ephemeral = false;
  for (const Node* volume : volumes) {
    const bool ephemeral = text_at(volume, "type") == "ephemeral";
    const std::string key = ephemeral ? "sizeLimit" : "size";
    node.ephemeral = node.ephemeral || ephemeral;
    const std::string size = disk_size(volume->find(key), prefix + key, imported);
    if (!size.empty() && !node.disk_capacity.empty() && size != node.disk_capacity)
      imported.omit(prefix + key, "the volumes differ in size; the smallest size is used");
    if (!size.empty() &&
        (node.disk_capacity.empty() || read_size(size).value_or(0) < read_size(node.disk_capacity).value_or(0)))
      node.disk_capacity = size;
    const bool is_first = volume == volumes.front();  // a scenario has the metadata log in its first directory
    list_other_keys(volume, prefix, "type id " + key + (is_first ? " kraftMetadata" : ""),
                    "class deleteClaim selector overrides volumeAttributesClass", imported);
  }
}

void list_listeners(const Node* listeners, ImportedConfig& imported) {
  list_other_keys(listeners, "spec.kafka.listeners.", "", "plain", imported);  // the map of v1beta1
  for (const Node& listener : items_of(listeners)) {
    const std::string written = "listener " + text_at(&listener, "name");
    const bool tls = flag_of(listener.find("tls"), false);
    const bool sasl = !is_blank(listener.find("authentication")) && text_at(&listener, "authentication/type") != "tls";
    const std::string protocol = std::string{sasl ? "SASL_" : ""} + (tls ? "SSL" : "PLAINTEXT");
    const bool needs_tls =
        is_among(text_at(&listener, "type"), "route ingress") || text_at(&listener, "authentication/type") == "tls";
    if (needs_tls && !tls)
      imported.remark("Strimzi rejects the Kafka resource, because " + written +
                      " needs tls: true. The scenario assumes that you correct this.");
    if (needs_tls && !tls)
      imported.omit(written, "Strimzi rejects the Kafka resource, because this listener needs tls: true");
    else if (tls || sasl)
      imported.omit(written, "its clients need security.protocol: " + protocol);
    else
      imported.omit(written, "", OmissionKind::deployment);
    for (const Field& field : fields_of(listener.find("configuration")))
      if (field.key.starts_with("maxConnection")) imported.omit(written + ": " + field.key, "not imported");
  }
}

// One Kafka resource with its node pools.
class StrimziCluster {
 public:
  StrimziCluster(const Resource& kafka, const std::string& name, ImportedConfig& imported)
      : kafka_{kafka}, imported_{imported} {
    imported.place = kafka.place();
    base_.name = kafka.name;
    base_.cluster = name;
    base_.hosts = {kafka.name + "-kafka-bootstrap", kafka.name + "-kafka-brokers"};
  }

  void read(const std::vector<const Resource*>& pools) {
    read_version();
    read_mode();
    read_config();
    list_rest();
    const std::size_t first = imported_.nodes.size();
    const bool needs_annotation = is_old() && annotation(kafka_, "strimzi.io/node-pools") != "enabled";
    if (pools.empty() || (needs_annotation && kafka_.at("spec/kafka/replicas") != nullptr)) {
      for (const Resource* pool : pools)
        imported_.omit(pool->place(), "the Kafka resource lacks the annotation strimzi.io/node-pools: enabled",
                       OmissionKind::unused);
      read_without_pools();
    } else {
      for (const std::string key : {"replicas", "storage"})
        if (kafka_.at("spec/kafka/" + key) != nullptr)
          imported_.omit("spec.kafka." + key, "the node pools replace it", OmissionKind::unused);
      for (const Resource* pool : pools) read_pool(*pool);
    }
    imported_.place = kafka_.place();
    if (base_.zookeeper_servers == 0 && std::none_of(imported_.nodes.begin() + static_cast<std::ptrdiff_t>(first),
                                                     imported_.nodes.end(), is_controller))
      imported_.omit("the node pool of the controllers", "the files do not contain it; 1 controller is assumed");
    if (is_blank(kafka_.at("spec/kafka/rack"))) return;
    assume_three_racks(first, imported_);
    if (!is_among(kafka_.text("spec/kafka/rack/topologyKey"), "*zone"))
      imported_.omit("spec.kafka.rack", "its racks are not zones; correct cluster.racks");
  }

 private:
  bool is_old() const { return base_.zookeeper_servers > 0 || is_older(base_.version, 4, 0); }

  void read_version() {
    base_.version = kafka_.text("spec/kafka/version");
    const std::string image = kafka_.text("spec/kafka/image");
    if (const std::size_t at = image.rfind("-kafka-"); base_.version.empty() && at != std::string::npos)
      base_.version = image.substr(at + 7);
    if (!base_.version.empty() && !is_older(base_.version, 100, 0)) {
      imported_.omit("spec.kafka.version", "not a version of Kafka");
      base_.version.clear();
    }
    const std::string metadata = kafka_.text("spec/kafka/metadataVersion");
    if (metadata.empty()) return;
    if (base_.version.starts_with(metadata.substr(0, 3)))
      imported_.omit("spec.kafka.metadataVersion", "", OmissionKind::deployment);
    else
      imported_.omit("spec.kafka.metadataVersion", "the scenario has all features of its Kafka version");
  }

  void read_mode() {
    const Node* zookeeper = kafka_.at("spec/zookeeper");
    if (zookeeper == nullptr) return;
    const std::string kraft = annotation(kafka_, "strimzi.io/kraft");
    if (kraft == "enabled") return imported_.omit("spec.zookeeper", "KRaft is enabled", OmissionKind::unused);
    if (is_among(kraft, "migration rollback"))
      imported_.omit("strimzi.io/kraft", "the migration is not modelled; the scenario uses ZooKeeper");
    base_.zookeeper_servers =
        std::max(pod_count(zookeeper->find("replicas"), "spec.zookeeper.replicas", 3, imported_), 1);
    list_other_keys(zookeeper, "spec.zookeeper.", "replicas", "image logging metrics* jmxOptions", imported_);
  }

  void read_config() {
    for (const Field& field : fields_of(kafka_.at("spec/kafka/config"))) {
      const std::string name = lower_case(field.key);
      const bool newly_allowed = !is_old() && is_among(name, kNewlyAllowedOptions);
      if (newly_allowed && is_older(base_.version, 4, 1))
        imported_.remark("Strimzi 0.48 or later is assumed. Older versions ignore " + name + ".");
      if (is_among(name, kIgnoredOptions) && !is_among(name, kAllowedOptions) && !newly_allowed)
        imported_.omit(field.key, "Strimzi ignores it in spec.kafka.config", OmissionKind::unused);
      else
        base_.settings.push_back({field.key, known_text(field.value), field.key});
    }
    base_.settings.push_back({"security.inter.broker.protocol", "SSL", ""});
  }

  void list_rest() {
    list_annotations(kafka_, imported_);
    list_other_keys(kafka_.at("spec"), "spec.", "kafka zookeeper",
                    "entityOperator topicOperator kafkaExporter jmxTrans clusterCa clientsCa maintenanceTimeWindows",
                    imported_);
    list_other_keys(kafka_.at("spec/kafka"), "spec.kafka.",
                    "version metadataVersion replicas config storage rack listeners authorization quotas",
                    "image logging metrics* jmxOptions brokerRackInitImage tlsSidecar", imported_);
    list_listeners(kafka_.at("spec/kafka/listeners"), imported_);
    if (!is_blank(kafka_.at("spec/kafka/authorization")))
      imported_.omit("spec.kafka.authorization", "the scenario assumes that each client has the ACLs that it needs");
    if (!is_blank(kafka_.at("spec/kafka/quotas")))
      imported_.omit("spec.kafka.quotas", "add a default quota to the timeline with quota: default user");
  }

  void read_without_pools() {
    ImportedNode node = base_;
    if (kafka_.at("spec/kafka/replicas") == nullptr)
      imported_.omit("the node pools", "the files do not contain them; 3 brokers are assumed");
    node.count = std::max(pod_count(kafka_.at("spec/kafka/replicas"), "spec.kafka.replicas", 3, imported_), 1);
    if (base_.zookeeper_servers == 0) node.settings.push_back({"process.roles", "broker", ""});
    read_storage(kafka_.at("spec/kafka/storage"), "spec.kafka.storage", node, imported_);
    imported_.nodes.push_back(std::move(node));
  }

  void read_pool(const Resource& pool) {
    imported_.place = pool.place();
    ImportedNode node = base_;
    node.name = pool.name;
    node.count = pod_count(pool.at("spec/replicas"), "spec.replicas", 1, imported_);
    if (node.count == 0) return imported_.omit(pool.place(), "it has no pods", OmissionKind::unused);
    std::vector<std::string> role_names;
    for (const Node& role : items_of(pool.at("spec/roles"))) role_names.push_back(role.text);
    const std::string roles = joined(role_names, ",");
    if (base_.zookeeper_servers == 0)
      node.settings.push_back({"process.roles", roles.empty() ? "broker" : roles, ""});
    else if (roles == "controller")
      return imported_.omit(pool.place(), "the scenario uses ZooKeeper");
    read_storage(pool.at("spec/storage"), "spec.storage", node, imported_);
    list_annotations(pool, imported_);
    list_other_keys(pool.at("spec"), "spec.", "replicas roles storage", "", imported_);
    imported_.nodes.push_back(std::move(node));
  }

  const Resource& kafka_;
  ImportedConfig& imported_;
  ImportedNode base_;
};

// Finds the Kafka resource to which a pool, topic or user belongs.
class StrimziOwners {
 public:
  explicit StrimziOwners(const Resources& resources) {
    for (const Resource& resource : resources)
      if (resource.kind == "Kafka") kafkas_.push_back(&resource);
  }

  const std::vector<const Resource*>& kafkas() const { return kafkas_; }

  std::string name_of(const Resource& kafka) const {
    const auto namesakes =
        std::ranges::count_if(kafkas_, [&](const Resource* other) { return other->name == kafka.name; });
    return namesakes > 1 && !kafka.space.empty() ? kafka.space + "/" + kafka.name : kafka.name;
  }

  const Resource* find(const Resource& member) const {
    const std::string label = cluster_label(member);
    if (label.empty()) return kafkas_.size() == 1 ? kafkas_.front() : nullptr;
    const Resource* found = nullptr;
    for (const Resource* kafka : kafkas_) {
      std::string space =
          member.kind == "KafkaNodePool" ? "" : text_at(operator_for(member, *kafka), "watchedNamespace");
      if (space.empty()) space = kafka->space;
      if (kafka->name == label && member.is_in(space) && (found == nullptr || member.space == space)) found = kafka;
    }
    return found;
  }

  static const Node* operator_for(const Resource& member, const Resource& kafka) {
    return at(kafka.at("spec/entityOperator"), member.kind == "KafkaTopic" ? "topicOperator" : "userOperator");
  }

 private:
  std::vector<const Resource*> kafkas_;
};

void read_strimzi_topic(const Resource& resource, const std::string& cluster, ImportedConfig& imported) {
  ImportedTopic topic;
  topic.name = resource.text("spec/topicName");
  if (topic.name.empty()) topic.name = resource.name;
  topic.partitions = resource.text("spec/partitions");
  topic.replicas = resource.text("spec/replicas");
  topic.cluster.name = cluster;
  list_other_keys(resource.at("spec"), "spec.", "topicName partitions replicas config", "", imported);
  add_topic(std::move(topic), resource.at("spec/config"), imported);
}

}  // namespace

bool is_strimzi_resource(const Resource& resource) {
  return (resource.group.empty() || resource.group == "kafka.strimzi.io") &&
         is_among(resource.kind, "Kafka KafkaNodePool KafkaTopic KafkaUser");
}

void read_strimzi(const Resources& resources, ImportedConfig& imported) {
  const StrimziOwners owners{resources};
  std::map<const Resource*, std::vector<const Resource*>> pools;
  std::map<std::string, std::vector<const Resource*>> pools_without_kafka;
  for (const Resource& member : resources) {
    if (member.kind == "Kafka") continue;
    imported.place = member.place();
    const Resource* kafka = owners.find(member);
    const std::string cluster = kafka != nullptr ? owners.name_of(*kafka) : cluster_label(member);
    if (kafka == nullptr && !owners.kafkas().empty()) {
      imported.omit(member.place(), "its label strimzi.io/cluster and its namespace match no Kafka resource");
      continue;
    }
    if (kafka != nullptr && cluster_label(member).empty())
      imported.remark("Strimzi ignores a " + member.kind +
                      " without the label strimzi.io/cluster. The scenario has it.");
    if (member.kind == "KafkaNodePool") {
      (kafka != nullptr ? pools[kafka] : pools_without_kafka[cluster]).push_back(&member);
      continue;
    }
    if (kafka != nullptr && StrimziOwners::operator_for(member, *kafka) == nullptr)
      imported.remark("spec.entityOperator has no operator for a " + member.kind + ". A standalone one is assumed.");
    list_annotations(member, imported);
    if (member.kind == "KafkaTopic")
      read_strimzi_topic(member, cluster, imported);
    else
      read_strimzi_user(member, kafka, cluster, imported);
  }
  for (const Resource* kafka : owners.kafkas())
    StrimziCluster{*kafka, owners.name_of(*kafka), imported}.read(pools[kafka]);
  for (const auto& [name, members] : pools_without_kafka) {
    const Resource missing{nullptr, "", "Kafka", name, ""};
    StrimziCluster{missing, name, imported}.read(members);
    imported.omit("the Kafka resource", "the files do not contain it, so the brokers have Kafka's defaults");
  }
}

}  // namespace kafkasim::sim::kubernetes
