// Durations as Java's Duration.parse reads them: "PT1H30M", "P7D", "PT0.5S".
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "core/base/time.hpp"

namespace kafkasim::sim {

/// None: it is no such text, negative, or longer than a run can be.
std::optional<Duration> read_iso_duration(std::string_view text);
std::string iso_duration(Duration span);

}  // namespace kafkasim::sim
