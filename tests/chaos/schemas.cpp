#include "tests/chaos/schemas.hpp"

#include "tests/chaos/draws.hpp"

namespace kafkasim::chaos {
namespace {

// Inserts lines at the start of a top-level section, which it creates if necessary.
void add_to_section(std::string& scenario, const std::string& section, const std::string& lines) {
  const std::string head = "\n" + section + ":\n";
  if (scenario.find(head) == std::string::npos) scenario += head.substr(1);
  scenario.insert(scenario.find(head) + head.size(), lines);
}

}  // namespace

std::string with_schemas(std::string scenario, std::uint64_t seed) {
  Draws draws{seed ^ 0x7363'6865'6d61'7331ULL};
  if (!draws.one_in(3)) return scenario;
  scenario += "registry: { compatibility: " + draws.word({"BACKWARD", "FORWARD", "FULL_TRANSITIVE", "NONE"}) + " }\n";
  const std::string change = draws.word({"add optional", "remove required", "add required", "change type"});
  add_to_section(scenario, "topics", "  avro: { partitions: 3, schemas: { 2: " + change + " } }\n");
  add_to_section(scenario, "producers",
                 text({"  writer: { topic: avro, rate: 20/s, key: \"hot(50%, 5)\"",
                       draws.word({"", ", partition: { k0: [0, 1, 2] }", ", partition: { k0: 2, others: [0, 1] }"}),
                       " }\n"}));
  // A group that is stuck at a record would never settle, so the consumer closes or skips it.
  add_to_section(scenario, "consumers",
                 text({"  reader: { topics: [avro], members: ", draws.word({"1", "2"}),
                       draws.word({"", ", on.failure: { fail: unreadable, then: skip }"}),
                       ", config: { auto.offset.reset: earliest } }\n"}));
  const auto add_entry = [&](const std::string& action) {
    add_to_section(scenario, "timeline",
                   text({"  - { at: ", std::to_string(draws.between(500, 7000)), "ms, ", action, " }\n"}));
  };
  for (const std::string client : {"writer", "reader"})
    if (!draws.one_in(4)) add_entry("restart: " + client + ", schema: 2");
  if (!draws.one_in(3))
    add_entry(text({draws.word({"crash", "shutdown", "power_loss", "freeze", "isolate"}),
                    ": registry, for: ", draws.word({"2s", "9s"})}));
  return scenario;
}

}  // namespace kafkasim::chaos
