// The command `kafkasim shrink`: its results, the identity of a failure, its limits and its errors.
#include <string>
#include <vector>

#include "sim/experiments/shrink/failure.hpp"
#include "sim/experiments/shrink/pinning.hpp"
#include "sim/experiments/shrink/shrinker.hpp"
#include "sim/scenario/edit/scenario_tree.hpp"
#include "sim/scenario/reader/reader.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/run.hpp"
#include "tests/support/run_cli.hpp"
#include "tests/support/scratch.hpp"

namespace kafkasim::sim::shrink_test {
namespace {

using testing::CliResult;
using testing::run_cli;
using testing::Scratch;

// The leader acknowledges records that its frozen followers lack, and then it crashes.
const std::string kLoss = R"(name: loss
duration: 8s
topics: { orders: { assignment: [[1, 2, 3]] }, clicks: {} }
producers:
  checkout: { topic: orders, rate: 10/s, config: { acks: 1, linger.ms: 2 } }
  web: { topic: clicks, rate: 2/s }
expect: [duplicated(web) == 0, lost(checkout) == 0]
timeline:
  - { at: 3s, freeze: followers of orders-0, for: 3s }
  - { at: 5s, crash: leader of orders-0 }
)";

const std::string kLoad = R"(name: load
duration: 8s
topics: { orders: {} }
producers: { checkout: { topic: orders, rate: 10/s } }
)";

bool contains(const std::string& text, const std::string& part) { return text.contains(part); }

Scenario scenario_of(const std::string& text) {
  const Loaded loaded = load_scenario("s.yaml", text);
  REQUIRE(loaded.scenarios.size() == 1);
  return loaded.scenarios.front();
}

// Checks in an empty folder that the output of `shrink` is valid and fails.
Scenario checked_output(const CliResult& shrunk) {
  INFO(shrunk.out << shrunk.err);
  REQUIRE(shrunk.code == exit_code::holds);
  const Scratch scratch;
  const std::string file = scratch.write(shrunk.out);
  CHECK(run_cli({"check", file}).code == exit_code::holds);
  CHECK(run_cli({"run", file, "--quiet"}).code == exit_code::fails);
  return scenario_of(shrunk.out);
}

}  // namespace

TEST_CASE("a failure among 50 harmless faults shrinks to the two entries that it needs", "[shrink][soak]") {
  // The crash alone can lose a record in flight. Records are 100 ms apart, so a larger loss also needs the freeze.
  const std::string no_loss = "lost(checkout) == 0", small_loss = "lost(checkout) <= 1";
  std::string text = kLoss;
  text.replace(text.find(no_loss), no_loss.size(), small_loss);
  const std::string harmless[] = {"freeze: web", "degrade: web, latency: +5ms", "slow_disk: random broker, by: 2x",
                                  "isolate: web", "clock: web, by: +1ms"};
  for (std::size_t i = 0; i < 50; ++i) text += "  - { at: 1s..7s, " + harmless[i % 5] + ", for: 10ms..50ms }\n";
  const Scratch scratch;
  const std::string file = scratch.write(text);
  for (const std::uint64_t seed : testing::seeds(1, 3)) {
    const CliResult shrunk = run_cli({"shrink", file, "--seed", std::to_string(seed), "--jobs", "1"});
    INFO(shrunk.out);
    const Scenario small = checked_output(shrunk);
    REQUIRE(small.timeline.size() == 2);
    CHECK(small.timeline[0].verb().name == "freeze");
    CHECK(small.timeline[1].verb().name == "crash");
    CHECK(small.producers.size() == 1);
    CHECK(small.topics.size() == 1);
    CHECK(small.duration < 8s);
    REQUIRE(small.expect.size() == 1);
    CHECK(small.expect.front().text == small_loss);
  }
}

TEST_CASE("the result of shrink does not depend on the threads, with or without a budget", "[shrink][soak]") {
  const Scratch scratch;
  const std::string file = scratch.write(kLoss);
  for (const char* runs : {"12", "2000"}) {
    const CliResult serial = run_cli({"shrink", file, "--max-runs", runs, "--jobs", "1"});
    const CliResult parallel = run_cli({"shrink", file, "--max-runs", runs, "--jobs", "3"});
    checked_output(serial);
    CHECK(serial.out == parallel.out);
    CHECK(serial.err == parallel.err);
    CHECK(contains(serial.err, "--max-runs") == (runs == std::string{"12"}));
  }
}

