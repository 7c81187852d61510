// The run of a design without a fault: how long it must be, its verdict, and what a fault adds to it.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "sim/advice/review/design.hpp"
#include "sim/advice/review/reviewed_run.hpp"
#include "sim/advice/review/work_observer.hpp"

namespace kafkasim::sim {

struct Baseline {
  ObservedRun work;
  ReviewedRun run;
  Instant end = kStart;  // of its traffic
};

/// The clients that fall behind without a fault.
std::vector<std::string> overloaded_clients(const Baseline& baseline);

/// Whether records wait so long that a short run may have missed their usual peak.
bool may_miss_longest_wait(const Baseline& baseline);

/// A later end of the traffic, if this run had too few failing or slow records to show what they do.
std::optional<Instant> end_for_rare_records(const Design& design, const Baseline& baseline);

/// The run of the row without a fault.
ReviewedRun judge_baseline(const Design& design, const Baseline& baseline);

/// Removes the harms, and the failures of conditions on records, that `usual` has as often. `factor` is the ratio of
/// the two runs' records.
void remove_usual_harms(const ReviewedRun& usual, double factor, ReviewedRun& run);

}  // namespace kafkasim::sim
