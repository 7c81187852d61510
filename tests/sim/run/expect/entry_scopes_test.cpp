// The time scopes of expectations. `at ID` is the moment just before that entry acts, after all earlier events,
// including those at the same time. A function over time covers only the scope that follows it in the expectation.
#include "tests/sim/run/expect/ask.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::sim::entry_scopes_test {

using testing::surprises;

TEST_CASE("entries with the same time act in the order of the file", "[measure]") {
  const char* const text = R"(
name: entries that meet
duration: 30s
topics: { t: {} }
producers: { p: { topic: t }, q: { topic: t, rate: 10/s } }
timeline:
  - { id: s, at: 5s, send: p, records: 10 }
  - { id: one, at: 10s, crash: broker 1, for: 3s }
  - { id: two, at: 10s, crash: broker 2, for: 3s }
  - { id: three, note: right behind it }
  - { id: four, at: 20s, send: p, records: 5 }
  - { id: five, note: all answered }
)";
  CHECK(surprises(text, {{"sent(p) == 0 at s", true},
                         {"sent(p) == 0 before s", true},
                         {"sent(p) == 15 after s", true},
                         {"sent(p) == 10 from s to one", true},
                         {"sent(q) == 50 before s", true},
                         {"sent(q) == 50 at s", true},
                         {"alive(broker 1) at one", true},
                         {"alive(broker 1) before one", true},
                         {"not alive(broker 1) at two", true},
                         {"alive(broker 2) at two", true},
                         {"alive(broker 2) before two", true},
                         {"not alive(broker 2) at three", true},
                         {"sent(p) == 10 at four", true},
                         {"acked(p) == 15 at five", true},
                         {"acked(p) == 15 before five", true},
                         {"in_log(p) == 15 at five", true},
                         {"acked(p) == 0 after five", true},
                         {"acked(p) == 5 from four to five", true}}) == "");
}

TEST_CASE("the condition that an entry waited for holds at that entry", "[measure]") {
  const char* const text = R"(
name: waits and conditions
duration: 60s
topics: { t: { assignment: [[1, 2]] }, u: { assignment: [[3]] } }
producers: { p: { topic: t, rate: 10/s }, q: { topic: u, rate: 10/s } }
consumers: { g: { topics: [u], process: 150ms, config: { auto.offset.reset: earliest } } }
timeline:
  - { id: k, at: 10s, crash: broker 1, for: 10s }
  - { id: w, wait: leader(t-0) == 2 }
  - { id: n, note: two leads }
  - { id: hundred, when: committed_lag(g) >= 100, note: a hundred }
)";
  CHECK(surprises(text, {{"leader(t-0) == 2 at n", true},
                         {"leader(t-0) == 2 at w", true},
                         {"leader(t-0) == 1 before w", true},
                         {"leader(t-0) == 1 at n", false},
                         {"committed_lag(g) >= 100 at hundred", true},
                         {"committed_lag(g) < 100 before hundred", false}}) == "");  // none before the first commit
}

TEST_CASE("a function over time covers only its scope", "[measure]") {
  const char* const text = R"(
name: the part from a to b is ten quiet seconds long
duration: 60s
settle: 0s
topics: { t: { assignment: [[1]] } }
producers: { p: { topic: t, rate: 10/s, stop: 55s } }
consumers: { g: { topics: [t], config: { auto.offset.reset: earliest } } }
timeline:
  - { id: x, at: 12s, shutdown: g/1, for: 10s }
  - { id: kill, at: 20s, crash: broker 3 }
  - { id: a, at: 40s, note: a }
  - { id: b, at: 50s, note: b }
)";
  CHECK(surprises(text, {{"total(alive(broker 1)) == 10s from a to b", true},
                         {"total(alive(broker 1)) > 10s from a to b", false},
                         {"longest(alive(broker 1)) > 20s from a to b", false},
                         {"longest(alive(broker 1)) == 20s after a", true},
                         {"longest(unread(g) > 50) > 3s from a to b", false},
                         {"total(unread(g) > 50) > 3s from a to b", false},
                         {"total(unread(g) > 50) > 3s", true},
                         {"total(alive(broker 1)) == 40s at a", true},
                         {"total(alive(broker 1)) == 40s before a", true},
                         {"total(alive(broker 1)) == 30s at 30s", true},
                         {"total(not alive(broker 3)) == 10s from a to b", true},
                         {"first(acked(p)) between 40s and 40.2s from a to b", true},
                         {"last(acked(p)) between 54.8s and 55s", true},
                         {"last(acked(p)) between 39.8s and 40s before a", true},
                         {"time(not alive(broker 3)) == 20s", true},
                         {"time(not alive(broker 1)) < 60s", false},
                         {"max(log_end(t-0)) between 499 and 501 from a to b", true},
                         {"min(log_end(t-0)) between 399 and 401 from a to b", true},
                         {"max(log_end(t-0)) between 399 and 401 at a", true},
                         {"max(unread(g)) > 50 from a to b", false}}) == "");
}

TEST_CASE("an expectation about a time that never came fails and gives the reason", "[measure]") {
  const char* const text = R"(
name: times that never came
duration: 25s
settle: 0s
topics: { t: {} }
producers: { p: { topic: t, rate: 10/s } }
timeline:
  - { id: nobody, when: leader(t-0) == none, note: nobody leads }
  - { id: kill, at: 10s, crash: broker 1, for: 5s }
  - { id: open, at: 12s, freeze: p }
)";
  const std::vector<std::pair<std::string, std::string>> lines = {
      {"acked(p) > 0 at 90s", "the run ended at 25 s"},
      {"leader(t-0) != 7 at 90s", "the run ended at 25 s"},
      {"lost(p) == 0 after nobody", "'nobody' never happened"},
      {"alive(broker 1) at nobody", "'nobody' never happened"},
      {"acked(p) > 0 after open.end", "'open.end' never came"},
      {"lost(p) == 0 from kill.end to kill", "'kill' came before 'kill.end'"},
  };
  std::vector<std::string> texts;
  for (const auto& [line, value] : lines) texts.push_back(line);
  const std::vector<Outcome> outcomes = testing::ask(text, texts);
  for (std::size_t i = 0; i < lines.size(); ++i) {
    INFO(lines[i].first);
    CHECK_FALSE(outcomes[i].holds);
    CHECK(outcomes[i].value == lines[i].second);
  }
}

}  // namespace kafkasim::sim::entry_scopes_test
