// Finds the errors of a command line that CLI11 does not know, and words those that it finds.
#pragma once

#include <string>
#include <vector>

#include <CLI/CLI.hpp>

#include "sim/scenario/change/overrides.hpp"

namespace kafkasim::sim {

/// Reads the argument of one --vary, and expands its ranges. Throws CLI::ValidationError.
VariedKey read_varied_key(const std::string& option, const std::vector<VariedKey>& earlier);

/// The text after "kafkasim: error: ". An unknown option comes first, because it often causes the other errors.
std::string parse_error_text(const CLI::App& app, const CLI::ParseError& error);

/// Whether the parser has met an option that the command does not have.
bool has_unknown_option(const CLI::App& app);

}  // namespace kafkasim::sim
