// A review as a Markdown page for a team: the design, the tables, the failed goals, and what was not tested.
#pragma once

#include <string>

#include "sim/present/advice/fix_report.hpp"

namespace kafkasim::sim {

/// `command` repeats the review. The page shows `picture` if that relative path is not empty.
std::string review_markdown(const Review& review, const std::optional<FixReport>& fix, const std::string& command,
                            const std::string& picture);

/// The end of a short page about several designs: the method, and a folded section with all rows.
std::string markdown_appendix(const Review& review, const std::string& command, const std::string& picture);

}  // namespace kafkasim::sim
