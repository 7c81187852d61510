// ConsumerGroupHeartbeat, and the ways in which members enter and leave a consumer group (R5.20, R5.21, R5.24).
#include <algorithm>
#include <utility>

#include "core/group/consumer/consumer_group.hpp"
#include "core/group/consumer/reconciliation.hpp"

namespace kafkasim::core {
namespace {

// The previous epoch is accepted because the response with the new epoch may have been lost.
bool epoch_is_valid(const ConsumerGroupHeartbeatRequest& request, const CurrentAssignment& current,
                    const ConsumerGroupRules& rules) {
  if (request.member_epoch == kJoinEpoch && rules.known_member_may_rejoin) return true;
  if (request.member_epoch >= current.epoch) return request.member_epoch == current.epoch;
  const auto assigned = [&current](TopicPartition tp) { return find_assigned(current.assigned, tp) != nullptr; };
  return request.member_epoch == current.previous_epoch && request.owned &&
         std::ranges::all_of(*request.owned, assigned);
}

bool may_change(const ConsumerMemberMetadata& metadata, const ConsumerGroupHeartbeatRequest& request) {
  return request.rack || request.rebalance_timeout || request.topics || request.pattern || request.server_assignor ||
         metadata.classic || metadata.client != request.client_id;
}

ConsumerMemberMetadata updated_by(ConsumerMemberMetadata metadata, const ConsumerGroupHeartbeatRequest& request) {
  metadata.client = request.client_id;
  metadata.classic.reset();
  if (!request.instance_id.empty()) metadata.instance_id = request.instance_id;
  if (request.rack) metadata.rack = *request.rack;
  if (request.rebalance_timeout) metadata.rebalance_timeout = *request.rebalance_timeout;
  if (request.topics) metadata.topics = *request.topics;
  if (request.pattern) metadata.pattern = *request.pattern;
  if (request.server_assignor) metadata.server_assignor = *request.server_assignor;
  return metadata;
}

}  // namespace

ErrorCode validate_heartbeat(const ConsumerGroupHeartbeatRequest& request, const BrokerConfig& config) {
  if (!config.group_consumer_enable) return ErrorCode::UNSUPPORTED_VERSION;
  if (request.member_id.empty() || request.member_epoch < kStaticLeaveEpoch) return ErrorCode::INVALID_REQUEST;
  if (request.member_epoch == kStaticLeaveEpoch && request.instance_id.empty()) return ErrorCode::INVALID_REQUEST;
  const bool complete =
      request.rebalance_timeout && request.owned && request.owned->empty() && (request.topics || request.pattern);
  if (request.member_epoch == kJoinEpoch && !complete) return ErrorCode::INVALID_REQUEST;
  const std::vector<std::string>& assignors = config.group_consumer_assignors;
  if (request.server_assignor && !std::ranges::contains(assignors, *request.server_assignor))
    return ErrorCode::UNSUPPORTED_ASSIGNOR;
  return ErrorCode::NONE;
}

ConsumerGroupHeartbeatResponse ConsumerGroup::heartbeat(const ConsumerGroupHeartbeatRequest& request,
                                                        ConsumerStep& step) {
  if (request.member_epoch < kJoinEpoch) return leave(request, step);
  const MemberId& id = request.member_id;
  const Admission admission = admit(request, step);
  if (admission.error != ErrorCode::NONE) return {admission.error};
  if (!admission.replaced.empty()) replace(admission.replaced, id, request.client_id, step);

  const ConsumerMember* known = member(id);
  const ConsumerMember before = known == nullptr ? ConsumerMember{} : *known;
  SubscriptionChange change;
  if (!before.metadata || may_change(*before.metadata, request)) {
    const std::string old_assignor{assignor(step.config)};
    change =
        update_member(id, updated_by(before.metadata ? *before.metadata : ConsumerMemberMetadata{}, request), step);
    if (step.config.rules.assignor_change_rebalances && assignor(step.config) != old_assignor)
      change.raises_epoch = true;
  } else {
    refresh_patterns(step);
  }
  update_epoch(id, change, step);
  update_target(step);
  reconcile(id, request.owned ? &*request.owned : nullptr, change.changed, step);
  report_state(step);

  const ConsumerGroupConfig config = effective_config(step.config, id_);
  step.timers.push_back({ConsumerTimer::session, id, config.session_timeout});
  const CurrentAssignment& current = members_.at(id).current();
  ConsumerGroupHeartbeatResponse response{ErrorCode::NONE, id, current.epoch, config.heartbeat_interval};
  // A member sends all fields when it joins and after an error.
  const bool full_request = request.rebalance_timeout && (request.topics || request.pattern) && request.owned;
  if (full_request || (&current != &before.current() && current.assigned != before.current().assigned))
    response.assignment = without_epochs(current.assigned);
  return response;
}

ErrorCode ConsumerGroup::identify(const MemberId& id, const std::string& instance_id) const {
  if (instance_id.empty()) return members_.contains(id) ? ErrorCode::NONE : ErrorCode::UNKNOWN_MEMBER_ID;
  const auto holder = static_members_.find(instance_id);
  if (holder == static_members_.end()) return ErrorCode::UNKNOWN_MEMBER_ID;
  return holder->second == id ? ErrorCode::NONE : ErrorCode::FENCED_INSTANCE_ID;
}

// The new process of a static member has a new member id, so only its instance id identifies it.
bool ConsumerGroup::rejects_as_full(const MemberId& id, const std::string& instance_id, const std::string& client,
                                    ConsumerStep& step) const {
  if (size() < step.config.group_consumer_max_size || members_.contains(id)) return false;
  if (step.config.rules.full_group_admits_static_member && static_members_.contains(instance_id)) return false;
  step.notes.emplace_back(Decided{.decision = Decision::member_rejected,
                                  .group = id_,
                                  .member = client,
                                  .member_id = id,
                                  .limit = step.config.group_consumer_max_size,
                                  .consumer_protocol = true});
  return true;
}

ConsumerGroup::Admission ConsumerGroup::admit(const ConsumerGroupHeartbeatRequest& request, ConsumerStep& step) const {
  const MemberId& id = request.member_id;
  if (rejects_as_full(id, request.instance_id, request.client_id, step)) return {ErrorCode::GROUP_MAX_SIZE_REACHED};
  if (request.member_epoch != kJoinEpoch) {
    if (const ErrorCode error = identify(id, request.instance_id); error != ErrorCode::NONE) return {error};
  } else if (const auto holder = static_members_.find(request.instance_id); holder != static_members_.end()) {
    const ConsumerMember& previous = members_.at(holder->second);
    if (previous.metadata->classic || previous.current().epoch == kStaticLeaveEpoch)
      return {ErrorCode::NONE, holder->second};
    step.notes.emplace_back(Decided{.decision = Decision::instance_id_unreleased,
                                    .group = id_,
                                    .member = request.client_id,
                                    .other = previous.metadata->client,
                                    .member_id = id,
                                    .consumer_protocol = true});
    return {ErrorCode::UNRELEASED_INSTANCE_ID};
  }
  const ConsumerMember* known = member(id);
  if (known == nullptr || epoch_is_valid(request, known->current(), step.rules)) return {};
  Decided fenced = decided(Decision::member_fenced, id, known->current().epoch);
  fenced.observed = request.member_epoch;
  step.notes.emplace_back(std::move(fenced));
  return {ErrorCode::FENCED_MEMBER_EPOCH};
}

ConsumerGroupHeartbeatResponse ConsumerGroup::leave(const ConsumerGroupHeartbeatRequest& request, ConsumerStep& step) {
  const MemberId& id = request.member_id;
  if (const ErrorCode error = identify(id, request.instance_id); error != ErrorCode::NONE) return {error};
  if (request.member_epoch == kLeaveEpoch) {
    step.notes.emplace_back(decided(Decision::member_left, id));
    remove({id}, Reason::leave, step);
    return {ErrorCode::NONE, id, kLeaveEpoch};
  }
  // The session timer keeps running. The next process may commit its partitions with any epoch.
  step.notes.emplace_back(decided(Decision::static_member_left, id));
  CurrentAssignment current = members_.at(id).current();
  current.epoch = kStaticLeaveEpoch;
  current.pending_revocation.clear();
  for (AssignedPartition& entry : current.assigned) entry.epoch = kJoinEpoch;
  write(id, SharedValue{std::move(current)}, step);
  report_state(step);
  return {ErrorCode::NONE, id, kStaticLeaveEpoch};
}

// A new process of a static member gets the target and the partitions of the previous one (R5.51).
void ConsumerGroup::replace(const MemberId& old_id, const MemberId& id, const std::string& client, ConsumerStep& step) {
  Decided replaced = decided(Decision::member_replaced, old_id);
  replaced.other = client;
  step.notes.emplace_back(std::move(replaced));
  const ConsumerMember previous = members_.at(old_id);
  delete_member(old_id, step);
  CurrentAssignment current = previous.current();
  current.epoch = current.previous_epoch = kJoinEpoch;
  write(id, previous.metadata, step);
  write(id, SharedValue{previous.target()}, step);
  write(id, SharedValue{std::move(current)}, step);
}

ConsumerGroup::SubscriptionChange ConsumerGroup::update_member(const MemberId& id, ConsumerMemberMetadata metadata,
                                                               ConsumerStep& step) {
  std::ranges::sort(metadata.topics);
  metadata.topics.erase(std::ranges::unique(metadata.topics).begin(), metadata.topics.end());
  const ConsumerMember* known = member(id);
  const ConsumerMemberMetadata before = known == nullptr ? ConsumerMemberMetadata{} : *known->metadata;
  const bool topics_changed = metadata.topics != before.topics;
  const bool pattern_changed = metadata.pattern.text != before.pattern.text;
  const bool pattern_is_known = metadata.pattern.text.empty() || resolved_.contains(metadata.pattern.text);
  const SubscriptionChange change{topics_changed || pattern_changed,
                                  topics_changed || (pattern_changed && pattern_is_known), known == nullptr};
  if (change.new_member || metadata != before) write(id, SharedValue{std::move(metadata)}, step);
  if (change.new_member) step.notes.emplace_back(decided(Decision::member_joined, id));
  refresh_patterns(step);
  delete_if_unused(before.pattern.text, step);
  return change;
}

void ConsumerGroup::delete_member(const MemberId& id, ConsumerStep& step) {
  write(id, SharedValue<CurrentAssignment>{}, step);
  write(id, SharedValue<Assignment>{}, step);
  write(id, SharedValue<ConsumerMemberMetadata>{}, step);
}

// The next heartbeat of a remaining member computes the new target (R5.21).
void ConsumerGroup::remove(const std::set<MemberId>& ids, Reason reason, ConsumerStep& step) {
  const auto is_classic = [this](const MemberId& id) { return members_.at(id).metadata->classic.has_value(); };
  const auto remaining = static_cast<std::int32_t>(members_.size() - ids.size());
  const bool all_classic = classic_members_ - std::ranges::count_if(ids, is_classic) == remaining;
  if (all_classic && may_downgrade(remaining, step.config)) {
    step.downgrade = Downgrade{ids, true, reason};
    return;
  }
  for (const MemberId& id : ids) {
    const std::string pattern = members_.at(id).metadata->pattern.text;
    delete_member(id, step);
    delete_if_unused(pattern, step);
    for (const auto timer :
         {ConsumerTimer::session, ConsumerTimer::revocation, ConsumerTimer::join, ConsumerTimer::sync})
      step.timers.push_back({timer, id});
  }
  raise_epoch(reason, step);
  if (remaining == 0 && step.config.rules.empty_group_assigns_at_once)
    write("", SharedValue{TargetAssignmentEpoch{epoch()}}, step);
}

// Kafka gives a classic member the session timeout of the group until its next request.
void ConsumerGroup::start_timers(ConsumerStep& step) const {
  const Duration session_timeout = effective_config(step.config, id_).session_timeout;
  for (const auto& [id, known] : members_) {
    step.timers.push_back({ConsumerTimer::session, id, session_timeout, true});
    if (known.current().state == MemberState::unrevoked_partitions)
      step.timers.push_back({ConsumerTimer::revocation, id, known.metadata->rebalance_timeout, true});
  }
}

void ConsumerGroup::on_timer(ConsumerTimer timer, const MemberId& id, bool is_initial, ConsumerStep& step) {
  if (timer == ConsumerTimer::patterns) return resolve_patterns(step);
  const ConsumerMember* known = member(id);
  if (known == nullptr) return;  // another process replaced it, or the write that added it was refused
  const ConsumerMemberMetadata& metadata = *known->metadata;
  const CurrentAssignment& current = known->current();
  Decision decision = Decision::member_session_expired;
  Duration limit = metadata.rebalance_timeout;
  const bool has_group_timeout = !metadata.classic || is_initial;
  if (timer == ConsumerTimer::session) {
    limit = has_group_timeout ? effective_config(step.config, id_).session_timeout : metadata.classic->session_timeout;
  } else if (timer == ConsumerTimer::revocation) {
    if (current.state != MemberState::unrevoked_partitions || current.epoch == kStaticLeaveEpoch) return;
    decision = Decision::member_revocation_timed_out;
  } else {
    decision = timer == ConsumerTimer::join ? Decision::member_rejoin_timed_out : Decision::member_sync_timed_out;
  }
  Decided note = decided(decision, id, nanoseconds(limit));
  note.consumer_protocol = has_group_timeout;
  step.notes.emplace_back(std::move(note));
  remove({id}, Reason::expired, step);
}

}  // namespace kafkasim::core
