// What the application above a producer does when it hears what became of its records.
#include <algorithm>

#include "sim/run/host/runtime.hpp"
#include "sim/run/kernel/event_kind.hpp"
#include "sim/run/workload/drivers.hpp"
#include "sim/run/workload/producer_steps.hpp"
#include "sim/run/workload/record_processing.hpp"
#include "sim/run/workload/store_tasks.hpp"

namespace kafkasim::sim {
namespace {

bool answers_matter(const World& world, const ProducerDriver& driver) {
  const ProducerSpec& spec = world.scenario().producers[driver.spec];
  return driver.closed_loop || !driver.answers_wanted.empty() || driver.member ||
         spec.on_failure != OnSendFailure::ignore || spec.resend_after;
}

// The record itself is at fault or the producer has failed, so sending it again cannot help.
bool is_permanent(ErrorCode error) {
  return error == ErrorCode::MESSAGE_TOO_LARGE || error == ErrorCode::RECORD_LIST_TOO_LARGE ||
         error == ErrorCode::INVALID_RECORD || error == ErrorCode::INVALID_TIMESTAMP || error == ErrorCode::LOCAL_FATAL;
}

bool resends(const World& world, const ProducerDriver& driver, ErrorCode error) {
  return error != ErrorCode::NONE && !is_permanent(error) &&
         world.scenario().producers[driver.spec].on_failure == OnSendFailure::resend;
}

// send() can fail without any time passing. An application that reacts with another send() must take some.
void pause_after_rejection(World& world, ProducerDriver& driver, ErrorCode error) {
  constexpr Duration kBeforeResend = 100ms, kLoopTurn = 1ms;
  if (resends(world, driver, error) || driver.closed_loop)
    driver.sleeps_until = world.now() + (resends(world, driver, error) ? kBeforeResend : kLoopTurn);
}

void react_to_result(World& world, ProducerDriver& driver, const RecordRun& run, ErrorCode error) {
  const OnSendFailure on_failure = world.scenario().producers[driver.spec].on_failure;
  // A run can begin with records from before the change to await(N). No loop waits for those.
  if (driver.closed_loop && !resends(world, driver, error))
    driver.free_loops += std::clamp<std::int64_t>(run.first + run.count - driver.loops_from, 0, run.count);
  if (driver.member)
    for (std::int64_t i = run.first; i < run.first + run.count; ++i) on_forward_result(world, driver, i, error);
  if (error != ErrorCode::NONE && on_failure == OnSendFailure::stop) end_loop(driver);
  if (resends(world, driver, error))
    driver.queue.push_back({.first = run.first, .count = run.count, .due = world.now(), .again = true});
}

// `of_batch` is what `gets` checks. `error` differs from it for the valid records of a rejected batch.
void answered(World& world, ProducerDriver& driver, const RecordRun& run, ErrorCode error, ErrorCode of_batch) {
  const ProducerSpec& spec = world.scenario().producers[driver.spec];
  const ClientKind kind = spec.config.client.kind;
  if (!spec.resend_after) react_to_result(world, driver, run, error);
  // Of the copies of a record, only the first one with a result counts.
  for (std::int64_t index = run.first; spec.resend_after && index < run.first + run.count; ++index)
    if (driver.awaited.records.erase(index) > 0) react_to_result(world, driver, {.first = index, .count = 1}, error);
  // A record that was sent twice gets two answers: each is for the hand-over before the others.
  for (auto at = driver.answers_wanted.lower_bound(run.first);
       at != driver.answers_wanted.end() && at->first < run.first + run.count;) {
    const auto [index, entry] = *at;
    driver.answers_wanted.erase(at);
    at = driver.answers_wanted.upper_bound(index);
    world.hooks().call_completed(world, entry,
                                 error == ErrorCode::NONE ? std::string_view{} : reported_name(kind, of_batch));
  }
}

// The records of a batch can fail with different errors: the invalid ones, and the valid ones beside them.
void answered_failure(World& world, ProducerDriver& driver, const RecordRuns& runs, const BatchFailed& failed) {
  std::int32_t records = 0;
  for (const RecordRun& run : runs) records += run.count;
  const RecordRun* run = &*runs.begin();
  std::int32_t used = 0;  // of that run
  failed.each_outcome(records, [&](std::int32_t, std::int32_t count, ErrorCode error) {
    while (count > 0) {
      const std::int32_t part = std::min(count, run->count - used);
      answered(world, driver, {.first = run->first + used, .count = part}, error, failed.error);
      count -= part;
      used += part;
      if (used < run->count) continue;
      ++run;
      used = 0;
    }
  });
}

}  // namespace

void on_producer_note(World& world, Host& host, const Note& note) {
  ProducerDriver* driver = host.role == Role::producer ? producer_driver(world, host.index) : nullptr;
  if (driver == nullptr) return;
  if (const auto* closed = get_if<BatchClosed>(&note)) {
    if (answers_matter(world, *driver)) driver->under_way[closed->payload.serial] = closed->runs;
    if (driver->batch_open) {
      driver->batch_open = false;
      wake_producer(world, *driver, world.now());
    }
    return;
  }
  ErrorCode error = ErrorCode::NONE;
  RecordRuns runs;
  const auto take = [&](std::uint32_t serial) {
    if (const auto found = driver->under_way.find(serial); found != driver->under_way.end()) {
      runs = std::move(found->second);
      driver->under_way.erase(found);
    }
  };
  const auto* failed = get_if<BatchFailed>(&note);
  if (const auto* acked = get_if<BatchAcked>(&note)) {
    if (world.state_stores) on_changelog_acked(world, *driver, *acked);
    take(acked->payload.serial);
  } else if (failed != nullptr) {
    take(failed->payload.serial);
  } else if (const auto* rejected = get_if<RecordsRejected>(&note)) {
    error = rejected->error;
    driver->batch_open = false;  // it never came to one
    pause_after_rejection(world, *driver, error);
    if (answers_matter(world, *driver)) runs.push_back(rejected->run);
  }
  if (runs.empty()) return;
  if (failed != nullptr)
    answered_failure(world, *driver, runs, *failed);
  else
    for (const RecordRun& run : runs) answered(world, *driver, run, error, error);
  wake_producer(world, *driver, world.now());
}

}  // namespace kafkasim::sim
