// Durations as Java's Duration.parse reads them: "PT1H30M", "P7D", "PT0.5S".
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "core/base/time.hpp"

namespace kafkasim::sim {

/// Returns nullopt if the text is not an ISO 8601 duration, is negative, or is longer than a run can be.
std::optional<Duration> read_iso_duration(std::string_view text);
/// Formats a duration as Java's Duration.toString does.
std::string iso_duration(Duration span);

}  // namespace kafkasim::sim
