// Logs as compaction leaves them: batches without some of their records, or without any, and batches that are gone.
#include <random>
#include <set>
#include <sstream>

#include "tests/core/client/consumer/fake_cluster.hpp"
#include "tests/core/log/batches.hpp"
#include "tests/core/replication/replicas.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::gaps_test {
namespace {

using Offsets = std::vector<std::int64_t>;

struct Compacted {
  Batches batches;
  Offsets records;  // that an application may read
  std::int64_t end = 0;
};

struct Dice {
  std::mt19937_64 engine;
  std::int32_t below(std::int32_t bound) {
    return static_cast<std::int32_t>(engine() % static_cast<std::uint64_t>(bound));
  }
};

// The record at offset n was written at second n.
Compacted compacted_log(Dice& dice) {
  Compacted made;
  for (std::int32_t i = 0, epoch = 0; i < 40; ++i) {
    epoch += dice.below(8) == 0 ? 1 : 0;
    const bool marker = dice.below(6) == 0;
    Batch batch = kafkasim::test::replicated(made.end, epoch, marker ? 1 : 1 + dice.below(8));
    batch.kind = marker ? Batch::Kind::control : Batch::Kind::data;
    batch.spacing = 1s;
    batch.max_timestamp = kStart + 1s * batch.last_offset().value();
    made.end = batch.next_offset().value();
    if (dice.below(5) == 0) continue;  // all of it is gone
    OffsetRuns kept;
    const bool untouched = dice.below(3) == 0;
    for (std::int32_t delta = 0; delta <= batch.last_offset_delta; ++delta) {
      if (!untouched && dice.below(2) == 0) continue;
      if (!kept.empty() && kept.back().end() == delta)
        ++kept.back().count;
      else
        kept.push_back({delta, 1});
      if (!marker) made.records.push_back(batch.base_offset.value() + delta);
    }
    made.batches.push_back(kafkasim::test::compacted(batch, kept));
  }
  made.end = made.batches.back().next_offset().value();
  return made;
}

core::Log log_with(const Batches& batches) {
  core::Log log;
  for (const Batch& batch : batches) log.append_as_follower(batch);
  return log;
}

void add_records(const Batch& batch, Offsets& to) {
  if (batch.kind == Batch::Kind::control) return;
  for (const OffsetRun& run : batch.runs())
    for (std::int32_t delta = run.first; delta < run.end(); ++delta) to.push_back(batch.base_offset.value() + delta);
}

}  // namespace

TEST_CASE("a log with gaps is read to its end, and searched by time", "[gaps]") {
  for (std::uint64_t seed = 1; seed <= 100; ++seed) {
    CAPTURE(seed);
    Dice dice{std::mt19937_64{seed}};
    const Compacted all = compacted_log(dice);
    const core::Log log = log_with(all.batches);
    REQUIRE(log.log_end() == Offset{all.end});
    Offsets seen;
    for (Offset at{0}; at < log.log_end();) {
      const core::ReadResult data = log.read(at, log.log_end(), 100 * dice.below(4), true);
      REQUIRE_FALSE(data.records.empty());
      for (const Batch& batch : data.records) add_records(batch, seen);
      REQUIRE(data.records.back().next_offset() > at);
      at = data.records.back().next_offset();
    }
    CHECK(seen == all.records);
    Offsets with_markers;
    for (Batch batch : all.batches) {
      batch.kind = Batch::Kind::data;
      add_records(batch, with_markers);
    }
    for (std::int64_t second = 0; second < all.end; ++second) {
      const auto next = std::lower_bound(with_markers.begin(), with_markers.end(), second);
      CHECK(log.offset_for_time(kStart + 1s * second) == (next == with_markers.end() ? Offset{} : Offset{*next}));
    }
  }
}

TEST_CASE("a follower copies a log with gaps, also after cuts", "[gaps]") {
  using namespace test;
  for (std::uint64_t seed = 1; seed <= 100; ++seed) {
    CAPTURE(seed);
    Dice dice{std::mt19937_64{seed}};
    const Compacted all = compacted_log(dice);
    Bench leader{log_with(all.batches), Offset{0}};
    leader.elect(b1, 100, {b1});
    core::Partition follower{kOrders, b2, core::Log{}, Offset{0}};
    follower.apply(leader.registration, leader.settings, leader.view());
    for (int cuts = 0; cuts < 4; ++cuts) {
      while (follower.log().log_end() < leader.partition.log().log_end()) {
        const FetchRequest::Partition asked = follower.next_fetch(100 + 100 * dice.below(4));
        const core::FollowerFetch given =
            leader.partition.fetch_by_follower(asked, b2, broker_epoch(b2), 1 << 20, true, leader.view());
        const core::FollowerStep step = follower.on_fetch_response(given.answer, asked);
        REQUIRE(step.outcome == core::FollowerStep::Outcome::appended);
        REQUIRE(step.log_end > step.log_end_before);
      }
      CHECK(follower.log().batches() == leader.partition.log().batches());
      CHECK(follower.log().epochs() == log_with(all.batches).epochs());
      CHECK(follower.high_watermark() == leader.partition.high_watermark());
      const auto batch = static_cast<std::size_t>(dice.below(static_cast<std::int32_t>(all.batches.size())));
      follower.log().truncate_to(all.batches[batch].base_offset);
      CHECK(follower.log().batches().size() == batch);
    }
  }
}

