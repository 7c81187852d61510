// Closed forms of groups that lose work or do it twice: a crash between commits (Q10), a crash with work in hand (Q11),
// new partitions that are read from their end (Q14).
#include <cmath>

#include "tests/closed_forms/measured_run.hpp"

namespace kafkasim::sim::closed_forms {
namespace {

// What the line's left side was in the run.
double measured_by(const Run& run, std::size_t line) { return std::stod(run.outcomes().at(line).value); }

}  // namespace

TEST_CASE("Q10: a consumer that dies hands on what it has read since its last commit", "[closed-forms]") {
  // lambda = 100/s, a commit every I = 5 s: uniform between 0 and lambda I.
  const char* const text = R"(
name: a consumer dies between two commits
duration: 60s
topics: { t: {} }
producers: { p: { topic: t, rate: 100/s } }
consumers:
  g: { topics: [t], process: 1ms, config: { auto.offset.reset: earliest, session.timeout.ms: 6000, heartbeat.interval.ms: 2000 } }
timeline:
  - { id: kill, at: 30s..35s, crash: g/1, for: 1s }
)";
  Moments again;
  for (std::uint64_t seed = 1; seed <= 40; ++seed) {
    const Run run{text, {"unread(g) == 0", "skipped(g) == 0"}, seed};
    INFO("seed " << seed);
    CHECK(run.holds());
    again.add(static_cast<double>(run.group("g").redelivered));
    CHECK(again.values.back() <= 100 * 5 + 20);
  }
  INFO("mean " << again.mean());
  // The standard deviation of one is 500 / sqrt(12) = 144, of the mean of 40 it is 23.
  CHECK(std::abs(again.mean() - 250) < 90);
}

TEST_CASE("Q11: what waits for threads at a crash is lost once it is committed", "[closed-forms]") {
  // 100/s come in, one thread does 50/s: the queue grows by 50/s until the crash.
  const char* const text = R"(
name: a consumer dies with work in hand
duration: 25s
settle: 0s
topics: { t: {} }
producers: { p: { topic: t, rate: 100/s } }
consumers:
  g: { topics: [t], process: 20ms, commit: before, workers: 1, config: { auto.offset.reset: earliest } }
timeline:
  - { id: kill, at: 15s..20s, crash: g/1 }
)";
  for (std::uint64_t seed = 1; seed <= 10; ++seed) {
    const Run run{text, {"in_hand(g) > 0 at kill", "never_processed(g) > 0"}, seed};
    INFO("seed " << seed);
    CHECK(run.holds());
    // The records of the latest poll may not be committed yet.
    const double queue = measured_by(run, 0), lost = measured_by(run, 1);
    CHECK(lost <= queue);
    CHECK(lost >= queue - 10);
  }
}

TEST_CASE("Q14: latest misses what a new partition held until its group had it", "[closed-forms]") {
  // Consumers look for partitions every M = 30 s, the producer every second; 50/s go to the new one: uniform between 0
  // and 50 M, less what the producer needs.
  const char* const text = R"(
name: a new partition that is read from its end
duration: 110s
topics: { t: { partitions: 1 } }
producers: { p: { topic: t, rate: 100/s, partition: round_robin, config: { metadata.max.age.ms: 1000 } } }
consumers: { g: { topics: [t], config: { auto.offset.reset: latest, metadata.max.age.ms: 30000 } } }
timeline:
  - { id: grow, at: 40s..70s, add_partitions: t, to: 2 }
)";
  Moments missed;
  for (std::uint64_t seed = 1; seed <= 30; ++seed) {
    const Run run{text, {"skipped(g, t-1) >= 0", "skipped(g, t-0) == 0", "unread(g) == 0"}, seed};
    INFO("seed " << seed);
    CHECK(run.holds());
    missed.add(measured_by(run, 0));
    CHECK(missed.values.back() <= 50 * 31);
  }
  INFO("mean " << missed.mean());
  // The standard deviation of one is 1500 / sqrt(12) = 433, of the mean of 30 it is 79.
  CHECK(std::abs(missed.mean() - 725) < 310);
}

}  // namespace kafkasim::sim::closed_forms
