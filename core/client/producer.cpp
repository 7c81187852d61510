#include "core/client/producer.hpp"

#include <utility>
#include <vector>

#include "core/base/invariant.hpp"
#include "core/client/librdkafka_producer/librdkafka_producer.hpp"

namespace kafkasim::core {

Producer::Producer(NodeId self, const ProducerConfig& config, std::vector<NodeId> bootstrap)
    : self_{self},
      config_{config},
      network_{0, config.client, config.max_in_flight},
      metadata_{config.client, bootstrap},
      accumulator_{config} {
  INVARIANT(self.known(), "a producer has a node id");
  if (config.client.is_librdkafka()) librdkafka_.emplace(self, config, std::move(bootstrap));
  if (!config.transactional_id.known()) return;
  transactions_ = TransactionManager{config.transactional_id, config.transaction_timeout, config.client.retry_backoff};
  sequences_.set_transactional();
}

void Producer::on_start(Turn& turn) {
  if (librdkafka_) return librdkafka_->on_start(turn);
  pass(turn);
}

void Producer::on_connected(ChannelId channel, Turn& turn) {
  if (librdkafka_) return librdkafka_->on_connected(channel, turn);
  network_.on_connected(channel, turn);
  std::erase(refusing_, network_.node_of(channel));
  pass(turn);
}

void Producer::on_disconnected(ChannelId channel, bool refused, Turn& turn) {
  if (librdkafka_) return librdkafka_->on_disconnected(channel, refused, turn);
  const Disconnection lost = network_.on_disconnected(channel, refused, turn);
  on_lost(lost, turn);
  if (config_.refusals_use_retries && lost.reason == LossReason::refused) on_refused(lost.node, turn);
  pass(turn);
}

void Producer::on_response(ChannelId channel, Correlation correlation, Response&& response, Turn& turn) {
  if (librdkafka_) return librdkafka_->on_response(channel, correlation, response, turn);
  if (const auto* versions = get_if<ApiVersionsResponse>(&response)) {
    if (versions->authentication_error != ErrorCode::NONE)
      return on_authentication_failed(network_.node_of(channel), versions->authentication_error, turn);
    transactions_.set_transaction_version(versions->transaction_version);
  }
  bool only_successes = false;
  if (const std::optional<InFlight> answered = network_.on_response(channel, correlation, turn))
    only_successes = handle(*answered, response, turn);
  // One look at the sockets brings one answer from each; what is too old behind it has timed out (Selector.poll).
  if (overslept(turn.now))
    if (const std::optional<Disconnection> lost = network_.on_tick(channel, turn)) on_lost(*lost, turn);
  if (only_successes && at_rest(turn.now))
    last_wake_ = turn.now;
  else
    pass(turn);
}

void Producer::on_written(ChannelId channel, Correlation correlation, Turn& turn) {
  if (librdkafka_) return librdkafka_->on_written(channel, correlation, turn);
  if (const std::optional<InFlight> over = network_.on_written(channel, correlation)) on_written(*over, turn);
  pass(turn);
}

void Producer::on_throttle(ChannelId channel, Duration time, Turn& turn) {
  if (librdkafka_) return;
  network_.on_throttle(channel, time, turn);
  if (time == Duration{}) pass(turn);
}

bool Producer::handle(const InFlight& answered, Response& response, Turn& turn) {
  if (const auto* produced = get_if<ProduceResponse>(&response))
    return on_produce_response(answered.tag, *produced, turn);
  if (answered.tag == kCoordinatorTag) {
    on_coordinator_response(response, turn);
  } else if (const auto* metadata = get_if<MetadataResponse>(&response)) {
    metadata_.on_response(*metadata, turn);
  } else {
    on_init_response(get<InitProducerIdResponse>(response), turn);
  }
  return false;
}

void Producer::on_timer(TimerKey key, Turn& turn) {
  if (librdkafka_) return librdkafka_->on_timer(turn);
  INVARIANT(key.kind == TimerKind::sender, "a producer sets only its sender's timers");
  if (key.index == 0) {
    // A send() at the same instant has already run this pass and set the next timer.
    if (poll_after_expiry_ && last_wake_ == turn.now && armed_ > turn.now) return;
    armed_ = kNever;
    pass(turn);
    return;
  }
  // The application's thread gives up waiting; the sender sleeps on.
  block_armed_ = kNever;
  try_unblock(turn);
  finish_call(turn);
  arm(turn);
}

void Producer::on_shutdown(Turn& turn) {
  if (librdkafka_) return librdkafka_->on_shutdown(turn);
  if (closing_) return;
  closing_ = true;
  more_to_come_ = false;
  if (blocked_) {
    reject(blocked_->record, blocked_->topic, blocked_->choice, ErrorCode::OPERATION_NOT_ATTEMPTED, turn);
    unblock(turn);
  }
  pass(turn);
}

ErrorCode Producer::begin_transaction() {
  return librdkafka_ ? librdkafka_->begin_transaction() : transactions_.begin();
}

bool Producer::waits_for_space() const { return librdkafka_->blocked(); }

std::vector<std::pair<TopicPartition, RecordRun>> Producer::librdkafka_unsent() const {
  if (!librdkafka_) return {};
  return librdkafka_->unsent();
}

ProducerId Producer::producer_id() const {
  return librdkafka_ ? librdkafka_->identity().producer_id : sequences_.producer_id();
}

ProducerEpoch Producer::producer_epoch() const {
  return librdkafka_ ? librdkafka_->identity().epoch : sequences_.epoch();
}

ClientMetadata::Leader Producer::believed_leader(TopicPartition tp) const {
  return librdkafka_ ? librdkafka_->metadata().leader(tp) : metadata_.leader(tp);
}

std::int32_t Producer::partitions_for(TopicId topic) const {
  return librdkafka_ ? librdkafka_->metadata().partition_count(topic) : metadata_.partition_count(topic);
}

const TransactionManager& Producer::transactions() const {
  return librdkafka_ ? librdkafka_->transactions() : transactions_;
}

const NetworkClient& Producer::network() const { return librdkafka_ ? librdkafka_->network() : network_; }

const ProducerBatch* Producer::head(TopicPartition tp) const {
  return librdkafka_ ? librdkafka_->head(tp) : accumulator_.head(tp);
}

bool Producer::closed() const { return librdkafka_ ? librdkafka_->closed() : closed_; }

bool Producer::quiescent() const {
  if (librdkafka_) return librdkafka_->quiescent();
  if (!requests_.empty() || blocked_) return false;
  if (!transactions_.enabled()) return accumulator_.empty();
  bool all_refused = true;
  accumulator_.each_batch([&](const ProducerBatch& batch) { all_refused = all_refused && batch.refused; });
  return all_refused;
}

/// close() has nothing left to wait for: connections go down and the application's thread returns.
void Producer::finish_closing(Turn& turn) {
  if (!closing_ || closed_) return;
  if (!accumulator_.empty() || !requests_.empty() || network_.in_flight() > 0) return;
  if (!transaction_over(turn)) return;
  closed_ = true;
  network_.close_all(turn);
  turn.out.add(ClientClosed{});
  arm(turn);
}

}  // namespace kafkasim::core
