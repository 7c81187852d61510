#include "sim/present/advice/design_text.hpp"

#include <algorithm>
#include <utility>

#include "sim/common/util/strings.hpp"
#include "sim/scenario/edit/scenario_tree.hpp"
#include "sim/scenario/model/client_names.hpp"

namespace kafkasim::sim {
namespace {

using KeyTexts = std::vector<std::pair<std::string, std::string>>;

// The written keys follow `keys`, and Kafka's settings stand without their `config`.
void add_written_keys(const Node& section, KeyTexts& keys) {
  for (const Field& field : section.fields) {
    if (field.key.ends_with("config")) {
      add_written_keys(field.value, keys);
    } else if (std::ranges::none_of(keys, [&](const auto& key) { return key.first == field.key; })) {
      keys.emplace_back(field.key,
                        field.value.is_text() ? field.value.text : yaml_text(field.value, YamlStyle::one_line));
    }
  }
}

std::string design_line(const std::string& subject, KeyTexts keys, const Node* section) {
  if (section != nullptr) add_written_keys(*section, keys);
  std::vector<std::string> settings;
  for (const auto& [key, value] : keys) settings.push_back(key + "=" + value);
  return subject + ": " + joined(settings, ", ");
}

KeyTexts producer_keys(const ProducerConfig& config) {
  return {{"acks", config.acks == Acks::all ? "all" : std::to_string(static_cast<int>(config.acks))},
          {"enable.idempotence", config.enable_idempotence ? "true" : "false"}};
}

}  // namespace

std::vector<std::string> design_lines(const Design& design) {
  const Scenario& scenario = *design.scenario;
  const auto entries = [&](const char* section) {
    const Node* node = design.tree.find(section);
    return node == nullptr ? std::vector<Field>{} : node->fields;
  };
  KeyTexts cluster{{"kafka", scenario.kafka}, {"brokers", std::to_string(scenario.cluster.brokers)}};
  if (scenario.cluster.zookeeper == 0)
    cluster.emplace_back("controllers", std::to_string(scenario.cluster.controllers));
  std::vector<std::string> lines{design_line("Cluster", std::move(cluster), design.tree.find("cluster"))};
  const Node* topics = design.tree.find("topics");
  for (const TopicSpec& topic : scenario.topics) {
    KeyTexts keys{{"min.insync.replicas", std::to_string(topic.config.min_insync_replicas)}};
    if (topic.assignment.empty())
      keys.insert(keys.begin(), {{"partitions", std::to_string(topic.partitions)},
                                 {"replication.factor", std::to_string(topic.replication_factor)}});
    lines.push_back(design_line("Topic " + topic.name, std::move(keys), topics ? topics->find(topic.name) : nullptr));
  }
  for (const Field& producer : entries("producers")) {
    const auto spec = std::ranges::find_if(scenario.producers, [&](const ProducerSpec& candidate) {
      return without_instance(candidate.name) == producer.key;
    });
    lines.push_back(design_line("Producer " + producer.key,
                                spec == scenario.producers.end() ? KeyTexts{} : producer_keys(spec->config),
                                &producer.value));
  }
  for (const Field& pipeline : entries("pipelines"))
    lines.push_back(design_line("Pipeline " + pipeline.key, {}, &pipeline.value));
  for (const Field& group : entries("consumers")) lines.push_back(design_line("Group " + group.key, {}, &group.value));
  return lines;
}

}  // namespace kafkasim::sim
