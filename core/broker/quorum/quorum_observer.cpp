#include "core/broker/quorum/quorum_observer.hpp"

#include <algorithm>
#include <utility>

#include "core/base/invariant.hpp"
#include "core/raft/voter.hpp"

namespace kafkasim::core {

namespace {

constexpr TimerKey kObserverTimer{TimerKind::controller_channel, static_cast<std::int32_t>(ControllerLink::metadata)};

}  // namespace

QuorumObserver::QuorumObserver(BrokerId id, std::vector<NodeId> voters, LeaderAndEpoch known,
                               const BrokerConfig& config)
    : id_{id},
      voters_{std::move(voters)},
      request_timeout_{std::max<Duration>(config.quorum_request_timeout, 1ms)},
      retry_backoff_{std::max<Duration>(config.quorum_retry_backoff, 1ms)},
      client_{channel_base(ControllerLink::metadata), raft_network_config(config), 1, NetworkClient::Greeting::none},
      known_{known} {}

void QuorumObserver::fetch(std::int64_t end, Duration max_wait, Turn& turn) {
  INVARIANT(!wanted_, "an observer has one fetch at a time");
  wanted_ = true;
  end_ = end;
  max_wait_ = max_wait;
  pursue(turn);
}

void QuorumObserver::learn(LeaderAndEpoch news, Turn& turn) {
  if (!adopt(news)) return;
  if (target_.known()) client_.close(std::exchange(target_, {}), turn);
  not_before_ = turn.now;
  pursue(turn);
}

void QuorumObserver::on_connected(ChannelId channel, Turn& turn) {
  client_.on_connected(channel, turn);
  pursue(turn);
}

void QuorumObserver::on_disconnected(ChannelId channel, bool refused, Turn& turn) {
  if (client_.on_disconnected(channel, refused, turn).node == target_) fail(turn);
  pursue(turn);
}

bool QuorumObserver::on_response(ChannelId channel, Correlation correlation, const MetadataFetchResponse& response,
                                 Turn& turn) {
  client_.on_response(channel, correlation, turn);
  target_ = {};
  leader_failed_ = false;
  const bool is_news = adopt(response.current_leader);
  wanted_ = response.error != ErrorCode::NONE;
  // Kafka repeats a rejected fetch at once. The backoff limits the number of events while there is no leader.
  if (wanted_ && !is_news) not_before_ = later(turn.now, retry_backoff_);
  pursue(turn);
  return response.error == ErrorCode::NONE;
}

void QuorumObserver::on_timer(Turn& turn) {
  for (const Disconnection& lost : client_.on_tick(turn))
    if (lost.node == target_) fail(turn);
  if (target_.known() && turn.now >= deadline_) {
    client_.close(target_, turn);
    fail(turn);
  }
  pursue(turn);
}

bool QuorumObserver::adopt(LeaderAndEpoch news) {
  const bool names_leader = news.epoch == known_.epoch && news.leader.known() && !known_.leader.known();
  if (news.epoch <= known_.epoch && !names_leader) return false;
  known_ = news;
  leader_failed_ = false;
  return true;
}

void QuorumObserver::fail(Turn& turn) {
  leader_failed_ = std::exchange(target_, {}) == known_.leader;
  if (!leader_failed_) not_before_ = later(turn.now, retry_backoff_);
}

// Unknown if all candidates are in their reconnect backoff.
NodeId QuorumObserver::select_voter(Turn& turn) const {
  const auto is_usable = [&](NodeId voter) {
    if (leader_failed_ && voter == known_.leader) return false;
    return client_.state(voter) != ConnectionState::disconnected || client_.may_connect_at(voter, turn.now) <= turn.now;
  };
  if (known_.leader.known() && is_usable(known_.leader)) return known_.leader;
  const std::size_t first = turn.choices.below(Choice::least_loaded_node, voters_.size());
  for (std::size_t i = 0; i < voters_.size(); ++i)
    if (const NodeId voter = voters_[(first + i) % voters_.size()]; is_usable(voter)) return voter;
  return {};
}

void QuorumObserver::pursue(Turn& turn) {
  if (wanted_ && !target_.known() && turn.now >= not_before_) {
    target_ = select_voter(turn);
    deadline_ = later(turn.now, request_timeout_);
    if (!target_.known()) {
      leader_failed_ = false;
      not_before_ = later(turn.now, retry_backoff_);
    }
  }
  if (target_.known() && client_.in_flight(target_) == 0 && client_.ready(target_, turn))
    client_.send(target_, MetadataFetchRequest{id_, end_, max_wait_, known_.epoch}, request_timeout_, 0, turn);
  const Instant own = !wanted_ ? kNever : target_.known() ? deadline_ : not_before_;
  turn.out.timer(kObserverTimer, std::min(own, client_.next_deadline()));
}

}  // namespace kafkasim::core
