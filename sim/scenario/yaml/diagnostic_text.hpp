// How findings fit a terminal, and what a reader cannot see in them.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "sim/scenario/yaml/diagnostics.hpp"

namespace kafkasim::sim {

/// render() for lines of `columns`: of a longer one the part around the place is shown.
std::string render_within(const std::vector<Diagnostic>& findings, bool coloured, std::size_t columns);

/// What looks like another character, where a message shows a user's text: "; there is a no-break space ... in it".
/// Empty: there is none.
std::string lookalikes(std::string_view message);

}  // namespace kafkasim::sim
