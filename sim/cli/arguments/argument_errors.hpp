// Finds the errors of a command line that CLI11 does not know, and words those that it finds.
#pragma once

#include <string>
#include <vector>

#include <CLI/CLI.hpp>

namespace kafkasim::sim {

/// The value of `--vary` in the form of is_varied(). `sets` has the earlier options. Throws CLI::ValidationError.
std::string varied_set(const std::string& option, const std::vector<std::string>& sets);

/// The text after "kafkasim: error: ". An unknown option comes first, because it often causes the other errors.
std::string parse_error_text(const CLI::App& app, const CLI::ParseError& error);

/// Whether the parser has met an option that the command does not have.
bool has_unknown_option(const CLI::App& app);

}  // namespace kafkasim::sim
