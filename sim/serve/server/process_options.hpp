// The options of `kafkasim serve` and `kafkasim test` that describe the user's processes.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "core/base/time.hpp"

namespace kafkasim::sim::wire {

/// The time from SIGTERM to SIGKILL. It is the default of Kubernetes, which most services are written for.
inline constexpr Duration kTerminationTime = 30s;
inline constexpr Duration kCheckTime = 60s;
inline constexpr Duration kDefaultPatience = 10s;

struct ProcessOptions {
  std::vector<std::string> command{};  // it runs without a shell
  std::string worker{}, check{};       // shell commands
  std::vector<std::string> feeds{};    // TOPIC[=FILE]
  std::string witness{};
  std::optional<Duration> patience{};  // how long a worker may be idle while it has work left

  /// Without these, the user or the scenario's duration ends a served run.
  bool has_input() const { return !command.empty() || !feeds.empty(); }
};

}  // namespace kafkasim::sim::wire