TEST_CASE("a timeline with fixed values has the faults of the random one", "[shrink]") {
  const std::string text = R"(name: chaos
duration: 10s
topics: { orders: {} }
timeline:
  - { every: 3s from 1s until 8s, freeze: random broker, for: 100ms..900ms }
  - { id: link, at: 2s..3s, cut: broker 1, from: random follower of orders-0, for: 1s }
  - { after: link, delay: 3s..4s, crash: random broker }
)";
  const auto original = std::make_shared<const Scenario>(scenario_of(text));
  const std::string pinned = scenario_text(pin_timeline(tree_of_run(*original, text, {}, {}), original));
  INFO(pinned);
  CHECK(scenario_of(pinned).timeline.size() == 5);
  for (const char* part : {"every", "random", "..", "after"}) CHECK_FALSE(contains(pinned, part));
  const Scratch scratch;
  const auto machines = [&](const std::string& scenario, const std::string& time) {
    const std::string out = run_cli({"state", scratch.write(scenario), "--at", time}).out;
    return out.substr(out.find('\n'));
  };
  for (const char* time : {"1.05s", "1.5s", "4.05s", "4.5s", "6s", "7.05s", "7.5s"})
    CHECK(machines(text, time) == machines(pinned, time));
}

TEST_CASE("a shrunk scenario does not fail merely because it has less load", "[shrink][soak]") {
  const Scratch scratch;
  const std::string file = scratch.write(R"(name: too few
duration: 10s
settle: 0s
topics: { orders: {} }
producers: { checkout: { topic: orders, rate: 20/s } }
timeline: [{ at: 4s, crash: all brokers }]
expect: [acked(checkout) > 150]
)");
  const CliResult shrunk = run_cli({"shrink", file});
  CHECK(checked_output(shrunk).timeline.size() == 1);
  Diagnostics ignored;
  Node root = parse_yaml("", shrunk.out, ignored);
  erase_field(root, "timeline");
  CHECK(run_cli({"run", scratch.write(scenario_text(root)), "--quiet"}).code == exit_code::holds);

  // This bound is out of reach even without the crash. The load must still give as many records as before.
  const CliResult unreachable = run_cli({"shrink", file, "--set", "expect=acked(checkout) > 9999"});
  const Scenario small = checked_output(unreachable);
  CHECK(small.producers.size() == 1);
  CHECK(small.duration >= 4s);
}

TEST_CASE("an interrupted search gives a failing scenario and reports no checks", "[shrink]") {
  ShrinkPlan plan{std::make_shared<const Scenario>(scenario_of(kLoss)), kLoss, {}, "", 2000, 2, {}};
  plan.progress = [](std::size_t runs, const Complexity& /*best*/) {
    if (runs > 15) run_limits.requested = StopReason::interrupt;
  };
  const std::optional<ShrunkScenario> shrunk = shrink(plan);
  run_limits.requested = StopReason::none;
  REQUIRE(shrunk);
  CHECK(shrunk->stop == StopReason::interrupt);
  CHECK_FALSE(shrunk->complete);
  CHECK(shrunk->removals.empty());
  CHECK_FALSE(shrunk->failing_seeds);
  checked_output({exit_code::holds, shrunk_file(plan, *shrunk), ""});
}

TEST_CASE("a shrunk scenario has no private values and needs no other files", "[shrink][soak]") {
  const Scratch scratch;
  scratch.write("acks=1\nssl.key.password=hunter2\n", "p.properties");
  scratch.write("90B\n100B\n400B\n", "sizes.csv");
  const std::string file = scratch.write(kLoss + R"(variants:
  safe: { producers.checkout.config.acks: all }
  fast: { producers.checkout: { config: p.properties, value.size: empirical(sizes.csv) } }
)");
  for (const char* runs : {"1", "2000"}) {
    const CliResult shrunk =
        run_cli({"shrink", file, "--max-runs", runs, "--set", "producers.web.config.ssl.keystore.password=swordfish",
                 "--set", "producers.web.config={linger.ms: 1, ssl.key.password: swordfish}", "--set",
                 "producers.web.config.sasl.jaas.config=swordfish"});
    checked_output(shrunk);
    CHECK(contains(shrunk.out, "--variant fast"));
    CHECK_FALSE(contains(shrunk.err, "swordfish"));
    for (const char* part : {"hunter2", "swordfish", "p.properties"}) CHECK_FALSE(contains(shrunk.out, part));
    CHECK_FALSE(contains(shrunk.out.substr(shrunk.out.find("\nname:")), "~"));
    CHECK(contains(shrunk.out, "sizes.csv") == (runs == std::string{"1"}));
  }
}

