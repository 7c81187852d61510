// alter_config on brokers: the effects of dynamic settings, and the changes that are rejected.
#include "sim/scenario/reader/reader.hpp"
#include "sim/scenario/yaml/diagnostics.hpp"
#include "tests/sim/run/expect/ask.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::sim::alter_brokers_test {
namespace {

const std::string kHead =
    "name: kept\nduration: 40s\nsettle: 0s\ncluster: { config: { log.retention.check.interval.ms: 1s } }\n"
    "topics: { t: { assignment: [[1, 2, 3]], config: { segment.bytes: 1048576 } } }\n"
    "producers: { p: { topic: t, rate: 100/s, value.size: 10000B } }\n";

/// A scenario that changes a setting of `target` at 15 s.
std::string altered(const std::string& target, const std::string& setting, const std::string& response = "ok") {
  return kHead + "timeline:\n  - { id: changed, at: 15s, alter_config: " + target + ", set: { " + setting +
         " }, gets: " + response + " }\n";
}

}  // namespace

TEST_CASE("a dynamic broker setting changes the defaults of topics at run time", "[operator][settings]") {
  const std::vector<std::string> gone = {"removed(p) == 0 before changed", "removed(p) > 2000"};
  CHECK(testing::broken(altered("all brokers", "log.retention.ms: 5000"), gone) == "");
  CHECK(testing::broken(altered("all brokers", "log.retention.bytes: 3000000"), gone) == "");
  CHECK(testing::broken(altered("broker 2", "log.retention.ms: 5000"),
                        {"log_start(t-0 on broker 2) > 1000", "log_start(t-0 on broker 1) == 0"}) == "");
  CHECK(testing::broken(altered("all brokers", "message.max.bytes: 200"),
                        {"errors(p, MESSAGE_TOO_LARGE) > 100", "failed(p) > 2000"}) == "");
}

TEST_CASE("changing the number of threads reconnects clients and loses no record", "[operator][settings]") {
  // A follower whose connection breaks fetches again after replica.fetch.backoff.ms, a second.
  const std::vector<std::string> healthy = {"lost(p) == 0", "reordered(p) == 0", "acked(p) > 3990", "gap(p) < 1.2s"};
  CHECK(testing::broken(altered("broker 1", "num.network.threads: 1"), healthy) == "");
  CHECK(testing::broken(altered("all brokers", "num.io.threads: 4, num.replica.fetchers: 2"), healthy) == "");
}

TEST_CASE("brokers and the controller reject invalid changes of broker settings", "[operator][settings]") {
  const std::vector<std::string> unchanged = {"removed(p) == 0", "failed(p) == 0"};
  CHECK(testing::broken(altered("broker 2", "num.io.threads: 100", "INVALID_REQUEST"), unchanged) == "");
  CHECK(testing::broken(altered("broker 2", "replica.lag.time.max.ms: 5000", "INVALID_REQUEST"), unchanged) == "");
  CHECK(testing::broken(altered("broker 2", "min.insync.replicas: 2", "INVALID_CONFIG"), unchanged) == "");
}

TEST_CASE("with ELR the cluster's min.insync.replicas overrides that of a broker", "[operator][settings]") {
  const std::string cluster =
      "name: minimum\nduration: 10s\nsettle: 0s\ntopics: { t: { assignment: [[1, 2, 3]] } }\n"
      "producers: { p: { topic: t, rate: 10/s } }\ntimeline: [{ at: 2s, crash: broker 3 }, { at: 2s, crash: broker 2 "
      "}]\n"
      "cluster: { config: { broker.session.timeout.ms: 3000 }, brokers.config: { 1: { min.insync.replicas: 2 } }";
  CHECK(testing::broken(cluster + " }\n", {"errors(p, NOT_ENOUGH_REPLICAS) == 0", "acked(p) > 90"}) == "");
  CHECK(testing::broken(cluster + ", features: { eligible.leader.replicas.version: 0 } }\n", {"acked(p) < 30"}) == "");
}

TEST_CASE("altering a static broker setting is an error unless the entry expects the rejection",
          "[scenario][settings]") {
  struct Case {
    const char* entry;
    const char* message;
  };
  const Case cases[] = {
      {"alter_config: broker 2, set: { replica.lag.time.max.ms: 5000 }", "is not a dynamic setting"},
      {"alter_config: all brokers, set: { log.retention.hours: 1 }", "is not a dynamic setting"},
      {"alter_config: broker 9, set: { num.io.threads: 4 }", "there is no broker '9'"},
      {"alter_config: leader of t-0, set: { num.io.threads: 4 }",
       "needs a topic, a consumer group, 'broker N' or 'all brokers'"},
      {"alter_config: broker 2, set: { retention.ms: 5000 }", "it is a topic setting"},
      {"alter_config: broker 2, set: { no.such.thing: 1 }, gets: INVALID_REQUEST", "has no broker setting"},
      {"alter_config: [t, t], set: { retention.ms: 5000 }", "alter_config"},
      {"alter_config: broker 2", "needs 'set'"},
  };
  for (const Case& row : cases) {
    CAPTURE(row.entry);
    const Loaded loaded = load_scenario("x.yaml", kHead + "timeline:\n  - { at: 1s, " + row.entry + " }\n");
    CHECK(render(loaded.diagnostics, false).contains(row.message));
    CHECK(render(loaded.diagnostics, false).contains("error"));
  }
}

}  // namespace kafkasim::sim::alter_brokers_test
