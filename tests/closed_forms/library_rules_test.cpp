// Closed forms of two rules of other client libraries: `on.refused: use_retry` and `heartbeats: between_records`.
#include <string>
#include <vector>

#include <fmt/format.h>

#include "tests/closed_forms/measured_run.hpp"

namespace kafkasim::sim::closed_forms {
namespace {

void check(const std::string& text, const std::vector<std::string>& expectations) {
  INFO(text);
  const Run run{text, expectations, 1};
  for (const Outcome& outcome : run.outcomes()) CHECK((outcome.holds ? "" : outcome.text + ": " + outcome.value) == "");
}

std::string between(const std::string& metric, int low, int high) {
  return fmt::format("{} between {} and {}", metric, low, high);
}

}  // namespace

TEST_CASE("the records that refused connections fail follow from the retries and the backoff", "[closed-forms]") {
  // A crashed broker leads for T = 12 s, and the retries last for B = retries * backoff. The first record fails after
  // B. The records behind it use their retries at half that speed, so the next ones fail after 1.5 B, 1.75 B and so on.
  // From 2 B on, the backlog fails at twice the rate, until each record fails B after its send.
  const char* const text = R"(
name: refused
start: warm
duration: 20s
cluster: { network: { jitter: 0ms }, config: { broker.session.timeout.ms: 30000 } }
topics: { t: { assignment: [[1, 2, 3]] } }
producers:
  p:
    topic: t
    rate: RATE/s
    on.refused: use_retry
    config: { acks: ACKS, linger.ms: 0, retries: RETRIES, retry.backoff.ms: WAIT }
timeline:
  - { at: 1.02s, crash: broker 1 }
  - { at: 13.02s, expect: "EXPECTED" }
settle: 0s
)";
  const struct {
    int rate, retries, backoff_ms, low, high;
  } rows[] = {
      // rate * (T - B), less the records of up to two backoffs
      {20, 0, 100, 236, 240},
      {20, 3, 100, 230, 234},
      {200, 3, 100, 2300, 2340},
      {20, 10, 250, 180, 190},
      // 2 * rate * (T - 2 B), within the records of four backoffs
      {20, 50, 100, 72, 88},
      // B < T < 1.5 B, and 1.5 B < T < 1.75 B
      {20, 100, 100, 1, 1},
      {200, 10, 1000, 1, 1},
      {20, 75, 100, 2, 2},
      // T < B
      {20, 13, 1000, 0, 0},
      {20, 1, 15000, 0, 0},
  };
  for (const auto& row : rows)
    for (const char* acks : {"1", "all"}) {  // with acks=all and retries, the producer is idempotent
      std::string scenario = with(with(text, "RATE", std::to_string(row.rate)), "ACKS", acks);
      scenario = with(with(scenario, "RETRIES", std::to_string(row.retries)), "WAIT", std::to_string(row.backoff_ms));
      check(with(scenario, "EXPECTED", between("failed(p)", row.low, row.high)), {"lost(p) == 0"});
    }
}

TEST_CASE("without a broker, the failed records follow from the lookups and the circuit breaker", "[closed-forms]") {
  // The failed request and three lookups fail one record each. The breaker then fails one record in each backoff for
  // 10 s, also if the brokers are back. Each further failed lookup opens it again.
  const char* const text = R"(
name: no broker
start: warm
duration: 40s
cluster: { host: { start: 100ms }, config: { broker.session.timeout.ms: 500, broker.heartbeat.interval.ms: 100 } }
topics: { t: { partitions: PARTITIONS } }
producers:
  p:
    topic: t
    rate: 60/s
    partition: round_robin
    on.refused: use_retry
    config: { acks: ACKS, linger.ms: 0, retries: 100, retry.backoff.ms: WAIT }
timeline:
  - { at: 5s, crash: all brokers, for: OUTAGE }
  - { at: 6.4s, expect: failed(p) == 0 }
)";
  const struct {
    const char* outage;
    int partitions, backoff_ms, failed;
  } rows[] = {{"100ms", 1, 500, 0},
              {"5s", 1, 500, 4 + 19},
              {"5s", 1, 100, 4 + 99},
              {"5s", 3, 100, 3 * (4 + 99)},
              {"17s", 1, 500, 4 + 19 + 20}};
  for (const auto& row : rows)
    for (const char* acks : {"1", "all"}) {
      std::string scenario = with(with(text, "PARTITIONS", std::to_string(row.partitions)), "ACKS", acks);
      scenario = with(with(scenario, "OUTAGE", row.outage), "WAIT", std::to_string(row.backoff_ms));
      check(scenario,
            {between("failed(p)", row.failed, row.failed), "acked(p) == " + std::to_string(2400 - row.failed)});
    }
}

TEST_CASE("a producer that reaches none of its brokers tries the bootstrap servers", "[closed-forms]") {
  // The producer has last refreshed its metadata while broker 1 was fenced.
  check(R"(
name: bootstrap
duration: 60s
settle: 0s
topics: { t: { assignment: [[2, 1]] } }
producers: { p: { topic: t, rate: 5/s, start: 15s, on.refused: use_retry, config: { acks: 1, retries: 200 } } }
timeline:
  - { at: 1s, shutdown: broker 1, for: 19s }
  - { at: 35s, crash: [broker 2, broker 3] }
)",
        {"failed(p) == 0", "acked(p) == 225"});
}

