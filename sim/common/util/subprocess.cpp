#include "sim/common/util/subprocess.hpp"

#include <fcntl.h>
#include <fmt/format.h>
#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <csignal>
#include <cstring>
#include <utility>

extern char** environ;  // NOLINT(readability-redundant-declaration): only some systems declare it

namespace kafkasim::sim {
namespace {

std::vector<char*> c_strings(const std::vector<std::string>& words) {
  std::vector<char*> pointers;
  pointers.reserve(words.size() + 1);
  for (const std::string& word : words) pointers.push_back(const_cast<char*>(word.c_str()));
  pointers.push_back(nullptr);
  return pointers;
}

std::vector<std::string> environment_with(const std::map<std::string, std::string>& variables) {
  std::vector<std::string> entries;
  for (char** entry = environ; *entry != nullptr; ++entry)
    if (!variables.contains(std::string{*entry, std::strcspn(*entry, "=")})) entries.emplace_back(*entry);
  for (const auto& [name, value] : variables) entries.push_back(fmt::format("{}={}", name, value));
  return entries;
}

void redirect_stream(posix_spawn_file_actions_t& actions, int stream, const StreamTarget& target) {
  const int flags = stream == STDIN_FILENO ? O_RDONLY : O_WRONLY | O_CREAT | O_APPEND;
  if (const int* descriptor = std::get_if<int>(&target))
    posix_spawn_file_actions_adddup2(&actions, *descriptor, stream);
  else if (const auto* file = std::get_if<std::filesystem::path>(&target))
    posix_spawn_file_actions_addopen(&actions, stream, file->c_str(), flags, 0666);
}

}  // namespace

std::expected<Subprocess, std::error_code> Subprocess::start(const std::vector<std::string>& command,
                                                             const SubprocessOptions& options) {
  const std::vector<std::string> environment = environment_with(options.variables);
  posix_spawn_file_actions_t actions;
  posix_spawn_file_actions_init(&actions);
  redirect_stream(actions, STDIN_FILENO, options.input);
  redirect_stream(actions, STDERR_FILENO, options.error);
  redirect_stream(actions, STDOUT_FILENO, options.output);
  if (!options.directory.empty()) posix_spawn_file_actions_addchdir_np(&actions, options.directory.c_str());
  posix_spawnattr_t attributes;
  posix_spawnattr_init(&attributes);
  if (options.group == ProcessGroup::own) posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETPGROUP);
  if (options.group == ProcessGroup::own_session) posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETSID);
  pid_t pid = 0;
  const int error = posix_spawnp(&pid, command.front().c_str(), &actions, &attributes, c_strings(command).data(),
                                 c_strings(environment).data());
  posix_spawnattr_destroy(&attributes);
  posix_spawn_file_actions_destroy(&actions);
  if (error != 0) return std::unexpected{std::error_code{error, std::generic_category()}};
  return Subprocess{pid, options.group != ProcessGroup::inherited};
}

Subprocess::Subprocess(Subprocess&& other) noexcept
    : pid_{std::exchange(other.pid_, 0)}, has_own_group_{other.has_own_group_}, end_{other.end_} {}

Subprocess::~Subprocess() {
  if (pid_ == 0) return;
  if (has_own_group_ || !end_) send_signal(SIGKILL);
  while (::waitpid(pid_, nullptr, 0) < 0 && errno == EINTR) {
  }
}

std::optional<SubprocessEnd> Subprocess::poll() {
  if (!end_) read_end(WNOHANG);
  return end_;
}

SubprocessEnd Subprocess::wait() {
  while (!end_) read_end(0);
  return *end_;
}

void Subprocess::send_signal(int number) const {
  if (pid_ != 0) ::kill(has_own_group_ ? -pid_ : pid_, number);
}

void Subprocess::read_end(int wait_flags) {
  siginfo_t info{};
  const bool failed = ::waitid(P_PID, static_cast<id_t>(pid_), &info, WEXITED | WNOWAIT | wait_flags) != 0;
  if (failed ? errno != EINTR : info.si_pid != 0) end_ = SubprocessEnd{info.si_code == CLD_EXITED, info.si_status};
}

}  // namespace kafkasim::sim
