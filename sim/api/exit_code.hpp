// The exit statuses of the program. Scripts rely on them, and the playground's engine returns them too.
#pragma once

namespace kafkasim::sim::exit_code {

inline constexpr int holds = 0;   // every expectation holds
inline constexpr int fails = 1;   // an expectation failed
inline constexpr int usage = 2;   // an error in the command line, in a scenario or with its files
inline constexpr int broken = 3;  // the simulator violated one of its own invariants
inline constexpr int limit = 4;   // --max-events or --timeout stopped the command, or --focus gave no verdict
inline constexpr int interrupted = 130;

}  // namespace kafkasim::sim::exit_code
