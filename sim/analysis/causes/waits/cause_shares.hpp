// Measures how much of a wait each listed cause covers.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <tuple>
#include <utility>
#include <vector>

#include "sim/analysis/causes/analyzer.hpp"
#include "sim/analysis/causes/waits/listed_causes.hpp"

namespace kafkasim::sim {

struct GroupHistory;

/// One sample of one root, and the time that it stands for.
struct WaitSlice {
  const WaitRoot* root = nullptr;
  std::uint32_t sample = 0;
  Duration time{};
};

/// What the slices are a part of.
struct WaitExtent {
  Span span{};
  bool is_unbroken = false;  // something waited throughout `span`, also where there is no slice
  bool is_of_many = false;   // the slices come from the short waits of many records
  Duration of_record{};      // the latency of the records; zero if that is the time of the slices
  bool is_median = false;
  bool is_pause = false;
};

/// A cause, a companion or a part of a rebalance, with the samples in which it held.
struct CauseShare {
  using Chains = std::vector<std::pair<std::size_t, const ListedCause*>>;

  const ListedCause* first = nullptr;
  FindingStep step{};
  Duration time{};
  std::vector<std::size_t> samples{};  // ascending
  Chains chains{};                     // with their samples, in the same order

  ListedCause::Kind kind() const { return first->kind; }
  bool has_fault() const { return first->fault.has_value() || !first->facts.impairments.empty(); }
  static bool is_longer(const CauseShare& a, const CauseShare& b) { return a.time > b.time; }
};

/// The shares point into this object, so it cannot be copied.
class CauseShares {
 public:
  /// One sample that stands for several slices.
  struct Sample {
    WaitId root = 0;
    std::uint32_t number = 0;  // in WaitFacts::samples
    Duration time{};
    Span span{};
  };

  /// It needs at least one slice.
  CauseShares(const Analyzer& analyzer, const std::vector<WaitSlice>& slices, const WaitExtent& extent);
  CauseShares(const CauseShares&) = delete;
  CauseShares& operator=(const CauseShares&) = delete;

  const Analyzer& analyzer() const { return analyzer_; }
  const WaitExtent& extent() const { return extent_; }
  const std::vector<Sample>& samples() const { return samples_; }
  /// The causes, and the parts of rebalances. The longest comes first.
  const std::vector<CauseShare>& causes() const { return shares_; }
  const std::vector<CauseShare>& parts() const { return parts_; }
  /// The time that needs an explanation.
  Duration total() const { return total_; }

  const Wait& root() const { return analyzer_.wait(samples_.front().root); }
  /// Null for the wait of a producer. The first samples of a group's record can be those of its producer.
  const GroupHistory* group() const;
  const Impairment& fault_of(const ListedCause& chain) const { return analyzer_.facts.impairments[*chain.fault]; }

  /// Gives a share other chains.
  void recount(CauseShare& share, CauseShare::Chains chains) const;
  /// The time of the share's samples that are not marked.
  Duration uncovered(const CauseShare& share, const std::vector<bool>& is_covered) const;
  /// The faults that have a notable part of the share or of the wait.
  std::set<std::size_t> faults_of(const CauseShare& share) const;
  /// The chain whose id and host have the most time. A known id goes first.
  const ListedCause& deciding_chain(const CauseShare& share) const;
  /// Gives a step the id, and the period from the share's first sample to its last.
  FindingStep with_period(FindingStep step, const CauseShare& share, Cause id) const;

 private:
  void count(CauseShare& share, std::size_t sample, const ListedCause& chain) const;
  void read(std::size_t number);
  const ListedCause* unavailability(const Wait& root, Instant at, std::size_t phase);
  bool is_own_fault(const std::vector<const ListedCause*>& present) const;
  CauseShare& share_of(const ListedCause& chain);
  bool waited_for_heartbeat();
  void add_part(const ListedCause& chain, const std::vector<const ListedCause*>& present, std::size_t number);
  void drop_unreadable_records();
  void drop_overdue_heartbeats();
  void drop_masked_faults();
  void merge_repeats();

  const Analyzer& analyzer_;
  const WaitExtent& extent_;
  const std::vector<Sample> samples_;
  KnownChains known_;  // with indices into listed_
  std::deque<ListedCause> listed_;
  std::map<std::tuple<TopicPartition, HostIndex, std::size_t>, ListedCause> unavailable_;  // by root and phase
  std::vector<CauseShare> shares_, parts_;
  Duration total_{};
  std::optional<bool> has_heartbeat_;
};

}  // namespace kafkasim::sim
