// The forms that Java and RE2 add to the patterns of ECMAScript. tests/fuzz/parsers.cpp compares the others with
// std::regex.
#include "sim/scenario/literals/topic_pattern.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::sim::pattern_test {

TEST_CASE("patterns have quotations, flags, named groups and categories", "[scenario]") {
  struct Row {
    const char *pattern, *matched, *other;
  };
  const Row rows[] = {
      {R"(\Qa.b\E)", "a.b", "axb"},  {R"(\Qa.\E+)", "a..", "a.a."},
      {R"(x\Q(\)", R"(x(\)", "x("},  {R"(\\Q)", R"(\Q)", "Q"},
      {"(?i)PAY.*", "pay-1", "day"}, {"a(?i)b", "aB", "Ab"},
      {"(?i:a)b", "Ab", "AB"},       {"((?i)a)b", "Ab", "AB"},
      {"(?i)a(?-i)b", "Ab", "AB"},   {"(?i)[^a]", "b", "A"},
      {"(?s)a.", "a\n", "a"},        {"(?P<x>a)(?<y>b)", "ab", "a"},
      {R"(\Aa\z)", "a", "Aaz"},      {R"(\p{Lu}\pN\PL)", "A1-", "a1-"},
  };
  for (const auto& [text, matched, other] : rows) {
    CAPTURE(text);
    const TopicPattern pattern{text};
    std::int64_t budget = 10'000;
    CHECK(pattern.is_valid_on_broker());
    CHECK(pattern.matches(matched, budget));
    CHECK_FALSE(pattern.matches(other, budget));
  }
  for (const char* text : {"(?", "(?)", "(?x)a", "(?i-)a", "(?<=a)b", "(?<>a)", "(?P<a", R"(\p{Klingon})"}) {
    CAPTURE(text);
    CHECK_FALSE(TopicPattern{text}.problem().empty());
  }
  CHECK(TopicPattern{"(?!a).*"}.problem().empty());
  CHECK_FALSE(TopicPattern{"(?!a).*"}.is_valid_on_broker());
}

}  // namespace kafkasim::sim::pattern_test
