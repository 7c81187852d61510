// The poll loop of an application that tracks each record: it queues records for threads, pauses partitions and
// commits.
#include <algorithm>
#include <ranges>

#include "core/base/id_map.hpp"
#include "core/base/stable_order.hpp"
#include "core/client/producer/murmur2.hpp"
#include "sim/run/host/life_cycle.hpp"
#include "sim/run/host/runtime.hpp"
#include "sim/run/host/settings.hpp"
#include "sim/run/kernel/event_kind.hpp"
#include "sim/run/workload/consumer_steps.hpp"
#include "sim/run/workload/drivers.hpp"
#include "sim/run/workload/record_processing.hpp"
#include "sim/run/workload/store_tasks.hpp"

namespace kafkasim::sim {
namespace {

using Step = ConsumerDriver::Step;

// The key is hashed again, because all keys of a partition may have the same partitioner hash modulo the thread count.
std::size_t thread_for(const World& world, const ConsumerDriver& driver, const UnprocessedRecord& record) {
  const std::size_t threads = driver.work.threads.size();
  if (threads == 1) return 0;
  if (driver.member.workers.order == WorkerSpec::Order::key)
    if (const std::optional<std::string> key = key_of(world, record.origin))
      return index_word(static_cast<std::uint32_t>(core::murmur2(*key)), 0) % threads;
  return static_cast<std::size_t>(record.partition.topic.value() + record.partition.partition) % threads;
}

bool commits_processed_offsets(const ConsumerDriver& driver) {
  const CommitMode mode = driver.member.commit;
  return driver.member.workers.threads > 0 &&
         (mode == CommitMode::sync || mode == CommitMode::async || mode == CommitMode::sync_record);
}

// The offset that the application has to commit in a partition, or -1. A worker's own offset can be a lower one.
std::int64_t offset_to_commit(const ConsumerDriver& driver, const OpenRecords& records) {
  if (driver.member.commits_own_records()) return records.own_commit;
  return records.done() > records.committed ? records.done() : -1;
}

void add_open_records(RecordWork& work, const PolledRecords& range) {
  const std::int64_t first = range.first.value();
  const auto [at, fresh] = work.open.try_emplace(range.partition);
  OpenRecords& records = at->second;
  if (fresh || first < records.committed) records.committed = first;
  for (std::int64_t offset = first; offset < first + range.count; ++offset) records.offsets.insert(offset);
  records.end = first + range.count;
  records.epoch = range.batch->leader_epoch;
}

// A supervisor starts the process again.
void start_later(World& world, Host& host, Duration after) {
  host.state = ProcessState::starting;
  world.scheduler.schedule(world.now() + after, host.index, event_kind::started, host.generation);
}

// Pauses all partitions when too many records are unprocessed, and resumes them at half of that limit.
void apply_backpressure(World& world, ConsumerDriver& driver) {
  RecordWork& work = driver.work;
  const std::int64_t limit = driver.member.workers.pause_above;
  if (limit == 0) return;
  const bool was_paused = work.backpressure;
  work.backpressure = work.unprocessed > (was_paused ? limit / 2 : limit);
  if (!work.backpressure && !was_paused) return;
  for (const TopicPartition tp : consumer_of(world, driver).assignment())
    if (!work.paused_until.contains(tp)) consumer_of(world, driver).pause(tp, work.backpressure);
}

// The member must rejoin or close. It drops the rest of the poll, and moves its positions back, so that a commit covers
// only finished records.
void abandon_poll(World& world, ConsumerDriver& driver) {
  for (const auto& [tp, records] : driver.work.open)
    if (!records.offsets.empty())
      call_process(world, world.hosts[driver.host], [&, tp = tp, next = records.done()](auto& program, Turn& turn) {
        if constexpr (std::is_same_v<std::decay_t<decltype(program)>, core::Consumer>)
          program.seek(tp, Offset{next}, turn);
      });
  drop_work(world, driver);
}

}  // namespace

void init_record_work(World& world, ConsumerDriver& driver) {
  driver.work = {};
  if (!driver.member.one_by_one()) return;
  driver.work.threads.resize(static_cast<std::size_t>(std::max(1, driver.member.workers.threads)));
  if (driver.sender) start_process(world, world.hosts[*driver.sender]);
  if (driver.member.pipeline.stateful()) start_tasks(world, driver);
  seek_own_offsets(world, driver);  // with manual assignment, no rebalance listener does this
}

void seek_own_offsets(World& world, const ConsumerDriver& driver) {
  if (!keeps_own_offsets(driver.member)) return;
  for (const TopicPartition tp : consumer_of(world, driver).assignment()) {
    const auto& processed = world.processed.at(driver.group);
    const auto found = processed.find({0, tp});
    if (found == processed.end()) continue;
    // Worker threads finish out of order, so the consumer restarts at the first gap.
    const auto& done = found->second.intervals();
    const Offset next{driver.member.workers.threads > 0 ? done.begin()->second : std::prev(done.end())->second};
    call_process(world, world.hosts[driver.host], [&](auto& program, Turn& turn) {
      if constexpr (std::is_same_v<std::decay_t<decltype(program)>, core::Consumer>) program.seek(tp, next, turn);
    });
  }
}

void end_record_work(World& world, Host& host, ConsumerDriver& driver) {
  const RecordWork work = std::exchange(driver.work, {});
  std::vector<UnprocessedRecord> held(std::from_range, work.waiting);
  for (const WorkerThread& thread : work.threads)
    for (const UnprocessedRecord& record : thread.queue) held.push_back(record);
  stable_order(held, [](const UnprocessedRecord& a, const UnprocessedRecord& b) { return a.offset < b.offset; });
  for (const UnprocessedRecord& record : held)
    world.history.dropped(host.index, record.partition, {record.id, record.offset.value(), 1}, world.now());
  if (driver.sender)
    if (Host& sender = world.hosts[*driver.sender]; !sender.stop_begun) crash(world, sender);
  if (work.restart) start_later(world, host, *work.restart);
}

void defer_records_not_due(World& world, ConsumerDriver& driver, PollReturned& polled) {
  const FailureSpec& failure = driver.member.failure;
  if (failure.retry_topics.empty()) return;
  RecordWork& work = driver.work;
  IdMap<TopicPartition, Offset> deferred;
  for (PolledRecords& range : polled.records) {
    const Duration delay = retry_delay(world, failure, range.partition.topic);
    if (delay == Duration{}) continue;
    for (std::int32_t i = 0; i < range.count; ++i) {
      const Instant due = range.batch->timestamp(range.skip + i) + delay;
      if (due <= world.now() && !deferred.contains(range.partition)) continue;
      if (deferred.try_emplace(range.partition, range.first + i).second) work.paused_until[range.partition] = due;
      range.count = i;
    }
  }
  polled.records.erase_if([](const PolledRecords& range) { return range.count == 0; });
  for (auto& [tp, next] : polled.next_offsets)
    if (const auto at = deferred.find(tp); at != deferred.end()) next = at->second;
  work.pending_seeks.clear();
  for (const auto& [tp, offset] : deferred) work.pending_seeks.emplace_back(tp, offset);
}

void enqueue_polled(World& world, ConsumerDriver& driver, const PollReturned& polled) {
  RecordWork& work = driver.work;
  const bool shared = driver.member.workers.threads > 0 && driver.member.workers.order == WorkerSpec::Order::none;
  for (const PolledRecords& range : polled.records) {
    // Another member may have owned the partition meanwhile and committed the earlier records.
    if (const auto known = work.open.find(range.partition);
        driver.member.pipeline.on() && known != work.open.end() && known->second.committed >= known->second.end)
      known->second.committed = range.first.value();
    add_open_records(work, range);
    const bool is_own_copy = world.history.is_own_copy(driver.host, range);
    for (UnprocessedRecord& record : records_of(world, range, is_own_copy)) {
      if (!is_own_copy) record.origin.entry = {record.partition, record.id};
      if (const auto before = work.awaiting_retry.find(range.partition); before != work.awaiting_retry.end() &&
                                                                         before->second.offset == record.offset &&
                                                                         before->second.id == record.id) {
        record = before->second;
        work.awaiting_retry.erase(before);
      }
      // A share consumer takes each earlier delivery of a failing record for a failed attempt.
      if (range.delivery_count > 1 && fails(world, driver, record.origin))
        record.origin.failures = range.delivery_count - 1;
      if (driver.member.pipeline.stateful()) note_store_input(world, driver, record);
      ++work.unprocessed;
      if (shared)
        work.waiting.push_back(record);
      else
        work.threads[thread_for(world, driver, record)].queue.push_back(record);
    }
  }
  if (!polled.records.empty()) work.poll_overhead = drawn_time(driver, driver.process_poll);
  const bool uncommitted =
      commits_processed_offsets(driver) && std::ranges::any_of(work.open, [&](const auto& partition) {
        return offset_to_commit(driver, partition.second) >= 0;
      });
  work.pipeline.idle = polled.records.empty();
  work.work_pending = !polled.records.empty() || !work.pending_seeks.empty() || uncommitted;
}

void seek_back(World& world, ConsumerDriver& driver) {
  for (const auto& [tp, offset] : std::exchange(driver.work.pending_seeks, {}))
    call_process(world, world.hosts[driver.host], [&, tp = tp, offset = offset](auto& program, Turn& turn) {
      if constexpr (std::is_same_v<std::decay_t<decltype(program)>, core::Consumer>)
        if (program.seek(tp, offset, turn)) program.pause(tp, true);
    });
}

void begin_work(World& world, ConsumerDriver& driver) {
  RecordWork& work = driver.work;
  work.work_pending = false;
  if (driver.member.workers.threads == 0) {
    const bool rejoins = std::exchange(work.in_heartbeat, false) && !consumer_of(world, driver).membership_settled();
    if (rejoins || closes_between_records(driver)) abandon_poll(world, driver);
    if (work.unprocessed == 0) return finish_poll_round(world, driver);
    if (heartbeat_if_due(world, driver)) return;
    driver.step = Step::processing;
    driver.processing_began = world.now();
    return start_idle_threads(world, driver);
  }
  driver.sleep += std::exchange(work.poll_overhead, {});
  start_idle_threads(world, driver);
  const bool waits = driver.member.commit != CommitMode::async;
  if (commits_processed_offsets(driver) && commit_processed(world, driver, waits) && waits) return;
  next_poll(world, driver);
}

bool closes_between_records(const ConsumerDriver& driver) {
  return driver.close_after && driver.member.config.polls_by_partition() && driver.member.commit != CommitMode::before;
}

bool heartbeat_if_due(World& world, ConsumerDriver& driver) {
  if (!driver.member.config.heartbeats_between_records ||
      !consumer_of(world, driver).membership().is_heartbeat_due(world.now()))
    return false;
  driver.work.in_heartbeat = driver.work.work_pending = true;
  driver.step = Step::committing;
  driver.awaited_call = driver.next_call++;
  ++driver.unanswered;
  call_process(world, world.hosts[driver.host], [&](auto& program, Turn& turn) {
    if constexpr (std::is_same_v<std::decay_t<decltype(program)>, core::Consumer>)
      program.heartbeat(driver.awaited_call, turn);
  });
  return true;
}

Duration before_poll(World& world, ConsumerDriver& driver, Duration timeout) {
  apply_backpressure(world, driver);
  RecordWork& work = driver.work;
  for (auto at = work.paused_until.begin(); at != work.paused_until.end();) {
    const auto& [tp, due] = *at;
    const bool waits = due > world.now();
    const bool assigned = consumer_of(world, driver).pause(tp, waits || work.backpressure);
    if (waits && assigned) timeout = std::min(timeout, due - world.now());
    at = waits && assigned ? std::next(at) : work.paused_until.erase(at);
  }
  if (work.pipeline.open && driver.member.pipeline.records == 0)  // the transaction must end on time
    timeout = std::min(timeout, work.pipeline.since + driver.member.pipeline.span - world.now());
  return timeout;
}

void drop_work(World&, ConsumerDriver& driver) {
  RecordWork& work = driver.work;
  for (WorkerThread& thread : work.threads) thread = {};
  work.waiting.clear();
  work.open.clear();
  work.unprocessed = 0;
  work.work_pending = false;
}

void finish_poll_round(World& world, ConsumerDriver& driver) {
  seek_back(world, driver);
  commit_and_poll(world, driver);
}

bool commit_processed(World& world, ConsumerDriver& driver, bool wait) {
  // A worker thread has finished its record in an earlier event.
  const auto commit = [&](ConsumerDriver::PlannedCommit planned) {
    if (driver.member.commits_between_records()) return commit_after_processing(world, driver, std::move(planned));
    ask_commit(world, driver, std::move(planned.offsets), planned.waits);
  };
  if (driver.member.share) {
    const bool acknowledged = std::exchange(driver.work.acknowledged, false);
    if (!acknowledged) return false;
    driver.work.work_pending = driver.work.unprocessed > 0;  // without a share session, the call returns at once
    commit({std::nullopt, wait});
    return true;
  }
  std::vector<OffsetCommitRequest::Partition> offsets;
  const std::vector<TopicPartition> owned = consumer_of(world, driver).assignment();
  for (auto& [tp, records] : driver.work.open) {
    const std::int64_t next = offset_to_commit(driver, records);
    if (next < 0) continue;
    records.committed = next;
    records.own_commit = -1;
    if (std::ranges::contains(owned, tp))  // only the owner commits a partition
      offsets.push_back({tp, Offset{records.committed}, records.epoch});
  }
  if (offsets.empty()) return false;
  commit({std::move(offsets), wait});
  return true;
}

}  // namespace kafkasim::sim
