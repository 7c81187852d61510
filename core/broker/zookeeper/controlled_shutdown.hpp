// A broker's attempts to have its leaderships moved before it stops, in ZooKeeper mode (ZK-10).
#pragma once

#include <cstdint>

#include "core/network/network_client.hpp"
#include "core/protocol/config.hpp"

namespace kafkasim::core {

/// An attempt fails if the controller is not reached in time, returns an error, or cannot move every leadership.
/// The broker stops after controlled.shutdown.max.retries attempts in any case.
class ControlledShutdown {
 public:
  ControlledShutdown(const ControlledShutdownRequest& request, const BrokerConfig& config);

  /// Begins an attempt, or checks the timeouts of the current one. `controller` is the one that the broker knows.
  void on_timer(BrokerId controller, Turn& turn);
  bool owns(ChannelId channel) const { return client_.owns(channel); }
  void on_connected(ChannelId channel, Turn& turn);
  void on_disconnected(ChannelId channel, bool refused, Turn& turn);
  void on_response(ChannelId channel, Correlation correlation, const ControlledShutdownResponse& response, Turn& turn);

  bool finished() const { return finished_; }

  friend bool operator==(const ControlledShutdown&, const ControlledShutdown&) = default;
  FIELDS(request_, max_attempts_, backoff_, client_, controller_, attempts_, finished_)

 private:
  void end_attempt(bool succeeded, Turn& turn);

  ControlledShutdownRequest request_;
  std::int32_t max_attempts_ = 0;
  Duration backoff_{};
  NetworkClient client_;
  BrokerId controller_;  // of the attempt in progress
  std::int32_t attempts_ = 0;
  bool finished_ = false;
};

}  // namespace kafkasim::core
