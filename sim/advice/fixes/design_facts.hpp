// Facts about a scenario's design, from which the conditions and the values of the fixes follow.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "sim/advice/fixes/fix_subject.hpp"
#include "sim/scenario/model/admin_verbs.hpp"

namespace kafkasim::sim {

/// The brokers of each partition. The first broker of a list is the preferred leader.
using ReplicaLists = std::vector<std::vector<int>>;

/// A key whose records the producer spreads over several partitions.
struct SaltedKey {
  std::string key;
  int first_partition = 0;
};

// The cluster and its topics

std::set<std::string> racks_of(const ClusterSpec& cluster);
int partition_count(const TopicSpec& topic);
int replica_count(const TopicSpec& topic);
/// The topic's explicit assignment, in which each partition takes further brokers until it has `replicas`. The new
/// brokers have the lowest unused ids from `first_broker` to `last_broker`.
ReplicaLists filled_assignment(const TopicSpec& topic, int replicas, int first_broker, int last_broker);
/// The topic's explicit assignment, in which a follower that shares its rack has moved to a rack without a replica.
ReplicaLists assignment_across_racks(const TopicSpec& topic, const ClusterSpec& cluster);
/// The bytes per second that the topic's replicas bring to one broker, on average.
std::int64_t bytes_for_each_broker(const TopicSpec& topic, const Scenario& scenario);
/// The topic that receives the most bytes per second, and so fills the disks. It is null if there is no topic.
const TopicSpec* topic_with_most_bytes(const FixSubject& subject);
/// The first topic that no producer writes, and that can therefore take dead letters. It is null if there is none.
const TopicSpec* topic_without_producer(const Scenario& scenario);

// Producers

/// A producer that can take the transactional.id of the subject's producer, or null. Such a successor starts later and
/// writes the same topics. It uses transactions already, or it belongs to a pipeline, which can enable them.
const ProducerSpec* successor_of_producer(const FixSubject& subject);
/// The first salted key of the producer that can be written in YAML without escapes.
std::optional<SaltedKey> salted_key(const ProducerSpec& producer);

// Groups

/// The first parameter of a distribution of times: its constant, mean, median or minimum.
Duration nominal_time(const DistributionSpec& time);
/// The longest time for which a member does not poll. For a time that varies, this is its 99.9th percentile.
Duration longest_busy_time(const GroupSpec& group, const Scenario& scenario);
/// The applications that need a new group id, if several share the id of the subject's group. One application keeps
/// the id: the application that has the name of the group, or else the first.
std::vector<std::string> applications_that_leave(const FixSubject& subject);
/// A quiet topic has at most a tenth of the records of the group's other topics together. Returns the first quiet
/// topic of the finding, unless the group cannot be split into two groups.
std::optional<std::string> quiet_topic(const FixSubject& subject);

// The timeline

/// The throttled reassignment with the lowest rate. It is null if the timeline has none.
const Entry* reassignment_with_lowest_throttle(const Scenario& scenario);
/// The throttle of that reassignment in bytes per second. The reassignment must exist.
std::int64_t lowest_throttle(const Scenario& scenario);
/// The last entry that adds partitions to the topic. It is null if the timeline has none.
const verbs::AddPartitions* last_added_partitions(const TopicSpec& topic, const Scenario& scenario);

}  // namespace kafkasim::sim
