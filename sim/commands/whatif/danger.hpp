// Between which instants a fault does the harm: found by striking earlier and later.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "sim/commands/whatif/trials.hpp"

namespace kafkasim::sim {

struct Danger {
  std::string fault;                    // "crash of broker 1"
  Instant struck{};                     // as the scenario has it
  Instant from{}, to{};                 // the harm is done when it strikes in between ...
  bool earlier = false, later = false;  // ... and still is as far as was tried on that side
  Duration step{};                      // how exactly the edges are known
  bool always = true;                   // at all instants between that were tried
};

/// Of the last fault with an instant of its own that the harm depends on; none when there is none. `needed`: entries
/// without which there is no harm, as entry_text() names them; empty: nobody knows.
std::optional<Danger> danger_window(const TrialPlan& plan, const Result& before, const Complaint& complaint,
                                    const std::vector<std::string>& needed, Instant harmed);

}  // namespace kafkasim::sim
