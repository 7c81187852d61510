// Readiness and draining (P-12..P-16).
#include <algorithm>
#include <boost/container/small_vector.hpp>
#include <span>
#include <utility>

#include "core/client/producer/accumulator.hpp"

namespace kafkasim::core {

const Accumulator::Ready& Accumulator::ready(const ClientMetadata& metadata, bool exhausted, bool closing,
                                             Instant now) {
  Ready& result = seen_.ready;
  const bool plain = !exhausted && !closing && muted_.empty();
  if (seen_.leaders != metadata.version()) renew_leaders(metadata);
  if (seen_.load_stale || seen_.load_anew) see_load();
  if (plain && now < seen_.ready_until) return result;
  result.nodes.clear();
  result.next_check = kNever;
  result.unknown_leaders = false;
  for (const std::uint32_t place : seen_.busy) {
    auto& [tp, queue] = *queues_.nth(place);
    ProducerBatch& head = queue.batches.front();
    const ClientMetadata::Leader leader = queue.leader;
    if (config_.client.rules.leader_hints) head.see_leader_epoch(leader.epoch);
    if (!leader.id.known()) {
      result.unknown_leaders = true;
      continue;
    }
    const NodeId* among = result.nodes.begin();
    while (among != result.nodes.end() && *among < leader.id) ++among;
    if ((among != result.nodes.end() && *among == leader.id) || muted(tp)) continue;
    const bool backing_off = head.backing_off(now);
    const Instant waited_enough = later(head.last_attempt, backing_off ? head.backoff : config_.linger);
    const bool full = queue.length() > 1 || head.full();
    const bool sendable = full || now >= waited_enough || exhausted || closing;
    if (sendable && !backing_off) {
      result.nodes.insert(among, leader.id);
    } else {
      result.next_check = std::min(result.next_check, waited_enough);
    }
  }

  seen_.ready_until = plain ? result.next_check : Instant::min();
  return result;
}

Accumulator::Verdict Accumulator::examine(const ProducerBatch& first, std::int64_t drained_bytes,
                                          const Sequences* sequences, const TransactionManager* transactions,
                                          Instant now) const {
  if (first.backing_off(now)) return Verdict::skip;
  if (drained_bytes > 0 && drained_bytes + first.counted_bytes() > config_.max_request_size) return Verdict::stop;
  // P-37: what the order of sequences forbids ends the pass of the whole node (head-of-line blocking, P-14).
  if (transactions != nullptr && !transactions->may_send_to(first.partition)) return Verdict::stop;
  if (sequences != nullptr && !sequences->may_drain(first)) return Verdict::stop;
  return Verdict::take;
}

std::vector<ProducerBatch> Accumulator::drain(NodeId node, const ClientMetadata& metadata, Sequences* sequences,
                                              Instant now, const TransactionManager* transactions) {
  std::vector<ProducerBatch> drained;
  if (seen_.leaders != metadata.version()) renew_leaders(metadata);
  // Of the node's partitions only those with a batch are looked at, in turn from the one that was examined last.
  SmallVector<Queue*, 8> waiting;
  for (const std::uint32_t place : seen_.busy)
    if (Queue& queue = queues_.nth(place)->second; queue.leader.id == node) waiting.push_back(&queue);
  const std::size_t led = waiting.empty() ? metadata.led_by(node).size() : waiting.front()->led;
  if (led == 0) return drained;
  std::uint32_t& index = drain_index_[node];
  const std::size_t start = index < led ? index : index % led;
  index = static_cast<std::uint32_t>((start == 0 ? led : start) - 1);  // P-14: it goes first next time
  std::size_t next = 0;
  while (next < waiting.size() && waiting[next]->led_at < start) ++next;
  std::int64_t bytes = 0;
  for (std::size_t left = waiting.size(); left > 0; --left) {
    if (next == waiting.size()) next = 0;
    Queue* const queue = waiting[next++];
    ProducerBatch& first = queue->batches.front();
    if (muted(first.partition)) continue;
    if (config_.client.rules.leader_hints) first.see_leader_epoch(queue->leader.epoch);
    const Verdict verdict = examine(first, bytes, sequences, transactions, now);
    if (verdict == Verdict::stop) {
      index = queue->led_at;
      break;
    }
    if (verdict == Verdict::skip) continue;
    if (drained.empty()) drained.reserve(2);  // seldom more
    pop_head(*queue, drained);
    ProducerBatch& batch = drained.back();
    batch.append_closed = true;
    batch.renumbered = false;  // only while a request with the old numbers is out
    if (sequences != nullptr && !batch.has_sequence()) sequences->stamp(batch);
    if (batch.factor != 0) {  // each attempt updates the estimate
      batch.compress(config_);
      CompressionEstimate& estimate = estimates_[batch.partition.topic];
      const CompressionEstimate before = estimate;
      estimate.observe(batch.compression_ratio());
      // Real batches differ a little, so one soon exceeds an estimate that has reached their ratio.
      if (estimate == before) estimate.observe(batch.compression_ratio() + 1);
    }
    bytes += batch.wire_bytes();
  }
  return drained;
}

}  // namespace kafkasim::core
