// Decides when samples are taken, and stores their graphs.
#include "sim/record/recorder/waits/wait_sampler.hpp"

#include <algorithm>
#include <limits>

#include "sim/record/recorder/waits/wait_reader.hpp"
#include "sim/run/kernel/event_kind.hpp"
#include "sim/run/timeline/timeline_runner.hpp"
#include "sim/run/world/host.hpp"
#include "sim/run/world/observer.hpp"
#include "sim/run/world/world.hpp"

namespace kafkasim::sim {
namespace {

// Work is counted in vertices, and in other things that cost about as much to inspect. Every run may spend kFreeWork,
// and one more unit for each kEventsPerWork events. The extra samples after a change may spend as much again.
constexpr std::int64_t kFreeWork = 60'000, kEventsPerWork = 16;
constexpr std::int64_t kMaxBacklogs = 400'000, kMaxExtraBacklogs = 100'000, kMaxProgressPoints = 200'000;
constexpr Duration kShortestTick = 20ms, kDistantTick = 100ms, kMinSampleDistance = 1ms, kLongPause = 1min;

// The time over which the budgets are spread. Without a known end, their use grows with the logarithm of the time.
Duration sampling_horizon(const World& world, Duration elapsed) {
  const std::optional<Duration>& duration = world.scenario().duration;
  return std::max<Duration>(
      {1s, elapsed, duration.value_or(std::max<Duration>(60s, std::min<Duration>(elapsed, 500'000h) * 4))});
}

// The work that a run with this many events may spend. It grows in large steps, so that a few more events, such as
// those of a fault that affects nothing, move no sample.
std::int64_t work_budget(std::int64_t events) {
  return kFreeWork + (events / kEventsPerWork + kFreeWork / 2) / kFreeWork * kFreeWork;
}

// Returns between half a tick and one and a half, so that samples do not follow the period of the traffic.
Duration jittered(Duration tick, std::uint64_t& noise) {
  noise = noise * 6'364'136'223'846'793'005 + 1'442'695'040'888'963'407;
  return tick / 2 + tick / 4096 * static_cast<std::int64_t>(noise >> 52);
}

// Returns a time in the next multiple of `tick`. It depends on no earlier sample, so two runs that differ only for a
// while have the same samples afterwards.
Instant next_in_grid(Instant now, Duration tick) {
  const std::int64_t slot = (now - kStart) / tick + 1;
  auto noise = static_cast<std::uint64_t>(slot) * 0x9e37'79b9'7f4a'7c15;
  noise ^= noise >> 29;
  return later(kStart + tick * slot, jittered(tick, noise) - tick / 2);
}

}  // namespace

std::size_t WaitSampler::Hash::operator()(const Wait& wait) const {
  std::uint64_t hash = static_cast<std::uint64_t>(wait.kind) << 32 | std::uint64_t{wait.host} << 16 | wait.peer;
  for (const std::int64_t part :
       {std::int64_t{wait.group} * 65'599 + wait.partition.topic.value(),
        std::int64_t{wait.partition.partition} * 65'599 + wait.channel, wait.limit ^ wait.impairment})
    hash = (hash ^ static_cast<std::uint64_t>(part)) * 0x9e37'79b9'7f4a'7c15;
  return static_cast<std::size_t>(hash ^ hash >> 32);
}

WaitSampler::WaitSampler(const World& world, const ImpairmentTracker& impairments, const ControlFacts& control,
                         WaitFacts& facts)
    : facts_{&facts}, impairments_{&impairments}, reader_{std::make_unique<WaitReader>(world, impairments, control)} {}

WaitSampler::~WaitSampler() = default;

bool WaitSampler::watches(std::size_t note_kind) const {
  return WaitReader::watches(note_kind) || note_kind == kNoteKind<PartitionChanged>;
}

// The world does not change between two events, so it shows the state at every tick since the previous event.
void WaitSampler::before(const World& world, Stamp stamp, const Event& event) {
  while (std::min(next_regular_, next_extra_) <= stamp.at) {
    const Stamp due{std::min(next_regular_, next_extra_), stamp.event};
    if (last_ < due.at) sample(world, due);
    if (due.at == next_regular_)
      plan_regular(world, due);
    else
      plan_extra(due);
  }
  // The work of a long run can lie in a small part of its time, which the regular samples would miss.
  if (stamp.event >= busy_from_) [[unlikely]] {
    busy_from_ = std::numeric_limits<std::uint64_t>::max();
    if (next_extra_ == kNever && can_afford_extra(stamp))
      next_extra_ = later(stamp.at, jittered(kShortestTick, extra_noise_));
  }
  // So can rare records. Background requests, such as heartbeats, hide them from the count of events.
  if (event.kind == event_kind::application && world.hosts[event.target].role == Role::producer &&
      stamp.at - std::exchange(last_send_, stamp.at) > kLongPause && tick_ > kDistantTick)
    sample_densely(stamp);
  if (event.kind != event_kind::entry || event.target == entry_step::imminent) return;
  // Extra samples can change which of two similar causes leads, so a fault gets them only after it has caused a wait.
  // A long sampling interval could miss that wait, so every fault then gets them.
  if (const std::size_t entry = entry_of(world, event);
      world.scenario().timeline[entry].verb().fault && !delaying_entries_.contains(entry) && tick_ <= kDistantTick)
    return;
  sample_densely(stamp);
  // The next sample must not stand for the time before a fault.
  if (last_change_ == stamp.at && last_ < stamp.at) sample(world, stamp);
}

void WaitSampler::noted(const World& world, HostIndex origin, const Note& note) {
  reader_->noted(world, origin, note);
  const auto* change = get_if<GroupStateChanged>(&note);
  const bool rebalances = change != nullptr && (change->state == GroupStateChanged::State::preparing_rebalance ||
                                                change->state == GroupStateChanged::State::assigning);
  // The waits that follow an election or an assignment are short, so distant samples would miss them.
  const bool resumes = note.index() == kNoteKind<PartitionChanged> ||
                       (note.index() == kNoteKind<PartitionsAssigned> && tick_ > kDistantTick);
  if (rebalances || resumes) sample_densely({world.now(), world.scheduler.executing()});
}

void WaitSampler::finish(const World& world) {
  next_progress_ = kStart;
  if (last_ < world.now()) sample(world, {world.now(), world.scheduler.executing() + 1});
}

bool WaitSampler::can_afford_extra(Stamp stamp) const {
  return extra_work_ < work_budget(static_cast<std::int64_t>(stamp.event)) && extra_roots_ < kMaxExtraBacklogs;
}

// Schedules extra samples after a change, if the budget allows it.
void WaitSampler::sample_densely(Stamp stamp) {
  const bool affordable = can_afford_extra(stamp);
  last_change_ = affordable ? stamp.at : kNever;
  if (!affordable) return;
  next_extra_ = std::min(next_extra_, later(stamp.at, kMinSampleDistance));
  extra_noise_ = 0;
}

void WaitSampler::sample(const World& world, Stamp stamp) {
  const auto number = static_cast<std::uint32_t>(facts_->samples.size());
  facts_->samples.push_back(stamp);
  const std::vector<WaitReader::Root>& roots = reader_->read(world, stamp.at);
  for (const WaitReader::Root& root : roots) {
    const WaitId id = intern(root.wait);
    if (!vertices_[id].root) {
      vertices_[id].root = facts_->roots.size();
      facts_->roots.push_back({id, {}});
    }
    const Duration age = stamp.at - std::clamp(root.since, kStart, stamp.at);
    facts_->roots[*vertices_[id].root].backlog.push_back({number, age, root.records, root.has_record});
    visit(id);
  }
  if (stamp.at >= next_progress_) {
    reader_->add_progress(facts_->progress);
    const Duration horizon = sampling_horizon(world, stamp.at - kStart);
    const std::int64_t partitions = std::max<std::int64_t>(100, std::ssize(facts_->progress));
    const Duration period = std::max<Duration>(1s, horizon / kMaxProgressPoints * partitions);
    next_progress_ = later(stamp.at, period - (stamp.at - kStart) % period);
  }
  last_ = stamp.at;
  if (tick_ > kDistantTick) busy_from_ = stamp.event + static_cast<std::uint64_t>(2 * kEventsPerWork * reader_->work());
  last_roots_ = std::ssize(roots) + 1;
}

// Chooses the time of the next regular sample from the cost of the recent ones.
void WaitSampler::plan_regular(const World& world, Stamp stamp) {
  mean_work_ += reader_->work() - mean_work_ / 16;
  mean_roots_ += last_roots_ - mean_roots_ / 16;
  const Duration elapsed = std::max<Duration>(stamp.at - kStart, 1s);
  const Duration horizon = sampling_horizon(world, elapsed);
  const std::int64_t events =
      static_cast<std::int64_t>(stamp.event) * std::min<std::int64_t>(horizon / elapsed, 1 << 20);
  const Duration affordable =
      std::max(horizon / (16 * work_budget(events)) * mean_work_, horizon / (16 * kMaxBacklogs) * mean_roots_);
  tick_ = kShortestTick;
  while (tick_ + tick_ / 2 < affordable) tick_ *= 2;
  next_regular_ = next_in_grid(stamp.at, tick_);
  if (facts_->samples.size() == 1 && tick_ > kDistantTick) sample_densely(stamp);  // the clients start
}

// The distance between extra samples grows with the time since the change, until it reaches the regular one.
void WaitSampler::plan_extra(Stamp stamp) {
  extra_work_ += reader_->work();
  extra_roots_ += last_roots_;
  const Duration tick = last_change_ == kNever ? tick_ : std::max(kMinSampleDistance, (stamp.at - last_change_) / 8);
  next_extra_ = tick < tick_ ? later(stamp.at, jittered(tick, extra_noise_)) : kNever;
}

void WaitSampler::note_delay_by(const Impairment& fault) {
  if (fault.entry && delaying_entries_.insert(*fault.entry).second && tick_ <= kDistantTick)
    sample_densely(facts_->samples.back());
}

WaitId WaitSampler::intern(const Wait& wait) {
  const auto [entry, added] = ids_.try_emplace(wait, static_cast<WaitId>(facts_->waits.size()));
  if (added) {
    facts_->waits.push_back(wait);
    vertices_.emplace_back();
    if (wait.kind == WaitKind::impaired) note_delay_by(impairments_->at(static_cast<std::size_t>(wait.impairment)));
  }
  return entry->second;
}

// Expands a vertex once in each sample. An edge that would close a cycle is left out.
void WaitSampler::visit(WaitId id) {
  if (std::exchange(vertices_[id].visited, facts_->samples.size()) == facts_->samples.size()) return;
  vertices_[id].on_path = true;
  const std::size_t first = targets_.size();
  reader_->expand(facts_->waits[id], targets_);
  for (std::size_t i = first; i < targets_.size(); ++i) {
    const WaitId target = intern(targets_[i]);
    if (vertices_[target].on_path) continue;
    link(id, target);
    visit(target);
  }
  targets_.resize(first);
  vertices_[id].on_path = false;
}

void WaitSampler::link(WaitId from, WaitId to) {
  auto& edges = vertices_[from].edges;
  auto edge = std::ranges::lower_bound(edges, std::pair{to, std::size_t{0}});
  if (edge == edges.end() || edge->first != to) {
    edge = edges.insert(edge, {to, facts_->edges.size()});
    facts_->edges.push_back({from, to, {}});
  }
  std::vector<SampleRange>& ranges = facts_->edges[edge->second].samples;
  const auto end = static_cast<std::uint32_t>(facts_->samples.size());
  if (!ranges.empty() && ranges.back().end + 1 >= end)
    ranges.back().end = end;
  else
    ranges.push_back({end - 1, end});
}

}  // namespace kafkasim::sim
