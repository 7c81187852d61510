// Expands the variables in imported files.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "sim/import/imported_config.hpp"

namespace kafkasim::sim {

/// Expands `$X`, `${X}` and `${X:-default}`, also nested, as shells and Docker Compose do. `$$` gives '$'. Returns
/// nullopt if the value of a variable is unknown.
std::optional<std::string> expand_shell_variables(std::string_view text, const Variables& known = {});

/// Returns the names of the variables for which expand_shell_variables() lacks a value.
std::vector<std::string> unset_shell_variables(std::string_view text, const Variables& known = {});

}  // namespace kafkasim::sim
