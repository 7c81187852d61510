#include "sim/serve/server/growing_files.hpp"

#include <fcntl.h>
#include <poll.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <utility>

#include "sim/common/util/output_error.hpp"

namespace kafkasim::sim::wire {

int open_journal(const std::filesystem::path& path) {
  std::string name = path;
  if (path.empty()) {
    const char* chosen = std::getenv("TMPDIR");
    // Some systems keep /tmp in memory.
    name = chosen != nullptr && *chosen != '\0' ? chosen : ::access("/var/tmp", W_OK) == 0 ? "/var/tmp" : "/tmp";
    name += "/kafkasim-journal-XXXXXX";
  }
  const int file =
      path.empty() ? ::mkostemp(name.data(), O_CLOEXEC) : ::open(name.c_str(), O_RDWR | O_APPEND | O_CLOEXEC);
  if (file < 0)
    throw OutputError{name + ": " + std::strerror(errno) + (path.empty() ? "; set TMPDIR, or use --out" : "")};
  if (path.empty()) ::unlink(name.c_str());
  return file;
}

LineReader::LineReader(const std::filesystem::path& path)
    : file_{::open(path.c_str(), O_RDONLY | O_CREAT | O_CLOEXEC | O_NONBLOCK, 0666)} {
  if (file_ < 0) throw OutputError{path.string() + ": " + std::strerror(errno)};
  ::lseek(file_, 0, SEEK_END);
}

LineReader::~LineReader() {
  if (file_ != STDIN_FILENO) ::close(file_);
}

std::string LineReader::take_lines() {
  constexpr std::size_t kMostBytes = 1 << 20;
  // A read from the controlling terminal would stop a background job.
  if (const pid_t foreground = ::tcgetpgrp(file_); foreground > 0 && foreground != ::getpgrp()) return "";
  struct stat status {};
  if (::fstat(file_, &status) == 0 && S_ISREG(status.st_mode) && status.st_size < ::lseek(file_, 0, SEEK_CUR))
    ::lseek(file_, 0, SEEK_SET);  // the application has emptied the file
  for (pollfd watched{file_, POLLIN, 0}; partial_.size() < kMostBytes && ::poll(&watched, 1, 0) > 0;) {
    char chunk[1 << 14];
    const ssize_t count = ::read(file_, chunk, sizeof chunk);
    if (count <= 0) break;
    partial_.append(chunk, static_cast<std::size_t>(count));
  }
  const std::size_t end =
      partial_.size() >= kMostBytes && !partial_.contains('\n') ? partial_.size() : partial_.rfind('\n') + 1;
  std::string lines = partial_.substr(0, end);
  partial_.erase(0, end);
  return lines;
}

}  // namespace kafkasim::sim::wire
