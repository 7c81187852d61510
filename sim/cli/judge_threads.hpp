// Runs the faults of an exercise or a review on several threads, until Ctrl-C or --timeout.
#pragma once

#include <cstddef>
#include <functional>

#include "sim/advice/judge/fault_run.hpp"
#include "sim/cli/interrupt.hpp"
#include "sim/common/util/parallel.hpp"

namespace kafkasim::sim {

/// `jobs` 0 means all cores. The calling thread calls `report`, if there is one, a few times a second.
inline JudgeHost host_with_threads(std::size_t jobs = 0,
                                   const std::function<void(std::size_t done, std::size_t count)>& report = {}) {
  return {[jobs, report](std::size_t count, const std::function<void(std::size_t)>& work) {
            std::size_t done = 0;
            const auto go_on = [&] {
              if (report) report(done, count);
              return !interrupted();
            };
            const auto take = [&](std::size_t) { return ++done, go_on(); };
            run_ordered(count, jobs == 0 ? all_cores() : jobs, {work, take, go_on});
            stop_if_interrupted();
          },
          [](Instant) { return !interrupted(); }};
}

}  // namespace kafkasim::sim
