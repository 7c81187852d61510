#include "tests/chaos/failovers.hpp"

#include <vector>

#include "tests/chaos/draws.hpp"

namespace kafkasim::chaos {
namespace {

std::string replica_broker(Draws& draws) { return "broker " + std::to_string(draws.between(2, 4)); }

std::string timeline_entry(int milliseconds, const std::string& action) {
  return text({"  - { at: ", std::to_string(milliseconds), "ms, ", action, " }\n"});
}

/// Delays the messages by which a follower truncates, fetches or learns of its leader.
std::string replication_delay(Draws& draws) {
  const std::string duration = text({", for: ", std::to_string(draws.between(500, 4000)), "ms"});
  switch (draws.between(0, 4)) {
    case 0:
      return "hold: Fetch request" + duration;
    case 1:
      return "hold: Fetch request, from: " + replica_broker(draws) + duration;
    case 2:
      return "hold: Fetch response, to: " + replica_broker(draws) + duration;
    case 3:
      return "hold: OffsetForLeaderEpoch request" + duration;
    default:
      return "hold: LeaderAndIsr request, to: " + replica_broker(draws) + duration;
  }
}

std::string leader_changes(Draws& draws) {
  static const std::vector<std::string> kOrders = {"2, 3, 4", "2, 4, 3", "3, 2, 4", "3, 4, 2", "4, 2, 3", "4, 3, 2"};
  std::string lines;
  int time = 1000;
  for (int left = draws.between(6, 14); left > 0; --left) {
    if (!draws.one_in(4)) lines += timeline_entry(time, replication_delay(draws));
    time += draws.between(10, 400);
    if (draws.one_in(12)) {
      lines += timeline_entry(time, text({draws.word({"crash: ", "shutdown: "}), replica_broker(draws), ", for: 12s"}));
    } else {
      lines += timeline_entry(time, text({"reassign: t-0, to: [", draws.of(kOrders), "]"}));
      lines += timeline_entry(time + 100, "elect: t-0");
    }
    time += draws.between(150, 900);
  }
  return lines;
}

}  // namespace

std::string failover_scenario(std::uint64_t seed, const std::string& release) {
  Draws draws{seed};
  const std::string number = std::to_string(seed);
  return text({"name: failovers ", number, "\nseed: ", number, "\nkafka: \"", release, "\"\n", R"(duration: 20s
settle: 10min
cluster: { brokers: 4, zookeeper: 1, config: { zookeeper.session.timeout.ms: 6000, replica.lag.time.max.ms: 10000 } }
topics:
  t: { assignment: [[2, 3, 4]], config: { unclean.leader.election.enable: false } }
producers:
  durable: { topic: t, rate: 5/s, config: { acks: all, retries: 1000 } }
  fast: { topic: t, rate: 5/s, config: { acks: 1, retries: 1000 } }
expect:
  - lost(durable) == 0
  - diverged() == 0
timeline:
)",
               leader_changes(draws)});
}

}  // namespace kafkasim::chaos
