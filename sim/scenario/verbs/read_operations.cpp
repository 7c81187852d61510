#include "sim/scenario/verbs/read_operations.hpp"

#include <algorithm>

#include "sim/scenario/literals/number_parser.hpp"
#include "sim/scenario/model/admin_verbs.hpp"
#include "sim/scenario/model/limits.hpp"
#include "sim/scenario/sections/config_rules.hpp"
#include "sim/scenario/verbs/timeline_parts.hpp"

namespace kafkasim::sim {
namespace {

void declare_rack(Context& context, const Node& entry, int id, ClusterSpec& cluster) {
  const Node* rack = entry.find("rack");
  if (rack == nullptr && !cluster.racks.empty())
    context.error(entry.place, "the cluster has racks, so 'add_broker' needs 'rack'");
  if (rack == nullptr || !rack->is_text()) return;
  if (cluster.racks.empty()) return context.error(rack->place, "the other brokers have no rack; write 'cluster.racks'");
  cluster.racks[id] = rack->text;
  context.racks.insert(rack->text);
}

// The entry's own reader reports an id that is not a number in range.
void declare_broker(Context& context, const Node& entry, const Node& value, ClusterSpec& cluster) {
  const auto number = read_integer(value.text);
  if (!number || *number < 1 || *number >= kFirstZooKeeperId) return;
  const int id = static_cast<int>(*number);
  if (cluster.has_broker(id))
    return context.error(value.place, "the cluster already has broker " + value.text +
                                          "; choose a new id, or write 'start: broker " + value.text + "'");
  if (cluster.is_voter(id))
    return context.error(value.place, "a controller has the node id " + value.text + "; choose another id");
  require_within(InputLimit::brokers, cluster.brokers + std::ssize(cluster.added_brokers) + 1, value.place);
  cluster.added_brokers.insert(id);
  context.added_brokers.insert(id);
  declare_rack(context, entry, id, cluster);
  context.broker_settings[id] = context.cluster_settings.texts;
  const Node* settings = entry.find("config");
  if (settings == nullptr || !settings->is_map()) return;
  BrokerConfig config = cluster.config;
  const UserSettings user = read_config(context, settings, Section::broker, config);
  start_broker(context, context.broker_settings[id], user);
  context.own_broker_settings.push_back(user);
  cluster.broker_configs[id] = config;
}

void read_broker_target(ActionReader& in) {
  constexpr std::string_view kPrefix = "broker ";
  if (const std::string& text = in.head.value.text; text.starts_with(kPrefix)) {
    in.section.text(in.head.key);
    return in.context.error(in.head.value.place, "write only the id of the broker: '" + std::string{in.head.key} +
                                                     ": " + text.substr(kPrefix.size()) + "'");
  }
  const auto id = in.section.get<int>(in.head.key);
  if (!id) return;
  if (in.head.key == "remove_broker" && read_broker_id(in.context, in.head.value.text, in.head.value.place) < 0) return;
  Target& target = in.entry.targets.emplace_back();
  target.kind = TargetKind::broker;
  target.number = *id;
  target.text = "broker " + std::to_string(*id);
  if (in.entry.when.kind == When::Kind::every)
    in.context.error(in.entry.place, in_quotes(in.head.key) + " cannot repeat; remove 'every'");
}

std::optional<std::int64_t> read_throttle(ActionReader& in) {
  const Node* node = in.section.text("throttle");
  if (node == nullptr) return std::nullopt;
  const std::string_view text = node->text;
  if (text == "none") return kUnlimited;
  const auto rate = text.ends_with("/s") ? read_size(text.substr(0, text.size() - 2)) : read_integer(text);
  if (rate && *rate >= 0) return *rate;
  in.context.error(node->place, "'throttle' must be a rate such as 10MB/s, a number of bytes per second, or none");
  return std::nullopt;
}

void check_deletion(Context& context, const Scenario& scenario, const Entry& entry) {
  const std::string& topic = entry.get<verbs::DeleteTopic>().topic.name;
  for (const GroupSpec& group : scenario.consumers)
    if (group.share() && std::ranges::contains(group.topics, topic))
      context.error(entry.place, not_modelled("deleting a topic that a share group reads"));
}

void warn_of_ignored_settings(Context& context, const Scenario& scenario) {
  std::vector<UserSettings> files = context.own_broker_settings;
  files.push_back(context.cluster_settings);
  for (const UserSettings& file : files)
    for (const std::string_view rate : {"leader.replication.throttled.rate", "follower.replication.throttled.rate"})
      if (file.has(rate))
        context.no_effect(file.place(rate, {}),
                          in_quotes(rate) + " has no effect in a broker's file; set it with 'alter_config'");
  if (!scenario.cluster.config.auto_create_topics_enable || !context.cluster_settings.has("auto.create.topics.enable"))
    return;
  const ClusterSpec& cluster = scenario.cluster;
  if (cluster.config.default_replication_factor > cluster.brokers + std::ssize(cluster.added_brokers))
    for (const TopicSpec& topic : scenario.automatic_topics)
      context.warning(topic.place,
                      "'default.replication.factor' is above the number of brokers, so no broker can "
                      "create " +
                          in_quotes(topic.name) + " automatically");
  for (const Entry& entry : scenario.timeline) {
    const auto* creation = entry.get_if<verbs::CreateTopic>();
    if (creation != nullptr && !context.automatic_topics.contains(creation->topic.name))
      context.warning(entry.place, "the simulator does not create " + in_quotes(creation->topic.name) +
                                       " automatically before this entry, although Kafka would if a client used it");
  }
}

}  // namespace

void declare_operations(Context& context, const Node* timeline, ClusterSpec& cluster) {
  if (timeline == nullptr || !timeline->is_list()) return;
  for (const Node& entry : timeline->items) {
    if (!entry.is_map()) continue;
    if (const Node* id = entry.find("add_broker"); id != nullptr && id->is_text())
      declare_broker(context, entry, *id, cluster);
    if (const Node* topic = entry.find("delete_topic"); topic != nullptr && topic->is_text()) {
      context.automatic_topics.emplace(topic->text, topic->place);
      if (const auto known = context.topics.find(topic->text); known != context.topics.end())
        known->second = std::max(known->second, context.partitions);
    }
  }
}

void complete_operations(Context& context, Scenario& scenario) {
  for (const auto& [name, place] : context.automatic_topics) {
    TopicSpec& topic = scenario.automatic_topics.emplace_back();
    topic.name = name;
    topic.partitions = context.partitions;
    topic.replication_factor = std::max(1, context.replicas);
    topic.config = context.topic_defaults;
    topic.place = place;
  }
  for (const Entry& entry : scenario.timeline) {
    if (entry.is<verbs::DeleteTopic>()) check_deletion(context, scenario, entry);
    if (entry.is<verbs::RemoveBroker>() && !entry.targets.empty() &&
        scenario.cluster.is_voter(entry.targets.front().number))
      context.error(entry.place, not_modelled("removing a combined node from the controller quorum"));
  }
  warn_of_ignored_settings(context, scenario);
}

void verbs::AddBroker::read(ActionReader& in) {
  read_broker_target(in);
  // declare_operations() has used these values. This reports a value of the wrong kind.
  in.section.text("rack");
  in.section.map("config");
}

void verbs::RemoveBroker::read(ActionReader& in) { read_broker_target(in); }

void verbs::Reassign::read(ActionReader& in) {
  read_partitions(in.context, in.section, "reassign", true, partitions);
  const bool cancel = in.section.get<bool>("cancel").value_or(false);
  throttle = read_throttle(in);
  if (cancel == (in.section.wrote("to") || in.section.wrote("throttle")))
    in.section.error("reassign", "'reassign' needs 'to: [BROKERS]' or 'throttle', or else 'cancel: true'");
  const auto brokers = in.section.items("to");
  if (brokers.empty()) return;
  const Field* gets = in.section.field("gets");  // null also if its value is malformed
  for (const Node* node : brokers) {
    const auto id = read_integer(node->text);
    // The controller rejects an unknown broker, and the entry may expect that.
    const bool rejected = gets != nullptr && id && *id >= 1 && *id < kFirstZooKeeperId &&
                          gets->value.text == "INVALID_REPLICA_ASSIGNMENT" && !throttle;
    replicas.push_back(rejected ? static_cast<int>(*id) : read_broker_id(in.context, node->text, node->place));
  }
}

}  // namespace kafkasim::sim
