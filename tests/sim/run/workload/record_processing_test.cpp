// Applications that process records one by one: failed records, retries, worker threads and the order of processing.
#include "tests/sim/run/expect/ask.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::sim::record_processing_test {
namespace {

using testing::broken;
using Lines = std::vector<std::string>;

// One partition has 100 records with ten keys. One consumer processes ten records per second.
std::string consumer_scenario(const std::string& keys, const std::string& timeline = "",
                              const std::string& settings = "") {
  return "name: a reader\nduration: 60s\nsettle: 2min\n"
         "topics: { t: { assignment: [[1, 2, 3]], preload: { records: 100, spacing: 100ms, key: sequence(10) } }, "
         "again: { partitions: 1 }, later: { partitions: 1 }, dead: { partitions: 1 } }\n"
         "consumers: { g: { topics: [t], process: 100ms, " +
         keys + ", config: { auto.offset.reset: earliest, " + settings + " } } }\n" +
         (timeline.empty() ? "" : "timeline:\n" + timeline);
}

}  // namespace

TEST_CASE("an application retries, skips or dead-letters a failed record as configured", "[workload]") {
  const auto fails = [](const std::string& policy) {
    return consumer_scenario("commit: sync, on.failure: { " + policy + " }");
  };
  const Lines caught_up{"committed_lag(g) == 0", "unread(g) == 0", "processed_again(g) == 0"};
  const auto with = [&caught_up](Lines lines) {
    lines.append_range(caught_up);
    return lines;
  };
  // A retry in place blocks the next record and keeps the order.
  CHECK(broken(fails("fail.offsets: { t-0: 5 }, fail.times: 3, then: retry, backoff: 2s"),
               with({"failures(g) == 3", "retried(g) == 3", "processed(g) == 100",
                     "processed_out_of_order(g) == 0"})) == "");
  CHECK(broken(fails("fail.offsets: { t-0: [5, 7] }, then: skip"),
               with({"failures(g) == 2", "given_up(g) == 2", "processed(g) == 98", "retried(g) == 0"})) == "");
  CHECK(broken(fails("fail.keys: [k3], then: skip, retries: 2, backoff: 10ms"),
               with({"failures(g) == 30", "given_up(g) == 10", "retried(g) == 20"})) == "");
  CHECK(broken(fails("fail.keys: k3, then: dead_letter(dead)"),
               with({"dead_lettered(g) == 10", "log_end(dead-0) == 10", "processed(g) == 90"})) == "");
  // The record fails in the original topic and in the first retry topic. It succeeds in the second retry topic.
  CHECK(broken(fails("fail.offsets: { t-0: 5 }, fail.times: 2, then: retry_topics, "
                     "retry_topics: [{ topic: again, delay: 3s }, { topic: later, delay: 10s }]"),
               with({"sent_on(g) == 2", "retried(g) == 2", "processed(g) == 100", "processed(g, later) == 1",
                     "processed_out_of_order(g) == 1", "redelivered(g) == 0"})) == "");
  CHECK(broken(fails("fail.offsets: { t-0: 5 }, then: retry_topics, dead_letter: dead, "
                     "retry_topics: [{ topic: again, delay: 3s }]"),
               with({"sent_on(g) == 1", "dead_lettered(g) == 1", "failures(g) == 2", "log_end(dead-0) == 1"})) == "");
}

TEST_CASE("a consumer that polls between retries stays in its group and consumes other partitions", "[workload]") {
  const auto stuck = [](const std::string& policy) {
    return "name: stuck\nduration: 60s\nsettle: 0s\ntopics: { t: { partitions: 2, preload: { records: 50, spacing: 1s "
           "} } }\n"
           "consumers: { g: { topics: [t], process: 10ms, commit: sync, on.failure: { fail.offsets: { t-0: 5 }, "
           "then: " +
           policy + " }, config: { auto.offset.reset: earliest, max.poll.interval.ms: 20000 } } }\n";
  };
  CHECK(broken(stuck("retry, keep.polling: true"),
               {"members(g) == 1", "committed(g, t-0) == 5", "committed(g, t-1) == 50", "failures(g) > 40",
                "processed(g) == 55"}) == "");
  CHECK(broken(stuck("retry"), {"members(g) == 0", "committed(g, t) == [none, none]"}) == "");
  CHECK(broken(stuck("skip, retries: 3, keep.polling: true"),
               {"failures(g) == 4", "given_up(g) == 1", "processed(g) == 99"}) == "");
}

