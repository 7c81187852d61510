// Each scenario in rejected/ gets its diagnostic in the right line.
#include <filesystem>
#include <sstream>
#include <string>

#include "sim/common/util/files.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/run_cli.hpp"

namespace kafkasim::sim {

// The first line of each file is "# error in line N: FRAGMENT" or "# warning in line N: FRAGMENT".
TEST_CASE("check reports each rejected scenario in its line", "[cli]") {
  std::size_t files = 0;
  for (const auto& file :
       std::filesystem::directory_iterator{KAFKASIM_SOURCE_DIR "/tests/sim/scenario/reader/rejected"}) {
    std::istringstream head{read_file(file.path())};
    std::string severity, word, line, fragment;
    head >> word >> severity >> word >> word >> line >> std::ws;
    std::getline(head, fragment);
    const testing::CliResult ran = testing::run_cli({"check", file.path().string()});
    std::istringstream words{ran.err};
    std::string unwrapped;
    while (words >> word) unwrapped += word + " ";
    INFO(file.path().filename().string() << "\n" << ran.err);
    CHECK(ran.code == (severity == "error" ? exit_code::usage : exit_code::holds));
    CHECK(unwrapped.find(fragment, unwrapped.find(".yaml:" + line)) != std::string::npos);
    ++files;
  }
  CHECK(files > 10);
}

}  // namespace kafkasim::sim
