// Parts of error messages: quoted input, and suggestions for misspelled names.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace kafkasim::sim {

/// As messages show what somebody wrote.
inline std::string in_quotes(std::string_view text) { return "'" + std::string(text) + "'"; }

/// The candidate that `name` most probably stands for (a slip of the keyboard away), or nothing.
std::optional<std::string> nearest(std::string_view name, const std::vector<std::string>& candidates);

/// `; did you mean 'X'?` or, with few candidates and none near, `; known here: a, b, c`. Empty without candidates.
std::string hint(std::string_view name, const std::vector<std::string>& candidates);

}  // namespace kafkasim::sim
