#include "sim/run/history/pause_parts.hpp"

#include <algorithm>
#include <iterator>
#include <map>

namespace kafkasim::sim {
namespace {

using core::consumer::JoinStep;

constexpr std::array<std::string_view, kPauseParts> kPausePartNames = {"notice", "commit",      "listeners", "join",
                                                                       "sync",   "first_fetch", "catch_up"};

PausePart part_before_assignment(JoinStep step) {
  switch (step) {
    case JoinStep::none:
      break;
    case JoinStep::commit:
      return PausePart::commit;
    case JoinStep::join:
      return PausePart::join;
    case JoinStep::sync:
      return PausePart::sync;
    case JoinStep::listener:
      return PausePart::listeners;
  }
  return PausePart::notice;
}

// A cooperative member may rejoin at once, and it keeps consuming meanwhile.
PausePart part_after_assignment(JoinStep step) {
  return step == JoinStep::listener ? PausePart::listeners : PausePart::first_fetch;
}

Duration& duration_of(PauseParts& parts, PausePart part) { return parts[static_cast<std::size_t>(part)]; }

// Calls visit(step, begin, end) for each interval between `from` and `to` that the member spent in one step.
template <class Visit>
void for_each_step(const std::vector<JoinStepChange>& joins, Instant from, Instant to, Visit&& visit) {
  auto next = std::upper_bound(joins.begin(), joins.end(), from,
                               [](Instant at, const JoinStepChange& change) { return at < change.at; });
  JoinStep step = next == joins.begin() ? JoinStep::none : std::prev(next)->step;
  while (from < to) {
    const Instant until = next == joins.end() ? to : std::min(to, next->at);
    visit(step, from, until);
    from = until;
    if (next != joins.end()) step = (next++)->step;
  }
}

// The members that entered a rebalance listener, by time. A revoked partition has no consumer from that time on.
using ListenerStarts = std::map<Instant, const MemberHistory*>;

ListenerStarts listener_starts(const GroupHistory& group) {
  ListenerStarts starts;
  for (const auto& [member, history] : group.members)
    for (const JoinStepChange& change : history.joins)
      if (change.step == JoinStep::listener) starts.emplace(change.at, &history);
  return starts;
}

PauseSplit split_of(const GroupHistory& group, const ListenerStarts& listeners, const Takeover& takeover, Instant now,
                    Instant from, Instant to) {
  const Instant finished = std::max(takeover.assigned, std::min({takeover.caught_up, takeover.lost, now}));
  const Instant first = std::clamp(std::clamp(takeover.first_poll, takeover.assigned, finished), from, to);
  PauseSplit split{.partition = takeover.partition,
                   .member = takeover.member,
                   .generation = takeover.generation,
                   .begin = std::clamp(takeover.since, from, to),
                   .assigned = std::clamp(takeover.assigned, from, to),
                   .end = std::clamp(finished, from, to),
                   .caught_up = takeover.caught_up != kNever};
  const std::vector<JoinStepChange>& joins = group.members.at(takeover.member).joins;
  const auto previous_owner = listeners.find(takeover.since);
  for_each_step(joins, split.begin, split.assigned, [&](JoinStep step, Instant begin, Instant end) {
    const PausePart part = part_before_assignment(step);
    if (part != PausePart::notice || previous_owner == listeners.end())
      return void(duration_of(split.parts, part) += end - begin);
    // The new owner is not joining yet, and the previous owner may still be in its rebalance listener.
    for_each_step(
        previous_owner->second->joins, begin, end, [&split](JoinStep previous_step, Instant since, Instant until) {
          duration_of(split.parts, previous_step == JoinStep::listener ? PausePart::listeners : PausePart::notice) +=
              until - since;
        });
  });
  for_each_step(joins, split.assigned, first, [&split](JoinStep step, Instant begin, Instant end) {
    duration_of(split.parts, part_after_assignment(step)) += end - begin;
  });
  duration_of(split.parts, PausePart::catch_up) += split.end - first;
  return split;
}

}  // namespace

std::string_view name(PausePart part) { return kPausePartNames[static_cast<std::size_t>(part)]; }

std::optional<PausePart> pause_part_named(std::string_view name) {
  const auto found = std::find(kPausePartNames.begin(), kPausePartNames.end(), name);
  if (found == kPausePartNames.end()) return std::nullopt;
  return static_cast<PausePart>(found - kPausePartNames.begin());
}

std::vector<PauseSplit> pause_splits(const GroupHistory& group, Instant now, Instant from, Instant to) {
  std::vector<PauseSplit> splits;
  const ListenerStarts listeners = listener_starts(group);
  for (const Takeover& takeover : group.takeovers)
    splits.push_back(split_of(group, listeners, takeover, now, from, to));
  for (const auto& [tp, since] : group.ownerless_since) {
    const Instant end = std::clamp(now, from, to);
    PauseSplit split{.partition = tp, .begin = std::clamp(since, from, to), .assigned = end, .end = end};
    split.parts[static_cast<std::size_t>(PausePart::notice)] = split.end - split.begin;
    splits.push_back(split);
  }
  return splits;
}

}  // namespace kafkasim::sim
