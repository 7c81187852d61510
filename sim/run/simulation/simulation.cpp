#include "sim/run/simulation/simulation.hpp"

#include <algorithm>
#include <utility>

#include "core/base/invariant.hpp"
#include "sim/common/util/output_error.hpp"
#include "sim/run/expect/condition.hpp"
#include "sim/run/expect/metric_uses.hpp"
#include "sim/run/expect/recorder.hpp"
#include "sim/run/history/outside_history.hpp"
#include "sim/run/host/life_cycle.hpp"
#include "sim/run/host/outside_clients.hpp"
#include "sim/run/host/runtime.hpp"
#include "sim/run/kernel/event_kind.hpp"
#include "sim/run/metrics/metric_table.hpp"
#include "sim/run/monitoring/alerts.hpp"
#include "sim/run/simulation/build_world.hpp"
#include "sim/run/simulation/focus_limits.hpp"
#include "sim/run/simulation/history_gc.hpp"
#include "sim/run/simulation/idle_skip.hpp"
#include "sim/run/simulation/load_estimate.hpp"
#include "sim/run/simulation/recovery_meter.hpp"
#include "sim/run/simulation/settled.hpp"
#include "sim/run/timeline/entry_effects.hpp"
#include "sim/run/timeline/timeline_runner.hpp"
#include "sim/run/workload/drivers.hpp"
#include "sim/run/workload/poll_schedule.hpp"
#include "sim/scenario/model/outside_spec.hpp"

