#include "sim/run/host/access_control.hpp"

#include <algorithm>
#include <utility>

#include "sim/run/host/outside_clients.hpp"
#include "sim/run/host/settings.hpp"
#include "sim/run/host/voters.hpp"
#include "sim/run/world/security.hpp"
#include "sim/scenario/model/security_verbs.hpp"

namespace kafkasim::sim {
namespace {

constexpr Duration kAccessFailureGap = 10s;  // a longer pause starts a new series

const ClientConfig* client_config_of(const Host& host) {
  if (const core::Producer* producer = host.producer()) return &producer->config().client;
  if (const core::Consumer* consumer = host.consumer()) return &consumer->config().client;
  if (const core::ShareConsumer* consumer = host.share_consumer()) return &consumer->config().client;
  return nullptr;
}

// The operator's tool is not authenticated.
SecurityProtocol connection_protocol(const World& world, const Host& client) {
  if (client.role == Role::broker) return broker_settings(world, client).inter_broker_protocol;
  const ClientConfig* config = client_config_of(client);
  return config == nullptr ? SecurityProtocol::plaintext : config->security_protocol;
}

// The clients of one process share their credential and their certificate.
bool same_identity(const World& world, const Host& a, const Host& b) {
  const auto runs_in = [&](const Host& inner, const Host& outer) {
    return inner.role == Role::producer &&
           world.scenario().producers[View{world}.producer_driver(inner.index)->spec].member == outer.name;
  };
  return a.index == b.index || runs_in(a, b) || runs_in(b, a);
}

// Looks for an invalid certificate or credential that the connection presents.
std::optional<AccessFailure> find_expired(const World& world, const Connection& on, bool certificate) {
  const Host& client = world.hosts[on.client];
  const SecurityProtocol protocol = connection_protocol(world, client);
  if (!(certificate ? uses_tls(protocol) : uses_sasl(protocol))) return std::nullopt;
  // With SASL_SSL, a broker that connects to another one identifies itself by its credential.
  const bool presents = client.role != Role::broker || protocol == SecurityProtocol::ssl;
  for (std::size_t i = 0; i < world.timeline.entries.size(); ++i) {
    const auto* expiry = world.scenario().timeline[i].get_if<verbs::Expire>();
    if (expiry == nullptr || expiry->certificate != certificate) continue;
    for (const FaultOn& fault : world.timeline.entries[i].in_force)
      if (fault.host == on.server || (presents && same_identity(world, world.hosts[fault.host], client)))
        return AccessFailure{
            .client = on.client,
            .server = on.server,
            .entry = i,
            .error = certificate ? ErrorCode::SSL_AUTHENTICATION_FAILED : ErrorCode::SASL_AUTHENTICATION_FAILED,
            .owner = fault.host,
            .since = fault.since};
  }
  return std::nullopt;
}

void record_access_failure(World& world, AccessFailure failure) {
  std::vector<AccessFailure>& failures = world.security->failures;
  const auto series = std::find_if(failures.rbegin(), failures.rend(), [&](const AccessFailure& earlier) {
    return earlier.client == failure.client && earlier.server == failure.server && earlier.entry == failure.entry &&
           earlier.denial == failure.denial && earlier.since == failure.since &&
           earlier.before_producer_id == failure.before_producer_id;
  });
  if (series != failures.rend() && world.now() - series->last < kAccessFailureGap) {
    series->last = world.now();
    return;
  }
  failure.first = failure.last = world.now();
  failure.event = world.scheduler.executing();
  failures.push_back(failure);
}

// KIP-368: a client authenticates again with its first request after 85 to 95 % of the session's lifetime.
Instant next_reauthentication(World& world, const Connection& on) {
  const Host& client = world.hosts[on.client];
  if (client.role == Role::broker || !uses_sasl(connection_protocol(world, client))) return kNever;
  const Duration lifetime = broker_settings(world, world.hosts[on.server]).connections_max_reauth;
  if (lifetime <= Duration{}) return kNever;
  const std::uint64_t jitter = world.rng.choices(on.to_server.rng_stream).below(Choice::backoff_jitter, 101);
  return later(world.now(), lifetime / 1000 * (850 + static_cast<std::int64_t>(jitter)));
}

// librdkafka only logs the error and connects again, so it just sees the end of the connection.
void reject_connection(World& world, AccessFailure failure, RequestToken token, Turn& turn) {
  const Host& client = world.hosts[failure.client];
  const ClientConfig* config = client_config_of(client);
  if (config != nullptr && !config->is_librdkafka()) {
    const core::Producer* producer = client.producer();
    failure.before_producer_id = producer != nullptr && producer->config().enable_idempotence &&
                                 !producer->transactions().enabled() && !producer->producer_id().known();
    ApiVersionsResponse response;
    response.authentication_error = failure.error;
    turn.out.reply(token, response);
  }
  record_access_failure(world, failure);
  turn.out.drop(token);
}

}  // namespace

bool authenticate(World& world, ConnectionId id) {
  Connection& on = world.network.connection(id);
  const Host& server = world.hosts[on.server];
  if (server.role != Role::broker || uses_controller_listener(server, on)) return true;
  std::erase_if(world.security->sessions,
                [&](const auto& session) { return !world.network.connection(session.first).server_open; });
  std::optional<AccessFailure> failure = find_expired(world, on, true);
  if (!failure) failure = find_expired(world, on, false);
  if (failure && world.hosts[on.client].role == Role::broker) {
    record_access_failure(world, *failure);
    return false;
  }
  // A client rejects the broker's certificate itself, without the broker's delay.
  if (failure && failure->owner != on.server)
    on.readable_from = later(world.now(), broker_settings(world, server).failed_authentication_delay);
  world.security->sessions[id] = {failure, failure ? kNever : next_reauthentication(world, on)};
  return true;
}

bool admit_request(World& world, RequestToken token, Request& request, Turn& turn) {
  const Connection& on = world.network.connection(token.connection);
  const Host &client = world.hosts[on.client], &server = world.hosts[on.server];
  const std::string& principal =
      client.role == Role::outside ? world.outside->identity(on.channel).user : client.principal;
  if (principal.empty() || server.broker() == nullptr) return true;
  SecuritySession& session = world.security->sessions[token.connection];
  if (!session.failure && world.now() >= session.reauthenticate_at) {
    session.failure = find_expired(world, on, false);
    if (session.failure) session.failure->reauthentication = true;
    session.reauthenticate_at = next_reauthentication(world, on);
  }
  if (session.failure) {
    reject_connection(world, *session.failure, token, turn);
    return false;
  }
  const core::Authorizer& authorizer = world.security->authorizer;
  if (authorizer.empty()) return true;
  const auto* produce = get_if<ProduceRequest>(&request);
  const bool without_response = produce != nullptr && produce->acks == Acks::none;
  const bool creates_topics =
      holds_alternative<MetadataRequest>(request) && broker_settings(world, server).auto_create_topics_enable;
  core::Authorization result =
      authorizer.authorize(principal, request, server.broker()->image(), *world.plan->names, creates_topics);
  for (const core::AclDenial& denial : result.denials)
    record_access_failure(world, {.client = on.client,
                                  .server = on.server,
                                  .entry = denial.acl,
                                  .error = denial.resource.error(),
                                  .denial = denial,
                                  .since = denial.since,
                                  .without_response = without_response});
  session.denied = std::move(result.removed);
  if (result.rejection) turn.out.reply(token, std::move(*result.rejection));
  return !result.rejection;
}

bool report_denied_topics(World& world, ConnectionId id, Response* response) {
  const auto session = world.security->sessions.find(id);
  if (session == world.security->sessions.end() || session->second.denied.empty()) return false;
  if (response != nullptr) core::add_denied(*response, session->second.denied);
  session->second.denied.clear();
  return true;
}

}  // namespace kafkasim::sim
