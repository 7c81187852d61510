// Finds the steps of one member's work at which its crash harms records. Each trial ends its traffic with the crash, so
// it takes only as long as the group needs to finish the round's records.
#pragma once

#include <memory>
#include <optional>
#include <vector>

#include "sim/experiments/crash_points/covered_record.hpp"
#include "sim/experiments/crash_points/work_round.hpp"
#include "sim/run/figures/figure.hpp"

namespace kafkasim::sim {

struct HarmfulStep {
  Instant crash{};
  std::optional<HeldRecord> held{};
  std::vector<FigureValue> harms{};  // the figures that the crash raises
};

/// The last entry of the scenario, and of those from `with_held`, is a crash of the member of `choice`. Each kind of
/// harm is in one of the steps. Returns nothing if the member finishes no round.
std::optional<std::vector<HarmfulStep>> harmful_steps(const Scenario& scenario, const RoundChoice& choice,
                                                      const WithHeldRecord& with_held);

}  // namespace kafkasim::sim
