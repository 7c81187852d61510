// `kafkasim state`: the actual state, the views that are out of date, and the problems in force.
#include <string>
#include <vector>

#include "tests/support/catch.hpp"
#include "tests/support/run_cli.hpp"
#include "tests/support/scratch.hpp"
#include "tests/support/snapshot.hpp"

namespace kafkasim::sim::state_command_test {
namespace {

constexpr const char* kLeaderFreezes = R"(name: the leader freezes
duration: 40s
topics: { orders: { assignment: [[1, 2, 3]] } }
producers: { checkout: { topic: orders, rate: 10/s } }
consumers: { billing: { topics: [orders] } }
timeline: [{ at: 10s, freeze: broker 1, for: 20s }]
)";

}  // namespace

TEST_CASE("state shows the problems that are in force at that time", "[cli][state]") {
  const testing::Scratch scratch;
  const std::string file = scratch.write(kLeaderFreezes);
  struct Row {
    std::vector<std::string> options;
    bool outage;
  };
  const Row rows[] = {{{"--at", "8s"}, false},
                      {{"--at", "12s"}, true},
                      {{"--at", "39s"}, false},
                      {{"--at", "12s", "--set", "duration=100h", "--max-events", "30000"}, false}};
  for (const Row& row : rows) {
    std::vector<std::string> command{"state", file, "--json"};
    command.append_range(row.options);
    const testing::CliResult ran = testing::run_cli(command);
    CAPTURE(row.options, ran.out, ran.err);
    CHECK(ran.code == exit_code::holds);
    CHECK_THAT(ran.out, Catch::Contains(R"("problems": [)"));
    CHECK((ran.out.contains(R"("kind": "outage")")) == row.outage);
  }
}

TEST_CASE("state shows the epochs and assignments of a group of the consumer protocol", "[cli][state]") {
  const testing::Scratch scratch;
  const std::string file = scratch.write(R"(name: a member joins
duration: 30s
topics: { t: { partitions: 2 } }
consumers: { g: { topics: [t], on.revoked: 10s, config: { group.protocol: consumer } } }
timeline: [{ at: 10s, join: g }]
)");
  const std::string beliefs = testing::run_cli({"state", file, "--at", "16s"}).out;
  for (const char* fact : {"Reconciling, group epoch 3", "has to revoke t-1", "target: t-1"})
    CHECK_THAT(beliefs, Catch::Contains(fact));
  const std::string described = testing::run_cli({"state", file, "--at", "16s", "--group", "g", "--json"}).out;
  for (const char* fact : {R"("group_epoch": 3)", R"("epoch": 2)", R"("target": ["t-1"])"})
    CHECK_THAT(described, Catch::Contains(fact));
}

TEST_CASE("the screen of state after a failover", "[cli][state]") {
  const testing::Scratch scratch;
  testing::check_snapshot("state", testing::run_cli({"state", scratch.write(kLeaderFreezes), "--at", "25s"}).out);
}

}  // namespace kafkasim::sim::state_command_test
