#include "sim/record/replay/switches.hpp"

#include <algorithm>
#include <string>
#include <vector>

#include "sim/record/replay/write.hpp"
#include "sim/scenario/model/scenario.hpp"
#include "sim/scenario/schema/kafka_settings.hpp"

namespace kafkasim::sim::page {
namespace {

struct Switch {
  std::string path, who, name, value;
  std::vector<std::string> among{};  // no other values; empty: any number
  std::string unit{};                // "s": an instant
};

void write_switch(JsonWriter& json, const Switch& one) {
  json.begin_object();
  write_text(json, "path", one.path);
  write_text(json, "who", one.who);
  write_text(json, "name", one.name);
  write_text(json, "value", one.value);
  if (!one.among.empty()) {
    json.key("among").begin_array();
    for (const std::string& value : one.among) json.string(value);
    json.end_array();
  }
  if (!one.unit.empty()) write_text(json, "unit", one.unit);
  json.end_object();
}

std::string acks_of(const ProducerSpec& producer) {
  for (const auto& [name, value] : setting_values(producer.config))
    if (name == "acks") return value;
  return "all";
}

// As many as there are replicas.
Switch least_in_sync(const TopicSpec& topic) {
  const int replicas =
      topic.assignment.empty() ? topic.replication_factor : static_cast<int>(topic.assignment.front().size());
  Switch one{"topics." + topic.name + ".config.min.insync.replicas", topic.name, "min.insync.replicas",
             std::to_string(topic.config.min_insync_replicas)};
  for (int number = 1; number <= replicas; ++number) one.among.push_back(std::to_string(number));
  return one;
}

Switch promise_of(const PipelineSpec& pipeline) {
  const std::vector<std::string> modes{"at_least_once", "at_most_once", "transactional"};
  return {"pipelines." + pipeline.name + ".delivery", pipeline.name, "delivery",
          modes[static_cast<std::size_t>(pipeline.mode)], modes};
}

// A group whose members differ is more than a number.
bool all_alike(const GroupSpec& group) {
  return group.assign.empty() && std::all_of(group.members.begin(), group.members.end(), [&](MemberSpec member) {
           member.number = group.prototype.number;
           return member == group.prototype;
         });
}

}  // namespace

void write_switches(JsonWriter& json, const Scenario& scenario) {
  json.key("switches").begin_array();
  for (const ProducerSpec& producer : scenario.producers)
    if (producer.member.empty())
      write_switch(
          json,
          {"producers." + producer.name + ".config.acks", producer.name, "acks", acks_of(producer), {"0", "1", "all"}});
  for (const TopicSpec& topic : scenario.topics)
    if (!topic.name.starts_with("__")) write_switch(json, least_in_sync(topic));
  for (const GroupSpec& group : scenario.consumers)
    if (const PipelineSpec& pipeline = group.prototype.pipeline; pipeline.on())
      write_switch(json, promise_of(pipeline));
    else if (all_alike(group))
      write_switch(
          json, {"consumers." + group.name + ".members", group.name, "members", std::to_string(group.members.size())});
  for (const Entry& entry : scenario.timeline)
    if (!entry.id.empty() && entry.when.kind == When::Kind::at && entry.when.at.low == entry.when.at.high)
      write_switch(json, {"timeline." + entry.id + ".at", entry.id, "at", seconds(entry.when.at.low), {}, "s"});
  json.end_array();
}

}  // namespace kafkasim::sim::page
