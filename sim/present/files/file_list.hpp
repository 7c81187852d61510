// The manifest of a result directory: the files that kafkasim wrote, each with a hash. kafkasim replaces or removes
// only files that are listed and unchanged. All other files belong to the user.
#pragma once

#include <filesystem>
#include <map>
#include <set>
#include <string>

namespace kafkasim::sim {

/// Returns the 128-bit XXH3 hash of a file, as `xxh128sum` prints it. Throws OutputError if the file cannot be read.
std::string hash_of(const std::filesystem::path& file);

/// Paths are relative to the directory, use '/' as the separator and contain no line break.
struct FileList {
  static constexpr const char* kName = "kafkasim.files";

  std::map<std::string, std::string> files;  // the hash of each path
  std::set<std::string> folders;             // created by kafkasim; a folder that existed before is never removed

  /// Returns an empty list if the directory has none. Ignores paths that lead out of the directory.
  static FileList read(const std::filesystem::path& directory);
  /// Returns the list in a format that `xxh128sum --check` can read.
  std::string text() const;
  /// Returns whether the file is listed, exists and still has the listed hash.
  bool is_unchanged(const std::filesystem::path& directory, const std::string& path) const;
};

/// Returns whether each parent of `file` below `directory` is a real directory or does not exist yet. A symbolic link
/// or a file in that position makes it false.
bool has_plain_parents(const std::filesystem::path& directory, const std::filesystem::path& file);

}  // namespace kafkasim::sim
