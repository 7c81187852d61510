#include "core/client/consumer/transport.hpp"

#include <algorithm>
#include <utility>

#include "core/base/invariant.hpp"

namespace kafkasim::core::consumer {
namespace {

// ConsumerUtils.CONSUMER_MAX_INFLIGHT_REQUESTS_PER_CONNECTION.
constexpr std::int32_t kMaxInFlight = 100;
constexpr std::int64_t kMetadataTag = 0;
// Asynchronous commits pile up by the thousand while the coordinator is slow. They wait for one connection and expire
// in their order, so a scan stops after this many. Requests of the data link are placed before such a backlog.
constexpr std::int32_t kScannedBacklog = 64;

auto ends(ChannelId channel) {
  return [channel](const Transport::Arrival& arrival) {
    using Kind = Transport::Arrival::Kind;
    return arrival.channel == channel && (arrival.kind == Kind::disconnected || arrival.kind == Kind::refused);
  };
}

}  // namespace

Transport::Transport(const ClientConfig& config)
    : data_{0, config, kMaxInFlight}, coordinator_{NetworkClient::kChannelSpan, config, kMaxInFlight} {}

void Transport::send(Link link, NodeId node, Request request, Duration timeout, RequestContext context, Turn& turn) {
  PendingRequest& pending = begin_request(link, node, timeout, turn);
  pending.request = std::move(request);
  pending.context = std::move(context);
}

PendingRequest& Transport::begin_request(Link link, NodeId node, Duration timeout, const Turn& turn) {
  const auto waits_for_coordinator = [](const Outcome& one) {
    return !one.request.written && one.request.link == Link::coordinator;
  };
  Outcome& fresh = *pending_.emplace(link == Link::data && unwritten_ >= kScannedBacklog
                                         ? std::find_if(pending_.begin(), pending_.end(), waits_for_coordinator)
                                         : pending_.end());
  ++unwritten_;
  fresh.tag = next_tag_++;
  fresh.request.link = link;
  fresh.request.node = node;
  fresh.request.timeout = timeout;
  fresh.request.created = turn.now;
  return fresh.request;
}

void Transport::try_connect(Link link, NodeId node, Turn& turn) { client(link).ready(node, turn); }

bool Transport::unavailable(Link link, NodeId node, Instant now) const {
  const Instant at = client(link).may_connect_at(node, now);
  return at != kNever && at > now;
}

std::optional<NodeId> Transport::least_loaded(const std::vector<NodeId>& nodes, Turn& turn) const {
  return data_.least_loaded(nodes, turn);
}

Outcome& Transport::finish(std::int64_t tag) {
  auto its = pending_.begin();
  while (its != pending_.end() && its->tag != tag) ++its;
  INVARIANT(its != pending_.end(), "every request has one outcome");
  if (!its->request.written) --unwritten_;
  outcomes_.splice(outcomes_.end(), pending_, its);
  return *its;
}

/// A request that expired in flight looks like any other lost connection to the Java consumer (DisconnectException).
void Transport::lose(const Disconnection& lost, ClientMetadata* metadata, Turn& turn) {
  if (metadata != nullptr) metadata->on_disconnected(lost, turn);
  for (const InFlight& request : lost.aborted)
    if (request.tag != kMetadataTag) finish(request.tag).result = ErrorCode::NETWORK_EXCEPTION;
}

ChannelId Transport::channel_of(Link link, NodeId node) {
  return node.value() + (link == Link::data ? 0 : NetworkClient::kChannelSpan);
}

void Transport::disconnect(Link link, NodeId node, ClientMetadata& metadata, Turn& turn) {
  INVARIANT(inbox_.empty(), "who closes a connection has just pumped: its end does not lie unread");
  if (const std::optional<Disconnection> closed = client(link).close(node, turn))
    lose(*closed, link == Link::data ? &metadata : nullptr, turn);
  fail_unsendable(turn);
}

/// A connection whose end lies unread in the inbox takes no more: the request fails when the end is read, as one that
/// was written to a socket that the peer had closed.
void Transport::write_queued(Turn& turn) {
  std::int32_t backlog = 0;
  for (Outcome& pending : pending_) {
    PendingRequest& request = pending.request;
    if (request.written) continue;
    if (!inbox_.empty() && std::any_of(inbox_.begin(), inbox_.end(), ends(channel_of(request.link, request.node))))
      continue;
    NetworkClient& by = client(request.link);
    if (!by.ready(request.node, turn)) {
      if (request.link == Link::coordinator && ++backlog > kScannedBacklog) break;
      continue;
    }
    request.written = true;
    --unwritten_;
    if (const auto* const fetch = get_if<FetchRequest>(&request.request))
      by.send(request.node, FetchRequest{*fetch}, request.timeout, pending.tag, turn);
    else
      by.send(request.node, request.request, request.timeout, pending.tag, turn);
  }
}

/// ConsumerNetworkClient.checkDisconnects and failExpiredRequests.
void Transport::fail_unsendable(Turn& turn) {
  std::vector<std::pair<std::int64_t, ErrorCode>> failed;
  std::int32_t backlog = 0;
  for (const auto& [tag, request, result] : pending_) {
    if (request.written) continue;
    if (client(request.link).state(request.node) == ConnectionState::disconnected)
      failed.emplace_back(tag, ErrorCode::NETWORK_EXCEPTION);
    else if (turn.now >= later(request.created, request.timeout))
      failed.emplace_back(tag, ErrorCode::REQUEST_TIMED_OUT);
    else if (request.link == Link::coordinator && ++backlog > kScannedBacklog)
      break;
  }
  for (const auto& [tag, error] : failed) finish(tag).result = error;
}

void Transport::take(Arrival&& arrival, ClientMetadata& metadata, Turn& turn) {
  NetworkClient& from = client(link_of(arrival.channel));
  if (arrival.kind == Arrival::Kind::connected) return from.on_connected(arrival.channel, turn);
  if (arrival.kind != Arrival::Kind::response) {
    const bool refused = arrival.kind == Arrival::Kind::refused;
    return lose(from.on_disconnected(arrival.channel, refused, turn), &metadata, turn);
  }
  if (const auto* versions = get_if<ApiVersionsResponse>(&arrival.response);
      versions != nullptr && versions->authentication_error != ErrorCode::NONE)
    return metadata.report(versions->authentication_error);  // the end of the connection follows
  const std::optional<InFlight> answered = from.on_response(arrival.channel, arrival.correlation, turn);
  if (!answered) return;
  if (answered->tag == kMetadataTag) return metadata.on_response(get<MetadataResponse>(arrival.response), turn);
  finish(answered->tag).result.emplace<Response>(std::move(arrival.response));
}

/// One look at the sockets brings one message from each (Selector.poll). A connection that ended before anybody saw it
/// stand was never there (SocketChannel.finishConnect).
void Transport::read(ClientMetadata& metadata, Turn& turn) {
  SmallVector<ChannelId, 8> seen;
  for (std::size_t at = 0; at < inbox_.size();) {
    Arrival& arrival = inbox_[at];
    const auto behind = inbox_.begin() + static_cast<std::ptrdiff_t>(at);
    if (arrival.kind != Arrival::Kind::connected || std::none_of(behind, inbox_.end(), ends(arrival.channel))) {
      if (std::find(seen.begin(), seen.end(), arrival.channel) != seen.end()) {
        ++at;
        continue;
      }
      seen.push_back(arrival.channel);
      take(std::move(arrival), metadata, turn);
    }
    inbox_.erase(at);
  }
}

/// True: some connection was too old.
bool Transport::expire(NetworkClient& client, Link link, ClientMetadata& metadata, Turn& turn) {
  const std::vector<Disconnection> expired = client.on_tick(turn);
  for (const Disconnection& lost : expired) {
    inbox_.erase_if([gone = channel_of(link, lost.node)](const Arrival& arrival) { return arrival.channel == gone; });
    lose(lost, &metadata, turn);
  }
  return !expired.empty();
}

/// Each look is followed by one at the time: what is too old behind the message just read goes with its connection.
bool Transport::pump(ClientMetadata& metadata, Turn& turn) {
  transmit(turn);
  bool happened = !inbox_.empty();
  do {
    if (!inbox_.empty()) read(metadata, turn);
    if (turn.now >= data_.rests_until()) happened |= expire(data_, Link::data, metadata, turn);
    if (turn.now >= coordinator_.rests_until()) happened |= expire(coordinator_, Link::coordinator, metadata, turn);
  } while (!inbox_.empty());
  for (const Disconnection& lost : metadata.start_over(data_, turn)) lose(lost, &metadata, turn);
  metadata.maybe_update(data_, kMetadataTag, turn);
  transmit(turn);
  if (unwritten_ > 0) fail_unsendable(turn);
  return happened || !outcomes_.empty();
}

bool Transport::coordinator_pending() const {
  return std::any_of(pending_.begin(), pending_.end(),
                     [](const auto& entry) { return entry.request.link == Link::coordinator; });
}

Instant Transport::next_deadline(const ClientMetadata& metadata, Instant now, Instant horizon) const {
  Instant next = horizon;
  const auto consider = [&](Instant at) {
    if (at > now) next = std::min(next, at);
  };
  consider(data_.next_deadline(horizon));
  consider(coordinator_.next_deadline(horizon));
  consider(metadata.next_deadline(data_, now));
  std::int32_t backlog = 0;
  for (auto at = pending_.begin(); unwritten_ > 0 && backlog <= kScannedBacklog && at != pending_.end(); ++at) {
    if (at->request.written) continue;
    consider(later(at->request.created, at->request.timeout));
    if (at->request.link == Link::coordinator) ++backlog;
  }
  return next;
}

void Transport::add_unread(std::vector<PayloadId>& all) const {
  const auto add = [&](const Response& response) {
    const auto* fetched = get_if<FetchResponse>(&response);
    if (fetched == nullptr) return;
    for (const FetchResponse::Partition& part : fetched->partitions)
      for (const Batch& batch : part.records) all.push_back(batch.payload);
  };
  for (const Arrival& arrival : inbox_) add(arrival.response);
  for (const Outcome& outcome : outcomes_)
    if (const auto* response = get_if<Response>(&outcome.result)) add(*response);
}

}  // namespace kafkasim::core::consumer
