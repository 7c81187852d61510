#include "sim/run/host/life_cycle.hpp"

#include <algorithm>
#include <cstdint>
#include <iterator>
#include <utility>

#include "core/base/id_map.hpp"
#include "core/broker/channels.hpp"
#include "sim/run/host/runtime.hpp"
#include "sim/run/host/storage.hpp"
#include "sim/run/host/unsent_replication.hpp"
#include "sim/run/host/voters.hpp"
#include "sim/run/kernel/event_kind.hpp"
#include "sim/run/world/mirror_state.hpp"

namespace kafkasim::sim {
namespace {

// The process of this host has started or ended.
void invalidate_lag_of(World& world, const Host& host) {
  if (host.role == Role::broker) world.lag_cache.invalidate_all();
  world.lag_cache.has_run(host.index, true);
}

// A thawed broker fires all its timers and catches up as a follower, so it serves producers slowly for a while. It can
// therefore stop leading before it has taken a producer's backlog. docs/contributing/evidence.md has the recordings.
void begin_overdue_work(World& world, Host& host) {
  if (world.scenario().rules.simplified.thaws_at_full_speed) return;
  const Duration time = draw_in_range(world, host, {190ms, 260ms}, Choice::service_time);
  host.overdue_until = world.now() + std::min(time, (world.now() - host.frozen_at) / 4);
}

// The thread that fetches metadata wakes without reading its socket, so an overdue fetch times out although its
// response is there. The broker then learns of new leaders only after its reconnect backoff.
void time_out_metadata_fetch(World& world, Host& host) {
  if (world.scenario().rules.simplified.thaws_at_full_speed) return;
  constexpr TimerKey kKey{TimerKind::controller_channel, static_cast<std::int32_t>(core::ControllerLink::metadata)};
  for (std::uint32_t slot = 0; slot < host.timers.size(); ++slot)
    if (host.timers[slot].key == kKey) return on_timer(world, host, std::uint32_t{host.generation} << 16 | slot);
}

IdMap<TopicPartition, Offset> log_ends(const Host& host) {
  IdMap<TopicPartition, Offset> ends;
  if (const core::Broker* broker = host.broker())
    for (const auto& [tp, partition] : broker->partitions()) ends[tp] = partition.log().log_end();
  else if (host.log_dir)
    for (const auto& [tp, replica] : host.log_dir->replicas) ends[tp] = replica.log.log_end();
  return ends;
}

// The process object is gone; what was on its disk stays there.
void keep_disk(World& world, Host& host) {
  keep_metadata_disk(world, host);
  if (core::Broker* broker = host.broker()) {
    host.quorum_state = broker->quorum_state();
    host.log_dir = std::move(*broker).take_disk();
  }
  host.program = NoValue{};
}

void end_process(World& world, Host& host) {
  for (std::size_t i = 0; i < world.timeline.entries.size() && world.phase == Phase::traffic; ++i)
    if (EntryState& entry = world.timeline.entries[i];
        entry.active && world.scenario().timeline[i].verb().ends_with_process &&
        std::count(entry.hosts.begin(), entry.hosts.end(), host.index) > 0)
      entry.interrupt(host.index, world.now());
  keep_disk(world, host);
  ++host.generation;
  host.state = ProcessState::down;
  host.frozen = false;
  host.stop_begun = false;
  host.stop_waits = false;
  host.start_waits = false;
  host.timers.clear();
  for (const Event& event : host.stash)
    if (event.kind == event_kind::packet) world.network.envelopes().take(event.payload);
  host.stash.clear();
  for (const std::uint32_t handle : host.socket) world.network.envelopes().take(handle);
  host.socket.clear();
  host.queued = 0;
  host.waiting.clear();
  world.touched |= domain::hosts | domain::groups | domains_of(host.role);
  world.controllers.deactivated(host.index, world.now());
  invalidate_lag_of(world, host);
  world.hooks().process_ended(world, host);
}

bool gets_answer(const Request& request) {
  const auto* produce = get_if<ProduceRequest>(&request);
  return produce == nullptr || produce->acks != Acks::none;
}

// Somebody gave this connection up while the process stood still. His machine resets it at the first answer: real
// brokers serve two or three of the requests that wait there before they hear of it.
void overtake_by_reset(World& world, Connection& on) {
  const auto given_up = std::find_if(on.unread.begin(), on.unread.end(), [&](std::uint32_t handle) {
    return world.network.envelopes().at(handle).kind == Envelope::Kind::fin;
  });
  if (given_up == on.unread.end()) return;
  std::uint64_t served = 2 + world.rng.choices(on.to_server.rng_stream).below(Choice::service_time, 2);
  if (on.muted) --served;  // one is being worked on
  RingBuffer<std::uint32_t> left;
  for (auto at = on.unread.begin(); at != given_up; ++at) {
    const bool answered = gets_answer(get<Request>(world.network.envelopes().at(*at).body));
    if (answered && served == 0)
      world.network.envelopes().take(*at);
    else
      left.push_back(*at);
    if (answered && served > 0) --served;
  }
  std::copy(given_up, on.unread.end(), std::back_inserter(left));
  on.unread = std::move(left);
}

void close_sockets(World& world, Host& host, Envelope::Kind kind) {
  for (const auto accepted = host.accepted; const ConnectionId id : accepted) close_server_end(world, id, kind);
  for (const auto channels = host.channels; const auto& [channel, id] : channels) close_client_end(world, id, kind);
}

}  // namespace

Duration draw_in_range(World& world, const Host& host, const DurationRange& range, Choice what) {
  const std::int64_t span = nanoseconds(range.high - range.low);
  if (span == 0) return range.low;
  Choices& choices = world.rng.choices(host.rng_stream);
  return range.low + Duration{static_cast<std::int64_t>(choices.below(what, static_cast<std::uint64_t>(span) + 1))};
}

void restore_power(World& world, Host& host) {
  host.powered = true;
  world.network.power(host.index, true);
}

void start_process(World& world, Host& host) {
  if (world.mirror && world.mirror->moved_hosts.contains(host.index)) return;  // it runs in the second cluster
  host.in_cluster = true;
  if (host.state != ProcessState::down) {
    host.start_waits = host.stop_begun;
    return;
  }
  restore_power(world, host);
  host.state = ProcessState::starting;
  world.touched |= domain::hosts;
  const HostSpec& spec = world.scenario().cluster.host;
  const bool server = is_server_role(host.role);
  const Duration start = server ? draw_in_range(world, host, spec.start, Choice::start_time) : Duration{};
  world.scheduler.schedule(world.now() + start, host.index, event_kind::started, host.generation);
}

void on_started(World& world, Host& host, std::uint32_t generation) {
  if (generation != host.generation || host.state != ProcessState::starting) return;
  if (host.metadata_disk_failed) return crash(world, host);
  host.program = make_program(world, host, false);
  host.state = ProcessState::running;
  world.touched |= domain::hosts;
  invalidate_lag_of(world, host);
  world.hooks().process_started(world, host);
  call_process(world, host, [](auto& program, Turn& turn) { program.on_start(turn); });
}

void crash(World& world, Host& host) {
  if (host.state == ProcessState::down) return;
  world.hooks().process_ending(world, host);
  drop_unsent_replication(world, host);
  const std::uint16_t died = host.generation;
  for (const ConnectionId id : std::exchange(host.accepted, {})) host.orphans.emplace_back(died, id);
  for (const auto& [channel, id] : std::exchange(host.channels, {})) {
    abort_partial_write(world.network.connection(id));
    host.orphans.emplace_back(died, id);
  }
  end_process(world, host);
  const Duration teardown = draw_in_range(world, host, world.scenario().cluster.host.teardown, Choice::service_time);
  world.scheduler.schedule(world.now() + teardown, host.index, event_kind::teardown, died);
}

// The machine resets the sockets of the process that died.
void on_teardown(World& world, Host& host, std::uint32_t generation) {
  std::vector<std::pair<std::uint16_t, ConnectionId>> later;
  for (const auto& [died, id] : std::exchange(host.orphans, {})) {
    if (died != generation) {
      later.emplace_back(died, id);
      continue;
    }
    // A broker's connection to itself has both ends here.
    if (world.network.connection(id).server == host.index) close_server_end(world, id, Envelope::Kind::reset);
    if (world.network.connection(id).client == host.index) close_client_end(world, id, Envelope::Kind::reset);
  }
  host.orphans = std::move(later);
}

void lose_power(World& world, Host& host) {
  if (!host.powered) return;
  const bool empties_buffers = !world.scenario().rules.simplified.delivers_after_power_loss;
  if (host.state != ProcessState::down) {
    world.hooks().process_ending(world, host);
    if (empties_buffers) drop_unsent_replication(world, host);
    end_process(world, host);
  }
  host.powered = false;
  world.network.power(host.index, false);
  if (empties_buffers) world.network.discard_unsent(host.index, world.now());
  // The machine's kernel forgets every connection without a word to anybody.
  const auto forget = [&](ConnectionId id) {
    Connection& on = world.network.connection(id);
    if (on.server == host.index) on.server_open = false;
    if (on.client == host.index) on.client_open = false;
    if (!on.client_open) abort_partial_write(on);
    if (!on.client_open) drop_parked(world, on);
  };
  for (const ConnectionId id : std::exchange(host.accepted, {})) forget(id);
  for (const auto& [channel, id] : std::exchange(host.channels, {})) forget(id);
  for (const auto& [died, id] : std::exchange(host.orphans, {})) forget(id);
  if (host.log_dir)
    for (const auto& [tp, end] : log_ends(host)) {
      const Offset kept = std::min(end, host.disk.durable_end(tp).offset);
      host.log_dir->lose_after(tp, kept);
      if (kept < end) world.invariants.data_lost(tp, host.index);
      host.disk.truncated(tp, point_at(host, tp, kept));
    }
  empty_page_cache(host);
  world.touched |= domain::logs;
}

void shut_down(World& world, Host& host) {
  if (host.state == ProcessState::starting) {
    crash(world, host);
    return;
  }
  if (host.state != ProcessState::running) return;
  host.stop_waits = host.frozen;
  if (!host.frozen) world.hooks().catch_up(world, host);
  host.stop_begun = true;
  world.touched |= domain::hosts;
  if (host.frozen) return;
  world.hooks().shutdown_begun(world, host);
  if (host.stop_waits) return;  // for the work that its application has in hand
  call_process(world, host, [](auto& program, Turn& turn) { program.on_shutdown(turn); });
}

void begin_exit(World& world, Host& host) {
  host.state = ProcessState::stopping;
  world.touched |= domain::hosts;
  const Duration stop = draw_in_range(world, host, world.scenario().cluster.host.stop, Choice::service_time);
  const Duration closing = host.broker() == nullptr ? Duration{} : host.broker()->closing_time();
  world.scheduler.schedule(world.now() + stop + closing, host.index, event_kind::stopped, host.generation);
}

void on_stopped(World& world, Host& host, std::uint32_t generation) {
  if (generation == host.generation && host.state == ProcessState::stopping) process_gone(world, host);
}

void process_gone(World& world, Host& host) {
  world.hooks().process_ending(world, host);
  close_sockets(world, host, Envelope::Kind::fin);
  const bool again = host.start_waits;
  end_process(world, host);
  // In ZooKeeper mode, the settle phase starts a broker only when its old session has ended.
  if (again && world.zookeeper && world.phase == Phase::settling && host.role == Role::broker)
    host.start_waits = true;
  else if (again)
    start_process(world, host);
}

void freeze(World& world, Host& host) {
  if (host.state != ProcessState::running && host.state != ProcessState::stopping) return;
  world.hooks().freezing(world, host);
  if (!host.frozen) host.frozen_at = world.now();
  host.frozen = true;
  world.touched |= domain::hosts;
}

void thaw(World& world, Host& host) {
  if (!host.frozen) return;
  host.frozen = false;
  world.touched |= domain::hosts;
  if (host.role == Role::broker) begin_overdue_work(world, host);
  world.hooks().thawed(world, host);
  // What fell due meanwhile happens now, in its order; then what lies in the sockets is read.
  // An application gets to run a moment after the thaw: what the timeline asks of it at this instant comes first.
  for (const Event& event : std::exchange(host.stash, {})) {
    const bool loop = host.role == Role::consumer && event.kind == event_kind::application;
    world.scheduler.schedule(world.now() + Duration{loop ? 1 : 0}, event.target, event.kind, event.payload);
  }
  for (TimerSlot& slot : host.timers)
    if (slot.event_at != kNever && slot.event_at < world.now()) slot.event_at = world.now();
  if (host.role == Role::broker) time_out_metadata_fetch(world, host);
  for (const std::uint32_t handle : std::exchange(host.socket, {}))
    hand_to_client(world, host, handle, world.network.envelopes().at(handle));
  for (const auto accepted = host.accepted; const ConnectionId id : accepted) {
    overtake_by_reset(world, world.network.connection(id));
    try_read(world, id);
  }
  if (host.stop_waits) shut_down(world, host);
}

void on_writeback(World& world, Host& host) {
  if (host.powered) write_back(world, host);
  world.scheduler.schedule(world.now() + Disk::kScan, host.index, event_kind::writeback, 0);
}

}  // namespace kafkasim::sim