TEST_CASE("a consumer reads a log with gaps: each record once, and its position never stands still", "[gaps]") {
  using core::test::FakeCluster;
  using core::test::orders;
  for (std::uint64_t seed = 1; seed <= 100; ++seed) {
    CAPTURE(seed);
    Dice dice{std::mt19937_64{seed}};
    const Compacted all = compacted_log(dice);
    ConsumerConfig config;
    config.auto_offset_reset = OffsetReset::earliest;
    config.max_poll_records = 1 + dice.below(7);
    FakeCluster cluster{config, false};
    cluster.logs[orders(0)].batches.assign(all.batches.begin(), all.batches.end());
    Offsets seen;
    for (int polls = 0; cluster.consumer.position(orders(0)) != Offset{all.end}; ++polls) {
      REQUIRE(polls < 1000);
      const Offset before = cluster.consumer.position(orders(0));
      std::istringstream polled{cluster.poll(1s)};
      REQUIRE(cluster.consumer.position(orders(0)) > before);
      for (std::string tp, range; polled >> tp >> range;)
        for (std::int64_t at = std::stoll(range); at <= std::stoll(range.substr(range.find("..") + 2)); ++at)
          seen.push_back(at);
    }
    CHECK(seen == all.records);
  }
}

TEST_CASE("poll returns empty-handed as soon as the position has passed a marker (ConsumerRecords.nextOffsets)",
          "[gaps]") {
  using core::test::FakeCluster;
  using core::test::orders;
  ConsumerConfig config;
  config.auto_offset_reset = OffsetReset::earliest;
  config.max_poll_records = 2;
  FakeCluster cluster{config, false};
  Batch marker = kafkasim::test::replicated(2, 0);
  marker.kind = Batch::Kind::control;
  cluster.logs[orders(0)].batches = {kafkasim::test::replicated(0, 0, 2), marker};
  CHECK(cluster.poll(1s) == "orders-0 0..1");
  CHECK(cluster.consumer.position(orders(0)) == Offset{2});
  const Instant before = cluster.now;
  CHECK(cluster.poll(1s).empty());
  CHECK(cluster.now == before);
  CHECK(cluster.consumer.position(orders(0)) == Offset{3});
  CHECK(cluster.poll(1s).empty());
  CHECK(cluster.now == before + 1s);
}

TEST_CASE("a marker has no sequence: it ends no row of them, and may begin an epoch", "[gaps]") {
  core::Log log;
  const auto append = [&](Batch batch) { return log.append_as_leader(batch, LeaderEpoch{0}).error; };
  const auto marker = [](std::int16_t epoch) {
    Batch made = kafkasim::test::idempotent(7, epoch, -1);
    made.kind = Batch::Kind::control;
    return made;
  };
  CHECK(append(kafkasim::test::idempotent(7, 0, 0, 3)) == ErrorCode::NONE);
  CHECK(append(marker(0)) == ErrorCode::NONE);
  CHECK(append(kafkasim::test::idempotent(7, 0, 3)) == ErrorCode::NONE);
  CHECK(append(marker(1)) == ErrorCode::NONE);
  CHECK(append(kafkasim::test::idempotent(7, 0, 4)) == ErrorCode::INVALID_PRODUCER_EPOCH);
  CHECK(append(marker(0)) == ErrorCode::INVALID_PRODUCER_EPOCH);
  CHECK(append(kafkasim::test::idempotent(7, 1, 1)) == ErrorCode::OUT_OF_ORDER_SEQUENCE_NUMBER);
  CHECK(append(kafkasim::test::idempotent(7, 1, 0)) == ErrorCode::NONE);
}

TEST_CASE("a batch keeps its sequences when compaction takes its last records", "[gaps]") {
  core::Log log;
  Batch first = kafkasim::test::idempotent(7, 0, 0, 5);
  first.base_offset = Offset{0};
  first.leader_epoch = LeaderEpoch{0};
  log.append_as_follower(kafkasim::test::compacted(first, {{1, 2}}));
  Batch next = kafkasim::test::idempotent(7, 0, 5);
  CHECK(log.append_as_leader(next, LeaderEpoch{0}).first_offset == Offset{5});
}

}  // namespace kafkasim::gaps_test
