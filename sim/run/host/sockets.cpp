// What the sockets between a client and its broker hold, and when a client hears that all of a request is in them.
#include <algorithm>

#include "sim/run/host/runtime.hpp"
#include "sim/run/host/settings.hpp"
#include "sim/run/kernel/event_kind.hpp"

namespace kafkasim::sim {
namespace {

using Writing = RequestStream::Writing;

constexpr std::int64_t kSystemBuffer = 6 << 20;  // Linux: the most that tcp_rmem grows to by default

// Up to where the requests lie in the server's machine: what its process does not read fills its socket.
std::int64_t taken(const World& world, const Connection& on) {
  const RequestStream& stream = on.requests;
  const std::int32_t buffer = broker_setting(world, world.hosts[on.server], "socket.receive.buffer.bytes",
                                             &BrokerConfig::socket_receive_buffer);
  return std::min(stream.arrived, stream.read + (buffer < 0 ? kSystemBuffer : buffer));
}

}  // namespace

void wrote_request(World& world, ConnectionId id, Correlation correlation, std::int64_t bytes,
                   std::int64_t send_buffer) {
  Connection& on = world.network.connection(id);
  RequestStream& stream = on.requests;
  stream.sent += bytes;
  if (send_buffer == 0) return;
  INVARIANT(stream.writing == Writing::no, "a client writes one request after the other");
  stream.writing = Writing::partly;
  stream.last = correlation;
  stream.from = stream.sent - send_buffer;
  look_for_room(world, id, on);
}

void look_for_room(World& world, ConnectionId id, Connection& on) {
  if (on.requests.writing != Writing::partly || taken(world, on) < on.requests.from) return;
  on.requests.writing = Writing::wholly;
  world.scheduler.schedule(world.now(), on.client, event_kind::written, id);
}

void tear_writing(Connection& on) {
  if (on.requests.writing == Writing::partly) on.requests.torn = true;
}

void on_written(World& world, Host& host, ConnectionId id) {
  Connection& on = world.network.connection(id);
  on.requests.writing = Writing::no;
  if (!on.client_open || host.generation != on.client_generation || !host.up()) return;
  const ChannelId channel = on.channel;
  const Correlation correlation = on.requests.last;
  world.hooks().catch_up(world, host);
  if (!world.network.connection(id).client_open) return;  // closed while it caught up
  call_process(world, host, [&](auto& program, Turn& turn) {
    if constexpr (requires { program.on_written(channel, correlation, turn); })
      program.on_written(channel, correlation, turn);
  });
  world.hooks().after_step(world, host);
}

}  // namespace kafkasim::sim
