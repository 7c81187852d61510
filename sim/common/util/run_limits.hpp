// The external limits that stop a run: Ctrl-C, --timeout and --max-events. They are global because a signal handler can
// reach only global state. Every simulation of a command obeys them.
#pragma once

#include <atomic>
#include <cstdint>
#include <limits>
#include <stdexcept>
#include <string>

namespace kafkasim::sim {

/// `no_progress` means that a very large number of events hardly advanced the simulated time.
enum class StopReason : std::uint8_t { none, interrupt, timeout, event_limit, no_progress };

struct RunLimits {
  static constexpr std::uint64_t kUnlimited = std::numeric_limits<std::uint64_t>::max();

  std::atomic<StopReason> requested{StopReason::none};  // set by a signal handler
  std::atomic<std::uint64_t> max_events{kUnlimited};    // per run
  std::atomic<bool> reports_partial{false};             // a stopped run is still preparing its result
  std::atomic<int> writers{0};                          // the number of WritingResults objects
};

inline constinit RunLimits run_limits;

/// While an object of this class exists, a signal does not end the process, so no result is left half-written.
class WritingResults {
 public:
  WritingResults() { ++run_limits.writers; }
  ~WritingResults() { --run_limits.writers; }
  WritingResults(const WritingResults&) = delete;
  WritingResults& operator=(const WritingResults&) = delete;
};

/// Simulation::step() throws this. The message is for the user.
class RunStopped : public std::runtime_error {
 public:
  RunStopped(StopReason reason, const std::string& message) : std::runtime_error{message}, reason_{reason} {}
  StopReason reason() const { return reason_; }

 private:
  StopReason reason_;
};

}  // namespace kafkasim::sim
