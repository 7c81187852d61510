// What a fetcher does in its back-off: it asks nothing, and connections may grow old (R2.3, R2.36).
#include <algorithm>
#include <memory>
#include <vector>

#include "core/broker/fetcher/fetcher_thread.hpp"
#include "tests/core/broker/cluster.hpp"
#include "tests/core/broker/requests.hpp"
#include "tests/core/network/steady.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::core::test {
namespace {

std::ptrdiff_t fetches_of(const Cluster& cluster, const std::string& path) {
  return std::count_if(cluster.fetches.begin(), cluster.fetches.end(),
                       [&](const std::string& line) { return line.find(path) != std::string::npos; });
}

}  // namespace

TEST_CASE("out of range, and the leader's offsets are refused: again after the back-off (R2.36, R2.3)",
          "[broker][fetcher]") {
  TopicConfig kept_short;
  kept_short.segment_bytes = 200;
  kept_short.retention_bytes = 0;
  Cluster cluster{2, kept_short};
  cluster.start();
  cluster.run_until(ms(1000));
  cluster.freeze(1);
  const TopicPartition behind{kOrders.topic, 1};
  PartitionRegistration registration;
  registration.leader = BrokerId{2};
  registration.replicas = {BrokerId{2}, BrokerId{1}};
  registration.isr = {BrokerId{2}};
  cluster.commit(PartitionRecord{behind, registration});
  cluster.run_for(5ms);
  for (std::uint32_t serial = 1; serial <= 3; ++serial) cluster.send(2, produce_to(behind, Acks::leader, serial));
  cluster.run_for(5min);
  REQUIRE(cluster.broker(2).partition(behind)->log().log_start() == Offset{3});

  cluster.thaw(1);
  while (fetches_of(cluster, " 1->2") == 0) cluster.run_for(1us);
  cluster.run_for(kHop / 2);  // between its answer and the question for its offsets the leader hears of a new epoch
  cluster.controller().deaf = {BrokerId{1}};
  cluster.elect(behind, 2, {2});
  cluster.run_for(980ms);
  CHECK(fetches_of(cluster, " 1->2") == 1);
  CHECK(cluster.broker(1).partition(behind)->log().log_start() == Offset{0});
  cluster.run_for(30ms);
  CHECK(fetches_of(cluster, " 1->2") == 2);

  cluster.controller().deaf.clear();
  cluster.wake_observers();
  cluster.run_for(5ms);
  CHECK(cluster.broker(1).partition(behind)->log().log_start() == Offset{3});
}

TEST_CASE("a back-off longer than connections.max.idle.ms: the fetcher connects anew (R2.3)", "[broker][fetcher]") {
  BrokerConfig patient;
  patient.replica_fetch_backoff = 700s;
  Cluster cluster{3, {}, patient};
  cluster.start();
  cluster.run_until(ms(1000));
  cluster.crash(1);
  cluster.controller().deaf = {BrokerId{2}};
  cluster.elect(kOrders, 2, {2, 3});  // only broker 3 hears of it: NOT_LEADER_OR_FOLLOWER
  cluster.run_for(20ms);
  cluster.controller().deaf.clear();
  cluster.wake_observers();
  cluster.run_for(5ms);
  const int number = cluster.send(2, produce(Acks::leader, 1));
  cluster.run_until(ms(700'900));
  CHECK(fetches_of(cluster, " 3->2") == 1);
  cluster.run_until(ms(702'000));
  CHECK(fetches_of(cluster, " 3->2") > 1);
  CHECK(cluster.broker(3).partition(kOrders)->log().log_end() == Offset{1});
  CHECK(cluster.reply(number));
}

TEST_CASE("what brought data is asked for last in the next fetch, so that a full answer starves nobody (R2.1)",
          "[broker][fetcher]") {
  BrokerConfig narrow;
  narrow.replica_fetch_response_max_bytes = 200;  // one batch an answer
  Cluster cluster{2, {}, narrow};
  cluster.start();
  cluster.run_until(ms(1000));
  const TopicPartition other{kOrders.topic, 1};
  PartitionRegistration registration;
  registration.leader = BrokerId{1};
  registration.replicas = registration.isr = {BrokerId{1}, BrokerId{2}};
  cluster.commit(PartitionRecord{other, registration});
  cluster.run_for(2s);
  cluster.freeze(2);
  for (std::uint32_t serial = 1; serial <= 6; serial += 2) {
    cluster.send(1, produce_to(kOrders, Acks::leader, serial));
    cluster.send(1, produce_to(other, Acks::leader, serial + 1));
  }
  cluster.run_for(10ms);
  cluster.notes[BrokerId{2}].clear();
  cluster.thaw(2);
  cluster.run_for(1s);
  std::string copied;
  for (const auto& [at, note] : cluster.notes[BrokerId{2}])
    if (const auto* grown = get_if<LogAppended>(&note)) copied += std::to_string(grown->partition.partition);
  CHECK((copied == "010101" || copied == "101010"));
}

TEST_CASE("a partition that backs off already does not wait longer because the connection breaks (R2.3)",
          "[broker][fetcher][later]") {
  const std::vector<TopicPartition> both{{TopicId{0}, 0}, {TopicId{0}, 1}};
  auto names = std::make_shared<Catalogue>();
  names->topics = {"orders"};
  PartitionRegistration registration;
  registration.leader = BrokerId{1};
  registration.replicas = registration.isr = {BrokerId{1}, BrokerId{2}};
  LogDir disk;
  disk.dirs.resize(1);
  disk.metadata.topics[TopicId{0}] = TopicConfig{};
  for (const TopicPartition tp : both) {
    disk.metadata.partitions[tp] = registration;
    disk.replicas[tp].dir = 0;
  }
  ReplicaManager replicas{BrokerId{2}, {}, {}, names, kController, disk};
  FetcherThread thread{BrokerId{2}, BrokerId{1}, 0, {}, 500ms};
  Steps steps;
  const auto step = [&](std::int64_t when, const auto& what) {
    Turn turn = steps.at(when);
    FetcherTurn in{turn, replicas, BrokerEpoch{2}};
    what(in);
  };
  step(0, [&](FetcherTurn& in) {
    replicas.apply(both, in.turn);
    for (const TopicPartition tp : both) thread.add(tp);
    thread.wake(in);
  });
  const ChannelId channel = steps.all<OpenChannel>().at(0).channel;
  step(1, [&](FetcherTurn& in) { thread.on_connected(channel, in); });
  const Correlation asked = steps.all<SendRequest>().at(0).correlation;
  FetchResponse response;
  for (const TopicPartition tp : both) {
    FetchResponse::Partition& answer = response.partitions.emplace_back();
    answer.partition = tp;
    answer.high_watermark = answer.log_start_offset = Offset{0};
  }
  response.partitions[0].error = ErrorCode::UNKNOWN_LEADER_EPOCH;  // not before 1.002 s
  step(2, [&](FetcherTurn& in) { thread.on_response(channel, asked, response, in); });
  REQUIRE(steps.all<SendRequest>().size() == 1);
  step(500, [&](FetcherTurn& in) { thread.on_disconnected(channel, false, in); });  // the other one: 1.5 s
  for (const std::int64_t when : {1'001, 1'002}) {
    CAPTURE(when);
    step(when, [&](FetcherTurn& in) { thread.wake(in); });  // as for a partition that it gets
    CHECK(steps.all<OpenChannel>().size() == (when == 1'002 ? 1U : 0U));
  }
}

}  // namespace kafkasim::core::test
