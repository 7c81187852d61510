// Memory stays flat: what all replicas hold and all readers have passed is judged and forgotten, and nobody can tell.
#include <algorithm>
#include <cstdint>
#include <string>

#include "core/log/log.hpp"
#include "sim/run/check/verdict.hpp"
#include "sim/run/history/history.hpp"
#include "sim/run/progress/log_records.hpp"
#include "sim/run/simulation/gc_roots.hpp"
#include "sim/run/world/view.hpp"
#include "tests/support/added_expectations.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/run.hpp"

namespace kafkasim::sim {
namespace {

using testing::load_text;

const char* const kLong = R"(
name: long
duration: 8min
topics: { orders: { partitions: 2, replication.factor: 3 } }
producers:
  checkout: { topic: orders, rate: 100/s, config: { acks: 1, enable.idempotence: false } }
consumers:
  billing: { topics: [orders], members: 1, config: { auto.offset.reset: earliest } }
timeline:
  - { at: 2min, crash: leader of orders-0, for: 20s }
expect:
  - lost(checkout) >= 0
)";

std::size_t payloads(const Simulation& run) {
  std::size_t count = 0;
  for (const auto& [host, producer] : run.view().history().producers()) count += producer.payloads.places();
  return count;
}

// What a run remembers of single batches: descriptors in logs, payloads, and what the judge noted down.
std::size_t remembered(const Simulation& run) {
  std::size_t count = payloads(run);
  for (const auto& [tp, registration] : run.view().metadata().partitions) {
    if (tp.topic == run.view().names().offsets_topic) continue;
    for (const BrokerId replica : registration.replicas)
      if (const core::Log* log = run.view().log(tp, replica)) count += log->batches().size();
    for (const SegmentSummary& segment : run.view().history().retired(tp).segments())
      count += 1 + segment.records.size();
  }
  for (const auto& [host, producer] : run.view().history().producers())
    count += producer.removed.size() + producer.polled.size();
  return count;
}

void check_same_effects(const PipelineVerdict& seen, const PipelineVerdict& exact) {
  CHECK(seen.once == exact.once);
  CHECK(seen.twice == exact.twice);
  CHECK(seen.missing == exact.missing);
  CHECK(seen.waiting == exact.waiting);
  CHECK(seen.unfounded == exact.unfounded);
  REQUIRE(seen.affected.size() == exact.affected.size());
  for (std::size_t i = 0; i < exact.affected.size(); ++i) {
    CHECK(seen.affected[i].first.offset == exact.affected[i].first.offset);
    CHECK(seen.affected[i].from == exact.affected[i].from);
    CHECK(seen.affected[i].until == exact.affected[i].until);
  }
}

void check_same_results(const View& with_gc, const View& without_gc) {
  const Verdict seen = judge(with_gc), exact = judge(without_gc);
  for (const auto& [host, producer] : exact.producers) {
    const RecordVerdict& records = seen.producers.at(host).all;
    CHECK(with_gc.history().producer(host)->counts == without_gc.history().producer(host)->counts);
    CHECK(records.in_log.total() == producer.all.in_log.total());
    CHECK(records.lost == producer.all.lost);
    CHECK(records.duplicated == producer.all.duplicated);
    CHECK(records.reordered == producer.all.reordered);
  }
  for (const auto& [name, group] : exact.groups) {
    CHECK(seen.groups.at(name).all.skipped == group.all.skipped);
    CHECK(seen.groups.at(name).ledger.fates == group.ledger.fates);
    CHECK(with_gc.history().group(name)->work == without_gc.history().group(name)->work);
  }
  for (const auto& [name, pipeline] : exact.pipelines) check_same_effects(seen.pipelines.at(name), pipeline);
}

}  // namespace

