// A consumer with `client: librdkafka`, as the bindings for Python and Go use it (L-26 to L-46).
//
// Background threads fetch, send heartbeats, commit and join whether or not the application polls. poll() only takes
// records from the queue and runs the rebalance callback, which these bindings always install. This class replaces the
// Java consumer's threads. It shares the consumer's connections, metadata, positions and protocol state.
#pragma once

#include <cstdint>
#include <list>
#include <optional>
#include <vector>

#include "core/base/fields.hpp"
#include "core/client/consumer.hpp"
#include "core/client/consumer/consumer_membership.hpp"
#include "core/client/consumer/librdkafka/offset_store.hpp"
#include "core/client/consumer/librdkafka/prefetcher.hpp"

namespace kafkasim::core {

/// In each function, `self` is the consumer that owns this object.
class Consumer::Librdkafka {
 public:
  // --- the process (main_thread.cpp) --------------------------------------------------------------------------------
  void start(Consumer& self, Turn& turn);
  /// Something has arrived or changed. Runs the background threads, and then continues the application's call.
  void wake(Consumer& self, Turn& turn);
  /// Continues the application's call. The background threads run only if they are due.
  void run(Consumer& self, Turn& turn);

  // --- the application (application_calls.cpp) ----------------------------------------------------------------------
  /// commit(), with the stored offsets if none are given. A synchronous commit has no timeout.
  void commit(Consumer& self, consumer::CommitPurpose purpose, std::int32_t call, std::optional<Offsets> offsets,
              Turn& turn);
  void unsubscribe(Consumer& self, Turn& turn);
  void close(Consumer& self, Turn& turn);
  /// The application has moved, paused or resumed the partition.
  void restart_fetching(const Consumer& self, TopicPartition tp);
  /// librdkafka's name for an error of the code that it shares with the Java consumer.
  static consumer::Thrown renamed(consumer::Thrown thrown);

  consumer::OffsetStore& offsets() { return offsets_; }
  const consumer::OffsetStore& offsets() const { return offsets_; }
  const consumer::Prefetcher& prefetcher() const { return prefetcher_; }
  /// A callback waits or runs, the commit after it is incomplete, or the member is leaving.
  bool in_rebalance() const { return callback_ || running_ || awaits_commits_ || leaving_; }
  /// New partitions wait for the callback in the next poll().
  bool awaits_poll() const { return callback_ && callback_->added; }
  bool awaits_commits() const { return awaits_commits_; }
  /// It has exceeded max.poll.interval.ms, and sends no heartbeats until the application polls again.
  bool stopped_heartbeats() const { return poll_interval_exceeded_; }

  /// A commit from its request until its outcome.
  struct Commit {
    consumer::CommitPurpose purpose = consumer::CommitPurpose::none;
    std::int32_t call = -1;
    Offsets offsets{};
    std::int32_t retries = 0;
    bool deferred = false;  // it has waited for the coordinator, which it may do once
    Instant not_before = Instant::min();
    Instant deadline = kNever;  // of its wait for the coordinator
    std::int64_t request = 0;   // the number of its request in flight; 0: none
    friend bool operator==(const Commit&, const Commit&) = default;
    FIELDS(purpose, call, offsets, retries, deferred, not_before, deadline, request)
  };

  friend bool operator==(const Librdkafka&, const Librdkafka&) = default;
  FIELDS(prefetcher_, offsets_, errors_, last_denial_, next_pass_, next_lookup_, lookups_in_flight_,
         doubts_coordinator_,
         last_coordinator_, offset_fetch_, next_offset_fetch_, unsent_commits_, sent_commits_, last_request_,
         next_commit_, last_generation_, callback_, running_, event_, suspended_, awaits_commits_, leaving_, closes_,
         failure_, last_poll_, poll_timer_start_, poll_interval_exceeded_, next_join_, next_heartbeat_,
         heartbeat_in_flight_, session_deadline_, seen_topics_, awaited_metadata_, joined_partitions_)

 private:
  class Host;  // librdkafka/host.hpp

  // The background threads (main_thread.cpp).
  void run_background(Consumer& self, Turn& turn);
  void on_outcome(Consumer& self, consumer::Outcome& outcome, Turn& turn);
  /// The background threads run again at this time at the latest. Returns whether it has come.
  bool is_due(Instant time, const Turn& turn);
  static bool coordinator_up(const Consumer& self);
  void find_coordinator(Consumer& self, Turn& turn);
  void on_coordinator_found(Consumer& self, ErrorCode error, const Response* response, Turn& turn);
  void doubt_coordinator(ErrorCode error);
  void fetch_committed(Consumer& self, Turn& turn);
  void on_committed(Consumer& self, ErrorCode error, const Response* response, Turn& turn);
  consumer::PrefetchContext prefetch_context(Consumer& self, Turn& turn);

