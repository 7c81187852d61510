// Each partition's logs over time, who is registered as its leader, and whom everybody takes for it.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <utility>
#include <vector>

#include "core/protocol/notes.hpp"
#include "sim/record/replay/curve.hpp"
#include "sim/run/net/topology.hpp"

namespace kafkasim::sim {
struct World;
class JsonWriter;
}  // namespace kafkasim::sim

namespace kafkasim::sim::page {

struct Detail;

/// A log was shortened: by truncation, or because a machine lost what was not on its disk.
struct Cut {
  Instant at{};
  HostIndex who = 0;
  std::int64_t from = 0, to = 0;  // offsets that went
  bool lost = false;              // with power or disk
};

/// What a log's cleaner had done by then.
struct Compacted {
  Instant at{};
  std::int64_t upto = 0;     // offset
  std::int64_t records = 0;  // that are gone
};

class Logs {
 public:
  struct Replica {
    HostIndex host = 0;
    Curve end, acknowledged;
    HostIndex source = 0;  // whom it copies from
    bool offline = false;
    std::vector<std::pair<Instant, bool>> offline_since{};
    bool moved = false;  // the partition has left its broker
    std::vector<Compacted> compacted{};
  };
  struct Registration {
    Instant at{};
    BrokerId leader;
    LeaderEpoch epoch;
    std::vector<BrokerId> isr;
    std::vector<BrokerId> replicas;  // by broker
  };
  struct Partition {
    TopicPartition tp;
    std::vector<Replica> replicas{};  // all there ever were, by broker
    Curve visible;
    std::vector<Registration> registrations{};
    std::map<HostIndex, std::vector<std::pair<Instant, BrokerId>>> beliefs{};
    std::vector<Cut> cuts{};
    std::vector<std::pair<Instant, std::int64_t>> starts{};  // where the log begins, when retention moved that

    Replica* replica(HostIndex host);
    const Replica* replica(HostIndex host) const;
    std::int64_t most() const;
    /// Replicas come and go with a reassignment.
    void place(const World& world, const std::vector<BrokerId>& brokers, Duration rest);
  };

  Logs(const World& world, Duration rest);

  /// Machines were struck: logs may be shorter, or out of reach.
  void look(const World& world, Instant at);
  void on(const World& world, HostIndex who, const LogAppended& note);
  void on(const World& world, HostIndex who, const LogTruncated& note);
  /// Was it the leader's?
  bool on(const World& world, HostIndex who, const HighWatermarkMoved& note);
  void on(const World& world, HostIndex who, const SegmentsDeleted& note);
  void on(const World& world, HostIndex who, const LogCompacted& note);
  void on(const World& world, HostIndex who, const PartitionChanged& note);
  void on(const World& world, HostIndex who, const BecameLeader& note);
  void on(const World& world, HostIndex who, const BecameFollower& note);
  void on(const World& world, HostIndex who, const LeaderLearned& note);

  /// Null when nobody is told of that partition.
  Partition* find(TopicPartition tp);
  const Partition* find(TopicPartition tp) const { return const_cast<Logs*>(this)->find(tp); }
  /// Key `partitions`, and `left_out`: how many have least to tell.
  void write(JsonWriter& json, const World& world, const Detail& detail) const;

 private:
  Partition& add(const World& world, TopicPartition tp, const PartitionRegistration& registration, Instant at);
  void write(JsonWriter& json, const World& world, const Detail& detail, const Partition& partition) const;
  std::set<TopicPartition> most_telling() const;

  Duration rest_;
  std::set<TopicId> topics_;
  std::map<TopicPartition, Partition> partitions_;
};

}  // namespace kafkasim::sim::page
