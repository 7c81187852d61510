// The records of a consumer group, and the indexes that keep a heartbeat independent of the group's size.
#include "core/group/consumer/consumer_group.hpp"

#include <algorithm>
#include <iterator>
#include <ranges>

#include "core/base/invariant.hpp"
#include "core/base/lookup.hpp"
#include "core/coordinator/java_hash.hpp"
#include "core/protocol/catalogue.hpp"

namespace kafkasim::core {
namespace {

template <class Counts>
void adjust_count(Counts& counts, const typename Counts::key_type& key, std::int32_t change) {
  const auto entry = counts.try_emplace(key, 0).first;
  entry->second += change;
  if (entry->second == 0) counts.erase(entry);
}

}  // namespace

const Assignment& ConsumerMember::target() const {
  static const Assignment kNone;
  return target_value ? *target_value : kNone;
}

const CurrentAssignment& ConsumerMember::current() const {
  static const CurrentAssignment kNew;
  return current_value ? *current_value : kNew;
}

ConsumerGroupConfig effective_config(const BrokerConfig& config, GroupId group) {
  const auto found = config.consumer_groups.find(first_id(group));
  const ConsumerGroupConfig own = found == config.consumer_groups.end() ? ConsumerGroupConfig{} : found->second;
  return own.over({config.group_consumer_session_timeout, config.group_consumer_heartbeat_interval,
                   config.group_consumer_assignment_interval});
}

ConsumerGroupRecord ConsumerGroup::apply(ConsumerGroupRecord record) {
  record.value.visit([&](auto& value) { swap_value(record.name, value); });
  if (const auto found = members_.find(record.name); found != members_.end() && found->second == ConsumerMember{})
    members_.erase(found);
  return record;
}

void ConsumerGroup::swap_value(const std::string& /*name*/, SharedValue<ConsumerGroupEpoch>& value) {
  std::swap(epoch_, value);
}

void ConsumerGroup::swap_value(const std::string& /*name*/, SharedValue<TargetAssignmentEpoch>& value) {
  std::swap(target_epoch_, value);
}

void ConsumerGroup::swap_value(const std::string& name, SharedValue<ConsumerMemberMetadata>& value) {
  auto& stored = members_[name].metadata;
  if (stored) index(name, *stored, -1);
  std::swap(stored, value);
  if (stored) index(name, *stored, 1);
}

void ConsumerGroup::swap_value(const std::string& name, SharedValue<Assignment>& value) {
  std::swap(members_[name].target_value, value);
}

void ConsumerGroup::swap_value(const std::string& name, SharedValue<CurrentAssignment>& value) {
  auto& stored = members_[name].current_value;
  if (stored) index(name, *stored, -1);
  std::swap(stored, value);
  if (stored) index(name, *stored, 1);
}

void ConsumerGroup::swap_value(const std::string& name, SharedValue<ResolvedPattern>& value) {
  auto& stored = resolved_[name];
  if (stored)
    for (const TopicId topic : stored->topics) adjust_count(subscriptions_, topic, -1);
  if (value)
    for (const TopicId topic : value->topics) adjust_count(subscriptions_, topic, 1);
  std::swap(stored, value);
  if (!stored) resolved_.erase(name);
}

void ConsumerGroup::index(const MemberId& id, const ConsumerMemberMetadata& metadata, std::int32_t change) {
  for (const TopicId topic : metadata.topics) adjust_count(subscriptions_, topic, change);
  if (!metadata.server_assignor.empty()) adjust_count(assignor_votes_, metadata.server_assignor, change);
  if (change < 0)
    static_members_.erase(metadata.instance_id);
  else if (!metadata.instance_id.empty())
    static_members_[metadata.instance_id] = id;
  if (!metadata.pattern.text.empty()) {
    PatternUse& use = patterns_[metadata.pattern.text];
    // The list grows when real clients add topic names. It has an unknown id for each topic that an ACL hides, so of
    // two lists with the same length, the later one is valid.
    if (change > 0 && metadata.pattern.matching.size() >= use.matching.size()) use.matching = metadata.pattern.matching;
    use.members += change;
    if (use.members == 0) patterns_.erase(metadata.pattern.text);
  }
  if (!metadata.classic) return;
  classic_members_ += change;
  const std::vector<std::string>& protocols = metadata.classic->protocols;
  for (const std::string& protocol : std::set<std::string>{std::from_range, protocols})
    adjust_count(classic_protocols_, protocol, change);
}

void ConsumerGroup::index(const MemberId& id, const CurrentAssignment& current, std::int32_t change) {
  if (current.state == MemberState::stable) adjust_count(stable_members_, current.epoch, change);
  for (const AssignedPartitions* list : {&current.assigned, &current.pending_revocation}) {
    for (const AssignedPartition& entry : *list) {
      const bool consistent =
          change < 0 ? owners_.erase(entry.partition) == 1 : owners_.emplace(entry.partition, id).second;
      INVARIANT(consistent, "no partition of a consumer group has two owners");
    }
  }
}

void ConsumerGroup::write(const std::string& name, ConsumerGroupRecord::Value value, ConsumerStep& step) {
  step.records.push_back({id_, name, std::move(value)});
  step.undo.push_back(apply(step.records.back()));
}

void ConsumerGroup::revert(const std::vector<ConsumerGroupRecord>& undo) {
  for (auto record = undo.rbegin(); record != undo.rend(); ++record) apply(*record);
  checked_version_ = -1;
  reported_ = {state(), epoch()};
}

std::vector<ConsumerGroupRecord> ConsumerGroup::tombstones() const {
  std::vector<ConsumerGroupRecord> records;
  for (const auto& entry : members_) records.push_back({id_, entry.first, SharedValue<CurrentAssignment>{}});
  for (const auto& entry : members_) records.push_back({id_, entry.first, SharedValue<Assignment>{}});
  records.push_back({id_, "", SharedValue<TargetAssignmentEpoch>{}});
  for (const auto& entry : members_) records.push_back({id_, entry.first, SharedValue<ConsumerMemberMetadata>{}});
  for (const auto& entry : resolved_) records.push_back({id_, entry.first, SharedValue<ResolvedPattern>{}});
  records.push_back({id_, "", SharedValue<ConsumerGroupEpoch>{}});
  return records;
}

ConsumerGroup::State ConsumerGroup::state() const {
  if (members_.empty()) return State::empty;
  if (epoch() > assignment_epoch()) return State::assigning;
  const auto at_target = stable_members_.find(assignment_epoch());
  return at_target != stable_members_.end() && at_target->second == size() ? State::stable : State::reconciling;
}

const ConsumerMember* ConsumerGroup::member(const MemberId& id) const { return find_value(members_, id); }

const MemberId* ConsumerGroup::owner(TopicPartition partition) const { return find_value(owners_, partition); }

std::vector<TopicId> ConsumerGroup::topics_of(const ConsumerMemberMetadata& metadata) const {
  const auto pattern = resolved_.find(metadata.pattern.text);
  if (pattern == resolved_.end()) return metadata.topics;
  std::vector<TopicId> topics;
  std::ranges::set_union(metadata.topics, pattern->second->topics, std::back_inserter(topics));
  return topics;
}

const std::string& ConsumerGroup::assignor(const BrokerConfig& config) const {
  // A tie goes to the first name in Kafka's hash map.
  const auto less_preferred = [](const auto& a, const auto& b) {
    return a.second != b.second ? a.second < b.second : java_bucket(a.first) > java_bucket(b.first);
  };
  const auto winner = std::ranges::max_element(assignor_votes_, less_preferred);
  return winner == assignor_votes_.end() ? config.group_consumer_assignors.at(0) : winner->first;
}

Decided ConsumerGroup::decided(Decision decision, const MemberId& id, std::int64_t limit) const {
  const ConsumerMemberMetadata& metadata = *members_.at(id).metadata;
  return {.decision = decision,
          .group = id_,
          .member = metadata.client,
          .member_id = id,
          .limit = limit,
          .consumer_protocol = !metadata.classic};
}

void ConsumerGroup::report_state(ConsumerStep& step) {
  const std::pair current{state(), epoch()};
  if (std::exchange(reported_, current) == current) return;
  step.notes.emplace_back(GroupStateChanged{id_, Generation{epoch()}, state(), reason_, size(), assignor(step.config),
                                            GroupType::consumer});
}

}  // namespace kafkasim::core
