// The loop of an application that looks at its records one by one: what it takes in, hands on, pauses and commits.
#include <algorithm>

#include "core/client/producer/murmur2.hpp"
#include "sim/run/host/life_cycle.hpp"
#include "sim/run/host/runtime.hpp"
#include "sim/run/host/settings.hpp"
#include "sim/run/kernel/event_kind.hpp"
#include "sim/run/workload/consumer_steps.hpp"
#include "sim/run/workload/drivers.hpp"
#include "sim/run/workload/record_steps.hpp"

namespace kafkasim::sim {
namespace {

using Step = ConsumerDriver::Step;

core::Consumer& client_of(World& world, const ConsumerDriver& driver) {
  return std::get<core::Consumer>(world.hosts[driver.host].program);
}

// Its own hash, not the partitioner's: all keys of a partition may have that one in common.
std::size_t thread_for(const World& world, const ConsumerDriver& driver, const RecordInHand& record) {
  const std::size_t threads = driver.work.threads.size();
  if (threads == 1) return 0;
  if (driver.member.workers.order == WorkerSpec::Order::key)
    if (const std::optional<std::string> key = key_of(world, record.origin))
      return index_word(static_cast<std::uint32_t>(core::murmur2(*key)), 0) % threads;
  return static_cast<std::size_t>(record.partition.topic.value() + record.partition.partition) % threads;
}

bool commits_what_is_done(const ConsumerDriver& driver) {
  const CommitMode mode = driver.member.commit;
  return driver.member.workers.threads > 0 && (mode == CommitMode::sync || mode == CommitMode::async);
}

void note_open(RecordWork& work, const PolledRecords& range) {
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

// Too many records in hand: nothing more is fetched until half of them are done with.
void press(World& world, ConsumerDriver& driver) {
  RecordWork& work = driver.work;
  const std::int64_t most = driver.member.workers.pause_above;
  if (most == 0) return;
  const bool before = work.pressed;
  work.pressed = work.in_hand > (before ? most / 2 : most);
  if (!work.pressed && !before) return;
  for (const TopicPartition tp : client_of(world, driver).assignment())
    if (!work.held.contains(tp)) client_of(world, driver).pause(tp, work.pressed);
}

}  // namespace

void start_work(World& world, ConsumerDriver& driver) {
  driver.work = {};
  if (!driver.member.one_by_one()) return;
  driver.work.threads.resize(static_cast<std::size_t>(std::max(1, driver.member.workers.threads)));
  if (driver.sender) start_process(world, world.hosts[*driver.sender]);
  seek_own_offsets(world, driver);  // fixed partitions: nobody assigns them
}

void seek_own_offsets(World& world, const ConsumerDriver& driver) {
  if (!keeps_own_offsets(driver.member)) return;
  for (const TopicPartition tp : client_of(world, driver).assignment()) {
    const auto& written = world.processed.at(driver.group);
    const auto found = written.find({0, tp});
    if (found == written.end()) continue;
    // Threads are done with later records first: what lies between is read again.
    const auto& done = found->second.intervals();
    const Offset next{driver.member.workers.threads > 0 ? done.begin()->second : std::prev(done.end())->second};
    call_process(world, world.hosts[driver.host], [&](auto& program, Turn& turn) {
      if constexpr (std::is_same_v<std::decay_t<decltype(program)>, core::Consumer>) program.seek(tp, next, turn);
    });
  }
}

void end_work(World& world, Host& host, ConsumerDriver& driver) {
  const RecordWork work = std::exchange(driver.work, {});
  for (const auto& [tp, records] : work.open) {
    IntervalSet left;
    for (const std::int64_t offset : records.offsets) left.insert(offset, offset + 1);
    for (const auto& [begin, end] : left.intervals())
      world.history.dropped(host.index, tp, Offset{begin}, end - begin, world.now());
  }
  if (driver.sender)
    if (Host& sender = world.hosts[*driver.sender]; !sender.stop_begun) crash(world, sender);
  if (work.restart) start_later(world, host, *work.restart);
}

void leave_what_is_not_due(World& world, ConsumerDriver& driver, PollReturned& polled) {
  const FailureSpec& failure = driver.member.failure;
  if (failure.retry_topics.empty()) return;
  RecordWork& work = driver.work;
  std::map<TopicPartition, Offset> left;
  for (PolledRecords& range : polled.records) {
    const Duration delay = delay_in(world, failure, range.partition.topic);
    if (delay == Duration{}) continue;
    for (std::int32_t i = 0; i < range.count; ++i) {
      const Instant due = range.batch->timestamp(range.skip + i) + delay;
      if (due <= world.now() && !left.contains(range.partition)) continue;
      if (left.try_emplace(range.partition, range.first + i).second) work.held[range.partition] = due;
      range.count = i;
    }
  }
  polled.records.erase_if([](const PolledRecords& range) { return range.count == 0; });
  for (auto& [tp, next] : polled.next_offsets)
    if (const auto at = left.find(tp); at != left.end()) next = at->second;
  work.put_back.assign(left.begin(), left.end());
}

void take_in(World& world, ConsumerDriver& driver, const PollReturned& polled) {
  RecordWork& work = driver.work;
  const bool shared = driver.member.workers.threads > 0 && driver.member.workers.order == WorkerSpec::Order::none;
  for (const PolledRecords& range : polled.records) {
    // Whoever had the partition meanwhile has committed what lies before.
    if (const auto known = work.open.find(range.partition);
        driver.member.pipeline.on() && known != work.open.end() && known->second.committed >= known->second.end)
      known->second.committed = range.first.value();
    note_open(work, range);
    for (RecordInHand& record : records_of(world, range)) {
      if (const auto before = work.gone_back.find(range.partition);
          before != work.gone_back.end() && before->second.offset == record.offset) {
        record = before->second;
        work.gone_back.erase(before);
      }
      ++work.in_hand;
      if (shared)
        work.waiting.push_back(record);
      else
        work.threads[thread_for(world, driver, record)].queue.push_back(record);
    }
  }
  if (!polled.records.empty()) work.around = drawn_time(driver, driver.process_poll);
  const bool uncommitted =
      commits_what_is_done(driver) && std::any_of(work.open.begin(), work.open.end(), [](const auto& partition) {
        return partition.second.done() > partition.second.committed;
      });
  work.pipeline.idle = polled.records.empty();
  work.to_begin = !polled.records.empty() || !work.put_back.empty() || uncommitted;
}

void put_back(World& world, ConsumerDriver& driver) {
  for (const auto& [tp, offset] : std::exchange(driver.work.put_back, {}))
    call_process(world, world.hosts[driver.host], [&, tp = tp, offset = offset](auto& program, Turn& turn) {
      if constexpr (std::is_same_v<std::decay_t<decltype(program)>, core::Consumer>)
        if (program.seek(tp, offset, turn)) program.pause(tp, true);
    });
}

void begin_work(World& world, ConsumerDriver& driver) {
  RecordWork& work = driver.work;
  work.to_begin = false;
  if (driver.member.workers.threads == 0) {
    if (work.in_hand == 0) return round_over(world, driver);
    driver.step = Step::processing;
    driver.processing_began = world.now();
    return set_to_work(world, driver);
  }
  driver.sleep += std::exchange(work.around, {});
  set_to_work(world, driver);
  if (commits_what_is_done(driver) && commit_done(world, driver, driver.member.commit == CommitMode::sync) &&
      driver.member.commit == CommitMode::sync)
    return;
  next_poll(world, driver);
}

Duration before_poll(World& world, ConsumerDriver& driver, Duration timeout) {
  press(world, driver);
  RecordWork& work = driver.work;
  for (auto at = work.held.begin(); at != work.held.end();) {
    const auto& [tp, due] = *at;
    const bool waits = due > world.now();
    const bool assigned = client_of(world, driver).pause(tp, waits || work.pressed);
    if (waits && assigned) timeout = std::min(timeout, due - world.now());
    at = waits && assigned ? std::next(at) : work.held.erase(at);
  }
  if (work.pipeline.open && driver.member.pipeline.records == 0)  // its transaction ends on time
    timeout = std::min(timeout, work.pipeline.since + driver.member.pipeline.span - world.now());
  return timeout;
}

void drop_work(World&, ConsumerDriver& driver) {
  RecordWork& work = driver.work;
  for (WorkerThread& thread : work.threads) thread = {};
  work.waiting.clear();
  work.open.clear();
  work.in_hand = 0;
  work.to_begin = false;
}

void round_over(World& world, ConsumerDriver& driver) {
  put_back(world, driver);
  if (!commit_polled(world, driver)) next_poll(world, driver);
}

bool commit_done(World& world, ConsumerDriver& driver, bool wait) {
  std::vector<OffsetCommitRequest::Partition> offsets;
  const std::vector<TopicPartition> owned = client_of(world, driver).assignment();
  for (auto& [tp, records] : driver.work.open) {
    if (records.done() <= records.committed) continue;
    records.committed = records.done();
    if (std::find(owned.begin(), owned.end(), tp) != owned.end())  // else it is for others to say
      offsets.push_back({tp, Offset{records.committed}, records.epoch});
  }
  if (offsets.empty()) return false;
  ask_commit(world, driver, std::move(offsets), wait);
  return true;
}

}  // namespace kafkasim::sim
