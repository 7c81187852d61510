#include "sim/run/history/pauses/pause_parts.hpp"

#include <numeric>
#include <string>

#include <fmt/format.h>

#include "core/base/ids.hpp"
#include "sim/common/util/strings.hpp"
#include "tests/sim/run/expect/ask.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::sim::pause_parts_test {
namespace {

using core::consumer::JoinStep;

constexpr TopicPartition kPartition{TopicId{0}, 0};

Instant at(std::int64_t seconds) { return kStart + Duration{seconds * 1'000'000'000}; }

// The partition had no consumer from 10 s on. The member was busy until 12 s and got the partition at 20 s.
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

// The parts with their seconds, such as "notice 2, join 4". Parts that took no time are left out.
std::string parts_text(const PauseSplit& split) {
  std::vector<std::string> parts;
  for (std::size_t i = 0; i < kPauseParts; ++i)
    if (split.parts[i] != Duration{})
      parts.push_back(fmt::format("{} {}", name(static_cast<PausePart>(i)), split.parts[i] / 1s));
  return joined(parts, ", ");
}

PauseSplit split_at(const Takeover& takeover, std::int64_t now) {
  const std::vector<PauseSplit> splits = pause_splits(group_with(takeover), at(now));
  REQUIRE(splits.size() == 1);
  const PauseSplit& split = splits.front();
  CHECK(std::accumulate(split.parts.begin(), split.parts.end(), Duration{}) == split.end - split.begin);
  return split;
}

}  // namespace

TEST_CASE("a pause is split by the activities of the new owner", "[check][pauses]") {
  Takeover takeover = assigned_at_20s();
  takeover.first_poll = at(23);
  takeover.caught_up = at(30);
  const PauseSplit split = split_at(takeover, 100);
  CHECK(parts_text(split) == "notice 2, commit 1, listeners 4, join 4, sync 1, first_fetch 1, catch_up 7");
  CHECK(split.caught_up);
  CHECK(split.member == HostIndex{7});
}

TEST_CASE("the new owner waits for the rebalance listener of the previous owner", "[check][pauses]") {
  Takeover takeover = assigned_at_20s();
  takeover.first_poll = takeover.caught_up = at(22);
  GroupHistory group = group_with(takeover);
  group.members[3].joins = {{at(10), JoinStep::listener}, {at(11), JoinStep::join}};
  CHECK(parts_text(pause_splits(group, at(100)).at(0)) == "notice 1, commit 1, listeners 5, join 4, sync 1");
}

TEST_CASE("an unfinished pause counts up to the current time", "[check][pauses]") {
  CHECK(parts_text(split_at(assigned_at_20s(), 24)) ==
        "notice 2, commit 1, listeners 4, join 4, sync 1, first_fetch 2");
  Takeover reads = assigned_at_20s();
  reads.first_poll = at(23);
  CHECK(parts_text(split_at(reads, 25)) ==
        "notice 2, commit 1, listeners 4, join 4, sync 1, first_fetch 1, catch_up 2");
  reads.lost = at(24);  // another member gets the partition
  const PauseSplit lost = split_at(reads, 90);
  CHECK(parts_text(lost) == "notice 2, commit 1, listeners 4, join 4, sync 1, first_fetch 1, catch_up 1");
  CHECK_FALSE(lost.caught_up);
}

TEST_CASE("a pause is clipped to the requested time range", "[check][pauses]") {
  Takeover takeover = assigned_at_20s();
  takeover.first_poll = at(23);
  takeover.caught_up = at(30);
  const auto between = [&](std::int64_t from, std::int64_t to) {
    return parts_text(pause_splits(group_with(takeover), at(100), at(from), at(to)).at(0));
  };
  CHECK(between(11, 14) == "notice 1, commit 1, listeners 1");
  CHECK(between(16, 25) == "listeners 2, join 3, sync 1, first_fetch 1, catch_up 2");
  CHECK(between(40, 50) == "");
}

TEST_CASE("the pause of a partition without an owner counts as time to notice", "[check][pauses]") {
  GroupHistory group;
  group.ownerless_since[kPartition] = at(10);
  const std::vector<PauseSplit> splits = pause_splits(group, at(17));
  REQUIRE(splits.size() == 1);
  CHECK(parts_text(splits.front()) == "notice 7");
  CHECK_FALSE(splits.front().member);
}

TEST_CASE("pause_part() measures the parts of the pauses in a run", "[check][pauses][soak]") {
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
  // The group detects a crashed member when its session times out.
  CHECK(broken("", "crash: g/2",
               {"pause_part(g, notice) between 41s and 49s", "pause_part(g, notice, t-0) < 3.1s",
                "pause_part(g, catch_up) > 0s", "pause_part(g, listeners) == 0s"}) == "");
  // A member that leaves sends LeaveGroup. The other member learns of the rebalance with its next heartbeat.
  CHECK(broken("", "leave: g/2", {"pause_part(g, notice) < 3.1s", "pause_part(g, join) < 100ms"}) == "");
  CHECK(broken("on.revoked: 5s,", "leave: g/2", {"pause_part(g, listeners) > 4.9s", "pause_part(g, notice) < 3.2s"}) ==
        "");
  CHECK(broken("on.assigned: 2s,", "leave: g/2",
               {"pause_part(g, listeners) between 2s and 2.1s", "pause_part(g, listeners, t-0, 9) == 0s"}) == "");
}

}  // namespace kafkasim::sim::pause_parts_test
