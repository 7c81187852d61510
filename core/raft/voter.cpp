// A voter's event loop, and its connections to the other voters.
#include "core/raft/voter.hpp"

#include <algorithm>
#include <utility>

#include "core/base/invariant.hpp"

namespace kafkasim::core {
namespace {

constexpr Duration kGracefulShutdownTimeout = 5s;  // KafkaRaftClientDriver

/// With a timeout or a backoff of 0, a voter would repeat a step forever at one instant.
Duration at_least_1ms(Duration value) { return std::max<Duration>(value, 1ms); }

LeaderAndEpoch leader_in(const Response& response) {
  if (const auto* vote = get_if<VoteResponse>(&response)) return vote->current_leader;
  if (const auto* begin = get_if<BeginQuorumEpochResponse>(&response)) return begin->current_leader;
  if (const auto* end = get_if<EndQuorumEpochResponse>(&response)) return end->current_leader;
  return get<MetadataFetchResponse>(response).current_leader;
}

}  // namespace

ClientConfig raft_network_config(const BrokerConfig& broker) {
  ClientConfig config;
  config.request_timeout = broker.quorum_request_timeout;
  config.reconnect_backoff = 50ms;
  config.reconnect_backoff_max = 500ms;
  config.connections_max_idle = 600s;  // connections.max.idle.ms of a broker
  return config;
}

Voter::Voter(NodeId id, const std::vector<NodeId>& voters, const BrokerConfig& config, Duration flush_time)
    : id_{id},
      first_voter_{voters.front()},
      settings_{at_least_1ms(config.quorum_election_timeout),
                config.quorum_election_backoff_max,
                at_least_1ms(config.quorum_fetch_timeout),
                at_least_1ms(config.quorum_request_timeout),
                at_least_1ms(config.quorum_retry_backoff),
                config.controller_append_linger,
                flush_time},
      rules_{config.rules},
      client_{kVoterChannels, raft_network_config(config), 1, NetworkClient::Greeting::none} {
  for (const NodeId voter : voters)
    if (voter != id) peers_.push_back({voter});
  INVARIANT(!peers_.empty() && peers_.size() + 1 == voters.size(), "a voter is one of several");
}

void Voter::form(const MetadataImage& initial) {
  restore({{kFirstQuorumEpoch, first_voter_, first_voter_}, SharedValue<MetadataImage>{initial}, {}}, initial.end);
  formed_ = true;
}

void Voter::restore(VoterDisk disk, std::int64_t committed_end) {
  election_ = disk.election;
  log_ = ReplicatedLog{std::move(disk.snapshot), std::move(disk.entries)};
  if (election_.epoch < kFirstQuorumEpoch) election_.epoch = kFirstQuorumEpoch;  // the disk was formatted again
  high_watermark_ = committed_end;
}

VoterDisk Voter::take_disk() && {
  VoterDisk disk{election_, log_.snapshot(), {}};
  disk.entries = std::move(log_).take_entries();
  return disk;
}

void Voter::on_start(Turn& turn) {
  INVARIANT(static_cast<bool>(log_.snapshot()), "a voter has a formatted disk");
  resume(turn);
  poll(turn);
}

bool Voter::on_request(RequestToken from, const Request& request, Turn& turn) {
  if (const auto* fetch = get_if<MetadataFetchRequest>(&request)) {
    on_fetch(from, *fetch, turn);
  } else if (const auto* vote = get_if<VoteRequest>(&request)) {
    held_replies_.push_back({from, on_vote(*vote, turn)});
  } else if (const auto* begin = get_if<BeginQuorumEpochRequest>(&request)) {
    const ErrorCode error = on_begin_epoch(begin->leader, turn);
    held_replies_.push_back({from, BeginQuorumEpochResponse{error, current_leader()}});
  } else if (const auto* end = get_if<EndQuorumEpochRequest>(&request)) {
    const ErrorCode error = on_end_epoch(*end, turn);
    held_replies_.push_back({from, EndQuorumEpochResponse{error, current_leader()}});
  } else {
    return false;
  }
  poll(turn);
  return true;
}

void Voter::on_connection_closed(std::uint32_t connection) {
  std::erase_if(held_replies_, [connection](const HeldReply& reply) { return reply.to.connection == connection; });
  std::erase_if(fetches_, [connection](const WaitingFetch& fetch) { return fetch.from.connection == connection; });
}

void Voter::on_connected(ChannelId channel, Turn& turn) {
  if (terminated_) return;
  client_.on_connected(channel, turn);
  poll(turn);
}

void Voter::on_disconnected(ChannelId channel, bool refused, Turn& turn) {
  if (terminated_) return;
  back_off(peer_with(client_.on_disconnected(channel, refused, turn).node), turn);
  poll(turn);
}

void Voter::on_response(ChannelId channel, Correlation correlation, Response&& response, Turn& turn) {
  if (terminated_) return;
  const std::optional<InFlight> request = client_.on_response(channel, correlation, turn);
  if (!request || request->tag != round_) return poll(turn);
  Peer& peer = peer_with(request->node);
  const LeaderAndEpoch leader = leader_in(response);
  learn(leader, turn);
  const bool same_role = request->tag == round_;
  if (error_of(response) != ErrorCode::NONE || leader.epoch != election_.epoch) {
    if (same_role) back_off(peer, turn);
  } else if (auto* fetched = get_if<MetadataFetchResponse>(&response)) {
    on_fetched(std::move(*fetched), turn);
  } else if (same_role) {
    if (const auto* vote = get_if<VoteResponse>(&response)) {
      count_vote(peer, *vote, turn);
    } else {
      peer.answer = Answer::accepted;
      back_off(peer, turn);
    }
  }
  poll(turn);
}

void Voter::on_timer(Turn& turn) {
  if (terminated_) return;
  for (const Disconnection& lost : client_.on_tick(turn)) back_off(peer_with(lost.node), turn);
  poll(turn);
}

void Voter::on_shutdown(Turn& turn) {
  if (shutdown_deadline_ != kNever) return;
  shutdown_deadline_ = turn.now + kGracefulShutdownTimeout;
  poll(turn);
}

/// Does all that is due, and sets the timer for the rest.
void Voter::poll(Turn& turn) {
  const bool stopping = shutdown_deadline_ != kNever;
  if (stopping && role_ == QuorumRole::leader) resign(QuorumReason::shutdown, turn);
  if (stopping && (turn.now >= shutdown_deadline_ || (election_.leader.known() && election_.leader != id_))) {
    terminated_ = true;
    turn.out.cancel(kVoterTimer);
    return turn.out.add(Terminate{});
  }
  while (!stopping && turn.now >= deadline_) on_deadline(turn);
  if (turn.now >= batch_due_) write_batch();
  Instant next = std::min({stopping ? shutdown_deadline_ : deadline_, batch_due_, answer_fetches(turn)});
  if (turn.now < disk_busy_until_) {
    next = std::min(next, disk_busy_until_);
  } else {
    for (HeldReply& reply : held_replies_) turn.out.reply(reply.to, std::move(reply.response));
    held_replies_.clear();
    next = std::min(next, send_requests(turn));
  }
  turn.out.timer(kVoterTimer, std::max(turn.now, std::min(next, client_.next_deadline())));
}

/// Returns the time at which a waiting request can be sent. Each peer has at most one request in flight.
Instant Voter::send_requests(Turn& turn) {
  Instant next = kNever;
  for (const Peer& peer : peers_) {
    if (!has_request_for(peer) || client_.in_flight(peer.id) > 0) continue;
    if (turn.now < peer.next_request)
      next = std::min(next, peer.next_request);
    else if (client_.ready(peer.id, turn))
      client_.send(peer.id, next_request(), settings_.request_timeout, round_, turn);
    else
      next = std::min(next, client_.may_connect_at(peer.id, turn.now));
  }
  return next;
}

bool Voter::has_request_for(const Peer& peer) const {
  switch (role_) {
    case QuorumRole::unattached:
      return peer.id == probed_ && shutdown_deadline_ == kNever;
    case QuorumRole::follower:
      return peer.id == election_.leader;
    case QuorumRole::leader:
      return rules_.quorum_leader_repeats_announcement || peer.answer == Answer::none;
    default:
      return peer.answer == Answer::none && !backing_off_;
  }
}

Request Voter::next_request() const {
  switch (role_) {
    case QuorumRole::prospective:
    case QuorumRole::candidate:
      return VoteRequest{id_, election_.epoch, log_.position(), role_ == QuorumRole::prospective};
    case QuorumRole::leader:
      return BeginQuorumEpochRequest{current_leader()};
    case QuorumRole::resigned:
      return EndQuorumEpochRequest{current_leader(), successors()};
    default:
      return fetch_request();
  }
}

/// Delays the next request to the peer. An unattached voter asks a random voter next.
void Voter::back_off(Peer& peer, Turn& turn) {
  const bool periodic = role_ == QuorumRole::leader && rules_.quorum_leader_repeats_announcement;
  peer.next_request = later(turn.now, periodic ? settings_.fetch_timeout / 2 : settings_.retry_backoff);
  if (role_ != QuorumRole::unattached || peer.id != probed_) return;
  Peer& next = peers_[static_cast<std::size_t>(turn.choices.below(Choice::least_loaded_node, peers_.size()))];
  next.next_request = peer.next_request;
  probed_ = next.id;
}

void Voter::write_disk(Instant now) { disk_busy_until_ = later(std::max(now, disk_busy_until_), settings_.flush_time); }

Voter::Peer& Voter::peer_with(NodeId id) {
  const auto found = std::ranges::find_if(peers_, [id](const Peer& peer) { return peer.id == id; });
  INVARIANT(found != peers_.end(), "the set of voters is fixed");
  return *found;
}

}  // namespace kafkasim::core
