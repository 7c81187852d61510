// The result of `review OLD NEW` on the terminal, as Markdown and as JSON. `both` has the old and the new design.
#pragma once

#include <string>

#include "sim/advice/review/review_table.hpp"
#include "sim/common/util/json_writer.hpp"
#include "sim/present/terminal/summary_text.hpp"

namespace kafkasim::sim {

std::string design_comparison_text(const Review& both, const TextOptions& options);

/// A short page for a pull request. `command` repeats the comparison. The page shows `picture` if that relative path is
/// not empty.
std::string design_comparison_markdown(const Review& both, const std::string& command, const std::string& picture);

/// Writes the value of the member `comparison`.
void write_design_comparison(JsonWriter& json, const Review& both);

}  // namespace kafkasim::sim
