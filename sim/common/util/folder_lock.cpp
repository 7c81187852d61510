#include "sim/common/util/folder_lock.hpp"

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>

#include "sim/common/util/output_error.hpp"

namespace kafkasim::sim {

FolderLock::FolderLock(const std::filesystem::path& folder) : FolderLock{folder, LOCK_EX} {}

FolderLock::FolderLock(const std::filesystem::path& folder, int operation)
    : file_{::open(folder.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC)} {
  if (file_ < 0) throw OutputError{folder.string() + ": cannot open the directory: " + std::strerror(errno)};
  int result = 0;
  do result = ::flock(file_, operation);
  while (result != 0 && errno == EINTR);
  is_busy_ = result != 0 && errno == EWOULDBLOCK;
}

std::unique_ptr<FolderLock> FolderLock::try_lock(const std::filesystem::path& folder) {
  std::unique_ptr<FolderLock> lock{new FolderLock{folder, LOCK_EX | LOCK_NB}};
  if (lock->is_busy_) return nullptr;
  return lock;
}

FolderLock::~FolderLock() { ::close(file_); }

}  // namespace kafkasim::sim
