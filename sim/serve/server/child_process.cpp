#include "sim/serve/server/child_process.hpp"

#include <fcntl.h>
#include <fmt/format.h>
#include <poll.h>
#include <unistd.h>

#include <csignal>
#include <utility>

#include "sim/common/util/output_error.hpp"
#include "sim/serve/server/outcome.hpp"

namespace kafkasim::sim::wire {

namespace {

SubprocessOptions subprocess_options(const ChildOptions& child) {
  SubprocessOptions options{.variables = child.variables};
  if (!child.log.empty()) {
    options.error = child.log;
    options.output = "/dev/null";
  }
  if (child.output_to_stderr) options.output = STDERR_FILENO;
  if (child.has_own_session) {
    options.input = "/dev/null";
    options.group = ProcessGroup::own_session;
  }
  return options;
}

}  // namespace

ChildProcess::ChildProcess(const std::vector<std::string>& command, const ChildOptions& options)
    : has_own_group_{options.has_own_session} {
  int ends[2] = {-1, -1};
  if (has_own_group_ && ::pipe(ends) == 0) ::fcntl(ends[0], F_SETFD, FD_CLOEXEC);
  auto started = Subprocess::start(command, subprocess_options(options));
  ::close(ends[1]);
  if (!started) {
    ::close(ends[0]);
    throw OutputError{fmt::format("cannot start '{}': {}", command.front(), started.error().message())};
  }
  process_.emplace(std::move(*started));
  lifeline_ = ends[0];
}

ChildProcess::~ChildProcess() {
  // A wrapper such as `timeout` passes SIGTERM on. kill_worker gives a group no such time.
  if (!has_own_group_) terminate();
  for (int waits = 0; !has_own_group_ && waits < 20 && !outcome(); ++waits) ::usleep(10'000);
  process_.reset();
  ::close(lifeline_);
}

const std::optional<std::string>& ChildProcess::outcome() {
  if (const std::optional<SubprocessEnd> end = process_->poll(); end && !outcome_)
    outcome_ = end->has_exited ? status_outcome(end->number) : signal_outcome(end->number);
  return outcome_;
}

bool ChildProcess::has_descendants() const {
  pollfd watched{lifeline_, POLLIN, 0};
  return lifeline_ >= 0 && (::poll(&watched, 1, 0) <= 0 || (watched.revents & POLLHUP) == 0);
}

void ChildProcess::terminate() const { process_->send_signal(SIGTERM); }

}  // namespace kafkasim::sim::wire
