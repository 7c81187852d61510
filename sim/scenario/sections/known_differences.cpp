// Warns of the declared differences from Kafka (docs/accuracy.md) that can decide the result of a scenario. A warning
// names what the real system does, so that the user can correct the result.
#include <algorithm>
#include <string>
#include <string_view>

#include "sim/scenario/literals/topic_pattern.hpp"
#include "sim/scenario/model/admin_verbs.hpp"
#include "sim/scenario/model/machine_verbs.hpp"
#include "sim/scenario/model/process_verbs.hpp"
#include "sim/scenario/sections/section_readers.hpp"

namespace kafkasim::sim {
namespace {

class KnownDifferences {
 public:
  KnownDifferences(Context& context, const Scenario& scenario) : context_{context}, scenario_{scenario} {}

  void check_cluster() const {
    if (scenario_.mirror && scenario_.release >= Release{2, 4} && scenario_.release < kDefaultRelease)
      warn(scenario_.mirror->place, "the mirror follows MirrorMaker 2 of Kafka " + release_name(kDefaultRelease) +
                                        ", because 'kafka' does not apply to it. Other releases save and translate "
                                        "offsets differently");
    const bool unclean = std::ranges::any_of(
        scenario_.topics, [](const TopicSpec& topic) { return topic.config.unclean_leader_election_enable; });
    for (const Entry& entry : scenario_.timeline)
      if (entry.is<verbs::LoseData>() && !unclean)
        warn_before(
            {2, 0, 1}, entry.place,
            "a follower whose log is longer than its leader's can exit (KAFKA-7414). Here it truncates its log");
  }

  void check_producer(const ProducerSpec& producer) const {
    const bool id_expires = !producer.transactional_id.empty() &&
                            scenario_.cluster.config.transactional_id_expiration < scenario_.duration.value_or(1h);
    check_socket_buffers(producer);
    if (producer.config.refusals_use_retries && producer.key.kind == KeySpec::Kind::none &&
        producer.partition.kind != PartitionChoice::Kind::fixed)
      check_leaderless_topics(producer);
    if (producer.config.client.is_librdkafka()) {
      if (id_expires)
        warn(producer.place,
             "librdkafka aborts and continues after its transactional id has expired. Here the error is fatal");
      return;
    }
    if (producer.partition.is_partitioner_class)
      warn_before({3, 9, 2}, producer.place,
                  "RoundRobinPartitioner skips a partition for each new batch, so it can fill only half of them "
                  "(KAFKA-17632). Here it fills all of them evenly");
    if (producer.config.enable_idempotence && may_lose_all_records(producer))
      warn_before({2, 5}, producer.place,
                  "an idempotent producer gets UNKNOWN_PRODUCER_ID if all its records were deleted (KIP-360). Here "
                  "the broker remembers it");
    if (id_expires && scenario_.release >= Release{2, 5})
      warn_before({4, 0}, producer.place,
                  "a producer whose transactional id has expired can abort and continue (KAFKA-18019). Here the error "
                  "is fatal");
  }

  void check_group(const GroupSpec& group) const {
    const MemberSpec& member = group.prototype;
    if (member.config.heartbeats_between_records) check_idle_fetch_loops(group);
    if (member.pipeline.stateful() && member.pipeline.transactional() && has_entry<verbs::Crash>())
      warn_before(
          {4, 0}, group.place,
          "Kafka Streams can keep a state store after a crash, also with exactly-once. Here the crash wipes it");
    if (member.share && scenario_.release >= Release{4, 4} && has_entry<verbs::AddPartitions>())
      warn(group.place,
           "from 4.4, a share group reads an added partition from offset 0 (KAFKA-20742). Here "
           "share.auto.offset.reset applies");
    if (member.pattern.empty() || !member.config.client.is_librdkafka() ||
        member.config.group_protocol != GroupProtocol::classic)
      return;
    const TopicPattern prefix{"(?:" + member.pattern + ").+"};
    std::int64_t budget = context_.usage.left(InputLimit::pattern_work);
    for (const TopicSpec& topic : scenario_.topics)
      if (prefix.problem().empty() && !std::ranges::contains(member.topics, topic.name) &&
          prefix.matches(topic.name, budget) && budget >= 0)
        return warn(group.place, "with a leading ^, librdkafka also subscribes to '" + topic.name +
                                     "', because the pattern matches the start of that name. Here it must match the "
                                     "whole name");
  }