TEST_CASE("applications that track records, and compaction, give the same results with fewer batches",
          "[retire][soak]") {
  struct Row {
    const char* what;
    const char* more;
  };
  const Row rows[] = {
      {"deduplication by id", R"(
topics: { t: { partitions: 2 }, out: { partitions: 2 } }
consumers:
  g: { topics: [t], members: 2, config: { auto.offset.reset: earliest, session.timeout.ms: 6000 },
       deduplicate: id }
timeline: [{ at: 31s, crash: g/1, for: 3s }, { at: 50s, crash: leader of t-0, for: 15s }])"},
      {"deduplication by offset", R"(
topics: { t: { partitions: 2 }, out: { partitions: 2 } }
consumers:
  g: { topics: [t], members: 2, config: { auto.offset.reset: earliest, session.timeout.ms: 6000 },
       deduplicate: offset }
timeline: [{ at: 31s, crash: g/1, for: 3s }, { at: 50s, crash: leader of t-0, for: 15s }])"},
      {"workers whose records are committed before they are processed", R"(
topics: { t: { partitions: 2 }, out: { partitions: 2 } }
consumers:
  g: { topics: [t], members: 2, config: { auto.offset.reset: earliest, session.timeout.ms: 6000 },
       workers: 2, slow.records: { share: 1%, process: 4s } }
timeline: [{ at: 31s, crash: g/1, for: 3s }])"},
      {"retry topics", R"(
topics: { t: { partitions: 2 }, out: { partitions: 2 } }
consumers:
  g: { topics: [t], members: 2, config: { auto.offset.reset: earliest, session.timeout.ms: 6000 },
       on.failure: { fail: 20%, fail.times: 1, retry_topics: [{ topic: out, delay: 8s }] } }
timeline: [{ at: 31s, crash: g/1, for: 3s }])"},
      {"a pipeline that repeats outputs", R"(
topics: { t: { partitions: 2 }, out: { partitions: 2 } }
pipelines:
  g: { from: [t], to: out, process: 20ms, delivery: at_least_once,
       consumer.config: { auto.offset.reset: earliest, session.timeout.ms: 6000 } }
timeline: [{ at: 31s, crash: g, for: 3s }, { at: 50s, crash: leader of t-0, for: 15s }])"},
      {"a pipeline that loses outputs", R"(
topics: { t: { partitions: 2 }, out: { partitions: 2 } }
pipelines:
  g: { from: [t], to: out, process: 20ms, delivery: at_most_once,
       consumer.config: { auto.offset.reset: earliest, session.timeout.ms: 6000 } }
timeline: [{ at: 31s, crash: g, for: 3s }])"},
      {"a pipeline with retention", R"(
topics: { t: { config: { internal.segment.bytes: 20000, retention.ms: 20000 } },
          out: { config: { internal.segment.bytes: 20000, retention.ms: 20000 } } }
cluster: { config: { log.retention.check.interval.ms: 10000 } }
pipelines:
  g: { from: [t], to: out, process: 20ms, delivery: at_least_once,
       consumer.config: { auto.offset.reset: earliest, session.timeout.ms: 6000 } }
timeline: [{ at: 31s, crash: g, for: 3s }])"},
      {"an exactly-once pipeline whose instance is fenced", R"(
topics: { t: { partitions: 2 }, out: { partitions: 2 } }
pipelines:
  g: { from: [t], to: out, instances: 2, delivery: exactly_once_v2,
       consumer.config: { auto.offset.reset: earliest, session.timeout.ms: 6000 } }
consumers: { reader: { topics: [out], config: { auto.offset.reset: earliest, isolation.level: read_committed } } }
timeline: [{ at: 71s, freeze: g/1, for: 15s }, { at: 110s, crash: leader of out-0, for: 15s }])"},
      {"a pipeline that reads the outputs of another", R"(
topics: { t: { partitions: 2 }, mid: { partitions: 2 }, out: { partitions: 2 } }
pipelines:
  g: { from: [t], to: mid, consumer.config: { auto.offset.reset: earliest, session.timeout.ms: 6000 } }
  h: { from: [mid], to: out, consumer.config: { auto.offset.reset: earliest, session.timeout.ms: 6000 } }
timeline: [{ at: 71s, crash: g, for: 3s }, { at: 101s, crash: h, for: 3s }])"},
      {"outputs that go to retry topics by their key", R"(
topics: { t: { partitions: 2 }, out: { partitions: 2 }, retry: {}, dead: {} }
pipelines: { g: { from: [t], to: out, consumer.config: { auto.offset.reset: earliest, session.timeout.ms: 6000 } } }
consumers:
  h: { topics: [out], config: { auto.offset.reset: earliest },
       on.failure: { fail.keys: [k1], retry_topics: [{ topic: retry, delay: 50s }], dead_letter: dead } }
timeline: [{ at: 31s, crash: g, for: 3s }])"},
      {"repeated outputs that a group deduplicates by id", R"(
topics: { t: { partitions: 2 }, out: { partitions: 2 } }
pipelines:
  g: { from: [t], to: out, process: 20ms, delivery: at_least_once,
       consumer.config: { auto.offset.reset: earliest, session.timeout.ms: 6000 } }
consumers: { h: { topics: [out], deduplicate: id, config: { auto.offset.reset: earliest } } }
timeline: [{ at: 31s, crash: g, for: 3s }, { at: 71s, crash: h/1, for: 3s }])"},
      {"repeated outputs that pass a second pipeline", R"(
topics: { t: { partitions: 2 }, half: { partitions: 2 }, out: { partitions: 2 } }
pipelines:
  g: { from: [t], to: half, process: 20ms, delivery: at_least_once,
       consumer.config: { auto.offset.reset: earliest, session.timeout.ms: 6000 } }
  second: { from: [half], to: out, consumer.config: { auto.offset.reset: earliest } }
consumers:
  h: { topics: [out], deduplicate: id, config: { auto.offset.reset: earliest } }
  i: { topics: [out], config: { auto.offset.reset: earliest } }
timeline: [{ at: 30s, slow: g, process: 1s, for: 8s }, { at: 37s, crash: g, for: 3s }])"},
      {"a state store that is restored", R"(
topics: { t: { partitions: 2 }, out: { partitions: 2 },
          g-changelog: { partitions: 2, config: { cleanup.policy: compact, segment.ms: 5000 } } }
pipelines:
  g: { from: [t], to: out, state.store: {}, consumer.config: { auto.offset.reset: earliest, session.timeout.ms: 6000 } }
timeline: [{ at: 101s, crash: g, for: 3s }])"},
      {"a share group", R"(
topics: { t: { partitions: 2 } }
consumers: { g: { topics: [t], share: true, members: 2, process: 5ms } }
timeline: [{ at: 71s, freeze: g/1, for: 50s }, { at: 130s, crash: leader of t-0, for: 15s }])"},
      {"a schema registry", R"(
registry: {}
topics: { t: { partitions: 2, schemas: { 2: add optional } } }
consumers: { g: { topics: [t], config: { auto.offset.reset: earliest } } }
timeline: [{ at: 71s, restart: p, schema: 2 }])"},
      {"compaction", R"(
topics: { t: { partitions: 2, config: { cleanup.policy: compact, segment.ms: 5000 } } }
consumers:
  g: { topics: [t], members: 2, config: { auto.offset.reset: earliest, session.timeout.ms: 6000 },
       process: 1ms }
timeline: [{ at: 31s, crash: g/1, for: 3s }, { at: 50s, crash: leader of t-0, for: 15s }])"},
  };
  for (const Row& row : rows) {
    if (!testing::in_sample(row.what, 4)) continue;
    INFO(row.what);
    const auto plain = load_text(std::string{R"(
name: long
duration: 3min
producers: { p: { topic: t, rate: 40/s, key: sequence(20), config: { enable.idempotence: false } } })"} +
                                 row.more)
                           .front();
    REQUIRE(gc_roots(*plain).empty());
    Simulation with_gc{plain}, without_gc{testing::with_expectations(*plain, {"count(batches(t-0)) > 0"})};
    with_gc.run();
    without_gc.run();
    CHECK(with_gc.fingerprint().hex() == without_gc.fingerprint().hex());
    CHECK(payloads(with_gc) < payloads(without_gc) * 2 / 3);
    check_same_results(with_gc.view(), without_gc.view());
  }
}

