// Decides which partition sends next, builds its request and writes it (L-6 to L-9, L-13, L-14, L-18).
#include <algorithm>
#include <utility>

#include "core/client/librdkafka_producer/librdkafka_producer.hpp"

namespace kafkasim::core {
namespace {

// L-18: librdkafka compares its window of five with the number of records, not of requests.
constexpr std::int64_t kIdempotenceWindow = 5;

constexpr std::int64_t kProduceRequestTag = 1;

bool is_writing(const NetworkClient& network, NodeId node) { return network.connections().at(node).writing; }

}  // namespace

bool LibrdkafkaProducer::awaits_responses(TopicPartition tp) const {
  if (!config_.enable_idempotence) return false;
  if (bump_due_) return true;
  const Partition& partition = partitions_.at(tp);
  return partition.outstanding >= kIdempotenceWindow ||
         (partition.outstanding > 0 && (partition.draining || partition.destination != metadata_.leader(tp).id));
}

// Whatever changes the answer calls schedule() or schedule_all().
bool LibrdkafkaProducer::may_send(TopicPartition tp) const {
  if (!config_.enable_idempotence) return true;
  if (!identity_.producer_id.known() || fatal_error_ != ErrorCode::NONE || awaits_responses(tp)) return false;
  return !transactions_.enabled() || (!transactions_.has_error() && transactions_.may_send_to(tp));
}

void LibrdkafkaProducer::schedule(TopicPartition tp, Partition& partition) {
  const NodeId leader = metadata_.leader(tp).id;
  const bool sends = !partition.queue.empty() && !partition.listed && leader.known() && may_send(tp);
  const Instant at = sends ? partition.queue.due_at(config_, flushing()) : kNever;
  if (sends) brokers_[leader].wanted = true;  // it connects while the records linger
  if (at == partition.scheduled) return;
  if (partition.scheduled != kNever) schedule_.erase({partition.scheduled, tp});
  if (at != kNever) schedule_.emplace(at, tp);
  partition.scheduled = at;
}

void LibrdkafkaProducer::schedule_all() {
  for (auto& [node, broker] : brokers_) {
    broker.due.clear();
    broker.wanted = false;
  }
  for (auto& [tp, partition] : partitions_) {
    partition.listed = false;
    schedule(tp, partition);
  }
}

void LibrdkafkaProducer::list_due(Instant now) {
  for (; !schedule_.empty() && schedule_.begin()->first <= now; schedule_.erase(schedule_.begin())) {
    const TopicPartition tp = schedule_.begin()->second;
    Partition& partition = partitions_.at(tp);
    partition.scheduled = kNever;
    partition.listed = true;
    brokers_[metadata_.leader(tp).id].due.push_back(tp);
  }
}

// Returns whether a partition had its turn, so that it may be due again.
bool LibrdkafkaProducer::serve(NodeId node, Broker& broker, Turn& turn) {
  if (!broker.wanted && broker.due.empty() && broker.built.empty()) return false;
  network_.ready(node, turn);
  if (!network_.connected(node)) return false;
  broker.wanted = false;
  for (bool served = false;; served = true) {
    while (!broker.built.empty() && network_.can_send(node)) write_request(node, broker, turn);
    // L-13: max.in.flight does not keep the next request from being built. Only unwritten requests do.
    const auto unwritten = std::ssize(broker.built) + (is_writing(network_, node) ? 1 : 0);
    if (broker.due.empty() || unwritten >= config_.librdkafka.backpressure_threshold) return served;
    const TopicPartition tp = broker.due.front();
    broker.due.pop_front();
    Partition& partition = partitions_.at(tp);
    partition.listed = false;
    if (!partition.queue.empty() && may_send(tp) && partition.queue.due_at(config_, flushing()) <= turn.now)
      build_request(node, broker, partition);
    schedule(tp, partition);
  }
}

void LibrdkafkaProducer::build_request(NodeId node, Broker& broker, Partition& partition) {
  ProducerBatch& batch = broker.built.emplace_back(partition.queue.take_head());
  partition.outstanding += batch.record_count;
  partition.destination = node;
  partition.draining = false;
  ++outstanding_;
  if (!config_.enable_idempotence) return;
  if (partition.identity != identity_) {
    partition.identity = identity_;
    partition.next_sequence = partition.next_acknowledged = 0;
  }
  // A retry keeps its sequence number within an epoch.
  if (batch.producer_id == identity_.producer_id && batch.producer_epoch == identity_.epoch) return;
  batch.producer_id = identity_.producer_id;
  batch.producer_epoch = identity_.epoch;
  batch.base_sequence = partition.next_sequence;
  partition.next_sequence = advance_sequence(batch.base_sequence, batch.record_count);
}

void LibrdkafkaProducer::write_request(NodeId node, Broker& broker, Turn& turn) {
  ProducerBatch& batch = broker.in_flight.emplace_back(std::move(broker.built.front()));
  broker.built.pop_front();
  batch.compress(config_);  // its limits have counted uncompressed bytes
  close_batch(batch, turn);
  ProduceRequest request{config_.acks, config_.librdkafka.ack_timeout, {}, transactions_.id(), false};
  ProduceRequest::Partition& part = request.partitions.emplace_back();
  part.partition = batch.partition;
  describe(batch, payload(batch), transactions_.enabled(), config_, part.batch);
  turn.out.note(BatchSent{payload(batch), batch.partition, node, batch.attempts});
  // L-14. A batch that has expired since the last scan gets another 100 ms. Only a scan notices a timeout, so a request
  // whose first record is about to expire usually gets its response.
  const Instant expiry = later(batch.created, config_.delivery_timeout);
  const Duration timeout =
      std::min<Duration>(config_.client.request_timeout, expiry > turn.now ? expiry - turn.now : 100ms);
  network_.send(node, std::move(request), next_scan(turn.now + timeout) - turn.now, kProduceRequestTag, turn,
                config_.acks != Acks::none);
}

}  // namespace kafkasim::core
