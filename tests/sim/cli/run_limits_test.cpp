// Every command ends: the limits of a run, rejected input, and scenarios that could make a command hang or crash.
#include <filesystem>
#include <string>
#include <utility>
#include <vector>

#include "sim/advice/reruns/rerun_plan.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/run_cli.hpp"
#include "tests/support/scratch.hpp"

namespace kafkasim::sim {
namespace {

const std::string kLongRun =
    "name: x\nduration: 100h\ntopics: { t: {} }\nproducers: { p: { topic: t, rate: 100/s } }\n"
    "consumers: { g: { topics: [t] } }\n";

}  // namespace

TEST_CASE("--max-events and --timeout stop each command with status 4", "[cli]") {
  const testing::Scratch scratch;
  const std::string file = scratch.write(kLongRun);
  for (const std::vector<std::string>& limit :
       {std::vector<std::string>{"--max-events", "5000"}, std::vector<std::string>{"--timeout", "50ms"}})
    for (std::vector<std::string> command : std::vector<std::vector<std::string>>{{"run", file},
                                                                                  {"run", file, "--seeds", "2"},
                                                                                  {"why", file},
                                                                                  {"state", file, "--at", "99h"},
                                                                                  {"explore", file, "--crash", "g"}}) {
      command.append_range(limit);
      const testing::CliResult ran = testing::run_cli(command);
      INFO(command.front() << " " << ran.err);
      CHECK(ran.code == exit_code::limit);
      CHECK(ran.err.contains(limit.front()));
    }
  CHECK(testing::run_cli({"run", file, "--set", "duration=1s"}).code == exit_code::holds);  // no limit is left over
}

TEST_CASE("a list of records that would exhaust the memory ends the run with its place", "[cli][soak]") {
  const testing::Scratch scratch;
  const std::string base =
      "name: x\nduration: 2s\nproducers: { p: { topic: t, rate: 5/s } }\n"
      "topics: { t: { preload: { records: 900000, batch: 5000 } }, u: { preload: { records: 2000000, batch: 5000 } } "
      "}\n"
      "show:\n  - log_end(t-0)\n";
  for (const char* line : {"offsets(u)", "max(count(offsets(t)))"}) {
    const std::string file = scratch.write(base + "  - " + line + "\n");
    const testing::CliResult result = testing::run_cli({"run", file});
    CHECK(result.code == exit_code::usage);
    CHECK(result.err.contains(file + ":7: offsets("));
  }
}

TEST_CASE("a refused transaction marker causes few events", "[cli]") {
  const testing::Scratch scratch;
  const std::string file = scratch.write(R"(name: x
duration: 60s
topics: { t: { assignment: [[1, 2]], config: { min.insync.replicas: 2 } } }
producers: { x: { topic: t, config: { transactional.id: x } } }
timeline:
  - { at: 1s, begin: x }
  - { send: x, records: 1 }
  - { at: 3s, shutdown: broker 2, for: 40s }
  - { at: 5s, commit: x }
expect: [log_end(t-0) == 1 at 40s, high_watermark(t-0) == 2 at 50s]
)");
  CHECK(testing::run_cli({"run", file, "--max-events", "15000"}).code == exit_code::holds);
}

TEST_CASE("a stopped command keeps the runs that it has finished", "[cli]") {
  const testing::Scratch scratch;
  const std::string file = scratch.write(kLongRun + "variants: { short: { duration: 1s }, long: {} }\n");
  CHECK(testing::run_cli({"run", file, "--max-events", "20000", "--out", scratch.path("o")}).code == exit_code::limit);
  CHECK(std::filesystem::exists(scratch.path("o/short/result.json")));
  CHECK_FALSE(std::filesystem::exists(scratch.path("o/long")));
}

TEST_CASE("why and explore end when a what-if run changes the course of a script", "[cli][soak]") {
  CHECK(testing::run_cli({"why", "idempotent-or-transactional"}).code == exit_code::holds);
  CHECK(testing::run_cli({"explore", "dead-letters-twice", "--crash", "billing"}).code == exit_code::fails);
}

TEST_CASE("why confirms a fix with fewer seeds if the run is long", "[cli]") {
  for (const auto& [events, extra_seeds] : {std::pair{20'000U, 4U}, {600'000U, 2U}, {8'000'000U, 0U}}) {
    Result run;
    run.events = events;
    WhatIfPlan plan;
    SearchBudget budget;
    limit_search(plan, budget, 0, run);
    CHECK(plan.extra_seeds == extra_seeds);
    CHECK(budget.has_cut_search == (extra_seeds < 4));
    CHECK(plan.affordable(3, run) == 3);
    budget.spent = budget.total;
    CHECK(plan.affordable(3, run) == 0);
    CHECK(budget.has_cut_search);
  }
}

TEST_CASE("assign rejects a name with a control character", "[cli]") {
  const testing::CliResult ran = testing::run_cli({"assign", "range", "--topic", "t:2", "--member", "a\x1b:t"});
  CHECK(ran.code == exit_code::usage);
  CHECK(!(ran.out + ran.err).contains('\x1b'));
}

TEST_CASE("state shows escape sequences as text", "[cli]") {
  const testing::Scratch scratch;
  const std::string file = scratch.write("name: \"a \\e[31m\\a\"\nduration: 2s\ntopics: { t: {} }\n");
  CHECK(testing::run_cli({"state", file, "--at", "1s"}).out.find_first_of("\x1b\a") == std::string::npos);
}

}  // namespace kafkasim::sim
