// Accounts for every character of pasted text. Each one is part of a statement, is known noise, or becomes a statement
// of Kind::unread. Only the scanner skips text; the readers of the formats cannot.
#pragma once

#include <string_view>
#include <vector>

#include "sim/import/pasted/statement.hpp"

namespace kafkasim::sim::pasted {

/// Splits lines that have several statements, and joins the lines of a wrapped statement.
std::vector<Statement> scan(std::string_view text);

/// Whether the statements come from tools, logs or a terminal, and not from a configuration file.
bool is_output(const std::vector<Statement>& statements);

}  // namespace kafkasim::sim::pasted
