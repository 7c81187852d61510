// The value of --start-date.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

namespace kafkasim::sim {

/// The Unix time in seconds of `2026-03-01` or `2026-03-01T12:00:00Z`. It is empty for other text, and before 1970.
std::optional<std::int64_t> parse_start_date(std::string text);

}  // namespace kafkasim::sim
