// How an entry of the timeline acts and is undone, whatever its verb.
#include <algorithm>
#include <utility>

#include "sim/run/expect/condition.hpp"
#include "sim/run/expect/recorder.hpp"
#include "sim/run/host/life_cycle.hpp"
#include "sim/run/kernel/event_kind.hpp"
#include "sim/run/timeline/strikes.hpp"
#include "sim/run/timeline/timeline_runner.hpp"
#include "sim/run/timeline/verb_actions.hpp"
#include "sim/run/world/view.hpp"
#include "sim/scenario/verbs/verbs.hpp"

namespace kafkasim::sim {
namespace {

using Hosts = std::vector<HostIndex>;

bool contains(const Hosts& hosts, HostIndex host) { return std::find(hosts.begin(), hosts.end(), host) != hosts.end(); }

// The entry strikes these machines now; where it is in force already it goes on.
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

namespace strikes {

bool heal(World& world, std::size_t index) {
  const Entry& entry = world.scenario().timeline[index];
  for (std::size_t i = 0; i < world.timeline.entries.size(); ++i) {
    const Entry& other = world.scenario().timeline[i];
    if (row_of(other.verb).part == Part::links && (entry.heal_all || other.id == entry.undo_id)) sim::undo(world, i);
  }
  return true;
}

bool undo(World& world, std::size_t index) {
  const std::string& id = world.scenario().timeline[index].undo_id;
  for (std::size_t i = 0; i < world.timeline.entries.size(); ++i)
    if (world.scenario().timeline[i].id == id) sim::undo(world, i);
  return true;
}

bool wait(World& world, std::size_t index) {
  const Entry& entry = world.scenario().timeline[index];
  EntryState& state = world.timeline.entries[index];
  const Duration bound = entry.wait_draw ? draw_instant(world, index, *entry.wait_draw) : entry.within;
  state.deadline = world.now() + bound;
  schedule_entry(world, state.deadline, index, entry_step::deadline);
  if (entry.wait_for || !world.plan->conditions->wait[index].holds(View{world})) return false;
  state.struck = world.now();
  return heard_of(world, index);
}

bool expect(World& world, std::size_t index) {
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

}  // namespace strikes

bool act(World& world, std::size_t index) {
  const Entry& entry = world.scenario().timeline[index];
  const VerbRow& row = row_of(entry.verb);
  EntryState& state = world.timeline.entries[index];
  // Faults of links have several lists of targets, which know of each other.
  if (row.part != Part::links) {
    state.hosts = resolve(world, entry.targets, index);
    if (row.undoable) take_hold(world, state);
  }
  state.active = true;
  const VerbAction action = action_of(entry.verb);
  return action.apply == nullptr || action.apply(world, index);
}

void end_entry(World& world, std::size_t index) {
  EntryState& state = world.timeline.entries[index];
  if (!state.active) return;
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
  const VerbAction action = action_of(world.scenario().timeline[index].verb);
  if (action.undo != nullptr) action.undo(world, index, over);
}

void last_until(World& world, std::size_t index, Instant end) {
  EntryState& state = world.timeline.entries[index];
  const auto lengthen = [end](Instant& until) { until = until == kNever ? end : std::max(until, end); };
  lengthen(state.until);
  for (FaultOn& one : state.in_force)
    if (contains(state.hosts, one.host)) lengthen(one.until);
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
  if (!over.empty()) action_of(world.scenario().timeline[index].verb).undo(world, index, over);
}

void note_undone(World& world, const std::vector<HostIndex>& hosts, Verb by) {
  for (std::size_t i = 0; i < world.timeline.entries.size(); ++i) {
    const Verb verb = world.scenario().timeline[i].verb;
    const bool undone = by == Verb::thaw ? verb == Verb::freeze
                                         : verb == Verb::crash || verb == Verb::power_loss || verb == Verb::shutdown;
    EntryState& state = world.timeline.entries[i];
    if (!undone || !state.active) continue;
    const auto freed = std::erase_if(state.in_force, [&](const FaultOn& one) { return contains(hosts, one.host); });
    if (freed > 0 && state.in_force.empty()) end_entry(world, i);
  }
}

void put_right(World& world) {
  for (std::size_t i = 0; i < world.timeline.entries.size(); ++i)
    if (row_of(world.scenario().timeline[i].verb).part != Part::none) undo(world, i);
  Hosts thawed, started;
  for (Host& host : world.hosts) {
    if (host.frozen) {
      thaw(world, host);
      thawed.push_back(host.index);
    }
    if (!is_client(host) && (host.state == ProcessState::down || host.stop_begun)) {
      start_process(world, host);
      started.push_back(host.index);
    }
  }
  note_undone(world, thawed, Verb::thaw);
  note_undone(world, started, Verb::start);
}

}  // namespace kafkasim::sim
