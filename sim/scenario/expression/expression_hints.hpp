// Slips in lines of the expect language: what somebody meant who writes other languages, too.
#pragma once

#include <string_view>

#include "sim/scenario/expression/expression.hpp"

namespace kafkasim::sim {

/// The parser's complaint about `text` with the mend behind it, where it is known.
ParseError with_mend(std::string_view text, ParseError error);

}  // namespace kafkasim::sim
