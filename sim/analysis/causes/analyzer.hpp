// What the rules of the analysis share. Each rule is one file, and adds findings.
#pragma once

#include <map>
#include <vector>

#include "sim/analysis/causes/fact_index.hpp"
#include "sim/analysis/causes/wait_graph.hpp"
#include "sim/record/result/finding.hpp"
#include "sim/record/result/result.hpp"

namespace kafkasim::sim {

/// A root of the wait graph between two times.
struct WaitWindow {
  const WaitRoot* root = nullptr;
  Instant from{}, to{};
};

class Analyzer {
 public:
  Analyzer(const FactIndex& run, const Result& metrics);

  const FactIndex& index;
  const Facts& facts;
  const Result& result;
  const WaitGraph graph;
  std::vector<Finding> findings;

  /// Adds a finding. One that counts records joins an earlier one that has the same explanation at the same time.
  void add(Finding finding);

  /// These add a clause and its evidence.
  void cite(Explanation& why, ImpairmentId impairment) const;
  void cite_decision(Explanation& why, DecisionId decision) const;
  static void cite(Explanation& why, Message clause, Stamp stamp = {});

  /// The roots of a kind for one host, or for one group if the kind is `consume` or `rebalance`.
  const std::vector<const WaitRoot*>& roots(WaitKind kind, std::int32_t owner) const;
  const Wait& wait(WaitId id) const { return facts.waits.waits[id]; }
  /// The windows of those roots between two times, in the given partitions or, if none is given, in all.
  std::vector<WaitWindow> windows(WaitKind kind, std::int32_t owner, const std::vector<TopicPartition>& partitions,
                                  Instant from, Instant to) const;

  /// The decisions about one member, producer or broker.
  const std::vector<std::size_t>& decisions_about(HostIndex subject) const { return decisions_[subject]; }

  /// Counts the starts and ends of impairments, and the removals of members, up to a time. A chain of waits has the
  /// same explanation throughout one phase.
  std::size_t phase_at(Instant at) const;

 private:
  std::vector<Instant> phases_;
  std::map<std::pair<WaitKind, std::int32_t>, std::vector<const WaitRoot*>> roots_;
  std::vector<std::vector<std::size_t>> decisions_;
};

/// The cause that a decision stands for, or Cause::unknown.
Cause cause_of(const Facts& facts, DecisionId decision);

// --- Follow who waited for whom --------------------------------------------------------------------------------------

/// wait_causes.cpp: the cause that one chain shows at a time, and its clauses.
Explanation explain_chain(const Analyzer& run, const WaitChain& chain, Instant at);
/// The record that ended members of this member's group because they could not process it. Empty if none did.
Message failing_record(const Analyzer& run, HostIndex member);
/// wait_shares.cpp: shares out the time of the windows among the causes. The shares of `one_wait` are durations.
/// `latency` is the length of the waits to explain, if the windows hold many.
Explanation explain_waits(const Analyzer& run, const std::vector<WaitWindow>& windows, bool one_wait = true,
                          Duration latency = {});
/// throughput.cpp: names the limit if `why` blames the speed of a member between two times.
void explain_throughput(const Analyzer& run, Explanation& why, Instant from, Instant to);

/// latency.cpp: a finding that spans the windows and has their explanation.
Finding over_windows(const Analyzer& run, Harm harm, const std::string& of, const std::vector<WaitWindow>& windows,
                     Duration latency = {});
/// stalls.cpp: when the first member of the group started.
Instant group_start(const Analyzer& run, std::int32_t group);

void find_stalls(Analyzer& run);
void find_latency(Analyzer& run);
void find_lag(Analyzer& run);

// --- Follow the record -----------------------------------------------------------------------------------------------

void find_losses(Analyzer& run);
void find_copies(Analyzer& run);
void find_failures(Analyzer& run);
void find_cleanup(Analyzer& run);
/// cleanup.cpp: why a leader deleted records.
Explanation explain_deletion(const Analyzer& run, const DeletionFact& deletion);
void find_positions(Analyzer& run);
void find_processing(Analyzer& run);
/// It uses the findings of producers and groups, and fills `result.effects[].harmed`.
void find_effects(Analyzer& run, Result& result);
void find_queue_problems(Analyzer& run);

}  // namespace kafkasim::sim
