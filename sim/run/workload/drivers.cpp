#include "sim/run/workload/drivers.hpp"

#include <algorithm>

#include "sim/run/host/life_cycle.hpp"
#include "sim/run/host/member_work.hpp"
#include "sim/run/host/runtime.hpp"
#include "sim/run/kernel/event_kind.hpp"
#include "sim/run/queues/queue_runtime.hpp"
#include "sim/run/workload/consumer_steps.hpp"
#include "sim/run/workload/mirror.hpp"
#include "sim/run/workload/pipeline_loop.hpp"
#include "sim/run/workload/poll_schedule.hpp"
#include "sim/run/workload/producer_steps.hpp"
#include "sim/run/workload/record_processing.hpp"
#include "sim/run/workload/schema_clients.hpp"
#include "sim/run/workload/store_tasks.hpp"
#include "sim/run/world/view.hpp"

namespace kafkasim::sim {

ProducerDriver* producer_driver(World& world, HostIndex host) {
  return const_cast<ProducerDriver*>(View{world}.producer_driver(host));
}

ConsumerDriver* consumer_driver(World& world, HostIndex host) {
  return const_cast<ConsumerDriver*>(View{world}.consumer_driver(host));
}

void on_application(World& world, Host& host, std::uint32_t payload) {
  if (world.mirror && mirror::takes_event(world, host, payload)) return;
  if (is_beside_kafka(host.role)) return queues::on_event(world, host, payload);
  if ((payload >> 16) != host.generation || !host.up()) return;
  if (host.role == Role::restorer) return on_restorer_event(world, host);
  if (ProducerDriver* producer = producer_driver(world, host.index)) producer_event(world, *producer);
  if (ConsumerDriver* consumer = consumer_driver(world, host.index)) consumer_event(world, *consumer, payload & 0xffff);
}

void on_process_started(World& world, Host& host) {
  if (host.role == Role::mirror) return mirror::on_started(world, host);
  if (is_beside_kafka(host.role)) return queues::on_started(world, host);
  if (host.role == Role::restorer) return on_restorer_started(world, host);
  world.history.process_started(host.index, host.node, world.now());
  if (ProducerDriver* driver = producer_driver(world, host.index)) {
    start_producer(world, *driver);
    wake_producer(world, *driver, world.now());
    producer_ready(world, *driver);
  } else if (ConsumerDriver* consumer = consumer_driver(world, host.index)) {
    const bool consumer_protocol = host.consumer() != nullptr && host.consumer()->protocol() == GroupProtocol::consumer;
    world.history.member_started(host.index, consumer_protocol, world.now());
    if (host.consumer() != nullptr) world.history.set_isolation(host.index, host.consumer()->config().read_committed);
    consumer->step = ConsumerDriver::Step::waiting;
    consumer->to_process.clear();
    consumer->done_of_front = 0;
    consumer->finish.clear();
    consumer->commit_due = false;
    consumer->unanswered = 0;
    consumer->sleep = {};
    consumer->asleep = false;
    consumer->poll_began = std::min(kStart, world.now()) - consumer->member.poll_every;
    consumer->wake = next_wake(*consumer);
    init_record_work(world, *consumer);
    world.scheduler.schedule(world.now(), host.index, event_kind::application,
                             std::uint32_t{host.generation} << 16 | consumer->wake);
  }
}

void on_process_ending(World& world, Host& host) {
  if (ProducerDriver* producer = producer_driver(world, host.index)) end_producer(world, *producer);
  if (ConsumerDriver* driver = consumer_driver(world, host.index)) {
    report_unreachable(world, host.index);
    interrupted(world, *driver);
    if (driver->member.pipeline.stateful()) end_tasks(world, *driver);
  }
}

void on_process_ended(World& world, Host& host) {
  if (is_beside_kafka(host.role)) return queues::on_ended(world, host);
  if (host.role == Role::restorer) return;
  world.history.process_ended(host.index, world.now());
  if (world.registry) forget_schemas(world, host.index);
  if (ConsumerDriver* driver = consumer_driver(world, host.index)) {
    driver->step = ConsumerDriver::Step::ended;
    driver->close_after = driver->commit_threw = false;
    driver->planned_commit.reset();
    auto done = static_cast<std::int32_t>(driver->done_of_front);
    for (const PolledRecords& range : driver->to_process) {
      for (const RecordSpan& span : world.history.identify(*range.batch, range.skip + done, range.count - done))
        world.history.dropped(host.index, range.partition, span, world.now());
      done = 0;
    }
    driver->to_process.clear();
    calls_lost(world, *driver);
    end_record_work(world, host, *driver);
  } else if (ProducerDriver* producer = producer_driver(world, host.index)) {
    producer->blocked = false;
    producer->queue.clear();
    producer->under_way.clear();
    producer->awaited = {};
    if (producer->member) producer->manual.clear();  // nobody is left who would have it sent
    call_lost(world, *producer);
  }
}

void on_shutdown_begun(World& world, Host& host) {
  if (host.role == Role::mirror) return mirror::on_shutdown(world, host);
  if (is_beside_kafka(host.role)) return queues::on_shutdown(world, host);
  if (host.role == Role::registry) return begin_exit(world, host);
  using Kind = ConsumerDriver::Step;
  if (ConsumerDriver* driver = consumer_driver(world, host.index)) {
    // A loop that is told to stop works through what the last poll returned, and commits that. A call that waits is
    // woken up, but for a listener within it, which ends first.
    host.stop_waits =
        driver->step == Kind::idle || driver->step == Kind::processing || driver->step == Kind::committing;
    // Kafka Streams also commits its open transaction. An abort would wipe its state stores.
    if (driver->member.pipeline.stateful() && driver->work.pipeline.open && driver->step != Kind::listening)
      host.stop_waits = true;
    if (host.stop_waits) {
      driver->close_after = true;
    } else {
      if (driver->sender) shut_down(world, world.hosts[*driver->sender]);
      if (driver->step == Kind::calling && driver->calling)  // its outcome still goes to the timeline entry
        driver->unheard.emplace(driver->awaited_call, *std::exchange(driver->calling, std::nullopt));
      (driver->step == Kind::listening ? driver->listener.within : driver->step) = Kind::closing;
    }
  } else if (ProducerDriver* producer = producer_driver(world, host.index)) {
    stop_sending(world, *producer);
  }
}

void on_freezing(World& world, Host& host) {
  if (is_beside_kafka(host.role)) return queues::on_freezing(world, host);
  if (host.role == Role::restorer) return;
  world.history.process_frozen(host.index, true, world.now());
  // A record with a commit of its own is counted with that.
  ConsumerDriver* consumer = consumer_driver(world, host.index);
  if (consumer != nullptr && consumer->member.commit != CommitMode::sync_record) interrupted(world, *consumer);
  if (consumer != nullptr && !host.frozen) consumer->frozen_at = world.now();
  if (consumer != nullptr && consumer->sender) freeze(world, world.hosts[*consumer->sender]);
  if (consumer != nullptr && consumer->member.pipeline.stateful()) freeze(world, restorer_of(world, *consumer));
  if (ProducerDriver* producer = producer_driver(world, host.index)) settle_sends(world, *producer);
}

void on_thawed(World& world, Host& host) {
  if (is_beside_kafka(host.role)) return queues::on_thawed(world, host);
  if (host.role == Role::restorer) return;
  world.history.process_frozen(host.index, false, world.now());
  if (ConsumerDriver* driver = consumer_driver(world, host.index)) {
    resume_processing(world, *driver);
    if (driver->sender) thaw(world, world.hosts[*driver->sender]);
    if (driver->member.pipeline.stateful()) thaw(world, restorer_of(world, *driver));
  }
  if (ProducerDriver* driver = producer_driver(world, host.index)) {
    driver->able_from = world.now();
    wake_producer(world, *driver, world.now());
  }
}

void stop_traffic(World& world) {
  for (ProducerDriver& driver : world.producers) end_traffic(world, driver);
  queues::stop_traffic(world);
}

void sleep_between_polls(World& world, ConsumerDriver& driver, Duration span) {
  const Host& host = world.hosts[driver.host];
  if (!driver.member.manual || driver.step != ConsumerDriver::Step::waiting || !host.up()) {
    driver.sleep += span;
    return;
  }
  driver.asleep = true;
  wake_member(world, driver, world.now() + span);
}

bool leave_group(World& world, Host& host) {
  ConsumerDriver* driver = consumer_driver(world, host.index);
  INVARIANT(driver != nullptr, "only members leave");
  if (host.state == ProcessState::down) return false;
  // Who has not started yet closes before its first poll; a call of the timeline ends first.
  if (host.state == ProcessState::starting || driver->step == ConsumerDriver::Step::calling)
    driver->close_after = true;
  else
    shut_down(world, host);
  return true;
}

}  // namespace kafkasim::sim
