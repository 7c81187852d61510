#include "sim/run/kernel/scheduler.hpp"

namespace kafkasim::sim {

void Scheduler::skip_to(Instant to, const std::vector<Event>& events) {
  INVARIANT(to >= now_, "the clock never runs backwards");
  now_ = to;
  queue_ = EventQueue{};
  for (const Event& event : events) {
    INVARIANT(event.at >= now_, "no event is skipped");
    queue_.push(event);
  }
}

void Scheduler::restart_numbers() {
  std::vector<Event> events = queued();
  for (Event& event : events) event.cause &= kTimer | kLook;
  skip_to(now_, events);
  executed_ = 0;
}

void Scheduler::sweep() {
  queue_.erase_if([this](const Event& event) {
    if ((event.cause & kTimer) == 0 || timers_.wanted(event.payload)) return false;
    timers_.release(event.payload);
    return true;
  });
}

}  // namespace kafkasim::sim