TEST_CASE("markers and aborted records count the same after they are retired", "[retire]") {
  const auto plain = load_text(R"(
name: long
duration: 40s
topics: { t: {}, out: {} }
producers: { p: { topic: t, rate: 50/s, transaction: { every: 5 records, abort: 30% }, config: { transactional.id: p } } }
pipelines: { g: { from: [t], to: out, consumer.config: { auto.offset.reset: earliest, isolation.level: read_uncommitted } } }
consumers: { late: { topics: [t], start: 30s, config: { isolation.level: read_committed } } }
)")
                         .front();
  Simulation with_gc{plain}, without_gc{testing::with_expectations(*plain, {"count(batches(t-0)) > 0"})};
  with_gc.run();
  without_gc.run();
  const TopicPartition tp{with_gc.view().topic("t"), 0};
  const core::Log &retired = *authoritative_log(with_gc.view(), tp), &whole = *authoritative_log(without_gc.view(), tp);
  REQUIRE(retired.first_held() > Offset{1000});
  for (std::int64_t from = 0; from < 2000; from += 37)
    for (const bool read_committed : {false, true})
      CHECK(records_in(retired, from, from + 100, read_committed) ==
            records_in(whole, from, from + 100, read_committed));
  CHECK(judge(with_gc.view()).pipelines.at("g").unfounded > 0);
  CHECK(with_gc.fingerprint().hex() == without_gc.fingerprint().hex());
  check_same_results(with_gc.view(), without_gc.view());
}

