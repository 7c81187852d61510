// A folder in TMPDIR that only this user can open. It is removed with its content when the object ends.
#pragma once

#include <filesystem>
#include <string>

namespace kafkasim::sim {

class TemporaryFolder {
 public:
  /// Its name begins with `prefix`. Throws OutputError.
  explicit TemporaryFolder(const std::string& prefix);
  TemporaryFolder(const TemporaryFolder&) = delete;
  TemporaryFolder& operator=(const TemporaryFolder&) = delete;
  ~TemporaryFolder();

  const std::filesystem::path& path() const { return path_; }

 private:
  std::filesystem::path path_;
};

}  // namespace kafkasim::sim
