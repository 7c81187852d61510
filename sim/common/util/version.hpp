// Which version of the program this is, and which one wrote a result.
#pragma once

#include <string>
#include <string_view>

namespace kafkasim::sim {

/// Such as 0.2.0. The same scenario, seed and version give the same bytes.
std::string_view program_version();

/// Such as "kafkasim 0.2.0".
std::string program_name();

/// The commit that the program was built from, such as "1a2b3c4", "1a2b3c4-modified" or "unknown".
/// sim/cmake/commit.cmake generates the definition.
const char* program_commit();

/// Such as "version 0.2.0". The oldest results name no version; for them it is "an earlier version".
std::string version_text(std::string_view version);

}  // namespace kafkasim::sim
