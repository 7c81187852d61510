// Reads the text files that users write, with a size limit.
#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <string>

namespace kafkasim::sim {

inline constexpr std::size_t kMaxFileBytes = std::size_t{1} << 20;

/// While this object exists, the two functions below read only its files on this thread, and never the file system. A
/// scenario and all the files that it names are read through these functions.
class MemoryFiles {
 public:
  MemoryFiles();
  MemoryFiles(const MemoryFiles&) = delete;
  MemoryFiles& operator=(const MemoryFiles&) = delete;
  ~MemoryFiles();

  void add(const std::string& path, std::string text);
  std::optional<std::string> find(const std::string& path) const;

 private:
  std::map<std::string, std::string> texts_;
};

/// Like read_text_file(), but of a file that is too large it returns a part that is also too large.
std::optional<std::string> read_text_start(const std::string& path, std::size_t most_bytes = kMaxFileBytes);

/// Returns the text with normalized line ends, or nullopt if the file is unreadable or larger than kMaxFileBytes.
std::optional<std::string> read_text_file(const std::string& path, std::size_t most_bytes = kMaxFileBytes);

/// Converts the line ends of a text that uses only CR, as classic Mac OS did, to LF.
void normalize_line_ends(std::string& text);

/// Explains to the user why read_text_file() failed for `path`.
std::string unreadable_reason(const std::string& path);

/// For a path that does not exist, returns "; did you mean 'FILE'?" if its directory has a file with another extension
/// or a similar name. Otherwise the result is empty.
std::string similar_file_hint(const std::string& path);

}  // namespace kafkasim::sim
