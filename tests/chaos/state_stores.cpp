#include "tests/chaos/state_stores.hpp"

#include "tests/chaos/draws.hpp"

namespace kafkasim::chaos {

std::string with_state_store(std::string scenario, std::uint64_t seed) {
  const std::string pipeline = "\n  pipe: { ", exactly_once = "  - effects(pipe, twice) == 0\n";
  const auto has = [&scenario](const std::string& part) { return scenario.find(part) != std::string::npos; };
  if (!has(pipeline) || has("add_partitions") || has("delete_topic") || has("subscribe: pipe")) return scenario;
  Draws draws{seed ^ 0x57a7'e570'4e57'a7e5ULL};
  const std::string store = text({"state.store: { restore.process: ", draws.word({"10us", "10us", "5ms"}),
                                  ", persistent: ", draws.word({"true", "true", "false"}),
                                  ", num.standby.replicas: ", draws.word({"0", "2"}), " }, "});
  scenario.insert(scenario.find(pipeline) + pipeline.size(), store);
  if (has(exactly_once))  // the metric is none without keys
    scenario.insert(scenario.find(exactly_once), "  - any: [overcounted(pipe) == 0, overcounted(pipe) == none]\n");
  return scenario;
}

}  // namespace kafkasim::chaos
