#include "sim/run/world/producer_driver.hpp"
#include "sim/run/workload/schema_clients.hpp"

#include <algorithm>
#include <limits>
#include <utility>

#include "sim/run/host/runtime.hpp"
#include "sim/run/kernel/event_kind.hpp"
#include "sim/run/workload/drivers.hpp"
#include "sim/run/workload/pipeline_loop.hpp"
#include "sim/run/workload/producer_steps.hpp"
#include "sim/run/world/view.hpp"
#include "sim/scenario/model/client_verbs.hpp"

namespace kafkasim::sim {
namespace {

// `rate: max` is send() in a loop: half a microsecond a call (a KafkaProducer accepts a few million small records a
// second).
constexpr Ratio kMaxRate{2'000'000, 1};
const ProducerSpec& spec_of(const World& world, const ProducerDriver& driver) {
  return world.scenario().producers[driver.spec];
}

bool can_send(const Host& host, const ProducerDriver& driver) {
  return host.state == ProcessState::running && !host.stop_begun && !host.frozen && !driver.blocked &&
         driver.sleeps_until == kNever;
}

// A record at a time, one like the other: those that are due can be counted.
bool is_even(const ProducerDriver& driver) {
  return driver.traffic.spacing() > Duration{} && driver.traffic.burst() == 1;
}

std::int64_t ticks_until(const ProducerSpec& spec, const ProducerDriver& driver, Instant until) {
  return driver.traffic.ticks_due(spec.stop ? std::min(until, kStart + *spec.stop - Duration{1}) : until);
}

std::int32_t call_send(World& world, ProducerDriver& driver, const RecordRun& run, TopicId topic,
                       core::PartitionChoice choice, bool more) {
  std::int32_t taken = 0;
  Host& host = world.hosts[driver.host];
  call_process(world, host, [&](auto& program, Turn& turn) {
    if constexpr (std::is_same_v<std::decay_t<decltype(program)>, core::Producer>)
      taken = program.send(run, topic, choice, turn, more);
  });
  // An unblocking inside the call was performed already: what counts is how the producer stands now.
  if (const core::Producer* producer = host.producer()) driver.blocked = producer->blocked();
  if (driver.blocked) driver.blocked_since = world.now();
  return taken;
}

// Records of a run that were due while the application stood still all leave at once, when it can again.
RecordRun next_run(const HandOver& records, Instant able_from) {
  RecordRun run{.first = records.first};
  std::int64_t count = std::min<std::int64_t>(records.count, 1 << 30);
  if (records.due < able_from) {
    run.handed_over = able_from;
    if (records.spacing > Duration{})
      count =
          std::min<std::int64_t>(count, (able_from - records.due + records.spacing - Duration{1}) / records.spacing);
  } else {
    run.handed_over = records.due;
    run.spacing = records.spacing;
  }
  run.count = static_cast<std::int32_t>(count);
  return run;
}

void advance(HandOver& records, std::int32_t taken) {
  records.first += taken;
  records.count -= taken;
  records.due += records.spacing * taken;
}

// The first `taken` of the records have gone through send() at `sent`.
void note_due_times(World& world, const ProducerDriver& driver, const HandOver& records, Instant sent,
                    std::int32_t taken) {
  const Duration overdue = sent - records.due;
  if (driver.full_speed || (overdue == Duration{} && !driver.blocked && !records.again)) return;
  LateSends& late = world.history.late_sends(driver.host);
  late.note_overdue(overdue);
  if (records.again)
    late.add_copies(records.first, taken);
  else if (!records.manual && (overdue >= LateSends::kPrecision || driver.blocked))
    late.add(records.first, taken, records.due, records.spacing);
}

// The application drops the records that are due.
void note_unsent(World& world, const ProducerDriver& driver) {
  const Host& host = world.hosts[driver.host];
  world.history.not_taken(driver.host, held_up(host, spec_of(world, driver), driver, world.now()));
  world.history.late_sends(driver.host).note_overdue(overdue_by(host, spec_of(world, driver), driver, world.now()));
}

// The records through send(), one call for many where they are alike. What is left when it blocks waits first in line.
void pass_to_producer(World& world, ProducerDriver& driver, HandOver&& records) {
  const ProducerSpec& spec = spec_of(world, driver);
  const bool bulk = !records.manual && !world.registry && !spec.resend_after && uniform_records(spec, driver);
  while (records.count > 0) {
    if (!can_send(world, driver)) {
      driver.queue.push_front(records);
      return;
    }
    RecordRun run = next_run(records, driver.able_from);
    if (!bulk) run.count = 1;
    Prepared to = bulk ? prepare_uniform(spec, driver, run) : prepare(world, driver, records, run);
    if (const Serialized result = world.registry ? serialize(world, driver, run, to.topic) : Serialized::done;
        result != Serialized::done) {
      if (result == Serialized::blocked) continue;
      note_due_times(world, driver, records, run.handed_over, 1);
      advance(records, 1);
      continue;
    }
    if (spec.partition.kind == PartitionChoice::Kind::table) apply_partition_table(spec, driver, records, to);
    const RecordRun called = world.registry ? world.history.late_sends(driver.host).with_call_time(run) : run;
    world.history.handed_over(driver.host, to.topic, called, world.now());
    if (spec.resend_after) await_result(world, driver, records);
    const std::int32_t taken = call_send(world, driver, run, to.topic, to.choice, to.more);
    INVARIANT(taken > 0, "send() takes at least the record it blocks on");
    if (taken < run.count) {
      // Not handed over after all: the application is still inside the call before.
      RecordRun rest = run;
      rest.first += taken;
      rest.count -= taken;
      world.history.not_handed_over(driver.host, to.topic, rest);
    }
    note_due_times(world, driver, records, run.handed_over, taken);
    advance(records, taken);
  }
}

// An application that has sent all its records waits for their answers. One that waited for each calls nothing more,
// one that commits has waited then, and one with `resend.after` has its own time limit.
void flush_at_the_end(World& world, ProducerDriver& driver) {
  if (driver.closed_loop || spec_of(world, driver).transaction || spec_of(world, driver).resend_after) return;
  const auto& count = spec_of(world, driver).count;
  if (!count || driver.next_index < *count || !driver.queue.empty() || !can_send(world, driver)) return;
  call_process(world, world.hosts[driver.host], [](auto& program, Turn& turn) {
    if constexpr (std::is_same_v<std::decay_t<decltype(program)>, core::Producer>)
      program.flush(-1, turn);  // no entry waits for it
  });
}

void hand_over_new(World& world, ProducerDriver& driver, std::int64_t count, Instant due, Duration spacing) {
  const ProducerSpec& spec = spec_of(world, driver);
  if (spec.count) count = std::min(count, *spec.count - driver.next_index);
  if (count <= 0) return;
  HandOver records{.first = driver.next_index, .count = count, .due = due, .spacing = spacing};
  driver.next_index += count;
  if (driver.transaction.open) driver.transaction.records += count;
  if (spec.count && driver.next_index >= *spec.count) driver.stopped = true;
  pass_to_producer(world, driver, std::move(records));
  flush_at_the_end(world, driver);
}

// The longest run of ticks that is counted one by one; above it, an uneven shape's time is not worth having.
constexpr std::int64_t kManyTicks = 100'000'000;

// Records of the traffic that were due before `until`, `stop` and `count` kept in mind.
std::int64_t records_due(const ProducerSpec& spec, const ProducerDriver& driver, Instant until) {
  if (driver.stopped && !driver.gave_up) return 0;
  std::int64_t ticks = 0;
  if (driver.traffic.spacing() > Duration{}) {
    ticks = std::max<std::int64_t>(0, ticks_until(spec, driver, until - Duration{1}));
  } else {
    if (spec.stop) until = std::min(until, kStart + *spec.stop);
    for (Traffic traffic = driver.traffic; traffic.next_at() < until && ticks < kManyTicks; ++ticks) traffic.advance(1);
  }
  const std::int64_t records = ticks * driver.traffic.burst();
  return spec.count ? std::min(records, *spec.count - driver.next_index) : records;
}

bool past_stop(const World& world, const ProducerDriver& driver, Instant at) {
  const ProducerSpec& spec = spec_of(world, driver);
  return spec.stop && at >= kStart + *spec.stop;
}

// `send ... transaction: abort` waits for its records, as any `send` does: abort() drops whatever has not left.
bool waits_for_records(const World& world, const ProducerDriver& driver, const ManualRecord& next) {
  if (!next.entry || next.call != ProducerMethod::abort_transaction) return false;
  const auto* send = world.scenario().timeline[*next.entry].get_if<verbs::Send>();
  if (send == nullptr) return false;
  const core::Producer* producer = world.hosts[driver.host].producer();
  const bool sends =
      producer != nullptr && producer->transactions().state() == core::TransactionManager::State::in_transaction;
  return sends && send->commits && send->wait &&
         std::any_of(driver.answers_wanted.begin(), driver.answers_wanted.end(),
                     [&](const auto& wanted) { return wanted.second == *next.entry; });
}

// Everything due by `until`, in order: what was left over, what the timeline asked for, then the traffic.
void hand_over_due(World& world, ProducerDriver& driver, Instant until) {
  // What is due when the traffic ends is not sent any more.
  if (const auto& duration = world.scenario().duration) until = std::min(until, kStart + *duration - Duration{1});
  if (!driver.initialized && can_send(world, driver)) initialize(world, driver);
  while (!driver.queue.empty() && can_send(world, driver)) {
    HandOver records = driver.queue.front();
    driver.queue.pop_front();
    pass_to_producer(world, driver, std::move(records));
    flush_at_the_end(world, driver);
  }
  while (!driver.awaited.deadlines.empty() && can_send(world, driver)) {
    std::optional<HandOver> overdue = take_overdue(world, driver);
    if (!overdue) break;
    pass_to_producer(world, driver, std::move(*overdue));
  }
  while (!driver.manual.empty() && can_send(world, driver) && (!driver.batch_open || driver.manual.front().entry) &&
         !waits_for_records(world, driver, driver.manual.front())) {
    const ManualRecord record = driver.manual.front();
    driver.manual.pop_front();
    if (record.entry) {
      call_producer(world, driver, {record.call, record.entry});
      continue;
    }
    driver.batch_open = record.own_batch;
    pass_to_producer(world, driver,
                     {.first = record.index, .due = world.now(), .again = record.again, .manual = record});
  }
  const ProducerSpec& spec = spec_of(world, driver);
  while (driver.traffic.next_at() <= until && !driver.stopped && can_send(world, driver)) {
    const Instant next = driver.traffic.next_at();
    if (past_stop(world, driver, next)) {
      driver.stopped = true;
      break;
    }
    std::int64_t room = std::numeric_limits<std::int64_t>::max();
    Instant last = until;
    if (spec.transaction) {
      room = records_left_in_transaction(world, driver, std::max(next, driver.able_from));
      if (room == 0) continue;  // a transaction begins or ends first
      last = std::min(until, end_of_transaction(world, driver) - Duration{1});
    }
    const Duration spacing = driver.traffic.spacing();
    const bool even = is_even(driver);
    const std::int64_t ticks = even ? std::min(room, ticks_until(spec, driver, last)) : 1;
    driver.traffic.advance(ticks);
    hand_over_new(world, driver, ticks * driver.traffic.burst(), next, even ? spacing : Duration{});
  }
  if (driver.closed_loop && past_stop(world, driver, world.now())) driver.stopped = true;
  while (driver.free_loops > 0 && !driver.stopped && can_send(world, driver)) {
    const std::int64_t room = records_left_in_transaction(world, driver, world.now());
    if (room == 0) continue;
    const std::int64_t loops = std::min(room, driver.free_loops);
    driver.free_loops -= loops;
    hand_over_new(world, driver, loops, world.now(), {});
  }
  // After the traffic, a producer that has not stopped only sends the records that were due before.
  if (world.phase != Phase::traffic && driver.queue.empty() && driver.traffic.next_at() > until) driver.stopped = true;
  if (spec.transaction && can_send(world, driver) && driver.queue.empty()) end_transaction_if_due(world, driver);
}

// The traffic of such a run ends only because the measurement does. A real application would go on.
bool sends_after_the_end(const World& world, const ProducerDriver& driver) {
  const Scenario& scenario = world.scenario();
  return (scenario.is_running || scenario.recovery.wait) && scenario.duration && scenario.settle > Duration{} &&
         driver.blocked && !driver.stopped && !driver.full_speed && !driver.closed_loop &&
         held_up(world.hosts[driver.host], spec_of(world, driver), driver, world.now()) > 0;
}

}  // namespace

bool can_send(const World& world, const ProducerDriver& driver) { return can_send(world.hosts[driver.host], driver); }

bool hands_over_in_bulk(const World& world, const ProducerDriver& driver) {
  const ProducerSpec& spec = spec_of(world, driver);
  return !world.plan->each_send_seen && uniform_records(spec, driver) && is_even(driver) &&
         spec.partition.kind == PartitionChoice::Kind::partitioner && !world.registry && !spec.resend_after;
}

std::int64_t sends_due(const Host& host, const ProducerSpec& spec, const ProducerDriver& driver, Instant until) {
  return can_send(host, driver) && !driver.stopped && is_even(driver) ? records_due(spec, driver, until) : 0;
}

void send_instants(const Host& host, const ProducerSpec& spec, const ProducerDriver& driver, Instant from,
                   Instant until, std::vector<Instant>& out) {
  const std::int64_t count = sends_due(host, spec, driver, until);
  for (std::int64_t i = sends_due(host, spec, driver, from); i < count; ++i) out.push_back(driver.traffic.tick_at(i));
}

std::int64_t held_up(const Host& host, const ProducerSpec& spec, const ProducerDriver& driver, Instant until) {
  if (host.state != ProcessState::running) return 0;
  std::int64_t records = 0;
  for (const HandOver& waiting : driver.queue) records += waiting.again ? 0 : waiting.count;
  // A loop does not fall behind: what it could have sent does not exist.
  const bool falls_behind = (driver.gave_up || !can_send(host, driver)) && !driver.full_speed;
  return records + (falls_behind ? records_due(spec, driver, until) : 0);
}

std::int64_t held_up_by_hand(const ProducerDriver& driver) {
  return std::count_if(driver.manual.begin(), driver.manual.end(),
                       [](const ManualRecord& waiting) { return !waiting.entry && !waiting.again; });
}

Instant overdue_since(const ProducerSpec& spec, const ProducerDriver& driver, Instant now) {
  if (!driver.queue.empty()) return std::min(driver.queue.front().due, now);
  const Instant due = driver.traffic.next_at();
  const bool has_ended = (driver.stopped && !driver.gave_up) || (spec.stop && due >= kStart + *spec.stop);
  return has_ended || driver.full_speed || due > now ? kNever : due;
}

Duration overdue_by(const Host& host, const ProducerSpec& spec, const ProducerDriver& driver, Instant now) {
  const bool continues = host.state == ProcessState::running && !driver.gave_up && !driver.full_speed;
  if (!continues || !(driver.blocked || host.frozen)) return {};
  return now - std::min(now, overdue_since(spec, driver, now));
}

void catch_up(World& world, Host& host) {
  if (host.role != Role::producer || host.frozen || host.state != ProcessState::running) return;
  if (ProducerDriver* driver = producer_driver(world, host.index)) hand_over_due(world, *driver, world.now());
}

void drive_producer(World& world, ProducerDriver& driver) {
  driver.wake.due = kNever;
  if (driver.sleeps_until <= world.now()) {
    driver.sleeps_until = kNever;
    driver.able_from = world.now();
    loop_goes_on(world, driver);
  }
  resume_after_hang(world, driver);
  if (world.registry) resume_serializer(world, driver);
  hand_over_due(world, driver, world.now());
  plan_wake(world, driver);
}

void drive_manual(World& world, ProducerDriver& driver) {
  if (can_send(world, driver)) drive_producer(world, driver);
}

// What was due before this instant still goes; what is due at it does not.
void end_traffic(World& world, ProducerDriver& driver) {
  if (can_send(world, driver)) hand_over_due(world, driver, world.now() - Duration{1});
  if (!sends_after_the_end(world, driver)) stop_sending(world, driver);
  if (driver.transaction.open) wake_producer(world, driver, world.now());  // its loop ends with that of its transaction
}

void stop_sending(World& world, ProducerDriver& driver) {
  note_unsent(world, driver);
  driver.stopped = true;
  driver.gave_up = false;
  driver.queue.clear();
}

void settle_sends(World& world, ProducerDriver& driver) {
  if (can_send(world, driver) && driver.queue.empty() && driver.manual.empty())
    hand_over_due(world, driver, world.now() - Duration{1});
}

void end_producer(World& world, ProducerDriver& driver) {
  const Host& host = world.hosts[driver.host];
  settle_sends(world, driver);
  note_unsent(world, driver);
  if (const core::Producer* producer = host.producer())
    producer->each_unsent([&](TopicPartition tp, const RecordRun& run) {
      world.history.lost_in_buffer(driver.host, tp, run, world.now());
    });
}

namespace {

// Records that were due and that the application could not send yet wait in line, with their instants. What a loop
// could have sent does not exist, and a transaction takes its own.
void line_up_due(World& world, ProducerDriver& driver) {
  const ProducerSpec& spec = spec_of(world, driver);
  if (world.hosts[driver.host].state != ProcessState::running || driver.full_speed || spec.transaction) return;
  while (!driver.stopped && driver.traffic.next_at() < world.now()) {
    const Instant due = driver.traffic.next_at();
    const bool even = is_even(driver);
    const std::int64_t ticks = even ? ticks_until(spec, driver, world.now() - Duration{1}) : 1;
    std::int64_t count = past_stop(world, driver, due) ? 0 : ticks * driver.traffic.burst();
    if (spec.count) count = std::min(count, *spec.count - driver.next_index);
    driver.stopped = count <= 0;
    if (driver.stopped) return;
    driver.traffic.advance(ticks);
    driver.queue.push_back({.first = driver.next_index,
                            .count = count,
                            .due = due,
                            .spacing = even ? driver.traffic.spacing() : Duration{}});
    driver.next_index += count;
  }
}

void begin_traffic(World& world, ProducerDriver& driver, const RateSpec& rate) {
  const ProducerSpec& spec = spec_of(world, driver);
  RateSpec shape = rate;
  driver.closed_loop = rate.kind == RateSpec::Kind::await;
  driver.free_loops = driver.closed_loop ? rate.loops : 0;
  driver.loops_from = driver.next_index;
  driver.full_speed = rate.kind == RateSpec::Kind::max;
  if (driver.full_speed) {
    shape.kind = RateSpec::Kind::even;
    shape.per_second = kMaxRate;
  }
  // What is drawn goes on: no second part is like the first.
  const std::string from = driver.next_index == 0 ? "" : " from " + std::to_string(driver.next_index);
  driver.traffic = Traffic{shape, spec.burst, world.now(),
                           stream(world.scenario().seed, "producer/" + spec.name + "/arrivals" + from),
                           phase_of(rate, spec.burst, spec.phase, world.scenario().seed, spec.name)};
}

}  // namespace

void set_rate(World& world, ProducerDriver& driver, const RateSpec& rate) {
  settle_sends(world, driver);
  line_up_due(world, driver);
  begin_traffic(world, driver, rate);
  if (world.hosts[driver.host].state == ProcessState::running) wake_producer(world, driver, world.now());
}

void start_producer(World& world, ProducerDriver& driver) {
  const ProducerSpec& spec = spec_of(world, driver);
  driver.blocked = false;
  driver.stopped = world.phase != Phase::traffic || (spec.count && driver.next_index >= *spec.count);
  driver.gave_up = false;
  driver.queue.clear();
  driver.under_way.clear();
  driver.awaited = {};
  driver.batch_open = false;
  driver.calling.reset();
  driver.initialized = spec.transactional_id.empty();
  driver.transaction.open = false;
  driver.transaction.stands_until = kNever;
  driver.wake = {};
  driver.able_from = world.now();
  driver.sleeps_until = kNever;
  begin_traffic(world, driver, world.now() < kStart ? RateSpec{} : spec.rate);
  if (world.hosts[driver.host].state == ProcessState::running) drive_producer(world, driver);
}

void on_send_unblocked(World& world, Host& host) {
  ProducerDriver* driver = producer_driver(world, host.index);
  INVARIANT(driver != nullptr, "only a producer's send() blocks");
  driver->blocked = false;
  driver->able_from = world.now();
  world.history.send_waited(host.index, world.now() - driver->blocked_since);
  restart_wait(world, *driver);
  loop_goes_on(world, *driver);
  wake_producer(world, *driver, world.now());
  producer_ready(world, *driver);
}

// `rate: max` is a loop: what it could have sent meanwhile does not exist.
void loop_goes_on(World& world, ProducerDriver& driver) {
  if (!driver.full_speed || driver.stopped) return;
  RateSpec loop;
  loop.kind = RateSpec::Kind::even;
  loop.per_second = kMaxRate;
  driver.traffic = Traffic{loop, driver.traffic.burst(), world.now(), Stream{}};
}

}  // namespace kafkasim::sim
