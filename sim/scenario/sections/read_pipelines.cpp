// Reads the section `pipelines` (consume, process, produce). Each instance is a group member with a producer in the
// same process, so the readers of consumers and producers do most of the work.
#include <algorithm>
#include <initializer_list>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "sim/scenario/model/client_verbs.hpp"
#include "sim/scenario/model/limits.hpp"
#include "sim/scenario/schema/librdkafka_settings.hpp"
#include "sim/scenario/schema/releases.hpp"
#include "sim/scenario/sections/check_limits.hpp"
#include "sim/scenario/sections/client_library.hpp"
#include "sim/scenario/sections/operations/read_state_stores.hpp"
#include "sim/scenario/sections/read_racks.hpp"
#include "sim/scenario/sections/section_readers.hpp"
#include "sim/scenario/yaml/diagnostics.hpp"

namespace kafkasim::sim {

namespace {

constexpr Duration kCommitInterval = 100ms;  // commit.interval.ms of Kafka Streams with exactly_once_v2

void add_field(Node& map, std::string key, const Node& value) {
  map.fields.push_back({std::move(key), value.place, value});
}

/// Returns the settings of the pipeline's consumer or producer. Its own settings override those in the shared `config`.
Node settings_of_client(const SectionReader& section, Section role, ClientKind kind) {
  const bool consumer = role == Section::consumer;
  const Section client = section_of(role, kind);
  Node settings = map_node(section.place());
  if (const Node* shared = section.map("config"))
    for (const Field& field : shared->fields) {
      if (client == Section::producer && field.key == "client.rack") continue;  // only the consumer uses it
      const bool is_producer_setting = find_setting(section_of(Section::producer, kind), field.key) != nullptr;
      // An unknown setting goes only to the consumer, so it is reported once.
      if (find_setting(client, field.key) != nullptr || (consumer && !is_producer_setting))
        settings.fields.push_back(field);
    }
  if (const Node* own = section.map(consumer ? "consumer.config" : "producer.config"))
    for (const Field& field : own->fields) {
      std::erase_if(settings.fields, [&](const Field& existing) { return existing.key == field.key; });
      settings.fields.push_back(field);
    }
  return settings;
}

void copy_keys(const SectionReader& section, std::initializer_list<std::string_view> keys, Node& to) {
  for (const std::string_view key : keys)
    if (const Field* field = section.field(key)) to.fields.push_back(*field);
}

void read_delivery(Context& context, const SectionReader& section, PipelineSpec& pipeline) {
  const auto word = section.get<std::string>("delivery");
  if (word == "at_most_once") pipeline.mode = DeliveryMode::at_most_once;
  if (word == "transactional" || word == "exactly_once_v2") pipeline.mode = DeliveryMode::transactional;
  if (pipeline.transactional()) pipeline.span = kCommitInterval;
  for (const std::string_view key : {"transaction", "on.abort"})  // only a warning, so users can try another `delivery`
    if (const Field* field = section.field(key); field != nullptr && !pipeline.transactional())
      context.no_effect(field->place, in_quotes(key) + " has no effect without 'delivery: transactional'");
  if (const Node* node = section.map("transaction")) {
    const SectionReader inner(context, *node, "pipelines/*/transaction", section.shown() + ".transaction");
    TransactionSpec transaction;
    read_transaction_end(context, inner, transaction);
    pipeline.records = transaction.records;
    pipeline.span = transaction.span;
  }
  pipeline.seeks_back = section.get<std::string>("on.abort").value_or("seek") == "seek";
}

void read_input_and_output(Context& context, const SectionReader& section, PipelineSpec& pipeline,
                           std::vector<std::string>& from) {
  const auto names = section.items("from");
  if (names.empty() && !section.wrote("from"))
    section.error("from", section.shown() + " needs 'from': the input topics");
  for (const Node* name : names) {
    if (use_topic(context, *name) && std::ranges::contains(from, name->text))
      context.error(name->place, in_quotes(name->text) + " is listed twice");
    from.push_back(name->text);
  }
  const Node* to = section.text("to");
  if (to == nullptr) {
    if (!section.wrote("to")) section.error("to", section.shown() + " needs 'to': the output topic");
    return;
  }
  if (use_topic(context, *to)) pipeline.to = to->text;
  if (std::ranges::contains(from, to->text))
    context.error(to->place, section.shown() + " consumes " + in_quotes(to->text) +
                                 ", so its output would loop; write to a separate topic");
}

MemberSpec read_instance(Context& context, const SectionReader& section, const PipelineSpec& pipeline,
                         const std::vector<std::string>& from) {
  Node node = map_node(section.place());
  copy_keys(section, {"process", "start"}, node);
  const ClientKind kind = read_client(context, section, pipeline.name);
  Node settings = settings_of_client(section, Section::consumer, kind);
  // A transactional pipeline must not consume aborted records.
  if (pipeline.transactional() && settings.find("isolation.level") == nullptr)
    add_field(settings, "isolation.level", scalar_node("read_committed", section.place()));
  add_field(node, "config", settings);
  MemberSpec member;
  member.config = consumer_defaults(kind, context.rules);
  member.pipeline = pipeline;
  member.topics = from;
  member.commit = pipeline.transactional()                      ? CommitMode::none
                  : pipeline.mode == DeliveryMode::at_most_once ? CommitMode::before
                                                                : CommitMode::sync;
  const CommitMode commit = member.commit;
  read_member(context, SectionReader{context, node, "consumers/*/members/*", section.shown()}, member);
  read_slow_records(context, section, true, member.slow);
  if (member.commit != commit)
    section.error("delivery",
                  "enable.auto.commit: true conflicts with 'delivery', which decides when offsets are committed; "
                  "remove the setting");
  return member;
}

/// Reads the producer of the first instance. The other instances differ only in their names.
ProducerSpec read_sender(Context& context, const SectionReader& section, const PipelineSpec& pipeline,
                         const Place& place) {
  Node node = map_node(section.place());
  if (!pipeline.to.empty()) add_field(node, "topic", scalar_node(pipeline.to, section.place()));
  const bool librdkafka = context.librdkafka_clients.contains(pipeline.name);
  copy_keys(section, {"payload", "headers"}, node);
  if (librdkafka) copy_keys(section, {"client"}, node);
  Node settings =
      settings_of_client(section, Section::producer, librdkafka ? ClientKind::librdkafka : ClientKind::java);
  const Node* id = settings.find("transactional.id");
  if (pipeline.transactional() && id == nullptr)
    add_field(settings, "transactional.id", scalar_node(pipeline.name, section.place()));
  if (!pipeline.transactional() && id != nullptr) {  // only a warning, as in read_delivery()
    context.no_effect(id->place, "'transactional.id' has no effect without 'delivery: transactional'");
    std::erase_if(settings.fields, [](const Field& field) { return field.key == "transactional.id"; });
  }
  add_field(node, "config", settings);
  ProducerSpec sender;
  sender.name = pipeline.name;
  sender.place = place;
  sender.pipeline = pipeline.name;
  if (!pipeline.to.empty())
    read_producer(context, SectionReader{context, node, "producers/*", section.shown()}, sender);
  if (pipeline.stateful() && !sender.topics.empty()) sender.topics.push_back(pipeline.store.changelog);
  sender.manual_start = true;  // it starts with its consumer
  return sender;
}

/// Returns the group with this name. Adds the group if the scenario does not define it.
GroupSpec& group_of(Context& context, const SectionReader& section, const std::string& name, const MemberSpec& member,
                    const std::vector<std::string>& racks, Scenario& scenario) {
  const auto known =
      std::ranges::find_if(scenario.consumers, [&](const GroupSpec& group) { return group.name == name; });
  if (known != scenario.consumers.end()) {
    if (!known->assign.empty())
      section.error("group", in_quotes(name) + " uses 'assign', so a pipeline cannot join it; name another group");
    return *known;
  }
  const Node* written = section.text("group");
  declare_name(context, name, "consumer group", written == nullptr ? section.place() : written->place);
  GroupSpec group;
  group.name = name;
  group.place = section.place();
  group.prototype = member;
  group.racks = racks;
  scenario.consumers.push_back(std::move(group));
  return scenario.consumers.back();
}

/// Adds the producer of one more instance, which runs in the process of `member`.
void add_instance(std::vector<ProducerSpec>& producers, const std::string& group, const MemberSpec& member) {
  const PipelineSpec& pipeline = member.pipeline;
  const auto in_pipeline = [&](const ProducerSpec& producer) { return producer.pipeline == pipeline.name; };
  const auto first = std::ranges::find_if(producers, in_pipeline);
  if (first == producers.end()) return;  // the error has been reported already
  const std::string suffix = std::to_string(std::ranges::count_if(producers, in_pipeline) + 1);
  ProducerSpec sender = *first;
  std::string& id = sender.transactional_id;
  if (id.ends_with("-1") && std::next(first) != producers.end() && in_pipeline(*std::next(first)))
    id.resize(id.size() - 2);
  if (!id.empty()) id += "-" + suffix;
  sender.name = pipeline.name + "/" + suffix;
  sender.member = group + "/" + std::to_string(member.number);
  sender.rack = member.rack;
  producers.push_back(std::move(sender));
}

/// Warns if the output of a pipeline flows back into its input through other pipelines.
void warn_of_cycles(Context& context, const std::vector<GroupSpec>& groups) {
  std::multimap<std::string, const MemberSpec*> consumers;  // by topic, one instance of each pipeline
  std::set<std::string> listed;
  for (const GroupSpec& group : groups)
    for (const MemberSpec& member : group.members)
      if (member.pipeline.on() && listed.insert(member.pipeline.name).second)
        for (const std::string& topic : member.topics) consumers.emplace(topic, &member);
  std::set<std::string> warned;
  for (const GroupSpec& group : groups)
    for (const MemberSpec& member : group.members) {
      const bool reads_own_output =  // already an error
          std::ranges::contains(member.topics, member.pipeline.to);
      if (!member.pipeline.on() || reads_own_output || !warned.insert(member.pipeline.name).second) continue;
      std::set<std::string> reached{member.pipeline.to};
      std::vector<std::string> next{member.pipeline.to};
      while (!next.empty()) {
        const auto [begin, end] = consumers.equal_range(next.back());
        next.pop_back();
        for (auto it = begin; it != end; ++it)
          if (reached.insert(it->second->pipeline.to).second) next.push_back(it->second->pipeline.to);
      }
      const auto looping_topic =
          std::ranges::find_if(member.topics, [&](const std::string& topic) { return reached.contains(topic); });
      if (looping_topic == member.topics.end()) continue;
      for (const GroupSpec& other : groups)  // warn only once for each cycle
        for (const MemberSpec& instance : other.members)
          if (reached.contains(instance.pipeline.to)) warned.insert(instance.pipeline.name);
      context.warning(group.place, "the output of " + in_quotes(member.pipeline.name) +
                                       " flows back into its input topic " + in_quotes(*looping_topic) +
                                       ", so records loop forever");
    }
}

}  // namespace

void read_pipelines(Context& context, const Node* node, Scenario& scenario) {
  if (node == nullptr) return;
  for (const Field& field : node->fields) {
    declare_name(context, field.key, "pipeline", field.place);
    const SectionReader section(context, field.value, "pipelines/*", "pipelines." + field.key);
    context.in_pipeline = true;
    PipelineSpec pipeline;
    pipeline.name = field.key;
    std::vector<std::string> from;
    read_input_and_output(context, section, pipeline, from);
    read_delivery(context, section, pipeline);
    read_state_store(context, section, from, pipeline, scenario);
    const int instances = section.get<int>("instances").value_or(0);
    MemberSpec member = read_instance(context, section, pipeline, from);
    const std::vector<std::string> racks = read_client_racks(context, section);
    member.rack = only_rack(racks);
    if (const auto method = section.get<std::string>("deduplicate"))
      member.deduplicate = method == "id"       ? Deduplicate::id
                           : method == "offset" ? Deduplicate::offset
                                                : Deduplicate::none;
    ProducerSpec sender = read_sender(context, section, pipeline, field.place);
    sender.principal = member.principal = read_principal(section, field.key);
    if (const Field* span = section.field("transaction"); span != nullptr && pipeline.transactional())
      warn_of_long_transactions(context, span->place, pipeline.span, sender.config);
    const std::string name = section.get<std::string>("group").value_or(field.key + "-group");
    GroupSpec& group = group_of(context, section, name, member, racks, scenario);
    if (group.prototype.config.client.is_librdkafka()) context.librdkafka_clients.insert(group.name);
    add_topics(group, member);
    context.usage.add(InputLimit::members, std::max(1, instances), field.place);
    count_member_copies(context, member, std::max(1, instances), field.place);
    count_producer_copies(context, sender, std::max(1, instances), field.place);
    const std::string id = sender.transactional_id;
    for (int number = 1; number <= std::max(1, instances); ++number) {
      const std::string suffix = std::to_string(number);
      member.number = group.members.empty() ? 1 : group.members.back().number + 1;
      sender.rack = member.rack = rack_in_turn(racks, number);
      group.members.push_back(member);
      sender.member = group.name + "/" + std::to_string(member.number);
      if (instances > 0) sender.name = field.key + "/" + suffix;
      if (instances > 1 && !id.empty()) sender.transactional_id = id + "-" + suffix;
      scenario.producers.push_back(sender);
    }
    context.producers[field.key] = instances;
    context.pipelines.insert(field.key);
    context.groups[group.name] = static_cast<int>(group.members.size());
    context.in_pipeline = false;
  }
  warn_of_cycles(context, scenario.consumers);
}

void add_joining_instances(Scenario& scenario) {
  for (const GroupSpec& group : scenario.consumers) {
    int number = 0;  // the highest member number so far
    for (const MemberSpec& member : group.members) number = std::max(number, member.number);
    for (const Entry& entry : scenario.timeline)
      for (const Target& target : entry.targets)
        for (int i = 0;
             entry.is<verbs::Join>() && target.name == group.name && i < joining_members(entry, scenario.duration);
             ++i) {
          const MemberSpec& settings = entry.targets.size() == 1 ? entry.get<verbs::Join>().member : group.prototype;
          ++number;
          if (settings.pipeline.on()) add_instance(scenario.producers, group.name, group.new_member(settings, number));
        }
  }
}

}  // namespace kafkasim::sim
