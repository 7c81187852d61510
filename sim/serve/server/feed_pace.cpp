#include "sim/serve/server/feed_pace.hpp"

#include <algorithm>
#include <utility>

namespace kafkasim::sim::wire {

Instant FeedPace::next_step(std::int64_t commits) const {
  constexpr int kBeforeFirstCommit = 25, kBeforeSecondCommit = 40, kBeforeAimedCommit = 90;
  // Of the ten steps before the aimed commit. They get closer, because the time that a record needs is not known.
  constexpr Duration kLeads[] = {400ms, 200ms, 100ms, 100ms, 50ms, 50ms, 30ms, 30ms, 15ms, 15ms};
  const std::int64_t awaited = percent_ == kBeforeFirstCommit             ? 1
                               : aims_ && percent_ == kBeforeSecondCommit ? 2
                               : aims_ && percent_ == kBeforeAimedCommit  ? kAimedCommit
                                                                          : 0;
  if (commits < awaited && commits + 1 >= awaited) return stepped_at_ + kLongestWait;
  if (aims_ && commits + 1 == kAimedCommit && percent_ >= kBeforeSecondCommit && percent_ < kBeforeAimedCommit)
    return last_commit_ + (last_commit_ - commit_before_) - kLeads[(percent_ - kBeforeSecondCommit) / 5];
  return stepped_at_ + 100ms;
}

int FeedPace::percent_due(Instant now, std::int64_t commits) {
  if (std::exchange(commits_, commits) != commits) commit_before_ = std::exchange(last_commit_, now);
  while (percent_ == 0 || (percent_ < 100 && now >= next_step(commits))) {
    percent_ += 5;
    stepped_at_ = now;
  }
  return percent_;
}

}  // namespace kafkasim::sim::wire
