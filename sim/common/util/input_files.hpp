// The files that the running command has read as its input. All threads share this record.
#pragma once

#include <filesystem>

namespace kafkasim::sim {

/// Call it for each file that a command reads and must not replace. It ignores anything but regular files.
void note_input(const std::filesystem::path& file);
/// Whether `file` is an input under any name. Symbolic links and hard links count.
bool is_input(const std::filesystem::path& file);
void forget_input(const std::filesystem::path& file);
void forget_inputs();

}  // namespace kafkasim::sim
