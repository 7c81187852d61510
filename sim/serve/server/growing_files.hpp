// The files that grow during a served run: the journal, which it writes, and those that it reads line by line.
#pragma once

#include <cstdint>
#include <filesystem>
#include <string>

namespace kafkasim::sim::wire {

class JournalFile {
 public:
  /// Throws OutputError if a file is there that is no journal.
  static void check_replaceable(const std::filesystem::path& path);

  /// Appends to an existing file. An empty path writes nothing. Throws OutputError.
  explicit JournalFile(const std::filesystem::path& path);
  JournalFile(const JournalFile&) = delete;
  JournalFile& operator=(const JournalFile&) = delete;
  ~JournalFile();

  /// Returns why the bytes could not be written, or "". After a failure it writes nothing more.
  std::string append(const std::string& bytes);
  std::int64_t size() const { return size_; }

 private:
  int file_ = -1;
  std::int64_t size_ = 0;
};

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