 private:
  template <class Verb>
  bool has_entry() const {
    return std::ranges::any_of(scenario_.timeline, [](const Entry& entry) { return entry.is<Verb>(); });
  }

  // TCP keeps the bytes that are not acknowledged in the send buffer, and sends no more than the receiver has room for.
  void check_socket_buffers(const ProducerSpec& producer) const {
    constexpr std::int64_t kLargestBuffer = 4'000'000;  // with -1, Linux lets a buffer grow to about this size
    const auto size = [&](std::int64_t bytes) { return bytes <= 0 ? kLargestBuffer : bytes; };
    const std::int64_t buffer =
        std::min(size(producer.config.client.send_buffer), size(scenario_.cluster.config.socket_receive_buffer));
    const Duration round_trip = 2 * scenario_.cluster.network.clients;
    if (round_trip < 10ms || buffer >= kLargestBuffer) return;
    const std::int64_t records = producer.rate.per_1000s / 1000 * (round_trip / 1ms) / 1000;  // in one round trip
    if (producer.rate.kind == RateSpec::Kind::max ||
        records > buffer / std::max<std::int64_t>(1, producer.value_size.first))
      warn(producer.place,
           "a real connection carries at most send.buffer.bytes or socket.receive.buffer.bytes in each round trip of " +
               std::to_string(round_trip / 1ms) + " ms. Here socket buffers do not limit the throughput");
  }

  void check_leaderless_topics(const ProducerSpec& producer) const {
    for (const TopicSpec& topic : scenario_.topics)
      if ((topic.assignment.empty() ? topic.replication_factor : std::ssize(topic.assignment.front())) == 1 &&
          std::ranges::contains(producer.topics, topic.name) && !scenario_.timeline.empty())
        return warn(producer.place,
                    "'" + topic.name +
                        "' has one replica. sarama sends records without a key only to partitions with a leader, "
                        "and fails them at once if there is none. Here the number of failures differs");
  }

  void check_idle_fetch_loops(const GroupSpec& group) const {
    std::int64_t partitions = 0;
    for (const TopicSpec& topic : scenario_.topics)
      if (std::ranges::contains(group.topics, topic.name))
        partitions += topic.assignment.empty() ? topic.partitions : std::ssize(topic.assignment);
    if (scenario_.cluster.brokers > 1 && partitions < scenario_.cluster.brokers * std::ssize(group.members))
      warn(group.place,
           "a KafkaJS member with fewer partitions than brokers still sends heartbeats while its handler "
           "awaits something. Here it sends none, as if the handler blocked the event loop");
  }

  bool may_lose_all_records(const ProducerSpec& producer) const {
    const auto writes = [&](const std::string& topic) { return std::ranges::contains(producer.topics, topic); };
    for (const TopicSpec& topic : scenario_.topics)
      if (writes(topic.name) && topic.config.retention < scenario_.duration.value_or(1h)) return true;
    for (const Entry& entry : scenario_.timeline)
      if (const auto* deletion = entry.get_if<verbs::DeleteRecords>())
        for (const AssignedPartition& partition : deletion->partitions)
          if (writes(partition.topic)) return true;
    return false;
  }

  void warn(const Place& place, const std::string& difference) const {
    context_.warning(place, "real Kafka can give another result: " + difference);
  }

  void warn_before(Release release, const Place& place, std::string_view difference) const {
    if (scenario_.release < release) warn(place, "before " + release_name(release) + ", " + std::string{difference});
  }

  Context& context_;
  const Scenario& scenario_;
};

}  // namespace

void warn_of_known_differences(Context& context, const Scenario& scenario) {
  const KnownDifferences differences{context, scenario};
  differences.check_cluster();
  for (const ProducerSpec& producer : scenario.producers) differences.check_producer(producer);
  for (const GroupSpec& group : scenario.consumers) differences.check_group(group);
}

}  // namespace kafkasim::sim
