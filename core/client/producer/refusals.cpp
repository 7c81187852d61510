// `on.refused: use_retry`: a refused connection uses a retry of the records that wait for it, as in sarama's
// AsyncProducer (SA-1).
#include <algorithm>
#include <cstdint>
#include <utility>
#include <vector>

#include "core/client/producer.hpp"
#include "core/client/producer/accumulator.hpp"

namespace kafkasim::core {

// sarama sends the first record of a partition alone, and retries it after each backoff. The records behind it use a
// retry for the same error, and then sleep for the backoff and refresh the metadata. They therefore miss the next
// attempt of the first record. If that record has failed, they make the next attempt themselves.
std::vector<ProducerBatch> Accumulator::take_refused(NodeId node, const ClientMetadata& metadata) {
  std::vector<ProducerBatch> exhausted;
  for (auto& [tp, queue] : queues_) {
    if (queue.batches.empty() || metadata.leader(tp).id != node) continue;
    ProducerBatch& head = queue.batches.front();
    const bool retries_head = head.used_retries() < config_.retries;
    if (retries_head && head.serial == 0 && head.record_count > 1) requeue(take_first_record(head));
    ProducerBatch& first = queue.batches.front();
    // The other records arrive after the first error of the first one, so they also miss its first refusal.
    const bool others_miss =
        (retries_head && first.refusals == 0) || (queue.length() > 1 && queue.batches[1].misses_refusal);
    for (ProducerBatch& batch : queue.batches) {
      batch.misses_refusal = retries_head && !others_miss;
      if (others_miss && &batch != &first) continue;
      ++batch.refusals;
      batch.append_closed = true;  // a later record has all its retries
      release_unused(batch);
    }
    while (!queue.batches.empty() && queue.batches.front().used_retries() > config_.retries) pop_head(queue, exhausted);
  }
  seen_.ready_until = Instant::min();
  return exhausted;
}

// Before its next attempt, sarama refreshes its metadata at one of the least loaded brokers, over the connection of its
// Produce requests. Returns whether the refresh can be stuck behind a request that was sent before `sent_before`.
// sarama has one request in flight for each partition, and does not count the first one of a broker as load.
static bool is_refresh_stuck(const NetworkClient& network, const ClientMetadata& metadata, NodeId refusing,
                             Instant sent_before) {
  std::int64_t stuck = 0;
  for (const auto& [node, connection] : network.connections()) {
    if (node == refusing || connection.in_flight.empty()) continue;
    if (!connection.in_flight.front().is<ProduceRequest>() || connection.in_flight.front().sent > sent_before) continue;
    if (metadata.led_by(node).size() == 1) return true;
    ++stuck;
  }
  return stuck > 0 && stuck + 1 >= std::ssize(metadata.nodes());
}

void Producer::on_refused(NodeId node, Turn& turn) {
  if (looks_up_leaders()) {
    refusing_.push_back(node);
    const auto is_disconnected = [this](NodeId id) { return network_.state(id) == ConnectionState::disconnected; };
    if (!accumulator_.empty() && std::ranges::all_of(metadata_.nodes(), is_disconnected)) connect_to_all(false, turn);
    if (reaches_no_broker()) return;  // look_up_leaders() fails the records
  }
  if (is_refresh_stuck(network_, metadata_, node, turn.now - config_.client.retry_backoff)) return;
  for (ProducerBatch& batch : accumulator_.take_refused(node, metadata_)) {
    close_batch(batch, turn);
    Decided decided = decided_on(batch.partition, {Decision::retries_refused, config_.retries}, payload(batch));
    decided.broker = node;
    turn.out.note(std::move(decided));
    // An earlier request may have stored the batch. If it has not, the next batch needs a new epoch (P-41).
    if (batch.has_sequence() && looks_up_leaders()) sequences_.unresolved(batch);
    fail(batch, ErrorCode::NETWORK_EXCEPTION, false, turn);
  }
}

}  // namespace kafkasim::core
