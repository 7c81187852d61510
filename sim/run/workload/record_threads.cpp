// Threads that work through records, the loop's own included: attempts, back-off, and what follows a failure.
#include <algorithm>

#include "sim/run/host/life_cycle.hpp"
#include "sim/run/kernel/event_kind.hpp"
#include "sim/run/workload/consumer_steps.hpp"
#include "sim/run/workload/drivers.hpp"
#include "sim/run/workload/pipeline_steps.hpp"
#include "sim/run/workload/record_steps.hpp"

namespace kafkasim::sim {
namespace {

using Step = ConsumerDriver::Step;
using Doing = WorkerThread::Doing;

// Calls on what one member's threads do at one instant.
class Shift {
 public:
  Shift(World& world, ConsumerDriver& driver)
      : world_{world}, driver_{driver}, work_{driver.work}, failure_{driver.member.failure} {}

  // All that is due. False: a record has ended the process, or is about to.
  bool go_on() {
    while (WorkerThread* thread = first_due()) {
      if (!step(*thread)) return false;
      if (thread->doing == Doing::nothing && !commits_each() && !waits_for_producer(world_, driver_))
        take_next(*thread);
    }
    return true;
  }

  void set_to_work() {
    for (WorkerThread& thread : work_.threads)
      if (thread.doing == Doing::nothing) take_next(thread);
  }

  // The earliest instant at which a thread has something to do.
  void plan() {
    Instant next = kNever;
    for (const WorkerThread& thread : work_.threads) next = std::min(next, thread.until);
    if (next == work_.wake_at) return;
    work_.wake_at = next;
    work_.wake = (work_.wake + 1) & (kWorkEvent - 1);
    if (next == kNever) return;
    world_.scheduler.schedule(std::max(next, world_.now()), driver_.host, event_kind::application,
                              std::uint32_t{host().generation} << 16 | kWorkEvent | work_.wake);
  }

  bool commits_each() const { return driver_.member.commit == CommitMode::sync_record; }

 private:
  Host& host() { return world_.hosts[driver_.host]; }

  WorkerThread* first_due() {
    WorkerThread* first = nullptr;
    for (WorkerThread& thread : work_.threads)
      if (thread.until <= world_.now() && (first == nullptr || thread.until < first->until)) first = &thread;
    return first;
  }

  void act(WorkAct what, const RecordInHand& record, TopicId to = {}) {
    world_.touched |= domain::consumers;
    world_.history.acted(driver_.host, what, {record, key_of(world_, record.origin), to}, world_.now(),
                         world_.scheduler.executing());
  }

  // What its group knows already costs nothing.
  void take_next(WorkerThread& thread) {
    for (;; put_away(thread)) {
      if (thread.queue.empty() && !work_.waiting.empty()) {
        thread.queue.push_back(work_.waiting.front());
        work_.waiting.pop_front();
      }
      if (thread.queue.empty()) return;
      if (!is_known(world_, driver_, thread.queue.front())) break;
      act(WorkAct::known, thread.queue.front());
    }
    attempt(thread);
  }

  void attempt(WorkerThread& thread) {
    if (thread.queue.front().origin.failures > 0) act(WorkAct::retried, thread.queue.front());
    thread.doing = Doing::working;
    thread.until = world_.now() + std::exchange(work_.around, {}) + drawn_time(driver_, driver_.process);
  }

  void put_away(WorkerThread& thread) {
    const RecordInHand& record = thread.queue.front();
    auto& offsets = work_.open.at(record.partition).offsets;
    offsets.erase(offsets.find(record.offset.value()));
    thread.queue.pop_front();
    thread.doing = Doing::nothing;
    thread.until = kNever;
    --work_.in_hand;
  }

  bool step(WorkerThread& thread) {
    switch (thread.doing) {
      case Doing::working:
        return attempt_over(thread);
      case Doing::backing_off:
        attempt(thread);
        return true;
      case Doing::sent:
        act(is_dead_letter(thread.to) ? WorkAct::dead_lettered : WorkAct::sent_on, thread.queue.front(), thread.to);
        put_away(thread);
        return true;
      case Doing::unsent:
        send(thread, thread.to);
        return true;
      case Doing::nothing:
      case Doing::sending:
        break;
    }
    INVARIANT(false, "a thread that waits for somebody is not due");
    return false;
  }

  bool is_dead_letter(TopicId topic) const { return world_.plan->names->topic(topic) == failure_.dead_letter; }

