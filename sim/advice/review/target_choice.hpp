// Chooses the targets of a fault in one run of a review, and the time at which the fault begins for each target.
//
// The seeds of a review form cycles of Design::cycle_length runs. The first run of a cycle takes the busiest target,
// and each later run takes another one if there is one. A baseline is the run without a fault that has the same seed.
#pragma once

#include <map>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "sim/advice/review/baseline.hpp"

namespace kafkasim::sim {

/// A partition's leader, a member or a producer that a fault is applied to.
struct FaultTarget {
  Instant begin{};                             // of the fault
  std::map<std::string, Node> placeholders{};  // the values of "$leader" and the others in the fault's timeline
  const ObservedWork* work = nullptr;          // points into the baseline of the run
};

struct FaultTargets {
  /// One leader, or one member of each group, or one instance of each producer. If there is none, `plan` says why.
  std::vector<FaultTarget> targets{};
  /// The run's plan with only its notes for the report and its topics. Its changes and its timeline are still empty.
  FaultPlan plan{};
  /// The members of a group can run different applications. This list has one member for each application other than
  /// that of the group's target.
  std::vector<FaultTarget> other_members{};
};

/// `cycle` has the baselines from the first seed of the cycle to the seed of this run. The function needs the earlier
/// baselines to repeat the choices of the earlier runs, and so to know which targets are taken.
FaultTargets choose_fault_targets(const Design& design, const ReviewFault& fault, std::span<const Baseline> cycle);

}  // namespace kafkasim::sim
