// The loop of a consumer's application: poll, process, commit, poll again.
#include <algorithm>

#include "core/client/consumer/librdkafka/errors.hpp"
#include "sim/run/host/life_cycle.hpp"
#include "sim/run/host/runtime.hpp"
#include "sim/run/kernel/event_kind.hpp"
#include "sim/run/workload/commit_errors.hpp"
#include "sim/run/workload/consumer_steps.hpp"
#include "sim/run/workload/drivers.hpp"
#include "sim/run/workload/pipeline_loop.hpp"
#include "sim/run/workload/poll_schedule.hpp"
#include "sim/run/workload/record_processing.hpp"
#include "sim/run/workload/schema_clients.hpp"
#include "sim/run/workload/share_calls.hpp"
#include "sim/run/workload/store_tasks.hpp"
#include "sim/run/world/observer.hpp"
#include "sim/run/world/view.hpp"

namespace kafkasim::sim {
namespace {

using Step = ConsumerDriver::Step;
using Offsets = std::vector<OffsetCommitRequest::Partition>;

// poll(Duration) of the usual loop; with data it returns at once, so it only bounds how often an idle loop turns.
constexpr Duration kPollTimeout = 100ms;
// From the end of the processing to the call of the commit, so that a process can crash between them. The times of the
// network and the brokers include a client's work on a request, so this one only has to separate the two steps.
constexpr Duration kTimeToCommit = 1us;

// A group that has worked before has committed offsets. An idle application would not always commit by itself.
[[gnu::noinline]] void commit_before_the_start(World& world, ConsumerDriver& driver) {
  const core::Consumer* consumer = world.hosts[driver.host].consumer();
  if (consumer == nullptr || !driver.member.commits() || driver.unanswered > 0) return;
  const GroupHistory& group = *world.history.group(world.scenario().consumers[driver.group].name);
  Offsets offsets;
  for (const TopicPartition tp : consumer->assignment())
    if (!group.committed.contains(tp) && !consumer->awaits_position(tp) && consumer->position(tp).known())
      offsets.push_back({tp, consumer->position(tp), LeaderEpoch{}});
  if (!offsets.empty()) ask_commit(world, driver, std::move(offsets), false);
}

// The loop's next step: what the timeline asked for, else a poll.
void poll_or_call(World& world, ConsumerDriver& driver) {
  if (world.registry && waits_for_registry(world, driver)) return;
  subscribe_again(world, driver);
  if (world.now() < kStart) [[unlikely]]
    commit_before_the_start(world, driver);
  if (!driver.calls.empty())
    make_call(world, driver);
  else if (!driver.member.manual && reads_something(world.hosts[driver.host]) && !waits_before_poll(world, driver))
    poll(world, driver, driver.member.one_by_one() ? before_poll(world, driver, kPollTimeout) : kPollTimeout);
}

// One poll more gets the rest: what a client knows of a log's end is as old as its last fetch.
bool is_near_the_end(const World& world, TopicPartition tp, Offset next, const PollReturned& polled) {
  const core::Partition* const leader = View{world}.leader_replica(tp);
  std::int64_t handed_out = 0;
  for (const PolledRecords& range : polled.records)
    if (range.partition == tp) handed_out += range.count;
  return leader == nullptr || leader->high_watermark() - next <= handed_out;
}

// Who took a partition over has caught up there once its client knows of nothing more, and there is no more.
void follow_takeovers(World& world, const Host& host, const PollReturned& polled) {
  const core::Consumer* consumer = host.consumer();
  if (consumer == nullptr || !world.history.catches_up(host.index)) return;
  for (const auto& [tp, next] : polled.next_offsets)
    if (const auto lag = consumer->current_lag(tp); lag && *lag <= 0 && is_near_the_end(world, tp, next, polled))
      world.history.caught_up(host.index, tp, world.now());
}

void after_processing(World& world, ConsumerDriver& driver) {
  if (driver.member.commit == CommitMode::sync_record) {
    // commitSync of the offset after the record just done.
    const PolledRecords& front = driver.to_process.front();
    const Offset next = front.first + driver.done_of_front + 1;
    const Offsets offsets{{front.partition, next, front.batch->leader_epoch}};
    count_processed(world, driver, 1, world.now(), {});
    commit_after_processing(world, driver, {offsets, true});
  } else {
    commit_and_poll(world, driver);
  }
}

void make_planned_commit(World& world, ConsumerDriver& driver) {
  ConsumerDriver::PlannedCommit commit = *std::exchange(driver.planned_commit, std::nullopt);
  ask_commit(world, driver, std::move(commit.offsets), commit.waits);
  if (!commit.waits) next_poll(world, driver);
}

}  // namespace

Duration drawn_time(ConsumerDriver& driver, const Distribution& distribution) {
  return distribution.draw_duration(distribution.is_constant() ? 0 : driver.stream.word());
}

bool stores_offsets(const World& world, const ConsumerDriver& driver) {
  const core::Consumer* consumer = world.hosts[driver.host].consumer();
  return consumer != nullptr && consumer->librdkafka() != nullptr &&
         !consumer->config().librdkafka.enable_auto_offset_store;
}

void store_offset(World& world, const ConsumerDriver& driver, const OffsetCommitRequest::Partition& next) {
  if (stores_offsets(world, driver)) get<core::Consumer>(world.hosts[driver.host].program).store_offset(next);
}

void ask_commit(World& world, ConsumerDriver& driver, std::optional<Offsets> offsets, bool wait) {
  if (world.observer != nullptr) world.observer->call_began(world, driver.host);
  if (driver.member.share) return share_commit(world, driver, wait);
  const std::int32_t call = driver.next_call++;
  ++driver.unanswered;
  if (wait) {
    driver.step = Step::committing;
    driver.awaited_call = call;
  }
  call_consumer(world, driver, [&](core::Consumer& consumer, Turn& turn) {
    if (wait)
      consumer.commit_sync(call, std::move(offsets), turn);
    else
      consumer.commit_async(call, std::move(offsets), turn);
  });
}

void next_poll(World& world, ConsumerDriver& driver) {
  if (driver.close_after) {
    if (driver.member.pipeline.stateful() && driver.work.pipeline.open) {  // it commits before it closes
      driver.step = Step::processing;
      if (waits_before_poll(world, driver)) return;
    }
    driver.step = Step::closing;
    if (driver.sender) shut_down(world, world.hosts[*driver.sender]);
    if (driver.member.share) return share_close(world, driver);
    call_consumer(world, driver, [](core::Consumer& consumer, Turn& turn) { consumer.close(turn); });
    return;
  }
  Instant at = world.now() + std::exchange(driver.sleep, Duration{});
  at = std::max(at, driver.poll_began + driver.member.poll_every);
  driver.step = Step::waiting;
  if (at > world.now())
    wake_member(world, driver, at);
  else
    poll_or_call(world, driver);
}

bool commit_polled(World& world, ConsumerDriver& driver) {
  const bool waits = driver.member.commit == CommitMode::sync;
  if (waits || driver.member.commit == CommitMode::async) ask_commit(world, driver, std::nullopt, waits);
  return waits;
}

void commit_after_processing(World& world, ConsumerDriver& driver, ConsumerDriver::PlannedCommit commit) {
  driver.step = Step::committing;
  driver.planned_commit = std::move(commit);
  wake_member(world, driver, world.now() + kTimeToCommit);
}

// A pipeline has waited for its output, so its commit is a step of its own already.
void commit_and_poll(World& world, ConsumerDriver& driver) {
  const CommitMode mode = driver.member.commit;
  if ((mode == CommitMode::sync || mode == CommitMode::async) && !driver.member.pipeline.on())
    commit_after_processing(world, driver, {std::nullopt, mode == CommitMode::sync});
  else if (!commit_polled(world, driver))
    next_poll(world, driver);
}

void wake_member(World& world, ConsumerDriver& driver, Instant at) {
  driver.wake = next_wake(driver);
  world.scheduler.schedule(at, driver.host, event_kind::application,
                           std::uint32_t{world.hosts[driver.host].generation} << 16 | driver.wake);
}

void poll(World& world, ConsumerDriver& driver, Duration timeout) {
  driver.step = Step::polling;
  driver.poll_began = world.now();
  if (driver.member.share) return share_poll(world, driver, timeout);
  if (driver.member.pipeline.stateful()) maintain_tasks(world, driver);
  call_consumer(world, driver, [timeout](core::Consumer& consumer, Turn& turn) { consumer.poll(timeout, turn); });
}

void on_poll_returned(World& world, Host& host, PollReturned&& polled) {
  if (host.role == Role::restorer) return on_restorer_polled(world, host, polled);
  ConsumerDriver* driver = consumer_driver(world, host.index);
  INVARIANT(driver != nullptr, "only a consumer polls");
  if (driver->step == Step::closing || driver->step == Step::ended) return;
  INVARIANT(driver->step == Step::polling, "a poll returns once");
  const bool one_by_one = driver->member.one_by_one();
  if (one_by_one) defer_records_not_due(world, *driver, polled);
  if (one_by_one && world.registry && !driver->member.share) deserialize(world, *driver, polled);
  if (world.observer != nullptr) world.observer->poll_returned(world, host.index, polled);
  if (!polled.records.empty()) before_delivery(world, *driver, polled);
  if (driver->member.share)
    record_share_poll(world, *driver, polled);
  else if (!polled.next_offsets.empty())
    world.lag_cache.has_run(host.index, world.history.polled(host.index, polled, world.now()));
  follow_takeovers(world, host, polled);
  driver->first_of_poll = true;
  if (one_by_one)
    enqueue_polled(world, *driver, polled);
  else
    for (PolledRecords& range : polled.records) driver->to_process.push_back(std::move(range));
  // The application goes on in an event of its own: the client is still inside the call that ended the poll.
  driver->step = !has_work(*driver) || driver->member.manual ? Step::waiting : Step::idle;
  driver->commit_due = driver->member.commit == CommitMode::before && driver->step == Step::idle;
  // This error only tells the application that librdkafka will rejoin the group.
  const bool notice = polled.exception == core::consumer::librdkafka_error::kMaxPollExceeded;
  if (!polled.exception.empty() && !notice && !driver->member.manual && !driver->member.polls_after_errors)
    driver->close_after = true;  // the loop ends; try-with-resources closes the consumer
  call_over(world, *driver, polled.exception);
  // Some exceptions come at once and from every call: a loop that goes on all the same takes its time, too.
  constexpr Duration kThrownLoop = 1ms;
  const bool at_once = !polled.exception.empty() && driver->poll_began == world.now();
  wake_member(world, *driver, at_once ? world.now() + kThrownLoop : world.now());
}

void on_call_returned(World& world, Host& host, const CallReturned& returned) {
  if (host.role == Role::admin) {
    world.hooks().admin_responded(world, static_cast<std::size_t>(returned.call), returned.error);
    return;
  }
  if (host.role == Role::producer) return on_producer_call_returned(world, host, returned);
  ConsumerDriver* driver = consumer_driver(world, host.index);
  INVARIANT(driver != nullptr, "only a consumer makes calls");
  if (!returned.exception.empty()) world.history.threw(host.index, returned.exception);
  if (const auto unheard = driver->unheard.find(returned.call); unheard != driver->unheard.end()) {
    const std::size_t entry = unheard->second;
    driver->unheard.erase(unheard);
    world.hooks().call_completed(world, entry, returned.exception);
    return;
  }
  if (driver->step == Step::listening && returned.call == driver->awaited_call) {  // commitSync() in the listener
    driver->commit_threw = ends_at_commit(world, *driver, returned);
    return wake_member(world, *driver, world.now());
  }
  if (driver->step == Step::calling && returned.call == driver->awaited_call) {
    driver->step = Step::waiting;
    call_over(world, *driver, returned.exception);
    wake_member(world, *driver, world.now());
    return;
  }
  INVARIANT(driver->unanswered > 0, "a commit has one outcome");
  --driver->unanswered;
  if (driver->step != Step::committing || returned.call != driver->awaited_call) return;
  driver->commit_threw = ends_at_commit(world, *driver, returned);
  if (!driver->commit_threw) {
    driver->step = has_work(*driver) ? Step::idle : Step::waiting;
    if (returned.error != ErrorCode::NONE) catch_commit_error(world, *driver, returned);
  }
  wake_member(world, *driver, world.now());
}

void consumer_event(World& world, ConsumerDriver& driver, std::uint32_t number) {
  if (driver.member.one_by_one() && (number & kWorkEvent) != 0)
    return on_thread_timer(world, driver, number & ~kWorkEvent);
  if (number != driver.wake) return;
  if (std::exchange(driver.commit_threw, false)) return end_application(world, driver);
  if (driver.planned_commit) return make_planned_commit(world, driver);
  if (driver.member.on_assigned.commits && (driver.step == Step::idle || driver.step == Step::waiting))
    commit_assigned_positions(world, driver);
  switch (driver.step) {
    case Step::idle:
      if (driver.member.one_by_one()) seek_back(world, driver);
      if (std::exchange(driver.commit_due, false)) {
        ask_commit(world, driver, std::nullopt, true);
        return;
      }
      if (driver.member.one_by_one()) return begin_work(world, driver);
      begin_processing(world, driver);
      return;
    case Step::processing:
      if (driver.member.pipeline.on()) return continue_pipeline(world, driver);
      INVARIANT(!driver.member.one_by_one(), "threads have events of their own");
      if (driver.member.commit == CommitMode::sync_record) {
        count_other_members(world, driver);
      } else {
        count_done(world, driver);
        if (!driver.finish.empty()) return wake_for_records(world, driver);
      }
      driver.finish.clear();
      after_processing(world, driver);
      return;
    case Step::waiting: {
      const Instant earliest = driver.poll_began + driver.member.poll_every;
      driver.asleep = false;
      if (driver.sleep > Duration{} || world.now() < earliest || driver.close_after)
        next_poll(world, driver);
      else
        poll_or_call(world, driver);
      return;
    }
    case Step::listening:
      return listen(world, driver);
    case Step::polling:
    case Step::committing:
    case Step::calling:
    case Step::closing:
    case Step::ended:
      return;
  }
}

}  // namespace kafkasim::sim
