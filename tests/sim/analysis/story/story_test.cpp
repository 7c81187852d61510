// The story of each scenario in stories.txt. The wording in wording.txt is a
// snapshot that KAFKASIM_REWRITE=1 updates.
#include <algorithm>
#include <string>
#include <vector>

#include "core/base/stable_order.hpp"
#include "sim/analysis/story/story.hpp"
#include "sim/api/run.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/present/terminal/summary_text.hpp"
#include "tests/sim/scenario/reader/load.hpp"
#include "tests/support/analysis_json.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/json_patterns.hpp"
#include "tests/support/run.hpp"

namespace kafkasim::sim {
namespace {

std::vector<Result> run_story_case(const std::string& yaml) {
  std::vector<Result> results;
  for (const auto& scenario : testing::load_text("name: story\n" + yaml))
    results.push_back(*run_scenario(scenario, {}));
  std::vector<std::vector<StoryLine>*> stories;
  for (Result& result : results) stories.push_back(&result.story);
  merge_variant_stories(stories);
  return results;
}

// The story has no line on a wait, so the test adds one. The waits of a client that overlap share their partitions.
std::vector<StoryLine> with_waits(const Result& result) {
  std::vector<StoryLine> lines = result.story;
  for (std::size_t i = 0; i < result.findings.size(); ++i) {
    const Finding& wait = result.findings[i];
    if (!is_wait(wait.kind) || wait.weight == 0) continue;
    StoryLine line{.at = wait.stamp.at, .events = story_clauses(wait.symptom), .findings = {i}};
    if (!result.variant.empty()) line.variants = {result.variant};
    for (const Finding& other : result.findings)
      if (other.weight > 0 && 2 * shared_time({wait.from, wait.to}, {other.from, other.to}) > wait.to - wait.from)
        line.events.front().message.absorb(
            Message{other.symptom}.set({"time", Duration{wait.amount}}).set({"count", wait.amount}));
    lines.push_back(std::move(line));
  }
  stable_order(lines, [](const StoryLine& a, const StoryLine& b) { return a.at < b.at; });
  return lines;
}

// The lines of the story without their repeats, as a JSON list. The line of a finding gets its causes and its steps.
std::string shown_lines(const std::vector<Result>& results) {
  nlohmann::json lines = nlohmann::json::array();
  for (const Result& result : results)
    for (const StoryLine& line : with_waits(result)) {
      if (line.repeated || (!line.variants.empty() && line.variants.front() != result.variant)) continue;
      lines.push_back(
          {{"at_s", (line.at - kStart) / 1s},
           {"timeline", line.is_in_timeline()},
           {"entry", line.entry},
           {"repeats", line.repeats},
           {"message", test::message_tree(line.message())},
           {"reason", line.findings.empty() ? test::message_tree(line.reason())
                                            : test::finding_tree(result.findings[line.findings.front()])["reason"]}});
      if (line.variants.size() < results.size()) lines.back()["variants"] = joined(line.variants);
    }
  return lines.dump();
}

StoryLine note_line(Duration at, const std::string& text) {
  return {kStart + at, StoryKind::election, story_clauses({"story.note", {{"text", text}}})};
}

}  // namespace

TEST_CASE("a story shows the events of a run with their reasons", "[story][table]") {
  const std::string snapshot_path = test::source_path("tests/sim/analysis/story/wording.txt");
  std::vector<test::Case> snapshots = test::read_cases(snapshot_path);
  std::size_t compared = 0;
  for (const test::Case& story : test::read_cases(test::source_path("tests/sim/analysis/story/stories.txt"))) {
    const auto is_its_snapshot = [&](const test::Case& snapshot) { return snapshot.title == story.title; };
    if (std::ranges::none_of(snapshots, is_its_snapshot) && !testing::runs_row(story.title, 8)) continue;
    INFO(story.title);
    const std::vector<Result> results = run_story_case(story.input);
    const std::string lines = shown_lines(results);
    INFO(lines);
    CHECK(test::unmet_patterns(lines, story.expected) == "");
    for (test::Case& snapshot : snapshots) {
      if (!is_its_snapshot(snapshot)) continue;
      const std::string text = story_text(results, {});
      if (test::rewrites_cases()) snapshot.expected = text;
      CHECK(text == snapshot.expected);
      ++compared;
    }
  }
  CHECK(compared > 0);
  CHECK(compared == snapshots.size());
  if (test::rewrites_cases()) test::write_cases(snapshot_path, snapshots);
}

TEST_CASE("a note has its own time, also when no event happens then", "[story]") {
  const std::vector<StoryLine> story =
      run_story_case("duration: 60s\ntopics: { t: {} }\ntimeline: [{ at: 20.5s, note: a word }]\n").front().story;
  REQUIRE(story.size() == 1);
  CHECK(story.front().at == kStart + 20'500ms);
}

TEST_CASE("each clause has the type, the machine and the fault of its fact", "[story]") {
  const std::vector<StoryLine> story =
      run_story_case(
          "duration: 30s\ntopics: { t: { assignment: [[1, 2, 3]] } }\ntimeline: [{ at: 5s, crash: broker 1 }]\n")
          .front()
          .story;
  const StoryClause& crash = story.at(0).events.at(0);
  const StoryLine& failover = story.at(1);
  REQUIRE(crash.faults.size() == 1);
  CHECK(failover.type() == ClauseType::fenced);
  CHECK(failover.events.at(0).hosts == crash.hosts);
  CHECK(failover.events.at(1).type == ClauseType::leader);
  CHECK(failover.events.at(1).hosts != crash.hosts);
  CHECK(failover.reasons.at(0).decision == Decision::broker_session_expired);
  CHECK(failover.reasons.at(1).type == ClauseType::fault);
  CHECK(failover.reasons.at(1).faults == crash.faults);
}

TEST_CASE("a folded line says that it happens again only if its repeats have the same names", "[story]") {
  for (const bool same : {true, false}) {
    std::vector<StoryLine> lines;
    for (int i = 1; i <= 100; ++i) lines.push_back(note_line(i * 1s, std::to_string(same ? 0 : i)));
    fold_repeats(lines, {});
    CHECK(std::ranges::count_if(lines, [](const StoryLine& line) { return line.is_in_timeline(); }) == 1);
    CHECK(lines.front().repeats == 99);
    CHECK((lines.front().repetition.id() == "story.repeats.same") == same);
  }
}

TEST_CASE("variants share a line that has the same messages at nearly the same time", "[story]") {
  std::vector<StoryLine> a{note_line(10s, "x"), note_line(20s, "y"), note_line(30s, "x")};
  std::vector<StoryLine> b{note_line(10'050ms, "x"), note_line(22s, "y"), note_line(30s, "x")};
  for (StoryLine& line : a) line.variants = {"a"};
  for (StoryLine& line : b) line.variants = {"b"};
  a[0].reasons = story_clauses({"story.after", {{"span", Duration{9'001ms}}}});  // both are printed as 9 s
  b[0].reasons = story_clauses({"story.after", {{"span", Duration{9'002ms}}}});
  merge_variant_stories({&a, &b});
  using Names = std::vector<std::string>;
  CHECK(a[0].variants == Names{"a", "b"});
  CHECK(a[1].variants == Names{"a"});
  CHECK(b[1].variants == Names{"b"});
  CHECK(a[2].variants == Names{"a", "b"});
}

}  // namespace kafkasim::sim
