// The values of fixes that depend on the scenario, as YAML. "The topic", "the producer" and "the group" are those of
// the FixSubject. A function does not check that they exist: the owner and the conditions of its row must ensure that.
#pragma once

#include <string>

#include "sim/advice/fixes/fix_subject.hpp"

namespace kafkasim::sim::fixes::to {

// The cluster
std::string one_more_broker(const FixSubject& subject);
std::string next_odd_controllers(const FixSubject& subject);
/// The next higher odd number of ZooKeeper servers.
std::string next_odd_servers(const FixSubject& subject);
/// The cluster's racks, with new racks that bring their number to three.
std::string three_racks(const FixSubject& subject);
std::string all_racks(const FixSubject& subject);
std::string ten_times_the_disk(const FixSubject& subject);
/// The scenario's release without its patch number: 3.9.1 gives "3.9".
std::string release_series_of_scenario(const FixSubject& subject);

// Replicas
/// The topic's explicit assignment, with three replicas for each partition.
std::string three_replicas(const FixSubject& subject);
/// The topic's explicit assignment, with followers moved to racks that have no replica.
std::string replicas_across_racks(const FixSubject& subject);
/// A replication factor: the number of brokers, but at most five.
std::string replica_on_each_broker(const FixSubject& subject);
std::string one_more_replica(const FixSubject& subject);
/// The topic's explicit assignment with one more replica. It uses a new broker if each broker has a replica already.
std::string one_more_assigned_replica(const FixSubject& subject);
/// A timeline entry that throttles the followers. The traffic of in-sync followers counts against a throttle, so the
/// rate is 1.5 times the topic's traffic to one broker.
std::string follower_throttle(const FixSubject& subject);
std::string ten_times_the_throttle(const FixSubject& subject);

// The topic
std::string number_of_partitions(const FixSubject& subject);
std::string twice_the_partitions(const FixSubject& subject);
std::string four_times_the_partitions(const FixSubject& subject);
/// The number of partitions after the last timeline entry that adds some.
std::string final_partitions(const FixSubject& subject);
/// The topic's max.message.bytes.
std::string largest_batch_of_topic(const FixSubject& subject);
std::string ten_times_the_retention(const FixSubject& subject);
/// The retention.bytes with which all partitions of the largest topic together fill a quarter of a disk. Retention
/// deletes whole segments, so the value also has a segment.bytes.
std::string quarter_of_the_disk(const FixSubject& subject);
/// The number of the newest version of the topic's schema.
std::string last_schema(const FixSubject& subject);

// The producer
std::string transactional_id_of_producer(const FixSubject& subject);
std::string unused_transactional_id(const FixSubject& subject);
/// A rate `await(N)` with ten times as many loops that each send a record and wait for its result.
std::string ten_times_the_awaited_sends(const FixSubject& subject);
/// A map that sends a key to one partition, where the producer spreads that key over several.
std::string one_partition_for_salted_key(const FixSubject& subject);

// The group
std::string twice_the_members(const FixSubject& subject);
/// The number of members minus one.
std::string all_other_members(const FixSubject& subject);
std::string four_times_the_workers(const FixSubject& subject);
std::string rack_of_group(const FixSubject& subject);
/// A group.instance.id for the group's second member.
std::string second_instance_id(const FixSubject& subject);
/// The number of records that a member processes in half of max.poll.interval.ms.
std::string records_of_half_the_interval(const FixSubject& subject);
/// A session timeout in milliseconds: twice the longest time without a poll, or twice the current timeout if that is
/// longer.
std::string twice_the_busy_time(const FixSubject& subject);
std::string quarter_of_processing(const FixSubject& subject);
std::string quarter_of_slow_processing(const FixSubject& subject);
/// A backoff with which the group's retries together last longer than the period in which records fail.
std::string backoff_that_outlasts_failures(const FixSubject& subject);
std::string dead_letters_in_unused_topic(const FixSubject& subject);

// Several groups
std::string name_of_leaving_application(const FixSubject& subject);
/// A value of `consumers` that gives each leaving application its own name as its group id.
std::string own_group_ids(const FixSubject& subject);
/// A value of `consumers` that splits the group. The group keeps the quiet topic, which has little traffic, so that the
/// reruns measure the wait of that topic's records. A new group with the same library, members and processing time
/// reads the other topics.
std::string own_group_for_busy_topics(const FixSubject& subject);

// The queue
std::string ten_times_the_visibility(const FixSubject& subject);

}  // namespace kafkasim::sim::fixes::to
