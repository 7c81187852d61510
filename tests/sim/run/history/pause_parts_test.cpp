#include "sim/run/history/pause_parts.hpp"

#include <numeric>
#include <string>

#include "core/base/ids.hpp"
#include "tests/sim/run/expect/ask.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::sim::pause_parts_test {
namespace {

using core::consumer::JoinStep;

constexpr TopicPartition kPartition{TopicId{0}, 0};

Instant at(std::int64_t seconds) { return kStart + Duration{seconds * 1'000'000'000}; }

// Nobody read from 10 s on; the member was busy until 12 s and had the partition at 20 s.
GroupHistory group_with(const Takeover& takeover) {
  GroupHistory group;
  group.takeovers = {takeover};
  group.members[7].joins = {{at(12), JoinStep::commit}, {at(13), JoinStep::listener}, {at(15), JoinStep::join},
                            {at(19), JoinStep::sync},   {at(20), JoinStep::listener}, {at(22), JoinStep::none}};
  return group;
}

Takeover assigned_at_20s() {
  return {.partition = kPartition, .member = 7, .generation = Generation{2}, .since = at(10), .assigned = at(20)};
}

// "notice 2, join 4": seconds, without what took no time.
std::string told(const PauseSplit& split) {
  std::string text;
  for (std::size_t i = 0; i < kPauseParts; ++i)
    if (split.parts[i] != Duration{})
      text += (text.empty() ? "" : ", ") + std::string{name(static_cast<PausePart>(i))} + " " +
              std::to_string(split.parts[i] / 1s);
  return text;
}

PauseSplit split_at(const Takeover& takeover, std::int64_t now) {
  const std::vector<PauseSplit> all = pause_splits(group_with(takeover), at(now));
  REQUIRE(all.size() == 1);
  const PauseSplit& split = all.front();
  CHECK(std::accumulate(split.parts.begin(), split.parts.end(), Duration{}) == split.end - split.begin);
  return split;
}

}  // namespace

TEST_CASE("a pause is what the next reader does meanwhile", "[check][pauses]") {
  Takeover takeover = assigned_at_20s();
  takeover.first_poll = at(23);
  takeover.caught_up = at(30);
  const PauseSplit split = split_at(takeover, 100);
  CHECK(told(split) == "notice 2, commit 1, listeners 4, join 4, sync 1, first_fetch 1, catch_up 7");
  CHECK(split.caught_up);
  CHECK(split.member == HostIndex{7});
}

TEST_CASE("the next reader waits for the listener of the one before", "[check][pauses]") {
  Takeover takeover = assigned_at_20s();
  takeover.first_poll = takeover.caught_up = at(22);
  GroupHistory group = group_with(takeover);
  group.members[3].joins = {{at(10), JoinStep::listener}, {at(11), JoinStep::join}};
  CHECK(told(pause_splits(group, at(100)).at(0)) == "notice 1, commit 1, listeners 5, join 4, sync 1");
}

TEST_CASE("a pause that goes on counts as far as it has come", "[check][pauses]") {
  CHECK(told(split_at(assigned_at_20s(), 24)) == "notice 2, commit 1, listeners 4, join 4, sync 1, first_fetch 2");
  Takeover reads = assigned_at_20s();
  reads.first_poll = at(23);
  CHECK(told(split_at(reads, 25)) == "notice 2, commit 1, listeners 4, join 4, sync 1, first_fetch 1, catch_up 2");
  reads.lost = at(24);  // somebody else gets it
  const PauseSplit lost = split_at(reads, 90);
  CHECK(told(lost) == "notice 2, commit 1, listeners 4, join 4, sync 1, first_fetch 1, catch_up 1");
  CHECK_FALSE(lost.caught_up);
}

TEST_CASE("of a part of the run a pause counts as far as it lies in it", "[check][pauses]") {
  Takeover takeover = assigned_at_20s();
  takeover.first_poll = at(23);
  takeover.caught_up = at(30);
  const auto between = [&](std::int64_t from, std::int64_t to) {
    return told(pause_splits(group_with(takeover), at(100), at(from), at(to)).at(0));
  };
  CHECK(between(11, 14) == "notice 1, commit 1, listeners 1");
  CHECK(between(16, 25) == "listeners 2, join 3, sync 1, first_fetch 1, catch_up 2");
  CHECK(between(40, 50) == "");
}

TEST_CASE("a partition that nobody has yet has not been noticed", "[check][pauses]") {
  GroupHistory group;
  group.ownerless_since[kPartition] = at(10);
  const std::vector<PauseSplit> all = pause_splits(group, at(17));
  REQUIRE(all.size() == 1);
  CHECK(told(all.front()) == "notice 7");
  CHECK_FALSE(all.front().member);
}

TEST_CASE("parts of pauses in a run", "[check][pauses]") {
  const std::string group = R"(
name: pauses
duration: 90s
topics: { t: { partitions: 2 } }
producers: { p: { topic: t, rate: 100/s, partition: round_robin } }
consumers: { g: { topics: [t], members: 2, process: 1ms, CONFIG config: { auto.offset.reset: earliest, partition.assignment.strategy: range } } }
timeline:
  - { at: 30s, ENTRY }
)";
  const auto broken = [&](const std::string& config, const std::string& entry, const std::vector<std::string>& lines) {
    std::string text = group;
    text.replace(text.find("CONFIG"), 6, config);
    text.replace(text.find("ENTRY"), 5, entry);
    return testing::broken(text, lines);
  };
  // The group notices a dead member when its session is over.
  CHECK(broken("", "crash: g/2",
               {"pause_part(g, notice) between 41s and 49s", "pause_part(g, notice, t-0) < 3.1s",
                "pause_part(g, catch_up) > 0s", "pause_part(g, listeners) == 0s"}) == "");
  // One that leaves says so: the other one hears of it with its next heartbeat.
  CHECK(broken("", "leave: g/2", {"pause_part(g, notice) < 3.1s", "pause_part(g, join) < 100ms"}) == "");
  CHECK(broken("on.revoked: 5s,", "leave: g/2", {"pause_part(g, listeners) > 4.9s", "pause_part(g, notice) < 3.2s"}) ==
        "");
  CHECK(broken("on.assigned: 2s,", "leave: g/2",
               {"pause_part(g, listeners) between 2s and 2.1s", "pause_part(g, listeners, t-0, 9) == 0s"}) == "");
}

}  // namespace kafkasim::sim::pause_parts_test
