// Reads the clusters and topics of Confluent for Kubernetes.
#include <algorithm>

#include "sim/import/kubernetes/resources.hpp"

namespace kafkasim::sim::kubernetes {
namespace {

std::string confluent_cluster_name(const Resources& resources, const std::string& name, const std::string& space) {
  const auto namesakes = std::ranges::count_if(
      resources, [&](const Resource& other) { return other.kind == "Kafka" && other.name == name; });
  return namesakes > 1 && !space.empty() ? space + "/" + name : name;
}

ImportedNode confluent_node(const Resource& resource, const std::string& cluster, ImportedConfig& imported) {
  imported.place = resource.place();
  ImportedNode node;
  node.name = resource.name;
  node.cluster = cluster;
  node.count = std::max(pod_count(resource.at("spec/replicas"), "spec.replicas", 1, imported), 1);
  node.version = kafka_version_of_image(resource.text("spec/image/application"));
  node.disk_capacity = disk_size(resource.at("spec/dataVolumeCapacity"), "spec.dataVolumeCapacity", imported);
  std::string properties;
  for (const Node& line : items_of(resource.at("spec/configOverrides/server"))) properties += line.text + "\n";
  node.settings = settings_in_properties(properties);
  list_other_keys(resource.at("spec/configOverrides"), "spec.configOverrides.", "server", "log4j*", imported);
  list_other_keys(resource.at("spec/dependencies"), "spec.dependencies.", "kRaftController zookeeper", "", imported);
  list_other_keys(resource.at("spec"), "spec.",
                  "replicas image dataVolumeCapacity configOverrides dependencies rackAssignment",
                  "metricReporter metrics license storageClass telemetry oneReplicaPerNode clusterID", imported);
  return node;
}

// Returns the resource of a kind that `kafka` depends on. An empty `name` matches any name.
const Resource* confluent_dependency(const Resources& resources, const Resource& kafka, std::string_view kind,
                                     const std::string& name) {
  for (const Resource& other : resources)
    if (other.kind == kind && other.is_in(kafka.space) && (name.empty() || other.name == name)) return &other;
  return nullptr;
}

void read_confluent_cluster(const Resources& resources, const Resource& kafka, std::vector<const Resource*>& used,
                            ImportedConfig& imported) {
  const std::size_t first = imported.nodes.size();
  ImportedNode brokers = confluent_node(kafka, confluent_cluster_name(resources, kafka.name, kafka.space), imported);
  imported.omit("the defaults of Confluent for Kubernetes",
                "the scenario has Kafka's defaults; import the kafka.properties of a broker for the real values");
  if (const Node* kraft = kafka.at("spec/dependencies/kRaftController")) {
    brokers.settings.push_back({"process.roles", "broker", ""});
    if (const Resource* quorum =
            confluent_dependency(resources, kafka, "KRaftController", text_at(kraft, "clusterRef/name"))) {
      used.push_back(quorum);
      imported.nodes.push_back(confluent_node(*quorum, brokers.cluster, imported));
      imported.nodes.back().settings.push_back({"process.roles", "controller", ""});
    } else {
      imported.omit("spec.dependencies.kRaftController", "the files do not contain this KRaftController");
    }
  } else if (const Resource* zookeeper = confluent_dependency(resources, kafka, "Zookeeper", "")) {
    used.push_back(zookeeper);
    imported.place = zookeeper->place();
    brokers.zookeeper_servers = std::max(pod_count(zookeeper->at("spec/replicas"), "spec.replicas", 3, imported), 1);
    list_other_keys(zookeeper->at("spec"), "spec.", "replicas", "image *VolumeCapacity storageClass", imported);
  } else {
    brokers.zookeeper_servers = 3;
    imported.omit("the Zookeeper resource", "the files do not contain it; 3 servers are assumed");
  }
  imported.nodes.push_back(std::move(brokers));
  if (!is_blank(kafka.at("spec/rackAssignment"))) assume_three_racks(first, imported);
}

void read_confluent_topic(const Resources& resources, const Resource& resource, ImportedConfig& imported) {
  ImportedTopic topic;
  topic.name = is_blank(resource.at("spec/name")) ? resource.name : resource.text("spec/name");
  topic.partitions = resource.text("spec/partitionCount");
  topic.replicas = resource.text("spec/replicas");
  const std::string space = resource.text("spec/kafkaClusterRef/namespace");
  topic.cluster.name = confluent_cluster_name(resources, resource.text("spec/kafkaClusterRef/name"),
                                              space.empty() ? resource.space : space);
  list_other_keys(resource.at("spec"), "spec.", "name partitionCount replicas configs kafkaClusterRef", "kafkaRest*",
                  imported);
  add_topic(std::move(topic), resource.at("spec/configs"), imported);
}

}  // namespace

bool is_confluent_resource(const Resource& resource) {
  return resource.group == "platform.confluent.io" &&
         is_among(resource.kind, "Kafka KRaftController Zookeeper KafkaTopic");
}

void read_confluent(const Resources& resources, ImportedConfig& imported) {
  std::vector<const Resource*> used;
  for (const Resource& resource : resources)
    if (resource.kind == "Kafka") read_confluent_cluster(resources, resource, used, imported);
  for (const Resource& resource : resources) {
    imported.place = resource.place();
    if (resource.kind == "KafkaTopic")
      read_confluent_topic(resources, resource, imported);
    else if (resource.kind != "Kafka" && !std::ranges::contains(used, &resource))
      imported.omit("kind: " + resource.kind, "no Kafka resource in the files uses it");
  }
}

}  // namespace kafkasim::sim::kubernetes
