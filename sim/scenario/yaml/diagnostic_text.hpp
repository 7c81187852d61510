// Helpers for printing diagnostics: fitting them to the terminal, and pointing out misleading Unicode characters.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "sim/scenario/yaml/diagnostics.hpp"

namespace kafkasim::sim {

/// Like render(), for a terminal with `columns` columns. A longer source line is clipped around the error position.
std::string render_within(const std::vector<Diagnostic>& findings, bool coloured, std::size_t columns);

/// Returns a hint such as "; the text contains a no-break space: ..." if `message` contains a Unicode character that
/// looks like an ASCII one. Otherwise the result is empty.
std::string lookalike_hint(std::string_view message);

}  // namespace kafkasim::sim
