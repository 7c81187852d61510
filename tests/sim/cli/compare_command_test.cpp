// `kafkasim compare`, as typed.
#include <filesystem>
#include <fstream>
#include <string>

#include "sim/common/util/files.hpp"
#include "sim/common/util/output_error.hpp"
#include "sim/common/util/version.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/run_cli.hpp"
#include "tests/support/scratch.hpp"

namespace kafkasim::sim {
namespace {

namespace fs = std::filesystem;

using testing::CliResult;
using testing::run_cli;

// A folder that is gone afterwards, with a scenario of two variants in it.
class Results {
 public:
  Results() {
    std::ofstream{folder_ / "two.yaml"} << "name: a crash\nduration: 3s\ntopics: { t: { partitions: 1 } }\n"
                                           "producers: { p: { topic: t, rate: 100/s } }\n"
                                           "timeline: [{ id: kill, at: 1s, crash: leader of t-0, for: 1s }]\n"
                                           "variants: { short: {}, long: { timeline.kill.for: 1500ms } }\n";
  }

  std::string file(const std::string& name) const { return (folder_ / name).string(); }
  void run(const std::string& directory, const std::string& seed) const {
    REQUIRE(run_cli({"run", file("two.yaml"), "--seed", seed, "--trace", "--out", file(directory), "--quiet"}).code ==
            exit_code::holds);
  }

 private:
  testing::Scratch folder_;
};

}  // namespace

TEST_CASE("compare: the same run is the same, event by event", "[cli][compare]") {
  const Results results;
  results.run("a", "1");
  results.run("b", "1");
  const CliResult same = run_cli({"compare", results.file("a"), results.file("b")});
  CHECK(same.code == exit_code::holds);
  CHECK(same.err == "");
  CHECK_THAT(same.out, Catch::StartsWith("short: ") && Catch::Contains(" events are identical\nlong: "));
}

TEST_CASE("compare: two variants are the same until the fault makes a difference", "[cli][compare]") {
  const Results results;
  results.run("a", "1");
  const CliResult parted = run_cli({"compare", results.file("a/short"), results.file("a/long")});
  CHECK(parted.code == exit_code::fails);
  CHECK(parted.err == "");
  CHECK_THAT(parted.out, Catch::Contains(" events are identical, then the runs diverge\n"));
  CHECK_THAT(parted.out, Catch::Contains("  variant: short | long\n"));
  // The broker is back after 1 s in one of them.
  CHECK_THAT(parted.out, Catch::Contains("  A ") && Catch::Contains("2.000000000 s  entry  kill"));
  CHECK_THAT(parted.out, Catch::Contains("causes of A\n") && Catch::Contains("1.000000000 s  entry  kill"));
  CHECK_THAT(parted.out, Catch::Contains("           0  start of the run\n"));
}

TEST_CASE("compare: another seed is another run, also when no event shows it", "[cli][compare]") {
  const Results results;
  results.run("a", "1");
  results.run("b", "2");
  const CliResult parted = run_cli({"compare", results.file("a"), results.file("b")});
  CHECK(parted.code == exit_code::fails);
  CHECK_THAT(parted.out, Catch::Contains("  seed: 1 | 2\n"));
  fs::copy_file(results.file("a/long/events.ndjson.zst"), results.file("b/long/events.ndjson.zst"),
                fs::copy_options::overwrite_existing);
  const CliResult hidden = run_cli({"compare", results.file("a/long"), results.file("b/long")});
  CHECK(hidden.code == exit_code::fails);
  CHECK_THAT(hidden.out,
             Catch::Contains(" events are identical, but the runs differ\n") && Catch::Contains("  fingerprint: "));
}

TEST_CASE("compare and plot: results of another version are named, and no difference by that alone",
          "[cli][compare][soak]") {
  const Results results;
  results.run("a", "1");
  results.run("b", "1");
  const std::string file = results.file("b/long/result.json");
  std::string document = read_file(file);
  const std::string version = "\"version\": \"";
  document.insert(document.find(version) + version.size(), "9");
  write_file(file, document);
  const CliResult compared = run_cli({"compare", results.file("a/long"), results.file("b/long")});
  CHECK(compared.code == exit_code::holds);
  const std::string ours{program_version()};
  CHECK_THAT(compared.out, Catch::Contains("  written by version " + ours + " | version 9" + ours + "\n"));
  const CliResult plotted = run_cli({"plot", results.file("b/long")});
  CHECK(plotted.err == file + ": was modified after kafkasim wrote it; the plots show the modified data\n" +
                           results.file("b/long") + ": written by version 9" + ours + "\n");
  CHECK(run_cli({"plot", results.file("a/long")}).err == "");
}

TEST_CASE("compare: what cannot be compared is code 2 and says why", "[cli][compare]") {
  const Results results;
  results.run("a", "1");
  results.run("b", "1");
  CHECK(run_cli({"compare", results.file("a")}).code == exit_code::usage);
  const CliResult none = run_cli({"compare", results.file("a"), results.file("none")});
  CHECK(none.code == exit_code::usage);
  CHECK(none.out == "");
  CHECK_THAT(none.err, Catch::Contains("none: contains no result to compare (write one with kafkasim run FILE --out "));
  const CliResult one = run_cli({"compare", results.file("a"), results.file("b/long")});
  CHECK(one.code == exit_code::usage);
  CHECK_THAT(one.err, Catch::Contains("a/short: there is no matching run in "));

  fs::resize_file(results.file("b/long/events.ndjson.zst"), 1000);
  const CliResult cut = run_cli({"compare", results.file("a/long"), results.file("b/long")});
  CHECK(cut.code == exit_code::usage);
  CHECK_THAT(cut.err, Catch::Contains("events.ndjson.zst: the trace is damaged"));
  std::ofstream{results.file("b/short/result.json")} << "{";
  const CliResult broken = run_cli({"compare", results.file("a/short"), results.file("b/short")});
  CHECK(broken.code == exit_code::usage);
  CHECK_THAT(broken.err, Catch::Contains("result.json: not the result of a single run"));
}

}  // namespace kafkasim::sim
