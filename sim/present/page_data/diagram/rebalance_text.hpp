// Tells which partitions a rebalance pauses. The protocols differ mainly in that.
#pragma once

#include <cstddef>
#include <vector>

#include "sim/common/text/message.hpp"
#include "sim/present/page_data/diagram/step_sources.hpp"
#include "sim/record/replay/frame.hpp"

namespace kafkasim::sim {
struct Problem;
struct StoryLine;
}  // namespace kafkasim::sim

namespace kafkasim::sim::page {

/// The rebalance of a group that is in progress in the frame, and its paused partitions. `group` is an index into
/// Scenario::consumers. The list is empty if neither exists.
std::vector<Message> rebalance_state(const StepSources& run, std::size_t group, const Frame& frame);

/// If a group rebalances in frame `shown`, the frame in [first, end) with the most paused partitions.
/// Otherwise `shown`.
std::size_t frame_with_pause(const StepSources& run, const std::vector<Frame>& frames, std::size_t shown,
                             std::size_t first, std::size_t end);

/// A line for the end of the pauses that outlast the rebalance which `line` completes. It has no events if there is no
/// such pause, or if one lasts until a later rebalance or the end of the run.
StoryLine end_of_pauses(const StepSources& run, const StoryLine& line);

/// The pauses of the rebalance that the line completes. It is empty for any other line.
Message rebalance_pauses(const StepSources& run, const StoryLine& line);
/// The pauses of the rebalance that ends the longest pause of the problem. It is empty for any other kind of problem.
Message rebalance_pauses(const StepSources& run, const Problem& problem);

}  // namespace kafkasim::sim::page
