#include "core/share/share_group.hpp"

#include <algorithm>
#include <optional>
#include <utility>

#include "core/base/id_map.hpp"
#include "core/share/simple_assignor.hpp"

namespace kafkasim::core {
namespace {

using GroupChangeReason = ShareGroupChanged::Reason;

// There is no revocation: a member moves to its target in one step.
void move_to_target(ShareMember& member, std::int32_t assignment_epoch) {
  if (member.epoch != assignment_epoch) member.previous_epoch = std::exchange(member.epoch, assignment_epoch);
  member.assignment = member.target;
  std::erase_if(member.assignment,
                [&](TopicPartition tp) { return !std::ranges::binary_search(member.subscription, tp.topic); });
}

}  // namespace

ErrorCode ShareGroup::check(const ShareGroupHeartbeatRequest& request, const ShareGroupSettings& settings) const {
  const auto found = members_.find(request.member_id);
  if (found == members_.end()) {
    if (request.member_epoch != kFinalShareEpoch && std::ssize(members_) >= settings.max_size)
      return ErrorCode::GROUP_MAX_SIZE_REACHED;
    return request.member_epoch == kInitialShareEpoch ? ErrorCode::NONE : ErrorCode::UNKNOWN_MEMBER_ID;
  }
  // The previous epoch is valid because the response with the current one may have been lost.
  const bool valid = request.member_epoch <= kInitialShareEpoch || request.member_epoch == found->second.epoch ||
                     request.member_epoch == found->second.previous_epoch;
  return valid ? ErrorCode::NONE : ErrorCode::FENCED_MEMBER_EPOCH;
}

ShareGroup::Change ShareGroup::heartbeat(const ShareGroupHeartbeatRequest& request, const ShareGroupSettings& settings,
                                         const MetadataImage& image, Instant wall) const {
  if (const ErrorCode error = check(request, settings); error != ErrorCode::NONE) return {{error}};
  if (request.member_epoch == kFinalShareEpoch) return remove(request.member_id, GroupChangeReason::left, image);
  const auto found = members_.find(request.member_id);
  const bool joins = found == members_.end();
  const ShareMember newcomer{request.client_id, {}};
  const ShareMember& before = joins ? newcomer : found->second;
  ShareMember member = before;
  if (request.subscription) member.subscription = *request.subscription;

  Change change;
  ShareGroupRecord group = record_;
  group.subscribed = subscribed(before.subscription, member.subscription, image);
  const auto size = static_cast<std::int32_t>(members_.size()) + (joins ? 1 : 0);
  const auto bump_epoch = [&](GroupChangeReason reason, const std::string& client_id) {
    change.notes.push_back({group.group, ++group.epoch, size, reason, client_id});
  };
  if (member.subscription != before.subscription)
    bump_epoch(joins ? GroupChangeReason::joined : GroupChangeReason::subscription, member.client_id);
  else if (group.subscribed != record_.subscribed)
    bump_epoch(GroupChangeReason::metadata, {});
  else if (std::exchange(group.newly_initialized, false))
    bump_epoch(GroupChangeReason::initialized, {});

  const bool may_assign = group.assigned_at == Instant::min() || settings.assignment_interval == Duration::zero() ||
                          wall >= group.assigned_at + settings.assignment_interval;
  if (group.assignment_epoch < group.epoch && may_assign) {
    assign(request.member_id, member, change.records);
    group.assignment_epoch = group.epoch;
    group.assigned_at = wall;
    change.notes.push_back({group.group, group.epoch, size, GroupChangeReason::assigned});
  }
  move_to_target(member, group.assignment_epoch);

  change.response = {ErrorCode::NONE, member.epoch, settings.heartbeat_interval};
  if (request.subscription || member.assignment != before.assignment) change.response.assignment = member.assignment;
  if (group != record_) change.records.emplace_back(std::move(group));
  if (member != before) change.records.emplace_back(ShareMemberRecord{record_.group, request.member_id, member});
  return change;
}

void ShareGroup::assign(const std::string& member_id, ShareMember& member, ShareRecords& records) const {
  std::map<std::string, const ShareMember*> by_id{{member_id, &member}};
  for (const auto& [id, other] : members_) by_id.emplace(id, &other);
  std::vector<const ShareMember*> members;
  members.reserve(by_id.size());
  for (const auto& [id, listed] : by_id) members.push_back(listed);
  std::vector<std::vector<TopicPartition>> targets = assign_simple(members, record_.initialized);
  auto next = targets.begin();
  for (const auto& [id, listed] : by_id) {
    std::vector<TopicPartition>& target = *next++;
    if (id == member_id) {
      member.target = std::move(target);
    } else if (target != listed->target) {
      ShareMember changed = *listed;
      changed.target = std::move(target);
      records.emplace_back(ShareMemberRecord{record_.group, id, std::move(changed)});
    }
  }
}

ShareGroup::Change ShareGroup::remove(const std::string& member_id, ShareGroupChanged::Reason reason,
                                      const MetadataImage& image) const {
  const ShareMember& member = members_.at(member_id);
  ShareGroupRecord group = record_;
  group.subscribed = subscribed(member.subscription, {}, image);
  ++group.epoch;
  const auto size = static_cast<std::int32_t>(members_.size()) - 1;
  return {{ErrorCode::NONE, kFinalShareEpoch},
          {ShareMemberRecord{group.group, member_id, std::nullopt}, group},
          {{group.group, group.epoch, size, reason, member.client_id}}};
}

ShareGroup::Change ShareGroup::initialize(TopicId topic, std::int32_t partitions) const {
  ShareGroupRecord group = record_;
  if (group.initialized[topic] >= partitions) return {};
  group.initialized[topic] = partitions;
  group.newly_initialized = true;
  return {.records = {std::move(group)}};
}

IdMap<TopicId, std::int32_t> ShareGroup::subscribed(const std::vector<TopicId>& before,
                                                    const std::vector<TopicId>& after,
                                                    const MetadataImage& image) const {
  IdMap<TopicId, std::int32_t> subscribers = subscribers_;
  for (const TopicId topic : before) --subscribers[topic];
  for (const TopicId topic : after) ++subscribers[topic];
  IdMap<TopicId, std::int32_t> partitions;
  for (const auto& [topic, count] : subscribers)
    if (count > 0 && image.topics.contains(topic)) partitions.emplace(topic, image.partition_count(topic));
  return partitions;
}

void ShareGroup::replay(const ShareMemberRecord& record) {
  if (const auto old = members_.extract(record.member_id))
    for (const TopicId topic : old.mapped().subscription)
      if (--subscribers_[topic] == 0) subscribers_.erase(topic);
  if (!record.member) return;
  members_.emplace(record.member_id, *record.member);
  for (const TopicId topic : record.member->subscription) ++subscribers_[topic];
}

}  // namespace kafkasim::core
