#include "core/protocol/metadata_records.hpp"

#include <algorithm>
#include <iterator>

#include "core/base/invariant.hpp"
#include "core/base/lookup.hpp"

namespace kafkasim {

void MetadataImage::replay(const MetadataRecord& record) {
  if (const auto* registered = get_if<RegisterBrokerRecord>(&record)) {
    brokers[registered->broker] = registered->registration;
  } else if (const auto* change = get_if<BrokerRegistrationChangeRecord>(&record)) {
    INVARIANT(brokers.contains(change->broker), "only a registered broker changes");
    BrokerRegistration& registration = brokers[change->broker];
    INVARIANT(registration.epoch == change->epoch, "a change names the current registration");
    registration.fenced = change->fenced;
    registration.in_controlled_shutdown = change->in_controlled_shutdown;
    registration.offline_replicas = change->offline_replicas;
  } else if (const auto* topic = get_if<TopicRecord>(&record)) {
    const auto on_all = settings.find(BrokerId{});
    topics[topic->topic] =
        on_all == settings.end() ? topic->config : with_cluster_defaults(topic->config, on_all->second);
  } else if (const auto* part = get_if<PartitionRecord>(&record)) {
    INVARIANT(topics.contains(part->partition.topic), "a partition belongs to a topic");
    const auto [entry, fresh] = partitions.edit().try_emplace(part->partition, part->registration);
    if (!fresh) {
      INVARIANT(part->registration.leader_epoch >= entry->second.leader_epoch, "a leader epoch never goes back");
      INVARIANT(part->registration.partition_epoch > entry->second.partition_epoch, "every change bumps the epoch");
      entry->second = part->registration;
    }
  } else if (const auto* changed = get_if<BrokerSettingsRecord>(&record)) {
    DynamicSettings& known = settings[changed->broker];
    known = merged(known, changed->set);
    known.own &= ~changed->deleted;
    if (!changed->broker.known())
      for (auto& [id, config] : topics.edit()) config = with_cluster_defaults(config, changed->set);
  } else if (const auto* group = get_if<GroupSettingsRecord>(&record)) {
    group_settings[group->group] = group->replaces ? group->set : group->set.over(group_settings[group->group]);
  } else if (const auto* removed = get_if<RemoveTopicRecord>(&record)) {
    auto& all = partitions.edit();
    all.erase(all.lower_bound({removed->topic, 0}), all.lower_bound({TopicId{removed->topic.value() + 1}, 0}));
    topics.edit().erase(removed->topic);
    incarnations.count_deletion(removed->topic);
  } else if (const auto* level = get_if<FeatureLevelRecord>(&record)) {
    metadata_version = level->metadata_version;
  } else if (const auto* unregistered = get_if<UnregisterBrokerRecord>(&record)) {
    brokers.edit().erase(unregistered->broker);
  }
  ++end;
}

bool BrokerRegistration::has_offline(TopicPartition tp) const {
  return std::binary_search(offline_replicas.begin(), offline_replicas.end(), tp);
}

const PartitionRegistration* MetadataImage::partition(TopicPartition tp) const { return find_value(partitions, tp); }

const BrokerRegistration* MetadataImage::broker(BrokerId id) const { return find_value(brokers, id); }

bool MetadataImage::active(BrokerId id) const {
  const BrokerRegistration* found = broker(id);
  return found != nullptr && !found->fenced && !found->in_controlled_shutdown;
}

std::int32_t MetadataImage::partition_count(TopicId topic) const {
  // They are numbered from 0 on: the last one tells.
  const auto behind = partitions.lower_bound({TopicId{topic.value() + 1}, 0});
  if (behind == partitions.begin()) return 0;
  const TopicPartition last = std::prev(behind)->first;
  return last.topic == topic ? last.partition + 1 : 0;
}

std::int32_t MetadataImage::effective_min_isr(TopicId topic) const {
  const auto config = topics.find(topic);
  const PartitionRegistration* first = partition({topic, 0});
  INVARIANT(config != topics.end(), "the topic exists");
  INVARIANT(first != nullptr, "a topic has a partition 0");
  return std::min(config->second.min_insync_replicas, static_cast<std::int32_t>(first->replicas.size()));
}

BrokerConfig MetadataImage::settings_of(BrokerId broker, const BrokerConfig& file) const {
  BrokerConfig config = file;
  for (const BrokerId whose : {BrokerId{}, broker})
    if (const auto found = settings.find(whose); found != settings.end()) config = with_settings(config, found->second);
  for (const auto& [group, set] : group_settings)
    config.consumer_groups[group] = set.over(config.consumer_groups[group]);
  return config;
}

}  // namespace kafkasim
