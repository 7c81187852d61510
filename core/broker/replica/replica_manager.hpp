// The replicas of one broker and everything that waits for them (Kafka's ReplicaManager).
#pragma once

#include <boost/container/small_vector.hpp>
#include <optional>
#include <utility>
#include <vector>

#include "core/base/fields.hpp"
#include "core/base/id_map.hpp"
#include "core/base/rules.hpp"
#include "core/broker/alter_partition_manager.hpp"
#include "core/broker/replica/cleaner_thread.hpp"
#include "core/broker/replica/delayed_operations.hpp"
#include "core/broker/replica/idle_partitions.hpp"
#include "core/broker/replica/partition_table.hpp"
#include "core/broker/replica/purgatory.hpp"
#include "core/broker/replica/replication_quota.hpp"
#include "core/log/log_dir.hpp"
#include "core/protocol/catalogue.hpp"
#include "core/protocol/config.hpp"
#include "core/protocol/effects.hpp"

namespace kafkasim::core {

/// Owns the partitions, the log directory with the replayed metadata, the purgatories and the ISR changes under way.
/// Its files: replica_manager.cpp (metadata, periodic tasks), replica_produce.cpp, replica_fetch.cpp,
/// replica_follow.cpp, replica_dirs.cpp, replica_retention.cpp, replica_delete.cpp, replica_flush.cpp,
/// replica_throttling.cpp, replica_cleaning.cpp.
class ReplicaManager {
 public:
  ReplicaManager() = default;
  ReplicaManager(BrokerId self, const BrokerConfig& config, const Rules& rules, CataloguePtr catalogue,
                 NodeId controller, LogDir disk);

  // --- metadata --------------------------------------------------------------------------------------------------

  const MetadataImage& image() const { return disk_.metadata; }
  /// In ZooKeeper mode, the requests of the controller change the image directly.
  MetadataImage& metadata_cache() { return disk_.metadata; }
  /// The observer fetched committed records; nothing is done about them until apply().
  void replay(const std::vector<MetadataRecord>& records);
  /// The disk had lost the metadata log: the controller sent a snapshot (KIP-630).
  void load_snapshot(const MetadataImage& image) { disk_.metadata = image; }
  /// What a metadata change asks the rest of the broker to do about one partition.
  struct Transition {
    TopicPartition partition;
    Partition::Role role = Partition::Role::none;
    BrokerId leader;                 // whom to follow
    bool leader_epoch_grew = false;  // fetchers restart, coordinators load
    friend bool operator==(const Transition&, const Transition&) = default;
    FIELDS(partition, role, leader, leader_epoch_grew)
  };
  /// Brings this broker's replicas of these partitions to what the image says: leaders first (R3.34).
  std::vector<Transition> apply(const std::vector<TopicPartition>& changed, Turn& turn);
  /// A process starts: what lies on its disk and belongs to others by now is deleted.
  void remove_strays(Turn& turn);
  /// Deletes the replicas of topics that the image shows as deleted, even if the name exists again. Returns them.
  std::vector<TopicPartition> remove_deleted_topics(Turn& turn);
  /// All partitions of the image that have a replica here.
  std::vector<TopicPartition> assigned() const;

  // --- tasks -----------------------------------------------------------------------------------------------------

  /// Starts the periodic tasks. `formed`: they have run for long, so their phases are drawn.
  void start(bool formed, Turn& turn);
  /// isr_check, high_watermark_checkpoint, produce_purgatory, fetch_purgatory, delete_purgatory, alter_partition,
  /// log_retention.
  void on_timer(TimerKey key, Turn& turn);
  AlterPartitionManager& alter_partition() { return alter_; }
  void on_alter_response(ChannelId channel, Correlation correlation, AlterPartitionResponse&& response, Turn& turn);
  void on_isr_results(const std::vector<AlterPartitionResponse::Partition>& results, Turn& turn);

  // --- requests: answered through turn.out, now or later ------------------------------------------------------------

