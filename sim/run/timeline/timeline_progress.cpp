#include "sim/run/timeline/timeline_progress.hpp"

#include <algorithm>
#include <cstdint>
#include <vector>

#include "sim/run/world/world.hpp"
#include "sim/scenario/model/client_verbs.hpp"
#include "sim/scenario/model/control_verbs.hpp"
#include "sim/scenario/model/network_verbs.hpp"
#include "sim/scenario/model/process_verbs.hpp"
#include "sim/scenario/model/quota_verbs.hpp"

namespace kafkasim::sim {
namespace {

// In records per 1000 s. A loop sends as fast as the cluster allows.
std::int64_t highest_rate(const RateSpec& rate) {
  if (rate.kind == RateSpec::Kind::max) return INT64_MAX;
  if (rate.kind == RateSpec::Kind::await) return INT64_MAX / 2 + rate.loops;
  std::int64_t highest = rate.per_1000s;
  for (const RateStep& step : rate.steps) highest = std::max({highest, step.from_milli, step.to_milli});
  return highest;
}

// Whether a waiting entry has its time already, or only follows a wait of a fixed length.
bool is_scheduled(const World& world, std::size_t index) {
  const std::vector<Entry>& entries = world.scenario().timeline;
  const std::vector<EntryState>& states = world.timeline.entries;
  const When& when = entries[index].when;
  switch (when.kind) {
    case When::Kind::at:
    case When::Kind::every:
      return true;
    case When::Kind::condition:
      return states[index].holding_since != kNever;
    case When::Kind::after:
      for (std::size_t i = 0; i < entries.size(); ++i)
        if (entries[i].id == when.id) return states[i].applied_at != kNever;
      return false;
    case When::Kind::previous:
      break;
  }
  return index > 0 && verbs::waits_for_duration(entries[index - 1]) && states[index - 1].status == EntryStatus::started;
}

}  // namespace

bool disturbs_clients(const World& world, std::size_t index) {
  const Entry& entry = world.scenario().timeline[index];
  const auto* rate = entry.get_if<verbs::Rate>();
  if (rate == nullptr) return entry.verb().fault || entry.is<verbs::Quota, verbs::Leave, verbs::Pause>();
  const std::vector<HostIndex>& hosts = world.timeline.entries[index].hosts;
  return std::ranges::any_of(hosts, [&](HostIndex host) {
    const ProducerDriver* driver = View{world}.producer_driver(host);
    return driver != nullptr && highest_rate(rate->to) > highest_rate(world.scenario().producers[driver->spec].rate);
  });
}

EntryProgress progress_of(const World& world, std::size_t index, Instant now) {
  const Entry& entry = world.scenario().timeline[index];
  const EntryState& state = world.timeline.entries[index];
  EntryProgress progress;
  const bool repeats = entry.when.kind == When::Kind::every;
  progress.is_endless = repeats && entry.when.until == Duration{};
  const Instant last_end = repeats && !state.active ? state.until : kNever;  // `ended` is that of the first time
  for (const Instant at : {state.applied_at, state.ended, state.stopped_at, last_end,
                           world.timeline.latest == index ? world.timeline.latest_at : kNever})
    if (at <= now) progress.changed = std::max(progress.changed, at);
  if (state.status == EntryStatus::waiting) {
    progress.is_planned = state.awaited && is_scheduled(world, index);
    progress.may_start = state.awaited && entry.when.kind == When::Kind::condition;
    return progress;
  }
  const bool is_started = state.status == EntryStatus::started;
  const bool is_restart = entry.is<verbs::Restart>();
  const auto* messages = state.catching ? entry.get_if<verbs::MessageFault>() : nullptr;
  progress.is_planned = (state.active && state.until != kNever) || state.again != kNever ||
                        (is_started && verbs::waits_for_duration(entry)) ||
                        (is_restart && (!state.to_start.empty() || (is_started && !state.starting)));
  progress.is_running = is_started || (is_restart && state.starting && !state.hosts.empty());
  progress.may_start = messages != nullptr && messages->count;
  return progress;
}

}  // namespace kafkasim::sim
