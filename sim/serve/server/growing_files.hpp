// The files that grow during a served run: the journal, which it writes, and those that it reads line by line.
#pragma once

#include <filesystem>
#include <string>

namespace kafkasim::sim::wire {

/// Opens an existing file for Journal::write_to(). With an empty path, it is a new file without a name. Throws
/// OutputError.
int open_journal(const std::filesystem::path& path);

/// Reads the lines that others add to a file, a pipe or a terminal, and never waits.
class LineReader {
 public:
  /// Reads standard input, unless this process runs in the background of its terminal.
  LineReader() = default;
  /// Creates the file if it is missing, and begins at its end. Throws OutputError.
  explicit LineReader(const std::filesystem::path& path);
  LineReader(const LineReader&) = delete;
  LineReader& operator=(const LineReader&) = delete;
  ~LineReader();

  /// The complete lines since the last call, up to about a megabyte.
  std::string take_lines();

 private:
  int file_ = 0;
  std::string partial_;
};

}  // namespace kafkasim::sim::wire
