// The list of what the program wrote into a directory, with a hash of every file. Whatever is on it and unchanged may
// be replaced or removed; everything else belongs to somebody.
#pragma once

#include <filesystem>
#include <map>
#include <set>
#include <string>

namespace kafkasim::sim {

/// XXH3's 128 bits of a file's bytes, in the digits that `xxh128sum` prints. Throws OutputError when it cannot be read.
std::string hash_of(const std::filesystem::path& file);

/// Paths are relative to the directory, with '/' between their parts and no line break in them.
struct FileList {
  static constexpr const char* kName = "kafkasim.files";

  std::map<std::string, std::string> files;  // path and hash
  std::set<std::string> folders;             // made for them; one that was there before is nobody's to remove

  /// Of a directory without a list an empty one. Lines that lead out of the directory count for nothing.
  static FileList read(const std::filesystem::path& directory);
  /// `xxh128sum --check` reads it too.
  std::string text() const;
  /// The file stands in the directory as it was written.
  bool holds(const std::filesystem::path& directory, const std::string& path) const;
};

/// Every folder on the way to the file is one, not a link and not a file, or is not there yet.
bool plain_way(const std::filesystem::path& directory, const std::filesystem::path& file);

}  // namespace kafkasim::sim
