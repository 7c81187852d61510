// `kafkasim explore` as typed: what it tells, writes and refuses.
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <string>
#include <vector>

#include "tests/support/catch.hpp"
#include "tests/support/snapshot.hpp"
#include "tests/support/typed.hpp"

namespace kafkasim::sim::explore_command_test {
namespace {

namespace fs = std::filesystem;

constexpr const char* kTwoPromises = R"(name: orders become bills
duration: 20s
topics: { orders: { preload: { records: 6 } }, bills: {} }
pipelines:
  biller: { from: [orders], to: bills, consumer.config: { auto.offset.reset: earliest, max.poll.records: 3 } }
variants:
  careless: { pipelines.biller.delivery: at_least_once }
  careful: { pipelines.biller.delivery: transactional }
)";

// Gone afterwards.
class Folder {
 public:
  Folder() {
    fs::create_directory(path_);
    std::ofstream{path_ / "bills.yaml"} << kTwoPromises;
  }
  ~Folder() { fs::remove_all(path_); }
  Folder(const Folder&) = delete;
  Folder& operator=(const Folder&) = delete;
  std::string file(const std::string& name) const { return (path_ / name).string(); }

 private:
  fs::path path_ =
      fs::temp_directory_path() / ("kafkasim-explore-" + std::to_string(reinterpret_cast<std::uintptr_t>(this)));
};

bool says(const std::string& text, const std::string& what) { return text.find(what) != std::string::npos; }

}  // namespace

TEST_CASE("explore sets the variants side by side, and each file it writes holds", "[cli][explore]") {
  const Folder folder;
  const testing::Typed ran =
      testing::type({"explore", folder.file("bills.yaml"), "--crash", "biller", "--out", folder.file("found")});
  INFO(ran.out << ran.err);
  CHECK(ran.code == exit_code::fails);
  CHECK(says(ran.out, "found/careless.01-biller.yaml"));
  testing::check_snapshot("explore", ran.out.substr(0, ran.out.find("  next:")));
  std::size_t files = 0;
  for (const auto& entry : fs::directory_iterator{folder.file("found")}) {
    if (entry.path().extension() != ".yaml") continue;
    INFO(entry.path().filename().string());
    CHECK(says(entry.path().filename().string(), "careless."));
    if (++files <= 3) CHECK(testing::type({"run", entry.path().string(), "--quiet"}).code == exit_code::holds);
  }
  CHECK(files > 0);
  CHECK(testing::type({"explore", folder.file("bills.yaml"), "--crash", "biller", "--variant", "careful"}).code ==
        exit_code::holds);
}

TEST_CASE("explore replaces neither what it reads nor the results of a run", "[cli][explore]") {
  const Folder folder;
  const auto explore = [&](const std::string& file, const std::string& out) {
    return testing::type({"explore", file, "--crash", "biller", "--variant", "careless", "--out", out});
  };
  REQUIRE(explore(folder.file("bills.yaml"), folder.file("found")).code == exit_code::fails);
  const std::string found = folder.file("found/careless.01-biller.yaml");
  REQUIRE(fs::exists(found));
  const testing::Typed again = testing::type({"explore", found, "--crash", "biller", "--out", folder.file("found")});
  CHECK(again.code == exit_code::usage);
  CHECK(says(again.err, "contains the input scenario"));
  CHECK(fs::exists(found));
  REQUIRE(testing::type({"run", folder.file("bills.yaml"), "--quiet", "--out", folder.file("kept")}).code ==
          exit_code::holds);
  const testing::Typed over = explore(folder.file("kept"), folder.file("kept"));
  CHECK(over.code == exit_code::usage);
  CHECK(says(over.err, "contains the results of a run"));
  CHECK(fs::exists(folder.file("kept/kafkasim.files")));
  CHECK(explore(folder.file("bills.yaml"), folder.file("found")).code == exit_code::fails);  // its own are
}

TEST_CASE("explore says what is wrong with its words", "[cli][explore]") {
  const Folder folder;
  const std::string file = folder.file("bills.yaml");
  std::ofstream{folder.file("none.yaml")} << "name: n\nduration: 1s\ntopics: { t: {} }\n";
  struct Case {
    std::vector<std::string> words;
    const char* says;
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
  for (Case one : cases) {
    CAPTURE(one.words);
    one.words.insert(one.words.begin(), "explore");
    const testing::Typed ran = testing::type(one.words);
    INFO(ran.err);
    CHECK(ran.code == exit_code::usage);
    CHECK(says(ran.err, one.says));
    CHECK(ran.out.empty());
  }
}

}  // namespace kafkasim::sim::explore_command_test
