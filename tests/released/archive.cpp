#include "tests/released/archive.hpp"

#include <cstdlib>

#include "tests/support/catch.hpp"
#include "tests/support/scratch.hpp"

namespace kafkasim::sim::released {

const std::filesystem::path& archive() {
  static const testing::Scratch kScratch;
  static const std::filesystem::path kFolder = [] {
    for (const std::string file :
         {"0.1.0", "881f1ef", "8e1e34bc", "75ce8e64", "444d4955", "2dc6a1a7", "085b4a05", "6fe4a219"}) {
      const std::string command =
          "tar -xJf '" KAFKASIM_SOURCE_DIR "/tests/released/" + file + ".tar.xz' -C '" + kScratch.path() + "'";
      REQUIRE(std::system(command.c_str()) == 0);
    }
    return kScratch.path();
  }();
  return kFolder;
}

}  // namespace kafkasim::sim::released