TEST_CASE("a record that ends the process is redelivered after the restart", "[workload]") {
  const std::string pill = "commit: sync, on.failure: { fail.offsets: { t-0: 5 }, ";
  const std::string polls = "max.poll.records: 5, session.timeout.ms: 6000, heartbeat.interval.ms: 1000";
  // Without a restart, the committed offset does not advance.
  CHECK(broken(consumer_scenario(pill + "then: close }", "", polls),
               {"committed(g, t-0) == 5", "failures(g) == 1", "members(g) == 0", "not alive(g/1)"}) == "");
  CHECK(broken(consumer_scenario(pill + "fail.times: 1, then: close, restart: 1s }", "  - { wait: 20s }\n", polls),
               {"failures(g) >= 2", "committed(g, t-0) == 5"}) == "");
  CHECK(broken(consumer_scenario(pill + "then: crash, restart: 1s }", "", polls),
               {"failures(g) >= 5", "committed(g, t-0) == 5", "rebalances(g) >= 4"}) == "");
}

TEST_CASE("worker threads keep the configured order", "[workload]") {
  const auto threads = [](const std::string& order) {
    return consumer_scenario("commit: sync, workers: { threads: 4, order: " + order + " }, process.poll: 1ms");
  };
  const Lines done{"processed(g) == 100", "committed(g, t-0) == 100", "processed_again(g) == 0", "in_hand(g) == 0"};
  const auto with = [&done](const std::string& line) {
    Lines lines = done;
    lines.push_back(line);
    return lines;
  };
  CHECK(broken(threads("key"), with("processed_out_of_order(g) == 0")) == "");
  CHECK(broken(threads("partition"), with("time(processed(g) == 100) > 10s")) == "");
  CHECK(broken(threads("none"), with("time(processed(g) == 100) < 8s")) == "");
}

TEST_CASE("a commit before the worker threads finish loses records in a crash, and a commit after them does not",
          "[workload]") {
  const std::string crash = "  - { when: processed(g) == 40, crash: g/1, for: 1s }\n";
  CHECK(broken(consumer_scenario("commit: before, workers: 2", crash),
               {"never_processed(g) == 60", "processed(g) == 40"}) == "");
  CHECK(broken(consumer_scenario("commit: sync, workers: 2", crash),
               {"never_processed(g) == 0", "processed_again(g) <= 40"}) == "");
}

TEST_CASE("a consumer with threads pauses above its limit", "[workload]") {
  const std::string polls = "max.poll.records: 10";
  CHECK(broken(consumer_scenario("workers: { threads: 1, pause.above: 20 records }", "", polls),
               {"max(in_hand(g)) between 21 and 30", "processed(g) == 100", "rebalances(g) == 0"}) == "");
  CHECK(broken(consumer_scenario("workers: 1", "", polls), {"max(in_hand(g)) > 90", "processed(g) == 100"}) == "");
}

TEST_CASE("deduplication prevents the reprocessing of redelivered records", "[workload]") {
  const std::string crash = "  - { when: processed(g) == 40, crash: g/1, for: 1s }\n";
  for (const char* by : {"id", "offset"})
    CHECK(broken(consumer_scenario(std::string{"commit: sync, deduplicate: "} + by, crash),
                 {"redelivered(g) == 100", "deduplicated(g) == 40", "processed(g) == 100",
                  "processed_again(g) == 0"}) == "");
}

TEST_CASE("a crash between the dead letter and the commit sends it twice", "[workload]") {
  const std::string crash = "  - { when: dead_lettered(g) == 1, crash: g/1, for: 1s }\n";
  CHECK(broken(
            consumer_scenario("commit: sync, on.failure: { fail.offsets: { t-0: 5 }, then: dead_letter(dead) }", crash),
            {"dead_lettered(g) == 2", "dead_lettered_again(g) == 1", "log_end(dead-0) == 2"}) == "");
}

}  // namespace kafkasim::sim::record_processing_test
