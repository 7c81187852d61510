// How long a group pauses after common events. The bounds follow from the defaults: heartbeats every 3 s, a session
// timeout of 45 s, max.poll.interval.ms of 5 min and group.initial.rebalance.delay.ms of 3 s.
#include "tests/closed_forms/measured_run.hpp"
#include "tests/support/run.hpp"

namespace kafkasim::sim::closed_forms::group_pauses_test {
namespace {

struct Timeline {
  const char* name;
  const char* assignor;
  const char* entry;
  const char* duration;
  std::vector<std::string> lines;
};

const Timeline kTimelines[] = {
    {"members that start together form one group",
     "range",
     "note: nothing",
     "40s",
     {"time(state(g) == Stable) between 2.9s and 9.1s", "rebalances(g) == 0"}},
    {"eager: after a member leaves, all members wait for the last heartbeat",
     "range",
     "leave: g/4",
     "60s",
     {"rebalance_pause(g) < 3.2s", "paused_partition_seconds(g) > 100ms", "pause_part(g, notice) < 3.2s",
      "pause_part(g, join) < 3.2s", "rebalances(g) == 1"}},
    {"cooperative: after a member leaves, only its partitions pause",
     "cooperative-sticky",
     "leave: g/4",
     "60s",
     {"rebalance_pause(g, t-0) == 0s", "rebalance_pause(g) < 6.5s", "count(assignment(g)) == 3"}},
    {"eager: a crashed member is detected after its session timeout",
     "range",
     "crash: g/4",
     "2min",
     {"rebalance_pause(g, t-3) between 41.9s and 48.3s", "rebalance_pause(g, t-0) < 3.2s",
      "pause_part(g, notice) between 41.9s and 48.3s"}},
    {"cooperative: the other members do not pause for a crashed member",
     "cooperative-sticky",
     "crash: g/4",
     "2min",
     {"rebalance_pause(g) between 41.9s and 51.5s", "paused_partition_seconds(g) < 51.5s"}},
    {"a member that does not poll leaves after max.poll.interval.ms",
     "range",
     "sleep: g/4, for: 330s",
     "7min",
     {"elapsed(it, rebalances(g) == 1) between 299s and 301s", "reason(g, 2) == leave"}},
    {"consumers continue while their coordinator is down",
     "range",
     "crash: broker 3",
     "60s",
     {"gap(g) < 1s after it", "gap(p) < 100ms", "rebalances(g) == 0"}},
    {"a crashed leader stops its partition until the controller fences it",
     "range",
     "crash: broker 1",
     "60s",
     {"gap(p, t-0) between 6.9s and 13s", "gap(p, t-1) < 1s", "rebalances(g) == 0"}},
};

// Broker 1 leads t-0 and broker 2 leads the other partitions. Broker 3 coordinates the group and has no replica of t.
const char* const kGroupOfFour = R"(
name: a group of four
duration: DURATION
topics:
  t: { assignment: [[1, 2], [2, 1], [2, 1], [2, 1]] }
  __consumer_offsets: { assignment: [[3, 2, 1]] }
producers: { p: { topic: t, rate: 400/s, partition: round_robin, config: { acks: 1 } } }
consumers:
  g: { topics: [t], members: 4, config: { auto.offset.reset: earliest, partition.assignment.strategy: ASSIGNOR } }
timeline:
  - { id: it, at: 30s..33s, ENTRY }
)";

}  // namespace

TEST_CASE("the pause of a group follows from the event and the default timeouts", "[closed-forms][timelines][soak]") {
  for (const Timeline& row : kTimelines)
    for (const std::uint64_t seed : testing::seeds(1, 5)) {
      INFO(row.name << ", seed " << seed);
      const std::string text =
          with(with(with(kGroupOfFour, "DURATION", row.duration), "ASSIGNOR", row.assignor), "ENTRY", row.entry);
      CHECK(testing::broken(text, row.lines, seed) == "");
    }
}

// A real cluster shows this too: 8.5 s for shared-0, 6.2 s for beside-0, 0.4 s for alone-0.
TEST_CASE("a producer that waits for a crashed follower also stalls on its other topics", "[closed-forms][timelines]") {
  const char* const text = R"(
name: one connection to a broker
duration: 40s
settle: 0s
topics:
  shared: { assignment: [[1, 2, 3], [2, 1, 3]] }
  beside: { assignment: [[1, 2], [2, 1]] }
  alone: { assignment: [[1, 2], [2, 1]] }
producers:
  both: { topics: [shared, beside], rate: 200/s, config: { acks: all } }
  other: { topic: alone, rate: 100/s, config: { acks: all } }
timeline:
  - { id: kill, at: 14s..17s, crash: broker 3 }
)";
  for (std::uint64_t seed = 1; seed <= 5; ++seed)
    CHECK(testing::broken(text,
                          {"gap(both, shared) between 6.9s and 10.3s", "gap(both, beside) > 3s", "gap(other) < 100ms"},
                          seed) == "");
}

}  // namespace kafkasim::sim::closed_forms::group_pauses_test
