// A producer's transactions as a conversation: what it asks next, and what the answers do to it (P-60..P-66).
#include "core/client/producer/transaction_manager.hpp"

#include <cstdint>
#include <string>
#include <tuple>
#include <utility>
#include <variant>
#include <vector>

#include "tests/support/catch.hpp"

namespace kafkasim::core::transactions_test {
namespace {

using Operation = TransactionManager::Operation;
constexpr TopicPartition kOrders{TopicId{0}, 0}, kStock{TopicId{0}, 1};

/// The producer, whose identity is 7/0 at first, and whoever answers it; all at one instant.
class Talk {
 public:
  /// initTransactions() has returned.
  explicit Talk(std::int32_t transaction_version) : producer{TransactionalId{0}, 60s, 100ms} {
    producer.set_transaction_version(transaction_version);
    REQUIRE(call(Operation::init) == "NONE");
    REQUIRE(next() == "FindCoordinator");
    producer.on_response(FindCoordinatorResponse{ErrorCode::NONE, BrokerId{2}}, kStart);
    REQUIRE(next() == "InitProducerId->2");
    identify(0);
    REQUIRE(result() == "NONE");
  }

  /// What it throws at once; "NONE": it begins.
  std::string call(Operation operation) { return std::string{name(producer.start(operation))}; }
  /// "": the call is not over.
  std::string result() {
    const auto ended = producer.take_result();
    return ended ? std::string{name(*ended)} : "";
  }
  /// The next request: "EndTxn->2", "EndTxn->2 in 100 ms"; "": none. `incomplete`: batches have no answer yet.
  std::string next(bool incomplete = false) {
    const auto asked = producer.next(incomplete, kStart);
    if (!asked) return "";
    std::string text{api_name(asked->request)};
    if (asked->node.known()) text += "->" + std::to_string(asked->node.value());
    const std::int64_t wait = (asked->not_before - kStart) / 1ms;
    return wait == 0 ? text : text + " in " + std::to_string(wait) + " ms";
  }
  void identify(std::int16_t epoch) {
    producer.on_response(InitProducerIdResponse{ErrorCode::NONE, ProducerId{7}, ProducerEpoch{epoch}}, kStart);
    CHECK(producer.take_reset());
  }
  void answer_partitions(const std::vector<TopicPartition>& partitions, ErrorCode error = ErrorCode::NONE) {
    AddPartitionsToTxnResponse::Transaction answer{producer.id(), {}};
    for (const TopicPartition tp : partitions) answer.partitions.push_back({tp, error});
    producer.on_response(AddPartitionsToTxnResponse{{std::move(answer)}}, kStart);
  }
  /// A transaction with orders-0 is open (before transaction.version 2).
  void begin_with_orders() {
    REQUIRE(producer.begin() == ErrorCode::NONE);
    REQUIRE(producer.add(kOrders) == ErrorCode::NONE);
    REQUIRE(next() == "AddPartitionsToTxn->2");
    answer_partitions({kOrders});
  }

