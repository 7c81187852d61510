// Tables and numbers for the terminal output of a sweep.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "sim/experiments/sweep/definition.hpp"

namespace kafkasim::sim {

using TextRow = std::vector<std::string>;

/// Aligns the rows under the first one, which is the header. Columns from `first_number` up to the last but one are
/// right-aligned. A column that is empty below its header is left out.
std::string aligned_table(std::vector<TextRow> rows, std::size_t first_number);

/// A heading for each axis: the end of its path, or the whole path if the end is ambiguous.
TextRow axis_headings(const SweepDefinition& sweep);
/// The cell's value on each axis.
TextRow axis_labels(const SweepDefinition& sweep, std::size_t cell);
/// A text such as "linger.ms=5" for each axis. A variant needs only its name.
TextRow setting_texts(const SweepDefinition& sweep, std::size_t cell);

/// Rounds to about four significant digits, as in "12,346" or "0.01235".
std::string rounded_text(double number);
/// Returns "1 run" or "2,000 runs".
std::string counted(std::size_t count, const std::string& noun);
/// Wraps and indents a text that may contain the user's words.
std::string indented_paragraph(const std::string& text, int columns);

}  // namespace kafkasim::sim
