#include "sim/run/kernel/scheduler.hpp"

namespace kafkasim::sim {

void Scheduler::sweep() {
  queue_.erase_if([this](const Event& event) {
    if ((event.cause & kTimer) == 0 || timers_.wanted(event.payload)) return false;
    timers_.release(event.payload);
    return true;
  });
}

}  // namespace kafkasim::sim
