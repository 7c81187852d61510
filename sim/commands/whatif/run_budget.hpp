// Limits the length of a what-if run. A change can keep a timeline from ending, or multiply the events of a run.
#pragma once

#include <cstdint>
#include <limits>

#include "core/base/time.hpp"
#include "sim/record/result/result.hpp"

namespace kafkasim::sim {

struct RunBudget {
  Instant timeline_ends_by = kNever;  // for a scenario without a duration
  std::uint64_t events = std::numeric_limits<std::uint64_t>::max();
};

/// The budget for the what-if runs that derive from this run.
inline RunBudget budget_for(const Result& run) {
  constexpr std::uint64_t kTimesTheEvents = 20, kSpareEvents = 500'000;
  return {later(later(kStart + 2min, run.simulated), run.simulated), kTimesTheEvents * run.events + kSpareEvents};
}

}  // namespace kafkasim::sim
