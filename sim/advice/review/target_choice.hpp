// Chooses the target of a fault in one run of a review, and its time. The busiest target comes first, and each further
// run of a cycle has another one.
#pragma once

#include <map>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "sim/advice/review/baseline.hpp"

namespace kafkasim::sim {

struct FaultTarget {
  Instant begin{};
  std::map<std::string, Node> words{};  // the values of $leader and the other words of standard-faults.yml
  const ObservedWork* work = nullptr;   // in the last baseline
};

struct FaultTargets {
  std::vector<FaultTarget> targets{};  // one, or one for each group or producer
  FaultPlan plan{};                    // without its changes and its timeline
  /// One member for each further kind of application in the groups of the targets.
  std::vector<FaultTarget> other_members{};
};

/// `cycle` has the baselines from the first seed of the cycle to the seed of this run.
FaultTargets choose_fault_targets(const Design& design, const ReviewFault& fault, std::span<const Baseline> cycle);

}  // namespace kafkasim::sim
