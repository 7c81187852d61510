#include "sim/run/history/burrow_window.hpp"

namespace kafkasim::sim {

void LogEndSamples::sample_until(std::int64_t end, Instant now) {
  if (now < next_) return;
  const std::int64_t due = (now - next_) / kSampleInterval + 1;
  next_ += due * kSampleInterval;
  const auto fresh = static_cast<std::size_t>(std::min<std::int64_t>(due, kBurrowWindowSize));
  ends_.insert(ends_.end(), fresh, end);
  if (ends_.size() > kBurrowWindowSize) ends_.erase(ends_.begin(), ends_.end() - kBurrowWindowSize);
}

void add_commit(CommitWindow& window, const TrackedCommit& commit) {
  if (window.size() == kBurrowWindowSize) window.erase(window.begin());
  window.push_back(commit);
}

}  // namespace kafkasim::sim
