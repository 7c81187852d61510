#include "sim/advice/why/keyless_order.hpp"

#include <algorithm>

#include "sim/record/result/symptom_kind.hpp"
#include "sim/scenario/model/client_names.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {
namespace {

// Only a producer with a rate is certain to send enough records, and a `send` entry can give its records keys.
bool spreads_keyless_records(const ProducerSpec& producer) {
  const PartitionChoice::Kind choice = producer.partition.kind;
  return producer.key.kind == KeySpec::Kind::none && producer.pipeline.empty() &&
         producer.rate.kind != RateSpec::Kind::none &&
         (choice == PartitionChoice::Kind::partitioner || choice == PartitionChoice::Kind::round_robin);
}

KeylessOrder advice_for(const ProducerSpec& producer, const TopicSpec& topic, const GroupSpec& group) {
  const std::size_t partitions =
      topic.assignment.empty() ? static_cast<std::size_t>(topic.partitions) : topic.assignment.size();
  if (partitions < 2 || !std::ranges::contains(producer.topics, topic.name) ||
      !std::ranges::contains(group.topics, topic.name))
    return {};
  const std::string name = without_instance(producer.name);
  KeylessOrder advice{
      {"why.keyless-order", {{"producer", name}, {"topic", topic.name}, {"count", partitions}, {"group", group.name}}},
      {Change{{KeyOwner::producer(name), "key"}, "uniform(1000)"}}};
  if (producer.partition.kind == PartitionChoice::Kind::round_robin)
    advice.changes.push_back(Change::removal({KeyOwner::producer(name), "partition"}));
  return advice;
}

}  // namespace

KeylessOrder keyless_order(const Scenario& scenario, const std::string& client) {
  for (const ProducerSpec& producer : scenario.producers)
    for (const GroupSpec& group : scenario.consumers) {
      const bool is_asked = matches_client(producer.name, client) || group.name == client;
      if (!is_asked || !spreads_keyless_records(producer) || group.share() || !group.assign.empty()) continue;
      for (const TopicSpec& topic : scenario.topics)
        if (KeylessOrder advice = advice_for(producer, topic, group); advice.note) return advice;
    }
  return {};
}

}  // namespace kafkasim::sim
