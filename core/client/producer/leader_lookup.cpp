// `on.refused: use_retry`: records fail if the producer reaches no broker, or if their partition has no leader.
#include "core/client/producer/leader_lookup.hpp"

#include <algorithm>
#include <utility>
#include <vector>

#include "core/client/producer.hpp"
#include "core/client/producer/accumulator.hpp"

namespace kafkasim::core {
namespace {

// SA-2: a lookup has four attempts. The last one needs some time for its response.
constexpr Duration kLookupBackoff = 250ms;
constexpr Duration kLookupTime = 3 * kLookupBackoff + 10ms;
// SA-3
constexpr std::int32_t kBreakerFailures = 3;
constexpr Duration kBreakerTime = 10s;

void count_failure(LeaderLookup& lookup, Instant now) {
  const bool is_half_open = lookup.failures == kBreakerFailures;
  if (now > later(lookup.failed_at, kBreakerTime)) lookup.failures = 0;
  lookup.failures = is_half_open ? kBreakerFailures : lookup.failures + 1;
  if (lookup.failures == kBreakerFailures) lookup.breaker_closes = later(now, kBreakerTime);
  lookup.failed_at = now;
  lookup.fails_at = kNever;
  lookup.is_failing = true;
}

}  // namespace

std::vector<ProducerBatch> Accumulator::take_first(TopicPartition tp, bool whole_batch) {
  std::vector<ProducerBatch> taken;
  Queue& queue = *find(tp);
  if (queue.batches.empty()) return taken;
  if (ProducerBatch& head = queue.batches.front(); !whole_batch && head.serial == 0 && head.record_count > 1) {
    ProducerBatch first = take_first_record(head);
    release_unused(head);
    requeue(std::move(first));
  }
  pop_head(queue, taken);
  return taken;
}

bool Producer::reaches_no_broker() const {
  return std::ranges::all_of(metadata_.nodes(), [this](NodeId node) { return std::ranges::contains(refusing_, node); });
}

bool Producer::is_breaker_open(TopicPartition tp, Instant now) const {
  const auto found = lookups_.find(tp);
  return found != lookups_.end() && now < found->second.breaker_closes;
}

// SA-2: sarama tries each broker and each bootstrap server without a backoff.
void Producer::connect_to_all(bool also_refusing, Turn& turn) {
  metadata_.add_bootstrap_servers();
  for (const NodeId node : metadata_.nodes()) {
    if (!also_refusing && std::ranges::contains(refusing_, node)) continue;
    network_.end_backoff(node);
    network_.ready(node, turn);
  }
}

void Producer::fail_first(TopicPartition tp, Decision decision, bool whole_batch, Turn& turn) {
  for (ProducerBatch& batch : accumulator_.take_first(tp, whole_batch)) {
    close_batch(batch, turn);
    const Duration limit = decision == Decision::circuit_breaker_open ? kBreakerTime : Duration{};
    Decided decided = decided_on(tp, {decision, nanoseconds(limit)}, payload(batch));
    decided.broker = metadata_.leader(tp).id;
    turn.out.note(std::move(decided));
    // An earlier request may have stored the batch. If it has not, the next batch needs a new epoch (P-41).
    if (batch.has_sequence()) sequences_.unresolved(batch);
    fail(batch, lookups_.at(tp).reached_no_broker ? ErrorCode::NETWORK_EXCEPTION : ErrorCode::LEADER_NOT_AVAILABLE,
         false, turn);
  }
}

// Returns the time of the partition's next step.
Instant Producer::advance_lookup(TopicPartition tp, LeaderLookup& lookup, Turn& turn) {
  const bool no_broker = reaches_no_broker();
  const bool is_open = turn.now < lookup.breaker_closes;
  if (!is_open && !no_broker && metadata_.leader(tp).id.known()) {
    if (lookup.failures == kBreakerFailures) lookup.failures = 0;
    lookup.is_failing = false;
    lookup.fails_at = kNever;
    return kNever;
  }
  // SA-3: the records that have used retries wait in a buffer, which fails as a whole.
  while (is_open && accumulator_.head(tp) != nullptr && accumulator_.head(tp)->refusals > 1)
    fail_first(tp, Decision::circuit_breaker_open, true, turn);
  const ProducerBatch* head = accumulator_.head(tp);
  if (head == nullptr) return lookup.fails_at = kNever;
  if (turn.now < lookup.backoff_until) return lookup.backoff_until;

  // SA-2: the first failed request makes a lookup of its own before and after its backoff.
  const bool has_failed_request = no_broker && !lookup.is_failing;
  const Duration backoff = std::max<Duration>(config_.client.retry_backoff, 1ms);
  if (is_open) {
    fail_first(tp, Decision::circuit_breaker_open, false, turn);
  } else if (lookup.fails_at == kNever) {
    lookup.metadata_version = metadata_.version();
    lookup.fails_at = later(turn.now, kLookupTime);
    if (has_failed_request && config_.retries > 0)
      lookup.fails_at = std::max(lookup.fails_at, later(later(head->last_attempt, backoff), 2 * kLookupTime));
    return lookup.fails_at;
  } else if (turn.now < lookup.fails_at) {
    return lookup.fails_at;
  } else if (!no_broker && metadata_.version() == lookup.metadata_version) {
    return kNever;  // the metadata request has no response yet
  } else {
    lookup.reached_no_broker = no_broker;
    if (has_failed_request) fail_first(tp, Decision::no_broker_reachable, false, turn);
    fail_first(tp, no_broker ? Decision::no_broker_reachable : Decision::no_leader_found, false, turn);
    count_failure(lookup, turn.now);
  }
  return lookup.backoff_until = later(turn.now, backoff);
}

void Producer::look_up_leaders(Turn& turn) {
  accumulator_.each_queue([&, no_broker = reaches_no_broker()](const RingBuffer<ProducerBatch>& batches) {
    if (const TopicPartition tp = batches.front().partition; no_broker || !metadata_.leader(tp).id.known())
      lookups_.try_emplace(tp);
  });
  lookup_wake_ = kNever;
  bool is_looking = false;
  for (auto& [tp, lookup] : lookups_) {
    lookup_wake_ = std::min(lookup_wake_, advance_lookup(tp, lookup, turn));
    is_looking = is_looking || lookup.fails_at != kNever;
    const bool was_muted = std::exchange(lookup.is_muted, turn.now < lookup.breaker_closes);
    if (lookup.is_muted) {
      accumulator_.mute(tp);
      lookup_wake_ = std::min(lookup_wake_, lookup.breaker_closes);
    } else if (was_muted) {
      accumulator_.unmute(tp);
    }
  }
  if (!is_looking) return;
  if (turn.now >= next_lookup_attempt_) {
    next_lookup_attempt_ = later(turn.now, kLookupBackoff);
    metadata_.ask_at_once();
    if (reaches_no_broker()) connect_to_all(true, turn);
  }
  lookup_wake_ = std::min(lookup_wake_, next_lookup_attempt_);
}

}  // namespace kafkasim::core
