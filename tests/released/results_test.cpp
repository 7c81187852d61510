// Result directories of released versions: the program still reads them, and their converted fields are today's.
#include <cmath>
#include <cstdlib>
#include <nlohmann/json.hpp>
#include <set>
#include <sstream>
#include <string>
#include <utility>
#include <vector>

#include "sim/present/plot/run_data.hpp"
#include "sim/present/stored/stored_run.hpp"
#include "tests/released/archive.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/run_cli.hpp"

namespace kafkasim::sim::released {
namespace {

namespace fs = std::filesystem;

// Adds each field as its path and type, such as "partitions.orders-0.isr[]: integer". Null fields have no type and are
// left out.
void fields(const nlohmann::json& value, const std::string& path, std::set<std::string>& paths) {
  // The codes that occur differ from run to run.
  const bool counts_by_code = path.ends_with(".errors") || path.ends_with(".exceptions");
  if (value.is_object()) {
    paths.insert(path + ": object");
    for (const auto& [key, inner] : value.items())
      fields(inner, path + "." + (counts_by_code ? std::string{"CODE"} : key), paths);
  } else if (value.is_array()) {
    paths.insert(path + ": list");
    for (const auto& inner : value) fields(inner, path + "[]", paths);
  } else if (!value.is_null()) {
    // A time in seconds can be whole.
    paths.insert(path + ": " + (value.is_number_integer() && !path.ends_with("_s") ? "integer" : value.type_name()));
  }
}

std::string missing(const std::set<std::string>& wanted, const std::set<std::string>& present) {
  std::string text;
  for (const std::string& item : wanted)
    if (present.count(item) == 0) text += item + "\n";
  return text;
}

// Version 2 has no successor for these fields, or one with another form.
bool is_removed(const std::string& field) {
  for (const char* start :
       {".events_fingerprint:", ".shown:", ".findings", ".incidents", ".reactions", ".problems[]", ".story[].message",
        ".story[].reason", ".warnings[].message", ".clients[].latency_figure", ".clients[].waiting_figure",
        ".clients[].max_waiting", ".clients[].colour", ".clients[].sticky", ".clients[].slow_partitions"})
    if (field.starts_with(start)) return true;
  return field.contains(".rebalances[].pauses") || field.contains(".busy");
}

void converted_fields(const std::string& folder, const std::string& file, std::set<std::string>& paths) {
  fields(nlohmann::json::parse(StoredRun{folder}.json_text(file)), "", paths);
  if (nlohmann::json::parse(text_of(folder + "/result.json"))["schema_version"] == 1) std::erase_if(paths, is_removed);
}

std::string result() { return (archive() / "result").string(); }
std::string result_of(const std::string& commit) { return (archive() / commit / "result").string(); }
const std::string kScenario = KAFKASIM_SOURCE_DIR "/tests/released/result.yaml";

// A result directory that the current program wrote for the same scenario.
const std::string& fresh() {
  static const std::string kFresh = [] {
    const std::string directory = (archive() / "fresh").string();
    REQUIRE(testing::run_cli({"run", kScenario, "--quiet", "--out", directory}).code != exit_code::usage);
    return directory;
  }();
  return kFresh;
}

}  // namespace

TEST_CASE("released: plot draws a result directory", "[released]") {
  const testing::CliResult plotted = testing::run_cli({"plot", result()});
  CHECK(plotted.code == exit_code::holds);
  CHECK(plotted.err == result() + ": written by an earlier version\n");
  for (const char* picture : {"latency", "latency-cdf", "latency-split", "committed_lag", "throughput", "availability"})
    for (const char* format : {".svg\n", ".png\n"})
      CHECK_THAT(plotted.out, Catch::Contains("/result/acks-all/" + (std::string{picture} + format)));
}

TEST_CASE("released: compare reads a result directory", "[released]") {
  const testing::CliResult same = testing::run_cli({"compare", result(), result()});
  CHECK(same.code == exit_code::holds);
  CHECK_THAT(same.out, Catch::StartsWith("acks-all: ") && Catch::Matchers::EndsWith(" events are identical\n"));
  const testing::CliResult today = testing::run_cli({"compare", result() + "/acks-all", fresh() + "/acks-all"});
  CHECK((today.code == exit_code::holds || today.code == exit_code::fails));
  CHECK_THAT(today.out, Catch::Contains(" identical"));
  CHECK_THAT(today.out, Catch::Contains("  written by an earlier version | version "));
  // The second run has no trace, so `compare` repeats it, with the warning of its scenario.
  CHECK(today.err == testing::run_cli({"run", fresh(), "--quiet"}).err);
}

TEST_CASE("released: every converted field of result.json exists today and has the same type", "[released]") {
  const std::string directory = GENERATE(result(), result_of("881f1ef"), result_of("8e1e34bc"), result_of("75ce8e64"),
                                         result_of("444d4955"), result_of("2dc6a1a7"), result_of("085b4a05"),
                                         result_of("6fe4a219"));
  std::set<std::string> wanted, present;
  converted_fields(directory + "/acks-all", "result.json", wanted);
  CHECK(wanted.size() > 150);
  // A field can be empty for one random seed, so the test collects the fields of twenty seeds.
  const testing::CliResult today = testing::run_cli({"run", kScenario, "--seeds", "1..20", "--json"});
  for (const auto& document : nlohmann::json::parse(today.out)) {
    CHECK(document["schema_version"] == 2);
    fields(document, "", present);
  }
  CHECK(missing(wanted, present) == "");
}

TEST_CASE("released: every converted column of a result directory exists today", "[released]") {
  const std::string directory = GENERATE(result(), result_of("881f1ef"), result_of("8e1e34bc"), result_of("75ce8e64"),
                                         result_of("444d4955"), result_of("2dc6a1a7"), result_of("085b4a05"),
                                         result_of("6fe4a219"));
  const StoredRun stored{directory + "/acks-all"}, today{fresh() + "/acks-all"};
  std::size_t stored_tables = 0, opened_tables = 0;
  for (const auto& entry : fs::recursive_directory_iterator(directory + "/acks-all"))
    stored_tables += entry.path().extension() == ".csv" ? 1 : 0;
  for (const auto& entry : fs::recursive_directory_iterator(fresh() + "/acks-all")) {
    const std::string file = fs::relative(entry.path(), fresh() + "/acks-all").string();
    if (!file.ends_with(".csv")) continue;
    INFO(file);
    const std::vector<std::string> wanted = stored.table(file).names, present = today.table(file).names;
    opened_tables += wanted.empty() ? 0 : 1;
    CHECK(missing({wanted.begin(), wanted.end()}, {present.begin(), present.end()}) == "");
  }
  CHECK(stored_tables >= 6);
  CHECK(opened_tables >= stored_tables);
}

TEST_CASE("released: plot reads series/flow.json, and its fields still exist", "[released]") {
  const std::string directory = GENERATE(result_of("444d4955"), result_of("6fe4a219"));
  const std::string picture = (archive() / "flow.svg").string();
  CHECK(testing::run_cli({"plot", directory, "-o", picture}).code == exit_code::holds);
  CHECK(text_of(picture).contains(">sends that failed: 5<"));
  std::set<std::string> wanted, present;
  converted_fields(directory + "/acks-all", "series/flow.json", wanted);
  fields(nlohmann::json::parse(text_of(fresh() + "/acks-all/series/flow.json")), "", present);
  CHECK(missing(wanted, present) == "");
}

TEST_CASE("released: plot reads series/pictures.json, and its fields still exist", "[released]") {
  const std::string directory = GENERATE(result_of("2dc6a1a7"), result_of("085b4a05"), result_of("6fe4a219"));
  const std::string picture = (archive() / "pauses.svg").string();
  const testing::CliResult plotted = testing::run_cli({"plot", directory, "--plot", "pauses", "-o", picture});
  CHECK(plotted.code == exit_code::holds);
  CHECK(text_of(picture).contains(">JoinGroup<"));
  std::set<std::string> wanted, present;
  converted_fields(directory + "/acks-all", "series/pictures.json", wanted);
  fields(nlohmann::json::parse(text_of(fresh() + "/acks-all/series/pictures.json")), "", present);
  CHECK(missing(wanted, present) == "");
}

TEST_CASE("released: the fields of plots.json and run.json of version 2 still exist", "[released]") {
  const std::string file = GENERATE("/acks-all/series/plots.json", "/run.json");
  const auto stored = nlohmann::json::parse(text_of(result_of("6fe4a219") + file));
  CHECK(stored["format"] == 2);
  std::set<std::string> wanted, present;
  fields(stored, "", wanted);
  fields(nlohmann::json::parse(text_of(fresh() + file)), "", present);
  CHECK(missing(wanted, present) == "");
}

TEST_CASE("released: the fields of a review's JSON still exist", "[released][soak]") {
  const fs::path folder = archive() / "6fe4a219/review";
  const auto stored = nlohmann::json::parse(text_of(folder / "review.json"));
  const auto today = nlohmann::json::parse(
      testing::run_cli({"review", (folder / "design.yaml").string(), "--seeds", "1", "--fix", "--json"}).out);
  CHECK(today["format"] == stored["format"]);
  std::set<std::string> wanted, present;
  fields(stored, "", wanted);
  fields(today, "", present);
  CHECK(wanted.size() > 50);
  CHECK(missing(wanted, present) == "");
}

TEST_CASE("released: every command opens a result directory with run.json", "[released][soak]") {
  const std::string commit =
      GENERATE("881f1ef", "8e1e34bc", "75ce8e64", "444d4955", "2dc6a1a7", "085b4a05", "6fe4a219");
  const std::string copy = (archive() / commit / "opened").string(), again = (archive() / commit / "again").string();
  fs::copy(result_of(commit), copy, fs::copy_options::recursive);
  CHECK(testing::run_cli({"plot", copy}).code == exit_code::holds);
  CHECK(fs::exists(copy + "/acks-all/committed_lag.svg"));
  CHECK(testing::run_cli({"report", copy, "--what-if"}).code == exit_code::holds);
  CHECK_THAT(text_of(copy + "/report.html"), Catch::Contains("checkout"));
  // One expectation of the scenario fails on purpose.
  CHECK(testing::run_cli({"run", copy, "--quiet", "--out", again}).code == exit_code::fails);
  CHECK(testing::run_cli({"compare", copy, again}).code != exit_code::usage);
  CHECK(testing::run_cli({"run", kScenario, "--quiet", "--out", copy}).code == exit_code::fails);
}

TEST_CASE("released: a focused or partial result opens and keeps its mark", "[released]") {
  const std::string commit = GENERATE("75ce8e64", "444d4955", "2dc6a1a7", "085b4a05", "6fe4a219");
  const bool has_estimates = commit == "6fe4a219";
  const std::string no_load = has_estimates          ? "focused, with estimates: 73 s left out"
                              : commit == "444d4955" ? "focused: no load for 72 s"
                                                     : "focused: no load for 73 s";
  const std::string stopped = commit == "75ce8e64" || commit == "444d4955" ? "stopped at 61.8 s" : "stopped at 61 s";
  for (const std::string kind : {"focused", "partial"}) {
    INFO(commit << " " << kind);
    const std::string stored = (archive() / commit / kind).string(), copy = (archive() / "marked").string();
    fs::remove_all(copy);
    fs::copy(stored, copy, fs::copy_options::recursive);
    const std::string mark = kind == "focused" ? no_load : "partial result: " + stopped;
    CHECK(testing::run_cli({"report", copy}).code == exit_code::holds);
    CHECK(text_of(copy + "/report.html").contains(mark));
    CHECK(testing::run_cli({"plot", copy, "-o", copy + "/slide.svg"}).code == exit_code::holds);
    CHECK(text_of(copy + "/slide.svg").contains(kind));
    if (!has_estimates) CHECK(!text_of(copy + "/slide.svg").contains("estimated"));
    CHECK(testing::run_cli({"state", copy, "--at", "5s"}).code == exit_code::holds);
    CHECK(testing::run_cli({"why", copy, "--seeds", "0"}).code == exit_code::holds);
    CHECK(testing::run_cli({"compare", copy, stored}).code == exit_code::holds);
    // `run` focuses a focused result again, and completes a partial one.
    const auto again = nlohmann::json::parse(testing::run_cli({"run", copy, "--json"}).out);
    CHECK(again["records"]["checkout"]["sent"] == 240);
    CHECK(again.contains("estimates") == (kind == "focused"));
  }
}

TEST_CASE("released: the fields that mark a focused or partial result still exist", "[released]") {
  const std::string commit = GENERATE("75ce8e64", "444d4955", "2dc6a1a7", "085b4a05", "6fe4a219");
  const std::string focused = (archive() / commit / "focused").string();
  const std::string partial = (archive() / commit / "partial").string();
  std::set<std::string> wanted, present;
  converted_fields(focused, "result.json", wanted);
  fields(nlohmann::json::parse(testing::run_cli({"run", focused, "--json"}).out), "", present);
  CHECK(wanted.count(".left_out[].begin_s: number") == 1);
  // No machine reaches this crash before the timeout.
  const testing::CliResult stopped =
      testing::run_cli({"run", partial, "--json", "--timeout", "200ms", "--set", "duration=100h", "--set",
                        "producers.checkout.rate=1000/s", "--set", "timeline=[{ at: 99h, crash: broker 1 }]"});
  CHECK(stopped.code == 4);
  converted_fields(partial, "result.json", wanted);
  fields(nlohmann::json::parse(stopped.out), "", present);
  CHECK(wanted.count(".partial.stopped_at_s: number") == 1);
  CHECK(missing(wanted, present) == "");
}

TEST_CASE("released: commands, flags and exit statuses", "[released][soak]") {
  const fs::path folder = archive() / "typed";
  fs::create_directories(folder);
  const std::string world =
      "name: x\nduration: 1s\ntopics: { t: {} }\nproducers: { p: { topic: t, rate: 10/s } }\nexpect: ";
  std::ofstream{folder / "holds.yaml"} << world << "[acked(p) == 10]\n";
  std::ofstream{folder / "fails.yaml"} << world << "[acked(p) == 1]\n";
  std::ofstream{folder / "wrong.yaml"} << world << "[acked(q) == 1]\n";
  struct Row {
    int code;
    const char* command;  // @ stands for the folder
  };
  for (const Row& row : {
           Row{0, "--help"},
           Row{0, "-h"},
           Row{0, "--version"},
           Row{2, ""},
           Row{2, "fly"},
           Row{0, "run @holds.yaml"},
           Row{0, "run @holds.yaml @holds.yaml --seed 7 --quiet"},
           Row{1, "run @fails.yaml"},
           Row{1, "run @holds.yaml @fails.yaml --json"},
           Row{2, "run @wrong.yaml"},
           Row{2, "run @nothing.yaml"},
           Row{0, "run @holds.yaml --seeds 1..3 --jobs 2"},
           Row{1, "run @fails.yaml --seeds 1..3 --quiet"},
           Row{0, "run @fails.yaml --set producers.p.count=1 --set seed=3 --stats"},
           Row{0, "run @holds.yaml --log info --out @written"},
           Row{0, "compare @written @written"},
           Row{0, "run @holds.yaml --seed 2 --out @other"},
           Row{1, "compare @written @other"},
           Row{2, "compare @written @nothing"},
           Row{2, "plot @nothing"},
           Row{0, "check @holds.yaml @fails.yaml --set duration=2s"},
           Row{2, "check @wrong.yaml"},
           Row{0, "list"},
           Row{0, "schema"},
           Row{0, "metrics"},
           Row{0, "assign range --topic t:3 --topic u:2 --member a --member b:t+u"},
           Row{0, "assign roundrobin --topic t:3 --member a"},
           // These commands and flags exist since 881f1ef.
           Row{0, "run @holds.yaml --events all --metrics all --report @page.html --what-if"},
           Row{0, "run @written"},
           Row{0, "report @written"},
           Row{0, "why acks-and-a-leader-crash lost --variant acks-1 --of checkout --seed 1 --seeds 0 --jobs 1 --json"},
           Row{0, "state a-member-crashes --at 5s --group billing --seed 2 --set duration=60s --json"},
           Row{1, "explore one-crash-three-promises --crash biller --variant at-least-once --seed 1 --jobs 2 --json"},
           Row{0, "check a-member-crashes --set consumers.billing.config.session.timeout.ms=10000"},
           Row{0, "drill --list"},
           Row{0, "list acks"},
           Row{0, "assign sticky --topic t:3 --member a --join b"},
           Row{2, "import @nothing.properties"},
           Row{2, "assign nobody --topic t:3 --member a"},
       }) {
    INFO(row.command);
    std::vector<std::string> arguments;
    std::istringstream words{row.command};
    for (std::string word; words >> word;)
      arguments.push_back(word[0] == '@' ? (folder / word.substr(1)).string() : word);
    CHECK(testing::run_cli(arguments).code == row.code);
  }
  CHECK(exit_code::broken == 3);
  CHECK(exit_code::interrupted == 130);
}

}  // namespace kafkasim::sim::released
