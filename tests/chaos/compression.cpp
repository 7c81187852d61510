#include "tests/chaos/compression.hpp"

#include "tests/chaos/draws.hpp"

namespace kafkasim::chaos {
namespace {

// Adds keys and settings to the line of a topic or producer, if the scenario has it.
void add_to_entry(std::string& scenario, const std::string& name, const std::string& keys,
                  const std::string& settings) {
  const std::string start = "\n  " + name + ": { ", config = " config: { ";
  const std::size_t line = scenario.find(start);
  if (line == std::string::npos) return;
  scenario.insert(scenario.find(config, line) + config.size(), settings);
  scenario.insert(line + start.size(), keys);
}

}  // namespace

std::string with_compression(std::string scenario, std::uint64_t seed) {
  Draws draws{seed ^ 0xc0de'c0de'c0de'c0deULL};
  // An older release would warn of zstd.
  const std::string best = scenario.find("\nkafka:") == std::string::npos ? "zstd" : "gzip";
  for (const char* topic : {"a", "b"})
    if (draws.one_in(4))
      add_to_entry(scenario, topic, "", "compression.type: " + draws.word({"uncompressed", "lz4", best}) + ", ");
  for (const char* producer : {"p1", "p2"}) {
    const std::string keys = text({"payload: ", draws.word({"json", "log", "random", "20x", "log then random at 6s"}),
                                   draws.word({", ", ", ", ", headers: { traceparent: 55B }, "})});
    add_to_entry(scenario, producer, keys,
                 "compression.type: " + draws.word({"none", "gzip", "snappy", "lz4", best}) + ", ");
  }
  return scenario;
}

}  // namespace kafkasim::chaos