TEST_CASE("shrink selects an expectation, and prints nothing if there is no failure to keep", "[shrink][soak]") {
  const Scratch scratch;
  const std::string file = scratch.write(kLoss);
  for (const char* name : {"2", "lost", "lost(checkout)==0"})
    CHECK(checked_output(run_cli({"shrink", file, "--of", name, "--max-runs", "1"})).expect.size() == 1);
  const std::vector<std::string> refused[] = {{"--of", "1"},
                                              {"--of", "3"},
                                              {"--of", "== 0"},
                                              {"--variant", "other"},
                                              {"--max-runs", "0"},
                                              {"--set", "producers.checkout.config.acks=all"},
                                              {"--set", "expect=duplicated(web) > 0"}};
  for (std::vector<std::string> arguments : refused) {
    INFO(arguments.back());
    arguments.insert(arguments.begin(), {"shrink", file});
    const CliResult ran = run_cli(arguments);
    CHECK(ran.code == exit_code::usage);
    CHECK(ran.out.empty());
    CHECK_FALSE(ran.err.empty());
  }
}

TEST_CASE("shrink names the largest seed that a scenario file can have", "[shrink]") {
  const Scratch scratch;
  const std::string file = scratch.write(kLoad + "expect: [acked(checkout) > 999]\n"), limit = "9223372036854775807";
  CHECK(std::to_string(checked_output(run_cli({"shrink", file, "--max-runs", "1", "--seed", limit})).seed) == limit);
  const CliResult refused = run_cli({"shrink", file, "--seed", "9223372036854775808"});
  CHECK(refused.code == exit_code::usage);
  CHECK(contains(refused.err, limit));
}

TEST_CASE("shrink keeps the selected one of two checks with the same text", "[shrink]") {
  const Scratch scratch;
  const std::string file = scratch.write(kLoad + R"(timeline:
  - { at: 2s, expect: acked(checkout) > 999 }
  - { at: 4s, expect: acked(checkout) > 999 }
)");
  const CliResult shrunk = run_cli({"shrink", file, "--of", "2", "--jobs", "1"});
  CHECK(checked_output(shrunk).timeline.size() == 1);
  CHECK(contains(shrunk.out, "at: 4s"));
}

TEST_CASE("the checks of a shrunk scenario separate faults from expectations, and seeds by cause", "[shrink]") {
  // With some seeds, broker 1 is not the leader even without the crash.
  const std::string text = R"(name: leader
duration: 20s
topics: { orders: { assignment: [[1, 2, 3]] } }
timeline: [{ at: 3s, crash: broker 1 }, { at: 15s, expect: leader(orders-0) == 1 }]
)";
  const auto shrunk = shrink({std::make_shared<const Scenario>(scenario_of(text)), text, {}, "", 2000, 1, {}});
  REQUIRE(shrunk);
  using enum ShrunkScenario::Removal;
  CHECK(shrunk->removals == std::vector{passes, is_expectation});
  Node faultless = shrunk->root;
  remove_entries(faultless, 0, 1);
  const Scratch scratch;
  const auto failing_seeds = [&](const Node& root) {
    const std::string file = scratch.write(scenario_text(root));
    std::size_t count = 0;
    for (int seed = 2; seed <= 21; ++seed)
      if (run_cli({"run", file, "--quiet", "--seed", std::to_string(seed)}).code == exit_code::fails) ++count;
    return count;
  };
  CHECK(shrunk->failing_seeds == failing_seeds(shrunk->root));
  CHECK(shrunk->differing_seeds == failing_seeds(faultless));
  CHECK(shrunk->differing_seeds > 0);
}

