// A process that `kafkasim serve` or `kafkasim test` starts.
#pragma once

#include <filesystem>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "sim/common/util/subprocess.hpp"

namespace kafkasim::sim::wire {

struct ChildOptions {
  std::map<std::string, std::string> variables{};  // in addition to the environment
  bool output_to_stderr = false;
  std::filesystem::path log{};  // standard error is appended to it, and standard output is discarded; empty: inherited
  /// It leads a new session and process group, which gets all its signals. It has no standard input and no terminal,
  /// so a prompt for a password fails at once.
  bool has_own_session = false;
};

/// The destructor kills a process that still runs, and all that remains of its own group.
class ChildProcess {
 public:
  /// Starts the command without a shell. Throws OutputError if it cannot be started.
  ChildProcess(const std::vector<std::string>& command, const ChildOptions& options);
  ChildProcess(const ChildProcess&) = delete;
  ChildProcess& operator=(const ChildProcess&) = delete;
  ~ChildProcess();

  /// Nothing while it runs. Then "" for the status 0, or else a few words such as "status 2".
  const std::optional<std::string>& outcome();
  void terminate() const;
  /// With its own session: whether a process that has inherited its open files still runs.
  bool has_descendants() const;

 private:
  std::optional<Subprocess> process_;  // it has a value once the constructor has returned
  bool has_own_group_;
  int lifeline_ = -1;  // a pipe whose other end only those processes have
  std::optional<std::string> outcome_;
};

}  // namespace kafkasim::sim::wire
