// A review on the terminal.
#pragma once

#include <string>

#include "sim/present/advice/fix_report.hpp"
#include "sim/present/terminal/summary_text.hpp"

namespace kafkasim::sim {

/// The table of the finished rows, the goals, and the rows that were not tested.
std::string review_text(const Review& review, const TextOptions& options);

/// The first line of that text, with the title and the method, and an empty line.
std::string review_heading(const Review& review, const TextOptions& options);
/// The last notes of that text: what was not tested, what does not apply, and what was assumed.
std::string review_limits_text(const Review& review, const TextOptions& options);

/// What follows that text: the fix if there is one, and the commands of `options`.
std::string review_ending(const std::optional<FixReport>& fix, const TextOptions& options);

/// The arguments that select the worst failed run, such as " --fault last-copy --seed 2". It is empty if none fails.
std::string worst_run_options(const Review& review);

/// The lines for standard error about the scenario's own timeline, faults and goals.
std::string review_warning_lines(const Review& review);

}  // namespace kafkasim::sim
