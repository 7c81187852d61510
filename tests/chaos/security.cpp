#include "tests/chaos/security.hpp"

#include <vector>

#include "tests/chaos/draws.hpp"

namespace kafkasim::chaos {

std::string with_security(std::string scenario, std::uint64_t seed) {
  Draws draws{seed ^ 0x7365637572697479ULL};
  const std::size_t timeline = scenario.find("\ntimeline:\n");
  if (timeline == std::string::npos || draws.one_in(2)) return scenario;
  std::vector<std::string> faults = {"acl: topic a, deny: [write]", "acl: topic a, principal: p1, deny: [all]",
                                     "expire: credential of p1", "expire: certificate of p1",
                                     "expire: certificate of broker 1"};
  if (scenario.find("\n  g1: {") != std::string::npos) {
    faults.push_back("acl: group g1, deny: [" + draws.word({"read", "all"}) + "]");
    if (scenario.find("share: true") == std::string::npos) faults.emplace_back("acl: topic a, deny: [read]");
  }
  for (int left = draws.between(1, 3); left > 0; --left)
    scenario.insert(timeline + 11, text({"  - { at: ", std::to_string(draws.between(0, 3000)), "ms, ", draws.of(faults),
                                         ", for: ", std::to_string(draws.between(100, 4500)), "ms }\n"}));
  // Adds a setting to the line that begins with `head`, unless another feature has set it.
  const auto configure = [&](const std::string& head, const std::string& name, const std::string& value) {
    const std::size_t line = scenario.find(head), end = scenario.find('\n', line + 1);
    const std::size_t config = scenario.find("config: { ", line);
    if (config < end && scenario.find(name, line) > end) scenario.insert(config + 10, name + ": " + value + ", ");
  };
  configure("\n  p1: {", "security.protocol", draws.word({"SASL_SSL", "SASL_SSL", "SSL"}));
  if (draws.one_in(2)) configure("\ncluster: {", "security.inter.broker.protocol", "SSL");
  if (draws.one_in(2) && scenario.find("\nkafka:") == std::string::npos)
    configure("\ncluster: {", "connections.max.reauth.ms", "2000");
  return scenario;
}

}  // namespace kafkasim::chaos
