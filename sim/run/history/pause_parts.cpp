#include "sim/run/history/pause_parts.hpp"

#include <algorithm>
#include <iterator>
#include <map>

namespace kafkasim::sim {
namespace {

using core::consumer::JoinStep;

constexpr std::array<std::string_view, kPauseParts> kPausePartNames = {"notice", "commit",      "listeners", "join",
                                                                       "sync",   "first_fetch", "catch_up"};

PausePart before_it_is_assigned(JoinStep step) {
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

// A cooperative member may join again at once, and reads meanwhile.
PausePart once_it_is_assigned(JoinStep step) {
  return step == JoinStep::listener ? PausePart::listeners : PausePart::first_fetch;
}

Duration& of(PauseParts& parts, PausePart part) { return parts[static_cast<std::size_t>(part)]; }

// Calls `then` for each stretch from `from` to `to` in which the member waited for one thing.
template <class Then>
void for_each_step(const std::vector<JoinTurn>& joins, Instant from, Instant to, Then&& then) {
  auto next =
      std::upper_bound(joins.begin(), joins.end(), from, [](Instant at, const JoinTurn& turn) { return at < turn.at; });
  JoinStep step = next == joins.begin() ? JoinStep::none : std::prev(next)->step;
  while (from < to) {
    const Instant until = next == joins.end() ? to : std::min(to, next->at);
    then(step, from, until);
    from = until;
    if (next != joins.end()) step = (next++)->step;
  }
}

// Members that began at an instant to tell their application what they lose or get: the reader of a partition that is
// taken from it has it no more from that instant on.
using Tellers = std::map<Instant, const MemberHistory*>;

Tellers tellers_in(const GroupHistory& group) {
  Tellers all;
  for (const auto& [member, history] : group.members)
    for (const JoinTurn& turn : history.joins)
      if (turn.step == JoinStep::listener) all.emplace(turn.at, &history);
  return all;
}

PauseSplit split_of(const GroupHistory& group, const Tellers& tellers, const Takeover& takeover, Instant now,
                    Instant from, Instant to) {
  const Instant over = std::max(takeover.assigned, std::min({takeover.level, takeover.lost, now}));
  const Instant first = std::clamp(std::clamp(takeover.first, takeover.assigned, over), from, to);
  PauseSplit split{.partition = takeover.partition,
                   .member = takeover.member,
                   .generation = takeover.generation,
                   .begin = std::clamp(takeover.since, from, to),
                   .assigned = std::clamp(takeover.assigned, from, to),
                   .end = std::clamp(over, from, to),
                   .level = takeover.level != kNever};
  const std::vector<JoinTurn>& joins = group.members.at(takeover.member).joins;
  const auto before = tellers.find(takeover.since);
  for_each_step(joins, split.begin, split.assigned, [&](JoinStep step, Instant begin, Instant end) {
    const PausePart part = before_it_is_assigned(step);
    if (part != PausePart::notice || before == tellers.end()) return void(of(split.parts, part) += end - begin);
    // It has nothing to do yet: the reader before still tells its application.
    for_each_step(before->second->joins, begin, end, [&split](JoinStep its, Instant since, Instant until) {
      of(split.parts, its == JoinStep::listener ? PausePart::listeners : PausePart::notice) += until - since;
    });
  });
  for_each_step(joins, split.assigned, first, [&split](JoinStep step, Instant begin, Instant end) {
    of(split.parts, once_it_is_assigned(step)) += end - begin;
  });
  of(split.parts, PausePart::catch_up) += split.end - first;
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
  std::vector<PauseSplit> all;
  const Tellers tellers = tellers_in(group);
  for (const Takeover& takeover : group.takeovers) all.push_back(split_of(group, tellers, takeover, now, from, to));
  for (const auto& [tp, since] : group.ownerless_since) {
    const Instant end = std::clamp(now, from, to);
    PauseSplit split{.partition = tp, .begin = std::clamp(since, from, to), .assigned = end, .end = end};
    split.parts[static_cast<std::size_t>(PausePart::notice)] = split.end - split.begin;
    all.push_back(split);
  }
  return all;
}

}  // namespace kafkasim::sim
