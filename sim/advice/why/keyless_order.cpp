#include "sim/advice/why/keyless_order.hpp"

#include <algorithm>

#include "sim/record/result/symptom_kind.hpp"
#include "sim/scenario/model/client_names.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {
namespace {

bool spreads_keyless_records(const ProducerSpec& producer) {
  const bool has_no_keys = producer.key.kind == KeySpec::Kind::none && producer.pipeline.empty();
  // A producer without a rate sends only through `send` entries of the timeline. These entries may send too few
  // records, and may give their records keys.
  const bool has_rate = producer.rate.kind != RateSpec::Kind::none;
  const PartitionChoice::Kind choice = producer.partition.kind;
  const bool spreads = choice == PartitionChoice::Kind::partitioner || choice == PartitionChoice::Kind::round_robin;
  return has_no_keys && has_rate && spreads;
}

bool is_subscribed_consumer_group(const GroupSpec& group) { return !group.share() && group.assign.empty(); }

// The advice is empty unless the topic has several partitions, the producer writes to it, and the group reads it.
KeylessOrder advice_for(const ProducerSpec& producer, const TopicSpec& topic, const GroupSpec& group) {
  const std::size_t partitions =
      topic.assignment.empty() ? static_cast<std::size_t>(topic.partitions) : topic.assignment.size();
  const bool connects_both =
      std::ranges::contains(producer.topics, topic.name) && std::ranges::contains(group.topics, topic.name);
  if (partitions < 2 || !connects_both) return {};
  const std::string name = without_instance(producer.name);
  const Change add_random_keys{{KeyOwner::producer(name), "key"}, "uniform(1000)"};  // one of 1,000 keys per record
  KeylessOrder advice{
      .note = {"why.keyless-order",
               {{"producer", name}, {"topic", topic.name}, {"count", partitions}, {"group", group.name}}},
      .changes = {add_random_keys}};
  // Round robin ignores the key, so the producer must also return to the default partitioner.
  if (producer.partition.kind == PartitionChoice::Kind::round_robin)
    advice.changes.push_back(Change::removal({KeyOwner::producer(name), "partition"}));
  return advice;
}

}  // namespace

KeylessOrder keyless_order(const Scenario& scenario, const std::string& client) {
  for (const ProducerSpec& producer : scenario.producers)
    for (const GroupSpec& group : scenario.consumers) {
      const bool concerns_client = matches_client(producer.name, client) || group.name == client;
      if (!concerns_client || !spreads_keyless_records(producer) || !is_subscribed_consumer_group(group)) continue;
      for (const TopicSpec& topic : scenario.topics)
        if (KeylessOrder advice = advice_for(producer, topic, group); advice.note) return advice;
    }
  return {};
}

}  // namespace kafkasim::sim
