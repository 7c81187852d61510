// A review as data, with every figure, goal and verdict. docs/reference/review.md describes both formats.
#pragma once

#include <string>
#include <string_view>

#include "sim/common/util/json_writer.hpp"
#include "sim/present/advice/fix_report.hpp"

namespace kafkasim::sim {

/// Writes one object. A row that has not run has the verdict "pending".
void write_review(JsonWriter& json, const Review& review, const std::optional<FixReport>& fix = {});

std::string review_csv(const Review& review);
/// Whether the text has the columns and the kinds of row that review_csv() writes.
bool is_review_csv(std::string_view text);

}  // namespace kafkasim::sim
