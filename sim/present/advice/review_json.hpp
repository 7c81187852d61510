// A review as data, with every figure, goal and verdict. docs/reference/review.md describes both formats.
#pragma once

#include <functional>
#include <string>
#include <string_view>

#include "sim/common/util/json_writer.hpp"
#include "sim/present/advice/fix_report.hpp"

namespace kafkasim::sim {

/// Writes further members into an open object.
using JsonMembers = std::function<void(JsonWriter&)>;

/// Writes one object. A row that has not run has the verdict "pending".
void write_review(JsonWriter& json, const Review& review, const JsonMembers& more = {});
/// Writes the value of the member `fix`.
void write_review_fix(JsonWriter& json, const FixReport& fix);

std::string review_csv(const Review& review);
/// Whether the text has the columns and the kinds of row that review_csv() writes.
bool is_review_csv(std::string_view text);

}  // namespace kafkasim::sim
