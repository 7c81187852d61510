// Consume-process-produce pipelines: the effect of a crash at each step on output and offsets.
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "sim/api/run.hpp"
#include "tests/sim/run/expect/ask.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::sim::pipelines_test {
namespace {

using testing::broken;
using Lines = std::vector<std::string>;

// The input has sixty records in each of its partitions. A poll returns ten records, and each takes 20 ms to process.
std::string pipeline(const std::string& keys, const std::string& timeline = "", int partitions = 1) {
  return "name: a pipeline\nduration: 90s\n"
         "topics: { in: { partitions: " +
         std::to_string(partitions) +
         ", preload: { records: 60, key: sequence(10) } }, out: { assignment: [[2, 3, 1]] } }\n"
         "pipelines: { w: { from: [in], to: out, group: g, process: 20ms, " +
         keys +
         ", consumer.config: { max.poll.records: 10, auto.offset.reset: earliest, session.timeout.ms: 6000, "
         "heartbeat.interval.ms: 1500 } } }\n"
         "consumers: { r: { assign: [out-0], config: { isolation.level: read_committed, auto.offset.reset: earliest } "
         "} }\n" +
         (timeline.empty() ? "" : "timeline:\n" + timeline);
}

const Lines kOnce{"effects(w, once) == 60", "effects(w, twice) == 0", "effects(w, missing) == 0", "delivered(r) == 60",
                  "committed(g, in-0) == 60"};

std::string crash_when(const std::string& condition) {
  return "  - wait: " + condition + "\n  - { crash: w, for: 2s }\n";
}

}  // namespace

TEST_CASE("without faults a pipeline processes each record once in every delivery mode", "[workload][pipelines]") {
  for (const char* mode : {"at_least_once", "at_most_once", "transactional", "exactly_once_v2"}) {
    INFO(mode);
    CHECK(broken(pipeline(std::string{"delivery: "} + mode), kOnce) == "");
  }
}

TEST_CASE("a transaction ends after its number of records, or when the input ends", "[workload][pipelines]") {
  const auto every = [](const char* interval) {
    return pipeline(std::string{"delivery: transactional, transaction: { every: "} + interval + " }");
  };
  CHECK(broken(every("10 records"), {"log_end(out-0) == 66"}) == "");  // with six markers
  CHECK(broken(every("25 records"), {"log_end(out-0) == 63"}) == "");  // two full ones, and ten records
  CHECK(broken(every("100 records"), {"log_end(out-0) == 61"}) == "");
  CHECK(broken(every("100ms"), {"log_end(out-0) between 66 and 73"}) == "");
}

TEST_CASE("a pipeline commits offsets beyond the transaction markers of its input", "[workload][pipelines]") {
  const std::string behind_transactions = R"(name: a pipeline behind another
duration: 30s
topics: { in: {}, out: {} }
producers: { p: { topic: in, rate: 20/s, count: 100, transaction: { every: 1s }, config: { transactional.id: p } } }
pipelines: { w: { from: [in], to: out, group: g, delivery: transactional, consumer.config: { auto.offset.reset: earliest } } }
)";
  CHECK(broken(behind_transactions, {"committed_lag(g) == 0", "effects(w, once) == 100"}) == "");
}

TEST_CASE("the end of a transaction does not wait for responses to expired batches", "[workload]") {
  const std::string stalled_replication = R"(name: expired
duration: 60s
cluster: { brokers: 4 }
topics: { t: { assignment: [[1, 2]] }, __transaction_state: { assignment: [[3]] } }
producers:
  p:
    topic: t
    rate: 10/s
    transaction: { every: 1s }
    config: { transactional.id: p, request.timeout.ms: 10000, delivery.timeout.ms: 11000, linger.ms: 0 }
timeline: [{ at: 10s, cut: broker 1, from: broker 2, for: 25s }]
)";
  // The sender thread checks again at 31.1 s, when the next request times out. The responses arrive only after the link
  // has recovered.
  CHECK(broken(stalled_replication, {"transaction_state(p) != Ongoing at 33s"}) == "");
}