  bool attempt_over(WorkerThread& thread) {
    RecordInHand& record = thread.queue.front();
    if (!fails(world_, driver_, record.origin)) {
      if (is_known(world_, driver_, record)) {  // by another's hand meanwhile: its note forbids this one
        act(WorkAct::known, record);
        put_away(thread);
        return true;
      }
      world_.touched |= domain::consumers;
      world_.history.worked_through(driver_.host, {record, key_of(world_, record.origin)}, world_.now(),
                                    world_.scheduler.executing());
      write_down(world_, driver_, record);
      if (driver_.member.pipeline.on()) produce(world_, driver_, record);
      put_away(thread);
      return true;
    }
    ++record.failures;
    ++record.origin.failures;
    act(WorkAct::failed, record);
    if (failure_.then != OnRecordFailure::retry && record.failures > failure_.retries) return give_up(thread);
    if (driver_.close_after) return end_process(false, std::nullopt);  // a loop that is told to end tries no more
    const Instant again = world_.now() + back_off(failure_, record.failures);
    if (failure_.keeps_polling) {
      go_back(thread, again);
      return true;
    }
    thread.doing = Doing::backing_off;
    thread.until = again;
    return true;
  }

  // The record and all behind it in its partition are left to a later poll().
  void go_back(WorkerThread& thread, Instant again) {
    const RecordInHand record = thread.queue.front();
    OpenRecords& open = work_.open.at(record.partition);
    work_.in_hand -= static_cast<std::int64_t>(std::ssize(open.offsets));
    open.offsets.clear();
    open.end = record.offset.value();
    const auto there = [&record](const RecordInHand& one) { return one.partition == record.partition; };
    thread.queue.erase(std::remove_if(thread.queue.begin(), thread.queue.end(), there), thread.queue.end());
    work_.held[record.partition] = again;
    work_.put_back.emplace_back(record.partition, record.offset);
    work_.gone_back[record.partition] = record;
    thread.doing = Doing::nothing;
    thread.until = kNever;
  }

  // It has failed here often enough.
  bool give_up(WorkerThread& thread) {
    const RecordInHand& record = thread.queue.front();
    const bool crashes = failure_.then == OnRecordFailure::crash;
    if (crashes || failure_.then == OnRecordFailure::close) {
      act(crashes ? WorkAct::crashed : WorkAct::closed, record);
      return end_process(crashes, failure_.restart);
    }
    const TopicId to =
        failure_.then == OnRecordFailure::skip ? TopicId{} : next_topic(world_, failure_, record.partition.topic);
    if (to.known()) {
      send(thread, to);
      return true;
    }
    act(WorkAct::given_up, record);
    put_away(thread);
    return true;
  }

  // Nothing of the threads is left afterwards, or nothing that goes on.
  bool end_process(bool by_force, std::optional<Duration> restart) {
    work_.restart = restart;
    Host& own = host();
    if (by_force) {
      crash(world_, own);
    } else {
      driver_.step = ConsumerDriver::Step::closing;  // its loop has ended: nothing is worked through first
      shut_down(world_, own);
    }
    return false;
  }

  // send().get(): the thread waits for the answer.
  void send(WorkerThread& thread, TopicId to) {
    ProducerDriver* sender = producer_driver(world_, driver_.sender.value());
    thread.doing = Doing::sending;
    thread.until = kNever;
    thread.to = to;
    thread.number = sender->next_index;  // the answer may come before send() returns
    send_on(world_, *sender, thread.queue.front().origin, to);
  }

  World& world_;
  ConsumerDriver& driver_;
  RecordWork& work_;
  const FailureSpec& failure_;
};

// The loop's own thread has nothing in its hands.
void free_thread_goes_on(World& world, ConsumerDriver& driver) {
  if (driver.member.pipeline.on()) return pipeline_goes_on(world, driver);
  const bool commits_each = driver.member.commit == CommitMode::sync_record;
  if (commits_each && commit_done(world, driver, true)) {
    driver.work.to_begin = driver.work.in_hand > 0;  // the rest follows the answer
    return;
  }
  if (driver.work.in_hand == 0) return round_over(world, driver);
  if (commits_each) set_to_work(world, driver);
}

}  // namespace

void set_to_work(World& world, ConsumerDriver& driver) {
  Shift shift{world, driver};
  shift.set_to_work();
  shift.plan();
  if (driver.step == Step::processing && driver.work.in_hand == 0)
    free_thread_goes_on(world, driver);  // it knew them all
}

void work_event(World& world, ConsumerDriver& driver, std::uint32_t number) {
  if (number != driver.work.wake || driver.step == Step::closing || driver.step == Step::ended) return;
  driver.work.wake_at = kNever;
  Shift shift{world, driver};
  if (!shift.go_on()) return;
  shift.plan();
  if (driver.step == Step::processing) free_thread_goes_on(world, driver);  // else it goes its own way
}

void sent_on(World& world, const ProducerDriver& sender, std::int64_t number, ErrorCode error) {
  ConsumerDriver* driver = consumer_driver(world, sender.member.value());
  if (driver->member.pipeline.on()) return output_answered(*driver, number, error);
  for (WorkerThread& thread : driver->work.threads) {
    if (thread.doing != Doing::sending || thread.number != number) continue;
    const bool stored = error == ErrorCode::NONE;
    thread.doing = stored ? Doing::sent : Doing::unsent;
    thread.until = world.now() + (stored ? Duration{} : std::max<Duration>(driver->member.failure.backoff, 1ms));
    Shift{world, *driver}.plan();
    return;
  }
}

}  // namespace kafkasim::sim