  /// What a coordinator said of each partition of a transactional produce (KIP-890), in the order of the request.
  struct Verified {
    ErrorCode error = ErrorCode::NONE;
    std::uint64_t guard = 0;
    friend bool operator==(const Verified&, const Verified&) = default;
    FIELDS(error, guard)
  };
  void on_produce(RequestToken from, ProduceRequest&& request, Turn& turn, const std::vector<Verified>& verified = {});
  /// Whether the coordinator has to be asked before that batch is appended: then with a guard.
  Verified begin_verification(TopicPartition tp, const Batch& batch, bool bumps_epoch, Turn& turn);
  /// A marker for a group coordinator to write, in a partition of the offsets topic.
  struct GroupMarker {
    std::uint64_t ticket = 0;
    TopicPartition partition;
    WriteTxnMarkersRequest::Marker marker;
  };
  /// Markers are written like acks=all (R4.14). What is returned ends by marker_written(), now or later.
  std::vector<GroupMarker> on_markers(RequestToken from, const WriteTxnMarkersRequest& request, Turn& turn);
  void marker_written(std::uint64_t ticket, ErrorCode error, Turn& turn);
  void on_fetch(RequestToken from, FetchRequest&& request, Turn& turn);
  void on_delete_records(RequestToken from, const DeleteRecordsRequest& request, Turn& turn);
  ListOffsetsResponse list_offsets(const ListOffsetsRequest& request) const;
  OffsetForLeaderEpochResponse offsets_for_leader_epochs(const OffsetForLeaderEpochRequest& request) const;
  void on_connection_closed(std::uint32_t connection, const Turn& turn);

  // --- the broker's own users ---------------------------------------------------------------------------------------

  /// A coordinator's batch, acks=all (R5.4): the caller waits for the high watermark itself.
  ProduceAppend append(TopicPartition tp, Batch batch, Turn& turn, const AppendTerms& terms = {});
  /// One partition of a fetch response arrived at the follower (R2.5).
  FollowerStep follow(const FetchResponse::Partition& response, const FetchRequest::Partition& requested, Turn& turn);
  /// The leader's offsets for a replica out of range (R2.36).
  FollowerStep follow_leader_offsets(TopicPartition tp, Offset leader_log_start, Offset leader_log_end,
                                     LeaderEpoch requested_epoch, Turn& turn);
  /// One partition of an OffsetForLeaderEpoch response arrived at the follower (R2.35).
  FollowerStep follow_epoch_end(const OffsetForLeaderEpochResponse::Partition& response,
                                const OffsetForLeaderEpochRequest::Partition& requested, Turn& turn);
  /// Whether this process has seen a topic with throttled replicas. Until then it measures no rates.
  bool throttles() const { return throttles_; }
  /// Whether the next fetch must leave this replica out, because it lags and the follower's quota is exceeded (R2.8).
  bool follower_throttles(const Partition& partition, Turn& turn);
  /// Grows when something besides follow() may have changed what followers' fetches ask for.
  std::uint64_t unrest() const { return unrest_; }
  /// Partitions of the coordinators' topics whose high watermark or leadership moved since the last call.
  std::vector<TopicPartition> take_touched() { return std::exchange(touched_, {}); }
  bool has_touched() const { return !touched_.empty(); }
  /// The same for the partitions of all topics, but only if the scenario has share groups.
  std::vector<TopicPartition> take_advanced() { return std::exchange(advanced_, {}); }
  bool has_advanced() const { return !advanced_.empty(); }
  /// Advances the log start offset of a partition that this broker leads, without waiting for the followers.
  void prune(TopicPartition tp, Offset before, Turn& turn);
  /// The error for a partition that has no replica here.
  ErrorCode missing(TopicPartition tp) const;
  CurrentLeader leader_hint(TopicPartition tp) const;

  // --- log directories: replica_dirs.cpp ---------------------------------------------------------------------------

  /// A starting broker loads its logs. After an unclean shutdown it truncates damaged ones. Returns false if it cannot
  /// load one, so that it has to halt (R1.34, R1.39).
  bool check_logs(Turn& turn);
  /// What the disk does to every access from now on. Noticed by the next append or checkpoint (R6.5).
  void set_broken(std::int32_t dir, bool broken) { disk_.dirs.at(static_cast<std::size_t>(dir)).broken = broken; }
  /// No replica has gone offline since the last take_offline(), and the broker can go on.
  bool sound() const { return went_offline_.empty() && !must_halt(); }
  /// Replicas that went offline since the last call; their partitions are gone from here already.
  std::vector<TopicPartition> take_offline() { return std::exchange(went_offline_, {}); }
  std::vector<TopicPartition> offline_replicas() const { return disk_.offline_replicas(); }
  /// A broker cannot run without the directory of the metadata log, or without any. Before KIP-112 it needs all of them
  /// (R6.5, R3.20).
  bool must_halt() const { return must_halt_; }
  /// `has_metadata_log`: the first directory holds the metadata log, as in KRaft mode.
  void open_dirs(bool has_metadata_log = true);

  // --- state -------------------------------------------------------------------------------------------------------

