#include "sim/run/simulation/focus.hpp"

#include <algorithm>
#include <optional>
#include <utility>

#include "core/zookeeper/channels.hpp"
#include "sim/run/kernel/event_kind.hpp"
#include "sim/run/kernel/wide.hpp"
#include "sim/run/progress/progress.hpp"
#include "sim/run/simulation/load_estimate.hpp"
#include "sim/run/workload/drivers.hpp"
#include "sim/run/workload/producer_steps.hpp"
#include "sim/run/world/view.hpp"
#include "sim/run/world/world.hpp"

namespace kafkasim::sim {
namespace {

constexpr Duration kFocusSampleTime = 1s, kShortestLoadPause = 20s;
constexpr int kFocusWindowSamples = 5;
constexpr std::size_t kEdgesOfFourWindows = 5;

// It grows with everything that a healthy cluster does not do.
std::int64_t count_changes(const World& world) {
  std::int64_t changes = View{world}.metadata().end;
  for (const auto& [host, producer] : world.history.producers()) changes += producer.counts.failed + producer.retries;
  for (const auto& [name, group] : world.history.groups()) changes += std::ssize(group.rebalances);
  for (const EntryState& entry : world.timeline.entries)
    changes += (entry.applied_at != kNever ? 1 : 0) + (entry.ended != kNever ? 1 : 0);
  return changes;
}

// The load before and after a change must last long enough for uncommitted offsets to build up.
Duration lead_in_of(const World& world) {
  Duration longest = 5s;
  for (const ConsumerDriver& driver : world.consumers)
    longest = std::max(longest, driver.member.config.auto_commit_interval);
  return longest + 2s;
}

// The next entry, start or stop of a client, election of preferred leaders, or end of the traffic.
Instant next_point_of_interest(const World& world) {
  const Instant now = world.now();
  Instant next = kNever;
  const auto consider = [&](Instant at) { next = at > now ? std::min(next, at) : next; };
  for (const Event& event : world.scheduler.queued())
    if (event.kind == event_kind::entry || event.kind == event_kind::started || event.kind == event_kind::stop_client)
      next = std::min(next, event.at);
  // A run that was stopped did not know when its traffic would end.
  const Scenario& scenario = world.scenario();
  consider(kStart + *(scenario.repeated_stop ? scenario.repeated_stop->planned : scenario.duration));
  for (const Entry& entry : world.scenario().timeline)  // those that only look have no such event
    if (entry.when.kind == When::Kind::at) consider(kStart + entry.when.at.low);
  for (const ProducerSpec& producer : world.scenario().producers)
    if (producer.stop) consider(kStart + *producer.stop);
  const auto& partitions = View{world}.metadata().partitions;
  if (std::ranges::any_of(partitions, [](const auto& partition) {
        const std::vector<BrokerId>& isr = partition.second.isr;
        const BrokerId preferred = partition.second.replicas.front();
        return partition.second.leader != preferred && std::ranges::contains(isr, preferred);
      }))
    for (const Host& host : world.hosts)
      for (const TimerSlot& slot : host.timers)
        if (slot.key == TimerKey{TimerKind::leader_balance} || slot.key == core::kControllerBalanceTimer)
          consider(slot.deadline);
  return next;
}

// While a fault lasts, a replica or a group can fall behind, and the recovery depends on how far.
bool timeline_needs_load(const World& world) {
  for (std::size_t i = 0; i < world.timeline.entries.size(); ++i) {
    const EntryState& entry = world.timeline.entries[i];
    const bool restarts = !entry.stopping.empty() || !entry.to_start.empty();
    if (entry.status == EntryStatus::started ||
        (world.scenario().timeline[i].verb().undoable ? entry.active : restarts))
      return true;
  }
  const auto& partitions = View{world}.metadata().partitions;
  return std::ranges::any_of(
      partitions, [](const auto& partition) { return partition.second.isr.size() < partition.second.replicas.size(); });
}

bool has_waiting_producer(const World& world) {
  for (const auto& [host, producer] : world.history.producers())
    for (const auto& [tp, gap] : producer.gap_by_partition)
      if (const auto open = gap.open(world.now());
          open && gap.outstanding() > 0 && open->end - open->begin >= GapMeter::kWindow)
        return true;
  return std::ranges::any_of(world.producers, [](const ProducerDriver& driver) {
    return driver.blocked || driver.closed_loop || driver.full_speed || !driver.traffic.is_steady();
  });
}

// An even rate must keep its phase, because a fault can be timed to hit one step of a request.
Duration whole_intervals(Duration gap, const RateSpec& rate) {
  if (rate.kind != RateSpec::Kind::even) return gap;
  const auto records = static_cast<Wide>(rate.per_second.numerator);
  const Wide time = static_cast<Wide>(rate.per_second.denominator) * 1'000'000'000;
  return Duration{static_cast<std::int64_t>(static_cast<Wide>(gap.count()) * records / time * time / records)};
}

}  // namespace

// A window is calm if nothing has changed, each group has received what was there at its start, and no backlog is
// larger than one second of the traffic. It takes two calm windows without a growing backlog.
bool Focus::is_calm(const World& world) {
  const View view{world};
  std::int64_t sent = 0;
  bool is_starting = false;
  std::vector<std::int64_t> backlogs{0}, positions, ends;
  for (const auto& [host, producer] : world.history.producers()) {
    sent += producer.counts.sent;
    backlogs.front() += producer.gap.outstanding();
  }
  for (const GroupSpec& group : world.scenario().consumers) {
    const GroupProgress progress{view, group.name};
    backlogs.push_back(0);
    for (const TopicPartition tp : progress.partitions()) {
      // librdkafka commits no offset for a partition before its first record, so a new owner would reset it.
      is_starting = is_starting || !progress.position(tp).known() || !progress.committed(tp).known();
      backlogs.back() += progress.lag(LagKind::unprocessed, tp).value_or(0) + progress.repeats(tp);
      ends.push_back(positions.emplace_back(progress.position(tp).value()) + progress.unread(tp));
    }
  }
  for (std::size_t i = 0; i < window_.smallest.size(); ++i)
    window_.smallest[i] = std::min(window_.smallest[i], backlogs[i]);
  if (++window_.samples < kFocusWindowSamples && !window_.smallest.empty()) return false;

  const Window last = std::exchange(window_, {0, sent, count_changes(world), ends, backlogs});
  const std::int64_t per_second = (sent - last.sent) / kFocusWindowSamples + 10;
  const bool is_quiet = !is_starting && last.changes == window_.changes && last.ends.size() == positions.size() &&
                        !has_waiting_producer(world) &&
                        std::equal(positions.begin(), positions.end(), last.ends.begin(), std::greater_equal{}) &&
                        std::ranges::all_of(last.smallest, [&](std::int64_t backlog) { return backlog <= per_second; });
  if (!is_quiet) changed_at_ = world.now();
  if (!is_quiet) edges_.clear();
  if (edges_.size() == kEdgesOfFourWindows) edges_.erase(edges_.begin());
  edges_.push_back(std::make_shared<const ClusterLoad>(load_so_far(world)));
  const std::vector<std::int64_t> earlier =
      std::exchange(earlier_smallest_, is_quiet ? last.smallest : decltype(ends){});
  return is_quiet && !earlier.empty() &&
         std::equal(earlier.begin(), earlier.end(), last.smallest.begin(),
                    [&](std::int64_t before, std::int64_t after) { return after <= before + per_second / 50 + 10; });
}

// The first calm window can begin with a backlog, whose waits must not be copied. After two windows it has drained, and
// waits that still differ are chance.
bool Focus::has_steady_waits() const {
  const auto last = edges_.rbegin();
  return edges_.size() == kEdgesOfFourWindows ||
         !has_longer_waits(load_between(*last[2], *last[1]), load_between(*last[1], *last[0]));
}

Instant Focus::follow(World& world) {
  const Instant now = world.now();
  end_omitted_period(world);
  if (world.phase != Phase::traffic) return kNever;
  if (!is_calm(world)) return now + kFocusSampleTime;
  const Instant next = next_point_of_interest(world);
  if (next == kNever || now < changed_at_ + lead_in_of(world) || timeline_needs_load(world))
    return now + kFocusSampleTime;
  Instant until = next - lead_in_of(world);
  if (const std::vector<LoadPause>& allowed = *world.scenario().focus; !allowed.empty()) {
    const auto within =
        std::ranges::find_if(allowed, [now](const LoadPause& pause) { return pause.begin <= now && now < pause.end; });
    until = within == allowed.end() ? now : std::min(until, within->end + kFocusSampleTime);
  }
  const Duration gap = (until - now) / 1s * 1s;
  if (gap < kShortestLoadPause || !has_steady_waits()) return now + kFocusSampleTime;
  std::optional<OmittedPeriod> period =
      estimate_period(world, load_between(*edges_.rbegin()[2], *edges_.back()), now + gap);
  if (!period) return now + kFocusSampleTime;
  begin_omitted_period(world, std::move(*period));
  for (ProducerDriver& driver : world.producers) {
    if (world.hosts[driver.host].state != ProcessState::running || world.hosts[driver.host].frozen) continue;
    settle_sends(world, driver);
    driver.traffic.postpone(whole_intervals(gap, world.scenario().producers[driver.spec].rate));
    plan_wake(world, driver);
  }
  pauses_.push_back({now, now + gap});
  window_ = {};
  earlier_smallest_.clear();
  return now + gap;
}

}  // namespace kafkasim::sim
