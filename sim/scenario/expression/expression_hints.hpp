// Hints for common errors in expressions, mostly the syntax of other languages, such as `=` for `==`.
#pragma once

#include <string_view>

#include "sim/scenario/expression/expression.hpp"

namespace kafkasim::sim {

/// Returns the parser's error for `text`, with advice appended if the error is a common one.
ParseError with_hint(std::string_view text, ParseError error);

}  // namespace kafkasim::sim
