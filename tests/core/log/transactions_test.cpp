// The last stable offset and the index of aborted transactions after truncations and restarts (R4.20, R4.21).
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
  const TransactionMarker contents{
      .commit = commit, .coordinator_epoch = CoordinatorEpoch{0}, .producer_id = ProducerId{7}};
  Batch marker = marker_batch(contents, ProducerEpoch{0});
  REQUIRE(log.append_as_leader(marker, LeaderEpoch{0}).error == ErrorCode::NONE);
}

/// The marker at offset 1 aborts offset 0, and the marker at offset 3 commits offset 2. The segment rolls inside the
/// first transaction.
Log two_transaction_log() {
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

TEST_CASE("only a truncation that removes its marker reopens a transaction (R4.20)", "[log]") {
  struct Case {
    const char* description;
    std::int64_t truncation_offset;  // 4 means a restart instead of a truncation.
    std::optional<Offset> recovery_point;
    std::int64_t stable;
    std::size_t aborted;
  };
  const Case cases[] = {
      {"the first marker is truncated", 1, {}, 0, 0},
      {"the first transaction stays aborted, although it is open in the snapshot", 2, {}, 2, 1},
      {"the second marker is truncated", 3, {}, 2, 1},
      {"a restart after a clean shutdown", 4, {}, 4, 1},
      {"a restart after a crash", 4, Offset{0}, 4, 1},
  };
  for (const Case& row : cases)
    for (const std::int64_t retired : {std::int64_t{0}, row.truncation_offset}) {  // Retired batches must still count.
      INFO(row.description << ", retired below " << retired);
      Log log = two_transaction_log();
      log.retire_below(Offset{retired});
      if (row.truncation_offset < 4)
        log.truncate_to(Offset{row.truncation_offset});
      else
        log.load(row.recovery_point);
      log.on_high_watermark(log.log_end());
      CHECK(log.last_stable_offset(log.log_end()) == Offset{row.stable});
      CHECK(log.aborted(Offset{0}, log.log_end()).size() == row.aborted);
    }
}

}  // namespace kafkasim::core::log_transactions_test
