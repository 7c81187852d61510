// Reading and replicating compacted logs, in which batches lack some or all of their records or are missing entirely.
#include <algorithm>
#include <random>
#include <set>
#include <sstream>

#include "tests/core/client/consumer/fake_cluster.hpp"
#include "tests/core/log/batches.hpp"
#include "tests/core/replication/replicas.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::compacted_log_test {
namespace {

using Offsets = std::vector<std::int64_t>;

struct Compacted {
  Batches batches;
  Offsets records;  // offsets of the records that an application can read
  std::int64_t end = 0;
};

struct Random {
  std::mt19937_64 engine;
  std::int32_t below(std::int32_t bound) {
    return static_cast<std::int32_t>(engine() % static_cast<std::uint64_t>(bound));
  }
};

// A random compacted log. The record at offset n has the timestamp n seconds.
Compacted compacted_log(Random& random) {
  Compacted result;
  for (std::int32_t i = 0, epoch = 0; i < 40; ++i) {
    epoch += random.below(8) == 0 ? 1 : 0;
    const bool marker = random.below(6) == 0;
    Batch batch = kafkasim::test::replicated(result.end, epoch, marker ? 1 : 1 + random.below(8));
    batch.kind = marker ? Batch::Kind::control : Batch::Kind::data;
    batch.spacing = 1s;
    batch.max_timestamp = kStart + 1s * batch.last_offset().value();
    result.end = batch.next_offset().value();
    if (random.below(5) == 0) continue;  // The whole batch was removed.
    OffsetRuns kept;
    const bool untouched = random.below(3) == 0;
    for (std::int32_t delta = 0; delta <= batch.last_offset_delta; ++delta) {
      if (!untouched && random.below(2) == 0) continue;
      if (!kept.empty() && kept.back().end() == delta)
        ++kept.back().count;
      else
        kept.push_back({delta, 1});
      if (!marker) result.records.push_back(batch.base_offset.value() + delta);
    }
    result.batches.push_back(kafkasim::test::compacted(batch, kept));
  }
  result.end = result.batches.back().next_offset().value();
  return result;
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

TEST_CASE("a compacted log can be read to its end and searched by timestamp", "[gaps]") {
  for (std::uint64_t seed = 1; seed <= 100; ++seed) {
    CAPTURE(seed);
    Random random{std::mt19937_64{seed}};
    const Compacted source = compacted_log(random);
    const core::Log log = log_with(source.batches);
    REQUIRE(log.log_end() == Offset{source.end});
    Offsets seen;
    for (Offset at{0}; at < log.log_end();) {
      const core::ReadResult data = log.read(at, log.log_end(), 100 * random.below(4), true);
      REQUIRE_FALSE(data.records.empty());
      for (const Batch& batch : data.records) add_records(batch, seen);
      REQUIRE(data.records.back().next_offset() > at);
      at = data.records.back().next_offset();
    }
    CHECK(seen == source.records);
    Offsets with_markers;
    for (Batch batch : source.batches) {
      batch.kind = Batch::Kind::data;
      add_records(batch, with_markers);
    }
    for (std::int64_t second = 0; second < source.end; ++second) {
      const auto next = std::ranges::lower_bound(with_markers, second);
      CHECK(log.offset_for_time(kStart + 1s * second) == (next == with_markers.end() ? Offset{} : Offset{*next}));
    }
  }
}

TEST_CASE("a follower replicates a compacted log, also after truncations", "[gaps]") {
  using namespace test;
  for (std::uint64_t seed = 1; seed <= 100; ++seed) {
    CAPTURE(seed);
    Random random{std::mt19937_64{seed}};
    const Compacted source = compacted_log(random);
    Bench leader{log_with(source.batches), Offset{0}};
    leader.elect(b1, 100, {b1});
    core::Partition follower{kOrders, b2, core::Log{}, Offset{0}};
    follower.apply(leader.registration, leader.settings, leader.view());
    for (int truncations = 0; truncations < 4; ++truncations) {
      while (follower.log().log_end() < leader.partition.log().log_end()) {
        const FetchRequest::Partition request = follower.next_fetch(100 + 100 * random.below(4));
        const core::FollowerFetch response =
            leader.partition.fetch_by_follower(request, b2, broker_epoch(b2), 1 << 20, true, leader.view());
        const core::FollowerStep step = follower.on_fetch_response(response.answer, request);
        REQUIRE(step.outcome == core::FollowerStep::Outcome::appended);
        REQUIRE(step.log_end > step.log_end_before);
      }
      CHECK(follower.log().batches() == leader.partition.log().batches());
      CHECK(follower.log().epochs() == log_with(source.batches).epochs());
      CHECK(follower.high_watermark() == leader.partition.high_watermark());
      const auto batch = static_cast<std::size_t>(random.below(static_cast<std::int32_t>(source.batches.size())));
      follower.log().truncate_to(source.batches[batch].base_offset);
      CHECK(follower.log().batches().size() == batch);
    }
  }
}

TEST_CASE("a consumer reads each record of a compacted log once and advances with every poll", "[gaps]") {
  using core::test::FakeCluster;
  using core::test::orders;
  for (std::uint64_t seed = 1; seed <= 100; ++seed) {
    CAPTURE(seed);
    Random random{std::mt19937_64{seed}};
    const Compacted source = compacted_log(random);
    ConsumerConfig config;
    config.auto_offset_reset = OffsetReset::earliest;
    config.max_poll_records = 1 + random.below(7);
    FakeCluster cluster{config, false};
    cluster.logs[orders(0)].batches.assign_range(source.batches);
    Offsets seen;
    for (int polls = 0; cluster.consumer.position(orders(0)) != Offset{source.end}; ++polls) {
      REQUIRE(polls < 1000);
      const Offset before = cluster.consumer.position(orders(0));
      std::istringstream polled{cluster.poll(1s)};
      REQUIRE(cluster.consumer.position(orders(0)) > before);
      for (std::string tp, range; polled >> tp >> range;)
        for (std::int64_t at = std::stoll(range); at <= std::stoll(range.substr(range.find("..") + 2)); ++at)
          seen.push_back(at);
    }
    CHECK(seen == source.records);
  }
}

TEST_CASE("poll returns no records as soon as the position has passed a marker (ConsumerRecords.nextOffsets)",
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

TEST_CASE("a marker does not interrupt the sequence numbers and can start a producer epoch", "[gaps]") {
  core::Log log;
  const auto append = [&](Batch batch) { return log.append_as_leader(batch, LeaderEpoch{0}).error; };
  const auto marker = [](std::int16_t epoch) {
    Batch result = kafkasim::test::idempotent(7, epoch, -1);
    result.kind = Batch::Kind::control;
    return result;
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

TEST_CASE("a batch keeps its last sequence number when compaction removes its last records", "[gaps]") {
  core::Log log;
  Batch first = kafkasim::test::idempotent(7, 0, 0, 5);
  first.base_offset = Offset{0};
  first.leader_epoch = LeaderEpoch{0};
  log.append_as_follower(kafkasim::test::compacted(first, {{1, 2}}));
  Batch next = kafkasim::test::idempotent(7, 0, 5);
  CHECK(log.append_as_leader(next, LeaderEpoch{0}).first_offset == Offset{5});
}

}  // namespace kafkasim::compacted_log_test
