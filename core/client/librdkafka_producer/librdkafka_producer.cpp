// The events of librdkafka's producer, and the pass that follows each of them.
#include "core/client/librdkafka_producer/librdkafka_producer.hpp"

#include <algorithm>
#include <utility>

#include "core/client/producer.hpp"

namespace kafkasim::core {
namespace {
constexpr Duration kScanInterval = 1s;
}  // namespace

LibrdkafkaProducer::LibrdkafkaProducer(NodeId self, const ProducerConfig& config, std::vector<NodeId> bootstrap)
    : self_{self},
      config_{config},
      network_{0, config.client, config.max_in_flight},
      metadata_{config, std::move(bootstrap)} {
  if (config.transactional_id.known())
    transactions_ = {config.transactional_id, config.transaction_timeout, config.client.retry_backoff};
}

void LibrdkafkaProducer::on_start(Turn& turn) {
  scan_at_ = turn.now + kScanInterval;
  if (config_.enable_idempotence && !transactions_.enabled()) identity_at_ = turn.now;
  pass(turn);
}

void LibrdkafkaProducer::on_connected(ChannelId channel, Turn& turn) {
  network_.on_connected(channel, turn);
  pass(turn);
}

void LibrdkafkaProducer::on_disconnected(ChannelId channel, bool refused, Turn& turn) {
  on_lost(network_.on_disconnected(channel, refused, turn), turn);
  pass(turn);
}

void LibrdkafkaProducer::on_response(ChannelId channel, Correlation correlation, const Response& response, Turn& turn) {
  const std::optional<InFlight> request = network_.on_response(channel, correlation, turn);
  if (!request)
    expire(turn);  // a new connection sends no expired records
  else if (const auto* produced = get_if<ProduceResponse>(&response))
    on_result(request->node, produced->partitions.front(), turn);
  else if (request->tag == Producer::kCoordinatorTag)
    on_coordinator_response(response, turn);
  else if (const auto* metadata = get_if<MetadataResponse>(&response))
    on_metadata(request->node, *metadata, turn);
  else
    on_producer_id(get<InitProducerIdResponse>(response), turn);
  pass(turn);
}

void LibrdkafkaProducer::on_written(ChannelId channel, Correlation correlation, Turn& turn) {
  if (const std::optional<InFlight> request = network_.on_written(channel, correlation))  // acks=0
    on_result(request->node, {}, turn);
  pass(turn);
}

void LibrdkafkaProducer::on_timer(Turn& turn) {
  armed_ = kNever;
  pass(turn);
}

void LibrdkafkaProducer::on_shutdown(Turn& turn) {
  if (std::exchange(closing_, true)) return;
  if (blocked_) {
    reject(*std::exchange(blocked_, std::nullopt), ErrorCode::LOCAL_QUEUE_FULL, turn);
    turn.out.add(SendUnblocked{});
  }
  schedule_all();
  pass(turn);
}

void LibrdkafkaProducer::on_metadata(NodeId from, const MetadataResponse& response, Turn& turn) {
  const std::vector<Disconnection> closed = metadata_.on_response(from, response, network_, turn);
  for (const Disconnection& lost : closed) on_lost(lost, turn);
  assign_waiting(turn);
  if (identity_at_ != kNever) identity_at_ = turn.now;  // L-17
  schedule_all();
}

void LibrdkafkaProducer::pass(Turn& turn) {
  // After a freeze, the responses that have arrived are read before the overdue timer fires.
  if (closed_ || armed_ < turn.now) return;
  for (const Disconnection& lost : network_.on_tick(turn)) on_lost(lost, turn);
  if (turn.now >= scan_at_) scan(turn);
  if (fatal_error_ != ErrorCode::NONE) purge(ErrorCode::LOCAL_PURGE_QUEUE, turn);
  metadata_.serve(network_, turn);
  if (transactions_.enabled())
    serve_transaction(turn);
  else if (config_.enable_idempotence)
    serve_identity(turn);
  if (blocked_) try_unblock(turn);
  for (bool built = true; built;) {
    built = false;
    list_due(turn.now);
    for (auto& [node, broker] : brokers_) built = serve(node, broker, turn) || built;
  }
  end_calls(turn);
  arm(turn);
}

bool LibrdkafkaProducer::awaits_broker() const {
  return metadata_.incomplete() || std::ranges::any_of(brokers_, [this](const auto& entry) {
           return entry.second.wanted && !network_.connected(entry.first);
         });
}

// Once a second the library expires queued records (L-15), and asks for the leaders that it cannot reach (L-23). The
// producer wakes for a tick only if it has something to do, so a tick in the past had nothing to do.
void LibrdkafkaProducer::scan(Turn& turn) {
  const bool on_tick = next_scan(turn.now) == turn.now;
  scan_at_ = next_scan(turn.now + 1ns);
  if (!on_tick) return;
  const bool awaited = awaits_broker();  // an epoch bump after the expiry suspends the wish to connect for a moment
  expire(turn);
  if (awaited || awaits_broker()) metadata_.request_update();
}

// The first tick at or after `earliest`.
Instant LibrdkafkaProducer::next_scan(Instant earliest) const {
  if (earliest <= scan_at_) return scan_at_;
  if (later(earliest, kScanInterval) == kNever) return kNever;
  return scan_at_ + (earliest - scan_at_ + kScanInterval - 1ns) / kScanInterval * kScanInterval;
}

void LibrdkafkaProducer::end_calls(Turn& turn) {
  if (records_ > 0) return;
  for (const std::int32_t call : std::exchange(flushes_, {})) turn.out.add(CallReturned{call, ErrorCode::NONE, {}});
  if (!closing_ || (call_ && transactions_.completing())) return;
  closed_ = true;
  network_.close_all(turn);
  turn.out.add(ClientClosed{});
}

void LibrdkafkaProducer::arm(Turn& turn) {
  Instant next = kNever;
  const auto consider = [&](Instant at) {
    if (at > turn.now) next = std::min(next, at);
  };
  if (!closed_) {
    consider(network_.rests_until());
    consider(metadata_.next_deadline(network_, turn.now));
    consider(awaits_broker() ? scan_at_ : next_scan(later(oldest_, config_.delivery_timeout)));
    consider(identity_at_);
    if (!schedule_.empty()) consider(schedule_.begin()->first);
    for (const auto& [node, broker] : brokers_)
      if (broker.wanted) consider(network_.may_connect_at(node, turn.now));
    if (call_) consider(call_->deadline);
    if (to_coordinator_) consider(to_coordinator_->not_before);
    if (to_coordinator_ && to_coordinator_->node.known())
      consider(network_.may_connect_at(to_coordinator_->node, turn.now));
  }
  if (next != armed_) turn.out.timer(TimerKey{TimerKind::sender, 0}, armed_ = next);
}

std::vector<std::pair<TopicPartition, RecordRun>> LibrdkafkaProducer::unsent() const {
  std::vector<std::pair<TopicPartition, RecordRun>> records;
  const auto add = [&records](const auto& batches) {
    for (const ProducerBatch& batch : batches)
      if (batch.serial == 0)
        for (const RecordRun& run : batch.runs) records.emplace_back(batch.partition, run);
  };
  for (const auto& [node, broker] : brokers_) add(broker.built);
  for (const auto& [tp, partition] : partitions_) add(partition.queue);
  for (const auto& [id, topic] : topics_)
    for (const Unassigned& entry : topic.unassigned) records.emplace_back(TopicPartition{id, -1}, entry.run);
  if (blocked_) records.emplace_back(TopicPartition{blocked_->topic, -1}, blocked_->run);
  return records;
}

const ProducerBatch* LibrdkafkaProducer::head(TopicPartition tp) const {
  const auto found = partitions_.find(tp);
  if (found == partitions_.end()) return nullptr;
  const Partition& partition = found->second;
  if (!partition.queue.empty()) return &partition.queue.front();
  if (partition.outstanding > 0)
    for (const ProducerBatch& batch : brokers_.at(partition.destination).built)
      if (batch.partition == tp) return &batch;
  return nullptr;
}

}  // namespace kafkasim::core
