#include "sim/advice/fixes/design_values.hpp"

#include <algorithm>
#include <set>
#include <vector>

#include "sim/advice/fixes/effective_settings.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/run/world/traffic.hpp"
#include "sim/scenario/model/admin_verbs.hpp"
#include "sim/scenario/model/client_names.hpp"
#include "sim/scenario/model/client_verbs.hpp"

namespace kafkasim::sim {
namespace {

bool lacks_a_broker(const std::vector<int>& bootstrap, const Scenario& scenario) {
  return !bootstrap.empty() && std::ssize(bootstrap) < scenario.cluster.brokers;
}

std::set<std::string> racks_of(const ClusterSpec& cluster) {
  std::set<std::string> racks;
  for (const auto& [broker, rack] : cluster.racks) racks.insert(rack);
  return racks;
}

std::string rack_list(std::set<std::string> racks) {
  racks.erase("");
  return "[" + joined(racks, ", ") + "]";
}

bool is_tiny_transaction(std::int64_t records) {
  constexpr std::int64_t kFewRecords = 10;
  return records > 0 && records <= kFewRecords;
}

bool starts_later(const ProducerSpec& producer, const Scenario& scenario) {
  for (const GroupSpec& group : scenario.consumers)
    for (const MemberSpec& member : group.members)
      if (member.pipeline.on() && member.pipeline.name == producer.pipeline)
        return member.manual_start || (member.start && member.start->low > Duration{});
  return producer.manual_start || producer.start.low > Duration{};
}

// A later producer of the same topics can take the transactional.id. A pipeline can begin to use transactions for that.
void add_successor(const ProducerSpec& producer, const Scenario& scenario, PlaceholderValues& values) {
  for (const ProducerSpec& other : scenario.producers)
    if (!producer.transactional_id.empty() && other.transactional_id != producer.transactional_id &&
        other.topics == producer.topics && (!other.transactional_id.empty() || !other.pipeline.empty()) &&
        without_instance(other.name) == other.name && starts_later(other, scenario)) {
      values["successor"] = other.name;
      values["later pipeline"] = other.pipeline;
      return;
    }
}

void add_design_values(const ProducerSpec& producer, const Scenario& scenario, PlaceholderValues& values) {
  const std::string name = without_instance(producer.name);
  const PartitionChoice::Kind choice = producer.partition.kind;
  // With other partitions, the records that a group selects by their offsets might not exist.
  const bool needs_offsets = std::ranges::any_of(scenario.consumers, [](const GroupSpec& group) {
    return !group.prototype.slow.records.places.empty() || !group.prototype.failure.records.places.empty();
  });
  if ((choice == PartitionChoice::Kind::fixed || choice == PartitionChoice::Kind::round_robin) && !needs_offsets)
    values["unhashed"] = name;
  // The default partitioner of sarama is not sticky, so it changes nothing for records without keys.
  if (values.contains("unhashed") && !producer.config.refusals_use_retries) values["not sticky"] = name;
  if (producer.key.kind == KeySpec::Kind::none) values["no key"] = name;
  if (producer.config.compression == Codec::none) values["uncompressed"] = name;
  values["by key"] = "{ others: hash }";
  if (producer.transaction && is_tiny_transaction(producer.transaction->records)) values["tiny transactions"] = name;
  if (lacks_a_broker(producer.bootstrap, scenario)) values["p bootstrap"] = name;
  add_successor(producer, scenario, values);
}

// For a time that varies, this is its 99.9th percentile.
Duration longest_busy_time(const GroupSpec& group, const Scenario& scenario) {
  const auto high = [](const DistributionSpec& time) { return Duration{distribution_of(time).quantile(999, 1000)}; };
  Duration longest{};
  for (const MemberSpec& member : group.members)
    longest = std::max(
        {longest, high(member.process), high(member.slow.process), high(member.process_poll), member.poll_every});
  for (const Entry& entry : scenario.timeline)
    if (const auto* slow = entry.get_if<verbs::Slow>()) longest = std::max(longest, high(slow->process));
  return longest;
}

// The rest of a change below `consumers` that leaves one application in the group, so that the group still exists.
std::string own_group_ids(const GroupSpec& group) {
  std::vector<std::string> leaving;
  for (const GroupApplication& application : group.applications)
    if (application.name != group.name) leaving.push_back(application.name);
  if (leaving.size() == group.applications.size()) leaving.erase(leaving.begin());
  if (leaving.size() == 1) return "." + leaving.front() + ".group=" + leaving.front();
  std::vector<std::string> entries;
  for (const std::string& name : leaving) entries.push_back(name + ": { group: " + name + " }");
  return "={ " + joined(entries, ", ") + " }";
}

void add_design_values(const GroupSpec& group, const Scenario& scenario, PlaceholderValues& values) {
  const MemberSpec& member = group.prototype;
  if (lacks_a_broker(group.bootstrap, scenario)) values["g bootstrap"] = group.name;
  if (member.process_poll.first > 0) values["batching"] = group.name;
  if (is_tiny_transaction(member.pipeline.records)) values["tiny transactions"] = member.pipeline.name;
  if (!group.share() && member.config.session_timeout <= 10s) values["short session"] = group.name;
  // The consumer protocol has its own session timeout, so a comparison is fair only with the default.
  if (!group.share() && group.members.size() > 1 && member.config.session_timeout == 45s)
    values["usual session"] = group.name;
  if (member.commits_between_records()) values["commits each record"] = group.name;
  if (member.workers.threads > 0) values["4 threads"] = std::to_string(4 * member.workers.threads);
  values["its rack"] = member.rack;
  if (!member.rack.empty() && racks_of(scenario.cluster).size() > 1)
    values["all racks"] = rack_list(racks_of(scenario.cluster));
  if (member.config.heartbeats_between_records)
    values["long session"] =
        std::to_string(std::max(longest_busy_time(group, scenario), member.config.session_timeout) / 1s * 2000);
  if (member.on_commit_error.ends_process()) values["ends at commit"] = group.name;
  if (member.commits_own_records()) values["own commits"] = group.name;
  if (member.workers.threads > 0 && member.on_revoked.commits) values["revocation commits"] = group.name;
  if (group.applications.size() > 1) values["own ids"] = own_group_ids(group);
  const FailureSpec& failure = member.failure;
  if (!failure.has_failing_records()) return;
  values["failing"] = group.name;
  if (failure.records.during || failure.records.times > 0) values["transient"] = group.name;
  if (!failure.retry_topics.empty()) return;
  values["retry topic"] = "{ then: retry_topics, retry_topics: [{ topic: retries, delay: 5s }], dead_letter: dlt }";
  values["its topics"] = "{ retries: {}, dlt: {} }";
}

// Moves each follower that shares its rack with another replica to a rack without one.
void spread_across_racks(std::vector<int>& replicas, const ClusterSpec& cluster) {
  const auto replicas_in = [&](const std::string& rack) {
    return std::ranges::count_if(replicas, [&](int id) { return cluster.racks.at(id) == rack; });
  };
  for (std::size_t i = 1; i < replicas.size(); ++i)
    for (const auto& [broker, rack] : cluster.racks)
      if (broker <= cluster.last_broker() && replicas_in(rack) == 0 && replicas_in(cluster.racks.at(replicas[i])) > 1)
        replicas[i] = broker;
}

struct TopicTraffic {
  std::int64_t records_per_1000s = 0, bytes_per_s = 0;
};

// What the producers with a fixed rate send to the topic while they all run.
TopicTraffic topic_traffic(const std::string& topic, const Scenario& scenario) {
  TopicTraffic traffic;
  for (const ProducerSpec& producer : scenario.producers) {
    if (!std::ranges::contains(producer.topics, topic)) continue;
    const std::int64_t records = producer.rate.per_1000s / std::ssize(producer.topics);
    traffic.records_per_1000s += records;
    traffic.bytes_per_s += records / 1000 * producer.value_size.first;
  }
  return traffic;
}

// The traffic of in-sync followers also counts against a throttle, so it must be above that for a follower to catch up.
std::string throttle_entry(const TopicSpec& topic, std::int64_t replicas, const Scenario& scenario) {
  constexpr std::int64_t kStep = 100'000;  // less traffic saturates no disk and no link
  const std::int64_t share = topic_traffic(topic.name, scenario).bytes_per_s * replicas / scenario.cluster.brokers;
  if (share < 10 * kStep || replicas < 2) return "";
  return "{ at: 0s, alter_config: all brokers, set: { follower.replication.throttled.rate: " +
         std::to_string(share * 3 / 2 / kStep * kStep) + " } }";
}

void add_one_more_replica(const TopicSpec& topic, int replicas, const ClusterSpec& cluster, PlaceholderValues& values) {
  const bool needs_broker = replicas >= cluster.brokers;
  if (needs_broker) values["one more broker"] = std::to_string(cluster.brokers + 1);
  const int last_broker = cluster.last_broker() + (needs_broker ? 1 : 0);
  values["one more replica"] =
      topic.assignment.empty()
          ? "replication.factor=" + std::to_string(replicas + 1)
          : "assignment=" +
                assignment_text(filled_assignment(topic, static_cast<std::size_t>(replicas) + 1, cluster, last_broker));
}

void add_design_values(const TopicSpec& topic, const Scenario& scenario, PlaceholderValues& values) {
  constexpr int kUsualReplicas = 3;
  constexpr int kMostReplicas = 5;
  const int replicas =
      topic.assignment.empty() ? topic.replication_factor : static_cast<int>(topic.assignment[0].size());
  if (topic.assignment.empty() && replicas >= kUsualReplicas && replicas < scenario.cluster.brokers)
    values["extra replicas"] = std::to_string(std::min(scenario.cluster.brokers, kMostReplicas));
  else if (replicas > 1)
    add_one_more_replica(topic, replicas, scenario.cluster, values);
  values["throttle"] = throttle_entry(topic, replicas, scenario);
  std::vector<std::vector<int>> spread = topic.assignment;
  for (std::vector<int>& brokers : spread) spread_across_racks(brokers, scenario.cluster);
  if (spread != topic.assignment) values["across racks"] = assignment_text(spread);
  for (const Entry& entry : scenario.timeline)
    if (const auto* growth = entry.get_if<verbs::AddPartitions>();
        growth != nullptr && growth->topic.name == topic.name)
      values["final partitions"] = std::to_string(growth->topic.partitions);
}

// A size limit takes effect only if segments roll, because retention deletes whole segments. The topic with the most
// bytes fills the disks, whichever client has the problem.
void add_size_limit(const Scenario& scenario, const TopicSpec* topic, PlaceholderValues& values) {
  constexpr std::int64_t kSmallestSegment = 1 << 20;
  if (!scenario.cluster.disk.capacity_bytes) return;
  for (const TopicSpec& other : scenario.topics)
    if (topic == nullptr ||
        topic_traffic(other.name, scenario).bytes_per_s > topic_traffic(topic->name, scenario).bytes_per_s)
      topic = &other;
  if (topic == nullptr) return;
  const std::int64_t partitions = topic->assignment.empty() ? topic->partitions : std::ssize(topic->assignment);
  const std::int64_t limit = *scenario.cluster.disk.capacity_bytes / 4 / std::max<std::int64_t>(1, partitions);
  const std::int64_t segment = std::min(topic->config.segment_bytes, std::max(kSmallestSegment, limit / 4));
  values["largest topic"] = topic->name;
  values["size limits"] =
      "{ retention.bytes: " + std::to_string(limit) + ", segment.bytes: " + std::to_string(segment) + " }";
}

// The failure of one of two racks can take two of three replicas.
std::string three_racks(const ClusterSpec& cluster) {
  std::set<std::string> racks = racks_of(cluster);
  if (racks.empty() || racks.size() > 2) return "";
  for (char name = 'a'; racks.size() < 3; ++name) racks.insert(std::string{name});
  return rack_list(racks);
}

}  // namespace

PlaceholderValues design_values(const Scenario& scenario, const ProducerSpec* producer, const GroupSpec* group,
                                const TopicSpec* topic) {
  PlaceholderValues values{{"three racks", three_racks(scenario.cluster)}};
  add_size_limit(scenario, topic, values);
  if (producer != nullptr) add_design_values(*producer, scenario, values);
  if (group != nullptr) add_design_values(*group, scenario, values);
  if (topic != nullptr) add_design_values(*topic, scenario, values);
  return values;
}

// The group keeps the quiet topic, so the reruns measure the wait of that topic's records. The new group has the
// library, the members and the processing time of the old one.
std::string own_group_for(const std::string& quiet, const GroupSpec& group, const Scenario& scenario) {
  constexpr std::int64_t kTimesTheRecords = 10;
  const MemberSpec& member = group.prototype;
  std::vector<std::string> others;
  std::int64_t busy = 0;
  for (const std::string& topic : group.topics) {
    if (topic == quiet) continue;
    others.push_back(topic);
    busy += topic_traffic(topic, scenario).records_per_1000s;
  }
  const std::int64_t own = topic_traffic(quiet, scenario).records_per_1000s;
  if (own == 0 || busy < kTimesTheRecords * own || group.share() || member.pipeline.on() ||
      !group.applications.empty() || member.process.kind != DistributionSpec::Kind::constant)
    return "";
  const std::int64_t micros = member.process.first / 1000;
  return "{ " + group.name + ": { topics: [" + quiet + "] }, " + group.name + std::string{kBusyGroupSuffix} +
         ": { topics: [" + joined(others, ", ") + "]" +
         (member.config.client.is_librdkafka() ? ", client: librdkafka" : "") +
         (group.members.size() > 1 ? ", members: " + std::to_string(group.members.size()) : "") +
         ", process: " + (micros % 1000 == 0 ? std::to_string(micros / 1000) + "ms" : std::to_string(micros) + "us") +
         " } }";
}

std::vector<std::vector<int>> filled_assignment(const TopicSpec& topic, std::size_t replicas,
                                                const ClusterSpec& cluster, int last_broker) {
  std::vector<std::vector<int>> assignment = topic.assignment;
  for (std::vector<int>& brokers : assignment)
    for (int id = cluster.first_broker; id <= last_broker && brokers.size() < replicas; ++id)
      if (!std::ranges::contains(brokers, id)) brokers.push_back(id);
  return assignment;
}

}  // namespace kafkasim::sim
