// Commands to copy: words as a shell takes them.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace kafkasim::sim {

/// The word itself, quoted where a shell would see more in it.
std::string shell_word(const std::string& word);
/// " --set PATH=VALUE" for each: without settings that are not modelled, as they change nothing and their values are
/// nobody's business.
std::string set_words(const std::vector<std::string>& sets);
/// The command that does one run again.
std::string replay_command(const std::string& file, std::uint64_t seed, const std::vector<std::string>& sets);

}  // namespace kafkasim::sim
