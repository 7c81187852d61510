// The one pool of threads. run_ordered() and the reruns of `why` use it.
#pragma once

#include <condition_variable>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <exception>
#include <functional>
#include <list>
#include <memory>
#include <mutex>

#include "sim/common/util/thread.hpp"

namespace kafkasim::sim {

/// Begins its tasks in the order in which they were added, the needed ones first.
class TaskPool {
 public:
  enum class Urgency : std::uint8_t { needed, prefetched };

  /// Only the pool may use the members, until wait() has returned true or finish() has returned.
  struct Task {
    std::function<void()> work;  // empty once a thread has taken it
    bool is_done = false;
    std::exception_ptr error{};  // what the work has thrown
  };
  using TaskPtr = std::shared_ptr<Task>;

  /// It starts a thread for each new task, until it has `most_threads`.
  explicit TaskPool(std::size_t most_threads);
  TaskPool(const TaskPool&) = delete;
  TaskPool& operator=(const TaskPool&) = delete;
  ~TaskPool() { finish(); }

  /// Throws std::system_error if the system cannot start any thread.
  TaskPtr add(std::function<void()> work, Urgency urgency = Urgency::needed);
  /// Makes a prefetched task a needed one.
  void hurry(const TaskPtr& task);
  /// Returns whether the task is done. It waits only until any task ends, or for a fifth of a second.
  bool wait(const TaskPtr& task);
  /// No further task begins.
  void stop();
  /// Stops, and waits for the tasks that have begun.
  void finish();

 private:
  void take_tasks();

  std::size_t most_threads_;
  std::mutex mutex_;
  std::condition_variable has_work_, has_result_;
  std::deque<TaskPtr> needed_, prefetched_;
  bool is_stopped_ = false;
  std::list<Thread> threads_;
};

}  // namespace kafkasim::sim
