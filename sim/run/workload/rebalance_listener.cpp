// The application's ConsumerRebalanceListener. It runs inside poll(), unsubscribe() or close().
#include <algorithm>
#include <utility>

#include "core/base/invariant.hpp"
#include "sim/run/host/runtime.hpp"
#include "sim/run/workload/consumer_steps.hpp"
#include "sim/run/workload/drivers.hpp"
#include "sim/run/workload/pipeline_loop.hpp"
#include "sim/run/workload/record_processing.hpp"
#include "sim/run/workload/store_tasks.hpp"
#include "sim/run/world/observer.hpp"

namespace kafkasim::sim {
namespace {

using Step = ConsumerDriver::Step;

const ListenerSpec& callback_for(const MemberSpec& member, ListenerCalled::Event event) {
  if (event == ListenerCalled::Event::assigned) return member.on_assigned;
  return event == ListenerCalled::Event::lost && member.on_lost ? *member.on_lost : member.on_revoked;
}

}  // namespace

void on_listener_called(World& world, Host& host, const ListenerCalled& called) {
  ConsumerDriver* driver = consumer_driver(world, host.index);
  INVARIANT(driver != nullptr, "only a consumer has a rebalance listener");
  INVARIANT(driver->step != Step::listening, "a listener is called by one thread");
  driver->listener = {driver->step, called.event, false};
  driver->step = Step::listening;
  wake_member(world, *driver, world.now());
}

void commit_assigned_positions(World& world, ConsumerDriver& driver) {
  // `begun` stays set after the listener has returned, so it marks the commit as due.
  if (driver.listener.event != ListenerCalled::Event::assigned || !driver.listener.begun) return;
  const core::Consumer* consumer = world.hosts[driver.host].consumer();
  if (consumer == nullptr || consumer->closed() || consumer->in_call() || driver.member.pipeline.on()) return;
  std::vector<OffsetCommitRequest::Partition> offsets;
  for (const TopicPartition tp : consumer->assignment()) {
    if (consumer->awaits_position(tp)) return;
    Offset next = consumer->position(tp);
    for (const PolledRecords& range : driver.to_process)  // polled records that are not processed yet do not count
      if (range.partition == tp)
        next = std::min(next, range.first + (&range == &driver.to_process.front() ? driver.done_of_front : 0));
    if (next.known() && !driver.work.open.contains(tp)) offsets.push_back({tp, next, LeaderEpoch{}});
  }
  driver.listener.begun = false;
  if (!offsets.empty()) ask_commit(world, driver, std::move(offsets), false);
}

void listen(World& world, ConsumerDriver& driver) {
  if (waits_before_rebalance(world, driver)) return;
  const ListenerSpec& spec = callback_for(driver.member, driver.listener.event);
  if (!std::exchange(driver.listener.begun, true)) {
    if (driver.listener.event == ListenerCalled::Event::assigned) seek_own_offsets(world, driver);
    if (driver.member.pipeline.stateful()) rebalance_tasks(world, driver);
    if (!spec.commits) {
      const Distribution duration = distribution_of(spec.takes);
      const std::uint64_t draw = duration.is_constant() ? 0 : driver.stream.word();
      return wake_member(world, driver, world.now() + duration.draw_duration(draw));
    }
    const std::int32_t call = driver.next_call++;
    driver.awaited_call = call;
    if (world.observer != nullptr) world.observer->call_began(world, driver.host);
    return call_consumer(world, driver, [call](core::Consumer& consumer, Turn& turn) {
      consumer.commit_sync(call, std::nullopt, turn);
    });
  }
  const bool unsubscribed = driver.listener.within == Step::waiting;
  driver.step = driver.listener.within;
  call_consumer(world, driver, [](core::Consumer& consumer, Turn& turn) { consumer.listener_returned(turn); });
  world.lag_cache.has_run(driver.host, true);  // the member has owned the revoked partitions until now
  if (!unsubscribed) return;                   // poll() and close() report their own return
  call_over(world, driver, {});
  wake_member(world, driver, world.now());
}

}  // namespace kafkasim::sim
