// Draws the section `monitoring` of a chaos scenario.
#pragma once

#include <cstdint>
#include <string>

#include "tests/chaos/draws.hpp"

namespace kafkasim::chaos {

/// It is empty for half of the seeds. It has its own random stream, so the rest of the scenario stays the same.
inline std::string monitoring_section(std::uint64_t seed) {
  Draws draws{seed ^ 0x6d6f6e69746f72ULL};
  if (draws.one_in(2)) return "";
  return text({"monitoring:\n  every: ", draws.word({"500ms", "1s", "5s", "15s"}), "\n",
               draws.one_in(3) ? "  phase: 0s\n" : "",
               "  collection: ", draws.word({"strimzi", "awesome-prometheus-alerts", "all"}),
               "\n  alerts:\n    UnderReplicatedPartitions: { for: ", draws.word({"0s", "2s"}),
               ", threshold: ", draws.word({"0", "1"}), " }\n    Custom: { when: ",
               draws.word({"offline() > 0", "max(under_min_isr()) > 0", "elections() > 1", "alerts_fired() > 0"}),
               ", for: ", draws.word({"0s", "3s"}), " }\n"});
}

}  // namespace kafkasim::chaos
