// Chooses the begin of a fault so that its target has a record when the fault takes effect.
#pragma once

#include <cstddef>
#include <optional>

#include "sim/advice/review/design/design.hpp"
#include "sim/advice/review/work_observer.hpp"

namespace kafkasim::sim {

/// The earliest begin at which the fault affects a record of `work`. The runs of a cycle (see Design::cycle_length)
/// begin at different times, and `run` is the index in that cycle. Returns nothing if `work` has no record that is late
/// enough.
std::optional<Instant> fault_begin_for(const Design& design, const ReviewFault& fault, const ObservedWork& work,
                                       std::size_t run);

/// A fault with ReviewFault::backlog pauses the groups that write, shortly before its begin. During the fault, such a
/// group writes its backlog: the records that it writes during the time of the pause in the run without a fault.
///
/// The function returns when the backlog for the topic of `partition` ends in the run without a fault, counted from the
/// begin. For example, -2 s means that the backlog has the records from 4 s to 2 s before the begin. Returns nothing if
/// the fault pauses no group, or if a producer writes the topic directly.
std::optional<Duration> writer_backlog_end(const Design& design, const ReviewFault& fault,
                                           const ObservedWork& partition);

}  // namespace kafkasim::sim
