#include "sim/run/host/transport.hpp"

#include <algorithm>

#include "sim/run/host/settings.hpp"
#include "sim/run/host/voters.hpp"

namespace kafkasim::sim {
namespace {

SecurityProtocol protocol_for_transport(const World& world, const Host& client, const Connection& connection) {
  if (const core::Producer* producer = client.producer()) return producer->config().client.security_protocol;
  if (const core::Consumer* consumer = client.consumer()) return consumer->config().client.security_protocol;
  if (const core::ShareConsumer* consumer = client.share_consumer()) return consumer->config().client.security_protocol;
  const Host& server = world.hosts[connection.server];
  if (client.role != Role::broker || server.role != Role::broker || uses_controller_listener(server, connection))
    return SecurityProtocol::plaintext;
  const ClusterSpec& cluster = world.scenario().cluster;
  return client.differing.empty() && cluster.broker_configs.empty()
             ? cluster.config.inter_broker_protocol
             : broker_settings(world, client).inter_broker_protocol;
}

Duration charge_tls(Host& host, std::size_t thread, std::int64_t picoseconds, std::int64_t bytes) {
  const Duration cost = HostCosts::per_byte(picoseconds, bytes);
  host.load.add_network(thread, cost);
  host.load.encrypting += cost;
  return cost;
}

}  // namespace

Transport transport_of(const World& world, const Host& client, const Connection& connection) {
  if (uses_tls(protocol_for_transport(world, client, connection))) return Transport::tls;
  return world.scenario().cluster.host.zero_copy ? Transport::zero_copy : Transport::copy;
}

Duration decrypt_request(Host& server, std::size_t thread, std::int64_t bytes) {
  return charge_tls(server, thread, HostCosts::kDecrypt, bytes);
}

Duration write_response(Host& server, const Connection& connection, std::int64_t bytes, std::int64_t record_bytes) {
  if (connection.transport == Transport::tls)
    return charge_tls(server, connection.network_thread, HostCosts::kEncrypt, bytes);
  const Duration cost = HostCosts::per_byte(HostCosts::kReadAndWrite, record_bytes);
  server.load.add_network(connection.network_thread, cost);
  server.load.copying += cost;
  return cost;
}

Instant departure_of(const World& world, std::int64_t bytes, Instant begin, Instant end) {
  const std::int64_t per_second = world.network.costs().bandwidth_bits / 8;
  if (per_second == 0) return end;
  const std::int64_t picoseconds = 1'000'000'000'000 / per_second;
  return picoseconds >= HostCosts::kEncrypt ? begin : std::max(begin, end - HostCosts::per_byte(picoseconds, bytes));
}

Instant encrypt_request(const World& world, Host& client, std::int64_t bytes) {
  Instant& thread = client.network_threads.front();
  const Instant begin = std::max(world.now(), thread);
  thread = begin + charge_tls(client, 0, HostCosts::kEncrypt, bytes);
  return departure_of(world, bytes, begin, thread);
}

Duration decrypt_response(const World& world, Host& client, std::int64_t bytes) {
  Instant& thread = client.network_threads.front();
  thread = std::max(world.now(), thread + charge_tls(client, 0, HostCosts::kDecrypt, bytes));
  return thread - world.now();
}

}  // namespace kafkasim::sim
