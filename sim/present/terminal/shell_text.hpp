// Quotes arguments and builds command lines that a user can paste into a shell.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace kafkasim::sim {

/// Returns the word, quoted if it contains characters that are special to a shell.
std::string shell_word(const std::string& word);
/// Returns " --set PATH=VALUE" for each override. Omits the settings that are not modelled, because they have no effect
/// and their values may be confidential.
std::string set_options(const std::vector<std::string>& sets);
/// Returns " --variant NAME" for each name that is not empty.
std::string variant_options(const std::vector<std::string>& names);
/// Returns the command that repeats one run.
std::string replay_command(const std::string& file, std::uint64_t seed, const std::vector<std::string>& sets);

}  // namespace kafkasim::sim
