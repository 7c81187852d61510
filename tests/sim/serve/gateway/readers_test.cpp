// Which group a fetch counts for. All connections have the same client.id.
#include <sstream>

#include "tests/sim/serve/gateway/script.hpp"

namespace kafkasim::sim::wire::readers_test {
namespace {

// The steps of group g use connection 0 for the coordinator. `read1` and `read2` fetch all records on connection 1
// or 2.
void perform_step(Script& script, const std::string& step) {
  const auto heartbeat = [&](int epoch) {
    script.ask(68, 1, [&](Data& request) {
      request.set_text("group", "g").set_text("member", "m").set("member_epoch", epoch);
      request.set("rebalance_timeout", 1000).push_text("subscription", "t").edit("topics");
    });
    script.client.wait(2s);  // group.consumer.assignment.interval.ms
  };
  const auto slot = static_cast<std::size_t>(step.back() - '0');
  if (step == "join") return heartbeat(0);
  if (step == "leave") return heartbeat(-1);
  if (step == "write") return script.produce(testing::batch_of({"a", "b"}));
  if (step.starts_with("read")) return script.fetch(0, slot);
  if (step.starts_with("close")) return script.disconnect(slot);
  if (step.starts_with("commit-")) return script.commit(2, step.substr(7));
  if (step == "pass") return script.commit(4);
  if (step == "delete") {
    script.ask(20, 5, [](Data& request) { request.push_text("names", "t").set("timeout", 1000); });
  } else {
    REQUIRE(step == "create");
    script.ask(19, 7, [](Data& request) {
      request.set("timeout", 1000);
      Data& topic = request.add("topics").set_text("name", "t").set("partitions", -1).set("factor", -1);
      topic.add("assignments").push("brokers", 1);
    });
  }
  script.client.wait(1s);
}

}  // namespace

TEST_CASE("the counts of a group are right or unknown", "[serve]") {
  constexpr std::int64_t kUnknown = -1;
  struct Case {
    const char* steps;
    std::int64_t fetched, refetched, skipped;
  };
  for (const Case& row : {
           Case{"join read1", 2, 0, 0},
           Case{"join read1 close1 read2", 4, 2, 0},
           Case{"join read1 close0 read1", 4, 2, 0},
           Case{"join close0 read1 leave", 2, 0, 0},
           Case{"join read1 leave close1 read2 close2 join leave", 2, 0, 0},
           Case{"read1 commit-g read1 close1 read2", 4, 2, 0},
           Case{"join read1 read2", kUnknown, kUnknown, kUnknown},
           Case{"read1 read2 commit-g commit-h", kUnknown, kUnknown, kUnknown},
           Case{"read1 commit-g delete create write read1 commit-g", 4, 0, 0},
           Case{"write read1 pass delete", 2, 0, 2},
       }) {
    INFO(row.steps);
    Script script;
    std::istringstream steps{std::string{"write "} + row.steps};
    for (std::string step; steps >> step;) perform_step(script, step);
    const OutsideGroupFigures group = script.verdict().outside->groups.front().second;
    CHECK(group.known("fetched").value_or(kUnknown) == row.fetched);
    CHECK(group.known("refetched").value_or(kUnknown) == row.refetched);
    CHECK(group.known("skipped").value_or(kUnknown) == row.skipped);
    CHECK(group.known("fetched_and_lost") == 0);
  }
}

TEST_CASE("an expectation on an unknown count fails", "[serve]") {
  Script script{"expect: [skipped(g) == 0, refetched(g) == 0 after 0s]"};
  for (const char* step : {"write", "join", "read1", "read2"}) perform_step(script, step);
  const Result result = script.verdict();
  CHECK(!result.expectations.at(0).holds);
  CHECK(!result.expectations.at(1).holds);
}

}  // namespace kafkasim::sim::wire::readers_test
