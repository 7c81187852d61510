// Messages: the template language, and how messages are merged and compared.
#include "sim/common/text/message.hpp"

#include <string>
#include <utility>
#include <vector>

#include "core/base/invariant.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::sim::message_test {

using Names = std::vector<std::string>;

Message crashed(const char* host, Duration at) { return {"impairment.crashed", {{"host", host}, {"at", kStart + at}}}; }

Message skipped(int count, Names partitions) {
  return {"finding.skipped", {{"group", "g"}, {"count", count}, {"partitions", std::move(partitions)}}};
}

TEST_CASE("a template formats its arguments", "[text]") {
  struct Row {
    const char* feature;
    Message message;
    const char* part;
  };
  const Message first{"name.topic", {{"name", "a"}}}, second{"name.topic", {{"name", "b"}}};
  const Row rows[] = {
      {"a duration", {"amount.time", {{"time", Duration{1500ms}}}}, "1.5 s"},
      {"all of two", {"loss.acks-all", {{"isr", 2}}}, "both in-sync"},
      {"all of three", {"loss.acks-all", {{"isr", 3}}}, "all 3 in-sync"},
      {"a time, in tenths of a second", crashed("broker 1", 18'949ms), " 18.9 s"},
      {"a list", {"name.topic", {{"name", Names{"a", "b", "c"}}}}, "a, b and c"},
      {"a count of one with its noun", skipped(1, {"t-0"}), " 1 record "},
      {"a larger count with its noun", skipped(2000, {"t-0"}), " 2,000 records "},
      {"three names", skipped(1, {"t-0", "t-1", "t-2"}), "t-0, t-1 and t-2"},
      {"more names are counted", skipped(1, {"t-0", "t-1", "t-2", "t-3"}), " 4 partitions"},
      {"the singular", {"impairment.shut-down", {{"host", "a"}, {"at", kStart}}}, "a was "},
      {"the plural", {"impairment.shut-down", {{"host", Names{"a", "b"}}, {"at", kStart}}}, "a and b were "},
      {"messages with semicolons", clauses({first, second}), "topic a; topic b"},
  };
  for (const Row& row : rows) {
    INFO(row.feature);
    CHECK_THAT(row.message.text(), Catch::Contains(row.part));
  }
  CHECK(rate_text(Rate{2'000'000}) == "2,000/s");
  CHECK(rate_text(Rate{1500}) == "1.5/s");
  CHECK(rate_text(Rate{333}) == "20/min");
}

TEST_CASE("only an argument in brackets may be absent", "[text]") {
  CHECK(say("why.title", {{"headline", "x"}, {"seed", 1}, {"variant", "a"}}) == "x  (a, seed 1)");
  const MessageArgument absent[] = {{"variant", ""}, {"variant", kNever}, {"variant", Names{}}, {"variant", Message{}}};
  for (const MessageArgument& variant : absent)
    CHECK(say("why.title", {{"headline", "x"}, {"seed", 1}, variant}) == "x  (seed 1)");
  CHECK_THROWS_AS(say("why.title", {{"seed", 1}}), InvariantViolation);
  CHECK_THROWS_AS(say("why.no-such-id"), InvariantViolation);
}

TEST_CASE("a message keeps the last value of each argument, also if its template does not print it", "[text]") {
  Message message{"name.topic", {{"name", "a"}, {"unprinted", 1}}};
  message.set({"name", "b"});
  REQUIRE(message.arguments().size() == 2);
  CHECK(message.find("name")->names == Names{"b"});
}

TEST_CASE("a message with a list of parameters keeps only those", "[text]") {
  CHECK(crashed("a", 1s).set({"peers", "b"}) == crashed("a", 1s));
}

TEST_CASE("clauses are flat and have no empty parts", "[text]") {
  const Message first = crashed("a", 1s), second = crashed("b", 2s), third = crashed("c", 3s);
  CHECK_FALSE(clauses({Message{}}));
  CHECK(clauses({Message{}, first}) == first);
  CHECK(clauses({clauses({first, second}), third}) == clauses({first, second, third}));
}

TEST_CASE("a message absorbs one that differs only in the names of one argument", "[text]") {
  struct Row {
    const char* difference;
    Message message, other;
    bool absorbs;
    Message after;
  };
  const Message both{"impairment.crashed", {{"host", Names{"a", "b"}}, {"at", kStart + 1s}}};
  const Message of_other_group = skipped(1, {"t-1"}).set({"group", "h"});
  const Row rows[] = {
      {"none", crashed("a", 1s), crashed("a", 1s), true, crashed("a", 1s)},
      {"a name", crashed("a", 1s), crashed("b", 1s), true, both},
      {"a name that it has", both, crashed("b", 1s), true, both},
      {"a name, and a time that reads the same", crashed("a", 1s), crashed("b", 1010ms), true, both},
      {"a time", crashed("a", 1s), crashed("a", 2s), false, crashed("a", 1s)},
      {"a name and a count", skipped(1, {"t-0"}), skipped(2, {"t-1"}), false, skipped(1, {"t-0"})},
      {"two names", skipped(1, {"t-0"}), of_other_group, false, skipped(1, {"t-0"})},
      {"the id", crashed("a", 1s), skipped(1, {"t-0"}), false, crashed("a", 1s)},
  };
  for (const Row& row : rows) {
    INFO(row.difference);
    Message message = row.message;
    CHECK(message.absorb(row.other) == row.absorbs);
    CHECK(message == row.after);
  }
}

TEST_CASE("a key ignores numbers, but not digits in names", "[text]") {
  CHECK(skipped(1, {"t-0"}).key() == skipped(7, {"t-0"}).key());
  CHECK(skipped(1, {"t-0"}).key() != skipped(1, {"t-1"}).key());
  const auto nested = [](const char* host, Duration at) { return clauses({crashed(host, at), skipped(1, {"t-0"})}); };
  CHECK(nested("a", 1s).key() == nested("a", 2s).key());
  CHECK(nested("a", 1s).key() != nested("b", 1s).key());
}

TEST_CASE("a full key has the names and the rounded numbers in any order, but no details", "[text]") {
  CHECK(crashed("a", 1s).full_key() == crashed("a", 1010ms).set({"host", "a"}).full_key());
  CHECK(crashed("a", 1s).full_key() != crashed("a", 2s).full_key());
  CHECK(crashed("a", 1s).full_key() != crashed("b", 1s).full_key());
  const Message first{"reason.full-poll", {{"member", "a"}}}, second{"reason.full-poll", {{"member", "b"}}};
  CHECK(first != second);
  CHECK(first.full_key() == second.full_key());
}

TEST_CASE("a sentence starts with a capital letter unless it starts with an identifier", "[text]") {
  const std::pair<const char*, const char*> rows[] = {
      {"broker 1 leads", "Broker 1 leads."}, {"it ends.", "It ends."},
      {"acks=1 is set", "acks=1 is set."},   {"t-0 is offline", "t-0 is offline."},
      {"send() blocks", "send() blocks."},   {"linger.ms is 5", "linger.ms is 5."}};
  for (const auto& [text, sentence] : rows) CHECK(Message{"amount.time", {{"time", text}}}.sentence() == sentence);
  CHECK(Message{}.sentence() == "");
}

}  // namespace kafkasim::sim::message_test
