// The restore consumer of a pipeline instance (StoreChangelogReader in Kafka Streams). It has its own thread and no
// group. It is assigned all changelog partitions, and pauses those that no restoring or standby task needs.
#include <algorithm>
#include <utility>

#include "sim/run/host/runtime.hpp"
#include "sim/run/kernel/event_kind.hpp"
#include "sim/run/workload/drivers.hpp"
#include "sim/run/workload/record_processing.hpp"
#include "sim/run/workload/store_tasks.hpp"
#include "sim/run/world/state_stores.hpp"

namespace kafkasim::sim {
namespace {

constexpr Duration kRestorePoll = 100ms;   // poll.ms
constexpr Duration kEndOffsetCheck = 5ms;  // poll() does not return when a lookup of an offset completes

StoreInstance& restored_by(World& world, const Host& host) {
  auto& instances = world.state_stores->instances;
  const auto found =
      std::ranges::find_if(instances, [&host](const auto& instance) { return instance.second.restorer == host.index; });
  INVARIANT(found != instances.end(), "a restore consumer belongs to an instance");
  return found->second;
}

void schedule_restorer(World& world, const Host& host, Duration after) {
  world.scheduler.schedule(later(world.now(), after), host.index, event_kind::application,
                           std::uint32_t{host.generation} << 16);
}

// Preloaded records, and those of other producers, take time to restore and hold no count.
void read_counts(const World& world, const PolledRecords& range, StoreContent& into) {
  const std::optional<HostIndex> producer = world.history.producer_of(range.batch->payload);
  if (!producer || world.hosts[*producer].role == Role::outside) return;
  for (const UnprocessedRecord& record : records_of(world, range)) {
    const ProducerDriver& writer = *View{world}.producer_driver(record.origin.source.producer);
    const auto given = writer.given.find(record.origin.number);
    const bool is_update = writer.member && world.state_stores->instances.contains(*writer.member) &&
                           !writer.sent_on.contains(record.origin.number) && given != writer.given.end();
    if (is_update) into.counts[*given->second.key] = std::stoll(*given->second.value);
  }
}

void apply_polled_updates(World& world, StoreInstance& instance) {
  for (const PolledUpdates& updates : std::exchange(instance.polled, {})) {
    StoreTask& task = instance.tasks[static_cast<std::size_t>(updates.partition)];
    for (const auto& [key, count] : updates.content.counts) task.store.counts[key] = count;
    task.store.offset = updates.content.offset;
    if (task.restores()) world.state_stores->restores[task.restore].records += updates.records;
  }
}

// Moves the restore consumer to where the task needs it, and advances the task's phase.
void follow_task(World& world, core::Consumer& consumer, Turn& turn, TopicPartition tp, StoreTask& task) {
  using Stage = StoreTask::Phase;
  if (std::exchange(task.repositions, false)) {
    if (task.phase == Stage::finding_end)
      consumer.seek_to(tp, OffsetSpec::latest);
    else
      consumer.seek(tp, Offset{task.store.offset}, turn);
  } else if (task.phase == Stage::finding_end && !consumer.awaits_position(tp) && consumer.position(tp).known()) {
    // Kafka Streams asks for the end offset with read_uncommitted, so a restore waits for open transactions.
    const core::Partition* leader = View{world}.leader_replica(tp);
    task.end = std::max(consumer.position(tp), leader == nullptr ? Offset{0} : leader->high_watermark()).value();
    task.phase = Stage::restoring;
    consumer.seek(tp, Offset{task.store.offset}, turn);
  } else if (task.phase == Stage::restoring || task.phase == Stage::standby) {
    // The position also passes markers, aborted records and offsets that compaction has removed.
    task.store.offset = std::max(task.store.offset, consumer.position(tp).value());
  }
  if (task.phase == Stage::restoring && task.store.offset >= task.end) {
    task.phase = Stage::restored;
    StoreRestore& restore = world.state_stores->restores[task.restore];
    restore.end = world.now();
    restore.completed = true;
  }
}

// Standby tasks wait while any active task restores, so that they do not slow the restore down.
void pause_changelogs(core::Consumer& consumer, const StoreInstance& instance) {
  const bool restoring = std::ranges::any_of(instance.tasks, [](const StoreTask& task) { return task.restores(); });
  const StoreTask::Phase reading = restoring ? StoreTask::Phase::restoring : StoreTask::Phase::standby;
  TopicPartition tp{instance.changelog, 0};
  for (const StoreTask& task : instance.tasks) {
    consumer.pause(tp, task.phase != reading);
    ++tp.partition;
  }
}

}  // namespace

void wake_restorer(World& world, StoreInstance& instance) {
  const Host& host = world.hosts[instance.restorer];
  if (host.up() && !std::exchange(instance.restorer_busy, true)) schedule_restorer(world, host, {});
}

void on_restorer_started(World& world, const Host& host) {
  StoreInstance& instance = restored_by(world, host);
  instance.restorer_busy = false;
  for (StoreTask& task : instance.tasks) task.repositions = true;
  wake_restorer(world, instance);
}

void on_restorer_event(World& world, Host& host) {
  StoreInstance& instance = restored_by(world, host);
  apply_polled_updates(world, instance);
  call_process(world, host, [&](auto& program, Turn& turn) {
    if constexpr (std::is_same_v<std::decay_t<decltype(program)>, core::Consumer>) {
      bool reads = false, finds_end = false;
      TopicPartition tp{instance.changelog, 0};
      for (StoreTask& task : instance.tasks) {
        follow_task(world, program, turn, tp, task);
        reads = reads || task.restores() || task.phase == StoreTask::Phase::standby;
        finds_end = finds_end || task.phase == StoreTask::Phase::finding_end;
        ++tp.partition;
      }
      pause_changelogs(program, instance);
      instance.restorer_busy = reads;
      if (reads) program.poll(finds_end ? kEndOffsetCheck : kRestorePoll, turn);
    }
  });
}

void on_restorer_polled(World& world, const Host& host, const PollReturned& polled) {
  StoreInstance& instance = restored_by(world, host);
  std::int64_t records = 0;
  for (const PolledRecords& range : polled.records) {
    const StoreTask& task = instance.tasks.at(static_cast<std::size_t>(range.partition.partition));
    if (task.repositions) continue;  // the task has changed its phase during this poll
    PolledUpdates& updates = instance.polled.emplace_back();
    updates.partition = range.partition.partition;
    updates.records = range.count;
    updates.content.offset = range.first.value() + range.count;
    read_counts(world, range, updates.content);
    records += range.count;
  }
  // A poll() that throws may do so at once, every time.
  const Duration per_record = consumer_driver(world, instance.member)->member.pipeline.store.restore_time;
  const Duration applying = records == 0 ? Duration{} : std::min<Duration>(per_record, 1h) * records;
  schedule_restorer(world, host, polled.exception.empty() ? applying : std::max(applying, kRestorePoll));
}

}  // namespace kafkasim::sim
