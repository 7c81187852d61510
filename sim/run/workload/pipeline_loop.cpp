// The loop of a pipeline's instance: consume, process, produce, and what comes first of output and offsets.
#include "sim/run/workload/pipeline_steps.hpp"

#include <algorithm>
#include <utility>
#include <vector>

#include "sim/run/host/runtime.hpp"
#include "sim/run/workload/consumer_steps.hpp"
#include "sim/run/workload/drivers.hpp"
#include "sim/run/workload/producer_steps.hpp"
#include "sim/run/workload/record_steps.hpp"
#include "sim/run/world/view.hpp"

namespace kafkasim::sim {
namespace {

using Step = ConsumerDriver::Step;
using State = core::TransactionManager::State;

constexpr Duration kBeforeNextAttempt = 1s;  // of an output that failed

ProducerDriver& sender_of(World& world, const ConsumerDriver& driver) {
  ProducerDriver* sender = producer_driver(world, driver.sender.value());
  INVARIANT(sender != nullptr, "an instance of a pipeline has a producer");
  return *sender;
}

// Its thread is in no call of the producer, and could make one.
bool can_call(const World& world, const ConsumerDriver& driver) {
  const Host& host = world.hosts[driver.sender.value()];
  const ProducerDriver& sender = *View{world}.producer_driver(host.index);
  return host.state == ProcessState::running && !host.stop_begun && !host.frozen && !sender.blocked &&
         sender.initialized && sender.manual.empty() && sender.queue.empty();
}

State state_of_transaction(const World& world, const ConsumerDriver& driver) {
  const core::Producer* producer = world.hosts[driver.sender.value()].producer();
  INVARIANT(producer != nullptr, "only a running process makes calls");
  return producer->transactions().state();
}

bool has_failed(const World& world, const ConsumerDriver& driver) {
  const State state = state_of_transaction(world, driver);
  return state == State::abortable_error || state == State::fatal_error;
}

bool nothing_helps(const World& world, const ConsumerDriver& driver) {
  return driver.work.pipeline.over || state_of_transaction(world, driver) == State::fatal_error;
}

// The transaction ends now, or is about to.
bool is_complete(const World& world, const ConsumerDriver& driver) {
  const PipelineSpec& spec = driver.member.pipeline;
  const PipelineWork& work = driver.work.pipeline;
  if (!spec.transactional()) return false;
  if (work.over || has_failed(world, driver)) return true;
  if (!work.open) return false;
  if (work.offsets_sent || work.aborting || driver.step == Step::listening) return true;
  if (driver.close_after && driver.work.in_hand == 0) return true;
  return spec.records > 0 ? work.records >= spec.records || work.idle : world.now() >= work.since + spec.span;
}

// close(), and whoever takes over begins where the last commit stands.
void leave_loop(World& world, ConsumerDriver& driver) {
  driver.work.pipeline.open = false;
  driver.close_after = true;
  next_poll(world, driver);
}

std::vector<OffsetCommitRequest::Partition> offsets_done(const World& world, const ConsumerDriver& driver) {
  const core::Consumer* consumer = world.hosts[driver.host].consumer();
  std::vector<OffsetCommitRequest::Partition> offsets;
  for (const auto& [tp, records] : driver.work.open) {
    if (records.done() <= records.committed) continue;
    Offset next{records.done()};
    // With nothing in hand it is consumer.position(), which lies behind the marker of a transaction.
    if (records.offsets.empty() && consumer != nullptr) next = std::max(next, consumer->position(tp));
    offsets.push_back({tp, next, records.epoch});
  }
  return offsets;
}

void end_transaction(World& world, ConsumerDriver& driver) {
  if (nothing_helps(world, driver)) return leave_loop(world, driver);
  PipelineWork& work = driver.work.pipeline;
  ProducerDriver& sender = sender_of(world, driver);
  // Offsets of partitions that somebody else has by now are none of its business.
  const bool lost = driver.step == Step::listening && driver.listener.event == ListenerCalled::Event::lost;
  work.aborting = work.aborting || lost || has_failed(world, driver);
  if (work.aborting) return call_producer(world, sender, {Verb::abort, std::nullopt});
  if (work.unanswered > 0) return call_producer(world, sender, {Verb::flush, std::nullopt});
  const auto offsets = offsets_done(world, driver);
  if (!work.offsets_sent && !offsets.empty()) return send_offsets_of(world, sender, offsets, world.hosts[driver.host]);
  call_producer(world, sender, {Verb::commit, std::nullopt});
}

void ended(PipelineWork& work) {
  work.open = work.offsets_sent = work.aborting = false;
  work.records = 0;
}

void committed(ConsumerDriver& driver) {
  ended(driver.work.pipeline);
  for (auto& [tp, records] : driver.work.open) records.committed = records.done();
}

// An exception has left the loop over what the last poll returned. Its positions stand behind all that was read:
// without seek() these records are not read again, and the next commit passes over them.
void aborted(World& world, ConsumerDriver& driver) {
  RecordWork& work = driver.work;
  ended(work.pipeline);
  work.threads.front() = {};
  work.in_hand = 0;
  for (auto& [tp, records] : work.open) {
    records.offsets.clear();
    if (!driver.member.pipeline.seeks_back || records.end <= records.committed) continue;
    records.end = records.committed;
    call_process(world, world.hosts[driver.host],
                 [&, tp = tp, to = Offset{records.committed}](auto& program, Turn& turn) {
                   if constexpr (std::is_same_v<std::decay_t<decltype(program)>, core::Consumer>)
                     program.seek(tp, to, turn);
                 });
  }
}

// at_least_once: true when every output is stored. What failed is sent again, until it is.
bool stores_all(World& world, ConsumerDriver& driver) {
  PipelineWork& work = driver.work.pipeline;
  ProducerDriver& sender = sender_of(world, driver);
  if (work.unanswered == 0 && work.unsent.empty()) return true;
  if (work.unanswered == 0) {
    if (work.again_at == kNever) work.again_at = world.now() + kBeforeNextAttempt;
    if (world.now() < work.again_at) {
      wake_member(world, driver, work.again_at);
      return false;
    }
    work.again_at = kNever;
    const TopicId to = View{world}.topic(driver.member.pipeline.to);
    for (const std::int64_t number : std::exchange(work.unsent, {})) {
      ++work.unanswered;
      sender.manual.push_back({.index = number, .topic = to, .again = true});
    }
    drive_manual(world, sender);
  }
  if (can_call(world, driver)) call_producer(world, sender, {Verb::flush, std::nullopt});
  return false;
}

}  // namespace

bool waits_before_poll(World& world, ConsumerDriver& driver) {
  if (!driver.member.pipeline.on()) return false;
  if (!can_call(world, driver)) return true;
  if (!is_complete(world, driver)) return false;
  driver.step = Step::processing;
  end_transaction(world, driver);
  return true;
}

bool waits_before_rebalance(World& world, ConsumerDriver& driver) {
  if (!driver.member.pipeline.transactional() || driver.listener.event == ListenerCalled::Event::assigned) return false;
  const Host& sender = world.hosts[driver.sender.value()];
  if (!sender.up() || sender.stop_begun) return false;  // close() aborts
  if (!can_call(world, driver)) return true;
  if (!is_complete(world, driver)) return false;
  if (nothing_helps(world, driver)) return false;  // the loop finds out
  end_transaction(world, driver);
  return true;
}

bool waits_for_producer(const World& world, const ConsumerDriver& driver) {
  return driver.member.pipeline.on() && (!can_call(world, driver) || is_complete(world, driver));
}

void produce(World& world, ConsumerDriver& driver, const RecordInHand& record) {
  PipelineWork& work = driver.work.pipeline;
  ProducerDriver& sender = sender_of(world, driver);
  if (driver.member.pipeline.transactional()) {
    if (!work.open) call_producer(world, sender, {Verb::begin, std::nullopt});
    if (!work.open) return;  // it threw
    ++work.records;
  }
  ++work.unanswered;  // the answer may come before send() returns
  send_on(world, sender, record.origin, View{world}.topic(driver.member.pipeline.to));
}

void pipeline_goes_on(World& world, ConsumerDriver& driver) {
  if (driver.step != Step::processing || !can_call(world, driver)) return;
  const RecordWork& work = driver.work;
  if (work.threads.front().doing != WorkerThread::Doing::nothing) return;
  if (is_complete(world, driver)) return end_transaction(world, driver);
  if (work.in_hand > 0) return set_to_work(world, driver);
  if (driver.member.pipeline.mode == DeliveryMode::at_least_once && !stores_all(world, driver)) return;
  round_over(world, driver);
}

void output_answered(ConsumerDriver& driver, std::int64_t number, ErrorCode error) {
  PipelineWork& work = driver.work.pipeline;
  if (work.unanswered > 0) --work.unanswered;
  if (error != ErrorCode::NONE && driver.member.pipeline.mode == DeliveryMode::at_least_once)
    work.unsent.push_back(number);
}

void producer_returned(World& world, ProducerDriver& sender, Verb call, ErrorCode error) {
  ConsumerDriver* driver = consumer_driver(world, sender.member.value());
  INVARIANT(driver != nullptr, "the producer of a pipeline lives in a member's process");
  PipelineWork& work = driver->work.pipeline;
  const bool done = error == ErrorCode::NONE;
  const bool again = error == ErrorCode::REQUEST_TIMED_OUT;  // TimeoutException: the same call once more
  if (call == Verb::begin) {                                 // nobody waits for it
    work.open = done;
    work.since = world.now();
    work.over = !done && !has_failed(world, *driver);
    return;
  }
  if (call == Verb::start && again) sender.initialized = false;
  if (call == Verb::flush) work.unanswered = 0;  // it returns when each record has its answer
  if (call == Verb::send_offsets) work.offsets_sent = done;
  if (call == Verb::commit && done) committed(*driver);
  if (call == Verb::abort && done) aborted(world, *driver);
  if (!done && !again) work.over = call == Verb::abort || !has_failed(world, *driver);
  producer_ready(world, sender);
}

void producer_ready(World& world, const ProducerDriver& sender) {
  ConsumerDriver* driver = sender.member ? consumer_driver(world, *sender.member) : nullptr;
  if (driver == nullptr || !driver->member.pipeline.on()) return;
  if (driver->step == Step::processing || driver->step == Step::listening || driver->step == Step::waiting)
    wake_member(world, *driver, world.now());
}

}  // namespace kafkasim::sim
