#include "sim/advice/why/keyless_order.hpp"

#include <algorithm>

#include "sim/record/result/symptom_kind.hpp"
#include "sim/scenario/model/client_names.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {
namespace {

bool spreads_keyless_records(const ProducerSpec& producer) {
  const bool has_no_keys = producer.key.kind == KeySpec::Kind::none && producer.pipeline.empty();
  // Only a producer with a rate is certain to send enough records, and a `send` entry can give its records keys.
  const bool has_rate = producer.rate.kind != RateSpec::Kind::none;
  const PartitionChoice::Kind choice = producer.partition.kind;
  const bool spreads = choice == PartitionChoice::Kind::partitioner || choice == PartitionChoice::Kind::round_robin;
  return has_no_keys && has_rate && spreads;
}

// The advice is empty unless the producer writes to the topic, the group reads it, and it has several partitions.
KeylessOrder advice_for(const ProducerSpec& producer, const TopicSpec& topic, const GroupSpec& group) {
  const std::size_t partitions =
      topic.assignment.empty() ? static_cast<std::size_t>(topic.partitions) : topic.assignment.size();
  const bool connects_both =
      std::ranges::contains(producer.topics, topic.name) && std::ranges::contains(group.topics, topic.name);
  if (partitions < 2 || !connects_both) return {};
  const std::string name = without_instance(producer.name);
  KeylessOrder advice{
      .note = {"why.keyless-order",
               {{"producer", name}, {"topic", topic.name}, {"count", partitions}, {"group", group.name}}},
      .changes = {Change{{KeyOwner::producer(name), "key"}, "uniform(1000)"}}};
  // Round robin ignores the key.
  if (producer.partition.kind == PartitionChoice::Kind::round_robin)
    advice.changes.push_back(Change::removal({KeyOwner::producer(name), "partition"}));
  return advice;
}

}  // namespace

KeylessOrder keyless_order(const Scenario& scenario, const std::string& client) {
  for (const ProducerSpec& producer : scenario.producers)
    for (const GroupSpec& group : scenario.consumers) {
      const bool is_asked = matches_client(producer.name, client) || group.name == client;
      const bool is_subscribed_consumer_group = !group.share() && group.assign.empty();
      if (!is_asked || !spreads_keyless_records(producer) || !is_subscribed_consumer_group) continue;
      for (const TopicSpec& topic : scenario.topics)
        if (KeylessOrder advice = advice_for(producer, topic, group); advice.note) return advice;
    }
  return {};
}

}  // namespace kafkasim::sim
