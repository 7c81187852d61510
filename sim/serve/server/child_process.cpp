#include "sim/serve/server/child_process.hpp"

#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>
#include <cerrno>

#include <csignal>
#include <cstdlib>
#include <cstring>

#include "sim/common/util/output_error.hpp"

extern char** environ;  // NOLINT(readability-redundant-declaration): only some systems declare it

namespace kafkasim::sim::wire {
namespace {

std::vector<char*> c_strings(const std::vector<std::string>& words) {
  std::vector<char*> pointers;
  pointers.reserve(words.size() + 1);
  for (const std::string& word : words) pointers.push_back(const_cast<char*>(word.c_str()));
  pointers.push_back(nullptr);
  return pointers;
}

}  // namespace

ChildProcess::ChildProcess(const std::vector<std::string>& command, const std::map<std::string, std::string>& variables,
                           bool output_to_stderr) {
  std::vector<std::string> environment;
  for (char** entry = environ; *entry != nullptr; ++entry)
    if (!variables.contains(std::string{*entry, std::strcspn(*entry, "=")})) environment.emplace_back(*entry);
  for (const auto& [name, value] : variables) environment.push_back(name + "=" + value);
  posix_spawn_file_actions_t actions;
  posix_spawn_file_actions_init(&actions);
  if (output_to_stderr) posix_spawn_file_actions_adddup2(&actions, STDERR_FILENO, STDOUT_FILENO);
  const int error = posix_spawnp(&pid_, command.front().c_str(), &actions, nullptr, c_strings(command).data(),
                                 c_strings(environment).data());
  posix_spawn_file_actions_destroy(&actions);
  if (error != 0) throw OutputError{"cannot start '" + command.front() + "': " + std::strerror(error)};
}

ChildProcess::~ChildProcess() {
  if (outcome()) return;
  ::kill(pid_, SIGKILL);
  ::waitpid(pid_, nullptr, 0);
}

const std::optional<std::string>& ChildProcess::outcome() {
  int status = 0;
  if (outcome_ || ::waitpid(pid_, &status, WNOHANG) == 0) return outcome_;
  return outcome_ = WIFSIGNALED(status)        ? "signal " + std::to_string(WTERMSIG(status))
                    : WEXITSTATUS(status) != 0 ? "status " + std::to_string(WEXITSTATUS(status))
                                               : "";
}

void ChildProcess::terminate() {
  if (!outcome()) ::kill(pid_, SIGTERM);
}

}  // namespace kafkasim::sim::wire
