#include "core/client/librdkafka_producer/partition_queue.hpp"
#include "sim/run/kernel/random.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::core::librdkafka {

TEST_CASE("batches that return to a librdkafka queue in any order keep their places", "[producer]") {
  constexpr std::int32_t kBatches = 40;
  ProducerConfig config;
  config.librdkafka.batch_num_messages = 1;
  PartitionQueue queue;
  queue.append({}, RecordRun{.count = kBatches, .record_bytes = 20}, config);
  sim::Stream random = sim::stream(1, "partition_queue");
  for (int round = 0; round < 50; ++round) {
    std::vector<ProducerBatch> sent(random.below(kBatches + 1));
    for (ProducerBatch& batch : sent) batch = queue.take_head();
    for (; !sent.empty(); sent.pop_back()) {
      std::swap(sent[random.below(sent.size())], sent.back());
      queue.put_back(std::move(sent.back()));
    }
    std::int64_t next = 0;
    for (const ProducerBatch& batch : queue) REQUIRE(batch.runs.front().first == next++);
    REQUIRE(next == kBatches);
  }
}

}  // namespace kafkasim::core::librdkafka
