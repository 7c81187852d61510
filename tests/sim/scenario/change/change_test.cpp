// Changes as typed values: their parts, and their stored form.
#include "sim/scenario/change/change.hpp"

#include <random>
#include <string>
#include <vector>

#include "sim/scenario/change/key_values.hpp"
#include "sim/scenario/change/overrides.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/run.hpp"

namespace kafkasim::sim::change_test {

using enum KeyOwner::Kind;

TEST_CASE("a path has its owner, its key, and its setting or option", "[scenario]") {
  const struct {
    const char* path;
    KeyOwner owner;
    std::string key, setting, option;
  } rows[] = {
      {"duration", {}, "duration", "", "duration"},
      {"checkout.acks", {}, "checkout.acks", "", ""},
      {"cluster.disk.fsync", {cluster}, "disk.fsync", "", "cluster/disk/fsync"},
      {"producers.shop.config.linger.ms", {producer, "shop"}, "config.linger.ms", "linger.ms", ""},
      {"consumers.g.slow.records.process",
       {group, "g"},
       "slow.records.process",
       "",
       "consumers/*/slow.records/process"},
      {"topics.eu.orders.replication.factor",
       {topic, "eu.orders"},
       "replication.factor",
       "",
       "topics/*/replication.factor"},
      {"topics.app.config.config.retention.ms", {topic, "app.config"}, "config.retention.ms", "retention.ms", ""},
      {"topics.eu.orders", {topic, "eu.orders"}, "", "", ""},
  };
  for (const auto& row : rows) {
    INFO(row.path);
    const KeyPath path = KeyPath::parse(row.path);
    CHECK((path.owner() == row.owner));
    CHECK(path.key() == row.key);
    CHECK(path.setting() == row.setting);
    CHECK((path.option() == nullptr ? "" : std::string{path.option()->path}) == row.option);
    CHECK((path == KeyPath{row.owner, row.key}));
  }
}

TEST_CASE("printing a change inverts parsing it", "[scenario]") {
  const std::vector<std::string> words{"", "topics", "cluster", "config", "consumers", "a", "retention", "ms", "*"};
  const std::vector<std::string> values{"1", "a=b", "{ x: [1, 2] }", " null ", "'", "x\ny"};
  std::mt19937 random{1};  // NOLINT(bugprone-random-generator-seed): the test is repeatable
  for (int round = 0; round < 500; ++round) {
    std::string text = words[random() % words.size()];
    for (auto more = random() % 5; more > 0; --more) text += "." + words[random() % words.size()];
    text += "=" + values[random() % values.size()];
    CHECK(Change::parse(text).text() == text);
  }
}

TEST_CASE("a change without a path, a value or valid YAML has an error", "[scenario]") {
  for (const char* text : {"acks", "acks=", "=1", "acks=[1"}) CHECK(!Change::parse(text).errors().empty());
  CHECK(Change::parse("acks=1").errors().empty());
}

TEST_CASE("the stored overrides keep their order around the fault", "[scenario]") {
  const std::vector<std::string> stored{"acks=1", "--vary members=1,{ a: 1, b: 2 }",
                                        "--fault zone\n{\"x\":[\"duration=5s\"]}", "duration=9s"};
  const Overrides overrides = read_stored_overrides(stored);
  CHECK(overrides.varied.at(0).values.size() == 2);
  CHECK(change_texts(overrides.changes_of("x")) == std::vector<std::string>{"acks=1", "duration=5s", "duration=9s"});
  CHECK(change_texts(overrides.changes_of("y")) == std::vector<std::string>{"acks=1", "duration=9s"});
  CHECK(stored_overrides(overrides) == stored);
}

TEST_CASE("a key has its written value, or else its default", "[scenario]") {
  const auto scenario = testing::load_text(R"(
name: x
duration: 1s
topics: { t: { partitions: 4 } }
producers: { p: { topic: t, instances: 2, rate: 1/s, config: { linger.ms: 7 } } }
consumers: { g: { topics: [t], commit: sync } }
)")
                            .front();
  for (const char* text :
       {"topics.t.partitions=4", "topics.t.replication.factor=3", "producers.p.config.linger.ms=7",
        "consumers.g.commit=sync", "consumers.g.config.session.timeout.ms=45000", "cluster.host.zero.copy=true"}) {
    const Change change = Change::parse(text);
    CHECK(current_value(change.path(), *scenario).value_or("unknown") == change.yaml());
  }
  CHECK(!current_value(KeyPath::parse("topics.other.partitions"), *scenario));
}

}  // namespace kafkasim::sim::change_test
