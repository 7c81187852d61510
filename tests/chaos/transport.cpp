#include "tests/chaos/transport.hpp"

#include "tests/chaos/draws.hpp"

namespace kafkasim::chaos {
namespace {

// Inserts `addition` after `key` in the line that begins with `start`, unless the line has `unless`. Returns whether
// the line has the key.
bool insert_in_line(std::string& scenario, const std::string& start, const std::string& key,
                    const std::string& addition, const std::string& unless) {
  const std::size_t line = scenario.find("\n" + start);
  if (line == std::string::npos) return false;
  const std::size_t end = scenario.find('\n', line + 1), at = scenario.find(key, line);
  if (at >= end) return false;
  if (scenario.find(unless, line) >= end) scenario.insert(at + key.size(), addition);
  return true;
}

void add_cluster_keys(std::string& scenario, const std::string& section, const std::string& keys) {
  if (!insert_in_line(scenario, "cluster:", " " + section + ": { ", keys + ", ", keys))
    insert_in_line(scenario, "cluster:", "cluster: { ", section + ": { " + keys + " }, ", keys);
}

}  // namespace

std::string with_transport_costs(std::string scenario, std::uint64_t seed) {
  Draws draws{seed ^ 0x5eed'f11e'5eed'f11eULL};
  if (draws.one_in(3)) add_cluster_keys(scenario, "host", draws.word({"zero.copy: false", "page.cache: 0B"}));
  if (draws.one_in(3)) add_cluster_keys(scenario, "disk", draws.word({"seek: 1ms", "seek: 100us, access: random"}));
  if (draws.one_in(3))
    insert_in_line(scenario, "cluster:", " config: { ", "security.inter.broker.protocol: SSL, ", "security.inter");
  for (const char* client : {"  p1:", "  p2:", "  g1:", "  g2:"})
    if (draws.one_in(3))
      insert_in_line(scenario, client, " config: { ", "security.protocol: SSL, ", "security.protocol");
  return scenario;
}

}  // namespace kafkasim::chaos
