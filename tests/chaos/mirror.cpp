#include "tests/chaos/mirror.hpp"

#include <algorithm>

#include "tests/chaos/draws.hpp"

namespace kafkasim::chaos {

std::string with_mirror(std::string scenario, std::uint64_t seed, bool plain_clients) {
  Draws draws{seed ^ 0x3141'5926'5358'9793ULL};
  const auto has = [&scenario](const char* part) { return scenario.find(part) != std::string::npos; };
  if (!draws.one_in(3) || has("\nkafka:") || has("add_partitions") || has("delete_topic")) return scenario;
  const int duration = std::stoi(scenario.substr(scenario.find("\nduration: ") + 11)) * 1000;
  std::string entries = has("\ntimeline:\n") ? "" : "timeline:\n";
  for (int left = draws.between(1, 2); left > 0; --left)
    entries += text({"  - { at: ", std::to_string(draws.between(500, duration - 500)), "ms, ",
                     draws.word({"crash", "freeze", "shutdown", "isolate", "power_loss"}),
                     ": mirror, for: ", draws.word({"100ms", "2s", "5s"}), " }\n"});
  // No other entry may act on a client after its failover, so the failover is the last one.
  const bool fails_over = plain_clients && !has("schemas") && !draws.one_in(3);
  if (fails_over)
    entries += text({"  - { at: ", std::to_string(duration - 200), "ms, fail_over: clients, offsets: ",
                     draws.word({"synced", "translated", "same", "earliest", "latest"}), " }\n"});
  const std::size_t expect = std::min(scenario.find("\nexpect:\n"), scenario.size() - 1) + 1;
  if (fails_over) scenario.erase(expect);
  scenario.insert(expect, entries);
  return scenario +
         text({"mirror: { latency: ", draws.word({"5ms", "40ms", "300ms"}),
               ", config: { emit.checkpoints.interval.seconds: 2, sync.group.offsets.interval.seconds: 3, "
               "sync.group.offsets.enabled: ",
               draws.word({"true", "false"}), ", offset.flush.interval.ms: ", draws.word({"1000", "60000"}),
               ", exactly.once.source.support: ", draws.word({"disabled", "disabled", "enabled"}), " } }\n"});
}

}  // namespace kafkasim::chaos