TEST_CASE("the effect of a crash depends on whether a pipeline writes output or offsets first",
          "[workload][pipelines]") {
  const std::string during_processing = crash_when("log_end(out-0) >= 26");
  CHECK(broken(pipeline("delivery: at_least_once", during_processing),
               {"effects(w, twice) between 1 and 9", "effects(w, missing) == 0"}) == "");
  CHECK(broken(pipeline("delivery: at_most_once", during_processing),
               {"effects(w, twice) == 0", "effects(w, missing) between 1 and 9"}) == "");
  for (const char* when : {"log_end(out-0) >= 26", "committed(g, in-0) == 20", "transaction_state(w) == PrepareCommit",
                           "transaction_state(w) == CompleteCommit", "processed(g) == 30"}) {
    INFO(when);
    CHECK(broken(pipeline("delivery: transactional, transaction: { every: 10 records }", crash_when(when)), kOnce) ==
          "");
  }
}

TEST_CASE("the result names the affected inputs and the fault of the process that had them", "[workload][pipelines]") {
  const auto harmed_by = [](const std::string& delivery, const std::string& when) {
    const auto scenario = testing::load_text(pipeline("delivery: " + delivery, crash_when(when))).at(0);
    const std::optional<Result> result = run_scenario(scenario, {});
    REQUIRE(result.has_value());
    return result->effects.at(0).second.affected;
  };
  const std::vector<AffectedInputFigures> twice = harmed_by("at_least_once", "log_end(out-0) >= 26");
  REQUIRE(twice.size() == 1);
  CHECK(twice[0].outputs == 2);
  CHECK(twice[0].places.at(0).contains("20 to 2"));
  CHECK(twice[0].fault.contains("w crashed at "));
  const std::vector<AffectedInputFigures> missing = harmed_by("at_most_once", "processed(g) == 24");
  REQUIRE(missing.size() == 1);
  CHECK(missing[0].outputs == 0);
  CHECK(missing[0].places.at(0).ends_with(" to 29 of in-0"));
  CHECK(missing[0].fault.contains("w crashed at "));
  CHECK(harmed_by("transactional", "processed(g) == 24").empty());
}

TEST_CASE("output that was deleted from the log does not count as missing", "[workload][pipelines]") {
  const Lines expected{"effects(w, once) == 60", "effects(w, missing) == 0"};
  CHECK(broken(pipeline("delivery: transactional", "  - { at: 30s, delete_records: out-0, before: 40 }\n"), expected) ==
        "");
}

TEST_CASE("at-most-once delivery has no duplicates when a commit fails", "[workload][pipelines]") {
  // The instance is frozen with unprocessed records until it is evicted. The new owner gets the records whose offsets
  // it cannot commit.
  const std::string sleeps = "  - wait: committed(g, in-0) == 30\n  - { freeze: w/1, for: 20s }\n";
  for (const std::uint64_t seed : {1, 2, 3})
    CHECK(broken(pipeline("delivery: at_most_once, instances: 2", sleeps, 2),
                 {"effects(w, twice) == 0", "effects(w, missing) <= 20"}, seed) == "");
}

TEST_CASE("instances share the partitions and transfer them without duplicates", "[workload][pipelines]") {
  const Lines once{"effects(w, once) == 120", "effects(w, twice) == 0", "effects(w, missing) == 0"};
  const std::string exact = "delivery: transactional, transaction: { every: 25 records }, instances: 2";
  CHECK(broken(pipeline(exact, "", 2), once) == "");
  CHECK(broken(pipeline(exact, "  - wait: log_end(out-0) >= 30\n  - { shutdown: w/1 }\n", 2), once) == "");
  CHECK(broken(pipeline(exact, "  - wait: log_end(out-0) >= 30\n  - { freeze: w/1, for: 12s }\n", 2), once) == "");
}

