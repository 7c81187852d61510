#include "sim/advice/fixes/table/values.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "sim/advice/fixes/design_facts.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/scenario/change/key_values.hpp"
#include "sim/scenario/schema/releases.hpp"

namespace kafkasim::sim::fixes::to {
namespace {

// A quorum tolerates one more failure at each odd size: 3 and 4 both give 5.
std::string next_odd(int count) { return std::to_string(count % 2 == 0 ? count + 1 : count + 2); }

std::string rack_list(std::set<std::string> racks) {
  racks.erase("");  // an empty name is no rack
  return "[" + joined(racks, ", ") + "]";
}

// A quarter of the time, in the largest unit that gives a whole number: 2 s gives "500ms".
std::string quarter_of(Duration time) {
  const std::int64_t micros = std::max<std::int64_t>(1, time / 4 / 1us);
  if (micros % 1'000'000 == 0) return std::to_string(micros / 1'000'000) + "s";
  return micros % 1000 == 0 ? std::to_string(micros / 1000) + "ms" : std::to_string(micros) + "us";
}

// The YAML keys of a group that reads `topics` with the library, the members and the processing time of `group`.
std::string keys_of_copied_group(const GroupSpec& group, const std::vector<std::string>& topics) {
  std::string keys = "topics: [" + joined(topics, ", ") + "]";
  if (group.prototype.config.client.is_librdkafka()) keys += ", client: librdkafka";
  if (group.members.size() > 1) keys += ", members: " + std::to_string(group.members.size());
  const std::int64_t micros = nominal_time(group.prototype.process) / 1us;
  keys += micros % 1000 == 0 ? fmt::format(", process: {}ms", micros / 1000) : fmt::format(", process: {}us", micros);
  return keys;
}

}  // namespace

std::string one_more_broker(const FixSubject& subject) { return std::to_string(subject.cluster().brokers + 1); }

std::string next_odd_controllers(const FixSubject& subject) { return next_odd(subject.cluster().controllers); }

std::string next_odd_servers(const FixSubject& subject) { return next_odd(subject.cluster().zookeeper); }

std::string three_racks(const FixSubject& subject) {
  std::set<std::string> racks = racks_of(subject.cluster());
  for (char name = 'a'; racks.size() < 3; ++name) racks.insert(std::string{name});
  return rack_list(racks);
}

std::string all_racks(const FixSubject& subject) { return rack_list(racks_of(subject.cluster())); }

std::string ten_times_the_disk(const FixSubject& subject) {
  return std::to_string(*subject.cluster().disk.capacity_bytes * 10) + "B";
}

std::string release_series_of_scenario(const FixSubject& subject) {
  return release_name(series_of(subject.scenario.release));
}

std::string three_replicas(const FixSubject& subject) {
  return assignment_text(
      filled_assignment(*subject.topic, 3, subject.cluster().first_broker, subject.cluster().last_broker()));
}

std::string replicas_across_racks(const FixSubject& subject) {
  return assignment_text(assignment_across_racks(*subject.topic, subject.cluster()));
}

std::string replica_on_each_broker(const FixSubject& subject) {
  constexpr int kMostReplicas = 5;
  return std::to_string(std::min(subject.cluster().brokers, kMostReplicas));
}

std::string one_more_replica(const FixSubject& subject) { return std::to_string(replica_count(*subject.topic) + 1); }

std::string one_more_assigned_replica(const FixSubject& subject) {
  const ClusterSpec& cluster = subject.cluster();
  const int replicas = replica_count(*subject.topic) + 1;
  const bool needs_new_broker = replicas > cluster.brokers;
  const int last_broker = needs_new_broker ? cluster.last_broker() + 1 : cluster.last_broker();
  return assignment_text(filled_assignment(*subject.topic, replicas, cluster.first_broker, last_broker));
}

std::string follower_throttle(const FixSubject& subject) {
  constexpr std::int64_t kRateStep = 100'000;  // the rate is rounded down to a multiple of 100 KB/s
  const std::int64_t exact_rate = bytes_for_each_broker(*subject.topic, subject.scenario) * 3 / 2;
  const std::int64_t rate = exact_rate / kRateStep * kRateStep;
  return fmt::format("{{ at: 0s, alter_config: all brokers, set: {{ follower.replication.throttled.rate: {} }} }}",
                     rate);
}

std::string ten_times_the_throttle(const FixSubject& subject) {
  const std::int64_t rate = lowest_throttle(subject.scenario) * 10;
  if (rate % 1'000'000 == 0) return fmt::format("{}MB/s", rate / 1'000'000);
  return rate % 1000 == 0 ? fmt::format("{}KB/s", rate / 1000) : fmt::format("{}B/s", rate);
}

std::string number_of_partitions(const FixSubject& subject) { return std::to_string(partition_count(*subject.topic)); }

std::string twice_the_partitions(const FixSubject& subject) {
  return std::to_string(2 * partition_count(*subject.topic));
}

std::string four_times_the_partitions(const FixSubject& subject) {
  return std::to_string(4 * partition_count(*subject.topic));
}

std::string final_partitions(const FixSubject& subject) {
  return std::to_string(last_added_partitions(*subject.topic, subject.scenario)->topic.partitions);
}

std::string largest_batch_of_topic(const FixSubject& subject) {
  return std::to_string(subject.topic->config.max_message_bytes);
}

std::string ten_times_the_retention(const FixSubject& subject) {
  return std::to_string(subject.topic->config.retention / 1ms * 10);
}

std::string quarter_of_the_disk(const FixSubject& subject) {
  constexpr std::int64_t kSmallestSegment = 1 << 20;  // 1 MiB
  constexpr std::int64_t kSegmentsPerPartition = 4;
  const TopicSpec& topic = *topic_with_most_bytes(subject);
  const std::int64_t topic_bytes = *subject.cluster().disk.capacity_bytes / 4;
  const std::int64_t retention_bytes = topic_bytes / std::max(1, partition_count(topic));
  const std::int64_t wanted_segment_bytes = std::max(kSmallestSegment, retention_bytes / kSegmentsPerPartition);
  const std::int64_t segment_bytes = std::min(topic.config.segment_bytes, wanted_segment_bytes);
  return fmt::format("{{ retention.bytes: {}, segment.bytes: {} }}", retention_bytes, segment_bytes);
}

std::string last_schema(const FixSubject& subject) {
  const std::size_t schema_changes = subject.scenario.registry.topics.at(subject.topic_name).size();
  return std::to_string(schema_changes + 1);  // the first change leads to version 2
}

std::string transactional_id_of_producer(const FixSubject& subject) { return subject.producer->transactional_id; }

std::string unused_transactional_id(const FixSubject& subject) {
  return subject.producer->transactional_id + "-of-its-own";
}

std::string ten_times_the_awaited_sends(const FixSubject& subject) {
  return fmt::format("await({})", std::int64_t{10} * subject.producer->rate.loops);
}

std::string one_partition_for_salted_key(const FixSubject& subject) {
  const SaltedKey salted = *salted_key(*subject.producer);
  return fmt::format(R"({{ "{}": {} }})", salted.key, salted.first_partition);
}

std::string twice_the_members(const FixSubject& subject) { return std::to_string(2 * subject.group->members.size()); }

std::string all_other_members(const FixSubject& subject) { return std::to_string(subject.group->members.size() - 1); }

std::string four_times_the_workers(const FixSubject& subject) {
  return std::to_string(4 * subject.member().workers.threads);
}

std::string rack_of_group(const FixSubject& subject) { return subject.member().rack; }

std::string second_instance_id(const FixSubject& subject) { return subject.group->name + "-2"; }

std::string records_of_half_the_interval(const FixSubject& subject) {
  const MemberSpec& member = subject.group->members.front();
  const ConsumerConfig& config = member.config;
  // With the consumer protocol, some Java releases restart the poll timer only at every second poll(). Two polls count
  // against one max.poll.interval.ms, so each may take only a quarter of the interval.
  const bool counts_two_polls = config.group_protocol == GroupProtocol::consumer && !config.client.is_librdkafka() &&
                                config.client.rules.poll_may_skip_notification;
  const Duration time_of_poll = config.max_poll_interval / (counts_two_polls ? 4 : 2);
  const Duration time_of_record = nominal_time(member.process);
  return std::to_string(std::max<std::int64_t>(1, time_of_poll / time_of_record));
}

std::string twice_the_busy_time(const FixSubject& subject) {
  const Duration busy =
      std::max(longest_busy_time(*subject.group, subject.scenario), subject.member().config.session_timeout);
  const std::int64_t whole_seconds = busy / 1s;
  return std::to_string(2 * whole_seconds * 1000);
}

std::string quarter_of_processing(const FixSubject& subject) {
  return quarter_of(nominal_time(subject.group->members.front().process));
}

std::string quarter_of_slow_processing(const FixSubject& subject) {
  return quarter_of(nominal_time(subject.member().slow.process));
}

std::string backoff_that_outlasts_failures(const FixSubject& subject) {
  const FailureSpec& failure = subject.member().failure;
  const Duration failure_period = failure.records.during->high - failure.records.during->low;
  const Duration period_per_retry = failure_period / failure.retries;
  return std::to_string(period_per_retry / 1s + 1) + "s";  // the next higher whole second
}

std::string dead_letters_in_unused_topic(const FixSubject& subject) {
  return "dead_letter(" + topic_without_producer(subject.scenario)->name + ")";
}

std::string name_of_leaving_application(const FixSubject& subject) { return applications_that_leave(subject).front(); }

std::string own_group_ids(const FixSubject& subject) {
  std::vector<std::string> entries;
  for (const std::string& name : applications_that_leave(subject))
    entries.push_back(fmt::format("{0}: {{ group: {0} }}", name));
  return "{ " + joined(entries, ", ") + " }";
}

std::string own_group_for_busy_topics(const FixSubject& subject) {
  const GroupSpec& group = *subject.group;
  const std::string quiet = *quiet_topic(subject);
  std::vector<std::string> busy = group.topics;
  std::erase(busy, quiet);
  // For example: { billing: { topics: [refunds] }, billing-busy: { topics: [orders], process: 2ms } }
  return fmt::format("{{ {0}: {{ topics: [{1}] }}, {0}-busy: {{ {2} }} }}", group.name, quiet,
                     keys_of_copied_group(group, busy));
}

std::string ten_times_the_visibility(const FixSubject& subject) {
  return std::to_string(subject.queue->sqs.visibility_timeout / 1ms * 10) + "ms";
}

}  // namespace kafkasim::sim::fixes::to
