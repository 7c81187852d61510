// How far readers of committed records see, and whose aborted records they pass, after cuts and starts too (R4.20,
// R4.21).
#include <optional>

#include "tests/core/log/batches.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::core::log_transactions_test {
namespace {

using kafkasim::test::idempotent;

void write_in_transaction(Log& log, std::int32_t sequence) {
  Batch next = idempotent(7, 0, sequence);
  next.transactional = true;
  REQUIRE(log.append_as_leader(next, LeaderEpoch{0}).error == ErrorCode::NONE);
}

void end_transaction(Log& log, bool commit) {
  const TransactionMarker told{
      .commit = commit, .coordinator_epoch = CoordinatorEpoch{0}, .producer_id = ProducerId{7}};
  Batch marker = marker_batch(told, ProducerEpoch{0});
  REQUIRE(log.append_as_leader(marker, LeaderEpoch{0}).error == ErrorCode::NONE);
}

/// Offset 0 is aborted by the marker at 1, offset 2 committed by the one at 3. The segment rolls inside the first.
Log of_two_transactions() {
  Log log;
  write_in_transaction(log, 0);
  log.roll();
  end_transaction(log, false);
  write_in_transaction(log, 1);
  end_transaction(log, true);
  log.on_high_watermark(log.log_end());
  return log;
}

}  // namespace

TEST_CASE("a cut opens the transactions whose markers it takes, and no others; a start opens none (R4.20)", "[log]") {
  struct Case {
    const char* what;
    std::int64_t truncate;  // 4: no cut, but a start
    std::optional<Offset> recovery_point;
    std::int64_t stable;
    std::size_t aborted;
  };
  const Case cases[] = {
      {"the first marker is cut off", 1, {}, 0, 0},
      {"the first transaction stays aborted, though the snapshot knows it as open", 2, {}, 2, 1},
      {"the second marker is cut off", 3, {}, 2, 1},
      {"a start after a clean stop", 4, {}, 4, 1},
      {"a start after a crash", 4, Offset{0}, 4, 1},
  };
  for (const Case& row : cases)
    for (const std::int64_t retired : {std::int64_t{0}, row.truncate}) {  // what left the memory counts as before
      INFO(row.what << ", retired below " << retired);
      Log log = of_two_transactions();
      log.retire_below(Offset{retired});
      if (row.truncate < 4)
        log.truncate_to(Offset{row.truncate});
      else
        log.load(row.recovery_point);
      log.on_high_watermark(log.log_end());
      CHECK(log.last_stable_offset(log.log_end()) == Offset{row.stable});
      CHECK(log.aborted(Offset{0}, log.log_end()).size() == row.aborted);
    }
}

}  // namespace kafkasim::core::log_transactions_test
