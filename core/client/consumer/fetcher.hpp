// Fetch requests, buffered replies and hand-out (Fetcher, FetchBuffer, FetchCollector; C-4..C-17, C-24).
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "core/base/dense_map.hpp"
#include "core/base/fields.hpp"
#include "core/base/ring_buffer.hpp"
#include "core/client/client_metadata.hpp"
#include "core/client/consumer/subscription_state.hpp"
#include "core/client/consumer/transport.hpp"
#include "core/protocol/effects.hpp"

namespace kafkasim::core::consumer {

/// What poll() or another call throws.
struct Thrown {
  ErrorCode error = ErrorCode::NONE;
  std::string_view exception;  // Kafka's class name; empty: nothing is thrown
  explicit operator bool() const { return !exception.empty(); }
  friend bool operator==(const Thrown&, const Thrown&) = default;
  FIELDS(error, exception)
};

/// One partition's part of a fetch reply.
struct CompletedFetch {
  TopicPartition partition;
  Offset next_offset;  // begins as the offset asked for
  ErrorCode error = ErrorCode::NONE;
  Offset high_watermark;
  Batches batches;
  std::size_t next_batch = 0;
  LeaderEpoch last_epoch;   // of the last batch looked into
  bool handed_out = false;  // some of its records
  // isolation.level=read_committed: aborted transactions that are still to come, by first offset, and the producers
  // whose records are passed until the next marker of theirs (R4.21).
  std::vector<AbortedTransaction> aborted{};
  std::vector<ProducerId> aborting{};
  BrokerId preferred_replica{};  // the leader names another one and has read nothing

  /// Up to `remaining` records from next_offset on go to `out`; control batches and offsets without a record are
  /// passed. True: looked for one more and found none, so that next_offset lies behind the last batch.
  bool take(std::int32_t& remaining, PollReturned::Records& out);

  friend bool operator==(const CompletedFetch&, const CompletedFetch&) = default;
  FIELDS(partition, next_offset, error, high_watermark, batches, next_batch, last_epoch, handed_out, aborted, aborting,
         preferred_replica)

 private:
  bool is_aborted(const Batch& batch);
  bool take_from(const SharedBatch& batch, OffsetRun run, std::int32_t& remaining, PollReturned::Records& out);
};

/// What one poll() hands out (Fetch).
struct Fetched {
  PollReturned::Records records;
  PollReturned::Offsets next_offsets;  // of the partitions whose position has moved
  /// Without records it may still be none: a poll() returns as soon as a position has moved.
  bool empty() const { return next_offsets.empty(); }
};

class Fetcher {
 public:
  /// One Fetch per broker that has fetchable partitions, no buffered data and no Fetch in flight (C-7..C-9).
  void send_fetches(const ConsumerConfig& config, SubscriptionState& subscriptions, ClientMetadata& metadata,
                    Transport& transport, Turn& turn);
  /// close(): ends the fetch session with every broker that can be reached, behind what it still answers. Returns how
  /// many were asked.
  std::int32_t close_sessions(const ConsumerConfig& config, const ClientMetadata& metadata, Transport& transport,
                              Turn& turn) const;
  void on_reply(const PendingRequest& request, FetchResponse&& response, SubscriptionState& subscriptions,
                ClientMetadata& metadata, Turn& turn);
  /// The request ended without a reply: what it asked for is fetched from its leaders again.
  void on_failure(const PendingRequest& request, SubscriptionState& subscriptions);

  /// Hands out up to max.poll.records in reply order and moves positions (C-4..C-6). `thrown` is set only when nothing
  /// is handed out.
  Fetched collect(const ConsumerConfig& config, SubscriptionState& subscriptions, ClientMetadata& metadata,
                  Thrown& thrown, Turn& turn);
  /// Whether the buffer has a partition's response that poll() has not begun to hand out (C-76).
  bool has_queued_fetches() const { return !completed_.empty(); }
  /// Whether it has fetched batches of the partition that reach beyond `offset`.
  bool has_fetched(TopicPartition tp, Offset offset) const {
    const auto reaches = [&](const CompletedFetch& fetch) {
      return fetch.partition == tp && !fetch.batches.empty() && fetch.batches.back().next_offset() > offset;
    };
    return (in_line_ && reaches(*in_line_)) || std::any_of(completed_.begin(), completed_.end(), reaches);
  }
  /// Batches that were fetched and not handed out to the end.
  void add_buffered(std::vector<PayloadId>& all) const;
  bool pending(NodeId node) const {
    const auto session = sessions_.find(node);
    return session != sessions_.end() && session->second;
  }

  friend bool operator==(const Fetcher&, const Fetcher&) = default;
  FIELDS(sessions_, completed_, in_line_)

 private:
  bool holds(TopicPartition tp) const;
  bool initialize(CompletedFetch& fetch, const ConsumerConfig& config, SubscriptionState& subscriptions,
                  ClientMetadata& metadata, Thrown& thrown, Turn& turn);
  void hand_out(CompletedFetch& fetch, std::int32_t& remaining, SubscriptionState& subscriptions, Fetched& out);

  DenseMap<NodeId, bool> sessions_;        // whom it ever fetched from, and whether a fetch is under way there
  RingBuffer<CompletedFetch> completed_;   // not looked at yet, oldest first
  std::optional<CompletedFetch> in_line_;  // being handed out
};

}  // namespace kafkasim::core::consumer
