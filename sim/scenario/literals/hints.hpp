// Parts of error messages: quoted input, and suggestions for misspelled names.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace kafkasim::sim {

/// Quotes the user's input for an error message.
inline std::string in_quotes(std::string_view text) { return "'" + std::string(text) + "'"; }

/// Returns the candidate that `name` is most probably a typo of, or nullopt.
std::optional<std::string> nearest(std::string_view name, const std::vector<std::string>& candidates);

/// Returns "; did you mean 'X'?" if a candidate is close to `name`. Otherwise it returns "; expected one of: a, b, c",
/// or "" if there are no candidates or too many.
std::string hint(std::string_view name, const std::vector<std::string>& candidates);

}  // namespace kafkasim::sim
