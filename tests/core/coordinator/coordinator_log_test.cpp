// A coordinator's log: the deadlines of partition loads and of pending writes (R5.2-R5.4).
#include "core/coordinator/coordinator_log.hpp"

#include <cstdint>
#include <utility>
#include <vector>

#include "tests/support/catch.hpp"

namespace kafkasim::core::coordinator_log_test {
namespace {

using Tokens = std::vector<std::uint64_t>;
using Loads = std::vector<std::pair<std::int32_t, LeaderEpoch>>;

constexpr Instant at(std::int64_t seconds) { return kStart + std::chrono::seconds{seconds}; }

}  // namespace

TEST_CASE("partition loads complete in the order of their end times", "[coordinator]") {
  CoordinatorLog log{TopicId{1}};
  log.begin_load(0, LeaderEpoch{5}, at(3));
  log.begin_load(1, LeaderEpoch{6}, at(1));
  log.begin_load(2, LeaderEpoch{7}, at(2));
  CHECK(log.next_load() == at(1));
  CHECK(log.take_loaded(at(1)) == Loads{{1, LeaderEpoch{6}}});
  CHECK(log.next_load() == at(2));
  log.resign(2);
  CHECK(log.next_load() == at(3));
  CHECK(log.take_loaded(at(3)) == Loads{{0, LeaderEpoch{5}}});
  CHECK(log.next_load() == kNever);
}

TEST_CASE("a pending write is reported once, either as committed or as expired", "[coordinator]") {
  CoordinatorLog log{TopicId{1}};
  log.wait(0, {Offset{1}, 10, at(9)});
  log.wait(0, {Offset{2}, 11, at(6)});
  log.wait(0, {Offset{3}, 12, at(9)});
  log.wait(1, {Offset{1}, 13, at(8)});
  CHECK(log.next_deadline() == at(6));
  CHECK(log.take_expired(at(6)) == Tokens{11});
  CHECK(log.next_deadline() == at(8));
  CHECK(log.take_committed(0, Offset{2}) == Tokens{10});
  CHECK(log.take_committed(0, Offset{3}) == Tokens{12});
  CHECK(log.take_expired(at(9)) == Tokens{13});
  CHECK(log.next_deadline() == kNever);
}

}  // namespace kafkasim::core::coordinator_log_test