TEST_CASE("the circuit breaker of a partition without a leader fails only its records", "[closed-forms]") {
  // A record fails at each lookup, and then one in each backoff. The breaker has closed again at 20 s.
  check(R"(
name: no leader
start: warm
duration: 30s
cluster: { host: { start: 100ms, stop: 10ms } }
topics: { t: { assignment: [[1], [2]] } }
producers:
  p: { topic: t, rate: 20/s, partition: 0, on.refused: use_retry, config: { acks: 1, linger.ms: 0, retries: 200 } }
  q: { topic: t, rate: 20/s, partition: 1, on.refused: use_retry, config: { acks: 1, linger.ms: 0, retries: 200 } }
timeline: [{ at: 5s, shutdown: broker 1, for: 5s }]
)",
        {"failed(p) between 102 and 110", "acked(p) == 200 from 20s to 30s", "failed(q) == 0"});
}

TEST_CASE("a member with heartbeats between records commits after each partition's fetched batch", "[closed-forms]") {
  const char* const text = R"(
name: backlog
duration: 60s
cluster: { brokers: 1 }
topics: { t: { partitions: PARTITIONS, replication.factor: 1 } }
producers: { p: { topic: t, rate: max, count: 3000, value.size: SIZE, partition: round_robin } }
consumers:
  g: { topics: [t], start: 2s, heartbeats: between_records, commit: sync, process: 1ms,
       config: { auto.offset.reset: earliest, session.timeout.ms: 10000 LIMIT } }
timeline:
  - { when: processed(g) >= 2400, VERB: g/1, for: 1s }
)";
  const struct {
    const char *verb, *partitions, *size, *limit;
    int low, high;
  } rows[] = {
      {"crash", "1", "100B", "", 2400, 2400},
      {"crash", "2", "100B", "", 900, 900},   // the first partition's 1,500 records are committed
      {"crash", "1", "1000B", "", 320, 360},  // two fetches of 1 MiB are committed, with about 1,030 records each
      {"crash", "1", "100B", ", max.poll.records: 1000", 400, 400},
      {"shutdown", "1", "100B", "", 0, 0},
  };
  for (const auto& row : rows) {
    const std::string scenario = with(with(text, "PARTITIONS", row.partitions), "SIZE", row.size);
    check(with(with(scenario, "LIMIT", row.limit), "VERB", row.verb),
          {between("processed_again(g)", row.low, row.high), "skipped(g) == 0", "committed_lag(g) == 0"});
  }
  // The member closes after its current record, and commits that.
  const std::string stopped = with(with(with(text, "PARTITIONS", "1"), "SIZE", "100B"), "LIMIT", "");
  check(with(stopped, "VERB: g/1, for: 1s", "shutdown: g/1"),
        {"processed(g) between 2400 and 2401", "committed(g, t-0) between 2400 and 2401", "skipped(g) == 0"});
}

TEST_CASE("a member with heartbeats between records fetches only after its batch", "[closed-forms]") {
  // The first batch has 10 records and takes 10 s. The second one has all 10 records that arrive meanwhile.
  check(R"(
name: no prefetch
start: warm
duration: 30s
cluster: { brokers: 1 }
topics: { t: { replication.factor: 1 } }
producers:
  first: { topic: t, rate: max, count: 10, start: 1s }
  later: { topic: t, rate: 2/s, count: 10, start: 2s }
consumers: { g: { topics: [t], heartbeats: between_records, commit: sync, process: 1s } }
)",
        {"committed(g, t-0) == 10 at 20s", "committed(g, t-0) == 20 at 22s"});
}

TEST_CASE("a member without background heartbeats is removed only for a single long record", "[closed-forms]") {
  // The last heartbeat is between 0 and 1 s older than a record. So a record of less than 5 s is safe, and one of more
  // than 6 s is not. The only member then gets the record again every TIME + 3 s, which is the initial rebalance delay.
  const char* const text = R"(
name: slow record
start: warm
duration: 60s
settle: 0s
cluster: { brokers: 1 }
topics: { t: { replication.factor: 1 } }
producers: { p: { topic: t, rate: 1000/s, count: 12, start: 1s } }
consumers:
  g:
    topics: [t]
    heartbeats: between_records
    commit: COMMIT
    process: TIMEms
    config: { session.timeout.ms: 6000, heartbeat.interval.ms: 1000, max.poll.interval.ms: 10000 }
)";
  const struct {
    int time_ms, processed, committed;
  } rows[] = {{0, 12, 12}, {4000, 12, 12}, {7000, 6, 0}, {17000, 3, 0}};
  for (const auto& row : rows)
    for (const char* commit : {"auto", "sync", "async", "sync.record"})
      check(with(with(text, "TIME", std::to_string(row.time_ms)), "COMMIT", commit),
            {between("processed(g)", row.processed, row.processed),
             between("committed(g, t-0)", row.committed, row.committed)});
}

TEST_CASE("a member that hears of a rebalance between two records commits only finished records", "[closed-forms]") {
  const char* const text = R"(
name: join during a long poll
start: warm
duration: 60s
cluster: { brokers: 1 }
topics: { t: { partitions: 2, replication.factor: 1 } }
producers: { p: { topic: t, rate: 1000/s, count: 40, start: 1s, partition: round_robin, config: { linger.ms: 500 } } }
consumers: { g: { topics: [t], heartbeats: between_records, commit: COMMIT, process: 1s } }
timeline:
  - { at: 5s, join: g }
  - { at: 30s, expect: processed(g) == 40 }
)";
  // The rebalance waits for one heartbeat interval and one record at most, and not for the 40 s of the poll. Each
  // member then has at most 20 s of work.
  for (const char* commit : {"auto", "sync", "sync.record"})
    check(with(text, "COMMIT", commit), {"processed_again(g) == 0", "skipped(g) == 0", "rebalances(g) == 1"});
}

}  // namespace kafkasim::sim::closed_forms
