// Finds the state of the oldest request of a connection. A broker serves a connection's requests one at a time.
#include <algorithm>

#include "core/base/lookup.hpp"
#include "sim/record/recorder/waits/wait_reader.hpp"
#include "sim/run/world/quota_state.hpp"

namespace kafkasim::sim {
namespace {

// Returns a copy of a request's wait with another kind and limit.
Wait in_state(Wait wait, WaitKind kind, std::int64_t limit = 0) {
  wait.kind = kind;
  wait.limit = limit;
  return wait;
}

const ClientConfig* client_config(const Host& host) {
  if (const core::Producer* producer = host.producer()) return &producer->config().client;
  return host.consumer() == nullptr ? nullptr : &host.consumer()->config().client;
}

// The connection's state in a producer or consumer; null for other processes.
const core::NetworkClient::Connection* client_side(const Host& host, ChannelId channel) {
  const core::NetworkClient* network = host.producer() == nullptr ? nullptr : &host.producer()->network();
  if (const core::Consumer* consumer = host.consumer()) {
    network = &consumer->network(core::consumer::Link::data);
    if (!network->owns(channel)) network = &consumer->network(core::consumer::Link::coordinator);
  }
  if (network == nullptr) return nullptr;
  return find_value(network->connections(), network->node_of(channel));
}

Duration request_timeout_of(const Host& host, ChannelId channel) {
  if (const ClientConfig* config = client_config(host)) return config->request_timeout;
  return core::is_fetcher_channel(channel) ? host.broker()->replicas().config().replica_socket_timeout : Duration{};
}

Duration median_delay(const Distribution& latency, const Distribution& jitter) {
  return Duration{latency.quantile(1, 2) + jitter.quantile(1, 2)};
}

const std::vector<Degradation>& degradations_of(const Network& network, HostIndex from, HostIndex to) {
  static const std::vector<Degradation> kNone;
  const auto found = network.degradations().find({from, to});
  return found == network.degradations().end() ? kNone : found->second;
}

// The median time for one direction, without and with its faults. The base does not include jitter.
struct OneWay {
  Duration base{}, total{};
};

OneWay one_way(const Network& network, HostIndex from, HostIndex to) {
  const Duration base = network.topology().latency(from, to) + Duration{network.costs().latency.quantile(1, 2)};
  OneWay way{base, base};
  for (const Degradation& fault : degradations_of(network, from, to))
    way.total += median_delay(fault.quality.latency, fault.quality.jitter);
  return way;
}

}  // namespace

Wait WaitReader::request(HostIndex sender, NodeId node, ChannelId channel) const {
  return {.kind = WaitKind::request, .host = sender, .peer = broker_of(node).index, .channel = channel};
}

void WaitReader::add_lookup(HostIndex client, const core::NetworkClient& network, std::int32_t api) {
  using core::ConnectionState;
  // A client that knows the brokers no longer uses its connection to a bootstrap server.
  const bool bootstrapped =
      !network.connections().empty() && network.connections().begin()->first.value() < core::kBootstrapOffset;
  const auto is_abandoned = [&](NodeId node) {
    return bootstrapped && core::peer_of(node) != node && network.connected(node);
  };
  ConnectionState best = ConnectionState::disconnected;
  for (const auto& [node, connection] : network.connections()) {
    for (const core::InFlight& sent : connection.in_flight)
      if (sent.api == api) return add(request(client, node, network.channel(node)));
    if (!is_abandoned(node)) best = std::max(best, connection.state);
  }
  // With an open connection the client would ask there, so it is in a backoff.
  if (best == ConnectionState::connected) return;
  for (const auto& [node, connection] : network.connections())
    if (connection.state == best) add(request(client, node, network.channel(node)));
}

const WaitReader::Parked& WaitReader::parked_at(const Host& broker, ConnectionId id) {
  static const Parked kNothing;
  if (!std::ranges::contains(brokers_in_parked_, broker.index)) {
    brokers_in_parked_.push_back(broker.index);
    const core::ReplicaManager& replicas = broker.broker()->replicas();
    replicas.waiting_produces().each(
        [this](const core::ParkedProduce& produce) { parked_[produce.token.connection].produces.push_back(&produce); });
    replicas.waiting_fetches().each(
        [this](const core::ParkedFetch& fetch) { parked_[fetch.token.connection].fetch = &fetch; });
  }
  const auto found = parked_.find(id);
  return found == parked_.end() ? kNothing : found->second;
}

const core::ParkedFetch* WaitReader::parked_fetch(const Wait& request) {
  const auto& channels = host_at(request.host).channels;
  const auto channel = channels.find(request.channel);
  return channel == channels.end() ? nullptr : parked_at(host_at(request.peer), channel->second).fetch;
}

const std::vector<const Envelope*>& WaitReader::envelopes() {
  if (envelopes_.empty())
    world_->network.envelopes().each([&](const Envelope& envelope) { envelopes_.push_back(&envelope); });
  work_ += 1 + std::ssize(envelopes_) / 32;
  return envelopes_;
}

// A response belongs to an older request than any that the server has not answered.
const Envelope* WaitReader::oldest_envelope(ConnectionId id) {
  if (const std::vector<const Envelope*>& in_transit = envelopes(); oldest_envelopes_.empty())
    for (const Envelope* envelope : in_transit)
      if (const Envelope*& oldest = oldest_envelopes_[envelope->connection];
          oldest == nullptr ||
          std::pair{envelope->to_server, envelope->sequence} < std::pair{oldest->to_server, oldest->sequence})
        oldest = envelope;
  return value_or(oldest_envelopes_, id, nullptr);
}

std::optional<Wait> WaitReader::throttle(const Wait& request, Duration ago) const {
  if (!world_->quotas) return std::nullopt;
  const auto& channels = host_at(request.host).channels;
  const auto channel = channels.find(request.channel);
  if (channel == channels.end()) return std::nullopt;
  const Throttle* found = world_->quotas->throttle_on(channel->second, now_ - ago);
  if (found == nullptr) return std::nullopt;
  static constexpr WaitKind kKinds[] = {WaitKind::produce_quota, WaitKind::fetch_quota, WaitKind::request_quota};
  Wait wait = in_state(request, kKinds[static_cast<std::size_t>(found->type)], found->limit);
  wait.observed = static_cast<std::int64_t>(found->entry);
  return wait;
}

void WaitReader::expand_request(const Wait& wait) {
  const Host &sender = host_at(wait.host), &server = host_at(wait.peer);
  const auto channel = sender.channels.find(wait.channel);
  const Connection* connection =
      channel == sender.channels.end() ? nullptr : &world_->network.connection(channel->second);
  if (connection != nullptr && connection->established && !connection->server_open &&
      connection->server_generation != server.generation)
    return add(in_state(wait, WaitKind::dead_connection, request_timeout_of(sender, wait.channel).count()));
  if (!runs(server)) return static_cast<void>(blame_process(server));
  if (blame(network_partition_between(wait.host, wait.peer))) return;
  if (connection == nullptr) return expand_unconnected(wait);
  if (add(throttle(wait))) return;
  if (!connection->overtaken.empty()) {
    if (!blame(impairments_->on_link(wait.host, wait.peer, ImpairmentKind::messages_held, ImpairmentTracker::kInForce)))
      blame(impairments_->on_link(wait.peer, wait.host, ImpairmentKind::messages_held, ImpairmentTracker::kInForce));
    return;
  }
  const Envelope* oldest = oldest_envelope(channel->second);
  if (connection->muted && (oldest == nullptr || (oldest->to_server && oldest->began == kNever)))
    expand_parked(wait, channel->second);
  else if (oldest != nullptr)
    expand_envelope(wait, *connection, *oldest);
}

void WaitReader::expand_unconnected(const Wait& wait) {
  const core::Broker* broker = host_at(wait.peer).broker();
  if (broker != nullptr && !broker->accepts_clients()) return add(Wait{.kind = WaitKind::starting, .host = wait.peer});
  const auto* side = client_side(host_at(wait.host), wait.channel);
  if (side != nullptr && side->last_attempt != Instant::min() && now_ < side->last_attempt + side->backoff)
    add(in_state(wait, WaitKind::reconnect_backoff, client_config(host_at(wait.host))->reconnect_backoff_max.count()));
}

// The server has handled the request and holds the response back.
void WaitReader::expand_parked(const Wait& wait, ConnectionId id) {
  const Host &sender = host_at(wait.host), &server = host_at(wait.peer);
  if (server.broker() == nullptr) return;
  const auto& produces = parked_at(server, id).produces;
  for (const core::ParkedProduce* produce : produces)
    for (const core::ParkedProduce::Part& part : produce->partitions)
      if (!part.done) add(replication(server, part.partition));
  const auto* side = client_side(sender, wait.channel);
  if (!produces.empty() || side == nullptr || side->in_flight.empty()) return;
  const core::InFlight& oldest = side->in_flight.front();
  if (oldest.is<FetchRequest>() || oldest.is<JoinGroupRequest>()) return;
  if (sender.producer() != nullptr && !sender.producer()->transactions().enabled()) return;
  if (!oldest.is<ProduceRequest>() && add(replication(server, coordinator_of(wait.host).partition))) return;
  // The leader verifies the transaction with its coordinator.
  if (oldest.is<ProduceRequest>() || oldest.is<TxnOffsetCommitRequest>())
    add(Wait{.kind = WaitKind::coordinator, .host = wait.host, .partition = state_partition(wait.host)});
}

void WaitReader::expand_envelope(const Wait& wait, const Connection& connection, const Envelope& envelope) {
  const Lane& lane = envelope.to_server ? connection.to_server : connection.to_client;
  const Host& client = host_at(wait.host);
  if (connection.transport == Transport::tls && client.role != Role::broker && client.network_threads.front() > now_) {
    const bool unsent = envelope.to_server && !envelope.admitted &&
                        lane.last_arrival - one_way(world_->network, lane.from, lane.to).total > now_ &&
                        world_->network.link(lane.from).out.busy_until < client.network_threads.front();
    const bool unread = !envelope.to_server && envelope.admitted && connection.handled_until > now_;
    if (unsent || unread) return add(Wait{.kind = WaitKind::encrypting, .host = wait.host});
  }
  if (envelope.to_server && envelope.arrived != kNever) {
    if (envelope.began > now_) return add(in_state(wait, WaitKind::request_queue));
    add(slow_append(host_at(wait.peer), envelope, now_ - envelope.began));
  } else if (!envelope.to_server && envelope.admitted && connection.handled_until > now_) {
    add(slow_append(host_at(wait.host), envelope, connection.handled_until - now_));
  } else if (envelope.missing > 0) {
    add(in_state(wait, WaitKind::retransmission));
  } else if (!envelope.to_server && connection.readable_from > now_) {
    expand_unwritten_response(wait, envelope);
  } else {
    expand_transit(wait, lane, envelope);
  }
}

void WaitReader::expand_transit(const Wait& wait, const Lane& lane, const Envelope& envelope) {
  const Network& network = world_->network;
  const Duration latency = one_way(network, lane.from, lane.to).total;
  // The link that the data leaves last.
  Instant busy_until = (envelope.admitted ? network.link(lane.to).in : network.link(lane.from).out).busy_until;
  std::int64_t bits = network.costs().bandwidth_bits;
  for (const Degradation& fault : degradations_of(network, lane.from, lane.to)) {
    if (fault.queue == 0 || envelope.admitted || network.queue(fault.queue).busy_until <= busy_until) continue;
    busy_until = network.queue(fault.queue).busy_until;
    bits = fault.quality.bandwidth_bits;
  }
  const Instant departure = lane.last_arrival - latency;
  // A follower sends its next fetch when it has flushed the records of the last one.
  if (envelope.to_server && host_at(lane.from).role == Role::broker && departure > std::max(now_, busy_until))
    if (const std::optional<Wait> disk = busy_disk(host_at(lane.from)); disk && disk->limit != 0) return add(*disk);
  if (lane.from == lane.to) return;
  if (busy_until > now_ && (envelope.admitted || departure > now_))
    return add(in_state(wait, WaitKind::bandwidth, bits));
  add(in_state(wait, WaitKind::network, std::max(latency, one_way(network, lane.to, lane.from).total).count()));
}

// The segment was lost at most one retransmission timeout ago, which doubles with each attempt.
void WaitReader::expand_retransmission(const Wait& wait) {
  const Connection& connection = world_->network.connection(host_at(wait.host).channels.at(wait.channel));
  const Lane& lane = connection.to_client.lost.empty() ? connection.to_server : connection.to_client;
  const Duration first = connection.established ? Duration{200ms} : Duration{1s};
  const Instant since = now_ - std::min<Duration>(first * (1 << std::min<int>(lane.attempts, 10)), 120s);
  if (blame(impairments_->on_link(lane.from, lane.to, ImpairmentKind::partitioned, since))) return;
  if (blame(impairments_->find(wait.peer, ImpairmentKind::power_lost, since))) return;
  blame(impairments_->on_link(lane.from, lane.to, ImpairmentKind::lossy_link, since));
}

// The slowest fault is the reason if it adds at least as much as the link takes without faults.
void WaitReader::expand_network(const Wait& wait) {
  if (world_->network.degradations().empty()) return;
  ImpairmentId slowest;
  Duration longest = one_way(world_->network, wait.host, wait.peer).base;
  for (const auto& [from, to] : {std::pair{wait.host, wait.peer}, std::pair{wait.peer, wait.host}})
    for (const std::size_t id : impairments_->in_force(from, to, ImpairmentKind::slow_link)) {
      if (impairments_->at(id).value < longest) continue;
      slowest = id;
      longest = impairments_->at(id).value;
    }
  blame(slowest);
}

void WaitReader::expand_bandwidth(const Wait& wait) {
  for (const auto& [from, to] : {std::pair{wait.host, wait.peer}, std::pair{wait.peer, wait.host}})
    for (const Degradation& fault : degradations_of(world_->network, from, to)) {
      if (fault.queue == 0 || fault.quality.bandwidth_bits != wait.limit ||
          world_->network.queue(fault.queue).busy_until <= now_)
        continue;
      for (const std::size_t id : impairments_->in_force(from, to, ImpairmentKind::narrow_link))
        if (impairments_->at(id).entry == fault.fault) return static_cast<void>(blame(id));
    }
}

}  // namespace kafkasim::sim