TEST_CASE("instances join and leave without losing or duplicating output", "[workload][pipelines]") {
  const std::string come_and_go =
      "  - wait: log_end(out-0) >= 20\n  - { join: g, members: 2 }\n  - { wait: 4s }\n  - { leave: w/1 }\n";
  for (const char* mode : {"at_least_once", "exactly_once_v2"}) {
    INFO(mode);
    CHECK(broken(pipeline(std::string{"instances: 1, delivery: "} + mode, come_and_go, 2),
                 {"effects(w, once) == 120", "effects(w, twice) == 0", "effects(w, missing) == 0",
                  "members(g) == 2"}) == "");
  }
}

TEST_CASE("the delivery guarantee of a pipeline does not cover its own database", "[workload][pipelines]") {
  for (const char* mode : {"at_least_once", "transactional"}) {
    INFO(mode);
    CHECK(broken(pipeline(std::string{"deduplicate: id, producer.config: { linger.ms: 100 }, delivery: "} + mode,
                          crash_when("processed(g) == 25")),
                 {"effects(w, twice) == 0", "effects(w, missing) between 1 and 10", "processed_again(g) == 0"}) == "");
  }
}

TEST_CASE("duplicated output has the id of the original", "[workload][pipelines]") {
  const std::string reader =
      "consumers: { r: { topics: [out], process: 1ms, deduplicate: id, config: { auto.offset.reset: earliest } } }\n";
  std::string scenario = pipeline("delivery: at_least_once", crash_when("log_end(out-0) >= 26"));
  scenario.replace(scenario.find("consumers:"), scenario.find("timeline:") - scenario.find("consumers:"), reader);
  CHECK(broken(scenario, {"effects(w, twice) > 0", "processed(r) == 60", "deduplicated(r) > 0"}) == "");
}

TEST_CASE("a sink that stores its offsets with its rows resumes from those offsets", "[workload][pipelines]") {
  for (const char* subscription : {"topics: [in]", "assign: [in-0]"}) {
    INFO(subscription);
    const std::string sink =
        "name: a sink\nduration: 60s\ntopics: { in: { partitions: 1, preload: { records: 60 } } }\n"
        "consumers: { s: { " +
        std::string{subscription} +
        ", deduplicate: offset, commit: none, process: 20ms, config: { max.poll.records: 10, "
        "auto.offset.reset: earliest, session.timeout.ms: 6000, heartbeat.interval.ms: 1500 } } }\n"
        "timeline:\n  - wait: processed(s) == 25\n  - { crash: s, for: 2s }\n";
    CHECK(broken(sink, {"processed(s) == 60", "processed_again(s) == 0", "deduplicated(s) == 0",
                        "delivered(s) == 65"}) == "");
  }
}

TEST_CASE("the output of one pipeline can be the input of the next", "[workload][pipelines]") {
  const std::string chain =
      "name: a chain\nduration: 60s\n"
      "topics: { a: { partitions: 1, preload: { records: 40 } }, b: { partitions: 1 }, c: { partitions: 1 } }\n"
      "pipelines:\n"
      "  first: { from: [a], to: b, delivery: exactly_once_v2, consumer.config: { auto.offset.reset: earliest } }\n"
      "  second: { from: [b], to: c, delivery: exactly_once_v2, consumer.config: { auto.offset.reset: earliest } }\n"
      "consumers: { r: { assign: [c-0], config: { auto.offset.reset: earliest } } }\n";
  CHECK(broken(chain, {"effects(first, once) == 40", "effects(second, once) == 40", "effects(second, twice) == 0",
                       "delivered(r) == 40"}) == "");
}

TEST_CASE("output that fails is resent before its offsets are committed", "[workload][pipelines]") {
  // The leader of the output partition is frozen for longer than delivery.timeout.ms.
  const std::string outage = "  - wait: committed(g, in-0) == 20\n  - { id: away, freeze: leader of out-0, for: 7s }\n";
  CHECK(broken(pipeline("delivery: at_least_once, producer.config: { linger.ms: 0, request.timeout.ms: 1000, "
                        "delivery.timeout.ms: 2000 }",
                        outage),
               {"failed(w) > 0", "effects(w, missing) == 0"}) == "");
}

}  // namespace kafkasim::sim::pipelines_test
