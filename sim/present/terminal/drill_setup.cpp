#include "sim/present/terminal/drill_setup.hpp"

#include <algorithm>
#include <set>
#include <type_traits>
#include <utility>

#include "core/protocol/topic_settings.hpp"
#include "sim/common/text/message.hpp"
#include "sim/record/recorder/labels.hpp"
#include "sim/record/result/result.hpp"
#include "sim/scenario/model/client_names.hpp"
#include "sim/scenario/schema/kafka_settings.hpp"
#include "sim/scenario/schema/releases.hpp"
#include "sim/scenario/schema/share_settings.hpp"

namespace kafkasim::sim {
namespace {

// The description of the cluster, a topic, a queue or a client.
struct SetupItem {
  const char* title;  // a message id
  std::string name;
  std::vector<Message> facts{};
  std::vector<std::string> destinations{};  // the topics and queues that it uses
  bool reads = false;                       // whether it is a consumer; a consumer makes all of its topics relevant
};

// The texts that decide which settings matter.
struct SetupSource {
  std::string_view file;
  std::string question;  // with its answers and its explanation
};

Message setting_fact(const std::string& name, const std::string& value) {
  return {"drill.setup.setting", {{"name", name}, {"value", value}}};
}

template <class Config>
SettingValues default_values(const Config& config, const Rules& rules) {
  if constexpr (std::is_same_v<Config, ProducerConfig>)
    return setting_values(producer_defaults(config.client.kind, rules));
  if constexpr (std::is_same_v<Config, ConsumerConfig>)
    return setting_values(consumer_defaults(config.client.kind, rules));
  if constexpr (std::is_same_v<Config, TopicConfig>) return setting_values(topic_defaults(broker_defaults(rules)));
  return setting_values(broker_defaults(rules));
}

// The settings that the question mentions, and those that the file changes. Nearly all files start their groups at the
// earliest offset, and that alone decides no question.
template <class Config>
void add_settings(const Config& config, const Rules& rules, const SetupSource& source, std::vector<Message>& facts) {
  const SettingValues defaults = default_values(config, rules);
  if constexpr (requires { config.client; })
    if (config.client.is_librdkafka()) facts.push_back(setting_fact("client", "librdkafka"));
  const auto is_mentioned = [](std::string_view text, const std::string& name) {
    // A mention of request.timeout.ms or min.insync.replicas means the client's or the topic's setting.
    if (std::is_same_v<Config, BrokerConfig> && other_section(Section::broker, name)) return false;
    for (std::size_t at = text.find(name); at != std::string_view::npos; at = text.find(name, at + 1))
      if (at == 0 || text[at - 1] != '.') return true;
    return false;
  };
  for (const auto& setting : setting_values(config))
    if (is_mentioned(source.question, setting.first) ||
        (!std::ranges::contains(defaults, setting) && source.file.contains(setting.first) &&
         setting.first != "auto.offset.reset"))
      facts.push_back(setting_fact(setting.first, setting.second));
}

SetupItem brokers_of(const Scenario& scenario, const SetupSource& source) {
  SetupItem cluster{"drill.setup.cluster", "", {{"drill.setup.brokers", {{"brokers", scenario.cluster.brokers}}}}};
  std::set<std::string> racks;
  for (const auto& [broker, rack] : scenario.cluster.racks) racks.insert(rack);
  if (!racks.empty()) cluster.facts.front().set({"racks", racks.size()});
  if (scenario.release != kDefaultRelease) cluster.facts.push_back({"name.release", {{"version", scenario.kafka}}});
  if (const Message mode = describe_control_plane(scenario.cluster)) cluster.facts.push_back(mode);
  add_settings(scenario.cluster.config, scenario.rules, source, cluster.facts);
  return cluster;
}

SetupItem topic_of(const TopicSpec& spec, const Rules& rules, const SetupSource& source) {
  const auto replicas = spec.assignment.empty() ? spec.replication_factor : std::ssize(spec.assignment.front());
  const auto partitions = spec.assignment.empty() ? spec.partitions : std::ssize(spec.assignment);
  SetupItem topic{"drill.setup.topic", spec.name};
  topic.facts.push_back({"drill.setup.partitions", {{"partitions", partitions}, {"replicas", replicas}}});
  if (spec.preload)
    topic.facts.push_back({"drill.setup.preload", {{"records", spec.preload->records}, {"partitions", partitions}}});
  add_settings(spec.config, rules, source, topic.facts);
  return topic;
}

Message writes_fact(const std::vector<std::string>& targets, const RateSpec& rate) {
  return {"drill.setup.writes", {{"targets", targets}, {"rate", rate_text(rate)}}};
}

SetupItem producer_of(const ProducerSpec& spec, const SetupSource& source) {
  SetupItem producer{"drill.setup.producer", spec.name, {writes_fact(spec.topics, spec.rate)}};
  if (spec.key.kind != KeySpec::Kind::none) producer.facts.emplace_back("drill.setup.keys");
  if (!spec.transactional_id.empty()) producer.facts.push_back(setting_fact("transactional.id", spec.transactional_id));
  add_settings(spec.config, spec.config.client.rules, source, producer.facts);
  return producer;
}

void add_processing_time(const DistributionSpec& process, const char* id, std::vector<Message>& facts) {
  if (process.kind == DistributionSpec::Kind::constant && process.first > 0)
    facts.push_back({id, {{"time", Duration{process.first}}}});
}

SetupItem pipeline_of(const GroupSpec& group, const MemberSpec& member, const SetupSource& source) {
  static constexpr const char* kModes[] = {"drill.setup.at-least-once", "drill.setup.at-most-once",
                                           "drill.setup.transactional"};
  SetupItem pipeline{"drill.setup.pipeline", member.pipeline.name};
  std::vector<Message>& facts = pipeline.facts;
  facts.push_back({"drill.setup.pipeline-topics", {{"input", member.topics}, {"output", member.pipeline.to}}});
  if (group.members.size() > 1) facts.push_back({"drill.setup.instances", {{"count", group.members.size()}}});
  add_processing_time(member.process, "drill.setup.record-time", facts);
  add_processing_time(member.slow.process, "drill.setup.slow-record-time", facts);
  facts.emplace_back(kModes[static_cast<std::size_t>(member.pipeline.mode)]);
  add_settings(member.config, member.config.client.rules, source, facts);
  std::erase(facts, setting_fact("enable.auto.commit", "false"));  // the mode implies it
  return pipeline;
}

SetupItem group_of(const GroupSpec& spec, const ShareBrokerConfig& broker, const SetupSource& source) {
  static constexpr const char* kCommits[] = {nullptr,
                                             "drill.setup.commit-sync",
                                             "drill.setup.commit-async",
                                             "drill.setup.commit-record",
                                             "drill.setup.commit-before",
                                             "drill.setup.commit-none"};
  const MemberSpec& member = spec.members.empty() ? spec.prototype : spec.members.front();
  if (member.pipeline.on()) return pipeline_of(spec, member, source);
  std::vector<std::string> sources = spec.topics;
  for (const AssignedPartition& assigned : spec.assign)
    sources.push_back(assigned.topic + "-" + std::to_string(assigned.partition));
  SetupItem group{spec.share() ? "drill.setup.share-group" : "drill.setup.group", spec.name};
  std::vector<Message>& facts = group.facts;
  facts.push_back({"drill.setup.consumers", {{"count", spec.members.size()}, {"sources", sources}}});
  if (member.is_static) facts.emplace_back("drill.setup.static");
  if (member.workers.threads > 0) facts.push_back({"drill.setup.threads", {{"count", member.workers.threads}}});
  add_processing_time(member.process, "drill.setup.record-time", facts);
  add_processing_time(member.slow.process, "drill.setup.slow-record-time", facts);
  const char* const commits = kCommits[static_cast<std::size_t>(member.commit)];
  if (commits != nullptr) facts.emplace_back(commits);
  if (spec.share()) {
    const SettingValues defaults = default_share_member_values({});
    for (const auto& setting : member_setting_values(member, broker))
      if (!std::ranges::contains(defaults, setting) || source.question.contains(setting.first))
        facts.push_back(setting_fact(setting.first, setting.second));
    return group;
  }
  add_settings(member.config, member.config.client.rules, source, facts);
  if (commits != nullptr) std::erase(facts, setting_fact("enable.auto.commit", "false"));  // the mode implies it
  return group;
}

SetupItem queue_of(const QueueSpec& queue) {
  static constexpr const char* kKinds[] = {"drill.setup.classic-queue", "drill.setup.quorum-queue", "drill.setup.sqs",
                                           "drill.setup.redis", "drill.setup.direct-calls"};
  return {queue.kind == QueueKind::service ? "drill.setup.service" : "drill.setup.queue",
          queue.name,
          {Message{kKinds[static_cast<std::size_t>(queue.kind)]}}};
}

SetupItem sender_of(const SenderSpec& sender) {
  return {"drill.setup.producer", sender.name, {writes_fact(sender.queues, sender.rate)}};
}

SetupItem receiver_of(const QueueGroupSpec& spec) {
  SetupItem consumer{"drill.setup.queue-consumer", spec.name};
  consumer.facts.push_back({"drill.setup.consumers", {{"count", spec.members}, {"sources", spec.queue}}});
  add_processing_time(spec.process, "drill.setup.message-time", consumer.facts);
  add_processing_time(spec.slow.process, "drill.setup.slow-message-time", consumer.facts);
  if (spec.prefetch) consumer.facts.push_back({"drill.setup.prefetch", {{"count", *spec.prefetch}}});
  return consumer;
}

std::vector<SetupItem> setup_items(const Scenario& scenario, const SetupSource& source) {
  std::vector<SetupItem> items;
  const auto add = [&](SetupItem item, std::vector<std::string> destinations, bool reads = false) {
    items.push_back(std::move(item));
    items.back().destinations = std::move(destinations);
    items.back().reads = reads;
  };
  std::vector<std::string> topics;
  for (const TopicSpec& topic : scenario.topics) topics.push_back(topic.name);
  if (!topics.empty()) add(brokers_of(scenario, source), topics);  // a scenario without topics has only queues
  for (const TopicSpec& topic : scenario.topics)
    if (!topic.name.starts_with("__")) add(topic_of(topic, scenario.rules, source), {topic.name});
  for (const ProducerSpec& producer : scenario.producers) {
    const std::string client = without_instance(producer.name);
    if (!producer.member.empty() || items.back().name == client) continue;  // one instance represents all
    const auto instances = std::ranges::count_if(
        scenario.producers, [&](const ProducerSpec& other) { return other.name.starts_with(client + "/"); });
    add(producer_of(producer, source), producer.topics);
    items.back().name = client;
    if (instances > 1) items.back().facts.front().set({"instances", instances});
  }
  for (const GroupSpec& group : scenario.consumers) {
    std::vector<std::string> read = group.topics;
    for (const AssignedPartition& assigned : group.assign) read.push_back(assigned.topic);
    for (const MemberSpec& member : group.members) {
      read.append_range(member.topics);
      for (const RetryTopic& retry : member.failure.retry_topics) read.push_back(retry.topic);
      for (const std::string& to : {member.failure.dead_letter, member.pipeline.to})
        if (!to.empty()) read.push_back(to);
    }
    add(group_of(group, scenario.cluster.config.share, source), std::move(read), true);
  }
  for (const QueueSpec& queue : scenario.queues) add(queue_of(queue), {queue.name});
  for (const SenderSpec& sender : scenario.senders) add(sender_of(sender), sender.queues);
  for (const QueueGroupSpec& group : scenario.receivers) add(receiver_of(group), {group.queue}, true);
  return items;
}

// Collects the words of the expectations that decide a question, such as "billing", "orders-0" and "p".
void add_words(const std::vector<ExpectLine>& lines, std::set<std::string>& words) {
  for (const ExpectLine& line : lines) {
    std::string word;
    for (const char c : line.text + " ") {
      const bool part = (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
      if (part || c == '-' || c == '_' || c == '.') {
        word += c;
        continue;
      }
      const std::size_t dash = word.rfind('-');
      if (dash != std::string::npos) words.insert(word.substr(0, dash));  // the topic of a partition
      words.insert(std::exchange(word, {}));
    }
    for (const auto& alternative : line.any) add_words(alternative, words);
  }
}

// If there are many items, keeps only those that the question concerns, such as one queue of several and its clients.
void keep_relevant_items(const AskSpec& ask, std::vector<SetupItem>& items) {
  constexpr std::size_t kMostItems = 9;
  if (items.size() <= kMostItems) return;
  std::set<std::string> words, destinations;
  for (const AnswerSpec& answer : ask.answers) add_words(answer.lines, words);
  for (const SetupItem& item : items)
    if (!item.name.empty() && words.contains(item.name)) destinations.insert_range(item.destinations);
  if (destinations.empty()) return;
  const auto concerned = [&](const SetupItem& item) {
    return std::ranges::any_of(item.destinations,
                               [&](const std::string& place) { return destinations.contains(place); });
  };
  for (std::size_t before = 0; before != destinations.size();) {
    before = destinations.size();
    for (const SetupItem& item : items)
      if (item.reads && concerned(item)) destinations.insert_range(item.destinations);
  }
  std::erase_if(items, [&](const SetupItem& item) { return !concerned(item); });
}

}  // namespace

std::vector<std::string> setup_lines(const std::vector<std::shared_ptr<const Scenario>>& variants, std::size_t question,
                                     std::string_view file) {
  const AskSpec& ask = variants.front()->ask[question];
  SetupSource source{file, ask.question + " " + ask.overlooked};
  for (const AnswerSpec& answer : ask.answers) source.question += " " + answer.text;
  std::vector<SetupItem> items = setup_items(*variants.front(), source);
  keep_relevant_items(ask, items);
  for (const auto& variant : variants)
    for (const SetupItem& other : setup_items(*variant, source))
      for (SetupItem& item : items)
        if (item.name == other.name)
          std::erase_if(item.facts, [&](const Message& fact) { return !std::ranges::contains(other.facts, fact); });
  std::vector<std::string> lines;
  for (const SetupItem& item : items) {
    std::string line = say(item.title, {{"name", item.name}});
    for (std::size_t i = 0; i < item.facts.size(); ++i) line += (i == 0 ? ": " : ", ") + item.facts[i].text();
    lines.push_back(std::move(line));
  }
  return lines;
}

}  // namespace kafkasim::sim
