#include "sim/run/history/pauses/pause_parts.hpp"

#include <algorithm>
#include <iterator>
#include <map>

namespace kafkasim::sim {
namespace {

using core::consumer::JoinStep;

constexpr std::array<std::string_view, kPauseParts> kPausePartNames = {
    "notice", "commit", "listeners", "join", "sync", "first_fetch", "catch_up", "target", "heartbeat"};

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
  auto next = std::ranges::upper_bound(joins, from, {}, &JoinStepChange::at);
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

// The time in [from, to) during which the coordinator had no target assignment for the group epoch.
Duration time_assigning(const GroupHistory& group, Instant from, Instant to) {
  auto period = std::ranges::partition_point(group.assigning,
                                             [from](const AssigningPeriod& earlier) { return earlier.end <= from; });
  Duration total{};
  for (; period != group.assigning.end() && period->begin < to; ++period)
    total += std::min(to, period->end) - std::max(from, period->begin);
  return total;
}

// The times at which a coordinator removed any member, in order.
std::vector<Instant> removals_of(const GroupHistory& group) {
  std::vector<Instant> removals;
  for (const auto& [member, history] : group.members) removals.append_range(history.removals);
  std::ranges::sort(removals);
  return removals;
}

// When the coordinator stopped waiting for a member that failed or closed: the previous owner, or else a member that
// was to get the partition. It is the start of the pause if no member was removed.
Instant release_time(const GroupHistory& group, const std::vector<Instant>& all_removals, const Takeover& takeover) {
  const auto previous = group.members.find(takeover.previous);
  if (previous == group.members.end()) return takeover.since;
  for (const std::vector<Instant>* removals : {&previous->second.removals, &all_removals}) {
    const auto removal = std::ranges::lower_bound(*removals, takeover.since);
    if (removal != removals->end() && *removal <= takeover.assigned) return *removal;
  }
  return takeover.previous == takeover.member ? takeover.assigned : takeover.since;
}

// Splits a time in which the new owner does nothing for the partition, and the previous owner is in no listener.
void add_waiting(const GroupHistory& group, Instant released, Instant begin, Instant end, PauseSplit& split) {
  const Instant free = split.consumer_protocol ? std::clamp(released, begin, end) : end;
  const Duration assigning = time_assigning(group, free, end);
  duration_of(split.parts, PausePart::notice) += free - begin;
  duration_of(split.parts, PausePart::target) += assigning;
  duration_of(split.parts, PausePart::heartbeat) += end - free - assigning;
}

PauseSplit split_of(const GroupHistory& group, const ListenerStarts& listeners, const Takeover& takeover,
                    Instant released, Instant now, Instant from, Instant to) {
  const Instant finished = std::max(takeover.assigned, std::min({takeover.caught_up, takeover.lost, now}));
  const Instant first = std::clamp(std::clamp(takeover.first_poll, takeover.assigned, finished), from, to);
  PauseSplit split{.partition = takeover.partition,
                   .member = takeover.member,
                   .generation = takeover.generation,
                   .begin = std::clamp(takeover.since, from, to),
                   .assigned = std::clamp(takeover.assigned, from, to),
                   .end = std::clamp(finished, from, to),
                   .caught_up = takeover.caught_up != kNever,
                   .consumer_protocol = takeover.consumer_protocol};
  const std::vector<JoinStepChange>& joins = group.members.at(takeover.member).joins;
  const auto previous_owner = listeners.find(takeover.since);
  for_each_step(joins, split.begin, split.assigned, [&](JoinStep step, Instant begin, Instant end) {
    const PausePart part = part_before_assignment(step);
    // A member of the consumer protocol can be in its own listener or commit while the previous owner is still missed.
    const bool waits =
        part == PausePart::notice ||
        (split.consumer_protocol && (part == PausePart::join || part == PausePart::sync || end < released));
    if (!waits) return void(duration_of(split.parts, part) += end - begin);
    if (previous_owner == listeners.end()) return add_waiting(group, released, begin, end, split);
    // The previous owner may still be in its rebalance listener.
    for_each_step(previous_owner->second->joins, begin, end, [&](JoinStep previous_step, Instant since, Instant until) {
      if (previous_step == JoinStep::listener)
        duration_of(split.parts, PausePart::listeners) += until - since;
      else
        add_waiting(group, released, since, until, split);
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
  const auto found = std::ranges::find(kPausePartNames, name);
  if (found == kPausePartNames.end()) return std::nullopt;
  return static_cast<PausePart>(found - kPausePartNames.begin());
}

std::vector<PauseSplit> pause_splits(const GroupHistory& group, Instant now, Instant from, Instant to) {
  std::vector<PauseSplit> splits;
  const ListenerStarts listeners = listener_starts(group);
  const std::vector<Instant> removals = removals_of(group);
  for (const Takeover& takeover : group.takeovers)
    splits.push_back(split_of(group, listeners, takeover, release_time(group, removals, takeover), now, from, to));
  for (const auto& [tp, since] : group.ownerless_since) {
    const Instant end = std::clamp(now, from, to);
    PauseSplit split{.partition = tp, .begin = std::clamp(since, from, to), .assigned = end, .end = end};
    split.consumer_protocol = group.consumer_protocol;
    split.parts[static_cast<std::size_t>(PausePart::notice)] = split.end - split.begin;
    splits.push_back(split);
  }
  return splits;
}

}  // namespace kafkasim::sim
