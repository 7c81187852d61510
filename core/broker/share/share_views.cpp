#include "core/broker/share/share_views.hpp"

#include "core/broker/broker.hpp"
#include "core/broker/share/share_host.hpp"

namespace kafkasim::core {
namespace {

const SharePartition* loaded_share_partition(const Broker& broker, SharePartitionKey key) {
  return broker.shares() == nullptr ? nullptr : broker.shares()->partitions().find(key);
}

}  // namespace

std::optional<ShareGroupView> share_group(const Broker& broker, GroupId group) {
  if (broker.shares() == nullptr) return std::nullopt;
  const ShareGroup* const found = broker.shares()->groups().find(group, broker.replicas());
  if (found == nullptr) return std::nullopt;
  ShareGroupView view{found->record().epoch, found->record().assignment_epoch, {}, found->record().assigned_at};
  for (const auto& [id, member] : found->members()) view.members.push_back(&member);
  return view;
}

std::optional<SharePartitionView> share_partition(const Broker& broker, SharePartitionKey key) {
  const SharePartition* const partition = loaded_share_partition(broker, key);
  if (partition == nullptr) return std::nullopt;
  return {{partition->start_offset(), partition->end_offset(), partition->acquired(), partition->completed()}};
}

std::vector<ShareRecordsView> share_records(const Broker& broker, SharePartitionKey key) {
  std::vector<ShareRecordsView> views;
  if (const SharePartition* const partition = loaded_share_partition(broker, key))
    for (const auto& [first, range] : partition->ranges())
      views.push_back({range.records, range.holder.client_id, range.lock_expiry});
  return views;
}

// Kafka's key has the topic id, which is random. The name of the topic takes its place.
std::int32_t share_state_partition(const std::string& group, const std::string& topic, std::int32_t partition,
                                   std::int32_t partitions) {
  return coordinator_partition(group + ':' + topic + ':' + std::to_string(partition), partitions);
}

}  // namespace kafkasim::core
