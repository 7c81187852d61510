// Closed forms for groups that skip or reprocess records: a crash between commits (Q10), a crash with polled but
// unprocessed records (Q11), and new partitions that are consumed from the latest offset (Q14).
#include <cmath>

#include "tests/closed_forms/measured_run.hpp"
#include "tests/support/run.hpp"

namespace kafkasim::sim::closed_forms {
namespace {

// The measured value of the left side of an expectation.
double measured_by(const Run& run, std::size_t line) { return std::stod(run.outcomes().at(line).value); }

}  // namespace

TEST_CASE("Q10: after a consumer crash, the records since the last commit are redelivered", "[closed-forms]") {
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
  Moments redelivered;
  for (const std::uint64_t seed : testing::seeds(4, 40)) {
    const Run run{text, {"unread(g) == 0", "skipped(g) == 0"}, seed};
    INFO("seed " << seed);
    CHECK(run.holds());
    redelivered.add(static_cast<double>(run.group("g").redelivered));
    CHECK(redelivered.values.back() <= 100 * 5 + 20);
  }
  INFO("mean " << redelivered.mean());
  // The standard deviation is 500 / sqrt(12) = 144 for one run, and 23 for the mean of 40 runs.
  if (testing::soak_seed() != 0) CHECK(std::abs(redelivered.mean() - 250) < 90);
}

TEST_CASE("Q11: a crash loses the committed records that still wait for a worker thread", "[closed-forms]") {
  // Records arrive at 100/s and one thread processes 50/s, so the queue grows by 50/s until the crash.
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

TEST_CASE("Q14: with auto.offset.reset=latest a group skips what a new partition got before its assignment",
          "[closed-forms]") {
  // Consumers refresh their metadata every M = 30 s, the producer every second. The new partition gets 50 records/s.
  // The number of skipped records is uniform between 0 and 50 M, less the producer's delay.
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
  for (const std::uint64_t seed : testing::seeds(4, 30)) {
    const Run run{text, {"skipped(g, t-1) >= 0", "skipped(g, t-0) == 0", "unread(g) == 0"}, seed};
    INFO("seed " << seed);
    CHECK(run.holds());
    missed.add(measured_by(run, 0));
    CHECK(missed.values.back() <= 50 * 31);
  }
  INFO("mean " << missed.mean());
  // The standard deviation is 1500 / sqrt(12) = 433 for one run, and 79 for the mean of 30 runs.
  if (testing::soak_seed() != 0) CHECK(std::abs(missed.mean() - 725) < 310);
}

}  // namespace kafkasim::sim::closed_forms
