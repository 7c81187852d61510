// Clusters as Strimzi describes them to Kubernetes.
#include <algorithm>

#include "sim/scenario/import/foreign.hpp"

namespace kafkasim::sim {

namespace {

void read_topic(const Node& document, const Node* spec, Foreign& found) {
  ForeignTopic topic;
  topic.name = text_of(find_below(spec, {"topicName"}));
  if (topic.name.empty()) topic.name = text_of(find_below(&document, {"metadata", "name"}));
  topic.partitions = text_of(find_below(spec, {"partitions"}));
  topic.replicas = text_of(find_below(spec, {"replicas"}));
  found.take_all(Section::topic, find_below(spec, {"config"}), topic.config);
  found.topics.push_back(std::move(topic));
}

}  // namespace

void read_resource(const Node& document, Foreign& found) {
  const std::string kind = text_of(document.find("kind"));
  const Node* spec = document.find("spec");
  if (kind.ends_with("List")) {  // as `kubectl get` prints several
    if (const Node* items = document.find("items"))
      for (const Node& item : items->items)
        if (!text_of(item.find("kind")).ends_with("List")) read_resource(item, found);
    return;
  }
  const std::string name = text_of(find_below(&document, {"metadata", "name"}));
  if (!name.empty()) found.place = name;
  if (kind == "Kafka") {
    ForeignBroker broker{count_of(text_of(find_below(spec, {"kafka", "replicas"}))), {}};
    found.take_all(Section::broker, find_below(spec, {"kafka", "config"}), broker.config);
    found.brokers.push_back(std::move(broker));
  } else if (kind == "KafkaNodePool") {
    const Node* roles = find_below(spec, {"roles"});
    const bool broker = roles == nullptr || std::any_of(roles->items.begin(), roles->items.end(),
                                                        [](const Node& role) { return role.text == "broker"; });
    if (broker) found.pooled += count_of(text_of(find_below(spec, {"replicas"})));
  } else if (kind == "KafkaTopic") {
    read_topic(document, spec, found);
  } else {
    found.leave("kind: " + kind, "", LeftOut::unknown);
  }
}

}  // namespace kafkasim::sim
