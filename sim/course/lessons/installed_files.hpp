// Files that come with the program: scenarios and plot scripts.
#pragma once

#include <filesystem>
#include <string>

namespace kafkasim::sim {

/// The folder ("scenarios", "plots"): beside the installed program (share/kafkasim), above it (a build inside the
/// source tree), or in the source tree it was built from. Throws OutputError when there is none.
std::filesystem::path shipped(const std::string& folder);

/// The file of the running program. Throws OutputError if the system does not tell it.
std::filesystem::path own_program();

/// The engine for pages, which preset `web` makes: `live/` beside the shipped folders, or in a source tree
/// `build/web/live/`. Throws OutputError when there is none, or one of another version.
std::string page_engine();

/// The file that somebody means by a scenario's name ("acks-and-a-leader-crash") or by its place among the shipped ones
/// ("scenarios/durability/..."); what is a file, or means none, stays as it is.
std::string scenario_file(const std::string& name);

/// Whether the file is in the folder of the shipped scenarios.
bool is_shipped_scenario(const std::string& file);

/// The inverse of scenario_file(): the name of a shipped scenario, or else the file itself.
std::string short_name(const std::string& file);

}  // namespace kafkasim::sim
