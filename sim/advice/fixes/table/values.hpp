// The values of fixes that depend on the scenario, as YAML. Each one needs the owner and the conditions of its row.
#pragma once

#include <string>

#include "sim/advice/fixes/fix_subject.hpp"

namespace kafkasim::sim::fixes::to {

// The cluster
std::string one_more_broker(const FixSubject& subject);
std::string next_odd_controllers(const FixSubject& subject);
std::string next_odd_servers(const FixSubject& subject);
std::string three_racks(const FixSubject& subject);
std::string all_racks(const FixSubject& subject);
std::string ten_times_the_capacity(const FixSubject& subject);
std::string newest_version(const FixSubject& subject);

// Replicas
std::string three_replicas(const FixSubject& subject);
std::string replicas_across_racks(const FixSubject& subject);
/// At most five.
std::string replica_on_each_broker(const FixSubject& subject);
std::string one_more_replica(const FixSubject& subject);
/// It uses one more broker if it must.
std::string one_more_assigned_replica(const FixSubject& subject);
/// A timeline entry. The traffic of in-sync followers counts against a throttle, so it allows 1.5 times that traffic.
std::string follower_throttle(const FixSubject& subject);
std::string ten_times_the_throttle(const FixSubject& subject);

// The topic
std::string number_of_partitions(const FixSubject& subject);
std::string twice_the_partitions(const FixSubject& subject);
std::string four_times_the_partitions(const FixSubject& subject);
/// Their number after the timeline has added some.
std::string final_partitions(const FixSubject& subject);
std::string largest_batch_of_topic(const FixSubject& subject);
std::string ten_times_the_retention(const FixSubject& subject);
/// The size limits of the largest topic. Retention deletes whole segments, so the segments get a limit too.
std::string quarter_of_the_disk(const FixSubject& subject);
std::string last_schema(const FixSubject& subject);

// The producer
std::string transactional_id_of_producer(const FixSubject& subject);
std::string unused_transactional_id(const FixSubject& subject);
std::string ten_times_the_awaited_sends(const FixSubject& subject);
std::string one_partition_for_salted_key(const FixSubject& subject);

// The group
std::string twice_the_members(const FixSubject& subject);
std::string all_other_members(const FixSubject& subject);
std::string four_times_the_workers(const FixSubject& subject);
std::string rack_of_group(const FixSubject& subject);
std::string second_instance_id(const FixSubject& subject);
/// The records that a member processes in half of max.poll.interval.ms.
std::string records_of_half_the_interval(const FixSubject& subject);
/// A session timeout in milliseconds, which outlasts the longest processing.
std::string twice_the_busy_time(const FixSubject& subject);
std::string quarter_of_processing(const FixSubject& subject);
std::string quarter_of_slow_processing(const FixSubject& subject);
std::string backoff_that_outlasts_failures(const FixSubject& subject);
std::string dead_letters_in_unused_topic(const FixSubject& subject);

// Several groups
std::string name_of_leaving_application(const FixSubject& subject);
std::string own_group_ids(const FixSubject& subject);
/// The group keeps the quiet topic, so that the reruns measure the wait of that topic's records. A new group with the
/// same library, members and processing time reads the other topics.
std::string own_group_for_busy_topics(const FixSubject& subject);

// The queue
std::string ten_times_the_visibility(const FixSubject& subject);

}  // namespace kafkasim::sim::fixes::to
