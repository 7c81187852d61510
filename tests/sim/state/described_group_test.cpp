// A group as `kafka-consumer-groups --describe` prints it.
#include "sim/state/described_group.hpp"

#include "sim/state/beliefs.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/run.hpp"

namespace kafkasim::sim::described_group_test {

TEST_CASE("a group is printed in the tables of kafka-consumer-groups (M-1, M-2)", "[why]") {
  DescribedGroup group;
  group.name = "billing";
  group.state = "Stable";
  group.assignor = "range";
  group.coordinator = "broker 2";
  group.burrow = "ERR";
  group.partitions = {{"orders", 0, 120, 150, "billing/1-1", "billing/1", "billing/1", "OK"},
                      {"orders", 1, std::nullopt, 70, "billing/1-1", "billing/1", "billing/1", "OK"},
                      {"orders", 2, 40, std::nullopt, "", "", "", "STALL"}};
  group.members = {{"billing/1-1", "", "billing/1", "billing/1", {"orders-0", "orders-1"}}};
  CHECK(described_text(group) == R"(
GROUP           TOPIC           PARTITION  CURRENT-OFFSET  LOG-END-OFFSET  LAG             CONSUMER-ID     HOST            CLIENT-ID
billing         orders          0          120             150             30              billing/1-1     billing/1       billing/1
billing         orders          1          -               70              -               billing/1-1     billing/1       billing/1
billing         orders          2          40              -               -               -               -               -

GROUP           CONSUMER-ID     HOST            CLIENT-ID       #PARTITIONS
billing         billing/1-1     billing/1       billing/1       2

GROUP           COORDINATOR (ID)          ASSIGNMENT-STRATEGY  STATE                #MEMBERS
billing         broker 2                  range                Stable               1

Burrow: ERR (orders-2 STALL)
)");
}

TEST_CASE("a group is described as it is at a given time", "[why]") {
  const auto scenario = testing::load_text(R"(
name: members come and go
duration: 60s
topics: { t: { partitions: 3 } }
producers: { p: { topic: t, rate: 30/s, partition: round_robin } }
consumers: { g: { topics: [t], members: 2, static: true, config: { auto.offset.reset: earliest } } }
timeline:
  - { at: 40s, shutdown: g }
)")
                            .at(0);
  const std::optional<DescribedGroup> working = group_at(scenario, kStart + 30s, "g");
  REQUIRE(working);
  CHECK(working->state == "Stable");
  CHECK(working->remark == "");
  CHECK(working->members.size() == 2);
  CHECK(working->members.front().instance == "g/1");
  REQUIRE(working->partitions.size() == 3);
  CHECK(working->partitions.front().lag() >= 0);
  CHECK(working->burrow == "OK");
  CHECK_FALSE(group_at(scenario, kStart + 10000s, "g"));
}

TEST_CASE("the state of a librdkafka consumer has its stored and its committed offset", "[why]") {
  const auto scenario = testing::load_text(R"(
name: the timer commits every 10 s
duration: 15s
topics: { t: { partitions: 1, preload: { records: 7 } } }
consumers:
  g:
    client: librdkafka
    topics: [t]
    start: 0s
    config: { auto.offset.reset: earliest, auto.commit.interval.ms: 10000 }
)")
                            .at(0);
  const auto shows = [&](Duration time, const Message& part) {
    const Beliefs state = beliefs_at(scenario, kStart + time).value();
    return state.partitions.at(0).beliefs.back().description.text().contains(part.text());
  };
  CHECK(shows(8s, {"state.client.stored", {{"offset", 7}}}));
  CHECK(shows(8s, {"state.client.nothing-committed"}));
  CHECK(shows(12s, {"state.client.committed", {{"offset", 7}}}));
}

}  // namespace kafkasim::sim::described_group_test
