// A process that `kafkasim serve` or `kafkasim test` starts.
#pragma once

#include <sys/types.h>
#include <filesystem>

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace kafkasim::sim::wire {

struct ChildOptions {
  std::map<std::string, std::string> variables{};  // in addition to the environment
  bool output_to_stderr = false;
  std::filesystem::path log{};  // gets both output streams; empty: they are inherited
  /// It leads a new process group, which gets all its signals. It has no standard input.
  bool has_own_group = false;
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

 private:
  pid_t pid_ = 0;
  bool has_own_group_;
  std::optional<std::string> outcome_;
};

/// Whether the outcome is a status other than 0, or SIGABRT, with which an uncaught exception ends a C++ program.
bool has_failed_by_itself(std::string_view outcome);

}  // namespace kafkasim::sim::wire
