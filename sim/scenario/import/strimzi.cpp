// Imports the Kubernetes resources of the Strimzi operator.
#include <algorithm>

#include "sim/scenario/import/imported_config.hpp"

namespace kafkasim::sim {

namespace {

void read_topic(const Node& document, const Node* spec, ImportedConfig& imported) {
  ImportedTopic topic;
  topic.name = text_of(find_below(spec, {"topicName"}));
  if (topic.name.empty()) topic.name = text_of(find_below(&document, {"metadata", "name"}));
  topic.partitions = text_of(find_below(spec, {"partitions"}));
  topic.replicas = text_of(find_below(spec, {"replicas"}));
  imported.add_settings(Section::topic, find_below(spec, {"config"}), topic.config);
  imported.topics.push_back(std::move(topic));
}

}  // namespace

void read_strimzi_resource(const Node& document, ImportedConfig& imported) {
  const std::string kind = text_of(document.find("kind"));
  const Node* spec = document.find("spec");
  if (kind.ends_with("List")) {  // `kubectl get` prints several resources as a list
    if (const Node* items = document.find("items"))
      for (const Node& item : items->items)
        if (!text_of(item.find("kind")).ends_with("List")) read_strimzi_resource(item, imported);
    return;
  }
  const std::string name = text_of(find_below(&document, {"metadata", "name"}));
  if (!name.empty()) imported.place = name;
  if (kind == "Kafka") {
    ImportedBroker broker{parse_count(text_of(find_below(spec, {"kafka", "replicas"}))), {}};
    imported.add_settings(Section::broker, find_below(spec, {"kafka", "config"}), broker.config);
    imported.brokers.push_back(std::move(broker));
    imported.add_release(text_of(find_below(spec, {"kafka", "version"})));
    if (const Node* zookeeper = find_below(spec, {"zookeeper"}))
      imported.zookeeper_servers = std::max(parse_count(text_of(zookeeper->find("replicas"))), 1);
  } else if (kind == "KafkaNodePool") {
    const Node* roles = find_below(spec, {"roles"});
    const auto has_role = [roles](std::string_view wanted) {
      return roles != nullptr && std::any_of(roles->items.begin(), roles->items.end(),
                                             [wanted](const Node& role) { return role.text == wanted; });
    };
    const int replicas = parse_count(text_of(find_below(spec, {"replicas"})));
    const bool broker = roles == nullptr || has_role("broker");
    if (broker) imported.pool_brokers += replicas;
    if (!has_role("controller")) return;
    imported.has_kraft_roles = true;
    (broker ? imported.pool_combined : imported.controllers) += replicas;
  } else if (kind == "KafkaTopic") {
    read_topic(document, spec, imported);
  } else {
    imported.omit("kind: " + kind, "", OmissionKind::unknown);
  }
}

}  // namespace kafkasim::sim
