// Runs the faults of an exercise on all cores, until Ctrl-C or --timeout.
#pragma once

#include <cstddef>
#include <functional>

#include "sim/commands/cli/interrupt.hpp"
#include "sim/commands/exercise/exercise_judge.hpp"
#include "sim/common/util/parallel.hpp"

namespace kafkasim::sim {

inline JudgeHost host_with_threads() {
  return {[](std::size_t count, const std::function<void(std::size_t)>& work) {
            const auto go_on = [] { return !interrupted(); };
            run_ordered(count, all_cores(), {work, [&](std::size_t) { return go_on(); }, go_on});
            stop_if_interrupted();
          },
          [](Instant) { return !interrupted(); }};
}

}  // namespace kafkasim::sim
