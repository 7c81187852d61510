#include "sim/advice/review/record_flow.hpp"

#include <algorithm>
#include <ranges>
#include <utility>

#include "sim/common/text/number_format.hpp"

namespace kafkasim::sim {
namespace {

bool has_failing_records(const MemberSpec& member) { return member.failure.has_failing_records(); }

// The topics that the records of these ones reach, with themselves.
std::set<std::string> topics_downstream(const Scenario& scenario, std::set<std::string> topics) {
  for (std::size_t known = 0; std::exchange(known, topics.size()) < topics.size();)
    for (const GroupSpec& group : scenario.consumers)
      for (const std::string& read : topics_read_by(group))
        if (topics.contains(read)) topics.merge(topics_written_by(group));
  return topics;
}

// A state store would count both copies. `visited` ends a cycle of pipelines.
bool is_deduplicated(const Scenario& scenario, const std::string& topic, std::set<std::string> visited) {
  if (!visited.insert(topic).second) return true;
  bool has_reader = false;
  for (const GroupSpec& group : scenario.consumers) {
    if (!topics_read_by(group).contains(topic)) continue;
    for (const MemberSpec& member : group.members) {
      has_reader = true;
      const bool passes_on = member.pipeline.on() && !member.pipeline.stateful();
      if (member.deduplicate != Deduplicate::id &&
          !(passes_on && is_deduplicated(scenario, member.pipeline.to, visited)))
        return false;
    }
  }
  return has_reader;
}

}  // namespace

bool has_own_rate(const ProducerSpec& producer) {
  return producer.rate.kind != RateSpec::Kind::none && producer.member.empty() && !producer.manual_start;
}

std::set<std::string> topics_read_by(const GroupSpec& group) {
  std::set<std::string> topics{std::from_range, group.topics};
  for (const AssignedPartition& assigned : group.assign) topics.insert(assigned.topic);
  for (const RetryTopic& retry : group.prototype.failure.retry_topics) topics.insert(retry.topic);
  return topics;
}

std::set<std::string> failure_topics_of(const GroupSpec& group) {
  std::set<std::string> topics;
  for (const MemberSpec& member : group.members) {
    for (const RetryTopic& retry : member.failure.retry_topics) topics.insert(retry.topic);
    if (!member.failure.dead_letter.empty()) topics.insert(member.failure.dead_letter);
  }
  return topics;
}

std::set<std::string> topics_written_by(const GroupSpec& group) {
  std::set<std::string> topics;
  if (std::ranges::any_of(group.members, has_failing_records)) topics = failure_topics_of(group);
  for (const MemberSpec& member : group.members) {
    if (member.pipeline.on()) topics.insert(member.pipeline.to);
    if (member.pipeline.stateful()) topics.insert(member.pipeline.store.changelog);
  }
  return topics;
}

std::string topics_phrase(std::vector<std::string> topics) {
  constexpr std::size_t kMostNames = 12;
  if (topics.size() > kMostNames + 1) {
    const std::string rest = std::to_string(topics.size() - kMostNames) + " more";
    topics.resize(kMostNames);
    topics.push_back(rest);
  }
  return (topics.size() == 1 ? "topic " : "the topics ") + joined(topics);
}

bool reaches_group(const Scenario& scenario, const ProducerSpec& producer, const GroupSpec& group) {
  const std::set<std::string> reached = topics_downstream(scenario, {producer.topics.begin(), producer.topics.end()});
  const std::set<std::string> read = topics_read_by(group);
  return std::ranges::any_of(read, [&](const std::string& topic) { return reached.contains(topic); });
}

bool gets_keyed_records(const Scenario& scenario, const GroupSpec& group) {
  return std::ranges::any_of(scenario.producers, [&](const ProducerSpec& producer) {
    return has_own_rate(producer) && producer.key.kind != KeySpec::Kind::none &&
           reaches_group(scenario, producer, group);
  });
}

bool is_deduplicated(const Scenario& scenario, const std::string& topic) {
  return is_deduplicated(scenario, topic, {});
}

WriterDepths writer_depths(const Scenario& scenario) {
  WriterDepths depths;
  for (const ProducerSpec& producer : scenario.producers)
    if (has_own_rate(producer))
      for (const std::string& topic : producer.topics) depths.of_topics[topic] = 0;
  bool has_grown = true;
  for (int depth = 1; std::exchange(has_grown, false); ++depth)
    for (const GroupSpec& group : scenario.consumers) {
      const std::set<std::string> read = topics_read_by(group), written = topics_written_by(group);
      const bool is_next = std::ranges::any_of(read, [&](const std::string& topic) {
        return depths.of_topics.contains(topic) && depths.of_topics.at(topic) == depth - 1;
      });
      if (!is_next || written.empty() || !depths.of_groups.try_emplace(group.name, depth).second) continue;
      for (const std::string& topic : written) depths.of_topics.try_emplace(topic, depth);
      has_grown = true;
    }
  return depths;
}

std::vector<std::vector<std::size_t>> connected_producers(const Scenario& scenario) {
  std::map<std::string, std::string> parent;  // the root of a topic stands for its set
  const auto root_of = [&](std::string topic) {
    while (parent.contains(topic)) topic = parent.at(topic);
    return topic;
  };
  const auto connect = [&](const auto& topics) {
    for (const std::string& topic : topics)
      if (const std::string root = root_of(topic), first = root_of(*topics.begin()); root != first)
        parent[root] = first;
  };
  for (const ProducerSpec& producer : scenario.producers) connect(producer.topics);
  for (const GroupSpec& group : scenario.consumers) {
    std::set<std::string> topics = topics_read_by(group);
    topics.merge(topics_written_by(group));
    connect(topics);
  }
  std::map<std::string, std::vector<std::size_t>> by_root;
  for (std::size_t i = 0; i < scenario.producers.size(); ++i)
    if (const ProducerSpec& producer = scenario.producers[i]; has_own_rate(producer) && !producer.topics.empty())
      by_root[root_of(producer.topics.front())].push_back(i);
  std::vector<std::vector<std::size_t>> sets;
  sets.reserve(by_root.size());
  for (auto& [root, producers] : by_root) sets.push_back(std::move(producers));
  return sets;
}

}  // namespace kafkasim::sim
