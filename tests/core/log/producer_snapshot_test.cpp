// The producer state of a log after expiration, truncation and restart (R4.6, R4.7).
#include <string>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "tests/core/log/batches.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::producer_snapshot_test {

using core::Log;
using test::idempotent;

namespace {

/// Producer 7 wrote offsets 0 and 1, producer 8 offsets 2 and 3, each in batches of one; a segment holds two.
Log two_producer_log() {
  TopicConfig config;
  config.segment_bytes = 200;
  Log log{config};
  for (std::int32_t i = 0; i < 4; ++i) {
    Batch next = idempotent(i < 2 ? 7 : 8, 0, i % 2);
    log.append_as_leader(next, LeaderEpoch{0});
  }
  return log;
}

/// Each producer id with the number of its cached batches, such as "7x1 8x1".
std::string producer_summary(const Log& log) {
  std::vector<std::string> texts;
  for (const auto& [id, entry] : log.producers().entries())
    texts.push_back(fmt::format("{}x{}", id.value(), entry.batches.size()));
  return fmt::to_string(fmt::join(texts, " "));
}

}  // namespace

TEST_CASE("a producer id expires relative to its newest batch (R4.6)", "[log]") {
  core::ProducerState state;
  for (const int i : {0, 1}) {
    Batch next = idempotent(7, 0, i);
    next.base_offset = Offset{i};
    next.max_timestamp = Instant{} + i * 10h;
    state.update(next);
  }
  state.expire(Instant{} + 24h, 24h);
  CHECK(state.entries().size() == 1);
  state.expire(Instant{} + 34h, 24h);
  CHECK(state.entries().empty());
}

TEST_CASE("a truncation does not restore expired producers (R4.6, R4.7)", "[log]") {
  Log log;
  for (int i = 0; i < 4; ++i) {
    Batch next = idempotent(7, 0, i);
    log.append_as_leader(next, LeaderEpoch{0});
  }
  log.retire_below(Offset{2});
  log.expire_producers(Instant{} + 24h, 24h);
  log.truncate_to(Offset{2});
  CHECK(producer_summary(log) == "");
}

TEST_CASE("a truncation to the start of a segment uses the snapshot taken at the roll (R4.7)", "[log]") {
  Log log = two_producer_log();
  log.increment_log_start(Offset{1});
  log.truncate_to(Offset{2});
  CHECK(producer_summary(log) == "7x1");
}

TEST_CASE("a truncation takes a snapshot, which a second truncation to the same offset uses (R4.7)", "[log]") {
  Log log = two_producer_log();
  log.truncate_to(Offset{3});
  log.increment_log_start(Offset{2});  // This makes older snapshots unusable.
  Batch retry = idempotent(8, 0, 1);
  log.append_as_leader(retry, LeaderEpoch{1});
  log.truncate_to(Offset{3});
  CHECK(producer_summary(log) == "7x1 8x1");
}

TEST_CASE("an empty log has no producer state after an unclean restart (R4.6)", "[log]") {
  Log log = two_producer_log();
  log.increment_log_start(Offset{4});
  log.load(Offset{0});
  CHECK(producer_summary(log) == "");
}

}  // namespace kafkasim::producer_snapshot_test
