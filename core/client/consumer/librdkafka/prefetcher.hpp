// librdkafka's broker threads, which fetch whether or not the application polls (L-27 to L-31, L-35, L-36).
//
// A partition has two positions. The application's position is in the consumer's SubscriptionState. The fetch position
// is here, and is ahead of it by the records in the queue.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "core/base/dense_map.hpp"
#include "core/base/fields.hpp"
#include "core/client/client_metadata.hpp"
#include "core/client/consumer/librdkafka/prefetch_queue.hpp"
#include "core/client/consumer/subscription_state.hpp"
#include "core/client/consumer/transport.hpp"

namespace kafkasim::core::consumer {

/// The parts of the consumer that the prefetcher uses, for one turn.
struct PrefetchContext {
  const ConsumerConfig& config;
  SubscriptionState& positions;  // of the application
  ClientMetadata& metadata;
  Transport& transport;
  std::vector<Thrown>& errors;  // for the next polls
  Turn& turn;
};

class Prefetcher {
 public:
  /// Takes over the assignment of `positions`. Partitions that remain keep their fetch position.
  void assign(const SubscriptionState& positions);
  /// Discards the queued records of an assigned partition, and continues at the application's position. This follows
  /// pause(), resume() and seek(), and precedes a rebalance callback (L-35).
  void restart(TopicPartition tp, const SubscriptionState& positions);

  /// Sends the Fetch, ListOffsets and OffsetForLeaderEpoch requests that are due. `taken` records of the queue do not
  /// count towards its limit, because a waiting consume() call has removed them. Returns the end of the next backoff.
  Instant send_requests(std::int64_t taken, const PrefetchContext& context);
  /// Handles the outcome of such a request. `response` is null if the request failed.
  void on_outcome(const PendingRequest& request, Response* response, const PrefetchContext& context);

  /// The partitions whose committed offset is still to be fetched.
  std::vector<TopicPartition> uninitialized() const;
  /// Starts a partition at its committed offset. Without one, auto.offset.reset applies.
  void start_at(TopicPartition tp, Offset committed, LeaderEpoch epoch, const PrefetchContext& context);

  PrefetchQueue& queue() { return queue_; }
  const PrefetchQueue& queue() const { return queue_; }
  bool has_fetched(TopicPartition tp, Offset offset) const;
  /// Whether a Fetch request to this broker is in flight.
  bool pending(NodeId node) const { return fetching_from_.contains(node); }

  /// A time in which a partition is not fetched.
  struct Backoff {
    Instant until = Instant::min();  // kNever: it has no position until the application seeks
    bool queue_full = false;         // fetch.queue.backoff.ms; otherwise fetch.error.backoff.ms
    Duration after_denial{};         // its length, if the fetch was not authorized
    friend bool operator==(const Backoff&, const Backoff&) = default;
    FIELDS(until, queue_full, after_denial)
  };
  Backoff backoff(TopicPartition tp) const;

  friend bool operator==(const Prefetcher&, const Prefetcher&) = default;
  FIELDS(queue_, fetch_positions_, backoffs_, fetching_from_, rotations_)

 private:
  // Fetching (prefetcher.cpp).
  /// The broker that the next request of the partition goes to, if it can go now. Otherwise `wake` is updated.
  std::optional<NodeId> ready_broker(TopicPartition tp, Instant& wake, const PrefetchContext& context);
  void send_fetch(NodeId node, std::vector<TopicPartition> partitions, const PrefetchContext& context);
  void on_fetched(const PendingRequest& request, FetchResponse* response, const PrefetchContext& context);
  void on_partition(FetchResponse::Partition& data, const PrefetchContext& context);

  // Fetch positions (fetch_positions.cpp).
  void send_list_offsets(NodeId node, const std::vector<TopicPartition>& partitions, const PrefetchContext& context);
  void send_validation(NodeId node, const std::vector<TopicPartition>& partitions, const PrefetchContext& context);
  void on_offsets(const ListOffsetsRequest& request, const ListOffsetsResponse* response,
                  const PrefetchContext& context);
  void on_validation(const PendingRequest& request, const OffsetForLeaderEpochResponse* response,
                     const PrefetchContext& context);
  void validate(TopicPartition tp, const FetchPosition& asked, const EpochEndOffset& end,
                const PrefetchContext& context);
  /// Applies auto.offset.reset. `error` is the reason; NONE if nothing is committed.
  void reset(TopicPartition tp, ErrorCode error, const PrefetchContext& context);
  void retry_lookup(TopicPartition tp, const PrefetchContext& context);

  PrefetchQueue queue_;
  SubscriptionState fetch_positions_;
  PartitionMap<Backoff> backoffs_;
  DenseMap<NodeId, bool> fetching_from_;
  DenseMap<NodeId, std::int64_t> rotations_;  // the number of requests, which chooses the first partition
};

}  // namespace kafkasim::core::consumer
