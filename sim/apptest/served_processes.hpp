// Runs `kafkasim serve` processes side by side, within time limits, and leaves none of their descendants behind.
#pragma once

#include <sys/types.h>

#include <chrono>
#include <filesystem>
#include <functional>
#include <map>
#include <string>
#include <vector>

#include "core/base/time.hpp"

namespace kafkasim::sim::apptest {

struct ServedJob {
  std::vector<std::string> command;
  std::filesystem::path log;
  Duration limit{};
  std::map<std::string, std::string> variables{};
  std::function<void(Duration)> still_runs{};  // is called often, with the time since the start
};

struct ServedEnd {
  Duration took{};
  bool timed_out = false;
};

/// While it exists, it catches the signals that end a process, and adopts the orphans of its processes (on Linux).
class ServedProcesses {
 public:
  explicit ServedProcesses(Duration limit);
  ServedProcesses(const ServedProcesses&) = delete;
  ServedProcesses& operator=(const ServedProcesses&) = delete;
  ~ServedProcesses();

  /// Calls `done(index, end)` for each job that ends before a signal and before the limit of all jobs.
  /// It may change the jobs that have not begun.
  void run(const std::vector<ServedJob>& jobs, std::size_t at_once,
           const std::function<void(std::size_t, ServedEnd)>& done) const;
  static bool interrupted();
  bool out_of_time() const { return std::chrono::steady_clock::now() > deadline_; }

 private:
  std::chrono::steady_clock::time_point deadline_;
  std::vector<pid_t> inherited_;  // the children that this process had before; they are left alone
};

}  // namespace kafkasim::sim::apptest
