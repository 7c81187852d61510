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

/// The brokers of each partition.
using ReplicaLists = std::vector<std::vector<int>>;

std::set<std::string> racks_of(const ClusterSpec& cluster);

int partition_count(const TopicSpec& topic);
int replica_count(const TopicSpec& topic);
/// The topic's explicit assignment, in which each partition takes further brokers until it has `replicas`.
ReplicaLists filled_assignment(const TopicSpec& topic, int replicas, int first_broker, int last_broker);
/// The topic's explicit assignment, in which a follower that shares its rack has moved to a rack without a replica.
ReplicaLists assignment_across_racks(const TopicSpec& topic, const ClusterSpec& cluster);
/// The bytes per second that the topic's replicas bring to one broker, on average.
std::int64_t bytes_for_each_broker(const TopicSpec& topic, const Scenario& scenario);
/// That topic fills the disks, whichever client has the problem. It is null without a topic.
const TopicSpec* topic_with_most_bytes(const FixSubject& subject);
/// Such a topic can take dead letters. It is null if there is none.
const TopicSpec* topic_without_producer(const Scenario& scenario);

/// A later producer of the same topics that uses transactions, or that belongs to a pipeline and so can. May be null.
const ProducerSpec* successor_of_producer(const FixSubject& subject);
/// A key that the producer spreads over several partitions, and the first of those.
std::optional<std::pair<std::string, int>> salted_key(const ProducerSpec& producer);

/// The longest time for which a member does not poll. For a time that varies, this is its 99.9th percentile.
Duration longest_busy_time(const GroupSpec& group, const Scenario& scenario);
/// All applications of a shared group id but one, which stays so that the group still exists.
std::vector<std::string> applications_that_leave(const FixSubject& subject);
/// A topic of the finding that has much less traffic than the group's other topics, if the group can be split.
std::optional<std::string> quiet_topic(const FixSubject& subject);

/// Each returns null if the timeline has no such entry.
const Entry* move_with_lowest_throttle(const Scenario& scenario);
const verbs::AddPartitions* last_added_partitions(const TopicSpec& topic, const Scenario& scenario);
/// The bytes per second of that move, which must exist.
std::int64_t lowest_throttle(const Scenario& scenario);

}  // namespace kafkasim::sim
