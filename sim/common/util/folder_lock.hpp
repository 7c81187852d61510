// An exclusive lock on a folder, between processes and between threads.
#pragma once

#include <filesystem>
#include <memory>

namespace kafkasim::sim {

/// An flock(). The system releases it when the process ends for any reason. On a file system without locks, every
/// attempt succeeds. Both ways to lock throw OutputError if the folder cannot be opened.
class FolderLock {
 public:
  /// Blocks until the lock is free.
  explicit FolderLock(const std::filesystem::path& folder);
  /// Returns null if the lock is already held.
  static std::unique_ptr<FolderLock> try_lock(const std::filesystem::path& folder);
  FolderLock(const FolderLock&) = delete;
  FolderLock& operator=(const FolderLock&) = delete;
  ~FolderLock();

  int file() const { return file_; }

 private:
  FolderLock(const std::filesystem::path& folder, int operation);

  int file_;
  bool is_busy_ = false;
};

}  // namespace kafkasim::sim
