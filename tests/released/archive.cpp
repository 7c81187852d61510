#include "tests/released/archive.hpp"

#include <cstdlib>

#include "tests/support/catch.hpp"
#include "tests/support/scratch.hpp"

namespace kafkasim::sim::released {

const std::filesystem::path& archive() {
  static const testing::Scratch kScratch;
  static const std::filesystem::path kFolder = [] {
    for (const std::string file : {"0.1.0.tar.xz", "881f1ef.tar.xz", "f1cbb78a.tar.xz", "8e1e34bc.tar.xz"}) {
      const std::string command =
          "tar -xJf '" KAFKASIM_SOURCE_DIR "/tests/released/" + file + "' -C '" + kScratch.path() + "'";
      REQUIRE(std::system(command.c_str()) == 0);
    }
    return kScratch.path();
  }();
  return kFolder;
}

}  // namespace kafkasim::sim::released
