#include "sim/apptest/served_processes.hpp"

#include <sys/wait.h>
#include <unistd.h>
#include <algorithm>
#ifdef __linux__
#include <sys/prctl.h>
#endif

#include <csignal>
#include <fstream>
#include <list>
#include <optional>
#include <sstream>
#include <thread>
#include <utility>

#include "sim/serve/server/child_process.hpp"
#include "sim/serve/server/process_options.hpp"

namespace kafkasim::sim::apptest {
namespace {

using WallClock = std::chrono::steady_clock;

constexpr int kStopSignals[] = {SIGINT, SIGTERM, SIGHUP, SIGPIPE};
volatile std::sig_atomic_t stop_signals = 0;

extern "C" void count_stop_signal(int) { stop_signals = stop_signals + 1; }

struct Running {
  Running(std::size_t its_index, const ServedJob& job)
      : index{its_index}, process{job.command, {.variables = job.variables, .log = job.log, .has_own_session = true}} {}

  std::size_t index;
  wire::ChildProcess process;
  WallClock::time_point began = WallClock::now();
  std::optional<WallClock::time_point> terminated;
};

std::vector<pid_t> own_children() {
  std::vector<pid_t> children;
  std::error_code error;
  for (std::filesystem::directory_iterator entry{"/proc", error}, end; !error && entry != end; entry.increment(error)) {
    std::string line, state;
    std::getline(std::ifstream{entry->path() / "stat"}, line);  // PID (NAME) STATE PARENT ...
    pid_t parent = 0;
    std::istringstream{line.substr(line.rfind(')') + 1)} >> state >> parent;
    if (parent == ::getpid()) children.push_back(std::stoi(line));
  }
  return children;
}

}  // namespace

ServedProcesses::ServedProcesses(Duration limit) : deadline_{WallClock::now() + limit}, inherited_{own_children()} {
  stop_signals = 0;
  for (const int number : kStopSignals)
    if (std::signal(number, count_stop_signal) == SIG_IGN && number == SIGHUP) std::signal(number, SIG_IGN);  // nohup
#ifdef __linux__
  ::prctl(PR_SET_CHILD_SUBREAPER, 1);
#endif
}

// The children of a killed orphan become orphans in turn.
ServedProcesses::~ServedProcesses() {
  for (bool killed = true; std::exchange(killed, false);)
    for (const pid_t child : own_children())
      if (!std::ranges::contains(inherited_, child) && ::kill(child, SIGKILL) == 0)
        killed = ::waitpid(child, nullptr, 0) == child || killed;
  for (const int number : kStopSignals)
    if (std::signal(number, SIG_DFL) == SIG_IGN) std::signal(number, SIG_IGN);
}

bool ServedProcesses::interrupted() { return stop_signals > 0; }

void ServedProcesses::run(const std::vector<ServedJob>& jobs, std::size_t at_once,
                          const std::function<void(std::size_t, ServedEnd)>& done) const {
  // `serve` waits for its command and its check, and then it writes the result.
  constexpr Duration kForResult = wire::kTerminationTime + wire::kCheckTime + 20s, kForExit = 2s;
  std::list<Running> running;
  for (std::size_t next = 0;; std::this_thread::sleep_for(10ms)) {
    const bool stops = interrupted() || out_of_time();
    for (; !stops && next < jobs.size() && running.size() < at_once; ++next) running.emplace_back(next, jobs[next]);
    if (running.empty()) return;
    const WallClock::time_point now = WallClock::now();
    std::erase_if(running, [&](Running& job) {
      if (!job.terminated && (stops || now > job.began + jobs[job.index].limit) && !job.process.outcome()) {
        job.terminated = now;
        job.process.terminate();
      }
      if (jobs[job.index].still_runs && !stops) jobs[job.index].still_runs(now - job.began);
      const bool is_late =
          job.terminated && (stop_signals > 1 || now > *job.terminated + (stops ? kForExit : kForResult));
      if (!job.process.outcome() && !is_late) return false;
      if (!stops) done(job.index, {now - job.began, job.terminated.has_value()});
      return true;
    });
  }
}

}  // namespace kafkasim::sim::apptest
