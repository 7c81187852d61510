#include "sim/run/check/burrow.hpp"

#include <algorithm>
#include <cstddef>
#include <iterator>

namespace kafkasim::sim {
namespace {

using Commit = const TrackedCommit&;

// The time since the last commit exceeds the span of the window, and the group was behind every log end sample.
bool has_stopped(const CommitWindow& commits, const std::vector<std::int64_t>& ends, Instant now) {
  const TrackedCommit& last = commits.back();
  const bool silent = now - last.at > last.at - commits.front().at;
  return silent && std::ranges::none_of(ends, [&](std::int64_t end) { return end <= last.offset.value(); });
}

// The committed offset moved backwards and has not yet returned to its earlier value.
bool has_rewound(const CommitWindow& commits) {
  const auto fall = std::ranges::adjacent_find(commits, [](Commit a, Commit b) { return b.offset < a.offset; });
  return fall != commits.end() &&
         std::none_of(std::next(fall), commits.end(), [&](Commit commit) { return commit.offset >= fall->offset; });
}

bool offset_never_changes(const CommitWindow& commits) {
  return std::ranges::all_of(commits, [&](Commit commit) { return commit.offset == commits.front().offset; });
}

bool lag_never_falls(const CommitWindow& commits) {
  return std::ranges::adjacent_find(commits, [](Commit a, Commit b) { return b.lag < a.lag; }) == commits.end();
}

}  // namespace

std::string_view name(BurrowStatus status) { return kBurrowStatusNames[static_cast<std::size_t>(status)]; }

// M-5: the first rule that matches decides the status.
BurrowStatus evaluate_commits(const CommitWindow& commits, const std::vector<std::int64_t>& ends, Instant now) {
  if (commits.empty() || ends.empty() || ends.back() <= commits.back().offset.value()) return BurrowStatus::ok;
  if (has_stopped(commits, ends, now)) return BurrowStatus::stopped;
  if (has_rewound(commits)) return BurrowStatus::rewound;
  if (std::ranges::any_of(commits, [](Commit commit) { return commit.lag == 0; })) return BurrowStatus::ok;
  if (offset_never_changes(commits)) return BurrowStatus::stalled;
  return lag_never_falls(commits) ? BurrowStatus::warning : BurrowStatus::ok;
}

BurrowStatus burrow_status(const History& history, const GroupHistory& group, TopicPartition tp, Instant now) {
  const auto commits = group.commits.find(tp);
  if (commits == group.commits.end()) return BurrowStatus::ok;
  const PartitionHistory& partition = history.partition(tp);
  LogEndSamples ends = partition.ends;
  ends.sample_until(partition.log_end, now);
  return evaluate_commits(commits->second, ends.ends(), now);
}

std::optional<BurrowStatus> burrow_status(const History& history, const GroupHistory& group, Instant now) {
  std::optional<BurrowStatus> worst;
  for (const auto& [tp, commits] : group.commits)
    worst = std::max(worst.value_or(BurrowStatus::ok), burrow_status(history, group, tp, now));
  return worst ? std::optional{std::min(*worst, BurrowStatus::error)} : worst;
}

}  // namespace kafkasim::sim
