// What an operator asks of the cluster: elections, new topics and partitions, other settings, records and offsets.
#include <algorithm>

#include "core/protocol/broker_settings.hpp"
#include "sim/scenario/literals/number_parser.hpp"
#include "sim/scenario/model/admin_verbs.hpp"
#include "sim/scenario/model/client_verbs.hpp"
#include "sim/scenario/schema/kafka_settings.hpp"
#include "sim/scenario/sections/config_rules.hpp"
#include "sim/scenario/sections/group_protocol.hpp"
#include "sim/scenario/verbs/timeline_parts.hpp"
#include "sim/scenario/yaml/diagnostics.hpp"

namespace kafkasim::sim {

namespace {

/// Returns the name, and reports it if the topic is unknown.
std::string read_topic_name(Context& context, const Node& node) {
  if (!context.topics.contains(node.text))
    context.error(node.place, "unknown topic " + in_quotes(node.text) + hint(node.text, keys_of(context.topics)));
  return node.text;
}

void read_group_name(ActionReader& in, std::string& group) {
  if (!in.section.read(in.head.key, group)) return;
  if (const GroupSpec* joined = in.context.group_of_application(group)) group = joined->name;
  const auto known = in.context.groups.find(group);
  if (known == in.context.groups.end())
    in.context.error(in.head.value.place,
                     "unknown group " + in_quotes(group) + hint(group, keys_of(in.context.groups)));
}

/// `gets: INVALID_CONFIG`: the settings are there to be refused.
bool wants_refusal(const SectionReader& section, ErrorCode with = ErrorCode::INVALID_CONFIG) {
  const Field* gets = section.field("gets");
  return gets != nullptr && gets->value.is_text() &&
         (gets->value.text == name(with) || gets->value.text == exception_name(with));
}

void alter_group(ActionReader& in, const Node* set, const GroupSpec& group, verbs::AlterConfig& change) {
  if (group.share())
    return in.context.error(in.head.value.place,
                            "a change of a share group's settings is not modelled; write them in its 'config'");
  change.group = group.name;
  ConsumerConfig values = group.prototype.config;
  values.group = {};
  const UserSettings user = read_config(in.context, set, Section::consumer, values);
  for (const auto& [name, place] : user.places) {
    change.settings.push_back(name);
    if (!name.starts_with("consumer."))
      in.context.error(place,
                       in_quotes(name) + " is a setting of the client; use 'restart' with 'config' to change it");
  }
  change.set_on_group = values.group;
  if (group.prototype.config.group_protocol == GroupProtocol::classic)
    in.context.warning(in.head.value.place, "these settings apply only to members with group.protocol: consumer");
  // The controller compares the heartbeat interval with the session timeout, because that depends on earlier changes.
  for (const Violation& violation : exceeded_group_limits(in.context, user, values.group)) {
    change.topic.invalid_config = true;
    if (!wants_refusal(in.section)) in.context.error(violation.place, violation.text);
  }
}

/// `broker 2`, `all brokers`. What a running broker does not take needs a new start (DynamicBrokerConfig).
void alter_brokers(ActionReader& in, const Node* set, verbs::AlterConfig& change) {
  const auto target = read_target(in.context, in.head.value);
  if (!target) return;
  if (target->kind != TargetKind::broker && target->kind != TargetKind::all_brokers) {
    in.context.error(in.head.value.place,
                     "'alter_config' needs a topic, a consumer group, 'broker N' or 'all brokers'");
    return;
  }
  change.broker = target->kind == TargetKind::broker ? target->number : -1;
  const bool refusal = wants_refusal(in.section, ErrorCode::INVALID_REQUEST);
  BrokerConfig values;
  const UserSettings user = read_config(in.context, set, Section::broker, values, refusal);
  change.topic.invalid_config = user.refused;
  for (const auto& [name, place] : user.places) {
    change.settings.push_back(name);
    change.set_on_brokers.own |= dynamic_bit(name);
    if (name == "allow.everyone.if.no.acl.found")
      in.context.warning(place, "the authorizer reads " + in_quotes(name) + " only once; set it in cluster.config");
    if (is_dynamic(name)) continue;
    change.topic.invalid_config = true;
    if (refusal) continue;
    if (const KafkaSetting* setting = find_setting(Section::broker, name); setting && setting->details.dynamic)
      in.context.error(place, "kafkasim cannot change " + in_quotes(name) +
                                  " on a running broker, although Kafka can; set it in cluster.config");
    else
      in.context.error(place, in_quotes(name) +
                                  " is not a dynamic setting, so the broker returns INVALID_REQUEST; use 'restart' "
                                  "with 'config' to change it");
  }
  change.set_on_brokers.values = SharedValue{values};
  if (change.topic.invalid_config) return;
  SettingTexts all = in.context.broker_settings[std::max(in.context.first_broker, *change.broker)];
  const auto& altered = in.context.altered_broker_settings;
  for (const int scope : {-1, *change.broker})  // a broker's own dynamic settings override the cluster-wide ones
    if (const auto found = altered.find(scope); found != altered.end())
      for (const auto& [name, text] : found->second) all[name] = text;
  for (const Violation& violation : change_broker(all, user, BrokerCheck::while_running)) {
    change.topic.invalid_config = true;
    if (!refusal) in.context.error(violation.place, violation.text + ": the broker returns INVALID_REQUEST");
  }
  if (change.topic.invalid_config) return;
  for (const auto& [name, text] : user.texts) in.context.altered_broker_settings[*change.broker][name] = text;
}

/// The settings of a new topic (`complete`) or of a change. Invalid ones are an error unless the entry expects that.
UserSettings read_topic_settings(ActionReader& in, const Node* map, bool complete, TopicSpec& topic) {
  const bool refusal = wants_refusal(in.section);
  topic.config = in.context.topic_defaults;
  UserSettings user = read_config(in.context, map, Section::topic, topic.config, refusal);
  // After a change of the brokers' defaults, only the controller knows the topic's other settings.
  const auto violation =
      topic_violation(in.context, user, topic.config, complete && in.context.altered_broker_settings.empty());
  if (violation && !refusal)
    in.context.error(violation->place, violation->text + ": the controller returns INVALID_CONFIG");
  topic.invalid_config = user.refused || violation.has_value();
  return user;
}

}  // namespace

void declare_topics(Context& context, const Node& node, const Field& head, const Verb& verb) {
  if (!head.value.is_text()) return;
  const auto number = [&](std::string_view key, int otherwise) {
    const Node* value = node.find(key);
    if (value == nullptr || !value->is_text()) return otherwise;
    const auto read = read_integer(value->text);
    return read && *read >= 1 && *read <= 10000 ? static_cast<int>(*read) : otherwise;
  };
  if (verb.is<verbs::AddPartitions>()) {
    const auto known = context.topics.find(head.value.text);
    if (known != context.topics.end()) known->second = std::max(known->second, number("to", 1));
    return;
  }
  const bool known = context.topics.contains(head.value.text);
  if (known && !context.automatic_topics.contains(head.value.text)) return;  // the controller will say so
  if (!known) declare_name(context, head.value.text, "topic", head.value.place);
  const Node* assignment = node.find("assignment");
  const bool listed = assignment != nullptr && assignment->is_list() && !assignment->items.empty();
  int& most = context.topics[head.value.text];
  most = std::max(most, listed ? static_cast<int>(assignment->items.size()) : number("partitions", context.partitions));
}

void verbs::Elect::read(ActionReader& in) {
  read_partitions(in.context, in.section, "elect", true, partitions);
  unclean = in.section.get<std::string>("type") == "unclean";
}

void verbs::CreateTopic::read(ActionReader& in) {
  const SectionReader& section = in.section;
  section.read("create_topic", topic.name);
  topic.partitions = in.context.partitions;
  topic.replication_factor = in.context.replicas > 0 ? in.context.replicas : std::min(3, in.context.brokers);
  section.read("partitions", topic.partitions);
  const int brokers = in.context.brokers + static_cast<int>(in.context.added_brokers.size());
  if (section.read("replication.factor", topic.replication_factor) && topic.replication_factor > brokers)
    in.context.warning(section.field("replication.factor")->value.place,
                       "the replication factor is above the number of brokers, " + std::to_string(brokers) +
                           ": the request fails with INVALID_REPLICATION_FACTOR");
  read_assignment(in.context, section, topic);
  read_topic_settings(in, section.map("config"), true, topic);
}

void verbs::Fence::read(ActionReader& in) { TransactionCall::read(in); }

void verbs::AbortTransaction::read(ActionReader& in) {
  in.section.read("offset", offset);
  if (const Node* name = in.section.text("abort_transaction"))
    if (auto at = read_partition(in.context, name->text, name->place, false)) partitions.push_back(std::move(*at));
}

void verbs::AddPartitions::read(ActionReader& in) {
  if (in.head.value.is_text()) topic.name = read_topic_name(in.context, in.head.value);
  if (!in.section.wrote("to"))
    in.section.error("add_partitions", "'add_partitions' needs 'to': the new total number of partitions");
  read_assignment(in.context, in.section, topic);
  in.section.read("to", topic.partitions);
}

void verbs::AlterConfig::read(ActionReader& in) {
  const Node* set = in.section.map("set");
  if (!in.section.wrote("set")) in.section.error("alter_config", "'alter_config' needs 'set': { SETTING: VALUE }");
  const Node* whose = in.section.text("alter_config");
  if (whose == nullptr) return;
  if (whose->text.find(' ') != std::string::npos)
    return alter_brokers(in, set, *this);  // no name of a topic has a blank
  for (const GroupSpec& spec : in.groups)
    if (spec.name == whose->text) return alter_group(in, set, spec, *this);
  topic.name = whose->text;
  if (!in.context.topics.contains(topic.name)) {
    auto names = keys_of(in.context.topics);
    for (const auto& known : keys_of(in.context.groups)) names.push_back(known);
    return in.context.error(whose->place, "unknown topic or group " + in_quotes(topic.name) + hint(topic.name, names));
  }
  const UserSettings user = read_topic_settings(in, set, false, topic);
  for (const auto& [name, place] : user.places) settings.push_back(name);
}

/// `before: -1` is the high watermark, as in Kafka's own tool.
void verbs::DeleteRecords::read(ActionReader& in) {
  read_partitions(in.context, in.section, "delete_records", true, partitions);
  const Node* node = in.section.text("before");
  if (node == nullptr) {
    if (!in.section.wrote("before"))
      in.section.error("delete_records", "'delete_records' needs 'before': the first offset to keep, or end");
    return;
  }
  const auto offset = read_integer(node->text);
  if (node->text == "end")
    before = -1;
  else if (offset && *offset >= -1)
    before = *offset;
  else
    in.context.error(node->place, "'before' must be the first offset to keep, or end");
}

void verbs::ResetOffsets::read(ActionReader& in) {
  read_group_name(in, group);
  read_offsets(in.context, in.section, target.offsets);
  if (in.section.wrote("to") == in.section.wrote("offsets"))
    in.section.error("reset_offsets", "'reset_offsets' needs exactly one of 'to' and 'offsets'");
  if (in.section.wrote("offsets") && in.section.wrote("topics"))
    in.section.error("topics", "'offsets' already names the partitions; remove 'topics'");
  read_offset_to(in.context, in.section, target);
  read_partitions(in.context, in.section, "topics", true, target.partitions);
}

void verbs::DeleteGroup::read(ActionReader& in) { read_group_name(in, group); }

void verbs::DeleteTopic::read(ActionReader& in) {
  const Node* name = in.section.text("delete_topic");
  if (name == nullptr) return;
  if (name->text == "__consumer_offsets" || name->text == "__transaction_state" || name->text == "__share_group_state")
    return in.context.error(name->place, not_modelled("deleting an internal topic"));
  topic.name = read_topic_name(in.context, *name);
  topic.config = in.context.topic_defaults;  // the settings with which a broker would create it again
}

}  // namespace kafkasim::sim
