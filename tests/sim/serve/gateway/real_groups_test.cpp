// The problems, the pauses and the lag of a real group, and the removal of its members.
#include <algorithm>

#include "tests/sim/serve/gateway/reader_script.hpp"

namespace kafkasim::sim::wire::real_groups_test {
namespace {

const Problem& problem_of(const Result& result, std::string_view metric) {
  const auto found = std::ranges::find_if(result.problems,
                                          [metric](const Problem& problem) { return id_of(problem.figure) == metric; });
  REQUIRE(found != result.problems.end());
  CHECK(result.failed_claims.empty());
  return *found;
}

Cause cause_of(const Result& result, const Problem& problem) {
  REQUIRE(problem.parts.size() == 1);
  return result.findings[problem.parts.front().findings.front()].explanation.cause;
}

}  // namespace

TEST_CASE("the missing records of a real group are a problem with a cause", "[serve]") {
  ReaderScript reader{kNoDelay};
  Cause cause = Cause::committed_before_processing;
  SECTION("it commits first") { reader.process({0, 1}); }
  SECTION("later records are done first") {
    reader.process({0, 3});
    cause = Cause::committed_past_unfinished;
  }
  reader.commit_as_member(4);
  reader.restart(2s, 4);
  const Result result = reader.verdict();
  const Problem& problem = problem_of(result, "unprocessed");
  CHECK(&problem == &result.problems.front());
  CHECK(problem.total == 2);
  CHECK(cause_of(result, problem) == cause);
  CHECK(result.outside->groups.front().second["committed_early"] == 2);
}

TEST_CASE("a commit below the committed offset counts unless a seek explains it", "[serve]") {
  ReaderScript reader{kNoDelay};
  std::int64_t backward = 0;
  reader.commit_as_member(4);
  SECTION("it repeats an old commit") {
    reader.commit_as_member(2);
    backward = 1;
  }
  SECTION("the next owner follows the old commit") {
    reader.commit_as_member(2);
    reader.restart(2s, 2);
    backward = 1;
  }
  SECTION("it seeks first") {
    reader.fetch(0);
    reader.commit_as_member(2);
  }
  SECTION("it seeks afterwards") {
    reader.commit_as_member(2);
    reader.fetch(2);
  }
  SECTION("a new member commits its start") {
    reader.leave();
    reader.start();
    reader.commit_as_member(2);
  }
  CHECK(reader.verdict().outside->groups.front().second.known("backward_commits") == backward);
}

TEST_CASE("the unprocessed records of a real group have a place", "[serve]") {
  ReaderScript reader{kNoDelay};
  std::int64_t first = 0, last = 0;
  SECTION("at the start") {
    reader.process({1, 2, 3});
    first = 1;
  }
  SECTION("between others") { reader.process({0, 3}); }
  SECTION("before the stop") {
    reader.process({0, 1});
    last = 2;
  }
  SECTION("after a restart") {
    reader.process({0, 1});
    reader.restart(2s, 2);
    reader.process({3});
    first = 1;
  }
  reader.commit_as_member(4);
  const OutsideGroupFigures figures = reader.verdict().outside->groups.front().second;
  CHECK(figures.known("unprocessed_first") == first);
  CHECK(figures.known("unprocessed_last") == last);
}

TEST_CASE("a record that a real group drops proves no early commit", "[serve]") {
  ReaderScript reader{kNoDelay};
  reader.process({0, 2, 3});
  reader.commit_as_member(4);
  const Result result = reader.verdict();
  CHECK(problem_of(result, "unprocessed").total == 1);
  CHECK(result.outside->groups.front().second["late_lines"] == 0);
  for (const Finding& finding : result.findings) {
    CHECK(finding.explanation.cause != Cause::committed_past_unfinished);
    CHECK(finding.explanation.cause != Cause::committed_before_processing);
  }
}

TEST_CASE("a real group without commits leaves the records before its next start behind", "[serve]") {
  ReaderScript reader{kNoDelay};
  reader.process({0});
  reader.produce(testing::batch_of({"e", "f"}));
  reader.restart(2s, 6);
  const Result result = reader.verdict();
  CHECK(problem_of(result, "unprocessed").total == 3);
  CHECK(problem_of(result, "skipped").total == 2);
}

TEST_CASE("a lasting lag of a real group is a problem only above one offset for each partition", "[serve]") {
  for (const int lag : {1, 2}) {
    ReaderScript reader{kNoDelay};
    reader.commit_as_member(4 - lag);
    reader.client.wait(20s);
    CHECK(reader.verdict().problems.empty() == (lag == 1));
  }
}

TEST_CASE("a real group that resumes elsewhere skips or repeats records", "[serve]") {
  ReaderScript reader{kNoDelay};
  reader.process({0, 1, 2, 3});
  reader.commit_as_member(2);
  reader.produce(testing::batch_of({"e", "f"}));
  SECTION("at its committed offset") {
    reader.restart(2s, 2);
    reader.process({2, 3});
    const Result result = reader.verdict();
    CHECK(problem_of(result, "processed_again").total == 2);
    CHECK(cause_of(result, problem_of(result, "processed_again")) == Cause::resumed_at_the_commit);
    CHECK(problem_of(result, "unread").total == 2);
    CHECK(result.outside->groups.front().second["peak_committed_lag"] == 4);
  }
  SECTION("beyond it") {
    reader.restart(2s, 6);
    reader.commit_as_member(6);
    const Result result = reader.verdict();
    CHECK(problem_of(result, "skipped").total == 2);
    CHECK(cause_of(result, problem_of(result, "skipped")) == Cause::told_to_go_forward);
  }
}

TEST_CASE("a partition of a real group pauses from its release until the next fetch", "[serve]") {
  ReaderScript reader{kNoDelay};
  reader.restart(2500ms, 0);
  CHECK(Duration{problem_of(reader.verdict(), "pause").total} == 2500ms);
}

TEST_CASE("a partition of a real group pauses while the next consumer waits in vain", "[serve]") {
  ReaderScript reader{kNoDelay};
  reader.disconnect(0);
  // The group waits for the first member, whose session lasts for 30 s.
  reader.ask_to_join();
  reader.client.wait(5s);
  reader.disconnect(0);
  const Duration pause{problem_of(reader.verdict(), "pause").total};
  CHECK((5s <= pause && pause <= 5500ms));
}

TEST_CASE("a partition of a real group pauses while its next owner does not fetch", "[serve]") {
  ReaderScript reader{kNoDelay};
  reader.leave();
  reader.start();
  reader.client.wait(5s);
  reader.leave();
  CHECK(Duration{problem_of(reader.verdict(), "pause").total} == 5300ms);  // each request takes 100 ms
}

TEST_CASE("a member of the consumer protocol has a partition until it acknowledges the revocation", "[serve]") {
  Script script;
  std::int64_t epoch = 0;
  const auto heartbeat = [&](const char* topic, bool owns_nothing) {
    const Data* response = script.ask(68, 1, [&](Data& request) {
      request.set_text("group", "g").set_text("member", "m").set("member_epoch", epoch);
      request.set("rebalance_timeout", 60'000).push_text("subscription", topic);
      if (owns_nothing) request.edit("topics");
    });
    REQUIRE(error_in(*response) == ErrorCode::NONE);
    epoch = (*response)["member_epoch"].number();
  };
  heartbeat("t", true);
  script.fetch(0);
  script.client.wait(2s);
  heartbeat("other", false);  // the response has an assignment without t-0
  script.client.wait(10s);
  heartbeat("other", true);
  script.client.wait(2s);
  heartbeat("t", false);
  script.fetch(0);
  CHECK(Duration{problem_of(script.verdict(), "pause").total} == 2200ms);
}

TEST_CASE("a figure that a real group does not show is unknown", "[serve]") {
  ReaderScript reader{kNoDelay};
  SECTION("without witness lines") {
    reader.commit_as_member(3);
    const Result result = reader.verdict();
    const OutsideGroupFigures& group = result.outside->groups.front().second;
    CHECK(!group.known("unprocessed"));
    CHECK(!group.known("processed"));
    CHECK(group["commits_one_too_low"] == 1);
    CHECK(result.problems.empty());
  }
  SECTION("without commits") {
    const OutsideGroupFigures group = reader.verdict().outside->groups.front().second;
    CHECK(!group.known("peak_committed_lag"));
    CHECK(group["commits_one_too_low"] == 0);
  }
}

TEST_CASE("remove_members is repeated until a coordinator accepts it", "[serve]") {
  for (const std::string fault : {"crash", "power_loss", "freeze", "note"}) {
    INFO(fault);
    ReaderScript reader{std::string{kNoDelay} + "timeline: [{ at: 1s, " + fault +
                  ": broker 1 }, { at: 1100ms, remove_members: app }, { at: 20s, expect: members(g) == 0 }]"};
    reader.client.wait(20s);  // the session would last for 30 s
    const Result result = reader.verdict();
    CHECK(result.expectations.front().holds);
    for (const RunWarning& warning : result.warnings) CHECK(!warning.text().contains("remove_members"));
  }
}

}  // namespace kafkasim::sim::wire::real_groups_test
