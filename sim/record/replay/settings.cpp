#include "sim/record/replay/settings.hpp"

#include <set>

#include "sim/common/text/number_format.hpp"
#include "sim/record/replay/editable_settings.hpp"
#include "sim/record/replay/json_helpers.hpp"
#include "sim/run/world/world.hpp"
#include "sim/scenario/model/control_verbs.hpp"
#include "sim/scenario/schema/kafka_settings.hpp"
#include "sim/scenario/schema/releases.hpp"
#include "sim/scenario/schema/share_settings.hpp"

namespace kafkasim::sim::page {
namespace {

void write_values(JsonWriter& json, const SettingValues& values) {
  for (const auto& [name, value] : values) json.field(name, value);
}

std::string rate_label(const RateSpec& rate) {
  if (rate.kind == RateSpec::Kind::none) return "none";
  if (rate.kind == RateSpec::Kind::max) return "unlimited";
  if (rate.kind == RateSpec::Kind::await) return "synchronous";
  if (rate.kind == RateSpec::Kind::steps) return "in steps";
  if (rate.per_1000s % 1000 == 0) return grouped(rate.per_1000s / 1000) + "/s";
  return seconds(rate.per_1000s * 1'000'000) + "/s";  // a decimal without trailing zeros
}

std::string key_text(const KeySpec& key) {
  std::string keys = grouped(key.keys) + " keys";
  switch (key.kind) {
    case KeySpec::Kind::none:
      return "none";
    case KeySpec::Kind::constant:
      return "always " + key.constant;
    case KeySpec::Kind::sequence:
      return keys + ", round-robin";
    case KeySpec::Kind::uniform:
      return keys;
    case KeySpec::Kind::zipf:
      return keys + ", Zipf distribution";
    case KeySpec::Kind::hot:
      return keys + ", one hot key";
  }
  return "";
}

constexpr const char* kPartitioners[] = {"default", "fixed", "round-robin", "custom"};
constexpr const char* kCommits[] = {"automatic",         "sync", "async", "sync after each record",
                                    "before processing", "none"};

std::string range_text(const DurationRange& range) {
  return short_duration(range.low) + (range.high == range.low ? "" : ".." + short_duration(range.high));
}

// Describes a timeline entry in enough detail to show whether two runs had the same faults.
std::string timeline_entry_text(const Entry& entry) {
  std::string text{entry.verb().name};
  for (const Target& target : entry.targets) text += " " + target.text;
  if (entry.when.kind == When::Kind::at) text += " at " + range_text(entry.when.at);
  if (entry.when.kind == When::Kind::condition) text += " when " + entry.when.condition;
  if (entry.lasts) text += " for " + range_text(*entry.lasts);
  for (const SettingText& setting : entry.action().new_settings()) text += " " + setting.name + "=" + setting.text;
  return text;
}

void write_clients(JsonWriter& json, const Scenario& scenario) {
  for (const ProducerSpec& producer : scenario.producers) {
    json.key(producer.name).begin_object();
    json.fields({{"rate", rate_label(producer.rate)},
                 {"key", key_text(producer.key)},
                 {"partitioner", kPartitioners[static_cast<std::size_t>(producer.partition.kind)]}});
    write_values(json, setting_values(producer.config));
    json.end_object();
  }
  for (const GroupSpec& group : scenario.consumers) {
    json.key(group.name).begin_object();
    const MemberSpec& member = group.members.empty() ? group.prototype : group.members.front();
    json.fields(
        {{"members", std::ssize(group.members)}, {"commit", kCommits[static_cast<std::size_t>(member.commit)]}});
    if (member.manual)
      json.field("time per record", "manual");
    else if (member.process.kind == DistributionSpec::Kind::constant)
      json.field("time per record", short_duration(Duration{member.process.first}));
    write_values(json, member_setting_values(member, scenario.cluster.config.share));
    json.end_object();
  }
}

}  // namespace

void write_settings(JsonWriter& json, const World& world) {
  const Scenario& scenario = world.scenario();
  json.key("settings").begin_object();
  json.key("brokers").begin_array();
  for (const Host& host : world.hosts)
    if (host.role == Role::broker) json.integer(host.node.value());
  json.end_array();
  json.key("racks").begin_object();
  for (const auto& [broker, rack] : scenario.cluster.racks) json.field(std::to_string(broker), rack);
  json.end_object();
  json.key("producers").begin_object();
  for (const ProducerSpec& producer : scenario.producers) {
    json.key(producer.name).begin_array();
    for (const std::string& topic : producer.topics) json.string(topic);
    json.end_array();
  }
  json.end_object();
  json.key("values").begin_object();
  // A client and a topic may have the same name. The topic is omitted in that case.
  std::set<std::string> taken{"cluster"};
  for (const ProducerSpec& producer : scenario.producers) taken.insert(producer.name);
  for (const GroupSpec& group : scenario.consumers) taken.insert(group.name);
  json.key("cluster").begin_object();
  json.field("brokers", scenario.cluster.brokers);
  write_values(json, setting_values(scenario.cluster.config));
  json.end_object();
  write_clients(json, scenario);
  for (const TopicSpec& topic : scenario.topics) {
    if (!taken.insert(topic.name).second) continue;
    json.key(topic.name).begin_object();
    json.fields({{"partitions", topic.partitions}, {"replication factor", topic.replication_factor}});
    write_values(json, without_newer_settings(setting_values(topic.config), scenario.release, Section::topic));
    json.end_object();
  }
  json.end_object();
  json.key("min_isr").begin_object();
  for (const TopicSpec& topic : scenario.topics) json.field(topic.name, topic.config.min_insync_replicas);
  json.end_object();
  json.key("timeline").begin_array();
  for (const Entry& entry : scenario.timeline)
    if (!entry.verb().only_observes && !entry.is<verbs::Wait>()) json.string(timeline_entry_text(entry));
  json.end_array();
  write_editable_settings(json, scenario);
  json.end_object();
}

}  // namespace kafkasim::sim::page
