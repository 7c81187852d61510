#include "core/group/consumer/topic_metadata.hpp"

#include <string>
#include <utility>

#include "core/base/id_map.hpp"
#include "core/protocol/record_key.hpp"

namespace kafkasim::core {
namespace {

// The order of a partition's replicas does not matter, so the hashes of their racks are added.
std::uint64_t with_racks(std::uint64_t hash, TopicId topic, const MetadataImage& image,
                         const IdMap<BrokerId, KeyHash>& racks) {
  const auto end = image.partitions.lower_bound({TopicId{topic.value() + 1}, 0});
  for (auto partition = image.partitions.lower_bound({topic, 0}); partition != end; ++partition) {
    hash *= 0x100'0000'01b3;
    for (const BrokerId replica : partition->second.replicas)
      if (const auto rack = racks.find(replica); rack != racks.end()) hash += rack->second;
  }
  return hash;
}

}  // namespace

void SubscribableTopics::update(const MetadataImage& image) {
  if (image.end == version_) return;
  version_ = image.end;
  IdMap<BrokerId, KeyHash> racks;
  for (const auto& [id, broker] : image.brokers)
    if (!broker.rack.empty()) racks[id] = key_hash(broker.rack);
  std::vector<Entry> entries;
  for (const auto& [topic, config] : image.topics) {
    const std::int32_t partitions = image.partition_count(topic);
    if (partitions == 0) continue;
    if (partition_count(topic) == 0) new_topic_version_ = version_;
    const KeyHash hash = key_hash(std::to_string(topic.value()) + ' ' + std::to_string(partitions)) +
                         static_cast<KeyHash>(image.incarnations.of(topic));
    entries.resize(static_cast<std::size_t>(topic.value()));
    entries.push_back({partitions, racks.empty() ? hash : with_racks(hash, topic, image, racks)});
  }
  if (entries != entries_) changed_version_ = version_;
  entries_ = std::move(entries);
}

}  // namespace kafkasim::core
