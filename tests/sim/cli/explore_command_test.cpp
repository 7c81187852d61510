// The command `kafkasim explore`: its output, its files and its errors.
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <string>
#include <vector>

#include "tests/support/catch.hpp"
#include "tests/support/run_cli.hpp"
#include "tests/support/snapshot.hpp"

namespace kafkasim::sim::explore_command_test {
namespace {

namespace fs = std::filesystem;

constexpr const char* kTwoDeliveryModes = R"(name: orders become bills
duration: 20s
topics: { orders: { preload: { records: 6 } }, bills: {} }
pipelines:
  biller: { from: [orders], to: bills, consumer.config: { auto.offset.reset: earliest, max.poll.records: 3 } }
variants:
  careless: { pipelines.biller.delivery: at_least_once }
  careful: { pipelines.biller.delivery: transactional }
)";

// A temporary folder that contains the scenario file.
class Folder {
 public:
  Folder() {
    fs::create_directory(path_);
    std::ofstream{path_ / "bills.yaml"} << kTwoDeliveryModes;
  }
  ~Folder() { fs::remove_all(path_); }
  Folder(const Folder&) = delete;
  Folder& operator=(const Folder&) = delete;
  std::string file(const std::string& name) const { return (path_ / name).string(); }

 private:
  fs::path path_ =
      fs::temp_directory_path() / ("kafkasim-explore-" + std::to_string(reinterpret_cast<std::uintptr_t>(this)));
};

bool contains(const std::string& text, const std::string& part) { return text.contains(part); }

}  // namespace

TEST_CASE("explore compares the variants, and the expectations in each file that it writes pass",
          "[cli][explore][soak]") {
  const Folder folder;
  const testing::CliResult ran =
      testing::run_cli({"explore", folder.file("bills.yaml"), "--crash", "biller", "--out", folder.file("found")});
  INFO(ran.out << ran.err);
  CHECK(ran.code == exit_code::fails);
  CHECK(contains(ran.out, "found/careless.01-biller.yaml"));
  testing::check_snapshot("explore", ran.out.substr(0, ran.out.find("  next:")));
  std::size_t files = 0;
  for (const auto& entry : fs::directory_iterator{folder.file("found")}) {
    if (entry.path().extension() != ".yaml") continue;
    INFO(entry.path().filename().string());
    CHECK(contains(entry.path().filename().string(), "careless."));
    if (++files <= 3) CHECK(testing::run_cli({"run", entry.path().string(), "--quiet"}).code == exit_code::holds);
  }
  CHECK(files > 0);
  CHECK(testing::run_cli({"explore", folder.file("bills.yaml"), "--crash", "biller", "--variant", "careful"}).code ==
        exit_code::holds);
}

TEST_CASE("explore overwrites neither its input nor the results of a run", "[cli][explore]") {
  const Folder folder;
  const auto explore = [&](const std::string& file, const std::string& out) {
    return testing::run_cli({"explore", file, "--crash", "biller", "--variant", "careless", "--out", out});
  };
  REQUIRE(explore(folder.file("bills.yaml"), folder.file("found")).code == exit_code::fails);
  const std::string found = folder.file("found/careless.01-biller.yaml");
  REQUIRE(fs::exists(found));
  const testing::CliResult again =
      testing::run_cli({"explore", found, "--crash", "biller", "--out", folder.file("found")});
  CHECK(again.code == exit_code::usage);
  CHECK(contains(again.err, found));
  CHECK(fs::exists(found));
  REQUIRE(testing::run_cli({"run", folder.file("bills.yaml"), "--quiet", "--out", folder.file("kept")}).code ==
          exit_code::holds);
  const testing::CliResult over = explore(folder.file("kept"), folder.file("kept"));
  CHECK(over.code == exit_code::usage);
  CHECK(contains(over.err, "contains the results of a run"));
  CHECK(fs::exists(folder.file("kept/kafkasim.files")));
  // The command replaces the files that it wrote itself.
  CHECK(explore(folder.file("bills.yaml"), folder.file("found")).code == exit_code::fails);
}

TEST_CASE("explore reports invalid arguments", "[cli][explore]") {
  const Folder folder;
  const std::string file = folder.file("bills.yaml");
  std::ofstream{folder.file("none.yaml")} << "name: n\nduration: 1s\ntopics: { t: {} }\n";
  struct Case {
    std::vector<std::string> words;
    const char* message;
  };
  const Case cases[] = {
      {{file}, "--crash is required"},
      {{file, "--crash", "biler"}, "there is no such pipeline or group; did you mean 'biller'?"},
      {{folder.file("none.yaml"), "--crash", "biller"}, "has no pipeline"},
      {{folder.file("gone.yaml"), "--crash", "biller"}, "gone.yaml"},
      {{file, "--crash", "biller", "--variant", "carefull"}, "did you mean 'careful'?"},
      {{file, "--crash", "biller", "--set", "pipelines.biller.start=manual"}, "does not finish a processing round"},
      {{file, "--crash", "biller", "--set", "durration=1s"}, "durration"},
      {{file, "--crash", "biller", "--jobs", "0"}, "--jobs"},
      {{file, "--crash", "biller", "--out", ""}, "--out"},
  };
  for (Case row : cases) {
    CAPTURE(row.words);
    row.words.insert(row.words.begin(), "explore");
    const testing::CliResult ran = testing::run_cli(row.words);
    INFO(ran.err);
    CHECK(ran.code == exit_code::usage);
    CHECK(contains(ran.err, row.message));
    CHECK(ran.out.empty());
  }
}

}  // namespace kafkasim::sim::explore_command_test
