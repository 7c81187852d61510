#include "sim/serve/server/feed_pace.hpp"

#include <algorithm>
#include <utility>

namespace kafkasim::sim::wire {
namespace {

constexpr int kBeforeFirstCommit = 25, kBeforeSecondCommit = 40, kAfterBurst = 75, kBeforeLastTenth = 90;  // percent

}  // namespace

// A member that was removed from its group can still fetch, so only an accepted commit shows that the worker goes on.
bool FeedPace::has_met_fault(const FeedProgress& progress) const {
  constexpr Duration kUntilRemoval = 200ms;  // the members of a killed worker are still in their groups
  const Instant last_sign = progress.commits ? last_commit_ : progress.last_fetch - kUntilRemoval;
  return last_sign > progress.fault_begins && progress.now >= progress.fault_ends && progress.has_recovered;
}

Instant FeedPace::next_step(const FeedProgress& progress) const {
  // Of the ten steps before the aimed commit. They get closer, because the time that a record needs is not known.
  constexpr Duration kLeads[] = {400ms, 200ms, 100ms, 100ms, 50ms, 50ms, 30ms, 30ms, 15ms, 15ms};
  if (mode_ == FeedMode::at_once) return stepped_at_;
  if (mode_ != FeedMode::steady && percent_ == kBeforeLastTenth && !has_met_fault(progress))
    return std::max(stepped_at_, progress.fault_ends) + kLongestWait;
  if (mode_ == FeedMode::burst && percent_ == kAfterBurst && progress.fault_begins == kNever)
    return stepped_at_ + kLongestWait;
  const Duration step = mode_ == FeedMode::slow && percent_ > kBeforeFirstCommit ? 350ms : 100ms;
  if (!progress.commits) return stepped_at_ + step;
  const bool aims =
      aims_ && (mode_ == FeedMode::steady || (mode_ == FeedMode::after_fault && progress.fault_begins == kNever));
  const std::int64_t awaited = percent_ == kBeforeFirstCommit            ? 1
                               : aims && percent_ == kBeforeSecondCommit ? 2
                               : aims && percent_ == kBeforeLastTenth    ? kAimedCommit
                                                                         : 0;
  if (commits_ + 1 == awaited) return stepped_at_ + kLongestWait;
  if (aims && commits_ + 1 == kAimedCommit && percent_ >= kBeforeSecondCommit && percent_ < kBeforeLastTenth)
    return last_commit_ + (last_commit_ - commit_before_) - kLeads[(percent_ - kBeforeSecondCommit) / 5];
  return stepped_at_ + step;
}

std::size_t FeedPace::records_due(const FeedProgress& progress) {
  if (progress.committed > committed_) {
    committed_ = progress.committed;
    commit_before_ = std::exchange(last_commit_, progress.now);
    ++commits_;
  }
  while (percent_ == 0 || (percent_ < 100 && progress.now >= next_step(progress))) {
    percent_ = mode_ == FeedMode::burst && percent_ == kBeforeFirstCommit ? kAfterBurst : percent_ + 5;
    stepped_at_ = progress.now;
  }
  const std::size_t due = (records_ * static_cast<std::size_t>(percent_) + 99) / 100;
  const bool keeps_last_record = mode_ != FeedMode::steady && percent_ < 100 && records_ > 1;
  return keeps_last_record ? std::min(due, records_ - 1) : due;
}

}  // namespace kafkasim::sim::wire
