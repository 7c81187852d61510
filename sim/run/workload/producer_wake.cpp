// When a producer's application acts next: once a batch, not once a record, as long as nobody can tell.
#include <algorithm>
#include <utility>

#include "sim/run/kernel/event_kind.hpp"
#include "sim/run/workload/drivers.hpp"
#include "sim/run/workload/producer_steps.hpp"

namespace kafkasim::sim {

void wake_producer(World& world, ProducerDriver& driver, Instant at) {
  if (at == kNever) return;
  PlannedWake& wake = driver.wake;
  wake.due = std::min(wake.due, std::max(at, world.now()));
  if (wake.next <= wake.due) return;  // that one sees to it
  wake.behind = std::exchange(wake.next, wake.due);
  world.scheduler.schedule(wake.next, driver.host, event_kind::application,
                           std::uint32_t{world.hosts[driver.host].generation} << 16);
}

bool hear_success(World& world, Host& host) {
  ProducerDriver* const driver = host.role == Role::producer ? producer_driver(world, host.index) : nullptr;
  if (driver != nullptr && driver->wake.in_bulk && driver->wake.due > world.now() &&
      host.producer()->only_lingers(driver->topics.front(), world.now()))
    return true;
  catch_up(world, host);
  return false;
}

void producer_event(World& world, ProducerDriver& driver) {
  PlannedWake& wake = driver.wake;
  if (wake.next > world.now()) return;  // what it was planned for has been done
  wake.next = std::exchange(wake.behind, kNever);
  if (wake.due <= world.now()) return drive_producer(world, driver);
  wake_producer(world, driver, wake.due);
}

// The next instant at which a record does something visible.
void plan_wake(World& world, ProducerDriver& driver) {
  if (driver.wake.due <= world.now()) return;  // it acts at once, and plans anew then
  driver.wake.due = kNever;
  driver.wake.in_bulk = false;
  if (driver.transaction.stands_until != kNever) wake_producer(world, driver, driver.transaction.stands_until);
  wake_producer(world, driver, driver.sleeps_until);
  // Asked after every step of the producer: each may close a batch or make room.
  if (!can_send(world, driver) || driver.stopped) return;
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
    const std::int64_t room = host.producer()->records_until_event(next, driver.topics.front());
    if (room > 0) at = driver.traffic.tick_at(room);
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
