// The recorded facts that belong to one chain of waits at one time.
#pragma once

#include "sim/analysis/causes/analyzer.hpp"
#include "sim/analysis/causes/slow_records.hpp"

namespace kafkasim::sim {

/// Each Explanation has the clauses of one kind of fact, and the cause that this fact stands for. It is empty if the
/// run has no such fact. wait_causes.cpp decides between the causes.
class ChainFacts {
 public:
  /// The wait lasts until `wait_end`.
  ChainFacts(const Analyzer& run, WaitChain waits, Instant time, Instant wait_end);

  const Analyzer& analyzer;
  WaitChain chain;
  const Instant at, until;

  const Impairment* fault = nullptr;  // the one that the chain ends in
  ImpairmentId leader_fault;          // it takes the place of the chain's end
  bool abandoned = false;             // the chain ends in a transaction that nothing will end
  const Wait* state = nullptr;        // the state that says most; it may be null

  Explanation of_state;            // only the cause that `state` stands for
  Explanation throttle;            // of a reassignment
  Explanation details;             // the events and constants that belong to `state`
  Explanation exit;                // the exception or record that ended the process
  Explanation outdated_software;   // it keeps the stopped server out of the cluster
  Explanation ended_membership;    // a librdkafka member ended it without telling the coordinator
  Explanation deleted_input;       // the group's topic
  Explanation slow_during_freeze;  // these three describe the wait without the chain
  Explanation wall_clock;
  Explanation permanent_failure;

  const Wait* find(WaitKind kind) const;
  bool is_state(WaitKind kind) const { return state != nullptr && state->kind == kind; }
  /// The kind of the fault, or of the fault that led to it. The chain must have one.
  ImpairmentKind fault_kind() const;
  bool has_fault(ImpairmentKind kind) const { return fault != nullptr && fault_kind() == kind; }
  bool has_client_fault() const;
  /// The state of the control plane that the chain ends in, if any.
  const Wait* control_state() const;
  /// A broker also waits for a healthy controller, for example until its previous session has expired.
  bool lacks_controller() const;
  /// Whether `state` is that of an application which processes, retries or does not poll.
  bool is_busy() const;
  /// Whether the group waits for a member to revoke or take over partitions in the consumer protocol.
  bool reconciles() const;
  /// The slow record that a member in the state `processing` has at this time.
  SlowWork slow_record_of(const Wait& wait) const;
  /// The first decision of one of these kinds about a host between two times.
  DecisionId decision(HostIndex host, std::initializer_list<Decision> kinds, Instant from, Instant to) const;

 private:
  void skip_unneeded_controller();
  void skip_unneeded_crash();
  const Wait* deciding_state() const;
};

/// A follower's fetcher waits for the leader's response or for its backoff.
inline bool is_fetcher_pause(const Wait& wait) {
  return wait.kind == WaitKind::replica_fetch_wait || wait.kind == WaitKind::fetch_backoff;
}

/// state_details.cpp: the events and constants that belong to the chain's state.
Explanation details_of_state(const ChainFacts& facts);
/// state_details.cpp: whether the timeline changes settings, so that their values at other times prove nothing.
bool alters_settings(const FactIndex& index);
/// state_details.cpp: the wrong clock that keeps the coordinator from computing an assignment.
Explanation wall_clock_of(const ChainFacts& facts);
/// wait_clauses.cpp: the states of the chain, followed by its facts. The cause is unknown.
Explanation clauses_of(const ChainFacts& facts);
/// wait_clauses.cpp: the interval around `at` in which a StepKind::recorded_state of the chain was true.
/// The result is empty if the recorded events do not show that state at `at`.
std::optional<Span> recorded_span(const Analyzer& analyzer, const WaitChain& chain, const FindingStep& step,
                                  Instant at);

}  // namespace kafkasim::sim
