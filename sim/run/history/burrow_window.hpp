// The state that the lag monitor Burrow keeps: samples of each log end offset, and a group's latest commits (M-4).
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <vector>

#include "core/base/fields.hpp"
#include "core/base/ids.hpp"
#include "core/base/time.hpp"

namespace kafkasim::sim {

/// The number of commits, and of log end samples, that Burrow keeps for a partition.
inline constexpr std::size_t kBurrowWindowSize = 10;

/// The latest samples of a partition's log end offset. Burrow takes one every ten seconds.
class LogEndSamples {
 public:
  /// Takes the samples that are due. The log end offset has been `end` from the previous call until now.
  void sample_until(std::int64_t end, Instant now);
  /// Oldest first.
  const std::vector<std::int64_t>& ends() const { return ends_; }

  friend bool operator==(const LogEndSamples&, const LogEndSamples&) = default;
  FIELDS(ends_, next_)

 private:
  static constexpr Duration kSampleInterval = 10s;

  std::vector<std::int64_t> ends_;
  Instant next_ = kStart;  // the time of the next sample
};

struct TrackedCommit {
  Offset offset;
  Instant at{};
  std::int64_t lag = 0;  // relative to the latest sample of the log end offset
  friend bool operator==(const TrackedCommit&, const TrackedCommit&) = default;
  FIELDS(offset, at, lag)
};

/// A group's latest commits in one partition, oldest first.
using CommitWindow = std::vector<TrackedCommit>;

/// Appends the commit, and drops the oldest one if the window is full.
void add_commit(CommitWindow& window, const TrackedCommit& commit);

}  // namespace kafkasim::sim
