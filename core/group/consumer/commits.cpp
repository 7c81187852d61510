// Which offset commits and offset fetches a consumer group accepts (R5.52).
#include <algorithm>

#include "core/group/consumer/consumer_group.hpp"
#include "core/group/consumer/reconciliation.hpp"

namespace kafkasim::core {
namespace {

ErrorCode wrong_epoch_error(const ConsumerMember& member) {
  return member.metadata->classic ? ErrorCode::ILLEGAL_GENERATION : ErrorCode::STALE_MEMBER_EPOCH;
}

}  // namespace

// An older epoch is accepted for the partitions that the member has owned since that epoch (KIP-1251).
ErrorCode ConsumerGroup::validate_epoch(const MemberId& id, Generation generation,
                                        const std::vector<OffsetCommitRequest::Partition>& partitions) const {
  if (!generation.known() && members_.empty()) return ErrorCode::NONE;
  const ConsumerMember* known = member(id);
  if (known == nullptr) return ErrorCode::UNKNOWN_MEMBER_ID;
  const CurrentAssignment& current = known->current();
  if (generation.value() == current.epoch) return ErrorCode::NONE;
  const auto owned_since = [&](const OffsetCommitRequest::Partition& commit) {
    const AssignedPartition* entry = find_assigned(current.assigned, commit.partition);
    if (entry == nullptr) entry = find_assigned(current.pending_revocation, commit.partition);
    return entry != nullptr && entry->epoch <= generation.value();
  };
  const bool valid = generation.value() < current.epoch && std::ranges::all_of(partitions, owned_since);
  return valid ? ErrorCode::NONE : wrong_epoch_error(*known);
}

ErrorCode ConsumerGroup::validate_commit(const OffsetCommitRequest& request) const {
  return validate_epoch(request.member_id, request.generation, request.partitions);
}

ErrorCode ConsumerGroup::validate_commit(const TxnOffsetCommitRequest& request) const {
  if (!request.generation.known() && request.member_id.empty() && request.group_instance_id.empty())
    return ErrorCode::NONE;
  const ErrorCode error = validate_epoch(request.member_id, request.generation, request.partitions);
  return error == ErrorCode::STALE_MEMBER_EPOCH ? ErrorCode::ILLEGAL_GENERATION : error;
}

ErrorCode ConsumerGroup::validate_fetch(const OffsetFetchRequest& request) const {
  if (request.member_id.empty() && request.member_epoch < 0) return ErrorCode::NONE;
  const ConsumerMember* known = member(request.member_id);
  if (known == nullptr) return ErrorCode::UNKNOWN_MEMBER_ID;
  return request.member_epoch == known->current().epoch ? ErrorCode::NONE : wrong_epoch_error(*known);
}

}  // namespace kafkasim::core
