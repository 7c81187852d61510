// The process of `kafkasim serve --worker`: a consumer that runs beside the command, and that the timeline can kill.
#pragma once

#include <optional>
#include <string>

#include "sim/run/world/view.hpp"
#include "sim/serve/server/child_process.hpp"

namespace kafkasim::sim::wire {

class Worker {
 public:
  static constexpr Duration kPatience = 10s;
  /// Until the first fetch of a restarted process. A JVM on a busy machine needs more than kPatience for that.
  static constexpr Duration kRestartPatience = 40s;

  /// Starts the command with `sh -c`.
  Worker(std::string command, ChildOptions options);

  /// Kills its processes and starts the command again, unless it has failed or has been told to end.
  void restart(Instant now);
  void terminate();
  bool runs() { return !process_->outcome(); }
  /// "" unless it has failed before it was told to end.
  std::string failure();
  /// Whether it has found no more records after `since` and has committed all, or has done nothing for kPatience.
  bool is_done(const View& view, HostIndex application, Instant since) const;

 private:
  std::string command_;
  ChildOptions options_;
  std::optional<ChildProcess> process_;
  Instant started_ = kStart;
  bool terminated_ = false;
};

}  // namespace kafkasim::sim::wire
