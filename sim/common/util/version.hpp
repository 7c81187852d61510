// The version of this program, and the wording for the version that wrote a result.
#pragma once

#include <string>
#include <string_view>

namespace kafkasim::sim {

/// Returns a number such as "0.2.0". The same scenario, seed and version give byte-identical output.
std::string_view program_version();

/// Returns the name and the version, such as "kafkasim 0.2.0".
std::string program_name();

/// The commit that the program was built from, such as "1a2b3c4", "1a2b3c4-modified" or "unknown".
/// sim/cmake/commit.cmake generates the definition.
const char* program_commit();

/// Returns a text such as "version 0.2.0". The oldest results have an empty version, which gives "an earlier version".
std::string version_text(std::string_view version);

}  // namespace kafkasim::sim
