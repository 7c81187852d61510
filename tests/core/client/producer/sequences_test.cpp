// How an epoch bump affects an idempotent producer's sequence numbers (P-40, P-41).
#include "core/client/producer/sequences.hpp"
#include "tests/core/client/producer/bench.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::core::bench::sequences_test {
namespace {

/// A batch with one record and no sequence number.
ProducerBatch one_record(std::int32_t partition) {
  ProducerBatch batch;
  batch.partition = {TopicId{0}, partition};
  batch.record_count = 1;
  return batch;
}

// A batch with one record and the next sequence number of its partition.
ProducerBatch sent(Sequences& sequences, std::int32_t partition) {
  ProducerBatch batch = one_record(partition);
  sequences.stamp(batch);
  return batch;
}

}  // namespace

TEST_CASE("an epoch bump ends the wait for unresolved sequence numbers (P-40, P-41)", "[producer]") {
  Sequences sequences;
  sequences.set_identity(ProducerId{7}, ProducerEpoch{0});
  const ProducerBatch lost = sent(sequences, 0);
  ProducerBatch behind = sent(sequences, 0);
  sequences.unresolved(lost);
  sequences.failed(lost, ErrorCode::REQUEST_TIMED_OUT, false);
  CHECK_FALSE(sequences.may_drain(one_record(0)));
  ProduceResponse::Partition refusal;
  refusal.error = ErrorCode::OUT_OF_ORDER_SEQUENCE_NUMBER;
  REQUIRE(sequences.can_retry(behind, refusal));
  sequences.bump();
  for (const TopicPartition tp : sequences.take_renumbering()) sequences.renumber(tp, {&behind});
  CHECK(behind.base_sequence == 0);
  CHECK(sequences.may_drain(one_record(0)));
}

TEST_CASE("after an epoch bump a partition waits for its batches of the old epoch (P-40)", "[producer]") {
  Sequences sequences;
  sequences.set_identity(ProducerId{7}, ProducerEpoch{0});
  const ProducerBatch old = sent(sequences, 0);
  sequences.failed(sent(sequences, 1), ErrorCode::OUT_OF_ORDER_SEQUENCE_NUMBER, true);
  CHECK(sequences.may_drain(one_record(0)));
  sequences.bump();
  CHECK_FALSE(sequences.may_drain(one_record(0)));
  CHECK(sequences.may_drain(one_record(1)));
  sequences.acked(old, Offset{0});
  CHECK(sequences.may_drain(one_record(0)));
}

}  // namespace kafkasim::core::bench::sequences_test
