#include "sim/cli/situation.hpp"

#include <algorithm>
#include <set>
#include <type_traits>
#include <utility>

#include "sim/report/story.hpp"
#include "sim/scenario/kafka_settings.hpp"
#include "sim/text/number_text.hpp"

namespace kafkasim::sim {
namespace {

// What there is to say of a topic or a client.
struct Participant {
  std::string name;
  std::vector<std::string> facts;
  std::vector<std::string> places{};  // topics and queues that it has to do with
  bool reads = false;                 // ... and links them
};

std::string several(std::int64_t count, const std::string& what) {
  return grouped(count) + " " + what + (count == 1 ? "" : "s");
}

// Settings that differ from their default, and defaults that matter: acks, and those that the file mentions anywhere.
template <class Config>
void add_settings(const Config& config, std::string_view source, std::vector<std::string>& facts) {
  static const SettingValues kDefaults = setting_values(Config{});
  const auto is_mentioned = [source](const std::string& name) {
    // A mention of request.timeout.ms or min.insync.replicas means the client's or the topic's setting.
    if (std::is_same_v<Config, BrokerConfig> && other_section(Section::broker, name)) return false;
    for (std::size_t at = source.find(name); at != std::string_view::npos; at = source.find(name, at + 1))
      if (at == 0 || source[at - 1] != '.') return true;
    return false;
  };
  for (const auto& setting : setting_values(config))
    if (std::find(kDefaults.begin(), kDefaults.end(), setting) == kDefaults.end() || setting.first == "acks" ||
        is_mentioned(setting.first))
      facts.push_back(setting.first + "=" + setting.second);
}

Participant brokers_of(const Scenario& scenario, std::string_view source) {
  Participant all{several(scenario.cluster.brokers, "broker"), {}};
  std::set<std::string> racks;
  for (const auto& [broker, rack] : scenario.cluster.racks) racks.insert(rack);
  if (!racks.empty()) all.name += " in " + several(std::ssize(racks), "rack");
  add_settings(scenario.cluster.config, source, all.facts);
  return all;
}

Participant topic_of(const TopicSpec& topic, std::string_view source) {
  const auto replicas = topic.assignment.empty() ? topic.replication_factor : std::ssize(topic.assignment.front());
  const auto partitions = topic.assignment.empty() ? topic.partitions : std::ssize(topic.assignment);
  Participant one{
      topic.name,
      {several(partitions, "partition") + " with " + several(replicas, "replica") + (partitions > 1 ? " each" : "")}};
  if (topic.preload)
    one.facts.push_back(several(topic.preload->records, "record") + (partitions > 1 ? " in each partition" : " in it"));
  add_settings(topic.config, source, one.facts);
  return one;
}

Participant producer_of(const ProducerSpec& producer, std::string_view source) {
  const std::string rate = rate_text(producer.rate);
  Participant one{producer.name, {(rate.empty() ? "writes" : rate) + " to " + joined(producer.topics)}};
  if (producer.key.kind != KeySpec::Kind::none) one.facts.emplace_back("with keys");
  if (!producer.transactional_id.empty()) one.facts.push_back("transactional.id=" + producer.transactional_id);
  add_settings(producer.config, source, one.facts);
  return one;
}

void add_work(const DistributionSpec& process, const std::string& what, std::vector<std::string>& facts) {
  if (process.kind == DistributionSpec::Kind::constant && process.first > 0)
    facts.push_back(short_duration(Duration{process.first}) + " of work " + what);
}

// An application that reads, works and writes.
Participant pipeline_of(const GroupSpec& group, const MemberSpec& member, std::string_view source) {
  static constexpr const char* kPromises[] = {"at_least_once", "at_most_once", "transactional"};
  Participant one{member.pipeline.name, {"reads " + joined(member.topics), "writes to " + member.pipeline.to}};
  if (group.members.size() > 1) one.facts.push_back(several(std::ssize(group.members), "instance"));
  add_work(member.process, "a record", one.facts);
  one.facts.emplace_back(kPromises[static_cast<std::size_t>(member.pipeline.mode)]);
  add_settings(member.config, source, one.facts);
  std::erase(one.facts, "enable.auto.commit=false");  // said already
  return one;
}

Participant group_of(const GroupSpec& group, std::string_view source) {
  const MemberSpec& member = group.members.empty() ? group.prototype : group.members.front();
  if (member.pipeline.on()) return pipeline_of(group, member, source);
  std::vector<std::string> read = group.topics;
  for (const AssignedPartition& one : group.assign) read.push_back(one.topic + "-" + std::to_string(one.partition));
  Participant one{group.name,
                  {several(std::ssize(group.members), "consumer") + (read.empty() ? "" : " of " + joined(read))}};
  if (member.is_static) one.facts.emplace_back("group.instance.id");
  if (member.workers.threads > 0) one.facts.push_back(several(member.workers.threads, "thread"));
  add_work(member.process, "a record", one.facts);
  static constexpr const char* kCommits[] = {"",
                                             "commitSync after each poll's records",
                                             "commitAsync after each poll's records",
                                             "commitSync after each record",
                                             "commitSync before the work",
                                             "no commits"};
  if (member.commit != CommitMode::automatic) one.facts.emplace_back(kCommits[static_cast<std::size_t>(member.commit)]);
  add_settings(member.config, source, one.facts);
  std::erase(one.facts, "enable.auto.commit=false");  // said already
  return one;
}

Participant queue_of(const QueueSpec& queue) {
  static constexpr const char* kKinds[] = {"a classic queue of RabbitMQ", "a quorum queue of RabbitMQ",
                                           "a queue of SQS", "a stream in Redis", "a service that is called directly"};
  return {queue.name, {kKinds[static_cast<std::size_t>(queue.kind)]}};
}

Participant sender_of(const SenderSpec& sender) {
  const std::string rate = rate_text(sender.rate);
  return {sender.name, {(rate.empty() ? "writes" : rate) + " to " + joined(sender.queues)}};
}

Participant receiver_of(const QueueGroupSpec& group) {
  Participant one{group.name, {several(group.members, "consumer") + " of " + group.queue}};
  add_work(group.process, "a message", one.facts);
  if (group.prefetch) one.facts.push_back("up to " + grouped(*group.prefetch) + " in hand");
  return one;
}

std::vector<Participant> participants(const Scenario& scenario, std::string_view source) {
  std::vector<Participant> all;
  const auto add = [&](Participant one, std::vector<std::string> places, bool reads = false) {
    all.push_back(std::move(one));
    all.back().places = std::move(places);
    all.back().reads = reads;
  };
  std::vector<std::string> topics;
  for (const TopicSpec& topic : scenario.topics) topics.push_back(topic.name);
  if (!topics.empty()) add(brokers_of(scenario, source), topics);  // else there are queues alone
  for (const TopicSpec& topic : scenario.topics)
    if (!topic.name.starts_with("__")) add(topic_of(topic, source), {topic.name});
  for (const ProducerSpec& producer : scenario.producers) {
    const std::string client = producer.name.substr(0, producer.name.find('/'));
    if (!producer.member.empty() || all.back().name == client) continue;  // of several instances one will do
    const auto instances = std::count_if(scenario.producers.begin(), scenario.producers.end(),
                                         [&](const ProducerSpec& one) { return one.name.starts_with(client + "/"); });
    add(producer_of(producer, source), producer.topics);
    all.back().name = client;
    if (instances > 1) all.back().facts.front() += " from each of " + grouped(instances) + " instances";
  }
  for (const GroupSpec& group : scenario.consumers) {
    std::vector<std::string> read = group.topics;
    for (const AssignedPartition& one : group.assign) read.push_back(one.topic);
    for (const MemberSpec& member : group.members) {
      read.insert(read.end(), member.topics.begin(), member.topics.end());
      for (const RetryTopic& retry : member.failure.retry_topics) read.push_back(retry.topic);
      for (const std::string& to : {member.failure.dead_letter, member.pipeline.to})
        if (!to.empty()) read.push_back(to);
    }
    add(group_of(group, source), std::move(read), true);
  }
  for (const QueueSpec& queue : scenario.queues) add(queue_of(queue), {queue.name});
  for (const SenderSpec& sender : scenario.senders) add(sender_of(sender), sender.queues);
  for (const QueueGroupSpec& group : scenario.receivers) add(receiver_of(group), {group.queue}, true);
  return all;
}

// "billing", "orders-0", "p": the words of what decides a question.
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

// Of many those who have to do with the question: where queues are compared, one of them and its clients.
void leave_out_others(const AskSpec& ask, std::vector<Participant>& all) {
  constexpr std::size_t kFew = 9;
  if (all.size() <= kFew) return;
  std::set<std::string> words, places;
  for (const AnswerSpec& answer : ask.answers) add_words(answer.lines, words);
  for (const Participant& one : all)
    if (words.contains(one.name)) places.insert(one.places.begin(), one.places.end());
  if (places.empty()) return;
  const auto concerned = [&](const Participant& one) {
    return std::any_of(one.places.begin(), one.places.end(),
                       [&](const std::string& place) { return places.contains(place); });
  };
  for (std::size_t before = 0; before != places.size();) {
    before = places.size();
    for (const Participant& one : all)
      if (one.reads && concerned(one)) places.insert(one.places.begin(), one.places.end());
  }
  std::erase_if(all, [&](const Participant& one) { return !concerned(one); });
}

}  // namespace

std::vector<std::string> situation(const std::vector<ScenarioPtr>& variants, std::size_t question,
                                   std::string_view source) {
  std::vector<Participant> all = participants(*variants.front(), source);
  leave_out_others(variants.front()->ask[question], all);
  for (const ScenarioPtr& variant : variants)
    for (const Participant& other : participants(*variant, source))
      for (Participant& one : all)
        if (one.name == other.name)
          std::erase_if(one.facts, [&](const std::string& fact) {
            return std::find(other.facts.begin(), other.facts.end(), fact) == other.facts.end();
          });
  std::vector<std::string> lines;
  for (const Participant& one : all) {
    std::string line = one.name;
    for (std::size_t i = 0; i < one.facts.size(); ++i) line += (i == 0 ? ": " : ", ") + one.facts[i];
    lines.push_back(std::move(line));
  }
  return lines;
}

}  // namespace kafkasim::sim
