#include "sim/record/replay/editable_settings.hpp"

#include <algorithm>
#include <string>
#include <vector>

#include "sim/record/replay/json_helpers.hpp"
#include "sim/scenario/model/client_names.hpp"
#include "sim/scenario/model/scenario.hpp"
#include "sim/scenario/schema/kafka_settings.hpp"

namespace kafkasim::sim::page {
namespace {

struct EditableSetting {
  std::string path, owner, name, value;
  std::vector<std::string> choices{};  // the allowed values; empty allows any number
  std::string unit{};                  // "s" for a time
};

void write_editable(JsonWriter& json, const EditableSetting& setting) {
  json.begin_object();
  json.fields({{"path", setting.path}, {"who", setting.owner}, {"name", setting.name}, {"value", setting.value}});
  if (!setting.choices.empty()) {
    json.key("among").begin_array();
    for (const std::string& value : setting.choices) json.string(value);
    json.end_array();
  }
  if (!setting.unit.empty()) json.field("unit", setting.unit);
  json.end_object();
}

std::string acks_of(const ProducerSpec& producer) {
  for (const auto& [name, value] : setting_values(producer.config))
    if (name == "acks") return value;
  return "all";
}

// The choices range from 1 to the number of replicas.
EditableSetting min_isr_setting(const TopicSpec& topic) {
  const int replicas =
      topic.assignment.empty() ? topic.replication_factor : static_cast<int>(topic.assignment.front().size());
  EditableSetting setting{"topics." + topic.name + ".config.min.insync.replicas", topic.name, "min.insync.replicas",
                          std::to_string(topic.config.min_insync_replicas)};
  for (int number = 1; number <= replicas; ++number) setting.choices.push_back(std::to_string(number));
  return setting;
}

EditableSetting delivery_setting(const PipelineSpec& pipeline) {
  const std::vector<std::string> modes{"at_least_once", "at_most_once", "transactional"};
  return {"pipelines." + pipeline.name + ".delivery", pipeline.name, "delivery",
          modes[static_cast<std::size_t>(pipeline.mode)], modes};
}

// The number of members is editable only if they subscribe and are all configured alike.
bool has_uniform_members(const GroupSpec& group) {
  return group.assign.empty() && std::ranges::all_of(group.members, [&](MemberSpec member) {
           member.number = group.prototype.number;
           return member == group.prototype;
         });
}

}  // namespace

void write_editable_settings(JsonWriter& json, const Scenario& scenario) {
  json.key("switches").begin_array();
  for (const ProducerSpec& producer : scenario.producers) {
    const std::string name = without_instance(producer.name);  // instances share their settings
    if (producer.member.empty() && (producer.name == name || producer.name == name + "/1"))
      write_editable(json, {"producers." + name + ".config.acks", name, "acks", acks_of(producer), {"0", "1", "all"}});
  }
  for (const TopicSpec& topic : scenario.topics)
    if (!topic.name.starts_with("__")) write_editable(json, min_isr_setting(topic));
  for (const GroupSpec& group : scenario.consumers)
    if (const PipelineSpec& pipeline = group.prototype.pipeline; pipeline.on())
      write_editable(json, delivery_setting(pipeline));
    else if (has_uniform_members(group))
      write_editable(
          json, {"consumers." + group.name + ".members", group.name, "members", std::to_string(group.members.size())});
  for (const Entry& entry : scenario.timeline)
    if (!entry.id.empty() && entry.when.kind == When::Kind::at && entry.when.at.low == entry.when.at.high)
      write_editable(json, {"timeline." + entry.id + ".at", entry.id, "at", seconds(entry.when.at.low), {}, "s"});
  json.end_array();
}

}  // namespace kafkasim::sim::page