namespace kafkasim::sim {
namespace {

// Steps of event_kind::end (its target).
constexpr std::uint16_t kDurationOver = 0;
constexpr std::uint16_t kLook = 1;
constexpr std::uint16_t kBound = 2;
// How often a settling run looks whether anything is left to do.
constexpr Duration kLookEvery = 100ms;
// In events: often enough for what they leave behind to be still in a processor's cache when it is forgotten.
constexpr std::uint64_t kTidyEvery = 1 << 11;

// Tidying looks at every partition and machine: a large cluster lets more events pass, so that it costs each the same.
bool tidies_at(const World& world, std::uint64_t events) {
  if (events % kTidyEvery != 0) return false;
  constexpr std::uint64_t kEventsForEach = 16;
  const std::uint64_t looks = View{world}.metadata().partitions.size() + world.hosts.size();
  return events / kTidyEvery % (1 + looks * kEventsForEach / kTidyEvery) == 0;
}

// A frozen process finds these when it wakes; the kernel below it goes on with the others.
bool waits_for_thaw(std::uint16_t kind) {
  return kind == event_kind::served || kind == event_kind::handled || kind == event_kind::timer ||
         kind == event_kind::written || kind == event_kind::application || kind == event_kind::stopped ||
         kind == event_kind::stop_client;
}

void end_run(World& world) {
  world.phase = Phase::over;
  for (ConsumerDriver& driver : world.consumers) interrupted(world, driver);
}

}  // namespace

void dispatch_to_machine(World& world, const Event& event) {
  if (event.kind == event_kind::packet) return on_packet(world, event.payload);
  if (event.kind == event_kind::retransmit)
    return world.network.retransmit(event.payload, event.target == 1, world.scheduler, world.rng);
  Host& host = world.hosts.at(event.target);
  if (host.frozen && waits_for_thaw(event.kind)) {
    host.stash.push_back(event);
    return;
  }
  world.lag_cache.has_run(host.index);
  switch (event.kind) {
    case event_kind::read:
      return on_read(world, event.payload);
    case event_kind::served:
      return on_served(world, host, event.payload);
    case event_kind::handled:
      return on_handled(world, host, event.payload);
    case event_kind::written:
      return on_written(world, host, event.payload);
    case event_kind::timer:
      return on_timer(world, host, event.payload);
    case event_kind::teardown:
      return on_teardown(world, host, event.payload);
    case event_kind::started:
      return on_started(world, host, event.payload);
    case event_kind::stopped:
      return on_stopped(world, host, event.payload);
    case event_kind::application:
      return on_application(world, host, event.payload);
    case event_kind::writeback:
      on_writeback(world, host);
      return;
    case event_kind::stop_client:
      if (event.payload == host.generation) shut_down(world, host);
      return;
    default:
      INVARIANT(false, "every kind of event is handled");
  }
}

Simulation::Simulation(std::shared_ptr<const Scenario> scenario) : world_{build_world(std::move(scenario))} {
  // The state at time 0 is known, not only what the first event touches.
  world_.touched = domain::all;
  record_changes(world_.metric_history, view());
  patience_ = patience_of(world_);
  if (world_.scenario().duration)
    world_.scheduler.schedule(kStart + *world_.scenario().duration, kDurationOver, event_kind::end, 0);
  else if (world_.scenario().recovery.wait)
    recovery_wait_ = RecoveryWait{kStart + world_.scenario().recovery.earliest_end};
  recovery_.emplace(world_);
  if (world_.scenario().focus && focus_obstacle(world_.scenario()).reason.empty()) next_focus_check_ = kStart;
  if (const OutsideSpec* outside = world_.scenario().outside.get()) {
    if (!outside->source)
      throw OutputError{world_.scenario().file + ": the scenario has real applications; run it with `kafkasim serve`"};
    world_.outside = outside->source->attach(world_);
    world_.timeline.over = true;  // the applications decide when the traffic ends
    next_idle_check_ = kNever;
  }
}

DEFINE_SPECIAL_MEMBERS(Simulation)

const std::vector<ClientRecovery>& Simulation::recovery() const { return recovery_->figures(); }

Instant Simulation::next_at() {
  if (over()) return kNever;
  if (recovery_wait_.next_check() != kNever) await_recovery();
  return std::min(world_.scheduler.next_at(), world_.outside ? world_.outside->next_input() : kNever);
}

void Simulation::add_told_entries(std::shared_ptr<const Scenario> scenario) {
  extend_timeline(world_, std::move(scenario));
}

void Simulation::leave_out_latency_parts() {
  const std::vector<MetricUse> uses = metric_uses(world_.scenario());
  const bool asked = std::any_of(uses.begin(), uses.end(), [](const MetricUse& one) {
    return one.name->name.starts_with("latency") || one.name->figure == Figure::mean_latency;
  });
  if (!asked) world_.splits.leave_out();
}

bool Simulation::step() {
  if (over()) return false;
  if (world_.outside) [[unlikely]]
    if (const Instant input = world_.outside->next_input(); input < world_.scheduler.next_at())
      world_.scheduler.schedule(std::max(input, now()), 0, event_kind::input, 0);
  if (recovery_wait_.next_check() != kNever) [[unlikely]]
    await_recovery();
  Event event;
  if (!world_.scheduler.next(event)) {
    recovery_->finish(world_);
    end_run(world_);
    return false;
  }
  watchdog_.watch(world_, event);
  if (event.at > recovery_->next_sample()) [[unlikely]]
    recovery_->advance(world_, event.at);
  if (world_.metric_history.grows) record_growth(world_.metric_history, world_);
  if (Scheduler::looks(event)) {
    world_.lag_cache.in_event = true;
    if (event.kind == event_kind::alerts)
      evaluate_alerts(world_);
    else
      on_entry(world_, entry_of(world_, event), event.target);
  } else {
    if (world_.observer != nullptr) world_.observer->executing(world_, events(), event);
    world_.touched = 0;
    world_.lag_cache.in_event = true;
    dispatch(event);
    if ((world_.touched & domain::metadata) != 0) world_.history.follow_min_isr(view().metadata(), now());
    if ((world_.touched & world_.metric_history.domains) != 0) record_changes(world_.metric_history, view());
    // A restart goes on after events that touch nothing, too.
    if ((world_.touched & world_.awaited) != 0 || world_.awaited == domain::all) observe_timeline(world_);
  }
  if (tidies_at(world_, events())) retire_verified(world_);
  if (world_.phase == Phase::traffic && awaits_timeline() && timeline_is_over()) {
    world_.timeline.over = true;
    const Instant end = end_of_traffic(world_);
    if (end > world_.now()) {
      world_.scheduler.schedule(end, kDurationOver, event_kind::end, 0);
    } else {
      look_at_the_end(world_);
      end_step(kDurationOver);
    }
  }
  if (now() >= next_focus_check_) [[unlikely]] {
    next_focus_check_ = focus_.follow(world_);
    if ((world_.touched & world_.metric_history.domains) != 0) record_changes(world_.metric_history, view());
  }
  if (now() >= next_idle_check_) [[unlikely]] {
    Instant limit = std::min(inspected_at_ >= now() ? inspected_at_ : kNever, recovery_wait_.next_check());
    if (awaits_timeline()) limit = std::min({limit, timeline_ends_by_, patience_ >= now() ? patience_ : kNever});
    next_idle_check_ = skip_idle_time(world_, idle_, limit);
  }
  world_.lag_cache.in_event = false;
  if ((world_.touched & domain::timeline) != 0) world_.lag_cache.invalidate_all();
  return true;
}

// If the traffic ends before the next event, the run goes on exactly like one that has this duration.
void Simulation::await_recovery() {
  while (recovery_wait_.next_check() <= world_.scheduler.next_at()) {
    const Instant at = recovery_wait_.next_check();
    recovery_->advance(world_, at);
    if (!recovery_wait_.check(world_, *recovery_)) continue;
    set_duration(at - kStart);
    world_.scheduler.schedule_from_the_start(at, kDurationOver, event_kind::end, 0);
    return;
  }
}

// Whether the end of the timeline has yet to decide when the traffic ends.
bool Simulation::awaits_timeline() const {
  return !world_.scenario().duration && !world_.timeline.over && !world_.scenario().recovery.wait;
}

bool Simulation::timeline_is_over() const {
  if (world_.timeline.unfinished == 0 || now() >= timeline_ends_by_) return true;
  return now() >= patience_ &&
         std::none_of(world_.timeline.entries.begin(), world_.timeline.entries.end(), [this](const EntryState& entry) {
           return entry.status == EntryStatus::started && entry.deadline != kNever && entry.deadline >= now();
         });
}

void Simulation::run() {
  while (step()) {
  }
}

void Simulation::end_traffic_now() {
  if (world_.phase != Phase::traffic) return;
  set_duration(now() - kStart);
  world_.scheduler.schedule(now(), kDurationOver, event_kind::end, 0);
}

void Simulation::set_duration(Duration duration) {
  auto scenario = std::make_shared<Scenario>(world_.scenario());
  scenario->duration = duration;
  go_on_with(std::move(scenario));
  recovery_wait_ = {};
}

void Simulation::stop_settling() {
  INVARIANT(world_.phase != Phase::traffic, "the traffic has ended");
  end_run(world_);
}

void Simulation::schedule_dormant_entry(std::shared_ptr<const Scenario> scenario, std::size_t entry) {
  const Duration at = scenario->timeline.at(entry).when.at.low;
  go_on_with(std::move(scenario));
  schedule_entry(world_, kStart + at, entry, entry_step::apply);
}

const Plan& Simulation::go_on_with(std::shared_ptr<const Scenario> scenario) {
  INVARIANT(scenario->timeline.size() == world_.scenario().timeline.size(), "the same entries stand in both scenarios");
  auto plan = std::make_shared<Plan>(*world_.plan);
  plan->scenario = std::move(scenario);
  world_.awaited = domain::all;
  world_.plan = std::move(plan);
  patience_ = patience_of(world_);
  return *world_.plan;
}

void Simulation::dispatch(const Event& event) {
  if (event.kind == event_kind::packet) return on_packet(world_, event.payload);
  if (event.kind == event_kind::entry) {
    world_.active_at = world_.now();
    return on_entry(world_, entry_of(world_, event), event.target);
  }
  if (event.kind == event_kind::end) return end_step(event.target);
  if (event.kind == event_kind::input) {
    INVARIANT(world_.outside.use_count() == 1, "a run with real applications is not copied");
    world_.outside->take_input(world_);
    if (world_.outside_history->ended) end_step(kDurationOver);
    return;
  }
  dispatch_to_machine(world_, event);
}

// The traffic ends; a settling run looks now and then whether it is done; at the bound it ends as it stands.
void Simulation::end_step(std::uint16_t step) {
  if (step == kDurationOver) {
    if (world_.phase != Phase::traffic) return;
    end_omitted_period(world_);
    apply_at_the_end(world_);
    recovery_->finish(world_);
    record_traffic_end(world_);
    stop_traffic(world_);
    if (world_.scenario().settle == Duration{}) {
      end_run(world_);
      return;
    }
    world_.phase = Phase::settling;
    put_right(world_);
    world_.scheduler.schedule(world_.now() + kLookEvery, kLook, event_kind::end, 0);
    world_.scheduler.schedule(world_.now() + world_.scenario().settle, kBound, event_kind::end, 0);
  } else if (world_.phase == Phase::settling) {
    complete_restarts(world_);
    start_waiting_brokers(world_);
    if (step == kBound || is_settled(world()))
      end_run(world_);
    else
      world_.scheduler.schedule(world_.now() + kLookEvery, kLook, event_kind::end, 0);
  }
}

}  // namespace kafkasim::sim
