#include "sim/run/kernel/scheduler.hpp"

#include <algorithm>

namespace kafkasim::sim {

void Scheduler::schedule_from_the_start(Instant at, std::uint16_t target, std::uint16_t kind, std::uint32_t payload) {
  std::vector<Event> events = queued();
  const auto place = std::ranges::find_if(events, [at](const Event& event) {
    return event.at > at || (event.at == at && (event.cause & ~(kTimer | kLook)) != 0);
  });
  events.insert(place, {at, target, kind, payload, 0});
  skip_to(now_, events);
}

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
