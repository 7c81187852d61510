#include <pthread.h>
#include <sys/resource.h>

#include <csignal>
#include <functional>
#include <iostream>
#include <system_error>

#include "sim/cli/command_line.hpp"
#include "sim/cli/interrupt.hpp"
#include "sim/common/util/thread.hpp"
#include "sim/web/server/engine_worker.hpp"

namespace kafkasim::sim {
namespace {

// The stack of the first thread has the size of `ulimit -s`. If that is too small, another thread does the work. The
// first thread then blocks all signals, so that they interrupt the working thread.
void run_with_full_stack(const std::function<void()>& work) {
  if (rlimit stack{}; getrlimit(RLIMIT_STACK, &stack) == 0 && stack.rlim_cur >= kStackBytes) return work();
  sigset_t all, original;
  sigfillset(&all);
  pthread_sigmask(SIG_SETMASK, &all, &original);
  const auto unblock_and_work = [&] {
    pthread_sigmask(SIG_SETMASK, &original, nullptr);  // child processes inherit this mask
    work();
  };
  try {
    const Thread thread{unblock_and_work};
  } catch (const std::system_error&) {  // most commands need little stack
    unblock_and_work();
  }
}

}  // namespace
}  // namespace kafkasim::sim

int main(int argc, char** argv) {
  std::ios::sync_with_stdio(false);
  std::signal(SIGPIPE, SIG_DFL);  // a reader that has seen enough ends us quietly
  const bool is_worker = argc == 3 && argv[1] == kafkasim::sim::kEngineWorkerOption;
  if (!is_worker) kafkasim::sim::watch_interrupts();
  int status = 0;
  kafkasim::sim::run_with_full_stack([&] {
    status = is_worker ? kafkasim::sim::run_engine_worker(argv[2])
                       : kafkasim::sim::run_command_line(argc, argv, std::cout, std::cerr);
    std::cout.flush();  // while SIGPIPE is not blocked
  });
  return status;
}
