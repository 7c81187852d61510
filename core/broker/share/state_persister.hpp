// Sends a broker's requests for the state of share-partitions to the share coordinators (R5.70).
#pragma once

#include <cstdint>
#include <map>
#include <utility>
#include <vector>

#include "core/base/fields.hpp"
#include "core/broker/replica/replica_manager.hpp"
#include "core/broker/transaction/broker_sender.hpp"

namespace kafkasim::core {

/// The partition of __share_group_state for a share-partition. Its number is -1 while the topic does not exist.
TopicPartition share_state_partition(SharePartitionKey key, const ReplicaManager& replicas);

/// Has one request of each kind in flight to a coordinator. Calls that arrive meanwhile go into the next request.
class StatePersister {
 public:
  StatePersister();

  struct Call {
    ShareStateOperation operation = ShareStateOperation::read;
    ShareState state;
    std::uint64_t number = 0;  // for the caller's use
    std::int32_t attempts = 0;
    friend bool operator==(const Call&, const Call&) = default;
    FIELDS(operation, state, number, attempts)
  };
  struct Completed {
    Call call;
    ShareStateResult result;
    friend bool operator==(const Completed&, const Completed&) = default;
    FIELDS(call, result)
  };

  /// The next run() sends the call. take_completed() returns it in the end, with success or an error.
  void submit(Call call) { submitted_.push_back(std::move(call)); }
  void run(const ReplicaManager& replicas, Turn& turn);
  bool has_work() const { return !submitted_.empty() || !completed_.empty(); }
  std::vector<Completed> take_completed() { return std::exchange(completed_, {}); }

  /// Submits the calls again whose backoff is over.
  void retry_due(Instant now);
  Instant next_retry() const { return retries_.empty() ? kNever : retries_.begin()->first; }

  bool owns(ChannelId channel) const { return sender_.owns(channel); }
  void on_connected(ChannelId channel, Turn& turn) { sender_.on_connected(channel, turn); }
  void on_disconnected(ChannelId channel, bool refused, Turn& turn);
  void on_response(ChannelId channel, Correlation correlation, Response&& response, Turn& turn);
  void on_network_timer(Turn& turn);

  struct Queue {
    std::vector<Call> in_flight, waiting;
    friend bool operator==(const Queue&, const Queue&) = default;
    FIELDS(in_flight, waiting)
  };
  friend bool operator==(const StatePersister&, const StatePersister&) = default;
  FIELDS(sender_, submitted_, queues_, retries_, completed_)

 private:
  void send_waiting(std::int64_t tag, Turn& turn);
  void fail_requests(const std::vector<std::int64_t>& tags, Turn& turn);
  void finish_attempt(Call call, ShareStateResult result, Turn& turn);

  BrokerSender sender_;
  std::vector<Call> submitted_;           // empty between turns
  std::map<std::int64_t, Queue> queues_;  // by tag, which encodes the coordinator and the operation
  std::map<Instant, std::vector<Call>> retries_;
  std::vector<Completed> completed_;  // empty between turns
};

}  // namespace kafkasim::core
