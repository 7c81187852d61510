#include "sim/run/host/unsent_replication.hpp"

#include <string>

#include <fmt/format.h>

#include "core/base/choices.hpp"
#include "sim/run/kernel/random.hpp"
#include "sim/run/world/world.hpp"

namespace kafkasim::sim {
namespace {

bool replicates_records_at_risk(const World& world, const Connection& on, const Response& response) {
  const auto* fetched = get_if<FetchResponse>(&response);
  if (fetched == nullptr || world.hosts[on.client].role != Role::broker) return false;
  for (const auto& part : fetched->partitions)
    if (!part.records.empty() && world.single_copies.has_any(part.partition)) return true;
  return false;
}

void drop_delayed_replication(World& world, const Host& host) {
  if (world.now() != world.timeline.imminent_crash) return;
  for (const ConnectionId id : host.accepted)
    if (Connection& on = world.network.connection(id); on.readable_from == world.now()) on.to_client.abandoned = true;
}

}  // namespace

// The crash draws how long the process needed to send a response. An older response is in the kernel or on the network,
// and is still delivered. A follower has one request at a time, so `readable_from` is the time of its response.
void drop_unsent_replication(World& world, const Host& host) {
  const HostSpec& spec = world.scenario().cluster.host;
  if (spec.delays_before_crash) return drop_delayed_replication(world, host);
  if (host.role != Role::broker) return;
  Stream random = stream(world.scenario().seed, fmt::format("crash {} of {}", host.generation, host.name));
  const Duration delay = skewed(spec.replication_delay.low, spec.replication_delay.high, random.below(100));
  world.network.envelopes().each([&](const Envelope& envelope) {
    if (envelope.kind != Envelope::Kind::response || envelope.missing >= 0) return;  // it has been on the network
    Connection& on = world.network.connection(envelope.connection);
    if (on.server == host.index && on.readable_from + delay > world.now() &&
        replicates_records_at_risk(world, on, get<Response>(envelope.body)))
      on.to_client.abandoned = true;
  });
}

Instant delay_replication(World& world, ConnectionId id, const Response& response, Instant written) {
  Connection& on = world.network.connection(id);
  if (!replicates_records_at_risk(world, on, response)) return written;
  return on.readable_from = world.timeline.imminent_crash;
}

}  // namespace kafkasim::sim
