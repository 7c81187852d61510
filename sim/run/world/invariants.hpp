// White-box invariants: what no run may break, looked at by the events that can break them. The names are those of
// Kafka's published TLA+ models.
#pragma once

#include <map>
#include <set>
#include <string>
#include <type_traits>
#include <utility>
#include <vector>

#include "core/base/dense_map.hpp"
#include "core/base/id_map.hpp"
#include "core/protocol/notes.hpp"
#include "sim/run/net/topology.hpp"
#include "sim/run/world/quorum_invariants.hpp"

namespace kafkasim {
namespace core {
class Log;
}  // namespace core
}  // namespace kafkasim

namespace kafkasim::sim {

struct World;

/// Why a partition may have lost committed records: then StrongIsr, WeakIsr and CommittedStays are no longer asked of
/// it.
enum class Excuse : std::uint8_t { unclean_election, data_loss, older_release };

/// A value. A breach is a broken INVARIANT: ours, never Kafka's. Before Kafka 2.1, replication itself could lose
/// committed records and let replicas diverge. There, a breach of the last three rules or of LogMatching is an outcome.
///
/// LeaderInIsr     a leader is in sync; ISR and ELR are disjoint sets of replicas
/// OneLeader       an epoch of a partition has one leader; epochs only grow, and do so with every new leader
/// LogMatching     what two replicas hold at the same offset from the same epoch is the same batch after the same batch
///                 (of a compacted log, which each replica cleans by itself: what both still hold)
///                 (not asked of an epoch whose leader lost the end of its log: back before another is elected, it
///                 leads on in that epoch and writes other batches to the same offsets)
/// HighWatermark   log start <= high watermark <= log end; a leader's never goes back within its epoch
/// StrongIsr       what is below the high watermark of any broker that takes itself for the leader is on every member
/// of
///                 the ISR as the controller knows it
/// WeakIsr         the same of every member of the ISR as that broker knows it
/// CommittedStays  what was once below a high watermark is on every later leader and member of the ISR
class Invariants {
 public:
  /// `what`: a note, by its own type.
  template <class What>
  void note(const World& world, HostIndex who, const What& what) {
    on(world, who, what);
    if constexpr (requires { quorum_.on(world, what); }) quorum_.on(world, what);
  }
  const QuorumInvariants& quorum() const { return quorum_; }
  /// A replica's disk lost records that its process had written (power, a damaged or emptied directory).
  void data_lost(TopicPartition tp, HostIndex who);
  const IdMap<TopicPartition, Excuse>& excused() const { return excused_; }
  /// An epoch of the partition was written twice (see LogMatching): its replicas may differ for ever.
  bool written_twice(TopicPartition tp) const {
    const auto at = written_twice_.lower_bound({tp, LeaderEpoch{}});
    return at != written_twice_.end() && at->first == tp;
  }

  friend bool operator==(const Invariants&, const Invariants&) = default;
  FIELDS(quorum_, leaders_, marks_, committed_, excused_, written_twice_)

 private:
  void on(const World& world, HostIndex who, const BecameLeader& note);
  void on(const World& world, HostIndex who, const HighWatermarkMoved& note);
  void on(const World& world, HostIndex who, const PartitionChanged& note);
  void on(const World& world, HostIndex who, const LogAppended& note);
  void on(const World& world, HostIndex who, const LogTruncated& note);
  void on(const World& world, HostIndex who, const TopicDeleted& note);
  template <class Other>
  void on(const World&, HostIndex, const Other&) {
    static_assert(!std::is_same_v<Other, Note>, "a note is told by its own type");
  }

  /// The last record below a high watermark: it stands for all before it, by LogMatching.
  struct Committed {
    Offset offset;
    LeaderEpoch epoch;
    friend bool operator==(const Committed&, const Committed&) = default;
    FIELDS(offset, epoch)
  };
  bool is_excused(TopicPartition tp) const { return !excused_.empty() && excused_.contains(tp); }
  void excuse(TopicPartition tp, Excuse why);
  /// `truly`: the partition as the controller knows it; null: it does not.
  void committed_on(const World& world, TopicPartition tp, const PartitionRegistration* truly,
                    const std::vector<BrokerId>& isr, Committed last, const char* rule);
  /// A breach that Kafka itself has before release 2.1.
  void unsafe(const World& world, TopicPartition tp, const std::string& what);

  /// How what two logs hold compares: all that the first one holds is in the second one; it matches as far as that can
  /// be asked; it does not.
  enum class Match : std::uint8_t { whole, in_part, none };
  Match match(const core::Log& a, const core::Log& b, TopicPartition tp, Offset from) const;
  using EpochSet = std::set<std::pair<TopicPartition, LeaderEpoch>>;

  struct Mark {
    LeaderEpoch epoch;
    Offset high_watermark;
    friend bool operator==(const Mark&, const Mark&) = default;
    FIELDS(epoch, high_watermark)
  };
  struct Leader {
    HostIndex host;
    Committed inherited;  ///< What was committed before this leader epoch, or any later one, began on its leader.
    friend bool operator==(const Leader&, const Leader&) = default;
    FIELDS(host, inherited)
  };
  QuorumInvariants quorum_;
  std::map<std::pair<TopicPartition, LeaderEpoch>, Leader> leaders_;     // who led each epoch
  DenseMap<HostIndex, PartitionMap<Mark>> marks_;                        // a leader's high watermark in its epoch
  PartitionMap<Committed> committed_;                                    // the furthest any leader has got
  IdMap<TopicPartition, Excuse> excused_;
  EpochSet written_twice_;  // epochs whose leader lost the end of its log
};

}  // namespace kafkasim::sim