  TransactionManager producer;
};

}  // namespace

TEST_CASE("a partition joins before its first batch, each time; the end waits for all batches (P-61, P-62)") {
  Talk talk{0};
  for (int i = 0; i < 2; ++i) {
    CAPTURE(i);
    REQUIRE(talk.producer.begin() == ErrorCode::NONE);
    CHECK(talk.producer.add(kOrders) == ErrorCode::NONE);
    CHECK_FALSE(talk.producer.may_send_to(kOrders));
    CHECK(talk.next() == "AddPartitionsToTxn->2");
    talk.answer_partitions({kOrders});
    CHECK(talk.producer.may_send_to(kOrders));
    CHECK(talk.call(Operation::commit) == "NONE");
    CHECK(talk.next(true).empty());
    CHECK(talk.next() == "EndTxn->2");
    CHECK(talk.result().empty());
    talk.producer.on_response(EndTxnResponse{}, kStart);
    CHECK(talk.result() == "NONE");
  }
}

TEST_CASE("a commit that fails takes its own end back, whatever stood before it; the abort goes out alone (P-62)") {
  Talk talk{0};
  talk.begin_with_orders();
  REQUIRE(talk.producer.add(kStock) == ErrorCode::NONE);  // has not joined yet
  REQUIRE(talk.call(Operation::commit) == "NONE");
  talk.producer.on_batch_failed(ErrorCode::MESSAGE_TOO_LARGE);
  CHECK(talk.next(true).empty());  // its partition is not asked for any more, and the end waits for a batch
  CHECK(talk.result().empty());
  CHECK(talk.next().empty());
  CHECK(talk.result() == "MESSAGE_TOO_LARGE");
  REQUIRE(talk.call(Operation::abort) == "NONE");
  const auto end = talk.producer.next(false, kStart);
  REQUIRE(end);
  CHECK_FALSE(std::get<EndTxnRequest>(end->request).committed);
}

TEST_CASE("a transaction in which nothing was sent ends without a word (P-61)") {
  Talk talk{0};
  talk.begin_with_orders();
  talk.call(Operation::commit);
  talk.next();
  talk.producer.on_response(EndTxnResponse{}, kStart);
  REQUIRE(talk.result() == "NONE");
  talk.producer.begin();
  talk.producer.add(kOrders);  // its partition has not joined yet
  CHECK(talk.call(Operation::abort) == "NONE");
  CHECK(talk.next().empty());
  CHECK(talk.result() == "NONE");
}

TEST_CASE("a coordinator that is lost or moved is looked for; the same request follows after retry.backoff.ms (P-62)") {
  Talk talk{0};
  talk.producer.begin();
  talk.producer.add(kOrders);
  REQUIRE(talk.next() == "AddPartitionsToTxn->2");
  SECTION("lost") { talk.producer.on_lost(kStart); }
  SECTION("moved") { talk.answer_partitions({kOrders}, ErrorCode::NOT_COORDINATOR); }
  CHECK(talk.next() == "FindCoordinator");
  talk.producer.on_response(FindCoordinatorResponse{ErrorCode::NONE, BrokerId{3}}, kStart);
  CHECK(talk.next() == "AddPartitionsToTxn->3 in 100 ms");
}

TEST_CASE(
    "while the transaction before ends, the first partitions ask again after 20 ms, later ones after 100 (P-63)") {
  Talk talk{0};
  talk.producer.begin();
  for (const auto& [partition, again] :
       {std::pair{kOrders, "AddPartitionsToTxn->2 in 20 ms"}, std::pair{kStock, "AddPartitionsToTxn->2 in 100 ms"}}) {
    talk.producer.add(partition);
    REQUIRE(talk.next() == "AddPartitionsToTxn->2");
    talk.answer_partitions({partition}, ErrorCode::CONCURRENT_TRANSACTIONS);
    CHECK(talk.next() == again);
    talk.answer_partitions({partition});
  }
}

TEST_CASE("with transaction.version 2 the end of a transaction brings the epoch of the next one (P-64, KIP-890)") {
  Talk talk{2};
  talk.producer.begin();
  talk.producer.add(kOrders);
  CHECK(talk.next().empty());  // its leader lets it join
  CHECK(talk.producer.may_send_to(kOrders));
  talk.call(Operation::commit);
  CHECK(talk.next() == "EndTxn->2");
  talk.producer.on_response(EndTxnResponse{ErrorCode::NONE, ProducerId{7}, ProducerEpoch{1}}, kStart);
  CHECK(talk.producer.take_reset());
  CHECK(talk.producer.identity() == TransactionManager::Identity{ProducerId{7}, ProducerEpoch{1}});
  CHECK(talk.result() == "NONE");
}

TEST_CASE("a batch that failed: only an abort helps, and raises the epoch before it returns, once (P-60, KIP-360)") {
  Talk talk{0};
  talk.begin_with_orders();
  talk.producer.on_batch_failed(ErrorCode::REQUEST_TIMED_OUT);
  CHECK(talk.call(Operation::commit) == "KAFKA_EXCEPTION");
  CHECK(talk.call(Operation::abort) == "NONE");
  CHECK(talk.next() == "EndTxn->2");
  talk.producer.on_response(EndTxnResponse{}, kStart);
  CHECK(talk.result().empty());
  CHECK(talk.next() == "InitProducerId->2");
  talk.identify(1);
  CHECK(talk.result() == "NONE");
  talk.begin_with_orders();
  talk.call(Operation::abort);
  CHECK(talk.next() == "EndTxn->2");
  talk.producer.on_response(EndTxnResponse{}, kStart);
  CHECK(talk.result() == "NONE");
}

TEST_CASE("an abort goes on whatever becomes of offsets that nobody waits for any more (P-60)") {
  const ErrorCode answer = GENERATE(ErrorCode::NONE, ErrorCode::ILLEGAL_GENERATION, ErrorCode::FENCED_INSTANCE_ID);
  CAPTURE(name(answer));
  Talk talk{2};
  talk.producer.begin();
  REQUIRE(talk.producer.send_offsets({{kOrders, Offset{5}, {}}}, {GroupId{0}, {}, {}, {}}) == ErrorCode::NONE);
  REQUIRE(talk.next() == "FindCoordinator");
  talk.producer.on_response(FindCoordinatorResponse{ErrorCode::NONE, BrokerId{3}}, kStart);
  REQUIRE(talk.next() == "TxnOffsetCommit->3");
  talk.producer.stop_waiting();  // max.block.ms is over
  CHECK(talk.call(Operation::abort) == "NONE");
  talk.producer.on_response(TxnOffsetCommitResponse{answer}, kStart);
  CHECK(talk.result().empty());
  CHECK(talk.next() == "EndTxn->2");
  talk.producer.on_response(EndTxnResponse{ErrorCode::NONE, ProducerId{7}, ProducerEpoch{1}}, kStart);
  CHECK(talk.result() == "NONE");
  CHECK(talk.producer.begin() == ErrorCode::NONE);
}

TEST_CASE("an abort goes on though a partition could not join; a commit fails of it (P-60)") {
  for (const auto& [operation, ends, state] : {std::tuple{Operation::abort, "NONE", "READY"},
                                               std::tuple{Operation::commit, "KAFKA_EXCEPTION", "ABORTABLE_ERROR"}}) {
    Talk talk{0};
    talk.producer.begin();
    talk.producer.add(kOrders);
    REQUIRE(talk.next() == "AddPartitionsToTxn->2");
    REQUIRE(talk.call(operation) == "NONE");
    talk.answer_partitions({kOrders}, ErrorCode::OPERATION_NOT_ATTEMPTED);
    CHECK(talk.next().empty());
    CHECK(talk.result() == ends);
    CHECK(name(talk.producer.state()) == state);
  }
}

TEST_CASE("initTransactions() that failed after its time-out is not made again (P-60)") {
  TransactionManager producer{TransactionalId{0}, 60s, 100ms};
  REQUIRE(producer.start(Operation::init) == ErrorCode::NONE);
  REQUIRE(producer.next(false, kStart));
  producer.on_response(FindCoordinatorResponse{ErrorCode::NONE, BrokerId{2}}, kStart);
  REQUIRE(producer.next(false, kStart));
  producer.stop_waiting();
  producer.on_response(InitProducerIdResponse{ErrorCode::INVALID_TRANSACTION_TIMEOUT, {}, {}}, kStart);
  CHECK(name(producer.start(Operation::init)) == "KAFKA_EXCEPTION");
}

TEST_CASE("a producer whose epoch is too old can do nothing but close (P-66)") {
  Talk talk{0};
  talk.begin_with_orders();
  talk.call(Operation::commit);
  talk.next();
  talk.producer.on_response(EndTxnResponse{ErrorCode::PRODUCER_FENCED, {}, {}}, kStart);
  CHECK(talk.result() == "PRODUCER_FENCED");
  CHECK(name(talk.producer.begin()) == "PRODUCER_FENCED");
  CHECK(talk.call(Operation::abort) == "PRODUCER_FENCED");
  CHECK_FALSE(talk.producer.may_send_to(kOrders));
}

}  // namespace kafkasim::core::transactions_test
