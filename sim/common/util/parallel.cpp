#include "sim/common/util/parallel.hpp"

#include <algorithm>
#include <deque>
#include <exception>
#include <thread>

#include "sim/common/util/run_limits.hpp"
#include "sim/common/util/task_pool.hpp"

namespace kafkasim::sim {
namespace {

// Returns false if the caller has ended the work early. `open` keeps the tasks that were not taken in.
bool collect_in_order(std::size_t count, const OrderedWork& pieces, TaskPool& pool,
                      std::deque<TaskPool::TaskPtr>& open) {
  constexpr std::size_t kMostOpenTasks = 8192;  // a sweep can have millions of pieces
  std::size_t added = 0;
  for (std::size_t piece = 0; piece < count; ++piece) {
    for (; added < count && open.size() < kMostOpenTasks; ++added)
      open.push_back(pool.add([&pieces, added] { pieces.work(added); }));
    while (!pool.wait(open.front()))
      if (pieces.waiting && !pieces.waiting()) return false;
    if (open.front()->error) std::rethrow_exception(open.front()->error);
    open.pop_front();
    if (!pieces.done(piece)) return false;
  }
  return true;
}

}  // namespace

bool run_ordered(std::size_t count, std::size_t jobs, const OrderedWork& pieces) {
  TaskPool pool{jobs};
  std::deque<TaskPool::TaskPtr> open;
  if (collect_in_order(count, pieces, pool, open)) return true;
  pool.finish();
  if (run_limits.requested == StopReason::timeout)  // a stopped run knows what was pending
    for (const TaskPool::TaskPtr& task : open)
      if (task->error) std::rethrow_exception(task->error);
  return false;
}

std::size_t all_cores() { return std::max(1U, std::thread::hardware_concurrency()); }

}  // namespace kafkasim::sim
