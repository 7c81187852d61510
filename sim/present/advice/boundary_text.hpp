// The result of `review --boundary` on the terminal, as Markdown and as JSON. The search must have tried a value.
#pragma once

#include <string>

#include "sim/advice/review/questions/review_boundary.hpp"
#include "sim/common/util/json_writer.hpp"
#include "sim/present/terminal/summary_text.hpp"

namespace kafkasim::sim {

std::string review_boundary_text(const ReviewBoundary& boundary, const TextOptions& options);

/// `command` repeats the search. The page shows `picture` if that relative path is not empty.
std::string review_boundary_markdown(const ReviewBoundary& boundary, const std::string& command,
                                     const std::string& picture);

/// Writes the value of the member `boundary`.
void write_review_boundary(JsonWriter& json, const ReviewBoundary& boundary);

}  // namespace kafkasim::sim
