// The part of a broker's group coordinator that manages share groups. It stores them in __consumer_offsets (R5.60).
#pragma once

#include <cstdint>
#include <map>
#include <utility>

#include "core/base/fields.hpp"
#include "core/base/id_map.hpp"
#include "core/broker/share/coordinator_runtime.hpp"
#include "core/broker/share/state_persister.hpp"
#include "core/group/deadlines.hpp"
#include "core/share/share_group.hpp"

namespace kafkasim::core {

class ShareGroupCoordinator {
 public:
  explicit ShareGroupCoordinator(TopicId topic) : runtime_{topic} {}

  void on_heartbeat(RequestToken from, const ShareGroupHeartbeatRequest& request, const ShareContext& context);
  /// The share coordinator has initialized a share-partition, or the call has failed.
  void on_initialized(const StatePersister::Completed& completed, const ShareContext& context);

  void elect(const Partition& replica, bool at_once, Instant now) { runtime_.elect(replica, at_once, now); }
  void resign(std::int32_t partition);
  void on_high_watermark(const Partition& replica) { runtime_.on_high_watermark(replica); }
  void on_timer(const ShareContext& context);
  Instant next_deadline() const { return std::min(runtime_.next_deadline(), sessions_.next()); }
  bool has_work() const { return runtime_.has_finished(); }
  /// Sends the responses whose records are committed.
  void run(const ShareContext& context);

  /// Null unless this broker is the coordinator and knows the group.
  const ShareGroup* find(GroupId group, const ReplicaManager& replicas) const;

  struct Shard {
    LeaderEpoch epoch;
    bool loading = true;
    IdMap<GroupId, ShareGroup> groups;
    void replay(const ShareRecord& record);
    friend bool operator==(const Shard&, const Shard&) = default;
    FIELDS(epoch, loading, groups)
  };
  struct PendingResponse {
    RequestToken to;
    GroupId group;
    ShareGroupHeartbeatResponse response;
    friend bool operator==(const PendingResponse&, const PendingResponse&) = default;
    FIELDS(to, group, response)
  };
  /// The calls that initialize the new partitions of a topic.
  struct Initialization {
    std::int32_t partitions = 0;  // the size of the topic
    std::int32_t outstanding = 0;
    bool failed = false;
    friend bool operator==(const Initialization&, const Initialization&) = default;
    FIELDS(partitions, outstanding, failed)
  };
  friend bool operator==(const ShareGroupCoordinator&, const ShareGroupCoordinator&) = default;
  FIELDS(runtime_, sessions_, initializations_)

 private:
  std::int32_t partition_for(GroupId group, const ReplicaManager& replicas) const;
  ErrorCode apply(GroupId group, ShareGroup::Change&& change, const ShareContext& context);
  void restart_session(GroupId group, const std::string& member_id, const ShareContext& context);
  void initialize_partitions(const ShareGroupRecord& group, StatePersister& persister);

  CoordinatorRuntime<Shard, PendingResponse> runtime_;
  Deadlines sessions_;
  std::map<std::pair<GroupId, TopicId>, Initialization> initializations_;
};

}  // namespace kafkasim::core
