// Transactions on complete brokers: the coordinator's log, the markers, and the timing of responses (R4.8-R4.15,
// KIP-890).
#include "core/coordinator/pending_write.hpp"
#include "tests/core/broker/cluster.hpp"
#include "tests/core/broker/requests.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::core::test::transactions_test {
namespace {

constexpr TransactionalId kTransfers{0}, kRefunds{1};

/// A cluster in which broker 1 leads all partitions, including the internal ones, and has a block of producer ids.
struct StartedCluster : Cluster {
  explicit StartedCluster(std::int32_t brokers) : Cluster{brokers, {}, {}, 1, {"transfers", "refunds"}} {
    start();
    run_until(ms(1000));
    send(1, InitProducerIdRequest{});
    run_for(5ms);
  }
  template <class ResponseType>
  ResponseType round_trip(std::int32_t broker_id, Request request) {
    const int number = send(broker_id, std::move(request));
    run_for(20ms);
    return answer<ResponseType>(number);
  }
  InitProducerIdResponse init(std::int32_t broker_id) {
    return round_trip<InitProducerIdResponse>(broker_id, InitProducerIdRequest{kTransfers, 60s, {}, {}});
  }
};

}  // namespace

TEST_CASE("a produce request adds its partition to the transaction, and a commit writes the marker (KIP-890)",
          "[broker][transaction]") {
  StartedCluster cluster{2};
  const InitProducerIdResponse identity = cluster.init(1);
  REQUIRE(name(identity.error) == "NONE");
  ProduceRequest request = produce(Acks::all, 1);
  Batch& batch = request.partitions.at(0).batch;
  batch.producer_id = identity.producer_id;
  batch.producer_epoch = identity.producer_epoch;
  batch.base_sequence = 0;
  batch.transactional = true;
  request.transactional_id = kTransfers;
  request.adds_partitions = true;
  const auto stored = cluster.round_trip<ProduceResponse>(1, request);
  CHECK(name(stored.partitions.at(0).error) == "NONE");
  const Partition& orders = *cluster.broker(1).partition(kOrders);
  CHECK(orders.log().log_end() == Offset{1});
  CHECK(orders.last_stable_offset() == Offset{0});
  const auto ended = cluster.round_trip<EndTxnResponse>(
      1, EndTxnRequest{kTransfers, identity.producer_id, identity.producer_epoch, true, true});
  CHECK(name(ended.error) == "NONE");
  CHECK(ended.producer_epoch == ProducerEpoch{1});
  CHECK(orders.log().log_end() == Offset{2});
  CHECK(orders.last_stable_offset() == Offset{2});
}

TEST_CASE("an unreplicated write of the coordinator fails after the transaction timeout of its id (R4.8)",
          "[broker][transaction]") {
  StartedCluster cluster{2};
  cluster.freeze(2);
  const Instant begin = cluster.now();
  const int long_timeout = cluster.send(1, InitProducerIdRequest{kTransfers, 20s, {}, {}});
  const int short_timeout = cluster.send(1, InitProducerIdRequest{kRefunds, 5s, {}, {}});
  cluster.run_for(25s);
  REQUIRE(cluster.reply(short_timeout));
  CHECK(cluster.reply(short_timeout)->at == begin + 5s);
  REQUIRE(cluster.reply(long_timeout));
  CHECK(cluster.reply(long_timeout)->at == begin + 20s);
  CHECK(name(cluster.answer<InitProducerIdResponse>(long_timeout).error) == "COORDINATOR_NOT_AVAILABLE");
}

TEST_CASE("a broker that becomes leader of two transaction log partitions at once loads both (R4.8, R5.3)",
          "[broker][transaction]") {
  StartedCluster cluster{2};
  REQUIRE(name(cluster.init(1).error) == "NONE");
  cluster.controller().deaf = {BrokerId{2}};  // Broker 2 learns of both elections at once.
  for (const std::int32_t number : {0, 1}) cluster.elect({TopicId{2}, number}, 2, {1, 2});
  cluster.controller().deaf.clear();
  cluster.wake_observers();
  cluster.run_for(100ms);
  const InitProducerIdResponse identity = cluster.init(2);
  CHECK(name(identity.error) == "NONE");
  CHECK(identity.producer_epoch == ProducerEpoch{1});
}

}  // namespace kafkasim::core::test::transactions_test
