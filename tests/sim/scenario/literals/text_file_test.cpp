// The encodings of a scenario and of the files that it names.
#include "sim/scenario/literals/text_file.hpp"

#include <fmt/format.h>

#include "sim/common/util/strings.hpp"
#include "sim/scenario/reader/reader.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::sim::text_file_test {

using namespace std::string_literals;

const std::string kScenario =
    "name: x\ntopics: { t: {} }\ncluster: { network: { latency: empirical(samples.csv) } }\n"
    "producers: { p: { topic: t, rate: 1/s, config: p.properties } }\n";

Loaded load_files(const std::string& scenario, const std::string& samples, const std::string& properties) {
  MemoryFiles files;
  files.add("x.yaml", scenario);
  files.add("samples.csv", samples);
  files.add("p.properties", properties);
  return load_scenario_file("x.yaml");
}

TEST_CASE("a byte order mark and CRLF do not change a scenario", "[scenario][text-file]") {
  for (const std::string mark : {"", "\uFEFF"})
    for (const std::string end : {"\n", "\r\n"}) {
      const auto saved = [&](const std::string& text) { return mark + with_all_replaced(text, "\n", end); };
      const Loaded loaded = load_files(saved(kScenario), saved("0.5ms\n1ms\n"), saved("batch.size=77\nacks=1\n"));
      REQUIRE(loaded.scenarios.size() == 1);
      CHECK(loaded.text == with_all_replaced(kScenario, "\n", end));
      CHECK(loaded.scenarios.front().cluster.network.latency.samples.size() == 2);
      CHECK(loaded.scenarios.front().producers.front().config.batch_size == 77);
    }
}

TEST_CASE("another encoding is an error with its place, except Latin-1 in properties", "[scenario][text-file]") {
  const std::string utf16 =
      "\xff\xfe"
      "1\0"s;
  const struct {
    std::string scenario, samples, properties, error;
  } table[] = {{kScenario, "1ms\n", "# Gr\xf6\xdf\nacks=1\n", ""},
               {kScenario + "# \xe9\n", "1ms\n", "", "5:3: this is not UTF-8"},
               {utf16, "1ms\n", "", "UTF-16"},
               {kScenario, "1ms\n\xff\n", "", "samples.csv:2:1: this is not UTF-8"},
               {kScenario, utf16, "", "UTF-16"},
               {kScenario, "1ms\n", utf16, "UTF-16"},
               {kScenario, std::string(kMaxFileBytes + 1, '\n'), "", "larger than 1 MiB"}};
  for (const auto& row : table) {
    const Loaded loaded = load_files(row.scenario, row.samples, row.properties);
    std::string errors;
    for (const Diagnostic& error : loaded.diagnostics) {
      const Place& place = error.place;
      errors += fmt::format("{}:{}: {}\n", place.line, place.column, error.message);
    }
    CAPTURE(row.error, errors);
    CHECK(loaded.scenarios.empty() != row.error.empty());
    CHECK(errors.contains(row.error));
  }
}

}  // namespace kafkasim::sim::text_file_test
