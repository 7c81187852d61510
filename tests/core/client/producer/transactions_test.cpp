// The producer's transaction manager: which request it sends next, and how it handles the responses (P-60..P-66).
#include "core/client/producer/transaction_manager.hpp"

#include <cstdint>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "tests/support/catch.hpp"

namespace kafkasim::core::transactions_test {
namespace {

using Operation = TransactionManager::Operation;
constexpr TopicPartition kOrders{TopicId{0}, 0}, kStock{TopicId{0}, 1};

/// A transactional producer, initially with id 7 and epoch 0. The test supplies the responses. Time does not advance.
class TransactionBench {
 public:
  /// Runs initTransactions() to completion.
  explicit TransactionBench(std::int32_t transaction_version) : producer{TransactionalId{0}, 60s, 100ms} {
    producer.set_transaction_version(transaction_version);
    REQUIRE(call(Operation::init) == "NONE");
    REQUIRE(next() == "FindCoordinator");
    producer.on_response(FindCoordinatorResponse{ErrorCode::NONE, BrokerId{2}}, kStart);
    REQUIRE(next() == "InitProducerId->2");
    answer_init(0);
    REQUIRE(result() == "NONE");
  }

  /// Starts an operation. Returns the error that it throws immediately, or "NONE".
  std::string call(Operation operation) { return std::string{name(producer.start(operation))}; }
  /// The result of the current operation, or "" while it is in progress.
  std::string result() {
    const auto ended = producer.take_result();
    return ended ? std::string{name(*ended)} : "";
  }
  /// The next request, such as "EndTxn->2" or "EndTxn->2 in 100 ms", or "" if there is none. `incomplete` says that
  /// batches are still unacknowledged.
  std::string next(bool incomplete = false) {
    const auto pending = producer.next(incomplete, kStart);
    if (!pending) return "";
    std::string text{api_name(pending->request)};
    if (pending->node.known()) text += "->" + std::to_string(pending->node.value());
    const std::int64_t wait = (pending->not_before - kStart) / 1ms;
    return wait == 0 ? text : fmt::format("{} in {} ms", text, wait);
  }
  void answer_init(std::int16_t epoch) {
    producer.on_response(InitProducerIdResponse{ErrorCode::NONE, ProducerId{7}, ProducerEpoch{epoch}}, kStart);
    CHECK(producer.take_reset());
  }
  void answer_partitions(const std::vector<TopicPartition>& partitions, ErrorCode error = ErrorCode::NONE) {
    AddPartitionsToTxnResponse::Transaction answer{producer.id(), {}};
    for (const TopicPartition tp : partitions) answer.partitions.push_back({tp, error});
    producer.on_response(AddPartitionsToTxnResponse{{std::move(answer)}}, kStart);
  }
  /// Begins a transaction and adds orders-0 to it, as before transaction.version 2.
  void begin_with_orders() {
    REQUIRE(producer.begin() == ErrorCode::NONE);
    REQUIRE(producer.add(kOrders) == ErrorCode::NONE);
    REQUIRE(next() == "AddPartitionsToTxn->2");
    answer_partitions({kOrders});
  }

