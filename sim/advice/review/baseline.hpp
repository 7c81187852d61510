// A baseline is the run of a design without a fault. These functions decide how long it must be, and judge it.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "sim/advice/review/design/design.hpp"
#include "sim/advice/review/reviewed_run.hpp"
#include "sim/advice/review/work_observer.hpp"

namespace kafkasim::sim {

struct Baseline {
  ObservedRun work;  // where and when the run had records; the targets of the faults are chosen from these
  ReviewedRun run;
  Instant end = kStart;  // the end of the traffic
};

/// The overloaded clients, which fall behind without a fault: their backlog grows, and a record waits noticeably long.
std::vector<std::string> overloaded_clients(const Baseline& baseline);

/// Whether records wait so long that a longer run may show a higher peak of their waiting time.
bool may_miss_longest_wait(const Baseline& baseline);

/// A later end of the traffic, if the run had too few failing or slow records to show their effect. Returns nothing if
/// the run had enough of them, or if a longer run would take too much time.
std::optional<Instant> end_for_rare_records(const Design& design, const Baseline& baseline);

/// The baseline's run as the row without a fault shows it: with a failure for each overloaded client, and with notes on
/// the parts of the design that the run has not tested.
ReviewedRun judge_baseline(const Design& design, const Baseline& baseline);

}  // namespace kafkasim::sim
