#include "core/broker/zookeeper/controlled_shutdown.hpp"

#include "core/zookeeper/channels.hpp"

namespace kafkasim::core {

namespace {

ClientConfig shutdown_client_config() {
  ClientConfig config;
  config.reconnect_backoff = config.reconnect_backoff_max = Duration::zero();
  return config;
}

}  // namespace

ControlledShutdown::ControlledShutdown(const ControlledShutdownRequest& request, const BrokerConfig& config)
    : request_{request},
      max_attempts_{config.controlled_shutdown_max_retries},
      backoff_{config.controlled_shutdown_retry_backoff},
      client_{kControlledShutdownChannels, shutdown_client_config(), 1, NetworkClient::Greeting::none} {}

void ControlledShutdown::on_timer(BrokerId controller, Turn& turn) {
  if (controller_.known()) return end_attempt(false, turn);  // the timer is the only one of an attempt
  ++attempts_;
  controller_ = controller;
  client_.ready(controller_, turn);
  turn.out.timer(kControlledShutdownTimer, std::min(client_.next_deadline(), turn.now + kControllerSocketTimeout));
}

void ControlledShutdown::on_connected(ChannelId channel, Turn& turn) {
  client_.on_connected(channel, turn);
  client_.send(controller_, request_, kControllerSocketTimeout, 0, turn);
  turn.out.timer(kControlledShutdownTimer, turn.now + kControllerSocketTimeout);
}

void ControlledShutdown::on_disconnected(ChannelId channel, bool refused, Turn& turn) {
  client_.on_disconnected(channel, refused, turn);
  end_attempt(false, turn);
}

void ControlledShutdown::on_response(ChannelId channel, Correlation correlation,
                                     const ControlledShutdownResponse& response, Turn& turn) {
  client_.on_response(channel, correlation, turn);
  end_attempt(response.error == ErrorCode::NONE && response.remaining_partitions == 0, turn);
}

void ControlledShutdown::end_attempt(bool succeeded, Turn& turn) {
  client_.close(controller_, turn);
  controller_ = {};
  finished_ = succeeded || attempts_ >= max_attempts_;
  turn.out.timer(kControlledShutdownTimer, finished_ ? kNever : later(turn.now, backoff_));
  if (finished_ && !succeeded)
    turn.out.note(ZooKeeperEvent{
        .kind = ZooKeeperEvent::Kind::controlled_shutdown_failed, .broker = request_.broker_id, .count = attempts_});
}

}  // namespace kafkasim::core
