// The command of `kafkasim serve -- COMMAND`.
#pragma once

#include <sys/types.h>

#include <map>
#include <optional>
#include <string>
#include <vector>

namespace kafkasim::sim::wire {

/// The destructor kills a process that still runs.
class ChildProcess {
 public:
  /// Starts the command without a shell. It inherits the standard streams and the environment, with these `variables`.
  /// Throws OutputError if it cannot be started.
  ChildProcess(const std::vector<std::string>& command, const std::map<std::string, std::string>& variables,
               bool output_to_stderr);
  ChildProcess(const ChildProcess&) = delete;
  ChildProcess& operator=(const ChildProcess&) = delete;
  ~ChildProcess();

  /// Nothing while it runs. Then "" for the status 0, or else a few words such as "status 2".
  const std::optional<std::string>& outcome();
  void terminate();

 private:
  pid_t pid_ = 0;
  std::optional<std::string> outcome_;
};

}  // namespace kafkasim::sim::wire
