// A run that is under way goes on with other settings, as if it had had them from the start.
#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

#include "sim/host/life_cycle.hpp"
#include "sim/host/runtime.hpp"
#include "sim/host/settings.hpp"
#include "sim/kernel/event_kind.hpp"
#include "sim/kernel/state_change.hpp"
#include "sim/retire.hpp"
#include "sim/simulation.hpp"

namespace kafkasim::sim {
namespace {

std::vector<Event> all_but_timers(const World& world) {
  std::vector<Event> events;
  world.scheduler.each_field([&]<class Member>(std::string_view, const Member& member) {
    if constexpr (std::is_same_v<Member, EventQueue>) events = member.in_order();
  });
  std::erase_if(events, [](const Event& event) { return event.kind == event_kind::timer; });
  return events;
}

Instant deadline(const Host& host, TimerKey key) {
  const auto slot =
      std::find_if(host.timers.begin(), host.timers.end(), [key](const TimerSlot& one) { return one.key == key; });
  return slot == host.timers.end() ? kNever : slot->deadline;
}

// Of work that is done again and again; nothing: such a timer is not known to keep time by itself.
std::optional<Duration> period(TimerKey key, const BrokerConfig& config) {
  if (key == TimerKey{TimerKind::isr_check, 0}) return config.replica_lag_time_max / 2;
  if (key == TimerKey{TimerKind::stale_broker_check, 0}) return config.broker_session_timeout / 8;
  if (key == TimerKey{TimerKind::log_retention, 0}) return config.log_retention_check_interval;
  return std::nullopt;
}

// Work that a host began at time 0 is due when it would be with the new settings: in step with its first instant there.
// Where it is not done any more, its timer goes off in vain.
bool set_timers(World& now, const World& was, const World& shall, HostIndex index) {
  Host& host = now.hosts[index];
  std::vector<TimerKey> keys;
  for (const World* const world : {&was, &shall})
    for (const TimerSlot& slot : world->hosts[index].timers) keys.push_back(slot.key);
  Outbox outbox;
  for (const TimerKey key : keys) {
    const Instant before = deadline(was.hosts[index], key), after = deadline(shall.hosts[index], key);
    if (before == after) continue;
    if (host.generation != was.hosts[index].generation || !host.up()) return false;
    Instant next = after;
    if (next != kNever && next <= now.now()) {
      const std::optional<Duration> each = period(key, broker_settings(shall, shall.hosts[index]));
      if (!each) return false;
      next += *each * ((now.now() - next) / *each + 1);
    }
    outbox.timer(key, next);
  }
  perform(now, host, outbox);
  return true;
}

// A client that has started since has its settings in itself: it changes as another one differs that starts now.
bool change_client(Host& now, World& was, World& shall) {
  Program programs[2];
  for (std::size_t i = 0; i < 2; ++i) {
    World& world = i == 0 ? was : shall;
    Host& host = world.hosts[now.index];
    host.differing = now.differing;
    programs[i] = make_program(world, host, false);
  }
  // It has asked for a producer id, or has numbered no batch.
  if (const auto* const producer = std::get_if<core::Producer>(&programs[0]);
      producer != nullptr &&
      producer->config().enable_idempotence != std::get<core::Producer>(programs[1]).config().enable_idempotence)
    return false;
  return change_state(now.program, programs[0], programs[1]);
}

}  // namespace

bool Simulation::change_settings(const Simulation& was, const Simulation& shall) {
  const std::size_t hosts = world_.hosts.size();
  if (!(*was.world_.plan->names.get() == *shall.world_.plan->names.get())) return false;  // ids mean others
  if (shall.world_.hosts.size() != hosts || all_but_timers(was.world_) != all_but_timers(shall.world_)) return false;
  if (needs_more(*shall.world_.plan, *world_.plan)) return false;
  // What is due is told apart by itself, and so is what was drawn for it.
  World before = was.world_, after = shall.world_;
  after.scheduler = before.scheduler;
  after.luck = before.luck;
  for (std::size_t i = 0; i < hosts; ++i) after.hosts[i].timers = before.hosts[i].timers;
  if (!change_state(world_, before, after)) return false;
  world_.plan = shall.world_.plan;
  world_.awaited = domain::all;
  for (Host& host : world_.hosts) {
    if (!set_timers(world_, was.world_, shall.world_, host.index)) return false;
    const bool client = host.role == Role::producer || host.role == Role::consumer;
    if (client && host.up() && !change_client(host, before, after)) return false;
  }
  return true;
}

}  // namespace kafkasim::sim
