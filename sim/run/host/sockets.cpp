// Socket buffers between a client and a broker. They decide when the client has finished writing a request.
#include <algorithm>

#include "sim/run/host/runtime.hpp"
#include "sim/run/host/settings.hpp"
#include "sim/run/kernel/event_kind.hpp"

namespace kafkasim::sim {
namespace {

using Writing = RequestStream::Writing;

constexpr std::int64_t kSystemBuffer = 6 << 20;  // Linux: the default maximum of tcp_rmem

// The number of request bytes that the server's host has accepted. Bytes that the broker has not read fill its socket.
std::int64_t accepted_bytes(const World& world, const Connection& connection) {
  const RequestStream& stream = connection.requests;
  const std::int32_t buffer = broker_setting(world, world.hosts[connection.server], "socket.receive.buffer.bytes",
                                             &BrokerConfig::socket_receive_buffer);
  return std::min(stream.arrived, stream.read + (buffer < 0 ? kSystemBuffer : buffer));
}

}  // namespace

void wrote_request(World& world, ConnectionId id, Correlation correlation, std::int64_t bytes,
                   std::int64_t send_buffer) {
  Connection& connection = world.network.connection(id);
  RequestStream& stream = connection.requests;
  stream.sent += bytes;
  if (send_buffer == 0) return;
  INVARIANT(stream.writing == Writing::no, "a client writes one request after the other");
  stream.writing = Writing::partly;
  stream.last = correlation;
  stream.from = stream.sent - send_buffer;
  check_write_complete(world, id, connection);
}

void check_write_complete(World& world, ConnectionId id, Connection& connection) {
  if (connection.requests.writing != Writing::partly || accepted_bytes(world, connection) < connection.requests.from)
    return;
  connection.requests.writing = Writing::wholly;
  world.scheduler.schedule(world.now(), connection.client, event_kind::written, id);
}

void abort_partial_write(Connection& connection) {
  if (connection.requests.writing == Writing::partly) connection.requests.torn = true;
}

void on_written(World& world, Host& host, ConnectionId id) {
  Connection& connection = world.network.connection(id);
  connection.requests.writing = Writing::no;
  if (!connection.client_open || host.generation != connection.client_generation || !host.up()) return;
  const ChannelId channel = connection.channel;
  const Correlation correlation = connection.requests.last;
  world.hooks().catch_up(world, host);
  if (!world.network.connection(id).client_open) return;  // the connection was closed during catch_up
  call_process(world, host, [&](auto& program, Turn& turn) {
    if constexpr (requires { program.on_written(channel, correlation, turn); })
      program.on_written(channel, correlation, turn);
  });
  world.hooks().after_step(world, host);
}

}  // namespace kafkasim::sim
