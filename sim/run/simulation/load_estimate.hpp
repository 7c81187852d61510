// Estimates the load of a period that `--focus` leaves out, from the calm seconds before it.
#pragma once

#include <optional>

#include "core/base/time.hpp"
#include "sim/run/progress/omitted_load.hpp"

namespace kafkasim::sim {

struct World;

/// The load from time 0 until now. It has all producers.
ClusterLoad load_so_far(const World& world);
/// The load between two results of load_so_far().
ClusterLoad load_between(const ClusterLoad& earlier, const ClusterLoad& later);

/// Whether a client waits much longer in `first` than in `second`, as it does while the last backlog of a fault drains.
bool has_longer_waits(const ClusterLoad& first, const ClusterLoad& second);

/// The period from now until `end`, which is whole seconds later. The rates give its numbers of records, and `calm`
/// their latencies. Returns nothing if `calm` has no record of a client that needs one.
std::optional<OmittedPeriod> estimate_period(const World& world, ClusterLoad calm, Instant end);

void begin_omitted_period(World& world, OmittedPeriod period);
/// Adds the latencies of the open period until now to the History. It does nothing if no period is open.
void end_omitted_period(World& world);

}  // namespace kafkasim::sim