TEST_CASE("shrink lowers the load under a bound that is a metric, but not under a fixed bound", "[shrink][soak]") {
  const Scratch scratch;
  const std::string file = scratch.write(kLoad + "consumers: { billing: { topics: [orders] } }\n");
  const auto duration = [&](const std::string& expectation) {
    return checked_output(run_cli({"shrink", file, "--jobs", "1", "--set", "expect=" + expectation})).duration;
  };
  CHECK(duration("delivered(billing) >= acked(checkout)") == 1s);
  CHECK(duration("999 < acked(checkout)") == 8s);
}

TEST_CASE("shrink removes the members before the one that crashes", "[shrink][soak]") {
  const Scratch scratch;
  const std::string file = scratch.write(R"(name: pause
duration: 12s
topics: { orders: { partitions: 4 } }
producers: { checkout: { topic: orders, rate: 10/s } }
consumers: { billing: { topics: [orders], members: 3, config: { session.timeout.ms: 10000 } } }
timeline: [{ at: 8s, crash: billing/3 }]
expect: [rebalance_pause(billing) < 5s]
)");
  CHECK(checked_output(run_cli({"shrink", file, "--jobs", "1"})).consumers.front().members.size() <= 2);
}

TEST_CASE("shrink takes the first failing seed of a result directory, and names its options in full", "[shrink]") {
  const Scratch scratch;
  const std::string file = scratch.write(R"(name: leader
duration: 1s
topics: { orders: {} }
variants: { secure: { cluster.config.sasl.jaas.config: hunter2 } }
)");
  const auto fails = [&](const std::string& set, int seed) {
    return run_cli({"run", file, "--quiet", "--set", set, "--seed", std::to_string(seed)}).code == exit_code::fails;
  };
  std::string set;
  for (const char* broker : {"1", "2", "3"})
    if (const std::string other = std::string{"expect=leader(orders-0) == "} + broker; !fails(other, 1)) set = other;
  int seed = 2;
  while (seed < 6 && !fails(set, seed)) ++seed;
  const std::string folder = file + ".out", config = "topics.orders.config={retention.ms: 60000}";
  run_cli({"run", file, "--quiet", "--set", set, "--set", config, "--seeds", "1..6", "--out", folder});
  const CliResult shrunk = run_cli({"shrink", folder, "--jobs", "1"});
  CHECK(checked_output(shrunk).seed == static_cast<std::uint64_t>(seed));
  CHECK(contains(shrunk.out, config));
  CHECK(run_cli({"shrink", folder, "--seed", "1"}).code == exit_code::usage);
}

TEST_CASE("two failures are the same only with the same invariant, or symptom and cause", "[shrink]") {
  const Failure loss{.expectation = "lost() == 0",
                     .value = "9",
                     .number = 9,
                     .side = Failure::Side::too_high,
                     .symptom = SymptomKind::lost,
                     .cause = Cause::initial_rebalance_delay};
  const auto changed = [](Failure failure, auto member, auto value) {
    failure.*member = value;
    return failure;
  };
  CHECK(is_same_failure(loss, changed(loss, &Failure::number, 1), false));
  CHECK_FALSE(is_same_failure(loss, changed(loss, &Failure::symptom, SymptomKind::failed), true));
  CHECK_FALSE(is_same_failure(loss, changed(loss, &Failure::cause, Cause::unknown), true));
  CHECK_FALSE(is_same_failure(loss, changed(loss, &Failure::side, Failure::Side::too_low), true));

  const Failure shortage = changed(loss, &Failure::side, Failure::Side::too_low);
  CHECK(is_same_failure(shortage, changed(shortage, &Failure::number, 1), true));
  CHECK_FALSE(is_same_failure(shortage, changed(shortage, &Failure::number, 1), false));

  const Failure violation{.invariant = "log.cpp:1: offsets rise"};
  CHECK(is_same_failure(violation, violation, false));
  CHECK_FALSE(is_same_failure(violation, {.invariant = "log.cpp:2: epochs rise"}, false));
  CHECK_FALSE(is_same_failure(loss, violation, false));
}

}  // namespace kafkasim::sim::shrink_test
