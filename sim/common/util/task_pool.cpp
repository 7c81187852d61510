#include "sim/common/util/task_pool.hpp"

#include <algorithm>
#include <chrono>
#include <system_error>
#include <utility>

namespace kafkasim::sim {

TaskPool::TaskPool(std::size_t most_threads) : most_threads_{std::max<std::size_t>(1, most_threads)} {}

TaskPool::TaskPtr TaskPool::add(std::function<void()> work, Urgency urgency) {
  TaskPtr task = std::make_shared<Task>(Task{std::move(work)});
  const std::lock_guard lock{mutex_};
  try {
    if (threads_.size() < most_threads_) threads_.emplace_back([this] { take_tasks(); });
  } catch (const std::system_error&) {  // fewer threads give the same results
    if (threads_.empty()) throw;
    most_threads_ = threads_.size();
  }
  (urgency == Urgency::needed ? needed_ : prefetched_).push_back(task);
  has_work_.notify_one();
  return task;
}

// The task stays in the other queue, where a thread skips it.
void TaskPool::hurry(const TaskPtr& task) {
  const std::lock_guard lock{mutex_};
  if (task->work) needed_.push_back(task);
}

bool TaskPool::wait(const TaskPtr& task) {
  std::unique_lock lock{mutex_};
  if (!task->is_done) has_result_.wait_for(lock, std::chrono::milliseconds{200});
  return task->is_done;
}

void TaskPool::stop() {
  const std::lock_guard lock{mutex_};
  is_stopped_ = true;
  has_work_.notify_all();
  has_result_.notify_all();
}

void TaskPool::finish() {
  stop();
  threads_.clear();
}

void TaskPool::take_tasks() {
  std::unique_lock lock{mutex_};
  while (true) {
    has_work_.wait(lock, [&] { return is_stopped_ || !needed_.empty() || !prefetched_.empty(); });
    if (is_stopped_) return;
    std::deque<TaskPtr>& queue = needed_.empty() ? prefetched_ : needed_;
    const TaskPtr task = std::move(queue.front());
    queue.pop_front();
    if (!task->work) continue;
    const std::function<void()> work = std::exchange(task->work, nullptr);
    lock.unlock();
    try {
      work();
    } catch (...) {
      task->error = std::current_exception();
    }
    lock.lock();
    task->is_done = true;
    has_result_.notify_all();
  }
}

}  // namespace kafkasim::sim