  const Partition* partition(TopicPartition tp) const { return partitions_.find(tp); }
  void add_earlier_producer(TopicPartition tp, ProducerId producer) {
    if (Partition* replica = find(tp)) replica->log().add_earlier_producer(producer);
  }
  /// Prefetches what an append of the batch touches. The cache misses of a message's partitions then overlap.
  void expect_append(TopicPartition tp, const Batch& batch) const {
    const Partition* const here = partition(tp);
    if (here == nullptr) return;
    here->log().batches().expect_append();
    here->log().producers().entries().look_ahead(batch.producer_id);
  }
  const PartitionTable& partitions() const { return partitions_; }
  const Catalogue& catalogue() const { return *catalogue_; }
  const LogDir& disk() const { return disk_; }
  /// The topic's settings have changed: its replicas here follow them from now on.
  void reconfigure(TopicId topic, Turn& turn);
  const BrokerConfig& config() const { return config_; }
  /// Other settings of this broker: its replicas follow those that their topics do not say themselves.
  void set(const BrokerConfig& config, Turn& turn);
  /// Batches wholly below `offset` are never needed again here (see Log::retire_below).
  void retire_below(TopicPartition tp, Offset offset);

  std::size_t parked_produces() const { return produces_.size(); }
  const Purgatory<ParkedFetch>& waiting_fetches() const { return fetches_; }
  const Purgatory<ParkedProduce>& waiting_produces() const { return produces_; }

  // --- start and end -----------------------------------------------------------------------------------------------

  /// The process reads the clean-shutdown marker, which is gone then (R1.33). Unknown: the last end was unclean.
  BrokerEpoch take_clean_shutdown() { return disk_.take_clean_shutdown().value_or(BrokerEpoch{}); }
  /// Clean stop: flush every log, write the checkpoints and the clean-shutdown marker (R1.33).
  void close_cleanly(BrokerEpoch epoch, Turn& turn);
  /// The log directory as the process leaves it.
  LogDir take_disk() &&;

  friend bool operator==(const ReplicaManager&, const ReplicaManager&) = default;
  FIELDS(self_, config_, throttles_, leader_quota_, follower_quota_, caught_up_, rules_, disk_, partitions_, produces_,
         fetches_, sessions_, unrest_, deletes_, alter_, touched_, advanced_, next_marker_, closed_cleanly_,
         went_offline_, retention_armed_, started_, flushed_at_, cleaner_, has_metadata_log_, must_halt_)
  NOT_STATE(catalogue_, idle_)

 private:
  View view(const Turn& turn) const { return {turn.now, disk_.metadata, turn.wall}; }
  Partition* find(TopicPartition tp) { return partitions_.find(tp); }
  Partition& hosted(TopicPartition tp, const Turn& turn);
  void remove(TopicPartition tp, Turn& turn);
  void recheck_all(TopicPartition tp, Turn& turn);
  ReplicaSettings settings(TopicId topic) const;
  /// What the topic says, and this broker's own defaults for the rest.
  TopicConfig topic_config(TopicId topic) const;

  /// Partitions that grew in one step, and those of them whose high watermark moved with it.
  struct Appended {
    SmallVector<TopicPartition, 4> grown;
    SmallVector<TopicPartition, 4> moved;
  };

  // Something happened to a partition: its waiters are looked at again (R2.13, R2.40, R2.43).
  void on_high_watermark(Partition& partition, Turn& turn);
  void recheck_produces(TopicPartition tp, Turn& turn);
  void recheck_fetches(TopicPartition tp, Turn& turn);
  void recheck_deletes(TopicPartition tp, Turn& turn);
  void answer_delete(const ParkedDelete& request, Turn& turn) const;
  void propose_isr(Partition& partition, Turn& turn);
  void settle_step(Partition& partition, const FollowerStep& step, Turn& turn);

