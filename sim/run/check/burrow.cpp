#include "sim/run/check/burrow.hpp"

#include <algorithm>
#include <array>
#include <cstddef>
#include <iterator>

namespace kafkasim::sim {
namespace {

using Commit = const TrackedCommit&;

// Nothing has come for longer than the commits before took, and it never stood at the end meanwhile.
bool has_stopped(const CommitTrail& commits, const std::vector<std::int64_t>& ends, Instant now) {
  const TrackedCommit& last = commits.back();
  const bool silent = now - last.at > last.at - commits.front().at;
  return silent && std::none_of(ends.begin(), ends.end(), [&](std::int64_t end) { return end <= last.offset.value(); });
}

// It went back, and has not come to where it was since.
bool has_rewound(const CommitTrail& commits) {
  const auto fall =
      std::adjacent_find(commits.begin(), commits.end(), [](Commit a, Commit b) { return b.offset < a.offset; });
  return fall != commits.end() &&
         std::none_of(std::next(fall), commits.end(), [&](Commit one) { return one.offset >= fall->offset; });
}

bool none_moves(const CommitTrail& commits) {
  return std::all_of(commits.begin(), commits.end(), [&](Commit one) { return one.offset == commits.front().offset; });
}

bool lag_never_falls(const CommitTrail& commits) {
  return std::adjacent_find(commits.begin(), commits.end(), [](Commit a, Commit b) { return b.lag < a.lag; }) ==
         commits.end();
}

}  // namespace

std::string_view name(BurrowStatus status) {
  static constexpr std::array<std::string_view, 6> kWords = {"OK", "WARN", "ERR", "STOP", "STALL", "REWIND"};
  return kWords[static_cast<std::size_t>(status)];
}

// M-5: the first rule that fits counts.
BurrowStatus judge_commits(const CommitTrail& commits, const std::vector<std::int64_t>& ends, Instant now) {
  if (commits.empty() || ends.empty() || ends.back() <= commits.back().offset.value()) return BurrowStatus::ok;
  if (has_stopped(commits, ends, now)) return BurrowStatus::stopped;
  if (has_rewound(commits)) return BurrowStatus::rewound;
  if (std::any_of(commits.begin(), commits.end(), [](Commit one) { return one.lag == 0; })) return BurrowStatus::ok;
  if (none_moves(commits)) return BurrowStatus::stalled;
  return lag_never_falls(commits) ? BurrowStatus::warning : BurrowStatus::ok;
}

BurrowStatus burrow_status(const History& history, const GroupHistory& group, TopicPartition tp, Instant now) {
  const auto commits = group.commits.find(tp);
  if (commits == group.commits.end()) return BurrowStatus::ok;
  const PartitionHistory& partition = history.partition(tp);
  EndTrail ends = partition.ends;
  ends.follow(partition.log_end, now);
  return judge_commits(commits->second, ends.ends(), now);
}

std::optional<BurrowStatus> burrow_status(const History& history, const GroupHistory& group, Instant now) {
  std::optional<BurrowStatus> worst;
  for (const auto& [tp, commits] : group.commits)
    worst = std::max(worst.value_or(BurrowStatus::ok), burrow_status(history, group, tp, now));
  return worst ? std::optional{std::min(*worst, BurrowStatus::error)} : worst;
}

}  // namespace kafkasim::sim
