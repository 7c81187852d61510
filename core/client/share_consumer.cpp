#include "core/client/share_consumer.hpp"

#include <utility>

#include "core/client/share/client.hpp"

namespace kafkasim::core {

ShareConsumer::ShareConsumer(NodeId self, std::string client_id, GroupId group, const ConsumerConfig& config,
                             std::vector<TopicId> topics, std::vector<NodeId> bootstrap)
    : self_{self} {
  client_.emplace(std::move(client_id), group, config, std::move(bootstrap)).subscribe(std::move(topics));
}

DEFINE_SPECIAL_MEMBERS(ShareConsumer)

void ShareConsumer::on_start(Turn& turn) { client_->start(turn); }

void ShareConsumer::on_connected(ChannelId channel, Turn& turn) {
  client_->transport().on_connected(channel);
  client_->run(turn);
}

void ShareConsumer::on_disconnected(ChannelId channel, bool refused, Turn& turn) {
  client_->transport().on_disconnected(channel, refused);
  client_->run(turn);
}

void ShareConsumer::on_response(ChannelId channel, Correlation correlation, Response&& response, Turn& turn) {
  client_->transport().on_response(channel, correlation, std::move(response));
  client_->run(turn);
}

void ShareConsumer::on_written(ChannelId channel, Correlation correlation, Turn& turn) {
  client_->transport().on_written(channel, correlation);
  client_->run(turn);
}

void ShareConsumer::on_throttle(ChannelId channel, Duration time, Turn& turn) {
  client_->transport().on_throttle(channel, time, turn);
  if (time == Duration{}) client_->run(turn);
}

void ShareConsumer::on_timer(TimerKey /*key*/, Turn& turn) { client_->on_timer(turn); }

void ShareConsumer::poll(Duration timeout, Turn& turn) { client_->poll(timeout, turn); }

bool ShareConsumer::acknowledge(TopicPartition partition, Offset first, std::int32_t count, AcknowledgeType type) {
  return client_->acknowledge(partition, first, count, type);
}

void ShareConsumer::commit_sync(std::int32_t call, Turn& turn) { client_->commit_sync(call, turn); }
void ShareConsumer::commit_async(Turn& turn) { client_->commit_async(turn); }

void ShareConsumer::subscribe(std::vector<TopicId> topics, Turn& turn) {
  client_->subscribe(std::move(topics));
  client_->run(turn);
}

void ShareConsumer::unsubscribe(Turn& turn) { client_->unsubscribe(turn); }
void ShareConsumer::close(Turn& turn) { client_->close(turn); }

const ConsumerConfig& ShareConsumer::config() const { return client_->config(); }
bool ShareConsumer::closed() const { return client_->closed(); }
bool ShareConsumer::subscribed() const { return !client_->member().subscription().empty(); }
const std::vector<TopicPartition>& ShareConsumer::assignment() const { return client_->member().assignment(); }
std::int32_t ShareConsumer::member_epoch() const { return client_->member().epoch(); }
const ClientMetadata& ShareConsumer::metadata() const { return client_->metadata(); }
std::vector<PolledRecords> ShareConsumer::unacknowledged() const { return client_->records().unacknowledged(); }
std::vector<PayloadId> ShareConsumer::fetched() const { return client_->records().payloads(); }
bool ShareConsumer::idle() const { return client_->idle(); }

bool ShareConsumer::equals(const ShareConsumer& other) const {
  return self_ == other.self_ && client_ == other.client_;
}

}  // namespace kafkasim::core
