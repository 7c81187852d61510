// Spring's profiles: parts of an application's settings that count when a profile is active.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace kafkasim::sim {

/// Whether `spring.config.activate.on-profile` ("prod & !eu", "prod, test"; "" = always) holds when `active` alone is.
bool profile_holds(std::string_view expression, std::string_view active);

/// The profiles that it speaks of.
std::vector<std::string> profiles_in(std::string_view expression);

}  // namespace kafkasim::sim
