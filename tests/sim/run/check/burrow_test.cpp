#include "sim/run/check/burrow.hpp"

#include <string>

#include "tests/sim/run/expect/ask.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::sim::burrow_test {
namespace {

Instant at(std::int64_t seconds) { return kStart + Duration{seconds * 1'000'000'000}; }

/// One commit every 5 s, the last at 45 s: (offset, lag) of each.
CommitWindow trail(const std::vector<std::pair<std::int64_t, std::int64_t>>& commits) {
  CommitWindow all;
  std::int64_t second = 50 - 5 * std::ssize(commits);
  for (const auto& [offset, lag] : commits) {
    add_commit(all, {Offset{offset}, at(second), lag});
    second += 5;
  }
  return all;
}

struct Judged {
  const char* name;
  std::vector<std::pair<std::int64_t, std::int64_t>> commits;
  std::vector<std::int64_t> ends;
  std::int64_t now;
  const char* says;
};

const Judged kJudged[] = {
    {"no commit", {}, {100}, 50, "OK"},
    {"no lag now", {{10, 5}, {20, 5}, {100, 0}}, {90, 100}, 500, "OK"},
    {"silent for longer than its commits took", {{10, 5}, {20, 5}, {30, 5}}, {40, 50}, 56, "STOP"},
    {"... but it stood at the end lately", {{10, 5}, {20, 5}, {30, 5}}, {30, 50}, 56, "WARN"},
    {"not silent for long enough", {{10, 5}, {20, 5}, {30, 5}}, {40, 50}, 54, "WARN"},
    {"it went back", {{10, 5}, {30, 5}, {20, 15}}, {40, 50}, 46, "REWIND"},
    {"it went back and is there again", {{30, 5}, {20, 15}, {30, 10}}, {40, 50}, 46, "OK"},
    {"the lag was 0 once", {{10, 0}, {20, 5}, {30, 6}}, {40, 50}, 46, "OK"},
    {"commits that do not move", {{10, 5}, {10, 6}, {10, 7}}, {40, 50}, 46, "STALL"},
    {"the lag never falls", {{10, 5}, {20, 5}, {30, 6}}, {40, 50}, 46, "WARN"},
    {"the lag falls", {{10, 9}, {20, 5}, {30, 6}}, {40, 50}, 46, "OK"},
};

}  // namespace

TEST_CASE("what Burrow says of commits (M-5, M-6)", "[check][burrow]") {
  for (const Judged& row : kJudged) {
    INFO(row.name);
    CHECK(name(evaluate_commits(trail(row.commits), row.ends, at(row.now))) == row.says);
  }
}

TEST_CASE("ten commits are kept, and ten looks at the log end, one every ten seconds (M-4)", "[check][burrow]") {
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

TEST_CASE("a dead consumer has stopped once it has been silent and behind for long enough (M-8)", "[check][burrow]") {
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
  // One that is a minute behind, so no look at the log end finds it there: ten commits took some 45 s.
  CHECK(broken("20ms", "elapsed(kill, burrow(g) == ERR) between 38s and 55s") == "");
  // One that had kept up: ten looks at the log end have to find it behind.
  CHECK(broken("0s", "elapsed(kill, burrow(g) == ERR) between 85s and 115s") == "");
}

}  // namespace kafkasim::sim::burrow_test
