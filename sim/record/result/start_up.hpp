// Separates the figures and findings of a run by the start-ups of its groups, which StartUpMeter determines.
#pragma once

#include <cstddef>
#include <string_view>
#include <vector>

#include "sim/record/result/result.hpp"

namespace kafkasim::sim {

/// `group` is an index into Scenario::consumers. The peaks are valid only if `lag` has observed the whole run.
StartUpFigures start_up_figures(const World& world, LagMeter& lag, std::size_t group);

/// The end of the group's start-up if it is separate, and otherwise kStart.
Instant after_start_up(const Result& result, std::string_view group);
/// Whether the start-up of the group accounts for a longest wait of this length.
bool is_start_up_wait(const Result& result, std::string_view group, Duration wait);
/// Whether the finding belongs to the start-up of its group, and to no fault.
bool is_start_up_effect(const Result& result, const Finding& finding);
/// Labels a key event if it shows a problem of a start-up.
void add_start_up_label(const Result& result, StoryLine& line);
/// The line that mentions `start: warm`. It is empty unless that key would remove a visible start-up.
Message warm_start_hint(const Result& result);

}  // namespace kafkasim::sim
