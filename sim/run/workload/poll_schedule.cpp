#include "sim/run/workload/poll_schedule.hpp"

#include <algorithm>
#include <utility>

#include "sim/run/workload/consumer_steps.hpp"
#include "sim/run/workload/drivers.hpp"
#include "sim/run/workload/record_lineage.hpp"
#include "sim/run/workload/record_processing.hpp"
#include "sim/run/world/observer.hpp"
#include "sim/run/world/view.hpp"

namespace kafkasim::sim {
namespace {

// Processing ends after 146 years of the run at the latest, so that the sums cannot overflow.
constexpr Instant kLatestFinish = at_nanoseconds(nanoseconds(kNever) / 2);

std::int64_t unfinished_records(const ConsumerDriver& driver) {
  std::int64_t count = -driver.done_of_front;
  for (const PolledRecords& range : driver.to_process) count += range.count;
  return count;
}

bool has_plan(const ConsumerDriver& driver) {
  return driver.step == ConsumerDriver::Step::processing && !driver.finish.empty();
}

// The finished records of a frozen or ended process are counted already.
bool works(const Host& host, const ConsumerDriver& driver) { return has_plan(driver) && host.up() && !host.frozen; }

// A record with a commit of its own is counted with that commit.
bool counts_afterwards(const ConsumerDriver& driver) { return driver.member.commit != CommitMode::sync_record; }

// The planned end of the first record that is not counted.
Instant next_finish(const ConsumerDriver& driver) {
  const auto& [count, end] = driver.finish.front();
  return end - driver.per_record * (count - 1);
}

// Appends `count` records to the plan, of which the first begins at `at`.
void plan_records(ConsumerDriver& driver, std::int64_t count, Instant at) {
  at = std::min(at, kLatestFinish);
  driver.per_record = driver.process.is_constant() ? drawn_time(driver, driver.process) : Duration{};
  if (driver.process.is_constant()) {
    if (driver.per_record > 1s && count > 0)
      driver.per_record = std::min(driver.per_record, (kLatestFinish - at) / count);
    driver.finish.emplace_back(count, at + driver.per_record * count);
    return;
  }
  for (std::int64_t i = 0; i < count; ++i) {
    at = std::min(at + drawn_time(driver, driver.process), kLatestFinish);
    driver.finish.emplace_back(1, at);
  }
}

void count_until(World& world, ConsumerDriver& driver, Instant until) {
  while (!driver.finish.empty() && next_finish(driver) <= until) {
    auto& [count, end] = driver.finish.front();
    const Instant first = next_finish(driver);
    // With `plans_whole_polls`, all records that were planned for the time of a freeze end with it.
    const bool is_overdue = first < driver.able_from;
    const Instant last = is_overdue ? driver.able_from : until;
    const std::int64_t done = end <= last ? count : (last - first) / driver.per_record + 1;
    count_processed(world, driver, done, std::max(first, driver.able_from), is_overdue ? 0s : driver.per_record);
    driver.record_began = first + driver.per_record * (done - 1);
    count -= done;
    if (count == 0) driver.finish.pop_front();
  }
}

// Whether two members of the group may be working on records with the same key.
bool members_overlap(World& world, std::size_t group) {
  if (world.plan->splits_keys) return true;
  std::erase_if(world.overtaken_members,
                [&](HostIndex member) { return consumer_driver(world, member)->to_process.empty(); });
  return std::ranges::any_of(world.overtaken_members,
                             [&](HostIndex member) { return consumer_driver(world, member)->group == group; });
}

}  // namespace

void before_delivery(World& world, ConsumerDriver& driver, const PollReturned& polled) {
  if (driver.next_process) driver.process = *std::exchange(driver.next_process, std::nullopt);
  const auto& partitions = world.history.group(GroupId{static_cast<std::int32_t>(driver.group)}).partitions;
  std::vector<HostIndex>& overtaken = world.overtaken_members;
  for (const auto& [tp, next] : polled.next_offsets) {
    const auto known = partitions.find(tp);
    if (known == partitions.end() || known->second.delivered == 0) continue;
    const HostIndex previous = known->second.last_member;
    if (previous != driver.host && !std::ranges::contains(overtaken, previous)) overtaken.push_back(previous);
  }
}

void begin_processing(World& world, ConsumerDriver& driver) {
  driver.step = ConsumerDriver::Step::processing;
  driver.processing_began = driver.record_began = driver.kept_until = world.now();
  if (std::exchange(driver.first_of_poll, false)) driver.record_began += drawn_time(driver, driver.process_poll);
  driver.finish.clear();
  plan_records(driver, counts_afterwards(driver) ? unfinished_records(driver) : 1, driver.record_began);
  wake_for_records(world, driver);
}

void wake_for_records(World& world, ConsumerDriver& driver) {
  const bool each_record = world.plan->each_record_seen || stores_offsets(world, driver);
  wake_member(world, driver, std::max(world.now(), each_record ? next_finish(driver) : driver.finish.back().second));
}

[[gnu::cold]] void set_process(World& world, ConsumerDriver& driver, const Distribution& process, bool per_poll) {
  driver.next_process.reset();
  if (per_poll) {
    driver.next_process = process;
    return;
  }
  driver.process = process;
  const Host& host = world.hosts[driver.host];
  if (world.scenario().rules.simplified.plans_whole_polls || !host.up()) return;
  if (driver.member.one_by_one()) return reschedule_first_attempt(world, driver);
  if (counts_afterwards(driver)) interrupted(world, driver);
  if (!has_plan(driver)) return;
  const bool has_begun = driver.record_began < (host.frozen ? driver.frozen_at : world.now());
  const Instant from = has_begun ? next_finish(driver) : driver.record_began;
  const std::int64_t rest = (counts_afterwards(driver) ? unfinished_records(driver) : 1) - (has_begun ? 1 : 0);
  if (has_begun && std::exchange(driver.kept_until, from) != from) driver.kept_time = driver.per_record;
  if (rest == 0) return;
  driver.finish.clear();
  if (has_begun) driver.finish.emplace_back(1, from);
  plan_records(driver, rest, from);
  world.lag_cache.has_run(driver.host);
  wake_for_records(world, driver);
}

[[gnu::cold]] void resume_processing(World& world, ConsumerDriver& driver) {
  driver.able_from = world.now();
  if (world.scenario().rules.simplified.plans_whole_polls) return;
  const bool has_begun = driver.record_began <= driver.frozen_at;
  if (!has_begun && driver.record_began < world.now() && !driver.work.threads.empty())
    if (WorkerThread& thread = driver.work.threads.front(); thread.state == WorkerThread::State::processing)
      thread.until += world.now() - std::exchange(driver.record_began, world.now());
  if (!has_plan(driver)) return;
  const Duration delay = world.now() - (has_begun ? next_finish(driver) : driver.record_began);
  if (delay <= Duration{}) return;
  if (!has_begun) driver.record_began = world.now();
  for (auto& [count, end] : driver.finish) end += delay;
  world.lag_cache.has_run(driver.host);
  if (driver.finish.back().second > world.now()) wake_for_records(world, driver);
}

void report_processed(World& world, const ConsumerDriver& driver, const PolledRecords& range, Instant first_done,
                      Duration spacing) {
  if (world.observer != nullptr && world.observer->watches_records)
    for (std::int32_t i = 0; i < range.count; ++i)
      world.observer->record_finished(world, driver.host, range.partition, range.first + i, nullptr, true);
  world.history.processed(
      driver.host, range, first_done, spacing, [&world](const RecordOrigin& record) { return key_of(world, record); },
      [&world, &range] { return authoritative_log(View{world}, range.partition); },
      [&world, &range](HostIndex sender, std::int64_t number) {
        return forwarded_lineage(View{world}, sender, number, range.partition.topic);
      },
      world.observer != nullptr ? world.observer->first_processed : nullptr);
}

void count_processed(World& world, ConsumerDriver& driver, std::int64_t count, Instant first_done, Duration spacing) {
  if (count > 0) world.touched |= domain::consumers;
  while (count > 0) {
    INVARIANT(!driver.to_process.empty(), "only polled records are processed");
    PolledRecords part = driver.to_process.front();
    const auto counted = static_cast<std::int32_t>(driver.done_of_front);
    part.first = part.first + counted;
    part.skip += counted;
    part.count = static_cast<std::int32_t>(std::min<std::int64_t>(count, part.count - counted));
    report_processed(world, driver, part, first_done, spacing);
    store_offset(world, driver, {part.partition, part.first + part.count, part.batch->leader_epoch});
    first_done += spacing * part.count;
    count -= part.count;
    driver.done_of_front += part.count;
    if (driver.done_of_front == driver.to_process.front().count) {
      driver.to_process.pop_front();
      driver.done_of_front = 0;
    }
  }
}

void count_processed(World& world, ConsumerDriver& driver) {
  count_other_members(world, driver);
  count_processed(world, driver, unfinished_records(driver), world.now(), {});
}

void count_other_members(World& world, const ConsumerDriver& driver) {
  if (!members_overlap(world, driver.group)) return;
  const auto members = View{world}.members(GroupId{static_cast<std::int32_t>(driver.group)});
  for (;;) {
    const ConsumerDriver* earliest = nullptr;
    Instant first = world.now(), second = first;
    for (const ConsumerDriver& member : members) {
      if (!works(world.hosts[member.host], member) || !counts_afterwards(member)) continue;
      const Instant at = std::max(next_finish(member), member.able_from);
      second = std::min(second, std::max(at, first));
      if (at < first) earliest = &member;
      first = std::min(first, at);
    }
    if (earliest == nullptr) return;
    count_until(world, *consumer_driver(world, earliest->host), std::max(first, second - 1ns));
  }
}

void count_done(World& world, ConsumerDriver& driver) {
  count_other_members(world, driver);
  count_until(world, driver, world.now());
}

void interrupted(World& world, ConsumerDriver& driver) {
  if (works(world.hosts[driver.host], driver)) count_done(world, driver);
}

std::int64_t done_before(const Host& host, const ConsumerDriver& driver, Instant until,
                         std::optional<TopicPartition> partition) {
  std::int64_t done = 0;
  if (works(host, driver)) driver.each_done(until, [&](std::int64_t count, Instant) { done += count; });
  if (!partition) return done;
  std::int64_t there = 0, skip = driver.done_of_front;
  for (auto range = driver.to_process.begin(); done > 0; ++range) {
    const std::int64_t part = std::min<std::int64_t>(done, range->count - std::exchange(skip, 0));
    if (range->partition == *partition) there += part;
    done -= part;
  }
  return there;
}

void done_instants(const Host& host, const ConsumerDriver& driver, Instant from, Instant until,
                   std::vector<Instant>& out) {
  if (!works(host, driver)) return;
  driver.each_done(until, [&](std::int64_t, Instant at) {
    if (at >= from) out.push_back(at);
  });
}

}  // namespace kafkasim::sim
