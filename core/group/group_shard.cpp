#include "core/group/group_shard.hpp"

#include <algorithm>

namespace kafkasim::core {

namespace {

OffsetFetchResponse fetched(const DeferredReply& reply) {
  OffsetFetchResponse response;
  response.error = reply.error;
  if (reply.error == ErrorCode::NONE)
    for (const auto& [partition, committed] : reply.offsets)
      response.partitions.push_back({partition, committed.offset, committed.leader_epoch});
  return response;
}

Response prepared_response(const DeferredReply& reply) {
  if (reply.error == ErrorCode::NONE) return *reply.response;
  if (holds_alternative<SyncGroupResponse>(*reply.response)) return SyncGroupResponse{reply.error, {}};
  if (holds_alternative<JoinGroupResponse>(*reply.response)) return JoinGroupResponse{reply.error, {}, {}, {}, {}, {}};
  return ConsumerGroupHeartbeatResponse{reply.error};
}

}  // namespace

void send(const DeferredReply& reply, Turn& turn) {
  switch (reply.api) {
    case DeferredReply::Api::heartbeat:
      return turn.out.reply(reply.to, HeartbeatResponse{reply.error});
    case DeferredReply::Api::leave:
      return turn.out.reply(reply.to, LeaveGroupResponse{reply.error, reply.members});
    case DeferredReply::Api::offset_commit:
      return turn.out.reply(reply.to, OffsetCommitResponse{reply.error});
    case DeferredReply::Api::txn_offset_commit:
      return turn.out.reply(reply.to, TxnOffsetCommitResponse{reply.error});
    case DeferredReply::Api::delete_group:
      return turn.out.reply(reply.to, DeleteGroupsResponse{reply.error});
    case DeferredReply::Api::offset_fetch:
      return turn.out.reply(reply.to, fetched(reply));
    case DeferredReply::Api::prepared:
      return turn.out.reply(reply.to, prepared_response(reply));
  }
}

void GroupShard::replay(const GroupRecords& records) {
  for (const GroupRecord& record : records) {
    if (const auto* offset = get_if<OffsetCommitRecord>(&record.value)) {
      offsets.replay(*offset);
      groups.try_emplace(offset->group, offset->group);
    } else if (const auto* old = get_if<OffsetTombstone>(&record.value)) {
      offsets.replay(*old);
    } else if (const auto* gone = get_if<GroupTombstone>(&record.value)) {
      groups.erase(gone->group);
    } else if (const auto* consumer = get_if<ConsumerGroupRecord>(&record.value)) {
      if (consumer->deletes_group()) groups.erase(consumer->group);  // its offsets have created an entry
    } else {
      const auto& metadata = *get<SharedValue<GroupMetadataRecord>>(record.value);
      groups.insert_or_assign(metadata.group, ClassicGroup{metadata});
    }
  }
}

Instant GroupShard::next_limit() const {
  // All have the same timeout, so the oldest one ends first.
  for (const WriteInFlight& write : writes) {
    if (!write.timed_out) return std::min(sweep_at, write.deadline);
    if (!write.replies.empty()) return std::min(sweep_at, write.replies.front().deadline);
  }
  return sweep_at;
}

}  // namespace kafkasim::core
