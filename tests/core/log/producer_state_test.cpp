#include "core/log/producer_state.hpp"

#include "tests/core/log/batches.hpp"
#include "tests/support/catch.hpp"

namespace producer_state_test {

using namespace kafkasim;
using core::ProducerState;
using kafkasim::test::idempotent;

namespace {

// Producer 7, epoch 1: batches of two records with sequences 0-1, 2-3, ..., `count` of them.
ProducerState after(int count) {
  ProducerState state;
  for (int i = 0; i < count; ++i) {
    Batch batch = idempotent(7, 1, 2 * i, 2);
    batch.base_offset = Offset{100 + 2 * i};
    state.update(batch);
  }
  return state;
}

}  // namespace

TEST_CASE("producer checks of a leader (R4.2, R4.3)", "[log]") {
  struct Case {
    const char* what;
    int stored;
    std::int64_t id;
    std::int16_t epoch;
    std::int32_t sequence, records;
    ErrorCode error;
    int duplicate_at;  // -1: none
  };
  constexpr ErrorCode none = ErrorCode::NONE;
  constexpr ErrorCode gap = ErrorCode::OUT_OF_ORDER_SEQUENCE_NUMBER;
  const Case cases[] = {
      {"no state: any sequence", 0, 7, 0, 42, 1, none, -1},
      {"another producer", 3, 8, 0, 9, 1, none, -1},
      {"next in sequence", 3, 7, 1, 6, 2, none, -1},
      {"a gap", 3, 7, 1, 7, 1, gap, -1},
      {"the last batch again", 3, 7, 1, 4, 2, none, 104},
      {"an older batch again", 3, 7, 1, 0, 2, none, 100},
      {"overlaps, but is not the same batch", 3, 7, 1, 4, 1, gap, -1},
      {"the fifth last is still known", 6, 7, 1, 2, 2, none, 102},
      {"the sixth last is not", 6, 7, 1, 0, 2, gap, -1},
      {"an older epoch", 3, 7, 0, 6, 2, ErrorCode::INVALID_PRODUCER_EPOCH, -1},
      {"an older epoch, sequences of a known batch", 3, 7, 0, 4, 2, ErrorCode::INVALID_PRODUCER_EPOCH, -1},
      {"a newer epoch begins at 0", 3, 7, 2, 0, 1, none, -1},
      {"a newer epoch elsewhere", 3, 7, 2, 6, 2, gap, -1},
  };
  for (const Case& row : cases) {
    INFO(row.what);
    const auto check = after(row.stored).check(idempotent(row.id, row.epoch, row.sequence, row.records));
    CHECK(check.error == row.error);
    CHECK((check.duplicate ? check.duplicate->first_offset : Offset{}) == Offset{row.duplicate_at});
  }
}

TEST_CASE("an unknown transactional producer starts at 0 only with KAFKA-18202 (R4.2)", "[log]") {
  struct Case {
    bool bumps_epoch, wants_sequence_zero;
    ErrorCode error;
  };
  const Case cases[] = {
      {true, true, ErrorCode::OUT_OF_ORDER_SEQUENCE_NUMBER},
      {true, false, ErrorCode::NONE},
      {false, true, ErrorCode::NONE},
  };
  for (const Case& one : cases) {
    ProducerState state;
    Batch batch = idempotent(7, 0, 42);
    batch.transactional = true;
    const core::AppendTerms terms{.guard = state.begin_verification(batch, one.bumps_epoch, Instant{}),
                                  .wants_sequence_zero = one.wants_sequence_zero};
    CHECK(state.check(batch, terms).error == one.error);
  }
}

TEST_CASE("sequences wrap to 0 (R1.3)", "[log]") {
  ProducerState state;
  Batch last = idempotent(7, 0, 2147483646, 2);  // 2^31-2 and 2^31-1
  last.base_offset = Offset{0};
  state.update(last);
  CHECK(state.check(idempotent(7, 0, 0)).error == ErrorCode::NONE);
  CHECK(state.check(idempotent(7, 0, 1)).error == ErrorCode::OUT_OF_ORDER_SEQUENCE_NUMBER);
}

TEST_CASE("a new epoch forgets the batches of the old one", "[log]") {
  ProducerState state = after(3);
  Batch first = idempotent(7, 2, 0);
  first.base_offset = Offset{200};
  state.update(first);
  CHECK(state.entries().at(ProducerId{7}).batches.size() == 1);
  CHECK(state.check(idempotent(7, 2, 4, 2)).error == ErrorCode::OUT_OF_ORDER_SEQUENCE_NUMBER);
}

TEST_CASE("a producer is forgotten a day after its last batch (R4.6)", "[log]") {
  ProducerState state = after(3);
  state.expire(Instant{} + 24h - 1ms, 24h);
  CHECK(state.entries().size() == 1);
  state.expire(Instant{} + 24h, 24h);
  CHECK(state.entries().empty());
}

// Producer 7 wrote offsets 0 and 1, producer 8 offsets 2 and 3, each in batches of one; a segment holds two. So answers
// UnifiedLog of 4.3.0.
TEST_CASE("which producers a log remembers after a start, and after a cut (R4.6, R4.7)", "[log]") {
  TopicConfig config;
  config.segment_bytes = 200;
  const auto log_from = [&config](std::int64_t log_start) {
    core::Log log{config};
    for (std::int32_t i = 0; i < 4; ++i) {
      Batch next = idempotent(i < 2 ? 7 : 8, 0, i % 2);
      log.append_as_leader(next, LeaderEpoch{0});
    }
    log.increment_log_start(Offset{log_start});
    return log;
  };
  const auto known = [](const core::Log& log) {
    std::string text;
    for (const auto& [id, entry] : log.producers().entries())
      text += std::to_string(id.value()) + "x" + std::to_string(entry.batches.size()) + " ";
    return text;
  };
  struct Case {
    const char* what;
    std::int64_t log_start;
    std::optional<Offset> recovery_point;  // none: a clean stop
    std::int64_t truncate;                 // 4: no cut
    const char* left;
  };
  const Case cases[] = {
      {"clean: the newest batch of each", 2, {}, 4, "7x1 8x1 "},
      {"clean, and the log is empty", 4, {}, 4, ""},
      {"unclean", 0, Offset{0}, 4, "7x1 8x1 "},
      {"unclean, and the log is empty", 4, Offset{0}, 4, ""},
      {"unclean: a producer whose segment lies below the log start is gone", 3, Offset{0}, 4, "8x1 "},
      {"unclean: one that shares a segment with the log start is not", 1, Offset{0}, 4, "7x1 8x1 "},
      {"unclean: the snapshot at the roll tells of earlier segments", 1, Offset{2}, 4, "7x1 8x1 "},
      {"cut: what lies below the log start does not come back", 2, {}, 3, "8x1 "},
      {"cut behind the roll: its snapshot helps", 0, {}, 3, "7x1 8x1 "},
      {"cut to the roll", 0, {}, 2, "7x1 "},
      {"cut in the first segment", 0, {}, 1, "7x1 "},
  };
  for (const Case& row : cases) {
    INFO(row.what);
    core::Log log = log_from(row.log_start);
    if (row.truncate < 4)
      log.truncate_to(Offset{row.truncate});
    else
      log.load(row.recovery_point);
    CHECK(known(log) == row.left);
  }
}

TEST_CASE("after a start a log knows only the newest batch of a producer again (R4.6)", "[log]") {
  const auto retry = [](std::optional<Offset> recovery_point, std::int32_t sequence) {
    core::Log log;
    for (std::int32_t i = 0; i < 3; ++i) {
      Batch next = idempotent(7, 0, i);
      log.append_as_leader(next, LeaderEpoch{0});
    }
    log.load(recovery_point);
    Batch again = idempotent(7, 0, sequence);
    const core::AppendResult result = log.append_as_leader(again, LeaderEpoch{0});
    return result.duplicate ? std::string{"duplicate"} : std::string{name(result.error)};
  };
  for (const std::optional<Offset> recovery_point : {std::optional<Offset>{}, std::optional{Offset{0}}}) {
    CHECK(retry(recovery_point, 2) == "duplicate");
    CHECK(retry(recovery_point, 1) == "OUT_OF_ORDER_SEQUENCE_NUMBER");
    CHECK(retry(recovery_point, 3) == "NONE");
  }
}

}  // namespace producer_state_test
