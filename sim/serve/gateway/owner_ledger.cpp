#include "sim/serve/gateway/owner_ledger.hpp"

#include <algorithm>

#include "sim/run/history/outside_history.hpp"
#include "sim/run/world/world.hpp"

namespace kafkasim::sim::wire {
namespace {

bool is_client_of(const Sender& sender, const OutsideOwner& owner) {
  return owner.application == sender.application && owner.client_id == sender.client_id;
}

bool is_consumer_of(const Sender& sender, const MemberId& member, const OutsideOwner& owner) {
  return is_client_of(sender, owner) &&
         (member.empty() ? owner.connection == sender.connection : owner.member == member);
}

// Returns whether the owner still has its partition.
bool reconnect(OutsideOwner& owner) {
  if (owner.release == OutsideOwner::Release::disconnected) owner.released = kNever;
  return owner.released == kNever;
}

// A consumer keeps its number if it joins with a new member id.
std::int32_t consumer_number(const OutsideGroup& group, const Sender& sender, const MemberId& member) {
  std::int32_t highest = 0;
  for (const auto& [tp, owners] : group.owners) {
    if (owners.back().member == member || owners.back().connection == sender.connection) return owners.back().number;
    for (const OutsideOwner& owner : owners) highest = std::max(highest, owner.number);
  }
  return highest + 1;
}

}  // namespace

void OwnerLedger::release(OutsideOwner& owner, OutsideOwner::Release how) const {
  if (owner.released != kNever) return;
  owner.released = world_.now();
  owner.release = how;
}

void OwnerLedger::assigned(const Sender& sender, GroupId group, const MemberId& member, const Assignment& partitions) {
  OutsideGroup& history = world_.outside_history->groups.at(group);
  history.joining.erase(sender.connection);
  const std::int32_t number = consumer_number(history, sender, member);
  for (const TopicPartition tp : partitions) {
    std::vector<OutsideOwner>& owners = history.owners[tp];
    if (!owners.empty() && owners.back().member == member && reconnect(owners.back())) continue;
    if (!owners.empty()) release(owners.back(), OutsideOwner::Release::revoked);
    owners.push_back({member, sender.client_id, sender.application, number, sender.connection, 0, world_.now()});
  }
}

void OwnerLedger::releases(const Sender& sender, GroupId group, const MemberId& member, OutsideOwner::Release how,
                           const Assignment& kept) {
  OutsideGroup& history = world_.outside_history->groups.at(group);
  if (how == OutsideOwner::Release::rejoined) history.joining.insert(sender.connection);
  if (how == OutsideOwner::Release::left && history.joining.erase(sender.connection) > 0)
    history.gave_up = world_.now();
  for (auto& [tp, owners] : history.owners)
    if (is_consumer_of(sender, member, owners.back()) && !std::ranges::contains(kept, tp) && reconnect(owners.back()))
      release(owners.back(), how);
}

void OwnerLedger::closed_by_client(std::int32_t connection) {
  for (auto& [id, group] : world_.outside_history->groups)
    for (auto& [tp, owners] : group.owners)
      if (owners.back().connection == connection || owners.back().fetch_connection == connection)
        release(owners.back(), OutsideOwner::Release::disconnected);
}

void OwnerLedger::disconnected(std::int32_t connection) {
  for (auto& [id, group] : world_.outside_history->groups)
    if (group.joining.erase(connection) > 0) group.gave_up = world_.now();
}

void OwnerLedger::heard_from(const Sender& sender, GroupId group, const MemberId& member) {
  for (auto& [tp, owners] : world_.outside_history->groups.at(group).owners)
    if (owners.back().member == member && reconnect(owners.back())) owners.back().connection = sender.connection;
}

void OwnerLedger::fetches(const Sender& sender, TopicPartition tp) {
  std::vector<OutsideOwner*> disconnected;
  bool has_owner = false;
  for (auto& [id, group] : world_.outside_history->groups) {
    const auto owners = group.owners.find(tp);
    if (owners == group.owners.end() || !is_client_of(sender, owners->second.back())) continue;
    OutsideOwner& owner = owners->second.back();
    if (owner.released != kNever) {
      if (group.members > 0) disconnected.push_back(&owner);
      continue;
    }
    has_owner = true;
    owner.first_fetch = std::min(owner.first_fetch, world_.now());
    owner.fetch_connection = sender.connection;
  }
  // The fetch of another group with the same client.id is no sign of life.
  if (has_owner || disconnected.size() != 1 || !reconnect(*disconnected.front())) return;
  disconnected.front()->first_fetch = std::min(disconnected.front()->first_fetch, world_.now());
  disconnected.front()->fetch_connection = sender.connection;
}

}  // namespace kafkasim::sim::wire
