#include "sim/advice/fixes/design_facts.hpp"

#include <algorithm>
#include <ranges>

#include "core/base/lookup.hpp"
#include "sim/run/world/traffic.hpp"
#include "sim/scenario/model/client_names.hpp"
#include "sim/scenario/model/client_verbs.hpp"

namespace kafkasim::sim {
namespace {

struct TopicTraffic {
  std::int64_t records_per_1000s = 0;
  std::int64_t bytes_per_s = 0;
};

// What the producers with a fixed rate send to the topic while they all run.
TopicTraffic topic_traffic(const std::string& topic, const Scenario& scenario) {
  TopicTraffic traffic;
  for (const ProducerSpec& producer : scenario.producers) {
    if (!std::ranges::contains(producer.topics, topic)) continue;
    const std::int64_t records_per_1000s = producer.rate.per_1000s / std::ssize(producer.topics);
    const std::int64_t records_per_s = records_per_1000s / 1000;
    const std::int64_t record_bytes = producer.value_size.first;  // the constant, or the distribution's first parameter
    traffic.records_per_1000s += records_per_1000s;
    traffic.bytes_per_s += records_per_s * record_bytes;
  }
  return traffic;
}

// Whether the producer starts after the run has begun. The producer of a pipeline starts with its group member.
bool starts_later(const ProducerSpec& producer, const Scenario& scenario) {
  for (const GroupSpec& group : scenario.consumers)
    for (const MemberSpec& member : group.members)
      if (member.pipeline.on() && member.pipeline.name == producer.pipeline)
        return member.manual_start || (member.start && member.start->low > Duration{});
  return producer.manual_start || producer.start.low > Duration{};
}

// The fix that splits a group copies only its library, its number of members and a constant processing time. A group
// that needs more than that cannot be split.
bool can_be_split(const GroupSpec& group) {
  const MemberSpec& member = group.prototype;
  return !group.share() && !member.pipeline.on() && group.applications.empty() &&
         member.process.kind == DistributionSpec::Kind::constant;
}

bool is_quiet(const std::string& topic, const GroupSpec& group, const Scenario& scenario) {
  constexpr std::int64_t kLeastRatio = 10;  // of the records of the other topics to those of a quiet topic
  std::int64_t other_records = 0;
  for (const std::string& other : group.topics)
    if (other != topic) other_records += topic_traffic(other, scenario).records_per_1000s;
  const std::int64_t own_records = topic_traffic(topic, scenario).records_per_1000s;
  return own_records > 0 && other_records >= kLeastRatio * own_records;
}

// Moves each follower that shares its rack with another replica to the first broker in a rack without a replica.
void spread_followers_across_racks(std::vector<int>& replicas, const ClusterSpec& cluster) {
  const auto replicas_in = [&](const std::string& rack) {
    return std::ranges::count_if(replicas, [&](int id) { return cluster.racks.at(id) == rack; });
  };
  for (int& follower : replicas | std::views::drop(1)) {
    for (const auto& [broker, rack] : cluster.racks) {
      const bool is_in_unused_rack = broker <= cluster.last_broker() && replicas_in(rack) == 0;
      if (is_in_unused_rack && replicas_in(cluster.racks.at(follower)) > 1) follower = broker;
    }
  }
}

}  // namespace

std::set<std::string> racks_of(const ClusterSpec& cluster) {
  std::set<std::string> racks;
  for (const auto& [broker, rack] : cluster.racks) racks.insert(rack);
  return racks;
}

int partition_count(const TopicSpec& topic) {
  return topic.assignment.empty() ? topic.partitions : static_cast<int>(topic.assignment.size());
}

int replica_count(const TopicSpec& topic) {
  return topic.assignment.empty() ? topic.replication_factor : static_cast<int>(topic.assignment.front().size());
}

ReplicaLists filled_assignment(const TopicSpec& topic, int replicas, int first_broker, int last_broker) {
  ReplicaLists assignment = topic.assignment;
  for (std::vector<int>& brokers : assignment)
    for (int id = first_broker; id <= last_broker && std::ssize(brokers) < replicas; ++id)
      if (!std::ranges::contains(brokers, id)) brokers.push_back(id);
  return assignment;
}

ReplicaLists assignment_across_racks(const TopicSpec& topic, const ClusterSpec& cluster) {
  ReplicaLists assignment = topic.assignment;
  for (std::vector<int>& replicas : assignment) spread_followers_across_racks(replicas, cluster);
  return assignment;
}

std::int64_t bytes_for_each_broker(const TopicSpec& topic, const Scenario& scenario) {
  return topic_traffic(topic.name, scenario).bytes_per_s * replica_count(topic) / scenario.cluster.brokers;
}

const TopicSpec* topic_with_most_bytes(const FixSubject& subject) {
  const auto bytes_of = [&](const TopicSpec& topic) { return topic_traffic(topic.name, subject.scenario).bytes_per_s; };
  const TopicSpec* largest = subject.topic;
  for (const TopicSpec& topic : subject.scenario.topics)
    if (largest == nullptr || bytes_of(topic) > bytes_of(*largest)) largest = &topic;
  return largest;
}

const TopicSpec* topic_without_producer(const Scenario& scenario) {
  return find_element(scenario.topics, [&](const TopicSpec& topic) {
    return std::ranges::none_of(scenario.producers, [&](const ProducerSpec& producer) {
      return std::ranges::contains(producer.topics, topic.name);
    });
  });
}

const ProducerSpec* successor_of_producer(const FixSubject& subject) {
  const ProducerSpec* predecessor = subject.producer;
  if (predecessor == nullptr || predecessor->transactional_id.empty()) return nullptr;
  return find_element(subject.scenario.producers, [&](const ProducerSpec& other) {
    if (other.transactional_id == predecessor->transactional_id || other.topics != predecessor->topics) return false;
    const bool can_use_transactions = !other.transactional_id.empty() || !other.pipeline.empty();
    const bool has_one_instance = without_instance(other.name) == other.name;  // instances cannot share an id
    return can_use_transactions && has_one_instance && starts_later(other, subject.scenario);
  });
}

std::optional<SaltedKey> salted_key(const ProducerSpec& producer) {
  for (const auto& [key, partitions] : producer.partition.by_key) {
    const bool needs_escapes = key.find_first_of("\"\\") != std::string::npos;
    if (partitions.size() > 1 && !needs_escapes) return SaltedKey{.key = key, .first_partition = partitions.front()};
  }
  return std::nullopt;
}

Duration nominal_time(const DistributionSpec& time) { return Duration{time.first}; }

Duration longest_busy_time(const GroupSpec& group, const Scenario& scenario) {
  const auto p999 = [](const DistributionSpec& time) { return Duration{distribution_of(time).quantile(999, 1000)}; };
  Duration longest{};
  for (const MemberSpec& member : group.members)
    longest = std::max(
        {longest, p999(member.process), p999(member.slow.process), p999(member.process_poll), member.poll_every});
  for (const Entry& entry : scenario.timeline)
    if (const auto* slow = entry.get_if<verbs::Slow>()) longest = std::max(longest, p999(slow->process));
  return longest;
}

std::vector<std::string> applications_that_leave(const FixSubject& subject) {
  std::vector<std::string> leaving;
  if (subject.group == nullptr || subject.group->applications.size() < 2) return leaving;
  for (const GroupApplication& application : subject.group->applications)
    if (application.name != subject.group->name) leaving.push_back(application.name);
  const bool none_has_name_of_group = leaving.size() == subject.group->applications.size();
  if (none_has_name_of_group) leaving.erase(leaving.begin());
  return leaving;
}

std::optional<std::string> quiet_topic(const FixSubject& subject) {
  if (subject.group == nullptr || !can_be_split(*subject.group)) return std::nullopt;
  for (const std::string& partition : subject.finding.partition_names) {
    std::string topic = partition.substr(0, partition.rfind('-'));  // "orders-3" gives "orders"
    if (is_quiet(topic, *subject.group, subject.scenario)) return topic;
  }
  return std::nullopt;
}

const Entry* reassignment_with_lowest_throttle(const Scenario& scenario) {
  const Entry* lowest = nullptr;
  std::int64_t lowest_rate = kUnlimited;
  for (const Entry& entry : scenario.timeline) {
    const auto* reassignment = entry.get_if<verbs::Reassign>();
    if (reassignment == nullptr) continue;
    const std::int64_t rate = reassignment->throttle.value_or(kUnlimited);
    if (rate >= lowest_rate) continue;
    lowest = &entry;
    lowest_rate = rate;
  }
  return lowest;
}

std::int64_t lowest_throttle(const Scenario& scenario) {
  return reassignment_with_lowest_throttle(scenario)->get<verbs::Reassign>().throttle.value();
}

const verbs::AddPartitions* last_added_partitions(const TopicSpec& topic, const Scenario& scenario) {
  const verbs::AddPartitions* last = nullptr;
  for (const Entry& entry : scenario.timeline)
    if (const auto* added = entry.get_if<verbs::AddPartitions>(); added != nullptr && added->topic.name == topic.name)
      last = added;
  return last;
}

}  // namespace kafkasim::sim
