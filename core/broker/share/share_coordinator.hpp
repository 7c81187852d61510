// The share coordinator of one broker: it stores the state of share-partitions in __share_group_state (R5.69).
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "core/base/fields.hpp"
#include "core/base/tagged_union.hpp"
#include "core/broker/share/coordinator_runtime.hpp"
#include "core/share/share_state.hpp"

namespace kafkasim::core {

class ShareCoordinator {
 public:
  explicit ShareCoordinator(TopicId topic) : runtime_{topic} {}

  /// Responds when the records for all share-partitions are committed, or have failed.
  void on_request(RequestToken from, ShareStateOperation operation, const std::vector<ShareState>& partitions,
                  const ShareContext& context);

  void elect(const Partition& replica, bool at_once, Instant now) { runtime_.elect(replica, at_once, now); }
  void resign(std::int32_t partition) { runtime_.resign(partition); }
  void on_high_watermark(const Partition& replica) { runtime_.on_high_watermark(replica); }
  void on_timer(const ShareContext& context);
  Instant next_deadline() const { return std::min(runtime_.next_deadline(), prune_at_); }
  bool has_work() const { return runtime_.has_finished(); }
  /// Performs the operations whose records are committed.
  void run(const ShareContext& context);

  /// Includes writes that are not committed yet. No value unless this broker is the coordinator and has the state.
  std::optional<ShareState> find(SharePartitionKey key, const ReplicaManager& replicas) const;

  struct Shard {
    LeaderEpoch epoch;
    bool loading = true;
    ShareStates states;
    bool prunable = false;  // the log has updates after the latest snapshots
    void replay(const ShareRecord& record);
    friend bool operator==(const Shard&, const Shard&) = default;
    FIELDS(epoch, loading, states, prunable)
  };
  struct PendingResponse {
    RequestToken to;
    ShareStateOperation operation = ShareStateOperation::read;
    std::vector<ShareStateResult> results;
    std::size_t outstanding = 0;
    friend bool operator==(const PendingResponse&, const PendingResponse&) = default;
    FIELDS(to, operation, results, outstanding)
  };
  /// Completes one result of a pending response.
  struct Respond {
    std::uint64_t response = 0;
    std::size_t index = 0;
    friend bool operator==(const Respond&, const Respond&) = default;
    FIELDS(response, index)
  };
  /// Deletes the records before the snapshots that start at `offset`.
  struct Prune {
    TopicPartition partition;
    Offset offset;
    friend bool operator==(const Prune&, const Prune&) = default;
    FIELDS(partition, offset)
  };
  friend bool operator==(const ShareCoordinator&, const ShareCoordinator&) = default;
  FIELDS(runtime_, responses_, next_response_, prune_at_)

 private:
  ShareStateResult handle(ShareStateOperation operation, const ShareState& request, Respond respond,
                          const ShareContext& context);
  void complete(Respond respond, ErrorCode error, Turn& turn);
  void write_snapshots(std::int32_t partition, const ShareContext& context);

  CoordinatorRuntime<Shard, TaggedUnion<Respond, Prune, ShareStateStored>> runtime_;
  std::map<std::uint64_t, PendingResponse> responses_;
  std::uint64_t next_response_ = 0;
  Instant prune_at_ = kNever;
};

}  // namespace kafkasim::core
