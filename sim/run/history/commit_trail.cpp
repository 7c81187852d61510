#include "sim/run/history/commit_trail.hpp"

namespace kafkasim::sim {

void EndTrail::follow(std::int64_t end, Instant now) {
  if (now < next_) return;
  const std::int64_t due = (now - next_) / kEvery + 1;
  next_ += due * kEvery;
  const auto fresh = static_cast<std::size_t>(std::min<std::int64_t>(due, kBurrowKeeps));
  ends_.insert(ends_.end(), fresh, end);
  if (ends_.size() > kBurrowKeeps) ends_.erase(ends_.begin(), ends_.end() - kBurrowKeeps);
}

void keep_commit(CommitTrail& trail, const TrackedCommit& commit) {
  if (trail.size() == kBurrowKeeps) trail.erase(trail.begin());
  trail.push_back(commit);
}

}  // namespace kafkasim::sim