  TransactionManager producer;
};

}  // namespace

TEST_CASE("each transaction adds a partition before its first batch, and EndTxn waits for all batches (P-61, P-62)") {
  TransactionBench bench{0};
  for (int i = 0; i < 2; ++i) {
    CAPTURE(i);
    REQUIRE(bench.producer.begin() == ErrorCode::NONE);
    CHECK(bench.producer.add(kOrders) == ErrorCode::NONE);
    CHECK_FALSE(bench.producer.may_send_to(kOrders));
    CHECK(bench.next() == "AddPartitionsToTxn->2");
    bench.answer_partitions({kOrders});
    CHECK(bench.producer.may_send_to(kOrders));
    CHECK(bench.call(Operation::commit) == "NONE");
    CHECK(bench.next(true).empty());
    CHECK(bench.next() == "EndTxn->2");
    CHECK(bench.result().empty());
    bench.producer.on_response(EndTxnResponse{}, kStart);
    CHECK(bench.result() == "NONE");
  }
}

TEST_CASE("a failed commit removes its queued EndTxn, so that only the abort is sent (P-62)") {
  TransactionBench bench{0};
  bench.begin_with_orders();
  REQUIRE(bench.producer.add(kStock) == ErrorCode::NONE);  // The coordinator has not added it yet.
  REQUIRE(bench.call(Operation::commit) == "NONE");
  bench.producer.on_batch_failed(ErrorCode::MESSAGE_TOO_LARGE);
  CHECK(bench.next(true).empty());  // AddPartitionsToTxn is dropped, and EndTxn waits for a batch.
  CHECK(bench.result().empty());
  CHECK(bench.next().empty());
  CHECK(bench.result() == "MESSAGE_TOO_LARGE");
  REQUIRE(bench.call(Operation::abort) == "NONE");
  const auto end = bench.producer.next(false, kStart);
  REQUIRE(end);
  CHECK_FALSE(get<EndTxnRequest>(end->request).committed);
}

TEST_CASE("a transaction in which nothing was sent ends without a request (P-61)") {
  TransactionBench bench{0};
  bench.begin_with_orders();
  bench.call(Operation::commit);
  bench.next();
  bench.producer.on_response(EndTxnResponse{}, kStart);
  REQUIRE(bench.result() == "NONE");
  bench.producer.begin();
  bench.producer.add(kOrders);  // The coordinator has not added it yet.
  CHECK(bench.call(Operation::abort) == "NONE");
  CHECK(bench.next().empty());
  CHECK(bench.result() == "NONE");
}

TEST_CASE("after a disconnect or NOT_COORDINATOR the producer finds the coordinator and retries with backoff (P-62)") {
  TransactionBench bench{0};
  bench.producer.begin();
  bench.producer.add(kOrders);
  REQUIRE(bench.next() == "AddPartitionsToTxn->2");
  SECTION("lost") { bench.producer.on_lost(kStart); }
  SECTION("moved") { bench.answer_partitions({kOrders}, ErrorCode::NOT_COORDINATOR); }
  CHECK(bench.next() == "FindCoordinator");
  bench.producer.on_response(FindCoordinatorResponse{ErrorCode::NONE, BrokerId{3}}, kStart);
  CHECK(bench.next() == "AddPartitionsToTxn->3 in 100 ms");
}

TEST_CASE(
    "CONCURRENT_TRANSACTIONS is retried after 20 ms for the first partitions and after 100 ms for later ones (P-63)") {
  TransactionBench bench{0};
  bench.producer.begin();
  for (const auto& [partition, expected_retry] :
       {std::pair{kOrders, "AddPartitionsToTxn->2 in 20 ms"}, std::pair{kStock, "AddPartitionsToTxn->2 in 100 ms"}}) {
    bench.producer.add(partition);
    REQUIRE(bench.next() == "AddPartitionsToTxn->2");
    bench.answer_partitions({partition}, ErrorCode::CONCURRENT_TRANSACTIONS);
    CHECK(bench.next() == expected_retry);
    bench.answer_partitions({partition});
  }
}

TEST_CASE("with transaction.version 2 the EndTxn response carries the next producer epoch (P-64, KIP-890)") {
  TransactionBench bench{2};
  bench.producer.begin();
  bench.producer.add(kOrders);
  CHECK(bench.next().empty());  // The partition leader adds the partition to the transaction.
  CHECK(bench.producer.may_send_to(kOrders));
  bench.call(Operation::commit);
  CHECK(bench.next() == "EndTxn->2");
  bench.producer.on_response(EndTxnResponse{ErrorCode::NONE, ProducerId{7}, ProducerEpoch{1}}, kStart);
  CHECK(bench.producer.take_reset());
  CHECK(bench.producer.identity() == TransactionManager::Identity{ProducerId{7}, ProducerEpoch{1}});
  CHECK(bench.result() == "NONE");
}

TEST_CASE("a failed batch requires an abort, which bumps the epoch once before it returns (P-60, KIP-360)") {
  TransactionBench bench{0};
  bench.begin_with_orders();
  bench.producer.on_batch_failed(ErrorCode::REQUEST_TIMED_OUT);
  CHECK(bench.call(Operation::commit) == "KAFKA_EXCEPTION");
  CHECK(bench.call(Operation::abort) == "NONE");
  CHECK(bench.next() == "EndTxn->2");
  bench.producer.on_response(EndTxnResponse{}, kStart);
  CHECK(bench.result().empty());
  CHECK(bench.next() == "InitProducerId->2");
  bench.answer_init(1);
  CHECK(bench.result() == "NONE");
  bench.begin_with_orders();
  bench.call(Operation::abort);
  CHECK(bench.next() == "EndTxn->2");
  bench.producer.on_response(EndTxnResponse{}, kStart);
  CHECK(bench.result() == "NONE");
}

TEST_CASE("an abort succeeds regardless of the response to a timed-out offset commit (P-60)") {
  const ErrorCode answer = GENERATE(ErrorCode::NONE, ErrorCode::ILLEGAL_GENERATION, ErrorCode::FENCED_INSTANCE_ID);
  CAPTURE(name(answer));
  TransactionBench bench{2};
  bench.producer.begin();
  REQUIRE(bench.producer.send_offsets({{kOrders, Offset{5}, {}}}, {GroupId{0}, {}, {}, {}}) == ErrorCode::NONE);
  REQUIRE(bench.next() == "FindCoordinator");
  bench.producer.on_response(FindCoordinatorResponse{ErrorCode::NONE, BrokerId{3}}, kStart);
  REQUIRE(bench.next() == "TxnOffsetCommit->3");
  bench.producer.stop_waiting();  // max.block.ms has elapsed.
  CHECK(bench.call(Operation::abort) == "NONE");
  bench.producer.on_response(TxnOffsetCommitResponse{answer}, kStart);
  CHECK(bench.result().empty());
  CHECK(bench.next() == "EndTxn->2");
  bench.producer.on_response(EndTxnResponse{ErrorCode::NONE, ProducerId{7}, ProducerEpoch{1}}, kStart);
  CHECK(bench.result() == "NONE");
  CHECK(bench.producer.begin() == ErrorCode::NONE);
}

TEST_CASE("a failed AddPartitionsToTxn fails a commit but not an abort (P-60)") {
  for (const auto& [operation, expected_result, state] :
       {std::tuple{Operation::abort, "NONE", "READY"},
        std::tuple{Operation::commit, "KAFKA_EXCEPTION", "ABORTABLE_ERROR"}}) {
    TransactionBench bench{0};
    bench.producer.begin();
    bench.producer.add(kOrders);
    REQUIRE(bench.next() == "AddPartitionsToTxn->2");
    REQUIRE(bench.call(operation) == "NONE");
    bench.answer_partitions({kOrders}, ErrorCode::OPERATION_NOT_ATTEMPTED);
    CHECK(bench.next().empty());
    CHECK(bench.result() == expected_result);
    CHECK(name(bench.producer.state()) == state);
  }
}

TEST_CASE("initTransactions() cannot be repeated if it failed after its timeout (P-60)") {
  TransactionManager producer{TransactionalId{0}, 60s, 100ms};
  REQUIRE(producer.start(Operation::init) == ErrorCode::NONE);
  REQUIRE(producer.next(false, kStart));
  producer.on_response(FindCoordinatorResponse{ErrorCode::NONE, BrokerId{2}}, kStart);
  REQUIRE(producer.next(false, kStart));
  producer.stop_waiting();
  producer.on_response(InitProducerIdResponse{ErrorCode::INVALID_TRANSACTION_TIMEOUT, {}, {}}, kStart);
  CHECK(name(producer.start(Operation::init)) == "KAFKA_EXCEPTION");
}

TEST_CASE("a fenced producer can only be closed (P-66)") {
  TransactionBench bench{0};
  bench.begin_with_orders();
  bench.call(Operation::commit);
  bench.next();
  bench.producer.on_response(EndTxnResponse{ErrorCode::PRODUCER_FENCED, {}, {}}, kStart);
  CHECK(bench.result() == "PRODUCER_FENCED");
  CHECK(name(bench.producer.begin()) == "PRODUCER_FENCED");
  CHECK(bench.call(Operation::abort) == "PRODUCER_FENCED");
  CHECK_FALSE(bench.producer.may_send_to(kOrders));
}

}  // namespace kafkasim::core::transactions_test
