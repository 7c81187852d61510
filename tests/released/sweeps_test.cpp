// Shards and sweep directories of format versions 1 and 2. The stored files must never be regenerated.
#include <filesystem>

#include "sim/common/text/csv.hpp"
#include "sim/common/util/files.hpp"
#include "tests/released/archive.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/run_cli.hpp"
#include "tests/support/scratch.hpp"

namespace kafkasim::sim::released {
namespace {

// Later versions may add members.
void check_has_members(const JsonValue& current, const JsonValue& stored) {
  if (!stored.is_object() && stored.elements().empty()) CHECK(current.text() == stored.text());
  for (const std::string& key : stored.keys())
    if (key != "files" && key != "format_version" && !(key == "use" && stored[key].string() == "basic"))
      check_has_members(current[key], stored[key]);
  const std::vector<JsonValue> elements = stored.elements();
  for (std::size_t i = 0; i < elements.size(); ++i) check_has_members(current.elements().at(i), elements[i]);
}

// Later versions may add columns.
void check_has_columns(const Csv& current, const Csv& stored) {
  REQUIRE(current.rows.size() == stored.rows.size());
  for (std::size_t row = 0; row < stored.rows.size(); ++row)
    for (const std::string& name : stored.names)
      CHECK(current.text(row, current.column(name)) == stored.text(row, stored.column(name)));
}

}  // namespace

TEST_CASE("released shards merge, also into a released sweep directory", "[released][sweep]") {
  namespace fs = std::filesystem;
  const fs::path folder = GENERATE(fs::path{KAFKASIM_SOURCE_DIR "/tests/released/sweep-1"},
                                   archive() / "085b4a05/sweep", archive() / "6fe4a219/sweep");
  for (const std::string name : {"grid", "boundary"})
    for (const bool existing : {false, true}) {
      INFO(folder / name << (existing ? " into the stored directory" : ""));
      const fs::path stored = folder / name;
      const testing::Scratch scratch;
      const fs::path merged = scratch.path("merged");
      if (existing) fs::copy(stored, merged, fs::copy_options::recursive);
      const testing::CliResult result = testing::run_cli(
          {"merge", stored.string() + "-0.ndjson", stored.string() + "-1.ndjson", "--out", merged.string()});
      INFO(result.err);
      REQUIRE(result.code == exit_code::fails);
      check_has_members(read_json(merged / "sweep.json"), read_json(stored / "sweep.json"));
      for (const char* file : {"runs.csv", name == "grid" ? "summary.csv" : "boundary.csv"})
        check_has_columns(parse_csv(read_file(merged / file)), parse_csv(read_file(stored / file)));
      CHECK(read_file(merged / "scenario/study.yaml") == read_file(stored / "scenario/study.yaml"));
    }
}

}  // namespace kafkasim::sim::released
