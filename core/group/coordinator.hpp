// The group coordinator of one broker: the groups whose `__consumer_offsets` partition it leads (R5.1).
// Single events in, replies and writes out; a reply may come in a later turn.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string_view>
#include <utility>
#include <vector>

#include "core/base/boxed.hpp"
#include "core/base/fields.hpp"
#include "core/base/special_members.hpp"
#include "core/coordinator/pending_write.hpp"
#include "core/coordinator/shards.hpp"
#include "core/group/classic/classic_group.hpp"
#include "core/group/deadlines.hpp"
#include "core/group/group_description.hpp"
#include "core/group/group_shard.hpp"
#include "core/group/offsets.hpp"
#include "core/protocol/catalogue.hpp"
#include "core/protocol/config.hpp"
#include "core/protocol/effects.hpp"

namespace kafkasim::core {

class ConsumerGroup;
struct ConsumerGroups;
struct ConsumerOperation;
struct UnconfirmedChange;

class GroupCoordinator {
 public:
  GroupCoordinator();
  GroupCoordinator(CataloguePtr catalogue, const BrokerConfig& config);
  SPECIAL_MEMBERS(GroupCoordinator);

  static std::int32_t partition_for(std::string_view group, std::int32_t partitions) {
    return coordinator_partition(group, partitions);
  }
  /// With this catalogue and as many partitions as the topic has; offsets.topic.num.partitions until that is told.
  std::int32_t partition_for(GroupId group) const;
  void set_partitions(std::int32_t count) { partitions_ = count; }
  /// A new value of group.consumer.assignment.interval.ms.
  void set_dynamic_settings(const BrokerConfig& config) {
    config_.group_consumer_assignment_interval = config.group_consumer_assignment_interval;
    config_.consumer_groups = config.consumer_groups;
  }

  // --- partitions of the offsets topic -------------------------------------------------------------------------

  /// This broker leads `partition` now. Until load() its groups answer COORDINATOR_LOAD_IN_PROGRESS.
  void on_elected(std::int32_t partition, LeaderEpoch epoch, Turn& turn);
  /// Everything the partition's log holds, in log order. Every persisted member gets a fresh session timer (R5.2).
  /// Ignored unless the partition is loading in that `epoch`: it was overtaken by another election, or the broker led
  /// the partition already and stays active. So after every on_elected one load may follow, whatever the state was.
  /// `long_ago`: the broker has led for long, so the phase of its sweeps is drawn.
  void load(std::int32_t partition, LeaderEpoch epoch, const std::vector<RecordContentsPtr>& log, Turn& turn,
            bool long_ago = false);
  /// No longer the leader: everything parked is answered NOT_COORDINATOR, the groups are forgotten.
  void on_resigned(std::int32_t partition, Turn& turn);
  bool leads(std::int32_t partition) const;
  bool loading(std::int32_t partition) const;
  /// See Shards::version().
  std::uint64_t version() const { return shards_.version(); }

  // --- requests: answered through turn.out.reply, now or later ---------------------------------------------------

  /// Call it before each request and each timer. Only consumer groups depend on the metadata.
  void on_metadata(const MetadataImage& image);
  void on_consumer_heartbeat(RequestToken from, const ConsumerGroupHeartbeatRequest& request,
                             const MetadataImage& image, Turn& turn);
  void on_join(RequestToken from, JoinGroupRequest&& request, Turn& turn);
  void on_sync(RequestToken from, SyncGroupRequest&& request, Turn& turn);
  void on_heartbeat(RequestToken from, const HeartbeatRequest& request, Turn& turn);
  void on_leave(RequestToken from, const LeaveGroupRequest& request, Turn& turn);
  /// `omitted`: the error of partitions that the broker has removed from the request. It replaces a success.
  void on_offset_commit(RequestToken from, const OffsetCommitRequest& request, Turn& turn,
                        ErrorCode omitted = ErrorCode::NONE);
  /// Removes the topic's offsets from all groups that are loaded here (OP-4).
  void on_topic_deleted(TopicId topic, Turn& turn);
  /// An operator's: the group has to be Empty.
  void on_delete_group(RequestToken from, const DeleteGroupsRequest& request, Turn& turn);
  void on_offset_fetch(RequestToken from, const OffsetFetchRequest& request, Turn& turn);
  /// `terms`: of the verification that preceded it (KIP-890).
  void on_txn_offset_commit(RequestToken from, const TxnOffsetCommitRequest& request, const AppendTerms& terms,
                            Turn& turn);
  /// TimerKey{TimerKind::group, 0}: the only timer this component sets.
  void on_timer(Turn& turn);

  // --- transactions ------------------------------------------------------------------------------------------------

  /// A transaction that may have committed offsets here has ended: its marker goes to that partition (R4.12). What
  /// became of it comes from take_marked() under `ticket`.
  void write_marker(std::uint64_t ticket, std::int32_t partition, const WriteTxnMarkersRequest::Marker& marker,
                    Turn& turn);
  struct Marked {
    std::uint64_t ticket = 0;
    ErrorCode error = ErrorCode::NONE;
    friend bool operator==(const Marked&, const Marked&) = default;
    FIELDS(ticket, error)
  };
  std::vector<Marked> take_marked() { return std::exchange(marked_, {}); }
  bool has_marked() const { return !marked_.empty(); }

  // --- log writes --------------------------------------------------------------------------------------------------

