#include "sim/advice/review/design/record_flow.hpp"

#include <algorithm>
#include <ranges>
#include <utility>

#include "sim/common/text/number_format.hpp"

namespace kafkasim::sim {
namespace {

bool has_failing_records(const MemberSpec& member) { return member.failure.has_failing_records(); }

// The given topics, and all topics that their records reach through groups.
std::set<std::string> topics_downstream(const Scenario& scenario, std::set<std::string> topics) {
  std::size_t previous_count = 0;
  while (topics.size() > previous_count) {
    previous_count = topics.size();
    for (const GroupSpec& group : scenario.consumers)
      for (const std::string& read : topics_read_by(group))
        if (topics.contains(read)) topics.merge(topics_written_by(group));
  }
  return topics;
}

// `visited` has the topics on the way to this topic. It ends the recursion in a cycle of pipelines.
bool all_readers_deduplicate(const Scenario& scenario, const std::string& topic, std::set<std::string> visited) {
  if (visited.contains(topic)) return true;
  visited.insert(topic);
  bool has_reader = false;
  for (const GroupSpec& group : scenario.consumers) {
    if (!topics_read_by(group).contains(topic)) continue;
    for (const MemberSpec& member : group.members) {
      has_reader = true;
      if (member.deduplicate == Deduplicate::id) continue;
      // A stateless pipeline can leave the task to the next readers. A state store would count both copies.
      const bool is_stateless_pipeline = member.pipeline.on() && !member.pipeline.stateful();
      if (!is_stateless_pipeline || !all_readers_deduplicate(scenario, member.pipeline.to, visited)) return false;
    }
  }
  return has_reader;
}

// Gives `depth` to the groups that read a topic of the previous depth, and to the topics that these groups write. A
// group or a topic that has a depth keeps it. Returns whether any group was added.
bool add_writers_at_depth(const Scenario& scenario, int depth, WriterDepths& depths) {
  const auto has_previous_depth = [&](const std::string& topic) {
    return depths.of_topics.contains(topic) && depths.of_topics.at(topic) == depth - 1;
  };
  bool has_added = false;
  for (const GroupSpec& group : scenario.consumers) {
    const std::set<std::string> written = topics_written_by(group);
    if (written.empty() || depths.of_groups.contains(group.name)) continue;
    if (std::ranges::none_of(topics_read_by(group), has_previous_depth)) continue;
    depths.of_groups.emplace(group.name, depth);
    for (const std::string& topic : written) depths.of_topics.try_emplace(topic, depth);
    has_added = true;
  }
  return has_added;
}

// A union-find structure of topics. Each set of connected topics is identified by one of its topics, the root.
class ConnectedTopics {
 public:
  std::string root_of(std::string topic) const {
    while (parent_.contains(topic)) topic = parent_.at(topic);
    return topic;
  }

  void connect(const std::ranges::range auto& topics) {
    if (topics.empty()) return;
    const std::string common_root = root_of(*topics.begin());
    for (const std::string& topic : topics)
      if (const std::string root = root_of(topic); root != common_root) parent_[root] = common_root;
  }

 private:
  std::map<std::string, std::string> parent_;  // a root has no entry
};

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
  if (topics.size() > kMostNames + 1) {  // "1 more" would be no shorter than the last name
    const std::string rest = std::to_string(topics.size() - kMostNames) + " more";
    topics.resize(kMostNames);
    topics.push_back(rest);
  }
  return (topics.size() == 1 ? "topic " : "the topics ") + joined(topics);
}

bool reaches_group(const Scenario& scenario, const ProducerSpec& producer, const GroupSpec& group) {
  const std::set<std::string> reached = topics_downstream(scenario, {std::from_range, producer.topics});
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
  return all_readers_deduplicate(scenario, topic, {});
}

WriterDepths writer_depths(const Scenario& scenario) {
  WriterDepths depths;
  for (const ProducerSpec& producer : scenario.producers)
    if (has_own_rate(producer))
      for (const std::string& topic : producer.topics) depths.of_topics[topic] = 0;
  int depth = 1;
  while (add_writers_at_depth(scenario, depth, depths)) ++depth;
  return depths;
}

std::vector<ConnectedClients> connected_clients(const Scenario& scenario) {
  const auto topics_of_group = [](const GroupSpec& group) {
    std::set<std::string> topics = topics_read_by(group);
    topics.merge(topics_written_by(group));
    topics.merge(failure_topics_of(group));
    return topics;
  };
  ConnectedTopics connected;
  for (const ProducerSpec& producer : scenario.producers) connected.connect(producer.topics);
  for (const GroupSpec& group : scenario.consumers) connected.connect(topics_of_group(group));

  std::map<std::string, ConnectedClients> by_root;
  for (std::size_t i = 0; i < scenario.producers.size(); ++i) {
    const std::vector<std::string>& topics = scenario.producers[i].topics;
    if (topics.empty()) continue;
    ConnectedClients& part = by_root[connected.root_of(topics.front())];
    part.topics.insert_range(topics);
    part.producers.push_back(i);
  }
  for (std::size_t i = 0; i < scenario.consumers.size(); ++i) {
    const std::set<std::string> topics = topics_of_group(scenario.consumers[i]);
    if (topics.empty()) continue;
    ConnectedClients& part = by_root[connected.root_of(*topics.begin())];
    part.topics.insert_range(topics);
    part.groups.push_back(i);
  }
  return std::ranges::to<std::vector>(std::views::values(by_root));
}

std::vector<std::vector<std::size_t>> connected_producers(const Scenario& scenario) {
  std::vector<std::vector<std::size_t>> sets;
  for (ConnectedClients& part : connected_clients(scenario)) {
    std::erase_if(part.producers, [&](std::size_t i) { return !has_own_rate(scenario.producers[i]); });
    if (!part.producers.empty()) sets.push_back(std::move(part.producers));
  }
  return sets;
}

}  // namespace kafkasim::sim
