// Quotes arguments and builds command lines that a user can paste into a shell.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "sim/scenario/change/overrides.hpp"

namespace kafkasim::sim {

/// Returns the word, quoted for a POSIX shell unless all its characters are known to be safe. Each variable word of a
/// suggested command must pass through it. shellWord() in the report's shell_words.js has the same rules.
std::string shell_word(const std::string& word);
/// Like shell_word(), but a path that looks like an option gets the prefix "./".
std::string shell_path(const std::string& path);
/// Returns " --set PATH=VALUE" for each change. Omits the settings that are not modelled, because they have no effect
/// and their values may be confidential.
std::string set_options(const std::vector<Change>& changes);
/// Returns the options of set_options(), followed by --vary and --fault.
std::string override_options(const Overrides& overrides);
/// Returns " --variant NAME" for each name that is not empty.
std::string variant_options(const std::vector<std::string>& names);
/// Returns the command that repeats one run.
std::string replay_command(const std::string& file, std::uint64_t seed, const Overrides& overrides);

}  // namespace kafkasim::sim
