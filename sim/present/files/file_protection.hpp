// The one rule for all commands that says whether they may replace or remove an existing file.
#pragma once

#include <cstdint>
#include <filesystem>
#include <string_view>

namespace kafkasim::sim {

/// What the caller knows about the content of a file, from a hash or from a mark in it.
enum class FileAuthor : std::uint8_t {
  kafkasim,  // earlier output of the same kind
  unknown,   // this kind of output may replace other files, as a picture does
  user,      // the user wrote or changed it
};

enum class FileProtection : std::uint8_t { none, input, scenario, users_file };

/// An input (see note_input()) is always protected. A scenario file is protected unless kafkasim wrote it. Any other
/// file is protected if the user wrote it. A path at which nothing exists is not protected.
FileProtection protection_of(const std::filesystem::path& file, FileAuthor author);

/// Throws OutputError if the file is protected. The message advises another value for `option`, such as "--out".
void require_replaceable(const std::filesystem::path& file, FileAuthor author, std::string_view option);

}  // namespace kafkasim::sim
