// The rows of the summary that a scenario asks for under `show`.
#pragma once

#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/present/terminal/metric_rows.hpp"

namespace kafkasim::sim {

/// Returns the rows of `show`, each with one cell for each variant.
std::vector<MetricRow> shown_rows(const std::vector<Result>& variants);

/// The index of the shown row that a built-in row would repeat. That row asks for one of `metrics`, for `client` or for
/// all clients, and has the same value in every variant.
std::optional<std::size_t> shown_as(const std::vector<Result>& variants, const std::vector<std::string_view>& metrics,
                                    const std::string& client, const std::vector<std::int64_t>& values);

}  // namespace kafkasim::sim
