// The closed list of the causes of a wait. docs/reference/explanations.md states the condition of each.
#pragma once

#include "sim/analysis/causes/waits/chain_facts.hpp"

namespace kafkasim::sim {

/// What one chain of waits stands for.
struct ListedCause {
  enum class Kind : std::uint8_t {
    none,         // the list has nothing for this chain
    worded,       // `step` has its sentence
    busy_member,  // the member of `state` processes earlier records
    rebalance,    // a rebalance waits for `state`
    round_trip,   // a healthy request or its replication is on its way; `state` is the end of the chain
  };
  Kind kind = Kind::none;
  /// Its id selects the changes that `why` tries. The times in its clause are those of recorded events.
  FindingStep step{};
  TopicPartition partition{};  // that the sentence is about
  const Wait* state = nullptr;
  bool is_of_one_host = false;  // the sentence cannot name a further host
  bool is_plain_fault = false;  // the sentence states only a fault
  Message repeated{};           // the sentence for a wait in which this cause occurs at three or more times

  /// A second sentence on the same time: what has led to the cause, or why it lasted.
  FindingStep companion{};
  bool companion_leads = false;  // it comes first, and its id is that of the wait

  /// The deciding host and partition, and the recorded events behind the sentences. It lacks the chain's own fault.
  Explanation facts{};
  ImpairmentId fault{};
};

ListedCause listed_cause(const ChainFacts& facts);

/// The partition of a root has no leader or too small an ISR, whatever its client waits for at that time.
ListedCause unavailable_partition(const Analyzer& analyzer, const Wait& root, Instant at);

/// The sentence on a decision poll_interval_exceeded.
FindingStep late_poll(const Analyzer& analyzer, const DecisionFact& decision);

bool is_heartbeat(const Wait& wait);
/// Whether the next heartbeat ends the state.
bool has_heartbeat_timer(const Wait& wait);
/// The words for the state of a Kind::rebalance.
Message rebalance_part(const FactIndex& index, const Wait& state);

/// request_causes.cpp: why batches queue in a producer that is in the state `in_flight_limit`.
FindingStep queued_batches(const Analyzer& analyzer, const Wait& state);

/// The parts of the list that other files define. Each returns Kind::none if it does not apply.
namespace listed_causes {

using Chain = const ChainFacts&;

ListedCause worded(Cause id, FindingStep sentence, TopicPartition tp = {});
/// A sentence on a partition. An internal partition also gets its role.
Message about(const FactIndex& index, std::string_view id, TopicPartition tp,
              std::initializer_list<MessageArgument> arguments);

/// request_causes.cpp
ListedCause retried_batch(Chain chain);
ListedCause fetch_limit(Chain chain);
ListedCause limit_of_bytes(Chain chain);

/// companion_causes.cpp: a fact that replaces the chain, such as a fatal error.
ListedCause overriding_fact(Chain chain);
/// companion_causes.cpp: gives the cause its companion. That becomes the cause itself if the list has no sentence.
void add_companion(Chain chain, ListedCause& cause);

/// operations/load.cpp: applies the thought experiments and the measured bottleneck to a chain that has no fault.
void apply_load(Chain chain, ListedCause& cause);

}  // namespace listed_causes
}  // namespace kafkasim::sim
