// The story of each scenario in stories.txt, whose header explains the patterns. The wording in wording.txt is a
// snapshot that KAFKASIM_REWRITE=1 updates.
#include "sim/analysis/story/story.hpp"

#include <algorithm>
#include <map>
#include <string>
#include <vector>

#include "sim/commands/runner/recorded_run.hpp"
#include "sim/common/text/catalogue.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/present/terminal/summary_text.hpp"
#include "tests/sim/scenario/reader/load.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/run.hpp"

namespace kafkasim::sim {
namespace {

// A message with the values of its arguments, or a pattern for one.
struct StoryClause {
  std::string id;
  std::map<std::string, std::string> arguments{};
  bool in_reason = false;
};

std::vector<std::string> split_at(std::string text, std::string_view separator) {
  std::vector<std::string> parts;
  for (std::size_t end = 0; (end = text.find(separator)) != std::string::npos; text.erase(0, end + separator.size()))
    parts.push_back(text.substr(0, end));
  if (!text.empty()) parts.push_back(text);
  return parts;
}

std::string argument_value(const MessageArgument& argument) {
  if (argument.type == MessageArgument::Type::duration) return short_duration(Duration{argument.number});
  if (argument.type == MessageArgument::Type::time) return instant_text(at_nanoseconds(argument.number));
  if (argument.type != MessageArgument::Type::names) return std::to_string(argument.number);
  std::vector<std::string> names = argument.names;
  std::sort(names.begin(), names.end());
  std::string value;
  for (const std::string& name : names) value += (value.empty() ? "" : "+") + name;
  return value;
}

void collect_clauses(const Message& message, bool in_reason, std::vector<StoryClause>& found) {
  StoryClause clause{std::string{message.id()}, {}, in_reason};
  for (const MessageArgument& argument : message.arguments()) {
    for (const Message& part : argument.messages) collect_clauses(part, in_reason, found);
    if (argument.messages.empty()) clause.arguments[std::string{argument.name}] = argument_value(argument);
  }
  if (message && message.id() != "clauses") found.push_back(clause);
}

// The clause "line" holds the line's own fields.
std::vector<StoryClause> clauses_of_line(const StoryLine& line, std::size_t all_variants) {
  const std::string variants = line.variants.size() < all_variants ? joined(line.variants) : "";
  std::vector<StoryClause> found{
      {"line", {{"variants", variants}, {"entry", line.entry}, {"repeats", std::to_string(line.repeats)}}}};
  collect_clauses(line.message, false, found);
  collect_clauses(line.reason, true, found);
  return found;
}

std::vector<StoryClause> parse_story_pattern(const std::string& text) {
  std::vector<StoryClause> pattern;
  bool in_reason = false;
  for (const std::string& part : split_at(text, " because ")) {
    for (const std::string& written : split_at(part, " & ")) {
      const std::size_t open = written.find('(');
      StoryClause& clause = pattern.emplace_back(StoryClause{written.substr(0, open), {}, in_reason});
      INFO(clause.id);
      CHECK((clause.id == "line" || find_template(clause.id) != nullptr));
      if (open == std::string::npos) continue;
      for (const std::string& argument : split_at(written.substr(open + 1, written.size() - open - 2), ", "))
        clause.arguments[argument.substr(0, argument.find('='))] = argument.substr(argument.find('=') + 1);
    }
    in_reason = true;
  }
  return pattern;
}

bool line_matches(const std::vector<StoryClause>& line, const std::vector<StoryClause>& pattern) {
  return std::all_of(pattern.begin(), pattern.end(), [&](const StoryClause& wanted) {
    return std::any_of(line.begin(), line.end(), [&](const StoryClause& clause) {
      return clause.id == wanted.id && clause.in_reason == wanted.in_reason &&
             std::includes(clause.arguments.begin(), clause.arguments.end(), wanted.arguments.begin(),
                           wanted.arguments.end());
    });
  });
}

std::string clauses_text(const std::vector<StoryClause>& line) {
  std::string text;
  for (std::size_t i = 0; i < line.size(); ++i) {
    std::string arguments;
    for (const auto& [name, value] : line[i].arguments)
      if (!value.empty()) arguments += (arguments.empty() ? "" : ", ") + name + "=" + value;
    if (i > 0) text += line[i].in_reason == line[i - 1].in_reason ? " & " : " because ";
    text += line[i].id + "(" + arguments + ")";
  }
  return text;
}

std::vector<Result> run_story_case(const std::string& yaml) {
  std::vector<Result> results;
  for (const auto& scenario : testing::load_text("name: story\n" + yaml))
    results.push_back(*run_recorded(scenario, {}));
  std::vector<std::vector<StoryLine>*> stories;
  for (Result& result : results) stories.push_back(&result.story);
  merge_variant_stories(stories);
  return results;
}

void check_story(const std::vector<Result>& results, const std::string& expected) {
  std::vector<std::vector<StoryClause>> lines;
  std::string shown;
  for (const Result& result : results)
    for (const StoryLine& line : result.story)
      if (!line.minor && (line.variants.empty() || line.variants.front() == result.variant))
        shown += clauses_text(lines.emplace_back(clauses_of_line(line, results.size()))) + "\n";
  auto next = lines.begin();
  for (const std::string& text : split_at(expected, "\n")) {
    if (text.empty()) continue;
    INFO(shown << "pattern: " << text);
    const bool forbidden = text.starts_with("! ");
    const std::vector<StoryClause> pattern = parse_story_pattern(text.substr(forbidden ? 2 : 0));
    const auto found = std::find_if(forbidden ? lines.begin() : next, lines.end(),
                                    [&](const std::vector<StoryClause>& line) { return line_matches(line, pattern); });
    const bool present = found != lines.end();
    CHECK(present != forbidden);
    if (present && !forbidden) next = found + 1;
  }
}

StoryLine note_line(Duration at, const std::string& text, int weight) {
  return {kStart + at, StoryKind::election, {"story.note", {{"text", text}}}, {}, weight};
}

}  // namespace

TEST_CASE("a story shows the events of a run with their reasons", "[story]") {
  const std::string snapshot_path = test::source_path("tests/sim/analysis/story/wording.txt");
  std::vector<test::Case> snapshots = test::read_cases(snapshot_path);
  std::size_t compared = 0;
  for (const test::Case& story : test::read_cases(test::source_path("tests/sim/analysis/story/stories.txt"))) {
    INFO(story.title);
    const std::vector<Result> results = run_story_case(story.input);
    check_story(results, story.expected);
    for (test::Case& snapshot : snapshots) {
      if (snapshot.title != story.title) continue;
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

TEST_CASE("a decisive line stays, and so does the line of its cause", "[story]") {
  std::vector<StoryLine> lines;
  for (int i = 1; i <= 8; ++i)
    lines.emplace_back(note_line(i * 1s, std::to_string(i), 10)).event = static_cast<std::uint64_t>(i);
  lines[2].weight = 20;
  lines[6].weight = kAlwaysShownWeight;
  lines[6].cause = 4;
  mark_minor(lines, 3);
  std::string kept;
  for (const StoryLine& line : lines) kept += line.minor ? "" : line.text();
  CHECK(kept == "347");
  mark_minor(lines, 8);
  CHECK(std::none_of(lines.begin(), lines.end(), [](const StoryLine& line) { return line.minor; }));
}

TEST_CASE("variants share a line that has the same messages at nearly the same time", "[story]") {
  std::vector<StoryLine> a{note_line(10s, "x", 50), note_line(20s, "y", 50), note_line(30s, "x", 50)};
  std::vector<StoryLine> b{note_line(10'050ms, "x", 50), note_line(22s, "y", 50), note_line(30s, "x", 50)};
  for (StoryLine& line : a) line.variants = {"a"};
  for (StoryLine& line : b) line.variants = {"b"};
  a[0].reason = {"story.after", {{"span", Duration{9'001ms}}}};  // both are printed as 9 s
  b[0].reason = {"story.after", {{"span", Duration{9'002ms}}}};
  merge_variant_stories({&a, &b});
  using Names = std::vector<std::string>;
  CHECK(a[0].variants == Names{"a", "b"});
  CHECK(a[0].spread == 50ms);
  CHECK(a[1].variants == Names{"a"});
  CHECK(b[1].variants == Names{"b"});
  CHECK(a[2].variants == Names{"a", "b"});
  CHECK(a[2].spread == 0s);
}

}  // namespace kafkasim::sim
