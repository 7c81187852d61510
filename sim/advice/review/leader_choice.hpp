// Chooses the partition whose leader, or whose zone, fails in one run of a review. The seeds of a review form cycles
// of Design::cycle_length runs, and the runs of a cycle take different topics and brokers where they can.
#pragma once

#include <optional>
#include <set>
#include <span>
#include <string>

#include "sim/advice/review/baseline.hpp"

namespace kafkasim::sim {

struct ChosenLeader {
  const ObservedWork* partition = nullptr;  // points into the baseline of the run
  Instant begin{};                          // of the fault
  std::string zone{};                       // the rack that fails; empty if the fault is not about a rack
  /// The topics that have a record while the fault affects one of their partitions.
  std::set<std::string> affected_topics{};
};

/// Returns false only if the fault needs followers, and the partition has one replica.
bool has_replicas_for_fault(const ObservedWork& partition, const ReviewFault& fault);

/// `cycle` has the baselines (the runs without a fault) from the first seed of the cycle to the seed of this run. The
/// earlier ones are needed to repeat the choices of the earlier runs.
/// Returns nothing if no suitable partition has a record in this run.
std::optional<ChosenLeader> choose_fault_leader(const Design& design, const ReviewFault& fault,
                                                std::span<const Baseline> cycle);

}  // namespace kafkasim::sim
