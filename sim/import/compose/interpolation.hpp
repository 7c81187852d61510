// Replaces variables as Docker Compose and shells do, and parses environment files.
#pragma once

#include "sim/import/compose/text.hpp"

namespace kafkasim::sim::compose {

/// Replaces `$X`, `${X}`, `${X:-default}` and the other forms of Compose; `$$` gives '$'. It also has the shell's forms
/// that assign a default or remove a prefix or suffix. A variable without a value or default gives kUnknownText.
std::string interpolate(std::string_view text, const Variables& known);

/// Parses an environment file as Compose does. Values can refer to `known`, which has priority, and to earlier lines.
Variables parse_environment_file(std::string_view text, const Variables& known);

/// Returns the position after the bracket that closes the one at `open`, or the size of `text`.
std::size_t after_bracket(std::string_view text, std::size_t open);

}  // namespace kafkasim::sim::compose
