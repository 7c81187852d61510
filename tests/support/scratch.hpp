// A temporary directory for one test.
#pragma once

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <stdexcept>
#include <string>

namespace kafkasim::sim::testing {

class Scratch {
 public:
  Scratch() : path_{(std::filesystem::temp_directory_path() / "kafkasim-test-XXXXXX").string()} {
    if (mkdtemp(path_.data()) == nullptr) throw std::runtime_error{"cannot create " + path_};
  }
  Scratch(const Scratch&) = delete;
  Scratch& operator=(const Scratch&) = delete;
  ~Scratch() {
    std::error_code ignored;
    std::filesystem::remove_all(path_, ignored);
  }

  const std::string& path() const { return path_; }
  std::filesystem::path operator/(const std::string& name) const { return path(name); }
  std::string path(const std::string& name) const { return path_ + "/" + name; }
  /// Returns the path of the file.
  std::string write(const std::string& text, const std::string& name = "s.yaml") const {
    std::ofstream{path(name)} << text;
    return path(name);
  }

 private:
  std::string path_;
};

}  // namespace kafkasim::sim::testing