  /// What this turn wants appended, oldest first. Take it after every call of this class.
  std::vector<PendingWrite> take_writes();
  bool has_writes() const { return !writes_.empty(); }
  /// The log has accepted a write. The decisions of a consumer group are reported now, because they are final.
  void on_appended(std::uint64_t token, Turn& turn);
  /// The end of a write: NONE once the high watermark has passed it, or the error with which the append was refused
  /// (NOT_ENOUGH_REPLICAS, NOT_LEADER_OR_FOLLOWER, ...), which may come at once. Per partition in the order written.
  /// The broker sets no time limit of its own: offsets.commit.timeout.ms is kept here. Loss of the leadership is told
  /// by on_resigned; a token from before it is ignored.
  void on_write_done(std::uint64_t token, ErrorCode error, Turn& turn);

  // --- views -------------------------------------------------------------------------------------------------------

  /// A classic group or a consumer group. These return nothing if this broker does not know the group or the member.
  std::optional<GroupSummary> summary(GroupId id) const;
  std::optional<GroupDescription> describe(GroupId id) const;
  std::optional<MemberDescription> describe(GroupId id, const MemberId& member) const;
  /// The member of a consumer group that has `partition` assigned or pending revocation. Null if there is none.
  const MemberId* owner(GroupId id, TopicPartition partition) const;
  /// Whether a member of the group subscribes to the topic.
  bool subscribes(GroupId id, TopicId topic) const;
  /// Null unless this broker knows the group as a classic group.
  const ClassicGroup* group(GroupId id) const;
  /// Null unless this broker knows the group as a consumer group.
  const ConsumerGroup* consumer_group(GroupId id) const;
  /// The first call creates them. Tests select older rules here.
  ConsumerGroups& consumer_groups();
  /// Committed (not pending) offsets of a group; empty when unknown here.
  const CommittedOffsets& committed(GroupId id) const;
  /// The partitions for which an open transaction holds an offset of the group.
  std::set<TopicPartition> unstable(GroupId id) const;
  /// Join, sync and session limits now running.
  const Deadlines& deadlines() const { return deadlines_; }
  /// The time to which the timer is set.
  const Instant& timer_deadline() const { return armed_; }

  friend bool operator==(const GroupCoordinator&, const GroupCoordinator&) = default;
  FIELDS(config_, shards_, deadlines_, writes_, marked_, partitions_, next_token_, armed_, consumer_)
  NOT_STATE(catalogue_)

 private:
  using Route = Shards<GroupShard>::Route;
  Route route(GroupId group) { return shards_.route(partition_for(group)); }
  void group_wrote(GroupShard& shard, std::int32_t partition, GroupStep& step);
  void write(GroupShard& shard, std::int32_t partition, WriteInFlight::Kind kind, GroupMetadataRecord&& metadata,
             GroupRecords&& records, Instant now);
  void answer(GroupShard& shard, DeferredReply&& reply, bool own, Turn& turn);
  void apply(GroupShard& shard, std::int32_t partition, const WriteInFlight& write, ErrorCode error, Turn& turn);
  void expire_waits(GroupShard& shard, std::int32_t partition, Turn& turn);
  void sweep(GroupShard& shard, std::int32_t partition, Turn& turn);
  void sweep_consumer_groups(GroupShard& shard, std::int32_t partition, Turn& turn);
  void arm(Turn& turn);
  void delete_offsets(const Route& to, RequestToken from, const DeleteGroupsRequest& request, Turn& turn);

  // coordinator_consumer.cpp
  ConsumerOperation begin(GroupId group, const Turn& turn);
  bool finish(const Route& to, ConsumerOperation&& operation, Turn& turn);
  template <class Answer>
  void finish(const Route& to, ConsumerOperation&& operation, RequestToken from, Answer response, Turn& turn);
  void confirm(GroupShard& shard, std::uint64_t token, ErrorCode error, Turn& turn);
  void revert(GroupShard& shard, UnconfirmedChange&& change, ErrorCode error, Turn& turn);
  void start_consumer_timers(GroupId id, const Turn& turn);
  void replay_consumer_records(const GroupRecords& records);
  std::vector<GroupId> consumer_groups_of(std::int32_t partition) const;
  bool on_consumer_deadline(const Route& to, const DeadlineKey& key, Turn& turn);
  void join_consumer_group(const Route& to, RequestToken from, const JoinGroupRequest& request, Turn& turn);
  void sync_consumer_group(const Route& to, RequestToken from, const SyncGroupRequest& request, Turn& turn);
  ErrorCode classic_heartbeat(const Route& to, const HeartbeatRequest& request, Turn& turn);
  bool leave_consumer_group(const Route& to, const LeaveGroupRequest& request, std::vector<ErrorCode>& errors,
                            Turn& turn);
  void delete_consumer_group(ConsumerOperation& operation);
  void delete_consumer_group(const Route& to, GroupId id, GroupRecords&& tombstones, Turn& turn);

  // coordinator_migration.cpp
  ErrorCode prepare_upgrade(ClassicGroup& classic, const std::string& client, Turn& turn);
  ErrorCode create_consumer_group(GroupShard& shard, const ConsumerGroupHeartbeatRequest& request,
                                  ConsumerOperation& operation, Turn& turn);
  void downgrade(GroupShard& shard, ConsumerOperation& operation, Turn& turn);

  CataloguePtr catalogue_;
  BrokerConfig config_;
  Shards<GroupShard> shards_;
  Deadlines deadlines_;
  std::vector<PendingWrite> writes_;  // not taken yet; empty between turns
  std::vector<Marked> marked_;        // the same
  std::int32_t partitions_ = 0;       // of the offsets topic
  std::uint64_t next_token_ = 1;
  Instant armed_ = kNever;
  Boxed<ConsumerGroups> consumer_;  // null until there is a consumer group
};

}  // namespace kafkasim::core