  // The application thread (application_calls.cpp). These return false if the call has to wait.
  bool step(Consumer& self, Turn& turn);
  bool step_poll(Consumer& self, Turn& turn);
  bool step_close(Consumer& self, Turn& turn);
  void end_poll(Consumer& self, consumer::Fetched&& fetched, consumer::Thrown error, Turn& turn);

  // Commits (commit_queue.cpp).
  void queue_commit(Consumer& self, Commit commit, Turn& turn);
  void send_commits(Consumer& self, Turn& turn);
  void send_commit(Consumer& self, std::list<Commit>::iterator commit, Turn& turn);
  void on_commit_response(Consumer& self, const consumer::PendingRequest& request, ErrorCode error, Turn& turn);
  static bool prepare_retry(const Consumer& self, Commit& commit, ErrorCode error, Turn& turn);
  static void end_commit(Consumer& self, const Commit& commit, consumer::Thrown outcome, Turn& turn);
  bool has_commits() const { return !unsent_commits_.empty() || !sent_commits_.empty(); }

  // Rebalance callbacks and leaving, in both protocols (rebalance.cpp).
  void serve_group(Consumer& self, Turn& turn);
  void check_poll_interval(Consumer& self, Turn& turn);
  void queue_callback(Consumer& self, consumer::AssignmentChange change);
  void suspend_fetching(Consumer& self);
  void begin_callback(Consumer& self, Turn& turn);
  void end_callback(Consumer& self, Turn& turn);
  void on_assignment_changed(Consumer& self, bool lost, Turn& turn);
  void begin_leaving(Consumer& self, bool lost);
  void fail(Consumer& self, ErrorCode error, Turn& turn);
  bool assignment_lost() const { return (callback_ && callback_->lost) || (running_ && running_->lost); }
  bool failed() const { return failure_ != ErrorCode::NONE; }

  // The classic protocol (classic_protocol.cpp).
  void serve_classic(Consumer& self, Turn& turn);
  void check_session(Consumer& self, Turn& turn);
  void check_metadata(Consumer& self, Turn& turn);
  void join(Consumer& self, Turn& turn);
  void on_classic_response(Consumer& self, const consumer::PendingRequest& request, ErrorCode error, Response* response,
                           Turn& turn);
  void on_membership_error(Consumer& self, const consumer::PendingRequest& request, ErrorCode error, Turn& turn);

  // The consumer protocol (consumer_protocol.cpp).
  void serve_consumer_protocol(Consumer& self, Turn& turn);
  void take_membership_events(Consumer& self, Turn& turn);
  void send_consumer_heartbeats(Consumer& self, Turn& turn);

  consumer::Prefetcher prefetcher_;
  consumer::OffsetStore offsets_;
  ErrorCode last_denial_ = ErrorCode::NONE;  // poll() does not return the same authorization error twice in a row
  std::vector<consumer::Thrown> errors_;  // each poll() returns one, oldest first
  Instant next_pass_ = Instant::min();    // of the background threads

  Instant next_lookup_ = Instant::min();
  std::int32_t lookups_in_flight_ = 0;
  bool doubts_coordinator_ = false;  // the next lookup is sent although the coordinator is connected
  BrokerId last_coordinator_;
  std::int64_t offset_fetch_ = 0;  // the number of the OffsetFetch whose response counts; 0: none
  Instant next_offset_fetch_ = Instant::min();

  std::list<Commit> unsent_commits_;  // oldest first
  std::list<Commit> sent_commits_;
  std::int64_t last_request_ = 0;
  Instant next_commit_ = kNever;  // of the timer
  Generation last_generation_;    // commits carry it, also after the membership has ended

  std::optional<consumer::AssignmentChange> callback_;  // waits for the next poll()
  /// The callback that has not returned. Its `added` is the callback that follows it.
  std::optional<consumer::AssignmentChange> running_;
  std::optional<consumer::MembershipEvent> event_;  // the consumer protocol waits for its callback
  bool suspended_ = false;                          // nothing is fetched until the callback has run (L-35)
  bool awaits_commits_ = false;                     // partitions were revoked, and the rebalance waits (L-44)
  bool leaving_ = false;                            // it leaves the group after the callback and the commits
  bool closes_ = false;                             // close() follows the current call
  ErrorCode failure_ = ErrorCode::NONE;             // the fatal error

  Instant last_poll_{};                  // when poll() last returned
  Instant poll_timer_start_ = kNever;    // the checks of max.poll.interval.ms count from here; kNever: stopped
  bool poll_interval_exceeded_ = false;  // until the next poll()
  Instant next_join_ = Instant::min();
  Instant next_heartbeat_ = Instant::min();
  bool heartbeat_in_flight_ = false;
  Instant session_deadline_ = kNever;
  std::vector<TopicId> seen_topics_;
  std::int64_t awaited_metadata_ = 0;            // it joins with a metadata version above this one
  std::vector<std::int32_t> joined_partitions_;  // the size of each subscribed topic at the latest JoinGroup
};

}  // namespace kafkasim::core
