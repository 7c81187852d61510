// Shortens the scenario of a large cluster, because a scenario file has a limited size and number of values.
#include <algorithm>
#include <map>

#include "sim/common/util/output_error.hpp"
#include "sim/import/import.hpp"
#include "sim/scenario/literals/text_file.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::size_t kSpareValues = 500;       // for the user's timeline
constexpr std::size_t kSpareBytes = 100 << 10;  // also for the comments

std::size_t yaml_values_in(const Node& node) {
  std::size_t count = 1 + node.fields.size();
  for (const Field& field : node.fields) count += yaml_values_in(field.value);
  for (const Node& item : node.items) count += yaml_values_in(item);
  return count;
}

bool fits_into_file(const Node& scenario) {
  return yaml_values_in(scenario) + kSpareValues <= kMaxValues &&
         yaml_text(scenario).size() + kSpareBytes <= kMaxFileBytes;
}

Node& ensure_field(Node& map, std::string_view key, Node::Kind kind) {
  if (map.find(key) == nullptr) map.fields.push_back({std::string{key}, {}, {}});
  map.find(key)->kind = kind;
  return *map.find(key);
}

void replace_assignment(Node& topic) {
  const Node* assignment = topic.find("assignment");
  if (assignment == nullptr) return;
  const std::size_t partitions = assignment->items.size();
  const std::size_t replicas = assignment->items.front().items.size();
  erase_field(topic, "assignment");
  ensure_field(topic, "partitions", Node::Kind::text).text = std::to_string(partitions);
  ensure_field(topic, "replication.factor", Node::Kind::text).text = std::to_string(replicas);
}

// If every topic has the key or the setting, its most common value becomes the default of the brokers.
void move_to_brokers(Node& scenario, std::string_view key, std::string_view broker_setting) {
  const auto holder = [&](Field& topic) {
    return topic.value.find(key) != nullptr ? &topic.value : topic.value.find("config");
  };
  std::map<std::string, int> counts;
  std::string common;
  for (Field& topic : scenario.find("topics")->fields) {
    const std::string value = text_of(find_below(holder(topic), {key}));
    if (value.empty()) return;
    const int count = ++counts[value];
    if (count > counts[common]) common = value;
  }
  Node& defaults = ensure_field(*scenario.find("cluster"), "config", Node::Kind::map);
  ensure_field(defaults, broker_setting, Node::Kind::text).text = common;
  for (Field& topic : scenario.find("topics")->fields) {
    Node& map = *holder(topic);
    if (text_of(map.find(key)) == common) erase_field(map, key);
    if (map.fields.empty()) erase_field(topic.value, "config");
  }
}

}  // namespace

void fit_into_file(Node& scenario, ImportedConfig& imported) {
  if (fits_into_file(scenario)) return;
  for (Field& topic : scenario.find("topics")->fields) replace_assignment(topic.value);
  imported.place.clear();
  imported.omit("the replica assignments", "too many for a scenario file; the topics have partition counts instead");
  imported.remark("The cluster is large, so the topics have partition counts instead of their replica assignments.");
  if (fits_into_file(scenario)) return;
  move_to_brokers(scenario, "partitions", "num.partitions");
  move_to_brokers(scenario, "replication.factor", "default.replication.factor");
  for (const KafkaSetting& setting : modelled_topic_settings())
    if (is_modelled(Section::broker, setting.details.inherits))
      move_to_brokers(scenario, setting.name, setting.details.inherits);
  imported.remark("To shorten the file, the most common values of the topics replace the defaults of the brokers.");
  if (!fits_into_file(scenario))
    throw OutputError{"the topics and their settings do not fit into a scenario file; import fewer topics"};
}

}  // namespace kafkasim::sim
