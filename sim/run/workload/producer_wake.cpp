// Schedules the wake-ups of a producer application. It wakes once per batch if that gives the same result as per
// record.
#include <algorithm>
#include <utility>

#include "sim/run/kernel/event_kind.hpp"
#include "sim/run/workload/drivers.hpp"
#include "sim/run/workload/producer_steps.hpp"
#include "sim/run/workload/schema_clients.hpp"

namespace kafkasim::sim {

void wake_producer(World& world, ProducerDriver& driver, Instant at) {
  if (at == kNever) return;
  PlannedWake& wake = driver.wake;
  wake.due = std::min(wake.due, std::max(at, world.now()));
  if (wake.next <= wake.due) return;  // an earlier wake-up is already scheduled
  wake.behind = std::exchange(wake.next, wake.due);
  world.scheduler.schedule(wake.next, driver.host, event_kind::application,
                           std::uint32_t{world.hosts[driver.host].generation} << 16);
}

bool before_success_response(World& world, Host& host) {
  ProducerDriver* const driver = host.role == Role::producer ? producer_driver(world, host.index) : nullptr;
  if (driver != nullptr && driver->wake.in_bulk && driver->wake.due > world.now() &&
      host.producer()->only_lingers(driver->topics.front(), world.now()))
    return true;
  catch_up(world, host);
  return false;
}

void producer_event(World& world, ProducerDriver& driver) {
  PlannedWake& wake = driver.wake;
  if (wake.next > world.now()) return;  // the event is stale
  wake.next = std::exchange(wake.behind, kNever);
  if (wake.due <= world.now()) return drive_producer(world, driver);
  wake_producer(world, driver, wake.due);
}

// Schedules a wake-up for the next time at which a record has an observable effect.
void plan_wake(World& world, ProducerDriver& driver) {
  if (driver.wake.due <= world.now()) return;  // the application is about to run and will plan again
  driver.wake.due = kNever;
  driver.wake.in_bulk = false;
  if (driver.transaction.stands_until != kNever) wake_producer(world, driver, end_of_hang(world, driver));
  wake_producer(world, driver, driver.sleeps_until);
  if (!driver.awaited.deadlines.empty() && can_send(world, driver)) wake_producer(world, driver, next_resend(driver));
  // This runs after every step of the producer, because any step may close a batch or free buffer memory.
  if (!can_send(world, driver) || driver.stopped) {
    if (world.registry) wake_producer(world, driver, serializer_due(world, driver));
    return;
  }
  const ProducerSpec& spec = world.scenario().producers[driver.spec];
  Instant at = driver.traffic.next_at();
  if (spec.transaction) wake_producer(world, driver, end_of_transaction(world, driver));
  if (at == kNever) return;
  if (hands_over_in_bulk(world, driver)) {
    driver.wake.in_bulk = true;
    const Host& host = world.hosts[driver.host];
    const RecordRun next{.first = driver.next_index,
                         .record_bytes = generated_bytes(driver, driver.next_index),
                         .handed_over = at,
                         .spacing = driver.traffic.spacing(),
                         .time_offset = Duration{driver.time_offset.draw(0)} + (host.wall(world.now()) - world.now())};
    const std::int64_t records_until_event = host.producer()->records_until_event(next, driver.topics.front());
    if (records_until_event > 0) at = driver.traffic.tick_at(records_until_event);
    if (const auto& count = spec.count)
      at = std::min(at, driver.traffic.tick_at(std::max<std::int64_t>(0, *count - driver.next_index - 1)));
    if (const auto& transaction = spec.transaction; transaction && transaction->records > 0)
      at = std::min(at, driver.traffic.tick_at(std::max<std::int64_t>(
                            0, transaction->records - (driver.transaction.open ? driver.transaction.records : 0) - 1)));
  }
  wake_producer(world, driver, at);
}

void after_step(World& world, Host& host) {
  if (host.role != Role::producer || host.frozen || host.state != ProcessState::running) return;
  if (ProducerDriver* driver = producer_driver(world, host.index)) plan_wake(world, *driver);
}

}  // namespace kafkasim::sim
