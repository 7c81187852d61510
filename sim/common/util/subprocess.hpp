// Starts another program, and waits for its end. All commands start their processes through this class.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <expected>
#include <filesystem>
#include <map>
#include <optional>
#include <string>
#include <system_error>
#include <variant>
#include <vector>

namespace kafkasim::sim {

/// A standard stream is inherited, or the copy of a descriptor, or a file. The process appends its output to a file.
using StreamTarget = std::variant<std::monostate, int, std::filesystem::path>;

enum class ProcessGroup : std::uint8_t {
  inherited,
  own,          // Ctrl-C does not reach the process
  own_session,  // it also has no terminal
};

struct SubprocessOptions {
  std::map<std::string, std::string> variables{};  // in addition to the environment
  std::filesystem::path directory{};               // the working directory; empty: inherited
  /// They are set in this order, so STDERR_FILENO as `output` means the target of `error`.
  StreamTarget input{}, error{}, output{};
  ProcessGroup group = ProcessGroup::inherited;
};

struct SubprocessEnd {
  bool has_exited;  // otherwise a signal has ended the process
  int number;       // the exit status or the signal; 0 if this program ignores SIGCHLD
};

/// The process stays a zombie until the destructor runs, so that no other process can get its id. The destructor kills
/// a process that still runs, and all that remains of its own group.
class Subprocess {
 public:
  /// Starts the command without a shell. It looks for a program without a slash on the PATH. The process inherits each
  /// descriptor that lacks FD_CLOEXEC.
  static std::expected<Subprocess, std::error_code> start(const std::vector<std::string>& command,
                                                          const SubprocessOptions& options);
  Subprocess(Subprocess&& other) noexcept;
  Subprocess& operator=(Subprocess&&) = delete;
  ~Subprocess();

  /// Returns nothing while the process runs.
  std::optional<SubprocessEnd> poll();
  SubprocessEnd wait();
  /// If the process has its own group, the whole group gets the signal.
  void send_signal(int number) const;

 private:
  Subprocess(pid_t pid, bool has_own_group) : pid_{pid}, has_own_group_{has_own_group} {}
  void read_end(int wait_flags);

  pid_t pid_;  // 0 after a move
  bool has_own_group_;
  std::optional<SubprocessEnd> end_;
};

}  // namespace kafkasim::sim
