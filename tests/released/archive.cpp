#include "tests/released/archive.hpp"

#include <cstdlib>

#include "tests/support/catch.hpp"

namespace kafkasim::sim::released {
namespace {

namespace fs = std::filesystem;

struct Unpacked {
  Unpacked() {
    std::string name = (fs::temp_directory_path() / "kafkasim-released-XXXXXX").string();
    REQUIRE(mkdtemp(name.data()) != nullptr);
    folder = name;
    for (const char* file : {"0.1.0.tar.xz", "881f1ef.tar.xz"}) {
      const std::string command =
          "tar -xJf '" KAFKASIM_SOURCE_DIR "/tests/released/" + (file + ("' -C '" + name + "'"));
      REQUIRE(std::system(command.c_str()) == 0);
    }
  }
  ~Unpacked() {
    std::error_code ignored;
    fs::remove_all(folder, ignored);
  }
  Unpacked(const Unpacked&) = delete;
  Unpacked& operator=(const Unpacked&) = delete;

  fs::path folder;
};

}  // namespace

const fs::path& archive() {
  static const Unpacked kUnpacked;
  return kUnpacked.folder;
}

}  // namespace kafkasim::sim::released
