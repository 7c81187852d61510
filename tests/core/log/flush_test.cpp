// Which part of a log counts as flushed.
#include "tests/core/log/batches.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::log_flush_test {

using core::Log;
using test::batch;
using test::replicated;

TEST_CASE("after a truncation inside a batch and a restart, the log and its flushed part end before that batch",
          "[log]") {
  Log log;
  for (const std::int64_t base : {0, 5}) log.append_as_follower(replicated(base, 0, 5));
  log.flush();
  log.truncate_to(Offset{7});
  log.load();
  CHECK(log.log_end() == Offset{5});
  CHECK(log.flushed_end() == Offset{5});
}

TEST_CASE("a log is flushed as soon as it has flush.messages unflushed records (R1.7)", "[log]") {
  TopicConfig config;
  config.flush_messages = 3;
  Log log{config};
  Batch three = batch(3);
  CHECK(log.append_as_leader(three, LeaderEpoch{0}).flushed_to == Offset{3});
}

}  // namespace kafkasim::log_flush_test
