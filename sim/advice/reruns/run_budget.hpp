// Limits the length of one what-if run, and the work of all of them. A change can keep a timeline from ending, or
// multiply the events of a run.
#pragma once

#include <atomic>
#include <cstdint>
#include <limits>

#include "core/base/time.hpp"
#include "sim/record/result/result.hpp"

namespace kafkasim::sim {

struct RunBudget {
  Instant timeline_ends_by = kNever;  // for a scenario without a duration
  std::uint64_t events = std::numeric_limits<std::uint64_t>::max();
  const std::atomic<bool>* is_cancelled = nullptr;  // another thread can end the run with it
};

/// The most events that a run may be expected to take if it is longer than the original one.
inline constexpr std::uint64_t kEventsOfLongerRun = 3'000'000;

/// The budget for the what-if runs that derive from this run.
inline RunBudget budget_for(const Result& run) {
  constexpr std::uint64_t kTimesTheEvents = 20, kSpareEvents = 500'000;
  return {later(later(kStart + 2min, run.simulated), run.simulated), kTimesTheEvents * run.events + kSpareEvents};
}

/// An estimate of the CPU time of a run, in events. Large batches take few events, but each record takes time.
inline std::int64_t work_of(const Result& run) {
  constexpr std::int64_t kSetUp = 3'000;
  return kSetUp + static_cast<std::int64_t>(run.events) + run.total["sent"] / 2;
}

/// The work that the reruns of one search may take. It counts no real time, so the search is deterministic.
struct SearchBudget {
  std::int64_t total = 0, spent = 0;
  bool has_shortened = false;  // a change, a fault or a seed was left untested
};

}  // namespace kafkasim::sim
