// What Burrow remembers of a partition: where its log ended at each of its looks, and a group's latest commits (M-4).
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <vector>

#include "core/base/fields.hpp"
#include "core/base/ids.hpp"
#include "core/base/time.hpp"

namespace kafkasim::sim {

/// Commits of a partition, and looks at its log end, that are kept.
inline constexpr std::size_t kBurrowKeeps = 10;

/// Looked at every ten seconds.
class EndTrail {
 public:
  /// The log has ended at `end` since the latest call, up to now.
  void follow(std::int64_t end, Instant now);
  /// Oldest first.
  const std::vector<std::int64_t>& ends() const { return ends_; }

  friend bool operator==(const EndTrail&, const EndTrail&) = default;
  FIELDS(ends_, next_)

 private:
  static constexpr Duration kEvery = 10s;

  std::vector<std::int64_t> ends_;
  Instant next_ = kStart;  // look
};

struct TrackedCommit {
  Offset offset;
  Instant at{};
  std::int64_t lag = 0;  // behind the latest look at the log end
  friend bool operator==(const TrackedCommit&, const TrackedCommit&) = default;
  FIELDS(offset, at, lag)
};

/// Oldest first.
using CommitTrail = std::vector<TrackedCommit>;

void keep_commit(CommitTrail& trail, const TrackedCommit& commit);

}  // namespace kafkasim::sim
