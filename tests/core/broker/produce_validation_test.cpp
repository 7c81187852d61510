// Batches that a leader does not append: duplicates, and client writes to internal topics.
#include <vector>

#include "tests/core/broker/cluster.hpp"
#include "tests/core/broker/requests.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::core::test::produce_validation_test {

TEST_CASE("a leader detects a duplicate batch by its sequence number and reports it (R4.2 a)", "[broker]") {
  Cluster cluster{1};
  cluster.start();
  cluster.run_until(ms(1000));
  ProduceRequest request = produce(Acks::leader, 7, 30s, 3);
  Batch& batch = request.partitions.front().batch;
  batch.producer_id = ProducerId{5};
  batch.producer_epoch = ProducerEpoch{0};
  batch.base_sequence = 0;
  for (const bool is_retry : {false, true}) {
    CAPTURE(is_retry);
    const int number = cluster.send(1, request);
    cluster.run_for(50ms);
    REQUIRE(cluster.reply(number));
    const ProduceResponse& response = cluster.answer<ProduceResponse>(number);
    CHECK(response.partitions.at(0).error == ErrorCode::NONE);
    CHECK(response.partitions.at(0).base_offset == Offset{0});
  }
  int appended = 0;
  std::vector<BatchKnown> known;
  for (const auto& [at, note] : cluster.notes[BrokerId{1}]) {
    if (holds_alternative<LogAppended>(note)) ++appended;
    if (const auto* duplicate = get_if<BatchKnown>(&note)) known.push_back(*duplicate);
  }
  CHECK(appended == 1);
  CHECK(known == std::vector<BatchKnown>{{kOrders, Offset{0}, PayloadId{1001, 7}}});
}

TEST_CASE("clients cannot produce to internal topics (ReplicaManager.appendToLocalLog)", "[broker]") {
  Cluster cluster{1};
  cluster.start();
  cluster.run_until(ms(1000));
  const int number = cluster.send(1, produce_to(kOffsets, Acks::leader, 1));
  cluster.run_for(10ms);
  CHECK(name(cluster.answer<ProduceResponse>(number).partitions.at(0).error) == "INVALID_TOPIC_EXCEPTION");
  CHECK(cluster.broker(1).partition(kOffsets)->log().log_end() == Offset{0});
}

}  // namespace kafkasim::core::test::produce_validation_test
