// Chooses the begin of a fault so that its target has a record when the fault takes effect.
#pragma once

#include <cstddef>
#include <optional>

#include "sim/advice/review/design/design.hpp"
#include "sim/advice/review/work_observer.hpp"

namespace kafkasim::sim {

/// The begin at which the fault meets a record of `work`. `run` is the index of the run in its cycle of seeds. Returns
/// nothing if `work` has no record that is late enough.
std::optional<Instant> fault_begin_for(const Design& design, const ReviewFault& fault, const ObservedWork& work,
                                       std::size_t run);

/// A fault with ReviewFault::backlog pauses the groups that write. Under the fault, such a group then writes the
/// records that it writes before the begin in the run without a fault. This function returns the end of that earlier
/// period for the topic of `partition`, counted from the begin, so the result is 0 or negative. Returns nothing if the
/// fault pauses no group, or if a producer writes the topic directly.
std::optional<Duration> writer_backlog_end(const Design& design, const ReviewFault& fault,
                                           const ObservedWork& partition);

}  // namespace kafkasim::sim
