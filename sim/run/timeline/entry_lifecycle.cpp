// How an entry of the timeline acts and is undone, whatever its verb.
#include <algorithm>
#include <utility>

#include "sim/run/check/failover.hpp"
#include "sim/run/expect/condition.hpp"
#include "sim/run/expect/recorder.hpp"
#include "sim/run/host/life_cycle.hpp"
#include "sim/run/kernel/event_kind.hpp"
#include "sim/run/timeline/entry_effects.hpp"
#include "sim/run/timeline/timeline_runner.hpp"
#include "sim/run/timeline/verb_actions.hpp"
#include "sim/run/world/view.hpp"
#include "sim/scenario/model/control_verbs.hpp"
#include "sim/scenario/model/network_verbs.hpp"
#include "sim/scenario/model/process_verbs.hpp"

namespace kafkasim::sim {
namespace {

using Hosts = std::vector<HostIndex>;

// ZK-3. A broker would exit if it started while the znode of its previous process exists.
bool must_wait_for_session(const World& world, const Host& host) {
  if (!world.zookeeper || host.role != Role::broker || !host.in_cluster) return false;
  if (host.state == ProcessState::stopping) return true;
  const BrokerRegistration* registration = View{world}.metadata().broker(host.node);
  return host.state == ProcessState::down && registration != nullptr && !registration->fenced;
}

// The entry applies to these machines now; where it is in force already it goes on.
void take_hold(const World& world, EntryState& state) {
  for (const HostIndex index : state.hosts) {
    const FaultOn fresh{index, world.hosts[index].generation, world.now(), kNever};
    const auto known = std::find_if(state.in_force.begin(), state.in_force.end(),
                                    [index](const FaultOn& one) { return one.host == index; });
    if (known == state.in_force.end())
      state.in_force.push_back(fresh);
    else
      *known = {fresh.host, fresh.generation, fresh.since, known->until};
  }
}

bool is_client(const Host& host) {
  return host.role == Role::producer || host.role == Role::consumer || host.role == Role::sender ||
         host.role == Role::worker;
}

}  // namespace

bool verbs::Heal::apply(World& world, std::size_t /*index*/) const {
  for (std::size_t i = 0; i < world.timeline.entries.size(); ++i) {
    const Entry& other = world.scenario().timeline[i];
    if (other.verb().affects == Affects::links && (all_faults || other.id == id)) undo(world, i);
  }
  return true;
}

bool verbs::Reversal::apply(World& world, std::size_t /*index*/) const {
  for (std::size_t i = 0; i < world.timeline.entries.size(); ++i)
    if (world.scenario().timeline[i].id == id) undo(world, i);
  return true;
}

bool verbs::Wait::apply(World& world, std::size_t index) const {
  EntryState& state = world.timeline.entries[index];
  const Duration bound = duration ? draw_instant(world, index, *duration) : within;
  state.deadline = world.now() + bound;
  schedule_entry(world, state.deadline, index, entry_step::deadline);
  if (duration || !world.plan->conditions->wait[index].holds(View{world})) return false;
  state.applied_at = world.now();
  return heard_of(world, index);
}

bool verbs::Expect::apply(World& world, std::size_t index) {
  for (const TimelineExpectation& item : world.plan->conditions->expectations[index]) {
    TimelineCheck check;
    check.entry = index;
    check.text = item.text;
    check.at = world.now();
    for (const auto& lines : item.alternatives) {
      bool all = true;
      for (const Condition& line : lines) {
        const Condition::Judged judged = line.judge(View{world});
        all = all && judged.holds;
        if (check.value.empty()) check.value = judged.value;
      }
      check.holds = check.holds || all;
    }
    world.timeline.checks.push_back(std::move(check));
  }
  return true;
}

bool verbs::Note::apply(World& /*world*/, std::size_t /*index*/) { return true; }

bool act(World& world, std::size_t index) {
  const Entry& entry = world.scenario().timeline[index];

  EntryState& state = world.timeline.entries[index];
  // Faults of links have several lists of targets, which know of each other.
  if (entry.verb().affects != Affects::links) {
    state.hosts = resolve(world, entry.targets, index);
    if (entry.verb().undoable) take_hold(world, state);
  }
  state.active = true;
  return apply_and_record(world, index);
}

void end_entry(World& world, std::size_t index) {
  EntryState& state = world.timeline.entries[index];
  if (!state.active) return;
  close_miss(world, index);
  state.active = false;
  if (state.ended == kNever) {
    record_before_entry(world.metric_history, View{world}, index, true);
    state.ended = world.now();
  }
  world.touched |= domain::timeline;
}

void undo(World& world, std::size_t index) {
  EntryState& state = world.timeline.entries[index];
  if (!state.active) return;
  const std::vector<FaultOn> over = std::exchange(state.in_force, {});
  end_entry(world, index);
  revert_action(world, index, over);
}

void last_until(World& world, std::size_t index, Instant end) {
  EntryState& state = world.timeline.entries[index];
  const auto lengthen = [end](Instant& until) { until = until == kNever ? end : std::max(until, end); };
  lengthen(state.until);
  for (FaultOn& one : state.in_force)
    if (std::ranges::contains(state.hosts, one.host)) lengthen(one.until);
}

void expire(World& world, std::size_t index) {
  EntryState& state = world.timeline.entries[index];
  if (state.until == kNever || world.now() >= state.until) return undo(world, index);
  std::vector<FaultOn> over;
  std::erase_if(state.in_force, [&](const FaultOn& one) {
    if (one.until > world.now()) return false;
    over.push_back(one);
    return true;
  });
  if (!over.empty()) revert_action(world, index, over);
}

void note_undone(World& world, const std::vector<HostIndex>& hosts, Recovery recovery) {
  for (std::size_t i = 0; i < world.timeline.entries.size(); ++i) {
    const Verb& verb = world.scenario().timeline[i].verb();
    const bool undone = recovery == Recovery::thawed ? verb.is<verbs::Freeze>() : verb.stops_process;
    EntryState& state = world.timeline.entries[i];
    if (!undone || !state.active) continue;
    for (const FaultOn& fault : state.in_force)
      if (world.phase == Phase::traffic && std::ranges::contains(hosts, fault.host))
        state.interrupt(fault.host, world.now());
    const auto freed =
        std::erase_if(state.in_force, [&](const FaultOn& one) { return std::ranges::contains(hosts, one.host); });
    if (freed > 0 && state.in_force.empty()) end_entry(world, i);
  }
}

void put_right(World& world) {
  if (has_failover(View{world})) return;  // a repaired first cluster would hide what the failover has lost
  for (std::size_t i = 0; i < world.timeline.entries.size(); ++i)
    if (world.scenario().timeline[i].verb().affects != Affects::other) undo(world, i);
  Hosts thawed, started;
  const Release initial = world.scenario().cluster.metadata_version.value_or(series_of(world.scenario().release));
  const auto or_initial = [initial](Release version) { return version == Release{} ? initial : version; };
  const Release least = or_initial(View{world}.metadata().metadata_version);
  for (Host& host : world.hosts) {
    if (host.frozen) {
      thaw(world, host);
      thawed.push_back(host.index);
    }
    // A server that is too old for metadata.version gets newer software.
    if ((host.role == Role::broker || host.role == Role::controller) && or_initial(host.version) < least) {
      host.version = least;
      if (host.up()) shut_down(world, host);
    }
    if (must_wait_for_session(world, host)) {
      host.start_waits = true;
    } else if (!is_client(host) && host.in_cluster && (host.state == ProcessState::down || host.stop_begun)) {
      start_process(world, host);
      started.push_back(host.index);
    }
  }
  note_undone(world, thawed, Recovery::thawed);
  note_undone(world, started, Recovery::started);
}

void start_waiting_brokers(World& world) {
  if (!world.zookeeper) return;
  for (Host& host : world.hosts) {
    if (host.role != Role::broker || host.state != ProcessState::down || !host.start_waits) continue;
    if (must_wait_for_session(world, host)) continue;
    host.start_waits = false;
    start_process(world, host);
    note_undone(world, {host.index}, Recovery::started);
  }
}

}  // namespace kafkasim::sim
