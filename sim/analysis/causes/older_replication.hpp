// Explains lost records and diverged replicas by the replication rules of older Kafka releases.
#pragma once

#include "sim/analysis/causes/analyzer.hpp"

namespace kafkasim::sim {

/// A lost batch. The partition is that of the explanation.
struct LostOffset {
  Offset last{};        // its last offset; unknown if no fact has it
  LeaderEpoch epoch{};  // of its append
  Instant acked{};
  bool committed = false;                   // it was acknowledged with acks=all
  const LeaderTerm* successor = nullptr;    // the first leader whose log ended below it
  const LogLoss* successor_copy = nullptr;  // how that leader had lost its copy, if it had one
};

/// Adds the cause and its clauses if a rule of an older release lost the batch. Returns false, and changes nothing,
/// otherwise.
bool explain_loss_by_older_rule(const Analyzer& analyzer, const LostOffset& lost, Explanation& explanation);

/// Adds a finding for each partition whose replicas have diverged at the end of the run.
void find_divergences(Analyzer& analyzer);

}  // namespace kafkasim::sim
