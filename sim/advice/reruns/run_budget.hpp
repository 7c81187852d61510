// Limits on reruns, because a change can keep a timeline from ending, or multiply the events of a run. A RunBudget
// limits one rerun. A SearchBudget limits all reruns of one search for causes and fixes.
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

/// A longer run repeats a rerun with a multiple of the original duration. The factor is chosen so that the run is
/// expected to take at most kEventsOfLongerRun events, but it is never less than kLeastFactorOfLongerRun.
inline constexpr std::uint64_t kEventsOfLongerRun = 3'000'000;
inline constexpr std::int64_t kLeastFactorOfLongerRun = 2;

/// The budget for a rerun of `original`. It is generous, because it only has to stop a rerun that would hardly end: the
/// timeline may take twice the original time plus 2 minutes.
inline RunBudget budget_for(const Result& original) {
  constexpr Duration kSpareTime = 2min;
  constexpr std::uint64_t kTimesTheEvents = 20, kSpareEvents = 500'000;
  return {.timeline_ends_by = later(later(kStart + kSpareTime, original.simulated), original.simulated),
          .events = kTimesTheEvents * original.events + kSpareEvents};
}

/// The work of a run is an estimate of its CPU time, in events. The records count too, because a large batch takes few
/// events, but each of its records takes time.
inline std::int64_t work_of(const Result& run) {
  constexpr std::int64_t kSetUpWork = 3'000;
  constexpr std::int64_t kRecordsPerUnitOfWork = 2;
  return kSetUpWork + static_cast<std::int64_t>(run.events) + run.total["sent"] / kRecordsPerUnitOfWork;
}

/// The work that the reruns of one search may take. It counts no real time, so the search is deterministic.
struct SearchBudget {
  std::int64_t total = 0, spent = 0;
  bool has_cut_search = false;  // a change, a fault or a seed was left untested
};

}  // namespace kafkasim::sim
