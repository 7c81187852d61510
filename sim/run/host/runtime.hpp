// How a process is called and how what it wants is done: the only place where the system meets the world.
#pragma once

#include <optional>
#include <type_traits>
#include <utility>

#include "core/base/invariant.hpp"
#include "sim/run/host/zookeeper_server.hpp"
#include "sim/run/world/world.hpp"

namespace kafkasim::sim {

/// Parts of the world that a process of this role touches when it runs.
constexpr Domains domains_of(Role role) {
  switch (role) {
    case Role::broker:
      return domain::brokers | domain::logs;
    case Role::controller:
    case Role::zookeeper:
      return domain::metadata;
    case Role::producer:
      return domain::producers;
    case Role::consumer:
    case Role::restorer:
      return domain::consumers;
    case Role::registry:
      return domain::hosts;
    case Role::mirror:
      return domain::logs;
    case Role::admin:
      return domain::timeline;
    case Role::queue:
    case Role::sender:
    case Role::worker:
    case Role::outside:
      return domain::producers | domain::consumers;
  }
  return domain::all;
}

/// Performs what a process put into the outbox, in order, and leaves it empty.
void perform(World& world, Host& host, Outbox& outbox);

/// Around each step of a process that has a KRaft controller (voters.cpp). They track the committed metadata.
void before_voter_step(World& world, Host& host);
void after_voter_step(World& world, Host& host);

/// Calls `step(program, turn)` on the process of `host`, then performs its effects. The process must exist.
template <class Step>
void call_process(World& world, Host& host, Step&& step) {
  INVARIANT(host.up(), "only a running process is called");
  INVARIANT(!host.frozen, "a frozen process does nothing");
  std::optional<Outbox> own;  // of a call that an effect of another one brings about
  Outbox& outbox = world.outbox.effects().empty() ? world.outbox : own.emplace();
  Turn turn{
      .now = world.now(), .wall = host.wall(world.now()), .choices = world.rng.choices(host.rng_stream), .out = outbox};
  if (host.voter) before_voter_step(world, host);
  host.program.visit([&](auto& program) {
    using Process = std::decay_t<decltype(program)>;
    if constexpr (std::is_same_v<Process, core::Broker>) {
      const std::uint64_t before = program.coordinated();
      step(program, turn);
      if (program.coordinated() != before) world.touched |= domain::groups;
      world.applied_metadata.advance(program.image().end);
    } else if constexpr (std::is_same_v<Process, core::Consumer>) {
      const core::consumer::JoinStep before = program.join_step();
      step(program, turn);
      if (program.join_step() != before) world.history.joins(host.index, program.join_step(), world.now());
    } else if constexpr (!std::is_same_v<Process, NoValue>) {
      step(program, turn);
    } else if (host.role == Role::zookeeper) {
      ZooKeeperServer server{world, host};
      step(server, turn);
    }
  });
  if (host.voter) after_voter_step(world, host);
  world.touched |= domains_of(host.role);
  world.lag_cache.has_run(host.index);
  if (!outbox.effects().empty()) perform(world, host, outbox);
}

// --- events (see event_kind.hpp) ------------------------------------------------------------------------------------

void on_packet(World& world, std::uint32_t envelope);
void on_read(World& world, ConnectionId id);
void on_served(World& world, Host& host, std::uint32_t envelope);
void on_handled(World& world, Host& host, std::uint32_t envelope);
void on_written(World& world, Host& host, ConnectionId id);
void on_timer(World& world, Host& host, std::uint32_t payload);

// --- parts of these that the life cycle needs -----------------------------------------------------------------------

/// The server's end of a connection is gone; the peer learns it from a `kind` segment (fin or reset).
void close_server_end(World& world, ConnectionId id, Envelope::Kind kind);
/// The client's end is gone; likewise.
void close_client_end(World& world, ConnectionId id, Envelope::Kind kind);
/// A request of that many bytes was given to the socket. `send_buffer` known: its process wants to hear when it has
/// all.
void wrote_request(World& world, ConnectionId id, Correlation correlation, std::int64_t bytes,
                   std::int64_t send_buffer);
/// The buffers of a connection moved on: a client that waits for room may hear of it.
void check_write_complete(World& world, ConnectionId id, Connection& on);
/// What the socket has not taken yet is lost.
void abort_partial_write(Connection& on);
/// Responses that wait for an earlier one are gone with the client's end.
void drop_parked(World& world, Connection& on);
/// Reads the next request of a connection if nothing forbids it.
void try_read(World& world, ConnectionId id, Connection& on);
inline void try_read(World& world, ConnectionId id) {
  Connection& on = world.network.connection(id);
  if (!on.muted && !on.unread.empty()) try_read(world, id, on);
}
/// An envelope that reached a client process (connected, response, closed): handled now or after its cost.
void hand_to_client(World& world, Host& host, std::uint32_t handle, const Envelope& envelope);

}  // namespace kafkasim::sim
