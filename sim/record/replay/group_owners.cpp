#include "sim/record/replay/group_owners.hpp"

#include "core/group/coordinator.hpp"
#include "sim/run/history/history.hpp"
#include "sim/run/world/host.hpp"

namespace kafkasim::sim {

GroupOwners::GroupOwners(const View& view, std::string_view group)
    : view_{view}, id_{view.group(group)}, progress_{view, id_}, coordinator_{view.coordinator(id_)} {
  if (coordinator_ == nullptr) return;
  const std::int32_t shard = view.offsets_partition(id_).partition;
  if (!coordinator_->leads(shard) || coordinator_->loading(shard)) coordinator_ = nullptr;
}

bool GroupOwners::is_removed(const Host& host) const {
  const core::Consumer* consumer = host.consumer();
  if (consumer == nullptr || !consumer->subscribed()) return false;
  const std::vector<TopicPartition> assignment = consumer->assignment();
  if (assignment.empty()) return false;
  // Without a coordinator, only a later owner proves the removal.
  if (!is_loaded()) return progress_.owner(assignment.front()) != consumer;
  if (!consumer->member_id().empty()) return !coordinator_->describe(consumer->group(), consumer->member_id());
  // A static member that stops polling forgets its id, but it stays in the group until its session expires.
  if (const std::optional<core::GroupDescription> group = coordinator_->describe(consumer->group()))
    for (const core::MemberDescription& member : group->member_descriptions)
      if (member.client == host.name) return false;
  return true;
}

const Host* GroupOwners::owner(TopicPartition tp) const {
  if (const core::Consumer* claimant = progress_.owner(tp))
    for (const ConsumerDriver& member : view_.members(id_))
      if (const Host& host = view_.host(member.host); host.consumer() == claimant)
        return is_removed(host) ? nullptr : &host;
  return nullptr;
}

Offset GroupOwners::committed(TopicPartition tp) const {
  if (is_loaded()) return progress_.committed(tp);
  const auto& acknowledged = view_.history().group(id_).committed;
  const auto found = acknowledged.find(tp);
  return found == acknowledged.end() ? Offset{} : found->second;
}

}  // namespace kafkasim::sim
