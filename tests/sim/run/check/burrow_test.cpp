#include "sim/run/check/burrow.hpp"

#include <string>

#include "tests/sim/run/expect/ask.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::sim::burrow_test {
namespace {

Instant at(std::int64_t seconds) { return kStart + Duration{seconds * 1'000'000'000}; }

/// Builds one commit every 5 s from pairs of offset and lag. The last commit is at 45 s.
CommitWindow trail(const std::vector<std::pair<std::int64_t, std::int64_t>>& commits) {
  CommitWindow result;
  std::int64_t second = 50 - 5 * std::ssize(commits);
  for (const auto& [offset, lag] : commits) {
    add_commit(result, {Offset{offset}, at(second), lag});
    second += 5;
  }
  return result;
}

struct StatusCase {
  const char* name;
  std::vector<std::pair<std::int64_t, std::int64_t>> commits;
  std::vector<std::int64_t> ends;
  std::int64_t now;
  const char* status;
};

const StatusCase kStatusCases[] = {
    {"no commit", {}, {100}, 50, "OK"},
    {"no lag now", {{10, 5}, {20, 5}, {100, 0}}, {90, 100}, 500, "OK"},
    {"no commit for longer than the window of commits", {{10, 5}, {20, 5}, {30, 5}}, {40, 50}, 56, "STOP"},
    {"no commit for long, but the offset was recently at the log end",
     {{10, 5}, {20, 5}, {30, 5}},
     {30, 50},
     56,
     "WARN"},
    {"no commit, but not for long enough", {{10, 5}, {20, 5}, {30, 5}}, {40, 50}, 54, "WARN"},
    {"the offset went back", {{10, 5}, {30, 5}, {20, 15}}, {40, 50}, 46, "REWIND"},
    {"the offset went back and recovered", {{30, 5}, {20, 15}, {30, 10}}, {40, 50}, 46, "OK"},
    {"the lag was 0 once", {{10, 0}, {20, 5}, {30, 6}}, {40, 50}, 46, "OK"},
    {"commits that do not move", {{10, 5}, {10, 6}, {10, 7}}, {40, 50}, 46, "STALL"},
    {"the lag never falls", {{10, 5}, {20, 5}, {30, 6}}, {40, 50}, 46, "WARN"},
    {"the lag falls", {{10, 9}, {20, 5}, {30, 6}}, {40, 50}, 46, "OK"},
};

}  // namespace

TEST_CASE("Burrow's status follows from the recent commits (M-5, M-6)", "[check][burrow]") {
  for (const StatusCase& row : kStatusCases) {
    INFO(row.name);
    CHECK(name(evaluate_commits(trail(row.commits), row.ends, at(row.now))) == row.status);
  }
}

TEST_CASE("Burrow keeps ten commits, and ten log end offsets sampled every ten seconds (M-4)", "[check][burrow]") {
  CommitWindow commits;
  for (std::int64_t i = 0; i < 12; ++i) add_commit(commits, {Offset{i}, at(i), 0});
  CHECK(commits.size() == 10);
  CHECK(commits.front().offset == Offset{2});
  LogEndSamples ends;
  ends.sample_until(5, at(0));
  ends.sample_until(7, at(9));
  CHECK(ends.ends() == std::vector<std::int64_t>{5});
  ends.sample_until(8, at(25));
  CHECK(ends.ends() == std::vector<std::int64_t>{5, 8, 8});
  ends.sample_until(9, at(1000));
  CHECK(ends.ends() == std::vector<std::int64_t>(10, 9));
}

TEST_CASE("a crashed consumer has status STOP after it has lagged without commits for long enough (M-8)",
          "[check][burrow][soak]") {
  const auto broken = [](const char* process, const std::string& line) {
    std::string text = R"(
name: nobody reads any more
duration: 5min
settle: 0s
topics: { t: {} }
producers: { p: { topic: t, rate: 100/s } }
consumers: { g: { topics: [t], process: PROCESS, config: { auto.offset.reset: earliest, max.poll.records: 50 } } }
timeline:
  - { id: kill, at: 120s, crash: g/1 }
)";
    text.replace(text.find("PROCESS"), 7, process);
    return testing::broken(text, {"burrow(g) == ERR", "burrow(g, t-0) == STOP", line});
  };
  // This consumer is a minute behind, so its offset matches no sampled log end. Its ten commits took about 45 s.
  CHECK(broken("20ms", "elapsed(kill, burrow(g) == ERR) between 38s and 55s") == "");
  // This consumer had kept up, so all ten sampled log ends must first be beyond its offset.
  CHECK(broken("0s", "elapsed(kill, burrow(g) == ERR) between 85s and 115s") == "");
}

}  // namespace kafkasim::sim::burrow_test
