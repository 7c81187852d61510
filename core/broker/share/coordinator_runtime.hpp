// Runs a coordinator for share groups on the partitions of an internal topic that the broker leads (R5.2-R5.4).
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <utility>
#include <vector>

#include "core/base/fields.hpp"
#include "core/broker/share/share_context.hpp"
#include "core/coordinator/coordinator_log.hpp"
#include "core/coordinator/pending_write.hpp"
#include "core/coordinator/shards.hpp"
#include "core/share/share_record_size.hpp"

namespace kafkasim::core {

/// A Shard is as Shards requires, and changes only by replay(const ShareRecord&). An Operation is what the owner wants
/// to do when a partition's log is committed, for example to send a response.
template <class Shard, class Operation>
class CoordinatorRuntime {
 public:
  explicit CoordinatorRuntime(TopicId topic) : log_{topic} {}

  TopicId topic() const { return log_.topic(); }
  Shards<Shard>& shards() { return shards_; }
  const Shards<Shard>& shards() const { return shards_; }

  /// The broker leads `replica`. `at_once`: it has done so for long, so loading takes no time.
  void elect(const Partition& replica, bool at_once, Instant now) {
    const std::int32_t partition = replica.topic_partition().partition;
    if (!shards_.elect(partition, replica.leader_epoch()).loading) return;
    const Duration cost = at_once ? Duration::zero() : load_time(replica.log().size_bytes());
    log_.begin_load(partition, replica.leader_epoch(), later(now, cost));
  }

  /// The operations that wait for the partition fail with NOT_COORDINATOR.
  void resign(std::int32_t partition) {
    finish(log_.take_committed(partition, Offset{kUnlimited}), ErrorCode::NOT_COORDINATOR);
    log_.resign(partition);
    shards_.resign(partition);
  }

  /// Fails the operations that have timed out, and completes the loads that are due. Returns the loaded partitions.
  std::vector<std::int32_t> on_timer(const ShareContext& context) {
    finish(log_.take_expired(context.turn.now), write_error(ErrorCode::REQUEST_TIMED_OUT));
    std::vector<std::int32_t> loaded;
    for (const auto& [partition, epoch] : log_.take_loaded(context.turn.now)) {
      Shard* const shard = shards_.loading_in(partition, epoch);
      if (shard == nullptr) continue;
      const Log& stored = context.replicas.partition(log_.partition(partition))->log();
      for (const Batch& batch : stored.batches())
        if (batch.contents && batch.last_offset() >= stored.log_start()) replay(*shard, *batch.contents);
      shard->loading = false;
      loaded.push_back(partition);
    }
    return loaded;
  }
  Instant next_deadline() const { return std::min(log_.next_load(), log_.next_deadline()); }

  /// Appends the records to the log of a loaded shard, and replays them. Returns the error for a client (R5.4).
  ErrorCode append(std::int32_t partition, ShareRecords records, const ShareContext& context) {
    if (records.empty()) return ErrorCode::NONE;
    Batch batch;
    batch.set_records(static_cast<std::int32_t>(records.size()));
    batch.size_bytes = share_batch_size(records);
    batch.max_timestamp = context.turn.wall;
    const RecordContentsPtr contents{RecordContents{std::move(records)}};
    batch.contents = contents;
    const ErrorCode error = context.replicas.append(log_.partition(partition), std::move(batch), context.turn).error;
    if (error == ErrorCode::NONE) replay(*shards_.find(partition), *contents);
    return write_error(error);
  }

  /// take_finished() returns the operation when all that the partition's log now holds is committed, or at `deadline`.
  void await_commit(std::int32_t partition, Operation operation, Instant deadline, const ShareContext& context) {
    const Partition* const replica = context.replicas.partition(log_.partition(partition));
    if (replica == nullptr) return finished_.push_back({std::move(operation), ErrorCode::NOT_COORDINATOR});
    waiting_.emplace(next_token_, std::move(operation));
    log_.wait(partition, {replica->log().log_end(), next_token_++, deadline});
    on_high_watermark(*replica);
  }
  void on_high_watermark(const Partition& replica) {
    finish(log_.take_committed(replica.topic_partition().partition, replica.high_watermark()), ErrorCode::NONE);
  }

  struct Finished {
    Operation operation;
    ErrorCode error = ErrorCode::NONE;
    friend bool operator==(const Finished&, const Finished&) = default;
    FIELDS(operation, error)
  };
  bool has_finished() const { return !finished_.empty(); }
  std::vector<Finished> take_finished() { return std::exchange(finished_, {}); }

  friend bool operator==(const CoordinatorRuntime&, const CoordinatorRuntime&) = default;
  FIELDS(log_, shards_, waiting_, finished_, next_token_)

 private:
  // __consumer_offsets also holds the records of consumer groups.
  static void replay(Shard& shard, const RecordContents& contents) {
    if (const auto* records = get_if<ShareRecords>(&contents))
      for (const ShareRecord& record : *records) shard.replay(record);
  }
  void finish(const std::vector<std::uint64_t>& tokens, ErrorCode error) {
    for (const std::uint64_t token : tokens) finished_.push_back({std::move(waiting_.extract(token).mapped()), error});
  }

  CoordinatorLog log_;
  Shards<Shard> shards_;
  std::map<std::uint64_t, Operation> waiting_;  // by token
  std::vector<Finished> finished_;              // empty between turns
  std::uint64_t next_token_ = 1;
};

}  // namespace kafkasim::core
