#include "sim/scenario/yaml/private_values.hpp"

#include "sim/scenario/reader/reader.hpp"
#include "sim/scenario/reader/saved_scenario.hpp"
#include "sim/scenario/schema/option_table.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::sim {

TEST_CASE("lines are shown without values of settings that are not modelled", "[scenario]") {
  struct Row {
    const char* line;
    int column;
    const char* shown;
    int caret;
  };
  const Row rows[] = {
      {"    acks: all", 5, "    acks: all", 5},
      {"    ssl.key.password: hunter2, \"x\"", 5, "    ssl.key.password: ...", 5},
      {"  p: { topic: t, config: { ssl.key.password: 'hun, ter', acks: 7 } }", 64,
       "  p: { topic: t, config: { ssl.key.password: ..., acks: 7 } }", 57},
      {"  config: { metric.reporters: a.B, acks: 1 }", 31, "  config: { metric.reporters: ..., acks: 1 }", 31},
      {"  config: { sasl.jass.config: hunter2 }", 13, "  config: { sasl.jass.config: ... }", 13},  // a typo
      {"  a: { producers.p.config: { acks: 2 } }", 6, "  a: { producers.p.config: { acks: 2 } }", 6},
      {"  a: { producers.p.config.acks: 2 }", 8, "  a: { producers.p.config.acks: 2 }", 8},
      {"  a: { cluster.network.latency: 5 }", 8, "  a: { cluster.network.latency: 5 }", 8},
      {"  orders.eu: { partitions: 0 }", 28, "  orders.eu: { partitions: 0 }", 28},
      {"  - lost(p) == 0", 5, "  - lost(p) == 0", 5},
  };
  for (const Row& row : rows) {
    INFO(row.line);
    Diagnostic finding{Diagnostic::Severity::error, {"x.yaml", 1, row.column}, "m"};
    attach_source_line(finding, row.line);
    CHECK(finding.source == row.shown);
    CHECK(finding.caret == row.caret);
  }
}

TEST_CASE("no message shows the value of a setting that is not modelled", "[scenario]") {
  const std::string top = "name: x\ntopics: { t: {} }\nproducers:\n  p:\n    topic: t\n    config:\n";
  for (const char* config : {
           "      ssl.key.password: hunter2\n",
           "      sasl.jaas.config: |\n        login required\n        password=\"hunter2\";\n      ack: 1\n",
           "      sasl.jaas.config: login required\n        password: hunter2\n",  // no valid YAML
           "      sasl.jass.config: hunter2\n",
           "      enable.metrics.push: hunter2\n",
           "      { ssl.key.password: hunter2, ack: 1 }\n",
       }) {
    const Loaded loaded = load_scenario("x.yaml", top + config);
    CHECK_FALSE(loaded.diagnostics.empty());
    const std::string messages = render(loaded.diagnostics, false);
    INFO(messages);
    CHECK(!messages.contains("hunter2"));
  }
  const Loaded set = load_scenario("x.yaml", top + "      acks: all\n",
                                   {{parse_changes({"producers.p.config.ssl.key.password=hunter2"})}});
  CHECK(render(set.diagnostics, false).find("--set producers.p.config.ssl.key.password: warning") == 0);
}

TEST_CASE("a saved scenario equals the file, except that private values are removed", "[scenario]") {
  Overrides sets;
  const std::string plain = "# a comment\nname: x\ntopics: { t: {} }\n";
  CHECK(files_to_save("some/x.yaml", plain, sets).front().text == plain);

  const std::string full =
      "name: \"a: b, 'c' # no comment\"\n# ssl.key.password: old\ntopics: { t: { partitions: 3 } }\n"
      "producers:\n  p: { topic: t, rate: 100/s, config: { acks: all, ssl.key.password: hunter2 } }\n"
      "consumers:\n  g: { topics: [t], process: empirical(/data/a.csv), process.poll: empirical(b/c.csv) }\n"
      "expect:\n  - lost(p) == 0\nabout: |\n  two\n  lines\n";
  sets.changes = parse_changes({"producers.p.config.ssl.key.password=hunter2",
                                "producers.p.config={ssl.key.password: hunter2, acks: 1}", "duration=3s"});
  const std::vector<SavedFile> files = files_to_save("some/x.yaml", full, sets);
  REQUIRE(files.size() == 3);
  CHECK(files[0].name == "x.yaml");
  CHECK(!files[0].text.contains("hunter2"));
  CHECK(!files[0].text.contains("old"));
  CHECK(files[1].name == "a.csv");
  CHECK(files[1].copy_of == "/data/a.csv");
  CHECK(files[2].name == "b/c.csv");
  CHECK(files[2].copy_of == "some/b/c.csv");
  CHECK(change_texts(sets.changes) ==
        std::vector<std::string>{"producers.p.config={ssl.key.password: ~, acks: 1}", "duration=3s"});

  // The saved file has the same meaning: its texts are unchanged, and parsing and writing it again changes nothing.
  Diagnostics none;
  const Node before = parse_yaml("", full, none), after = parse_yaml("", files[0].text, none);
  CHECK_FALSE(none.has_errors());
  CHECK(after.find("name")->text == before.find("name")->text);
  CHECK(after.find("about")->text == before.find("about")->text);
  CHECK(yaml_text(after) == yaml_text(parse_yaml("", yaml_text(after), none)));
}

TEST_CASE("a saved scenario keeps the values of all keys of the language", "[scenario]") {
  for (const Option& row : option_table()) {
    CAPTURE(row.key());
    CHECK_FALSE(is_unmodelled_key(row.key()));
  }
}

}  // namespace kafkasim::sim
