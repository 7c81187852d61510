#include "sim/serve/server/growing_files.hpp"

#include <fcntl.h>
#include <poll.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <fstream>
#include <utility>

#include "sim/common/util/output_error.hpp"
#include "sim/serve/wire/journal.hpp"

namespace kafkasim::sim::wire {

void JournalFile::check_replaceable(const std::filesystem::path& path) {
  std::error_code error;
  const std::filesystem::file_status status = std::filesystem::symlink_status(path, error);
  if (!std::filesystem::exists(status)) return;
  std::string start(kJournalMagic.size(), '\0');
  if (std::filesystem::is_regular_file(status)) std::ifstream{path}.read(start.data(), std::ssize(start));
  if (start != kJournalMagic) throw OutputError{path.string() + ": is not a journal; move it, or choose another --out"};
}

JournalFile::JournalFile(const std::filesystem::path& path) {
  if (path.empty()) return;
  file_ = ::open(path.c_str(), O_WRONLY | O_APPEND | O_CLOEXEC);
  if (file_ < 0) throw OutputError{path.string() + ": " + std::strerror(errno)};
}

JournalFile::~JournalFile() {
  if (file_ >= 0) ::close(file_);
}

std::string JournalFile::append(const std::string& bytes) {
  size_ += std::ssize(bytes);
  for (std::size_t done = 0; file_ >= 0 && done < bytes.size();) {
    const ssize_t count = ::write(file_, bytes.data() + done, bytes.size() - done);
    if (count < 0 && errno == EINTR) continue;
    if (count < 0) {
      std::string reason = std::strerror(errno);
      ::close(std::exchange(file_, -1));
      return reason;
    }
    done += static_cast<std::size_t>(count);
  }
  return "";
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
  const std::size_t end = partial_.size() >= kMostBytes && partial_.find('\n') == std::string::npos
                              ? partial_.size()
                              : partial_.rfind('\n') + 1;
  std::string lines = partial_.substr(0, end);
  partial_.erase(0, end);
  return lines;
}

}  // namespace kafkasim::sim::wire
