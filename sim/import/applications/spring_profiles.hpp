// Evaluates Spring profile expressions, which select the documents that apply when a profile is active.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace kafkasim::sim {

/// Whether a value of `spring.config.activate.on-profile`, such as "prod & !eu" or "prod, test", matches the `active`
/// profiles. An empty expression always matches.
bool profile_matches(std::string_view expression, const std::vector<std::string>& active);

/// Returns the names of the profiles in an expression.
std::vector<std::string> profiles_in(std::string_view expression);

}  // namespace kafkasim::sim
