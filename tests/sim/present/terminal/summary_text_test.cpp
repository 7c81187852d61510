#include "sim/present/terminal/summary_text.hpp"

#include "sim/analysis/story/story.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/present/terminal/table_lines.hpp"
#include "tests/sim/present/terminal/result_sample.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/snapshot.hpp"

namespace kafkasim::sim {

namespace {

// The cells of the lines with these labels.
std::vector<std::vector<std::string>> cells_of_rows(const PrintedTable& table, std::initializer_list<Figure> figures) {
  std::vector<std::vector<std::string>> cells;
  for (const TableLine& line : table.lines)
    for (const Figure figure : figures)
      if (line.label == row_of(figure).label) cells.push_back(line.cells);
  return cells;
}

}  // namespace

TEST_CASE("the verdict of one run", "[report]") {
  TextOptions options;
  options.columns = 100;
  options.next = {{"kafkasim run crash.yaml --seed 7 --out DIR; kafkasim plot DIR"}};
  testing::check_snapshot("summary", summary_text({sample_result()}, options));
}

TEST_CASE("variants stand side by side, their story is told once", "[report]") {
  Result safe = sample_result(), fast = sample_result();
  safe.variant = "acks-all";
  fast.variant = "acks-1";
  safe.delivery.clear();
  fast.delivery.clear();
  safe.records.front().second.set("lost", 0);
  safe.expectations = {{"acked(checkout) > 0", true, "60000", std::nullopt, "crash.yaml:21", 21}};
  fast.expectations = {{"lost(checkout) > 0", true, "4004", std::nullopt, "crash.yaml:20", 20},
                       safe.expectations.front()};
  fast.expectations.back().value = "59999";
  fast.story.push_back({kStart + 27'900ms, StoryKind::cut, story_clauses(sample_text("broker 1 truncates orders-0")),
                        story_clauses(sample_text("4,004 records"))});
  for (Result* result : {&safe, &fast}) {
    result->pending.clear();
    for (StoryLine& line : result->story) line.variants = {result->variant};
  }
  merge_variant_stories({&safe.story, &fast.story});
  testing::check_snapshot("summary-variants", summary_text({safe, fast}, {}));
}

TEST_CASE("a group without a committed offset has no committed lag", "[report]") {
  Result uncommitted = sample_result(), caught_up = sample_result();
  uncommitted.lag.front().second = caught_up.lag.front().second = {};
  caught_up.lag.front().second.measured = true;
  uncommitted.variant = "uncommitted";
  const PrintedTable table =
      measurement_table(std::vector{sample_result(), uncommitted, caught_up}, 1, TableRows::standard);
  CHECK(cells_of_rows(table, {Figure::peak_committed_lag}) ==
        std::vector<std::vector<std::string>>{{"17,180", "-", "0"}});
  CHECK(table.notes == std::vector{"uncommitted: " + say("summary.note.no-commit")});
}

TEST_CASE("the summary shows the compression ratio, and says when it assumed the payload", "[report]") {
  Result given = sample_result();
  given.records.front().second.uncompressed_bytes = 1000;
  given.records.front().second.compressed_bytes = 250;
  Result assumed = given;
  assumed.records.front().second.assumes_payload = true;
  const auto cells = cells_of_rows(measurement_table(std::vector{sample_result(), given, assumed}, 1, TableRows::all),
                                   {Figure::compression_ratio, Figure::assumed_payload});
  CHECK(cells == std::vector<std::vector<std::string>>{{"-", "25 %", "25 %"}, {"-", "-", "json"}});
}

TEST_CASE("escape sequences in the arguments of an event are shown as text", "[report]") {
  Result result = sample_result();
  result.story.front().reasons = story_clauses(clauses({sample_text("a"), sample_text("\x1b[31m")}));
  CHECK(summary_text({result}, {}).find('\x1b') == std::string::npos);
}

TEST_CASE("long names leave measures and values whole", "[report]") {
  Result result = sample_result();
  const std::string name = "payment-service-europe-production";
  result.records = {{name, result.records.front().second}, {"checkout", result.records.front().second}};
  result.records.back().second.set("lost", 0);
  TextOptions options;
  options.columns = 60;
  const std::string text = summary_text({result}, options);
  INFO(text);
  CHECK(text.find("(payment-service-") != std::string::npos);
  CHECK(text.find("production)") != std::string::npos);
  CHECK(text.find(" 4,004 of ") != std::string::npos);
  CHECK(text.find("...") == std::string::npos);
}

TEST_CASE("quiet: one line, and what fails", "[report]") {
  CHECK(quiet_text(sample_result(), {}) ==
        "FAIL  crash.yaml  seed 7  01234567\n      crash.yaml:20: lost(checkout) == 0   4004\n");
  Result good = sample_result();
  good.variant = "acks-1";
  good.expectations.erase(good.expectations.begin());
  CHECK(quiet_text(good, {}) == "ok    crash.yaml [acks-1]  seed 7  01234567\n");
}

TEST_CASE("many seeds: spread, and the first that fails", "[report]") {
  Result good = sample_result(), bad = sample_result();
  good.seed = 1;
  good.expectations.clear();
  good.records.front().second.set("lost", 0);
  bad.seed = 2;
  bad.shown.back().measured = Value::integer(1300);
  bad.shown.back().value = "1300";
  good.shown.push_back({"who leads", "2", Value::word("2")});
  bad.shown.push_back(good.shown.back());
  testing::check_snapshot("seeds", seeds_text({good, bad}, {}) + seeds_ending(std::vector{good, bad}, 2, {}));
  CHECK(seeds_text({good, good}, {}).ends_with(say("summary.seeds.no-checks", {{"seeds", "1..1"}}) + "\n"));
}

TEST_CASE("a producer with keys that reorders records shows the order within a key, even if it is kept", "[report]") {
  for (const bool keyed : {false, true})
    for (const int reordered : {0, 3}) {
      Result result = sample_result();
      RecordFigures& producer = result.records.front().second;
      producer.keyed = keyed;
      producer.set("reordered", reordered);
      const PrintedTable table = measurement_table(std::vector{result}, 1, TableRows::standard);
      const bool has_row = !cells_of_rows(table, {Figure::reordered_by_key}).empty();
      CHECK(has_row == (keyed && reordered > 0));
    }
}

TEST_CASE("a broker fault without a loss has a warning, unless the producer has acks=all", "[report]") {
  for (const bool acks_all : {false, true})
    for (const int lost : {0, 3}) {
      Result result = sample_result();
      result.has_broker_fault = true;
      result.total.set("lost", lost);
      result.records.front().second.awaits_followers = acks_all;
      const bool warns = table_text({result}, {.columns = 200}).find(say("summary.note.may-lose")) != std::string::npos;
      CHECK(warns == (!acks_all && lost == 0));
    }
}

TEST_CASE("many seeds: a rare harm has the number of its seeds", "[report]") {
  std::vector<Result> runs(20, sample_result());
  for (std::size_t i = 3; i < runs.size(); ++i) runs[i].records.front().second.set("lost", 0);
  runs[1].seed = 7;
  runs[1].records.front().second.set("lost", 5'000);
  const std::string note = say("summary.seeds.some", {{"count", 3}, {"seeds", 20}, {"worst", "7"}});
  CHECK(seeds_ending(runs, runs.size(), {.columns = 200}).find("5,000  (" + note) != std::string::npos);
}

TEST_CASE("many seeds: each expectation that fails somewhere, and how near the others came", "[report]") {
  std::vector<Result> runs(30, sample_result());
  for (std::size_t i = 0; i < runs.size(); ++i) {
    runs[i].seed = i + 1;
    runs[i].shown.clear();
    const std::int64_t ms = 20 + static_cast<std::int64_t>(i);
    runs[i].expectations = {
        {"lost(p) == 0", i != 3, i == 3 ? "7" : "0", {}, "s.yaml:5", 5, Value::integer(i == 3 ? 7 : 0)},
        {"gap(p) < 20ms", false, "late", {}, "s.yaml:6", 6, Value::duration(Duration{ms * 1'000'000})}};
  }
  testing::check_snapshot("seeds-failures", seeds_text(runs, {}));
}

TEST_CASE("no row is wider than the terminal, and commands can be pasted", "[report]") {
  Result result = sample_result();
  result.traits = {
      {"hasty", "partition.assignment.strategy=org.apache.kafka.clients.consumer.CooperativeStickyAssignor"}};
  TextOptions options;
  options.columns = 60;
  const std::string file = "'my scenarios/the leader dies; twice.yaml'";
  options.next = {{"kafkasim run " + file + " --out DIR; kafkasim plot DIR"},
                  {"kafkasim why crash.yaml 1", sample_text("the reason")},
                  {"kafkasim why 'a scenario with a long name.yaml'", sample_text("the reason")}};
  std::string text = summary_text({result}, options);
  INFO(text);
  CHECK(text.ends_with(R"(
  next: kafkasim run \
          'my scenarios/the leader dies; twice.yaml' \
          --out DIR;
        kafkasim plot DIR
        kafkasim why crash.yaml 1   (the reason)
        kafkasim why 'a scenario with a long name.yaml'
)"));
  text += seeds_text({result, result}, options) + seeds_ending(std::vector{result, result}, 2, options);
  for (std::size_t at = 0, end = 0; at < text.size(); at = end + 1) {
    end = text.find('\n', at);
    CHECK(width(text.substr(at, end - at)) <= 60);
  }
}

TEST_CASE("who reads what: one owner each, whatever members believe", "[report]") {
  Result result = sample_result();
  GroupFigures& group = result.groups.front().second;
  group.assignment = {{"billing/1", {"orders-0"}}, {"billing/2", {"orders-0", "orders-1"}}, {"billing/3", {}}};
  group.owners = {{"orders-0", "billing/1"}, {"orders-1", "billing/2"}};
  testing::check_snapshot("assignment", assignment_table_text({result}, {}));
}

TEST_CASE("the assignment has each variant, also if they do not fit side by side", "[report]") {
  std::vector<Result> variants;
  for (const std::string name : {"first", "second", "third", "fourth"}) {
    Result& result = variants.emplace_back(sample_result());
    result.variant = name;
    result.groups.front().second.assignment = {{"billing/1", {"the-topic-of-" + name + "-0"}}, {"billing/2", {}}};
    result.groups.front().second.owners = {{"the-topic-of-" + name + "-0", "billing/1"}};
  }
  const std::string text = assignment_table_text(variants, {.columns = 60});
  for (const Result& result : variants) {
    CHECK(text.find(" " + result.variant) != std::string::npos);
    CHECK(text.find("the-topic-of-" + result.variant) != std::string::npos);
  }
}

TEST_CASE("names are explained before the story uses them", "[report]") {
  Result result = sample_result();
  result.traits = {{"careful", "acks=all"}, {"hasty", "acks=1"}};
  CHECK(summary_text({result}, {.all_figures = true}).find("\n\n  careful   acks=all\n  hasty     acks=1\n\n") !=
        std::string::npos);
}

TEST_CASE("an event that only some variants have names them", "[report]") {
  Result a = sample_result(), b = sample_result();
  a.variant = "a";
  b.variant = "b";
  b.story.front().events.front().message = sample_text("broker 1 freezes");
  for (Result* result : {&a, &b})
    for (StoryLine& line : result->story) line.variants = {result->variant};
  merge_variant_stories({&a.story, &b.story});
  TextOptions options;
  testing::check_snapshot("story-variants", story_text({a, b}, options));
}

TEST_CASE("colours only when wanted", "[report]") {
  CHECK(summary_text({sample_result()}, {}).find('\x1b') == std::string::npos);
  TextOptions coloured;
  coloured.coloured = true;
  CHECK(summary_text({sample_result()}, coloured).find("\x1b[31mFAIL\x1b[0m") != std::string::npos);
}

}  // namespace kafkasim::sim
