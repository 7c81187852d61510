// Commits with group.protocol=consumer (CommitRequestManager; C-29, C-32, C-63). A commit that the application does not
// wait for stays queued until the coordinator is known, and carries the member epoch of the time when it is sent.
#include <utility>

#include "core/client/consumer/network_thread.hpp"

namespace kafkasim::core {

using consumer::CommitPurpose;

void Consumer::NetworkThread::begin_rebalance_commit(const Consumer& self, Turn& turn) {
  rebalance_commit_ = RebalanceCommit{later(turn.now, self.config_.max_poll_interval)};
  ++rebalance_commit_number_;
}

/// Only poll() starts the periodic commit, and only while no other automatic commit is in progress.
void Consumer::NetworkThread::maybe_auto_commit(Consumer& self, Turn& turn) {
  if (!self.config_.enable_auto_commit || turn.now < self.next_auto_commit_) return;
  if (auto_commit_in_flight_ || rebalance_commit_) return;
  self.next_auto_commit_ = later(turn.now, self.config_.auto_commit_interval);
  auto_commit_in_flight_ = true;
  self.commit_without_waiting(CommitPurpose::auto_commit, -1, self.subscriptions_.all_consumed(), turn);
}

void Consumer::NetworkThread::send_commits(Consumer& self, Turn& turn) {
  if (!membership_.awaits_commit()) rebalance_commit_.reset();
  if (rebalance_commit_ && !rebalance_commit_->in_flight && turn.now >= rebalance_commit_->retry.not_before) {
    rebalance_commit_->in_flight = true;
    self.commit_without_waiting(CommitPurpose::join_prepare, rebalance_commit_number_,
                                self.subscriptions_.all_consumed(), turn);
  }
  const bool known = self.lookup_.coordinator.known();
  if (!known && !closing_) return;
  for (consumer::WaitingCommit& commit : std::exchange(self.waiting_commits_, {})) {
    if (known)
      self.send_commit(commit.purpose, commit.call, std::move(commit.offsets), turn);
    else
      self.commit_done(commit.purpose, commit.call, {ErrorCode::UNKNOWN_SERVER_ERROR, "CommitFailedException"}, turn);
  }
}

/// A rejected commit does not change the membership: only a heartbeat response does.
void Consumer::NetworkThread::on_commit_failure(Consumer& self, const consumer::PendingRequest& request,
                                                ErrorCode error, Turn& turn) {
  const CommitPurpose purpose = request.context.purpose;
  consumer::Thrown thrown{error, exception_name(error)};
  switch (error) {
    case ErrorCode::NETWORK_EXCEPTION:
    case ErrorCode::COORDINATOR_NOT_AVAILABLE:
    case ErrorCode::NOT_COORDINATOR:
    case ErrorCode::REQUEST_TIMED_OUT:
      self.mark_coordinator_unknown(true, turn);
      break;
    case ErrorCode::UNKNOWN_MEMBER_ID:
      thrown.exception = "CommitFailedException";
      break;
    case ErrorCode::STALE_MEMBER_EPOCH:  // commitSync() does not retry it
      if (purpose == CommitPurpose::sync_call) thrown.exception = "CommitFailedException";
      break;
    case ErrorCode::COORDINATOR_LOAD_IN_PROGRESS:
    case ErrorCode::UNKNOWN_TOPIC_OR_PARTITION:
    case ErrorCode::UNKNOWN_TOPIC_ID:
    case ErrorCode::OFFSET_METADATA_TOO_LARGE:
    case ErrorCode::TOPIC_AUTHORIZATION_FAILED:
    case ErrorCode::GROUP_AUTHORIZATION_FAILED:
      break;
    default:
      thrown.exception = "KafkaException";
  }
  self.commit_done(purpose, request.context.call, thrown, turn);
}

/// A reconciliation continues after a commit that has failed for good.
void Consumer::NetworkThread::on_auto_commit_done(const Consumer& self, CommitPurpose purpose, std::int32_t number,
                                                  ErrorCode error, Turn& turn) {
  if (purpose == CommitPurpose::auto_commit) auto_commit_in_flight_ = false;
  if (purpose != CommitPurpose::join_prepare || !rebalance_commit_ || number != rebalance_commit_number_) return;
  const bool newer_epoch = error == ErrorCode::STALE_MEMBER_EPOCH && membership_.identity().generation.known();
  const bool transient = error != ErrorCode::NONE && error != ErrorCode::UNKNOWN_TOPIC_OR_PARTITION && retriable(error);
  if ((newer_epoch || transient) && turn.now < rebalance_commit_->deadline) {
    rebalance_commit_->in_flight = false;
    return rebalance_commit_->retry.failed(self.config_.client, turn);
  }
  rebalance_commit_.reset();
  membership_.on_positions_committed();
}

}  // namespace kafkasim::core
