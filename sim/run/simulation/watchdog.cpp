#include "sim/run/simulation/watchdog.hpp"

#include <algorithm>
#include <string>
#include <vector>

#include <fmt/format.h>

#include "sim/common/util/run_limits.hpp"
#include "sim/run/kernel/event_kind.hpp"
#include "sim/run/simulation/settled.hpp"
#include "sim/run/world/view.hpp"
#include "sim/run/world/world.hpp"
#include "sim/scenario/expression/value.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::uint64_t kStepsPerCheck = 1024;
// A million events within a millisecond are a loop. The largest clusters start with a small fraction of that.
constexpr std::uint64_t kMaxIdleChecks = 1000;
constexpr Duration kProgress = 1ms;

std::string run_position(const World& world) {
  const std::string& variant = world.scenario().variant;
  return fmt::format("the run{} with seed {}{}", variant.empty() ? "" : " of variant " + variant, world.scenario().seed,
                     world.now() < kStart
                         ? " stopped during the warm-up, before time 0"
                         : " stopped at " + duration_text(world.now() - kStart) + " of simulated time");
}

std::string pending_work(const World& world) {
  constexpr std::size_t kShown = 3;
  std::vector<std::string> pending = unsettled_work_text(world);
  if (world.phase == Phase::traffic)
    pending.insert(pending.begin(), world.scenario().duration
                                        ? "the traffic until " + duration_text(*world.scenario().duration)
                                    : world.scenario().recovery.wait
                                        ? "the traffic until the clients have recovered"
                                        : "the timeline, because the scenario has no duration");
  std::string text;
  for (std::size_t i = 0; i < std::min(pending.size(), kShown); ++i)
    text += (i == 0 ? "; pending: " : "; ") + pending[i];
  return pending.size() > kShown ? fmt::format("{}; and {} more", text, pending.size() - kShown) : text;
}

const char* advice_for(Role role) {
  if (is_server_role(role))
    return "; give the intervals and backoffs under cluster.config, and the network latency, at least 1 ms";
  return "; lower its rate, or give its processing time, intervals and backoffs at least 1 ms";
}

}  // namespace

std::string stop_position(const World& world, StopReason reason) {
  return run_position(world) + (reason == StopReason::timeout ? pending_work(world) : "");
}

void Watchdog::check(const World& world, const Event& event) {
  const std::uint64_t events = world.scheduler.executing(), max_events = run_limits.max_events;
  countdown_ = events > max_events ? 1 : std::min(kStepsPerCheck - 1, max_events - events) + 1;
  if (const StopReason reason = run_limits.requested; reason != StopReason::none && obeys_requests_)
    throw RunStopped{reason, stop_position(world, reason)};
  if (events > max_events)
    throw RunStopped{StopReason::event_limit, fmt::format("--max-events {} was reached: {}{}", max_events,
                                                          run_position(world), pending_work(world))};

  if (world.now() - progress_at_ >= kProgress) {
    progress_at_ = world.now();
    idle_checks_ = votes_ = 0;
    return;
  }
  // The distance varies, so that the checks do not always meet the same step of a loop.
  countdown_ = std::max<std::uint64_t>(1, countdown_ - std::min<std::uint64_t>(countdown_, idle_checks_ % 7));
  if (event.kind != event_kind::packet && event.kind != event_kind::retransmit && event.kind != event_kind::entry &&
      event.kind != event_kind::end) {
    if (votes_ == 0) suspect_ = event.target;  // a majority vote in constant memory
    votes_ = suspect_ == event.target ? votes_ + 1 : votes_ - 1;
  }
  if (++idle_checks_ < kMaxIdleChecks) return;
  const Host& host = world.hosts[suspect_];
  throw RunStopped{StopReason::no_progress,
                   run_position(world) + ", because a million events did not advance the time by 1 ms. " +
                       (votes_ == 0 ? "A timeline entry or a link repeats its work without a pause"
                                    : host.name + " repeats its work without a pause" + advice_for(host.role))};
}

}  // namespace kafkasim::sim