  ParkedProduce::Part append_part(ProduceRequest::Partition& request, Acks acks, const AppendTerms& terms,
                                  Appended& appended, Turn& turn);
  void answer_or_park(ParkedProduce&& produce, Turn& turn);
  void after_append(const Appended& appended, Turn& turn);
  void answer_produce(const ParkedProduce& produce, Turn& turn) const;
  void answer_markers(const ParkedProduce& produce, Turn& turn) const;
  FetchEffects read_for_consumer(const Partition& partition, const FetchRequest::Partition& part,
                                 const ParkedFetch& fetch, std::int64_t max_bytes, bool at_least_one,
                                 FetchResponse::Partition& answer, const Turn& turn);
  bool omits_unchanged(const ParkedFetch& fetch) const;
  bool is_unchanged(const FetchRequest::Partition& part);
  void answer_fetch(const ParkedFetch& fetch, Turn& turn);
  bool satisfied(const ParkedFetch& fetch, TopicPartition touched, Turn& turn);
  // replica_throttling.cpp
  void follow_throttles(TopicId topic, const Turn& turn);
  bool leader_throttles(const Partition& partition, const FetchRequest::Partition& part, BrokerId follower, Turn& turn);
  void record_sent(const FetchResponse& response, BrokerId follower, const Turn& turn);
  void record_received(const Partition& partition, const FetchResponse::Partition& response, std::int64_t bytes,
                       const Turn& turn);
  bool has_no_lag(TopicPartition tp) const;
  // Fetches of followers, and the partitions in them that need no look.
  FetchSession& continue_session(RequestToken from, FetchRequest& request, const Turn& turn);
  void keep_quiet(FetchSession& session, const FetchRequest& request, const Turn& turn);
  const FetchSession* session_of(const ParkedFetch& fetch) const;
  /// Something is about to happen to the partition that a follower may have to hear of, or that its times count for.
  void disturb(TopicPartition tp, const Turn& turn) {
    idle_.remove(tp);
    for (FetchSession& session : sessions_)
      if (session.mask.may_have(tp)) disturb(session, tp, turn);
  }
  void disturb(FetchSession& session, TopicPartition tp, const Turn& turn);
  void disturb_all(const Turn& turn);
  void disturb_all(FetchSession& session, const Turn& turn);
  void end_quiet(FetchSession& session, std::size_t index, const Turn& turn);
  ParkedFacts facts(const ParkedFetch& fetch, const FetchRequest::Partition& part) const;
  void check_isr(Turn& turn);
  void checkpoint_high_watermarks();
  void check_dirs(Turn& turn);
  void fail_dir(std::size_t dir, Turn& turn);
  /// The directory of `tp` takes `bytes` more. False: it does not, and is offline from now on.
  bool can_write(TopicPartition tp, std::int64_t bytes, Turn& turn) {
    for (const DirState& dir : disk_.dirs)
      if (dir.capacity != kUnlimited || dir.broken) return dir_takes(tp, bytes, turn);
    return true;  // whichever it lies in
  }
  bool dir_takes(TopicPartition tp, std::int64_t bytes, Turn& turn);
  std::int64_t used_bytes(std::int32_t dir) const;
  // replica_retention.cpp
  bool retention_matters(const Turn& turn) const;
  void arm_retention(bool formed, Turn& turn);
  /// Of the logs that are compacted, or of the others.
  void delete_old_segments(bool compacted, Turn& turn);
  // replica_cleaning.cpp
  static constexpr TimerKey kCleanerTimer{TimerKind::log_retention, 3};
  /// Unless it is awake, or would find nothing here.
  void wake_cleaner(const Partition& partition, Turn& turn);
  void wake_cleaner(Turn& turn);
  void clean_logs(Turn& turn);
  bool begin_pass(const Turn& turn);
  std::int64_t write_segment(Turn& turn);
  void cleaned_log_cut(const Partition& partition);
  // replica_flush.cpp
  static constexpr TimerKey kFlushTimer{TimerKind::log_retention, 2};
  void start_flusher(bool formed, Turn& turn);
  void flush_old_records(Turn& turn);
  /// The log is durable up to `to`: charge the disk.
  void note_roll(const Partition& partition, Decision roll, Turn& turn) const;
  void flushed(TopicPartition tp, Offset to, bool synced, Turn& turn);

  BrokerId self_;
  BrokerConfig config_;
  Rules rules_;
  CataloguePtr catalogue_;
  LogDir disk_;
  PartitionTable partitions_;
  Purgatory<ParkedProduce> produces_{TimerKind::produce_purgatory};
  Purgatory<ParkedFetch> fetches_{TimerKind::fetch_purgatory};
  std::vector<FetchSession> sessions_;  // by connection
  IdlePartitions idle_;
  std::uint64_t unrest_ = 0;
  Purgatory<ParkedDelete> deletes_{TimerKind::delete_purgatory};
  AlterPartitionManager alter_;
  std::vector<TopicPartition> touched_, advanced_;
  std::uint32_t next_marker_ = 0;  // names those that this broker has written
  std::optional<BrokerEpoch> closed_cleanly_;
  std::vector<TopicPartition> went_offline_;
  bool has_metadata_log_ = true, must_halt_ = false;
  bool retention_armed_ = false;
  Instant started_ = Instant::min();
  IdMap<TopicPartition, Instant> flushed_at_;  // kept while logs are flushed by time; none: started_
  CleanerThread cleaner_;
  bool throttles_ = false;
  ReplicationQuota leader_quota_, follower_quota_;
  IdMap<TopicPartition, bool> caught_up_;  // throttled followers: the last records reached the high watermark
};

}  // namespace kafkasim::core
