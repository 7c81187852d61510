// Decides when the records of `--feed` are sent, so that the input spans at least one commit of the worker.
#pragma once

#include <cstddef>
#include <cstdint>

#include "core/base/time.hpp"

namespace kafkasim::sim::wire {

/// The commit at which a schedule kills a worker that has a feed.
inline constexpr std::int64_t kAimedCommit = 3;

enum class FeedMode : std::uint8_t {
  steady,
  at_once,      // the worker meets the largest backlog that a fault can cause
  after_fault,  // as `steady`, but the last tenth waits until the worker has met the fault
  burst,        // as `after_fault`, but half of the records come at once, so that the fault meets work in progress
  slow,         // as `after_fault`, but the records after the first quarter span the default heartbeat.interval.ms
};

/// How the worker commits in the runs without faults.
enum class UsualCommits : std::uint8_t { complete, one_too_low, none };

/// What the worker and the fault have done so far.
struct FeedProgress {
  Instant now{};
  std::int64_t committed = 0;  // the sum of the offsets that the worker's groups have in the topics of the feed
  Instant fault_begins = kNever;
  Instant fault_ends = kStart;  // as far as the timeline states it
  bool has_recovered = true;    // no entry is in progress, and all brokers run
  bool commits = true;          // otherwise the feed waits for no commit
  Instant last_fetch{};         // kStart while a group of the worker lacks its members
};

/// It sends 5 % each 100 ms, and waits for a commit after the first quarter. With `aims_at_commit`, it also waits for a
/// second commit. It then sends most of the rest shortly before the third one is due, so that a worker which commits
/// by a timer has records in progress at that commit.
class FeedPace {
 public:
  static constexpr Duration kLongestWait = 10s;  // for each commit
  static constexpr Duration kAllWaits = (kAimedCommit + 1) * kLongestWait;

  FeedPace(std::size_t records, FeedMode mode, bool aims_at_commit)
      : records_{records}, mode_{mode}, aims_{aims_at_commit} {}

  /// How many records should be sent by now. The first call begins the input.
  std::size_t records_due(const FeedProgress& progress);
  bool has_begun() const { return percent_ > 0; }

 private:
  bool has_met_fault(const FeedProgress& progress) const;
  Instant next_step(const FeedProgress& progress) const;

  std::size_t records_;
  FeedMode mode_;
  bool aims_;
  int percent_ = 0;
  std::int64_t committed_ = 0, commits_ = 0;
  Instant stepped_at_{}, last_commit_{}, commit_before_{};
};

}  // namespace kafkasim::sim::wire
