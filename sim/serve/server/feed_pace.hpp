// Decides when the records of `--feed` are sent, so that the input spans at least one commit of the worker.
#pragma once

#include <cstddef>
#include <cstdint>

#include "core/base/time.hpp"

namespace kafkasim::sim::wire {

/// The commit at which a schedule kills a worker that has a feed.
inline constexpr std::int64_t kAimedCommit = 3;

/// It sends 5 % each 100 ms, and waits for a commit after the first quarter. With `aims_at_commit`, it also waits for a
/// second commit. It then sends most of the rest shortly before the third one is due, so that a worker which commits
/// by a timer has records in progress at that commit.
class FeedPace {
 public:
  static constexpr Duration kLongestWait = 10s;  // for each commit

  explicit FeedPace(bool aims_at_commit) : aims_{aims_at_commit} {}

  /// How much of the input should be sent by now. The first call begins the input. `commits` counts the worker's.
  int percent_due(Instant now, std::int64_t commits);
  bool has_begun() const { return percent_ > 0; }

 private:
  Instant next_step(std::int64_t commits) const;

  bool aims_;
  int percent_ = 0;
  std::int64_t commits_ = 0;
  Instant stepped_at_{}, last_commit_{}, commit_before_{};
};

}  // namespace kafkasim::sim::wire
