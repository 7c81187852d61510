// Metrics of the schema registry and of its clients.
#include <algorithm>

#include "sim/run/metrics/metric_table.hpp"
#include "sim/run/world/consumer_driver.hpp"
#include "sim/run/world/host.hpp"
#include "sim/run/world/registry_state.hpp"

namespace kafkasim::sim {
namespace {

Value schema_version(const Asked& asked) {
  const RegistryState* registry = asked.view.registry();
  const Host* host = asked.view.find(asked.subject.process);
  if (registry == nullptr || host == nullptr || registry->clients[host->index].version == 0) return Value::none();
  return Value::integer(registry->clients[host->index].version);
}

Value latest_schema(const Asked& asked) {
  const RegistryState* registry = asked.view.registry();
  const TopicId topic = asked.view.topic(asked.subject.topic);
  if (registry == nullptr || !registry->subjects.contains(topic)) return Value::none();
  return Value::integer(registry->subjects.at(topic).back());
}

Value unreadable_offset(const Asked& asked) {
  if (asked.view.registry() == nullptr) return Value::none();
  const std::vector<TopicPartition> partitions = partitions_of(asked);
  for (const SchemaEvent& event : asked.view.registry()->events)
    if (event.kind >= SchemaEvent::Kind::unreadable && asked.view.consumer_driver(event.host) != nullptr &&
        asked.view.host(event.host).name.starts_with(asked.subject.group + "/") &&
        std::ranges::contains(partitions, event.partition))
      return Value::integer(event.offset.value());
  return Value::none();
}

constexpr Name kSchemaMetrics[] = {
    {"schema_version", "X", Measure::state, Dimension::count, domain::hosts,
     "The schema version of a producer or a member. It is none without a schema registry.", schema_version},
    {"latest_schema", "tp", Measure::state, Dimension::count, domain::producers,
     "The schema version that the registry has accepted last for the topic. It is none for a topic without `schemas`.",
     latest_schema},
    {"unreadable_offset", "G, tp", Measure::state, Dimension::count, domain::consumers,
     "The offset of the first record that the group could not deserialize, or none.", unreadable_offset},
};

}  // namespace

std::span<const Name> schema_names() { return kSchemaMetrics; }

}  // namespace kafkasim::sim
