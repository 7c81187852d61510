// Every sent record is in one final class, and the fingerprint notices a changed count.
#include "sim/api/run.hpp"
#include "sim/run/metrics/outcome_fingerprint.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/run.hpp"

namespace kafkasim::sim::counts_test {
namespace {

Result result_of(const std::string& text) {
  const Result result = *run_scenario(testing::load_text("name: n\n" + text).front(), {});
  for (const ExpectationResult& check : result.expectations)
    CHECK((check.holds ? "" : check.text + ": " + check.value) == "");
  return result;
}

}  // namespace

TEST_CASE("an output that failed and was sent again counts as failed and in the log", "[counts]") {
  const Result result = result_of(R"(duration: 12s
topics: { t: {}, o: {} }
producers: { p: { topic: t, rate: 5/s, key: sequence(2) } }
pipelines: { w: { from: [t], to: o, state.store: {}, config: { auto.offset.reset: earliest } } }
timeline: [{ at: 8s, acl: topic o, deny: [write], for: 2s }]
)");
  const RecordFigures& outputs = *find_figures(result.records, "w");
  CHECK(outputs["failed"] == 2);
  CHECK(outputs["failed_in_log"] + outputs["lost_unacked"] == outputs["failed"]);
}

TEST_CASE("a record at the offset of a lost record is another input", "[counts]") {
  result_of(R"(duration: 60s
topics: { t: { assignment: [[1]] }, o: { assignment: [[2, 3]] } }
producers: { p: { topic: t, rate: 5/s, config: { acks: 1 } } }
pipelines: { w: { from: [t], to: o, delivery: transactional, config: { auto.offset.reset: earliest } } }
timeline: [{ at: 10s, power_loss: broker 1, for: 1s }]
expect: [lost(p) == 50, "effects(w, twice) == 0", in_log(o) == sent(p)]
)");
}

TEST_CASE("DeleteRecords removes the records of a batch that are below the offset", "[counts]") {
  result_of(R"(duration: 5s
topics: { orders: {} }
producers: { shop: { topic: orders } }
timeline: [{ send: shop, records: 5 }, { send: shop, records: 95 }, { delete_records: orders-0, before: 60 }]
expect: [log_start(orders-0) == 60, removed(shop) == 60, in_log(shop) == 40]
)");
}

TEST_CASE("records that retention deletes before the mirror reads them have a count and a finding", "[counts]") {
  const Result result = result_of(R"(duration: 90s
cluster: { config: { log.retention.check.interval.ms: 5000 } }
topics: { orders: { config: { retention.ms: 20000, segment.ms: 5000 } } }
producers: { shop: { topic: orders, rate: 10/s } }
mirror: {}
timeline: [{ at: 10s, shutdown: mirror, for: 60s }]
expect: [acked(shop) == 900, mirrored(orders) == 540, not_mirrored(orders) == 360, mirror_lag(orders) == 0]
)");
  std::int64_t explained = 0;
  for (const Finding& finding : result.findings)
    if (finding.symptom.id() == "finding.not-mirrored") explained += finding.amount;
  CHECK(explained == 360);
}

TEST_CASE("a processed record belongs to the lag of a share group, and not to its backlog", "[counts]") {
  result_of(R"(duration: 80s
topics: { jobs: { config: { min.insync.replicas: 2 } } }
producers: { api: { topic: jobs, rate: 20/s, start: 10s } }
consumers: { workers: { topics: [jobs], share: true, members: 3, process: 100ms } }
timeline: [{ at: 20s, freeze: workers/1, for: 40s }, { at: 30s, crash: leader of jobs-0, for: 20s }]
expect: [lag(workers) between 190 and 205 at 58.6s, committed_lag(workers) > 400 at 58.6s]
)");
}

TEST_CASE("a group that fails over has its whole lag before its first poll", "[counts]") {
  const Result result = result_of(R"(duration: 30s
topics: { t: {} }
producers: { p: { topic: t, rate: 100/s, count: 1900 } }
consumers: { g: { topics: [t], config: { auto.offset.reset: earliest } } }
mirror: {}
timeline: [{ at: 20s, fail_over: g }]
expect: [max(committed_lag(g)) == 1900, max(lag(g)) == 1900]
)");
  CHECK(result.lag.front().second.peak_committed_lag == 1900);
  CHECK(result.lag.front().second.peak_lag == 1900);
}

TEST_CASE("the lag counts records that the mirror writes at the instant of a poll", "[counts]") {
  const Result result = result_of(R"(duration: 30s
topics: { t: {} }
producers: { p: { topic: t, rate: 100/s } }
consumers: { g: { topics: [t], config: { auto.offset.reset: earliest, group.protocol: consumer } } }
mirror: {}
timeline: [{ at: 5s, fail_over: g, offsets: latest }, { at: 10s, freeze: mirror, for: 10s }]
expect: [max(committed_lag(g)) == 1008]
)");
  CHECK(result.lag.front().second.peak_committed_lag == 1008);
  CHECK(result.lag.front().second.max_partition == 1008);
}

TEST_CASE("a record is removed or in the log, whichever replica or cluster has the log at the end", "[counts]") {
  const std::string config = GENERATE("{ retention.ms: 3000, segment.ms: 1000 }",
                                      "{ cleanup.policy: compact, segment.ms: 1000, min.cleanable.dirty.ratio: 0.01 }");
  const std::string faults = GENERATE("timeline: [{ at: 10s, crash: leader of t-0 }]",
                                      "timeline: [{ at: 15s, power_loss: leader of t-0, for: 14s }]",
                                      "mirror: {}\ntimeline: [{ at: 15s, fail_over: p }]");
  INFO(config << faults);
  const Result result = result_of(R"(duration: 30s
cluster: { config: { log.retention.check.interval.ms: 1000, log.cleaner.backoff.ms: 1000 } }
producers: { p: { topic: t, rate: 20/s, key: sequence(5) } }
show: [removed(p)]
topics: { t: { config: )" + config +
                                  " } }\n" + faults);
  CHECK(result.total["in_log"] + result.total["removed"] + result.total["lost"] + result.total["lost_unacked"] == 600);
  CHECK(result.shown.front().measured.number == result.total["removed"]);
}

TEST_CASE("a leader that restarts without its log does not make the followers' records new", "[counts]") {
  result_of(R"(duration: 40s
topics: { t: {} }
producers: { p: { topic: t, rate: 10/s } }
consumers: { g: { topics: [t], config: { auto.offset.reset: earliest } } }
mirror: {}
timeline: [{ at: 12475ms, power_loss: leader of t-0, for: 2s }]
expect: [delivered(g) == 125 at 39s, unread(g) == 265 at 39s, mirrored(t) == acked(p)]
)");
}

TEST_CASE("records that the mirror can no longer get are not its lag, also without a leader", "[counts]") {
  result_of(R"(duration: 30s
settle: 0s
cluster: { config: { log.retention.check.interval.ms: 1000 } }
topics: { t: { config: { retention.ms: 5000, segment.ms: 2000 } } }
producers: { p: { topic: t, rate: 10/s, count: 240 } }
mirror: {}
timeline: [{ at: 5s, shutdown: mirror }, { at: 25s, crash: all brokers }]
expect: [mirrored(t) == 50, not_mirrored(t) == 139, mirror_lag(t) == 51]
)");
}

TEST_CASE("runs with the same events and other counts have other fingerprints", "[counts][determinism]") {
  const auto with_flush_interval = [](const std::string& milliseconds) {
    return result_of(R"(duration: 40s
topics: { orders: {} }
producers: { checkout: { topic: orders, rate: 20/s, count: 190 } }
consumers: { billing: { topics: [orders], commit: sync, config: { auto.offset.reset: earliest } } }
timeline: [{ at: 15s, shutdown: billing }, { at: 25s, fail_over: billing, offsets: translated }]
mirror: { config: { emit.checkpoints.interval.seconds: 2, offset.flush.interval.ms: )" +
                     milliseconds + " } }");
  };
  const Result seldom = with_flush_interval("60000"), often = with_flush_interval("100");
  REQUIRE(seldom.delivery.front().second["redelivered"] != often.delivery.front().second["redelivered"]);
  CHECK(same_events(seldom.fingerprint, often.fingerprint));
  CHECK(seldom.fingerprint.substr(0, 8) != often.fingerprint.substr(0, 8));
}

}  // namespace kafkasim::sim::counts_test
