// Follower before Kafka 2.8: the truncation that precedes the first fetch from a leader (R2.35).
#include <algorithm>

#include "core/base/invariant.hpp"
#include "core/replication/partition.hpp"

namespace kafkasim::core {

// The leader epoch has grown. A replica ignores a change that leaves the partition without a leader.
void Partition::plan_truncation() {
  if (!leader_.known()) return;
  const Rules& rules = settings_.rules;
  const bool missed_epoch =
      rules.truncation_after_missed_epoch && leader_epoch_.value() > truncation_.leader_epoch.value() + 1;
  if (leader_ != truncation_.leader || rules.fetch_checks_leader_epoch || missed_epoch)
    truncation_.state = InitialTruncation::State::pending;
  truncation_.leader = leader_;
  truncation_.leader_epoch = leader_epoch_;
}

FollowerStep Partition::truncate_initially(Offset to, InitialTruncation::State next) {
  FollowerStep step;
  step.log_end_before = log_.log_end();
  step.last_epoch = log_.last_batch_epoch();
  step.to_high_watermark = next == InitialTruncation::State::to_high_watermark;
  truncate(to);
  truncation_.state = next;
  truncation_.truncated_in = leader_epoch_;
  step.log_end = log_.log_end();
  if (step.log_end < step.log_end_before) step.outcome = FollowerStep::Outcome::truncated;
  return step;
}

FollowerStep Partition::truncate_without_leader() {
  if (!must_truncate() || (settings_.rules.truncation_by_epoch && !log_.epochs().empty())) return {};
  // Before 0.11, Kafka truncates between single messages. This model cannot split a batch, so it fetches it again.
  Offset to = hw_;
  if (const std::size_t index = log_.batches().first_above(hw_);
      settings_.rules.release < Release{0, 11} && index < log_.batches().size())
    to = std::clamp(log_.batches()[index].base_offset, log_.log_start(), hw_);
  return truncate_initially(to, InitialTruncation::State::to_high_watermark);
}

OffsetForLeaderEpochRequest::Partition Partition::next_epoch_request() const {
  INVARIANT(must_truncate(), "only a follower that must truncate asks for the end of an epoch");
  return {tp_, request_epoch(), log_.latest_epoch()};
}

FollowerStep Partition::on_epoch_response(const OffsetForLeaderEpochResponse::Partition& response,
                                          const OffsetForLeaderEpochRequest::Partition& requested) {
  using State = InitialTruncation::State;
  FollowerStep step;
  step.log_end_before = step.log_end = log_.log_end();
  if (!must_truncate() || requested.current_leader_epoch != request_epoch()) return step;
  if (response.error != ErrorCode::NONE) {
    failed_ = response.error == ErrorCode::FENCED_LEADER_EPOCH;
    step.outcome = failed_ ? FollowerStep::Outcome::failed : FollowerStep::Outcome::back_off;
    return step;
  }
  const EpochEndOffset end = response.end;
  if (!end.end_offset.known()) return truncate_initially(hw_, State::to_high_watermark);
  if (!end.epoch.known()) return truncate_initially(std::min(end.end_offset, log_.log_end()), State::to_epoch_end);
  // KIP-279: if this log lacks the leader's epoch, the follower asks again with the last epoch that remains.
  const LeaderEpoch own = log_.end_offset_for(end.epoch).epoch;
  return truncate_initially(truncation_point(end),
                            own.known() && own != end.epoch ? State::pending : State::to_epoch_end);
}

}  // namespace kafkasim::core
