// A broker as observer of the metadata log: one long poll after another (R3.34, KIP-1166).
#pragma once

#include <vector>

#include "core/base/boxed.hpp"
#include "core/base/fields.hpp"
#include "core/base/special_members.hpp"
#include "core/broker/controller_channel.hpp"
#include "core/protocol/effects.hpp"

namespace kafkasim::core {

class QuorumObserver;  // quorum/quorum_observer.hpp

/// Fetches committed records from wherever the broker's image ends. What is done with them is the broker's business:
/// it replays them and then calls fetch_from again.
class MetadataObserver {
 public:
  MetadataObserver(BrokerId id, NodeId controller, const Rules& rules);
  SPECIAL_MEMBERS(MetadataObserver);

  /// Follows the leader of these voters instead of a single controller. Call it before start().
  void join_quorum(std::vector<NodeId> voters, LeaderAndEpoch known, const BrokerConfig& config);
  bool in_quorum() const { return static_cast<bool>(quorum_); }
  /// The leader as far as this observer knows. It can be out of date.
  LeaderAndEpoch leader() const;
  /// In a quorum: news of the leader from the controller of a combined node.
  void learn(LeaderAndEpoch news, Turn& turn);

  /// The first fetch waits at the controller for `max_wait` only: brokers that have run for long are out of step.
  void start(std::int64_t end, Duration max_wait, Turn& turn);
  /// Everything before `end` is replayed: ask for the rest.
  void fetch_from(std::int64_t end, Turn& turn);

  bool owns(ChannelId channel) const { return channel_.owns(channel); }
  void on_connected(ChannelId channel, Turn& turn);
  void on_disconnected(ChannelId channel, bool refused, Turn& turn);
  /// False: the response is not the leader's and has no records. The observer sends the fetch again.
  bool on_response(ChannelId channel, Correlation correlation, const MetadataFetchResponse& response, Turn& turn);
  void on_channel_timer(Turn& turn);

  friend bool operator==(const MetadataObserver&, const MetadataObserver&) = default;
  FIELDS(id_, channel_, end_, max_wait_, quorum_)

 private:
  void act(ControllerChannel::Signal signal, Turn& turn);

  BrokerId id_;
  ControllerChannel channel_;
  std::int64_t end_ = 0;
  Duration max_wait_{};
  Boxed<QuorumObserver> quorum_;  // with several controllers, it replaces `channel_`
};

}  // namespace kafkasim::core
