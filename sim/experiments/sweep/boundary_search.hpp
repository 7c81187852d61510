// The search of `sweep --boundary`. The last axis of such a sweep has every value at the requested precision, and a
// search runs only a few of them. There is one search for each seed and each combination of the other axes. The search
// is part of the format: `merge` repeats it over the stored runs.
#pragma once

#include <cstddef>
#include <expected>
#include <functional>
#include <map>
#include <string>
#include <vector>

#include "sim/api/load.hpp"
#include "sim/common/util/edge_search.hpp"
#include "sim/experiments/sweep/run_record.hpp"
#include "sim/scenario/literals/number_parser.hpp"

namespace kafkasim::sim {

/// Returns the values of the last axis for "LOW..HIGH", separated by commas. `precision` may be empty.
std::expected<std::string, std::string> boundary_values(const std::string& range, const std::string& precision);

/// Returns the text of the expectation that `--of` selects by its number or by a part of its text. Any other text with
/// a comparison is a new expectation. Throws OutputError if the selection is not unique.
std::string boundary_expectation(const std::string& selection, const std::vector<ScenarioPtr>& variants);

/// The position of the first failed expectation that the search is about, from 1. It is 0 if there is none.
std::size_t failed_expectation_number(const RunRecord& record, const SweepDefinition& sweep);
/// A run that did not finish counts as a failure.
bool fails_boundary(const RunRecord& record, const SweepDefinition& sweep);

/// The valid cells that differ from `first_cell` only in the last axis, in ascending order.
std::vector<std::size_t> searched_cells(const SweepDefinition& sweep, std::size_t first_cell);

/// Applies search_edges() to those cells. Returns whether each tried cell fails.
std::map<std::size_t, bool> search_boundary(const SweepDefinition& sweep, std::size_t first_cell,
                                            const std::function<bool(std::size_t cell)>& fails);

}  // namespace kafkasim::sim
