// librdkafka's commits: the timer, the wait for the coordinator, and retries (L-32 to L-34).
#include <algorithm>
#include <iterator>
#include <utility>

#include "core/base/invariant.hpp"
#include "core/client/consumer/librdkafka/errors.hpp"
#include "core/client/consumer/librdkafka/librdkafka.hpp"
#include "core/network/exponential_backoff.hpp"

namespace kafkasim::core {

using consumer::CommitPurpose;
using consumer::Thrown;
namespace errors = consumer::librdkafka_error;

namespace {

constexpr std::int32_t kRetries = 2;

bool means_lost_coordinator(ErrorCode error) {
  return error == ErrorCode::NOT_COORDINATOR || error == ErrorCode::COORDINATOR_NOT_AVAILABLE ||
         error == ErrorCode::NETWORK_EXCEPTION;
}

Thrown outcome_of(ErrorCode error) {
  if (error == ErrorCode::NONE) return {};
  return {error, error == ErrorCode::NETWORK_EXCEPTION ? errors::kTransport : librdkafka_name(error)};
}

}  // namespace

void Consumer::Librdkafka::queue_commit(Consumer& self, Commit commit, Turn& turn) {
  if (failed()) return end_commit(self, commit, {failure_, errors::kFatal}, turn);
  if (commit.offsets.empty()) return end_commit(self, commit, {ErrorCode::NONE, errors::kNoOffset}, turn);
  commit.deferred = !coordinator_up(self);
  commit.deadline = later(turn.now, self.config_.session_timeout);
  unsent_commits_.push_back(std::move(commit));
}

void Consumer::Librdkafka::send_commits(Consumer& self, Turn& turn) {
  if (is_due(next_commit_, turn)) {
    next_commit_ = later(turn.now, self.config_.auto_commit_interval);
    is_due(next_commit_, turn);
    const bool steady = self.subscribed() ? self.membership_settled() : !in_rebalance();
    if (steady) queue_commit(self, {CommitPurpose::auto_commit, -1, offsets_.uncommitted()}, turn);
  }
  const bool connected = coordinator_up(self);
  for (auto next = unsent_commits_.begin(); next != unsent_commits_.end();) {
    const auto commit = next++;
    if (connected) {
      if (is_due(commit->not_before, turn)) send_commit(self, commit, turn);
      continue;
    }
    // An application that commits each record queues thousands of commits. They expire in order.
    if (!is_due(commit->deadline, turn)) break;
    end_commit(self, *commit,
               {ErrorCode::COORDINATOR_NOT_AVAILABLE, commit->deferred ? errors::kWaitCoordinator : errors::kTimedOut},
               turn);
    unsent_commits_.erase(commit);
  }
}

/// Unlike the Java consumer, librdkafka also sends a commit during a rebalance and after it has lost its membership.
void Consumer::Librdkafka::send_commit(Consumer& self, std::list<Commit>::iterator commit, Turn& turn) {
  OffsetCommitRequest request{self.group_, Generation{}, {}, commit->offsets};
  if (self.subscribed() || leaving_) {
    request.generation = self.generation().known() ? self.generation() : last_generation_;
    request.member_id = self.member_id();
    request.group_instance_id = self.config_.group_instance_id;
  }
  consumer::RequestContext context;
  context.purpose = commit->purpose;
  context.lookup = commit->request = ++last_request_;
  self.send_to_coordinator(std::move(request), self.config_.client.request_timeout, std::move(context), turn);
  sent_commits_.splice(sent_commits_.end(), unsent_commits_, commit);
}

void Consumer::Librdkafka::on_commit_response(Consumer& self, const consumer::PendingRequest& request, ErrorCode error,
                                              Turn& turn) {
  const auto commit =
      std::ranges::find_if(sent_commits_, [&](const Commit& sent) { return sent.request == request.context.lookup; });
  INVARIANT(commit != sent_commits_.end(), "a commit has one outcome");
  if (error == ErrorCode::NONE) {
    OffsetsCommitted note;
    for (const OffsetCommitRequest::Partition& entry : commit->offsets) {
      offsets_.on_committed(entry);
      note.offsets.emplace_back(entry.partition, entry.offset);
    }
    turn.out.note(std::move(note));
  } else if (means_lost_coordinator(error)) {
    if (request.node == self.lookup_.coordinator) self.mark_coordinator_unknown(false, turn);
  } else if (error == ErrorCode::REQUEST_TIMED_OUT) {
    doubts_coordinator_ = true;
  } else if (self.protocol() == GroupProtocol::classic) {
    on_membership_error(self, request, error, turn);
  }
  if (prepare_retry(self, *commit, error, turn))
    return unsent_commits_.splice(unsent_commits_.end(), sent_commits_, commit);
  end_commit(self, *commit, outcome_of(error), turn);
  sent_commits_.erase(commit);
}

/// A commit is retried twice, whether it is synchronous or not. After that it may wait for the coordinator once (L-34).
bool Consumer::Librdkafka::prepare_retry(const Consumer& self, Commit& commit, ErrorCode error, Turn& turn) {
  const ConsumerConfig& config = self.config_;
  const bool stale_epoch = error == ErrorCode::STALE_MEMBER_EPOCH && commit.purpose == CommitPurpose::auto_commit;
  if (!stale_epoch && (error == ErrorCode::NONE || !retriable(error))) return false;
  if (commit.retries < kRetries) {
    const ExponentialBackoff backoff{config.client.retry_backoff, config.client.retry_backoff_max};
    commit.not_before = later(turn.now, backoff.draw(commit.retries++, turn));
    commit.deadline = later(turn.now, config.client.request_timeout);
    return true;
  }
  if (!means_lost_coordinator(error) || std::exchange(commit.deferred, true)) return false;
  commit.retries = 0;
  commit.deadline = later(turn.now, config.session_timeout);
  return true;
}

void Consumer::Librdkafka::end_commit(Consumer& self, const Commit& commit, Thrown outcome, Turn& turn) {
  if (commit.purpose == CommitPurpose::sync_call) self.end_call(outcome, turn);
  if (commit.purpose == CommitPurpose::async_call)
    turn.out.add(CallReturned{commit.call, outcome.error, outcome.exception});
}

}  // namespace kafkasim::core
