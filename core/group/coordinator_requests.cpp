// The requests of groups: find the group, let it decide, see to the log.
#include <algorithm>
#include <type_traits>
#include <utility>

#include "core/group/consumer_groups.hpp"
#include "core/group/coordinator.hpp"

namespace kafkasim::core {
namespace {

// R5.52. Before Kafka 4.3 (KIP-1251), a commit needs the member's current epoch.
template <class Commit>
ErrorCode validate_consumer_commit(const ConsumerGroup& group, const Commit& request, const Rules& rules) {
  const ConsumerMember* member = rules.release < Release{4, 3} ? group.member(request.member_id) : nullptr;
  if (member == nullptr || member->current().epoch == request.generation.value()) return group.validate_commit(request);
  const bool uses_generation = member->metadata->classic || std::is_same_v<Commit, TxnOffsetCommitRequest>;
  return uses_generation ? ErrorCode::ILLEGAL_GENERATION : ErrorCode::STALE_MEMBER_EPOCH;
}

// The coordinator accepts a commit in either direction.
void note_lowered_offsets(const OffsetCommitRequest& request, const GroupCoordinator& coordinator,
                          const GroupOffsets& offsets, Turn& turn) {
  for (const OffsetCommitRequest::Partition& commit : request.partitions) {
    const Offset before = offsets.latest(request.group, commit.partition).offset;
    if (commit.offset >= before) continue;
    const std::optional<MemberDescription> member = coordinator.describe(request.group, request.member_id);
    turn.out.note(Decided{.decision = Decision::committed_offset_lowered,
                          .partition = commit.partition,
                          .group = request.group,
                          .member = member ? member->client : "",
                          .member_id = request.member_id,
                          .limit = before.value(),
                          .observed = commit.offset.value()});
  }
}

ErrorCode first_error(const std::vector<ErrorCode>& errors) {
  const auto failed =
      std::find_if(errors.begin(), errors.end(), [](ErrorCode error) { return error != ErrorCode::NONE; });
  return failed == errors.end() ? ErrorCode::NONE : *failed;
}

}  // namespace

void GroupCoordinator::on_join(RequestToken from, JoinGroupRequest&& request, Turn& turn) {
  const auto refuse = [&](ErrorCode error) {
    JoinGroupResponse response;
    response.error = error;
    response.member_id = request.member_id;
    turn.out.reply(from, std::move(response));
  };
  if (request.session_timeout < config_.group_min_session_timeout ||
      request.session_timeout > config_.group_max_session_timeout)
    return refuse(ErrorCode::INVALID_SESSION_TIMEOUT);
  const Route to = route(request.group);
  if (to.shard == nullptr) return refuse(to.error);
  if (const ConsumerGroup* consumer = consumer_group(request.group)) {
    if (consumer->size() > 0) return join_consumer_group(to, from, request, turn);
    if (!request.member_id.empty()) return refuse(ErrorCode::UNKNOWN_MEMBER_ID);
    delete_consumer_group(to, request.group, {}, turn);  // a classic group replaces it, and keeps its offsets
  }

  auto found = to.shard->groups.find(request.group);
  const bool created = found == to.shard->groups.end();
  if (created && !request.member_id.empty()) return refuse(ErrorCode::UNKNOWN_MEMBER_ID);
  if (created) found = to.shard->groups.emplace(request.group, ClassicGroup{request.group}).first;

  GroupStep step{turn, config_, deadlines_};
  const GroupId id = request.group;
  found->second.join(from, std::move(request), step);
  if (created && !step.write)
    step.write = GroupWrite{GroupWrite::Kind::new_group, GroupMetadataRecord{id, Generation{0}, {}, {}, {}}};
  group_wrote(*to.shard, to.partition, step);
  arm(turn);
}

void GroupCoordinator::on_sync(RequestToken from, SyncGroupRequest&& request, Turn& turn) {
  const Route to = route(request.group);
  ErrorCode error = to.error;
  if (to.shard != nullptr) {
    if (consumer_group(request.group) != nullptr) return sync_consumer_group(to, from, request, turn);
    const auto found = to.shard->groups.find(request.group);
    if (found != to.shard->groups.end()) {
      GroupStep step{turn, config_, deadlines_};
      found->second.sync(from, request, step);
      group_wrote(*to.shard, to.partition, step);
      return arm(turn);
    }
    error = ErrorCode::UNKNOWN_MEMBER_ID;
  }
  turn.out.reply(from, SyncGroupResponse{error, {}});
}

void GroupCoordinator::on_heartbeat(RequestToken from, const HeartbeatRequest& request, Turn& turn) {
  const Route to = route(request.group);
  if (to.shard == nullptr) {
    // While it loads the coordinator knows no member: it says yes to all rather than lose them.
    const bool loading = to.error == ErrorCode::COORDINATOR_LOAD_IN_PROGRESS;
    return turn.out.reply(from, HeartbeatResponse{loading ? ErrorCode::NONE : to.error});
  }
  DeferredReply reply{.to = from, .api = DeferredReply::Api::heartbeat, .error = ErrorCode::UNKNOWN_MEMBER_ID};
  const auto found = to.shard->groups.find(request.group);
  if (found != to.shard->groups.end()) {
    GroupStep step{turn, config_, deadlines_};
    reply.error = found->second.heartbeat(request, step);
  } else if (consumer_group(request.group) != nullptr) {
    reply.error = classic_heartbeat(to, request, turn);
  }
  answer(*to.shard, std::move(reply), false, turn);
  arm(turn);
}

void GroupCoordinator::on_leave(RequestToken from, const LeaveGroupRequest& request, Turn& turn) {
  const Route to = route(request.group);
  if (to.shard == nullptr) return turn.out.reply(from, LeaveGroupResponse{to.error, {}});
  DeferredReply reply{.to = from, .api = DeferredReply::Api::leave, .error = ErrorCode::UNKNOWN_MEMBER_ID};
  bool wrote = false;
  const auto found = to.shard->groups.find(request.group);
  if (found != to.shard->groups.end()) {
    GroupStep step{turn, config_, deadlines_};
    reply.members = found->second.leave(request.members, step);
    reply.error = first_error(reply.members);
    wrote = step.write.has_value();
    group_wrote(*to.shard, to.partition, step);
  } else if (consumer_group(request.group) != nullptr) {
    wrote = leave_consumer_group(to, request, reply.members, turn);
    reply.error = first_error(reply.members);
  }
  answer(*to.shard, std::move(reply), wrote, turn);
  arm(turn);
}

void GroupCoordinator::on_offset_commit(RequestToken from, const OffsetCommitRequest& request, Turn& turn,
                                        ErrorCode omitted) {
  const Route to = route(request.group);
  if (to.shard == nullptr) return turn.out.reply(from, OffsetCommitResponse{to.error});
  DeferredReply reply{.to = from, .api = DeferredReply::Api::offset_commit, .error = ErrorCode::NONE};
  auto found = to.shard->groups.find(request.group);
  const ConsumerGroup* consumer = consumer_group(request.group);
  if (found == to.shard->groups.end() && consumer == nullptr) {
    if (request.generation.known()) {
      reply.error =
          config_.rules.commit_reports_missing_group ? ErrorCode::GROUP_ID_NOT_FOUND : ErrorCode::ILLEGAL_GENERATION;
      return answer(*to.shard, std::move(reply), false, turn), arm(turn);
    }
    // Somebody without membership: a simple group (R5.17).
    found = to.shard->groups.emplace(request.group, ClassicGroup{request.group}).first;
  }
  GroupStep step{turn, config_, deadlines_};
  reply.error = consumer != nullptr ? validate_consumer_commit(*consumer, request, config_.rules)
                                    : found->second.validate_commit(request, step);
  const bool writes = reply.error == ErrorCode::NONE && !request.partitions.empty();
  if (writes) {
    reply.error = omitted;
    note_lowered_offsets(request, *this, to.shard->offsets, turn);
    GroupRecords records;
    records.reserve(request.partitions.size());
    for (const OffsetCommitRequest::Partition& one : request.partitions)
      records.push_back({OffsetCommitRecord{
          request.group, one.partition, one.offset, one.leader_epoch, turn.wall, {}, one.metadata}});
    write(*to.shard, to.partition, WriteInFlight::Kind::offsets, GroupMetadataRecord{request.group, {}, {}, {}, {}},
          std::move(records), turn.now);
  }
  answer(*to.shard, std::move(reply), writes, turn);
  arm(turn);
}

void GroupCoordinator::on_txn_offset_commit(RequestToken from, const TxnOffsetCommitRequest& request,
                                            const AppendTerms& terms, Turn& turn) {
  const Route to = route(request.group);
  if (to.shard == nullptr) return turn.out.reply(from, TxnOffsetCommitResponse{to.error});
  DeferredReply reply{.to = from, .api = DeferredReply::Api::txn_offset_commit, .error = ErrorCode::NONE};
  auto found = to.shard->groups.find(request.group);
  if (const ConsumerGroup* consumer = consumer_group(request.group)) {
    reply.error = validate_consumer_commit(*consumer, request, config_.rules);
  } else if (!config_.rules.transactional_offsets_are_fenced) {  // the request names no member
    to.shard->groups.try_emplace(request.group, request.group);
  } else {
    if (found == to.shard->groups.end() && !request.generation.known())
      found = to.shard->groups.emplace(request.group, ClassicGroup{request.group}).first;
    reply.error = found == to.shard->groups.end() ? ErrorCode::ILLEGAL_GENERATION
                                                  : found->second.validate_transactional_commit(request);
  }
  const bool writes = reply.error == ErrorCode::NONE && !request.partitions.empty();
  if (writes) {
    GroupRecords records;
    records.reserve(request.partitions.size());
    for (const OffsetCommitRequest::Partition& one : request.partitions)
      records.push_back({OffsetCommitRecord{request.group, one.partition, one.offset, one.leader_epoch, turn.wall,
                                            request.producer_id, one.metadata}});
    write(*to.shard, to.partition, WriteInFlight::Kind::offsets, GroupMetadataRecord{request.group, {}, {}, {}, {}},
          std::move(records), turn.now);
    writes_.back().producer_id = request.producer_id;
    writes_.back().producer_epoch = request.producer_epoch;
    writes_.back().terms = terms;
  }
  answer(*to.shard, std::move(reply), writes, turn);
  arm(turn);
}

bool GroupCoordinator::subscribes(GroupId id, TopicId topic) const {
  if (const ConsumerGroup* consumers = consumer_group(id)) return consumers->subscribes(topic);
  if (const ClassicGroup* classic = group(id))
    for (const auto& [name, member] : classic->members())
      if (std::count(member.subscription.begin(), member.subscription.end(), topic) > 0) return true;
  return false;
}

void GroupCoordinator::delete_offsets(const Route& to, RequestToken from, const DeleteGroupsRequest& request,
                                      Turn& turn) {
  DeferredReply reply{.to = from, .api = DeferredReply::Api::delete_group, .error = ErrorCode::NONE};
  const ClassicGroup* classic = group(request.group);
  if (!summary(request.group))
    reply.error = ErrorCode::GROUP_ID_NOT_FOUND;
  else if (classic != nullptr && classic->state() != GroupState::empty && classic->protocol_type() != "consumer")
    reply.error = ErrorCode::NON_EMPTY_GROUP;
  GroupRecords tombstones;
  for (const TopicPartition tp : to.shard->offsets.partitions(request.group))
    if (reply.error == ErrorCode::NONE && std::count(request.only.begin(), request.only.end(), tp) > 0 &&
        !subscribes(request.group, tp.topic))
      tombstones.push_back({OffsetTombstone{request.group, tp}});
  const bool writes = !tombstones.empty();
  if (writes) write(*to.shard, to.partition, WriteInFlight::Kind::sweep, {}, std::move(tombstones), turn.now);
  answer(*to.shard, std::move(reply), writes, turn);
  arm(turn);
}

void GroupCoordinator::on_delete_group(RequestToken from, const DeleteGroupsRequest& request, Turn& turn) {
  const Route to = route(request.group);
  if (to.shard == nullptr) return turn.out.reply(from, DeleteGroupsResponse{to.error});
  if (!request.only.empty()) return delete_offsets(to, from, request, turn);
  DeferredReply reply{.to = from, .api = DeferredReply::Api::delete_group, .error = ErrorCode::NONE};
  const std::optional<GroupSummary> found = summary(request.group);
  if (!found)
    reply.error = ErrorCode::GROUP_ID_NOT_FOUND;
  else if (found->state != GroupState::empty)
    reply.error = ErrorCode::NON_EMPTY_GROUP;
  const bool writes = reply.error == ErrorCode::NONE;
  if (writes) {
    turn.out.note(Decided{.decision = Decision::offsets_deleted, .group = request.group});
    GroupRecords tombstones;
    for (const TopicPartition tp : to.shard->offsets.partitions(request.group))
      tombstones.push_back({OffsetTombstone{request.group, tp}});
    if (found->type == GroupType::consumer) {
      delete_consumer_group(to, request.group, std::move(tombstones), turn);
    } else {
      tombstones.push_back({GroupTombstone{request.group}});
      write(*to.shard, to.partition, WriteInFlight::Kind::sweep, {}, std::move(tombstones), turn.now);
      to.shard->writes.back().forgotten = {request.group};
    }
  }
  answer(*to.shard, std::move(reply), writes, turn);
  arm(turn);
}

void GroupCoordinator::on_offset_fetch(RequestToken from, const OffsetFetchRequest& request, Turn& turn) {
  const Route to = route(request.group);
  if (to.shard == nullptr) return turn.out.reply(from, OffsetFetchResponse{to.error, {}});
  if (const ConsumerGroup* consumer = consumer_group(request.group))
    if (const ErrorCode error = consumer->validate_fetch(request); error != ErrorCode::NONE)
      return turn.out.reply(from, OffsetFetchResponse{error, {}});
  // The Java client asks for stable offsets (KIP-447): what is written so far is read once it is committed, and what an
  // open transaction holds not before its end.
  DeferredReply reply{.to = from, .api = DeferredReply::Api::offset_fetch, .error = ErrorCode::NONE};
  for (const TopicPartition& tp : request.partitions)
    if (config_.rules.transactional_offsets_are_fenced && to.shard->offsets.unstable(request.group, tp))
      reply.error = ErrorCode::UNSTABLE_OFFSET_COMMIT;
  for (const TopicPartition& tp : request.partitions)
    reply.offsets.emplace_back(tp, to.shard->offsets.latest(request.group, tp));
  answer(*to.shard, std::move(reply), false, turn);
  arm(turn);
}

}  // namespace kafkasim::core
