// Looks up one figure, such as the lost records, in the values that a run has for its clients.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>

#include "sim/run/figures/figure.hpp"

namespace kafkasim::sim {

/// The highest value of a figure among the clients, or null.
const FigureValue* highest_value(std::span<const FigureValue> figures, Figure figure);

/// The sum of a figure for one client, or for all clients if `client` is empty.
std::int64_t amount_of(std::span<const FigureValue> figures, Figure figure, std::string_view client = {});

/// The amount as amount_text() gives it. An estimate is rounded and marked, as in "~4,800". A scale model cannot
/// estimate a small count, which is "some" for a harm, and otherwise a bound such as "<1,000".
std::string reviewed_amount_text(const FigureValue& value);

}  // namespace kafkasim::sim
