// Each client has its own random streams, so an unrelated client does not change its results.
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "core/group/coordinator.hpp"
#include "sim/api/run.hpp"
#include "sim/run/simulation/simulation.hpp"
#include "sim/run/world/observer.hpp"
#include "sim/scenario/reader/reader.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/run.hpp"

namespace stream_independence_test {

using namespace kafkasim;
using namespace kafkasim::sim;

namespace {

constexpr int kOffsetsPartitions = 50;

/// When each batch was acknowledged, by client.
class AckTimes final : public EventObserver {
 public:
  bool watches_events() const override { return false; }
  void executing(const World&, std::uint64_t, const Event&) override {}
  void noted(const World& world, HostIndex host, const Note& note) override {
    if (note.index() == kNoteKind<BatchAcked>) at[world.hosts[host].name].push_back(nanoseconds(world.now()));
  }
  std::map<std::string, std::vector<std::int64_t>> at;
};

std::map<std::string, std::vector<std::int64_t>> ack_times(const Scenario& scenario) {
  Simulation simulation{std::make_shared<const Scenario>(scenario)};
  AckTimes observer;
  simulation.observe(&observer);
  simulation.run();
  return std::move(observer.at);
}

std::vector<Scenario> lesson(const std::string& file, std::uint64_t seed, const std::vector<std::string>& sets) {
  const Loaded loaded =
      load_scenario_file(std::string{KAFKASIM_SOURCE_DIR} + "/scenarios/" + file, {{parse_changes(sets)}, seed});
  for (const Diagnostic& diagnostic : loaded.diagnostics) FAIL_CHECK(diagnostic.message);
  return loaded.scenarios;
}

std::vector<std::string> clients_of(const Scenario& scenario) {
  std::vector<std::string> found;
  for (const ProducerSpec& producer : scenario.producers) found.push_back("producers." + producer.name);
  for (const GroupSpec& group : scenario.consumers) found.push_back("consumers." + group.name);
  return found;
}

// A fourth broker leads the partition of the unrelated clients and stores the offsets of their group. On a shared
// broker the clients would wait for each other, as in Kafka. The unrelated clients start after the others have fetched
// their first metadata, because any broker may serve that request.
std::string offsets_topic() {
  const int unrelated_partition = core::GroupCoordinator::partition_for("strangers", kOffsetsPartitions);
  std::string rows;
  for (int i = 0; i < kOffsetsPartitions; ++i)
    rows += (i == 0 ? "[" : ", [") + std::to_string(i == unrelated_partition ? 4 : 1 + i % 3) + "]";
  return "topics.__consumer_offsets={ assignment: [" + rows + "] }";
}

}  // namespace

TEST_CASE("an unrelated producer, group and topic do not change the acknowledgement times of other clients",
          "[random_streams][soak]") {
  for (const std::string file : {"durability/acks-and-a-leader-crash.yaml", "latency/acks-1-is-not-read-sooner.yaml",
                                 "availability/frozen-follower.yaml", "latency/one-slow-follower.yaml"})
    for (const std::uint64_t seed : testing::seeds(1, 2)) {
      std::vector<std::string> sets{"cluster.brokers=4", offsets_topic()};
      for (const std::string& client : clients_of(lesson(file, seed, {}).at(0)))
        sets.push_back(client + ".bootstrap=[broker 1, broker 2, broker 3]");
      const std::vector<Scenario> before = lesson(file, seed, sets);
      sets.insert(sets.end(),
                  {"topics.elsewhere={ assignment: [[4]] }",
                   "producers.stranger={ topic: elsewhere, rate: 300/s, start: 3s, bootstrap: [broker 4] }",
                   "consumers.strangers={ topics: [elsewhere], members: 2, start: 3s, bootstrap: [broker 4] }"});
      const std::vector<Scenario> after = lesson(file, seed, sets);
      REQUIRE(before.size() == after.size());
      for (std::size_t variant = 0; variant < before.size(); ++variant) {
        INFO(file << " " << before[variant].variant << " seed " << seed);
        const auto alone = ack_times(before[variant]);
        auto together = ack_times(after[variant]);
        CHECK(together["stranger"].size() > 1000);
        together.erase("stranger");
        CHECK(alone.size() > 0);
        CHECK(alone == together);
      }
    }
}

TEST_CASE("a second producer on another partition and broker changes no acknowledgement time",
          "[random_streams][soak]") {
  const std::string one_producer = R"(
name: one producer
duration: 20s
cluster: { brokers: 4 }
topics:
  orders: { assignment: [[1]] }
  other: { assignment: [[4]] }
producers:
  checkout: { topic: orders, rate: 50/s, config: { acks: all, enable.idempotence: false } }
)";
  const std::string two_producers =
      one_producer + "  audit: { topic: other, rate: 50/s, config: { acks: all, enable.idempotence: false } }\n";
  for (std::uint64_t seed = 1; seed <= 20; ++seed) {
    INFO("seed " << seed);
    auto alone = ack_times(*testing::load_text(one_producer, seed).front());
    auto together = ack_times(*testing::load_text(two_producers, seed).front());
    // Records that wait for the first metadata share a batch, so the test counts the records.
    const Result result = *run_scenario(testing::load_text(two_producers, seed).front(), {});
    for (const auto& [producer, records] : result.records) CHECK(records["acked"] == 1000);
    CHECK_FALSE(alone["checkout"].empty());
    CHECK(alone["checkout"] == together["checkout"]);
    CHECK(together["audit"] != together["checkout"]);
  }
}

}  // namespace stream_independence_test