TEST_CASE("a consumer of a changelog knows the keys of the records that compaction has removed", "[retire]") {
  Simulation run{load_text(R"(
name: a slow consumer reads a changelog
duration: 60s
cluster: { config: { log.cleaner.backoff.ms: 1000 } }
topics: { a: {}, b: {}, w-changelog: { config: { cleanup.policy: compact, segment.ms: 3000, min.cleanable.dirty.ratio: 0.01 } } }
producers: { p: { topic: a, rate: 20/s, key: sequence(10) } }
pipelines: { w: { from: [a], to: b, state.store: {}, consumer.config: { auto.offset.reset: earliest } } }
consumers:
  g: { topics: [w-changelog], process: 100ms, on.failure: { fail.keys: [k1], then: skip }, config: { auto.offset.reset: earliest } }
)")
                     .front()};
  run.run();
  const GroupHistory& group = *run.view().history().group("g");
  // One key of ten fails.
  CHECK(judge(run.view()).groups.at("g").ledger[Fate::given_up] >= group.delivered / 11);
}

TEST_CASE("a long run forgets what was verified on all replicas", "[retire][soak]") {
  Simulation forgets{load_text(kLong).front()};
  forgets.run();
  CHECK(payloads(forgets) < 10'000);  // of 24,000
  const TopicPartition tp{forgets.view().topic("orders"), 0};
  for (const int broker : {1, 2, 3}) {
    const core::Log* log = forgets.view().log(tp, BrokerId{broker});
    REQUIRE(log != nullptr);
    CHECK(log->first_held().value() > log->log_end().value() / 2);
  }
}

TEST_CASE("memory stays flat over simulated time", "[retire][soak]") {
  struct Row {
    const char* what;
    const char* more;
  };
  const Row rows[] = {
      {"retention by size",
       "topics: { t: { partitions: 2, config: { internal.segment.bytes: 20000, retention.bytes: 60000 } } }"},
      {"retention by age", "topics: { t: { config: { internal.segment.bytes: 20000, retention.ms: 120000 } } }"},
      {"a reader that never gets far, and retention",
       "topics: { t: { config: { internal.segment.bytes: 20000, retention.bytes: 60000 } } }\n"
       "consumers: { stuck: { topics: [t], process: 30s, config: { auto.offset.reset: earliest } } }"},
      {"a fault every minute",
       "topics: { t: { config: { min.insync.replicas: 2 } } }\n"
       "consumers: { reader: { topics: [t], config: { auto.offset.reset: earliest } } }\n"
       "timeline: [{ every: 1min, freeze: follower 1 of t-0, for: 5s }]"},
      {"one crash, after which some batches were sent twice",
       "topics: { t: { partitions: 3 } }\n"
       "timeline: [{ at: 9s, freeze: leader of t-0, for: 2s }, { at: 10s, crash: leader of t-0, for: 12s }]"},
      {"two producers that take turns",
       "topics: { t: {} }\n"
       "consumers: { reader: { topics: [t] } }"},
  };
  for (const Row& row : rows) {
    if (!testing::in_sample(row.what, 3)) continue;
    INFO(row.what);
    Simulation run{load_text("name: long\nduration: 41min\nproducers: { p: { topic: t, rate: 5/s }, "
                             "q: { topic: t, rate: 4/s, config: { enable.idempotence: false } } }\n" +
                             std::string{row.more} + "\n")
                       .front()};
    const auto most_until = [&](Duration end) {
      std::size_t most = 0;
      for (Instant next = run.now(); run.now() < kStart + end; run.step())
        if (run.now() >= next) {
          most = std::max(most, remembered(run));
          next = run.now() + 1s;
        }
      return most;
    };
    const std::size_t first = most_until(20min), second = most_until(40min);
    CHECK(second < first * 5 / 4);
    CHECK(second < 12'000);  // both producers send 21,600 batches in that time
  }
}

TEST_CASE("what is not flushed yet is kept while a broker can lose it", "[retire]") {
  struct Row {
    const char* entry;  // in place of the crash
    const char* cluster;
    bool stay;
  };
  const Row rows[] = {
      {"crash: leader of orders-0, for: 20s", "", false},
      {"restart: broker 1", "", false},
      {"isolate: broker 1, for: 20s", "", true},
      {"pause: billing", "", true},
      {"isolate: broker 1, for: 20s", "{ disk: { capacity: 9GB } }", false},
  };
  for (const Row& row : rows) {
    std::string text = kLong;
    const std::string crash = "crash: leader of orders-0, for: 20s";
    text.replace(text.find(crash), crash.size(), row.entry);
    if (row.cluster[0] != '\0') text += std::string{"cluster: "} + row.cluster + "\n";
    INFO(text);
    const auto scenario = load_text(text).front();
    CHECK(no_broker_faults(*scenario) == row.stay);
    Simulation run{scenario};
    while (run.now() < kStart + 30s) run.step();  // the system has flushed nothing before
    const core::Log* const log = run.view().log({run.view().topic("orders"), 0}, BrokerId{1});
    REQUIRE(log != nullptr);
    CHECK((log->first_held() > Offset{0}) == row.stay);
  }
}

TEST_CASE("what a reader or a replica may need again is kept, and it is said why", "[retire]") {
  struct Row {
    const char* timeline;
    const char* why;
  };
  const Row rows[] = {
      {"  - { at: 1s, crash: broker 1, for: 1s }", ""},
      {"  - { at: 1s, cut: broker 1, from: broker 2, for: 1s }", ""},
      {"  - { at: 1s, power_loss: broker 1, for: 1s }", "a power loss can take a group's commits with it"},
      {"  - { at: 1s, expect: \"offsets(orders-0) == []\" }", "offsets(orders-0) reads old records"},
      {"  - { at: 1s, expect: \"log_end(orders-0) >= 0\" }", ""},
  };
  for (const Row& row : rows) {
    std::string text = kLong;
    text.replace(text.find("  - { at: 2min"),
                 std::string{"  - { at: 2min, crash: leader of orders-0, for: 20s }"}.size(), row.timeline);
    INFO(row.timeline);
    const std::vector<GcRoot> found = gc_roots(*load_text(text).front());
    REQUIRE(found.size() == (row.why[0] == '\0' ? 0 : 1));
    if (!found.empty()) CHECK(found.front().reason == row.why);
  }
}

}  // namespace kafkasim::sim
