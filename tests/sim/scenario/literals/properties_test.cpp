// Kafka's .properties files, and their use in a scenario.
#include "sim/scenario/literals/properties.hpp"

#include <unistd.h>

#include <filesystem>
#include <fstream>

#include <fmt/format.h>

#include "sim/scenario/reader/reader.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::sim {

TEST_CASE("properties are read as Java reads them", "[scenario]") {
  struct Row {
    const char* text;
    std::vector<std::pair<std::string, std::string>> properties;
  };
  const Row rows[] = {
      {"a=1\nb: 2\nc 3\n  d = 4\n", {{"a", "1"}, {"b", "2"}, {"c", "3"}, {"d", "4"}}},
      {"# a=1\n! b=2\n\nc=3\r\n", {{"c", "3"}}},
      {"a=1\nb=2\na=3\n", {{"b", "2"}, {"a", "3"}}},
      {"a=1,\\\n    2,\\\n  3\nb=x\\\\\nc=4", {{"a", "1,2,3"}, {"b", "x\\"}, {"c", "4"}}},
      {"a\\ b\\=c=d=e\n", {{"a b=c", "d=e"}}},
      {"a=\\u00e4\\t!\n", {{"a", "ä\t!"}}},
      {"a=\xe4\n", {{"a", "ä"}}},  // Latin-1
      {"a\nb=\n", {{"a", ""}, {"b", ""}}},
      {"", {}},
  };
  for (const Row& row : rows) {
    INFO(row.text);
    std::vector<std::pair<std::string, std::string>> found;
    for (const Property& property : parse_properties(row.text)) found.emplace_back(property.key, property.value);
    CHECK(found == row.properties);
  }
}

TEST_CASE("config: FILE uses the settings of the file, and Kafka's defaults for the others", "[scenario]") {
  const std::filesystem::path folder =
      std::filesystem::temp_directory_path() / ("kafkasim-properties-" + std::to_string(getpid()));
  std::filesystem::create_directories(folder);
  std::ofstream{folder / "server.properties"} << "broker.id=1\nmin.insync.replicas=2\nzookeeper.connect=z:2181\n"
                                                 "ssl.key.password=hidden\nlog.retention.hours=2\nmy.own=1\n";
  const std::string text =
      "name: x\ncluster: { config: server.properties }\ntopics: { orders.v1: {}, t: { partitions: 4, "
      "replication.factor: 3 } }\n"
      "variants:\n  plain: {}\n  more: { cluster.config: [server.properties, { num.partitions: 6 }], "
      "topics.orders.v1.replication.factor: 2 }\n";
  const Loaded loaded = load_scenario((folder / "x.yaml").string(), text);
  const std::string diagnostics = render(loaded.diagnostics, false);
  std::filesystem::remove_all(folder);
  INFO(diagnostics);
  REQUIRE(loaded.scenarios.size() == 2);
  const Scenario &plain = loaded.scenarios[0], &more = loaded.scenarios[1];
  CHECK(plain.cluster.config.min_insync_replicas == 2);
  CHECK(plain.cluster.config.log_retention_ms == 7'200'000);
  CHECK(plain.topics[0].partitions == 1);
  CHECK(plain.topics[0].replication_factor == 1);
  CHECK(plain.topics[1].partitions == 4);
  CHECK(more.topics[0].partitions == 6);
  CHECK(more.topics[0].replication_factor == 2);
  CHECK(diagnostics.contains("use Kafka's default of 1"));
  CHECK(diagnostics.contains("'zookeeper.connect' was removed in Kafka 4.0"));
  CHECK(diagnostics.contains("settings: 'my.own'"));
  CHECK(diagnostics.contains("2 settings about connections, security, directories or metrics"));
  CHECK(!diagnostics.contains("hidden"));
}

TEST_CASE("a client's real properties file loads unchanged", "[scenario]") {
  const std::filesystem::path folder =
      std::filesystem::temp_directory_path() / ("kafkasim-client-file-" + std::to_string(getpid()));
  std::filesystem::create_directories(folder);
  std::ofstream{folder / "consumer.properties"}
      << "\xef\xbb\xbfmax.poll.records=5\ngroup.id=billing\nsasl.jaas.config=PlainLoginModule required\n  hidden\n"
         "partition.assignment.strategy=com.acme.MyAssignor\n";
  const Loaded loaded =
      load_scenario((folder / "x.yaml").string(),
                    "name: x\ntopics: { t: {} }\nconsumers: { g: { topics: [t], config: consumer.properties } }\n");
  const std::string diagnostics = render(loaded.diagnostics, false);
  std::filesystem::remove_all(folder);
  INFO(diagnostics);
  REQUIRE(loaded.scenarios.size() == 1);
  CHECK(loaded.scenarios[0].consumers[0].members[0].config.max_poll_records == 5);
  CHECK(diagnostics.contains("byte order mark before 'max.poll.records'"));
  CHECK(diagnostics.contains("'partition.assignment.strategy' is ignored: unknown assignor 'com.acme.MyAssignor'"));
  CHECK(diagnostics.contains("'group.id' has no effect"));
  CHECK(diagnostics.contains("settings: '...'"));
  CHECK(!diagnostics.contains("hidden"));
}

TEST_CASE("a scenario with thousands of variants loads, and each variant gets its own expectations", "[scenario]") {
  std::string text = "name: x\ntopics: { t: {} }\nproducers: { p: { topic: t } }\nvariants:\n";
  for (int i = 0; i < 2000; ++i)
    text += "  v" + std::to_string(i) + ": { producers.p.rate: " + std::to_string(i + 1) + "/s }\n";
  text += "expect:\n  - sent() > 0\n";
  for (int i = 0; i < 2000; ++i) text += fmt::format("  - v{}: lost(p) == {}\n", i, i);
  const std::vector<Scenario> scenarios = load_scenario("x.yaml", text).scenarios;
  REQUIRE(scenarios.size() == 2000);
  REQUIRE(scenarios.back().expect.size() == 2);
  CHECK(scenarios.back().expect.front().text == "sent() > 0");
  CHECK(scenarios.back().expect.back().text == "lost(p) == 1999");
}

}  // namespace kafkasim::sim
