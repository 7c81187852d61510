// The thread class of the program. std::thread takes its stack size from the system, and macOS gives only 512 KiB.
#pragma once

#include <pthread.h>

#include <cstddef>
#include <functional>

namespace kafkasim::sim {

/// Enough for the most deeply nested scenario that the reader accepts.
inline constexpr std::size_t kStackBytes = std::size_t{8} << 20U;

/// A thread with a stack of kStackBytes. The destructor waits for its end.
class Thread {
 public:
  /// `work` must not throw. Throws std::system_error if the system cannot start a thread.
  explicit Thread(std::function<void()> work);
  Thread(const Thread&) = delete;
  Thread& operator=(const Thread&) = delete;
  ~Thread();

 private:
  std::function<void()> work_;
  pthread_t handle_{};
};

}  // namespace kafkasim::sim
