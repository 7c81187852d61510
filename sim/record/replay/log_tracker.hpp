// Records the curves of each partition and its replicas, and the leader that each broker and client believes in.
#pragma once

#include <cstdint>
#include <set>
#include <utility>
#include <vector>

#include "core/base/id_map.hpp"
#include "core/protocol/notes.hpp"
#include "sim/record/replay/curve.hpp"
#include "sim/run/net/topology.hpp"

namespace kafkasim::sim {
struct Facts;
struct World;
class JsonWriter;
}  // namespace kafkasim::sim

namespace kafkasim::sim::page {

struct Resolution;

/// The progress of the log cleaner at a given time.
struct CompactionProgress {
  Instant at{};
  std::int64_t upto = 0;     // end offset of the compacted part
  std::int64_t records = 0;  // removed so far
};

class LogTracker {
 public:
  struct Replica {
    HostIndex host = 0;
    Curve end, acknowledged;
    HostIndex source = 0;  // the broker that this replica fetches from; its own host if it is the leader
    bool offline = false;
    std::vector<std::pair<Instant, bool>> offline_changes{};
    bool moved = false;  // a reassignment has moved the partition off this broker
    std::vector<CompactionProgress> compacted{};
  };
  struct Partition {
    std::vector<Replica> replicas{};  // current and former replicas, sorted by broker id
    Curve high_watermark;
    BrokerId leader{};  // the one that the controller has registered
    bool has_followers = false;
    /// By broker or client: the leader that it believes in, from each time on.
    IdMap<HostIndex, std::vector<std::pair<Instant, BrokerId>>> beliefs{};
    std::vector<std::pair<Instant, std::int32_t>> recreations{};  // with the new topic's min.insync.replicas

    Replica* replica(HostIndex host);
    /// The highest log end offset that a replica ever had, and at least 1.
    std::int64_t max_offset() const;
    /// Adds the replicas that are new in `brokers`, and marks those that are missing from it as moved.
    void set_replicas(const World& world, const std::vector<BrokerId>& brokers, Duration min_plateau);
  };

  /// See Curve for `min_plateau`.
  LogTracker(const World& world, Duration min_plateau);

  /// Samples logs that lost data, and offline log directories. Call it after an event that may have changed a host.
  void update(const World& world, Instant at);
  void on(const World& world, HostIndex host, const LogAppended& note);
  void on(const World& world, HostIndex host, const LogTruncated& note);
  /// Returns whether the note came from the registered leader. Other notes are ignored.
  bool on(const World& world, HostIndex host, const HighWatermarkMoved& note);
  void on(const World& world, HostIndex host, const LogCompacted& note);
  void on(const World& world, HostIndex host, const PartitionChanged& note);
  void on(const World& world, const TopicDeleted& note);
  void on(const World& world, HostIndex host, const BecameLeader& note);
  void on(const World& world, HostIndex host, const BecameFollower& note);
  void on(const World& world, HostIndex host, const LeaderLearned& note);

  /// Returns null if the partition is not tracked.
  Partition* find(TopicPartition tp);
  const Partition* find(TopicPartition tp) const { return const_cast<LogTracker*>(this)->find(tp); }
  /// Writes the key `partitions`, and `left_out`: the number of partitions that were omitted as the least eventful.
  void write(JsonWriter& json, const World& world, const Facts& facts, const Resolution& resolution) const;

 private:
  Partition& add(const World& world, TopicPartition tp, const PartitionRegistration& registration);
  void write(JsonWriter& json, const World& world, const Resolution& resolution, const Partition& partition) const;
  std::set<TopicPartition> most_eventful(const Facts& facts) const;

  Duration min_plateau_;
  std::set<TopicId> topics_;
  IdMap<TopicPartition, Partition> partitions_;
};

}  // namespace kafkasim::sim::page
