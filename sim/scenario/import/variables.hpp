// Expands the variables in imported files, and parses .env files.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>

namespace kafkasim::sim {

/// Names and values from a file or an environment.
using Variables = std::map<std::string, std::string, std::less<>>;

/// Expands `$X`, `${X}` and `${X:-default}`, also nested, as shells and Docker Compose do. `$$` gives '$'. Returns
/// nullopt if the value of a variable is unknown.
std::optional<std::string> expand_shell_variables(std::string_view text, const Variables& known = {});

/// Expands Spring's `${name:default}`. `known` holds the application's properties, which may contain placeholders too.
std::optional<std::string> expand_placeholders(std::string_view text, const Variables& known);

/// Parses NAME=VALUE lines as Docker does, with comments, quotes and `export`.
Variables parse_env_file(std::string_view text);

}  // namespace kafkasim::sim
