// Ctrl-C and --timeout. Both ask long work to stop. If it has not stopped two seconds later, they end the process.
// A run that prepares a partial result gets the time that it needs, until a second Ctrl-C.
#pragma once

#include <cstdint>
#include <optional>

#include "core/base/time.hpp"
#include "sim/common/util/run_limits.hpp"

namespace kafkasim::sim {

/// From now on SIGINT and SIGTERM ask work to stop.
void watch_interrupts();
/// Whether Ctrl-C or the timeout has asked work to stop.
bool interrupted();
/// Throws RunStopped if so.
void stop_if_interrupted();

/// Applies --max-events and --timeout while it exists.
class CommandLimits {
 public:
  CommandLimits(std::optional<std::uint64_t> max_events, std::optional<Duration> timeout);
  ~CommandLimits();
  CommandLimits(const CommandLimits&) = delete;
  CommandLimits& operator=(const CommandLimits&) = delete;
};

}  // namespace kafkasim::sim
