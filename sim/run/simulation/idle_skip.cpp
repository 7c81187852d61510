#include "sim/run/simulation/idle_skip.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <numeric>
#include <optional>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include "sim/run/expect/metric_uses.hpp"
#include "sim/run/instants/state_instants.hpp"
#include "sim/run/kernel/event_kind.hpp"
#include "sim/run/metrics/metric_table.hpp"
#include "sim/run/simulation/settled.hpp"
#include "sim/run/world/observer.hpp"
#include "sim/run/world/world.hpp"

namespace kafkasim::sim {

/// What an instant did in the two windows.
struct InstantRole {
  std::uint64_t path = 0;
  bool periodic = false;
  bool deadline = false;  // it was in the future after the second window
  friend bool operator==(const InstantRole&, const InstantRole&) = default;
};

struct IdleWatch {
  using Listing = std::map<std::uint64_t, Instant>;  // by path, without kNever

  Instant began{};  // the start of the first window
  Instant last{};   // the time of the last listing or skip
  std::vector<Listing> listings{};
  // Known after the second window:
  std::shared_ptr<const std::vector<InstantRole>> roles{};  // sorted by path
  Instant expiry = kNever;                                  // the next time at which data becomes too old
};

namespace {

constexpr Duration kQuietTime = 5s;        // without activity, before the first window
constexpr Duration kIdleWindow = 65s;      // longer than the periods of heartbeats, request timeouts and checkpoints
constexpr Duration kShortestIdle = 15min;  // a shorter idle period is simulated in full
constexpr Duration kShortestRun = 1h;      // so is a shorter run, which has little to gain
constexpr Duration kShortestSkip = 2s;
// Before a record, a timeline entry or the end, the run simulates this much. Commits and write-back then catch up.
constexpr Duration kLeadIn = 45s;
// A timer that serves several deadlines learns of the next one when its periodic work runs, which takes this long.
constexpr Duration kRearmTime = 10s, kPollTime = 1s;
// The last skips before the lead-in make the skipped time a multiple of the default periods, which keeps their phases.
constexpr Duration kCommonPeriod = 60s, kAligningTime = 5min;
constexpr Duration kIdleRetry = 250ms;
constexpr Duration kAfterDeadline = 20ms;  // the work of a deadline is usually done by then
// Between two records that no timeline entry follows soon, the lead-in and the common period are shorter.
constexpr Duration kShortLeadIn = 2s, kShortPeriod = 5s;
constexpr Duration kRolesWait = 40s;  // how long a run waits for the state to fit the roles of an earlier period

// --- whether the run is idle ----------------------------------------------------------------------------------------

bool reads_skipped_work(const Scenario& scenario) {
  constexpr std::string_view kMetrics[] = {"network_threads_busy", "io_threads_busy", "disk_busy", "link_busy",
                                           "read_from_cache",      "read_from_disk",  "size",      "burrow"};
  constexpr std::string_view kOffsetsTopic = "__consumer_offsets";
  for (const MetricUse& use : metric_uses(scenario))
    if (std::ranges::count(kMetrics, use.name->name) > 0 || use.text.contains(kOffsetsTopic)) return true;
  return std::ranges::any_of(scenario.topics, [&](const TopicSpec& topic) { return topic.name == kOffsetsTopic; });
}

template <class T>
bool is_filled_box(const T&) {
  return false;
}
template <class T>
bool is_filled_box(const Boxed<T>& box) {
  return !std::is_same_v<T, core::ZooKeeper> && static_cast<bool>(box);
}

// The optional parts of the World have deadlines that no listing shows. A new part therefore prevents skips, too.
bool has_other_systems(const World& world) {
  bool found = false;
  world.each_field([&](const char*, const auto& member) { found = found || is_filled_box(member); });
  return found || std::ranges::any_of(world.hosts, [](const Host& host) { return is_beside_kafka(host.role); });
}

// A condition can depend on the time, and a fault makes the outcome depend on single messages.
bool timeline_is_busy(const World& world) {
  for (const std::size_t i : world.plan->watchful) {
    const EntryStatus status = world.timeline.entries[i].status;
    const When& when = world.scenario().timeline[i].when;
    if (status == EntryStatus::started || (status == EntryStatus::waiting && when.kind == When::Kind::condition))
      return true;
  }
  return world.timeline.catching > 0 || !world.network.degradations().empty() ||
         std::ranges::any_of(world.timeline.entries, [](const EntryState& entry) {
           return !entry.cuts.empty() || (entry.status == EntryStatus::started && entry.unanswered > 0);
         });
}

// The phases of commits and polls decide what is redelivered after a crash, so a skip must keep them.
bool keeps_its_phase(const MemberSpec& member) {
  const auto fits = [](Duration period) { return period == Duration{} || kCommonPeriod % period == Duration{}; };
  return fits(member.poll_every) && fits(member.config.auto_commit_interval);
}

bool is_idle(const World& world) {
  // After a power loss, the commits of the write-back time are missing. The lead-in must contain all of them.
  if (world.scenario().cluster.disk.writeback >= kLeadIn) return false;
  // The repeated commits use disk space.
  if (world.scenario().cluster.disk.capacity_bytes && !world.consumers.empty()) return false;
  for (const Host& host : world.hosts)
    if (host.frozen || !host.clock.empty() || !host.differing.empty()) return false;
  for (const ConsumerDriver& driver : world.consumers)
    if (driver.work.pipeline.open || !keeps_its_phase(driver.member)) return false;
  if (world.fetches_cross_racks) return false;  // empty fetches count in bytes_between_racks
  return !world.metric_history.grows && !has_other_systems(world) && !timeline_is_busy(world) &&
         !reads_skipped_work(world.scenario()) && is_settled(world);
}

// --- the instants of the run ----------------------------------------------------------------------------------------

bool may_be_periodic(const World& world, const Event& event) {
  return event.kind == event_kind::writeback ||
         (event.kind == event_kind::application && world.hosts[event.target].role == Role::consumer);
}

// The next timeline entry, start or stop of a process, or end. With `records`, also the next record.
Instant next_activity(const World& world, const std::vector<Event>& events, bool records = true) {
  for (const Event& event : events) {
    const bool is_record = event.kind == event_kind::application && world.hosts[event.target].role == Role::producer;
    if (event.kind != event_kind::timer && !may_be_periodic(world, event) && (records || !is_record)) return event.at;
  }
  return kNever;
}

// It is not listed: a skip makes it fire, and the coordinator then sets it again for its next deadline.
bool is_group_timer(const TimerSlot& slot) { return slot.key == TimerKey{TimerKind::group, 0}; }

// Adds the pending events to the listing, and removes the instants that no skip concerns.
StateInstants list_instants(World& world, std::vector<Event>& events) {
  StateInstants state = instants_of(world);
  std::erase_if(state.held, [](const HeldInstant& held) {
    if (held.timer) return !held.host->up() || is_group_timer(held.host->timers[held.key]);
    return held.use == InstantUse::group_timer && std::ranges::any_of(held.host->timers, [&](const TimerSlot& slot) {
             return is_group_timer(slot) && slot.deadline == held.value;
           });
  });
  std::vector<std::uint64_t> seen(world.hosts.size());
  for (Event& event : events)
    if (may_be_periodic(world, event))
      state.held.push_back({.path = (std::uint64_t{event.target} << 32 | seen[event.target]++) * 0x9e37'79b9'7f4a'7c15,
                            .value = event.at,
                            .place = &event.at,
                            .timer = true});
  return state;
}

// --- watching -------------------------------------------------------------------------------------------------------

// The times at which a periodic check can find something to do: retention, compaction lags and the expiry of ids.
std::vector<Instant> expiries_of(const World& world, const StateInstants& state) {
  std::vector<Instant> expiries;
  const BrokerConfig& config = world.scenario().cluster.config;
  for (const HeldInstant& held : state.held) {
    if (held.use == InstantUse::offsets_retained) expiries.push_back(later(held.value, config.offsets_retention));
    if (held.use == InstantUse::transaction_update)
      expiries.push_back(later(held.value, config.transactional_id_expiration));
  }
  for (const Host& host : world.hosts) {
    if (host.broker() == nullptr) continue;
    for (const auto& [tp, partition] : host.broker()->partitions()) {
      const core::Log& log = partition.log();
      if (log.size_bytes() == 0) continue;
      const TopicConfig& topic = log.config();
      for (const auto& [id, producer] : log.producers().entries())
        expiries.push_back(later(producer.last_timestamp, config.producer_id_expiration));
      for (const core::Segment& segment : log.segments()) {
        if (topic.deletes) expiries.push_back(later(segment.first_timestamp, topic.retention));
        if (topic.deletes) expiries.push_back(later(segment.largest_timestamp, topic.retention));
        if (!topic.compacts) continue;
        expiries.push_back(later(segment.first_timestamp, topic.max_compaction_lag));
        if (topic.min_compaction_lag > Duration{})
          expiries.push_back(later(segment.largest_timestamp, topic.min_compaction_lag));
      }
    }
  }
  return expiries;
}

// Returns nothing if the windows leave the role of an instant open.
std::optional<std::vector<InstantRole>> roles_of(const World& world, const std::vector<IdleWatch::Listing>& listings,
                                                 const StateInstants& state) {
  std::map<std::uint64_t, std::array<Instant, 3>> values;
  for (std::size_t i = 0; i < 3; ++i)
    for (const auto& [path, value] : listings[i])
      values.try_emplace(path, std::array{kNever, kNever, kNever}).first->second[i] = value;
  const auto is_periodic = [&](const std::array<Instant, 3>& seen) {
    const auto [first, second, third] = seen;
    if (second != kNever) return first != second && second != third;
    return third == kNever || third - world.now() < kIdleWindow;
  };
  for (const HeldInstant& held : state.held) {
    const std::array<Instant, 3>& seen = values.at(held.path);
    if (held.use == InstantUse::offsets_sweep || is_periodic(seen)) continue;
    // Work with a period between one and two windows could be taken for periodic in one process, but not in its peer.
    const bool unclear = held.timer && seen[0] != seen[2] && seen[0] != kNever && seen[2] - seen[0] < 2 * kIdleWindow;
    if (held.queued || unclear) return std::nullopt;
  }
  std::vector<InstantRole> roles;
  for (const auto& [path, seen] : values) roles.push_back({path, is_periodic(seen), seen[2] > world.now()});
  return roles;
}

Instant next_expiry(const World& world, const StateInstants& state) {
  Instant next = kNever;
  for (const Instant expiry : expiries_of(world, state))
    if (expiry > world.now() - 2 * kIdleWindow) next = std::min(next, expiry);
  return next;
}

// The paths are hashes, so the value of a path tells roughly where it is in the sorted list.
const InstantRole* role_of(const std::vector<InstantRole>& roles, const HeldInstant& held) {
  std::size_t at = static_cast<std::size_t>((held.path >> 32U) * roles.size() >> 32U);
  while (at > 0 && roles[at].path > held.path) --at;
  while (at < roles.size() && roles[at].path < held.path) ++at;
  return at < roles.size() && roles[at].path == held.path ? &roles[at] : nullptr;
}

// Takes over the roles of an earlier idle period, unless the last record has left an instant that they do not explain.
void adopt_roles(World& world, IdleWatch& watch, const IdleMemory& memory, std::vector<Event>& events) {
  const StateInstants state = list_instants(world, events);
  for (const HeldInstant& held : state.held) {
    const InstantRole* role = role_of(*memory.roles, held);
    if (role == nullptr || (held.value > world.now() && !role->deadline && (role->periodic || !held.timer))) return;
  }
  watch.expiry = next_expiry(world, state);
  watch.last = world.now();
  if (watch.expiry > world.now()) watch.roles = memory.roles;
}

// Takes the next listing. With the third one, it determines the roles, or it drops the first one and watches on.
void watch_window(World& world, IdleWatch& watch, std::vector<Event>& events) {
  const StateInstants state = list_instants(world, events);
  IdleWatch::Listing& listing = watch.listings.emplace_back();
  for (const HeldInstant& held : state.held) listing[held.path] = held.value;
  watch.last = world.now();
  if (watch.listings.size() < 3) return;
  watch.expiry = next_expiry(world, state);
  std::optional<std::vector<InstantRole>> roles;
  if (watch.expiry > world.now() && is_idle(world)) roles = roles_of(world, watch.listings, state);
  if (roles) {
    watch.roles = std::make_shared<const std::vector<InstantRole>>(std::move(*roles));
    watch.listings.clear();
  } else {
    watch.listings.erase(watch.listings.begin());
  }
}

// --- skipping -------------------------------------------------------------------------------------------------------

struct SkipPlan {
  std::vector<Instant*> periodic;
  Instant until = kNever;  // the latest end of the skip; the present or earlier if none is possible
  Instant passed{};        // the deadline for which it ends; no skip is possible between the two
};

// The coordinator looks for expired offsets in each of its partitions, but most partitions have never had a group.
bool sweep_matters(const World& world, const HeldInstant& held) {
  const core::Partition* replica = held.host->broker()->partition({world.plan->names->offsets_topic, held.key});
  return replica != nullptr && replica->log().log_end() > Offset{0};
}

SkipPlan plan_skip(const World& world, const IdleWatch& watch, const StateInstants& state) {
  const Instant now = world.now();
  SkipPlan plan;
  plan.periodic.reserve(state.held.size());
  std::vector<Instant> timers, deadlines;  // those that are not periodic; a timer fires by itself
  for (const HeldInstant& held : state.held) {
    if (held.use == InstantUse::offsets_sweep) {
      if (sweep_matters(world, held)) timers.push_back(held.value);
      continue;
    }
    const InstantRole* role = role_of(*watch.roles, held);
    if (role == nullptr) return {{}, now};
    if (!role->periodic) {
      // Periodic work notices a deadline that has no timer, so the run simulates two windows after it.
      const Duration grace = role->deadline && !held.timer ? 2 * kIdleWindow : Duration{};
      if (held.value >= now - grace) (held.timer ? timers : deadlines).push_back(held.value);
    } else if (held.place != nullptr) {
      plan.periodic.push_back(held.place);
    } else if (held.use != InstantUse::group_deadline) {
      return {{}, now};
    }
  }
  const auto end_at = [&](Instant until, Instant passed) {
    if (until < plan.until) std::tie(plan.until, plan.passed) = std::pair{until, passed};
  };
  const auto end_before = [&](Instant deadline, Duration lead) {
    if (!std::ranges::contains(timers, deadline)) end_at(deadline - lead, lead == kPollTime ? deadline : now);
  };
  for (const Instant timer : timers) end_at(timer, timer);
  for (const Instant deadline : deadlines) end_before(deadline, kRearmTime);
  // One that was overdue before the windows has no effect, such as the idle time of an unpolled connection.
  for (const Instant deadline : state.computed_deadlines)
    if (deadline >= watch.began) end_before(deadline, kPollTime);
  return plan;
}

// Gives each timer that is set one event at its deadline, and drops the events that would only look at a timer again.
void renew_timer_events(World& world, Instant to, std::vector<Event>& events) {
  std::vector<Event> renewed;
  for (Event event : events) {
    if (event.kind == event_kind::timer) {
      Host& host = world.hosts[event.target];
      if (event.payload >> 16 != host.generation || !host.up()) continue;
      TimerSlot& slot = host.timers.at(event.payload & 0xffff);
      if (slot.event_at != event.at) continue;
      if (is_group_timer(slot) && slot.deadline != kNever) slot.deadline = to;
      event.at = slot.event_at = slot.deadline;
      if (event.at == kNever) continue;
    }
    renewed.push_back(event);
  }
  events = std::move(renewed);
}

// Where the skips of an idle period end.
struct Horizon {
  Instant at;
  Duration period;  // the skipped time should be a multiple of it there
  Duration aligning_time;
};

// The shortest time that keeps the phases of all commits and polls. It divides kCommonPeriod.
Duration short_period(const World& world) {
  Duration::rep period = kShortPeriod.count();
  for (const ConsumerDriver& driver : world.consumers)
    for (const Duration own : {driver.member.poll_every, driver.member.config.auto_commit_interval})
      if (own > Duration{}) period = std::lcm(period, own.count());
  return Duration{period};
}

// Skips to the next deadline, but not beyond the horizon. Returns the time before which no further skip is possible.
Instant skip_once(World& world, const IdleWatch& watch, std::vector<Event>& events, const Horizon& horizon) {
  const Instant from = world.now();
  const StateInstants state = list_instants(world, events);
  if (state.open_transaction || state.has_librdkafka) return from;
  const SkipPlan plan = plan_skip(world, watch, state);
  const Instant until = std::min(plan.until, horizon.at);
  Duration gap = until - from;
  if (gap > Duration{} && horizon.at - until < horizon.aligning_time) gap -= (world.skipped + gap) % horizon.period;
  if (gap < kShortestSkip) return std::max(from, std::min(plan.passed, horizon.at));

  for (Instant* instant : plan.periodic) *instant += gap;
  for (core::Deadlines* deadlines : state.group_deadlines) postpone(*deadlines, gap);
  renew_timer_events(world, from + gap, events);
  world.scheduler.skip_to(from + gap, events);
  world.skipped += gap;
  if (world.observer != nullptr) world.observer->skipped(world, from);
  return std::max(world.now(), std::min(plan.passed, horizon.at));
}

// Finds the roles of the instants in the current idle period. Returns the time of the next call.
Instant find_roles(World& world, IdleMemory& memory, std::vector<Event>& events, Instant limit) {
  const Instant now = world.now();
  IdleWatch watch = memory.watch ? *memory.watch : IdleWatch{.began = now};
  if (now >= memory.roles_until || now > world.active_at + kRolesWait) memory.roles_recur = false;
  if (memory.roles_recur) {
    adopt_roles(world, watch, memory, events);
    if (!watch.roles) return now + kPollTime;
  } else {
    watch_window(world, watch, events);
    if (watch.roles) {
      memory.roles_recur = now < memory.roles_until && *memory.roles == *watch.roles;
      memory.roles = watch.roles;
      memory.roles_until = std::min(limit, next_activity(world, events, false));
    }
  }
  memory.watch = std::make_shared<const IdleWatch>(std::move(watch));
  return memory.watch->roles ? now : now + kIdleWindow;
}

}  // namespace

Instant skip_idle_time(World& world, IdleMemory& memory, Instant limit) {
  std::shared_ptr<const IdleWatch>& watch = memory.watch;
  const Instant now = world.now();
  if (!world.scenario().skip_idle || world.phase != Phase::traffic) return kNever;
  if (watch && world.active_at >= watch->began) watch.reset();
  if (now < world.active_at + kQuietTime) return world.active_at + kQuietTime;
  const std::optional<Duration>& duration = world.scenario().duration;
  if (duration && *duration < kShortestRun) return kNever;
  if (!world.network.envelopes().empty()) return now + 1ms;  // a message is on its way

  std::vector<Event> events = world.scheduler.queued();
  const Instant activity = std::min(next_activity(world, events), limit);
  if (activity == kNever) return now + kIdleWindow;
  const bool only_records = std::min(limit, next_activity(world, events, false)) - activity >= kShortestIdle;
  const bool brief = memory.roles_recur && only_records;
  const Duration period = brief ? short_period(world) : kCommonPeriod;
  const bool short_run = !duration && activity < kStart + kShortestRun;
  const bool is_aligned = world.skipped % period == Duration{};  // otherwise even a short period is of use
  if (!watch && (short_run || (activity - now < kShortestIdle && is_aligned))) return activity + kQuietTime;
  if (!watch && !is_idle(world))
    return now + (memory.roles_recur && now < world.active_at + kRolesWait ? kPollTime : kIdleWindow);
  if (!watch || !watch->roles) return find_roles(world, memory, events, limit);

  const Duration lead_in = brief && activity < watch->expiry ? kShortLeadIn : kLeadIn;
  const Horizon horizon{std::min(activity, watch->expiry) - lead_in, period, kAligningTime / (kCommonPeriod / period)};
  if (horizon.at - now < kShortestSkip) {
    watch.reset();
    return horizon.at + lead_in + kQuietTime;
  }
  const Instant blocked_until = skip_once(world, *watch, events, horizon);
  if (world.now() > now) {
    IdleWatch next = *watch;
    next.last = world.now();
    watch = std::make_shared<const IdleWatch>(std::move(next));
  } else if (now - watch->last > kIdleWindow && horizon.at - now > kAligningTime) {
    watch.reset();  // the state has changed, so the roles are outdated
  }
  return blocked_until + (blocked_until > now ? kAfterDeadline : kIdleRetry);
}

}  // namespace kafkasim::sim
