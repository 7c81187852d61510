// The single file that an option such as `--report` names.
#pragma once

#include <cstddef>
#include <filesystem>
#include <string_view>

#include "sim/present/files/file_protection.hpp"

namespace kafkasim::sim {

class OutputFile {
 public:
  /// Tells the author of an existing file from its first bytes.
  using Recognizer = FileAuthor (*)(std::string_view start);

  /// Calls check(), so that the command fails before it runs anything.
  OutputFile(std::filesystem::path file, const char* option, Recognizer recognizer, std::size_t first_bytes = 1024);
  /// Throws OutputError if the file cannot or must not be written. It knows only the inputs that have been read so far.
  void check() const;
  /// Checks again, and replaces the file atomically.
  void write(std::string_view content) const;

 private:
  std::filesystem::path file_;
  const char* option_;
  Recognizer recognizer_;
  std::size_t first_bytes_;
};

}  // namespace kafkasim::sim
