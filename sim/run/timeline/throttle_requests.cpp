#include "sim/run/timeline/throttle_requests.hpp"

#include <algorithm>
#include <ranges>
#include <set>

#include "core/base/id_map.hpp"
#include "core/protocol/broker_settings.hpp"
#include "core/protocol/topic_settings.hpp"

namespace kafkasim::sim {
namespace {

Request set_throttled_replicas(TopicId topic, TopicConfig lists) {
  lists.own = own_bit("leader.replication.throttled.replicas") | own_bit("follower.replication.throttled.replicas");
  return IncrementalAlterConfigsRequest{topic, std::move(lists)};
}

Request set_throttled_rates(BrokerId broker, std::int64_t rate) {
  BrokerConfig rates;
  rates.leader_throttled_rate = rates.follower_throttled_rate = rate;
  const std::uint32_t own =
      dynamic_bit("leader.replication.throttled.rate") | dynamic_bit("follower.replication.throttled.rate");
  return IncrementalAlterConfigsRequest{
      .topic = {}, .set = {}, .broker = broker, .set_on_brokers = {SharedValue{rates}, own}};
}

}  // namespace

// The existing replicas are throttled as leaders, and the new ones as followers.
std::vector<Request> throttle_requests(const MetadataImage& image, const AlterPartitionReassignmentsRequest& move,
                                       std::int64_t rate) {
  const std::set<TopicPartition> named{std::from_range, move.partitions};
  IdMap<TopicId, TopicConfig> topics;
  std::set<BrokerId> brokers;
  for (const auto& [tp, partition] : image.partitions) {
    const bool proposed = !move.replicas.empty() && named.contains(tp);
    if (!proposed && partition.adding.empty() && partition.removing.empty()) continue;
    std::vector<BrokerId>& sources = topics[tp.topic].leader_throttled.brokers[tp.partition];
    for (const BrokerId replica : partition.replicas)
      if (!std::ranges::contains(partition.adding, replica)) sources.push_back(replica);
    brokers.insert_range(sources);
    for (const BrokerId replica : proposed ? move.replicas : partition.adding) {
      if (std::ranges::contains(sources, replica)) continue;
      topics[tp.topic].follower_throttled.brokers[tp.partition].push_back(replica);
      brokers.insert(replica);
    }
  }
  std::vector<Request> requests;
  requests.reserve(topics.size() + brokers.size());
  for (const auto& [topic, lists] : topics) requests.push_back(set_throttled_replicas(topic, lists));
  for (const BrokerId broker : brokers) requests.push_back(set_throttled_rates(broker, rate));
  return requests;
}

std::vector<Request> unthrottle_requests(const MetadataImage& image, const AlterPartitionReassignmentsRequest& move) {
  std::vector<Request> requests;
  for (const auto& [broker, registration] : image.brokers)
    if (!registration.fenced) requests.push_back(set_throttled_rates(broker, kUnlimited));
  std::set<TopicId> topics;
  for (const TopicPartition tp : move.partitions)
    if (topics.insert(tp.topic).second) requests.push_back(set_throttled_replicas(tp.topic, {}));
  return requests;
}

bool is_throttled(const MetadataImage& image, const AlterPartitionReassignmentsRequest& move) {
  return std::ranges::any_of(move.partitions, [&image](TopicPartition tp) {
    const auto topic = image.topics.find(tp.topic);
    return topic != image.topics.end() && !topic->second.leader_throttled.empty();
  });
}

}  // namespace kafkasim::sim
