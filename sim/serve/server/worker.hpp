// The process of `kafkasim serve --worker`: a consumer that runs beside the command, and that the timeline can kill.
#pragma once

#include <optional>
#include <string>

#include "sim/run/world/view.hpp"
#include "sim/serve/server/child_process.hpp"
#include "sim/serve/server/test_plan.hpp"

namespace kafkasim::sim::wire {

class Worker {
 public:
  /// Until the first fetch of a process. A JVM on a busy machine needs that long.
  static constexpr Duration kStartTime = 40s;

  /// Starts the command with `sh -c`.
  Worker(std::string command, ChildOptions options, const TestPlan& test);

  /// Kills its processes and starts the command again.
  void restart(Instant now);
  void terminate();
  /// After terminate(), this includes the processes that its shell has started.
  bool runs() { return !process_->outcome() || (terminated_ && process_->has_descendants()); }
  /// "" unless it has failed before it was told to end.
  std::string failure();
  /// Whether it has fetched and committed the records of each partition, and has been idle for a moment after `since`.
  bool is_done(const View& view, HostIndex application, Instant since) const;
  /// `waits`: a fault is in progress, or a request has no response. Such a time does not count towards a stall.
  void follow(const View& view, bool waits);
  /// For a worker that only writes: whether it has written as much as without faults, or has had the time for that.
  bool has_written(const View& view, HostIndex application, Instant since, Duration patience) const;
  /// Whether it has been idle for a while, and the witness file shows that only a commit is left.
  bool has_only_commit_left(const View& view, HostIndex application, Instant since) const;
  /// Whether it has been idle for `patience`, or for TestPlan::stall without a reason to wait.
  /// After a restart, it has at least kStartTime and `patience` until its first assignment or fetch.
  bool is_stalled(const View& view, HostIndex application, Instant since, Duration patience) const;

 private:
  Instant last_active(const View& view, HostIndex application, Instant since) const;
  bool has_fetched(const View& view, HostIndex application) const;

  std::string command_;
  ChildOptions options_;
  const TestPlan& test_;
  std::optional<ChildProcess> process_;
  Instant started_ = kStart, last_wait_ = kStart;
  bool terminated_ = false;
};

/// When a member of the application last got a partition, or kNever.
Instant last_assignment(const View& view, HostIndex application);

/// Whether the application has unread records, or one of its groups has more uncommitted ones than usual. If it
/// never commits, only witness lines can show the end of its work.
bool has_work_left(const View& view, HostIndex application, UsualCommits commits);

/// Whether a log that a real application has written to has an open transaction.
bool has_open_transaction(const View& view);

}  // namespace kafkasim::sim::wire
