#include "core/log/log_dir.hpp"

#include "tests/core/log/batches.hpp"
#include "tests/support/catch.hpp"

namespace log_dir_test {

using namespace kafkasim;
using core::LogDir;
using kafkasim::test::log_of;

namespace {

constexpr TopicPartition kOrders{TopicId{0}, 0};

TopicConfig small_segments() {
  TopicConfig config;
  config.segment_bytes = 200;
  return config;
}

}  // namespace

TEST_CASE("a process crash keeps the log and the checkpointed high watermark", "[log]") {
  LogDir dir;
  dir.store(kOrders, log_of({{0, 5}}));
  dir.checkpoint_high_watermark(kOrders, Offset{3});
  const auto loaded = dir.take(kOrders, {});
  CHECK(loaded.log.log_end() == Offset{5});
  CHECK(loaded.high_watermark == Offset{3});
  CHECK_FALSE(dir.take_clean_shutdown());
}

TEST_CASE("after a power loss the high watermark is clamped to the log end (R1.34)", "[log]") {
  LogDir dir;
  dir.store(kOrders, log_of({{0, 5}}));
  dir.checkpoint_high_watermark(kOrders, Offset{4});
  dir.lose_after(kOrders, Offset{2});
  const auto loaded = dir.take(kOrders, {});
  CHECK(loaded.log.log_end() == Offset{2});
  CHECK(loaded.high_watermark == Offset{2});
}

TEST_CASE("the clean-shutdown marker is read once (R1.33)", "[log]") {
  LogDir dir;
  dir.store(kOrders, log_of({{0, 5}}));
  dir.write_clean_shutdown(BrokerEpoch{77});
  CHECK(dir.bytes_to_recover(1) == 0);
  CHECK(dir.take_clean_shutdown() == BrokerEpoch{77});
  CHECK_FALSE(dir.take_clean_shutdown());
  CHECK(dir.replicas.at(kOrders).log.flushed_end() == Offset{5});
}

TEST_CASE("an unclean start scans from the checkpointed recovery point on, every time (R1.36, S-5)", "[log]") {
  LogDir dir;
  dir.store(kOrders, log_of({{0, 5}}, small_segments()));  // segments at 0, 2, 4
  CHECK(dir.bytes_to_recover(2) == 500);                   // rolls flushed 0..3, the checkpoint does not know it
  CHECK(dir.bytes_to_recover(2) == 500);
  dir.checkpoint_recovery_point(kOrders, dir.replicas.at(kOrders).log.flushed_end());
  CHECK(dir.bytes_to_recover(2) == 100);
}

TEST_CASE("logs of a directory are scanned by several threads, directories beside each other (R1.36)", "[log]") {
  LogDir dir;
  dir.dirs.resize(2);
  for (std::int32_t p = 0; p < 5; ++p) {
    dir.store({TopicId{0}, p}, log_of({{0, 5}}));  // 500 bytes each
    dir.replicas[{TopicId{0}, p}].dir = p == 4 ? 1 : 0;
  }
  CHECK(dir.bytes_to_recover(1) == 2000);
  CHECK(dir.bytes_to_recover(2) == 1000);
  CHECK(dir.bytes_to_recover(9) == 500);
}

TEST_CASE("a replica that was never here starts empty", "[log]") {
  LogDir dir;
  const auto loaded = dir.take(kOrders, {});
  CHECK(loaded.log.log_end() == Offset{0});
  CHECK(loaded.high_watermark == Offset{0});
}

}  // namespace log_dir_test
