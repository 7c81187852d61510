// Metrics of the state stores of pipelines: their restores, and whether their counts are correct.
#include <algorithm>
#include <iterator>

#include "sim/run/metrics/metric_table.hpp"
#include "sim/run/world/consumer_driver.hpp"
#include "sim/run/world/host.hpp"
#include "sim/run/world/state_stores.hpp"

namespace kafkasim::sim {
namespace {

template <class Visit>
void each_restore(const Asked& asked, Visit&& visit) {
  const StateStores* stores = asked.view.state_stores();
  if (stores == nullptr) return;
  for (const StoreRestore& restore : stores->restores)
    if (stores->instances.at(restore.member).pipeline == asked.subject.process) visit(restore);
}

Value restored_records(const Asked& asked) {
  std::int64_t records = 0;
  each_restore(asked, [&records](const StoreRestore& restore) { records += restore.records; });
  return Value::integer(records);
}

Value restoring_tasks(const Asked& asked) {
  std::int64_t tasks = 0;
  each_restore(asked, [&tasks](const StoreRestore& restore) { tasks += restore.end == kNever ? 1 : 0; });
  return Value::integer(tasks);
}

Value wiped_stores(const Asked& asked) {
  std::int64_t stores = 0;
  each_restore(asked, [&stores](const StoreRestore& restore) {
    stores += restore.source == StoreRestore::Source::wiped ? 1 : 0;
  });
  return Value::integer(stores);
}

Value last_restore_time(const Asked& asked) {
  const StoreRestore* last = nullptr;
  each_restore(asked, [&last](const StoreRestore& restore) {
    if (restore.completed && (last == nullptr || restore.end >= last->end)) last = &restore;
  });
  return last == nullptr ? Value::none() : Value::duration(last->end - last->begin);
}

// The store of a partition at its current owner, and the offset of the first input that the owner has not processed.
struct CountedInput {
  const StoreContent* store = nullptr;
  std::int64_t next = 0;
};

CountedInput counted_input(const Asked& asked, std::int32_t partition) {
  CountedInput counted;
  Generation newest;  // a member that was removed from the group may still run its task
  for (const auto& [member, instance] : asked.view.state_stores()->instances) {
    if (instance.pipeline != asked.subject.process) continue;
    const StoreTask& task = instance.tasks.at(static_cast<std::size_t>(partition));
    const core::Consumer* consumer = asked.view.host(member).consumer();
    const TopicPartition tp{instance.input, partition};
    if (task.phase != StoreTask::Phase::running || consumer == nullptr || !consumer->position(tp).known()) continue;
    if (counted.store != nullptr && consumer->group_metadata().generation <= newest) continue;
    newest = consumer->group_metadata().generation;
    const auto& open = asked.view.consumer_driver(member)->work.open;
    const auto polled = open.find(tp);
    const bool busy = polled != open.end() && !polled->second.offsets.empty();
    counted = {&task.store, busy ? polled->second.done() : consumer->position(tp).value()};
  }
  return counted;
}

// `sign` is 1 for the counts that are too high, and -1 for those that are too low. Only the analysis sets
// the partition of the subject.
template <int sign>
Value miscounted(const Asked& asked) {
  const StateStores* stores = asked.view.state_stores();
  if (stores == nullptr || !stores->inputs.contains(asked.subject.process)) return Value::none();
  std::int64_t total = 0;
  for (const auto& [partition, keys] : stores->inputs.at(asked.subject.process)) {
    if (asked.subject.partition >= 0 && asked.subject.partition != partition) continue;
    const CountedInput counted = counted_input(asked, partition);
    if (counted.store == nullptr) return Value::none();
    for (const auto& [key, inputs] : keys) {
      const auto stored = counted.store->counts.find(key);
      const std::int64_t correct =
          inputs.retired + std::distance(inputs.offsets.begin(), inputs.offsets.lower_bound(counted.next));
      const std::int64_t count = stored == counted.store->counts.end() ? 0 : stored->second;
      total += std::max<std::int64_t>(0, sign * (count - correct));
    }
  }
  return Value::integer(total);
}

constexpr Domains kStoreDomains = domain::consumers | domain::hosts;

constexpr Name kStateStoreMetrics[] = {
    {"restored_records", "pipeline", Measure::counter, Dimension::count, kStoreDomains,
     "The number of changelog records that active tasks have applied to their state stores in restores. The records "
     "that standby tasks apply do not count.",
     restored_records},
    {"restoring_tasks", "pipeline", Measure::state, Dimension::count, kStoreDomains,
     "The number of active tasks that are restoring their state store, and so process no records.", restoring_tasks},
    {"restore_time", "pipeline", Measure::state, Dimension::duration, kStoreDomains,
     "The duration of the restore that completed last, from the assignment of its partition or the abort that wiped "
     "its store. It is none before the first restore completes.",
     last_restore_time},
    {"wiped_stores", "pipeline", Measure::counter, Dimension::count, kStoreDomains,
     "The number of restores that began with an empty store, because a transactional task had not closed cleanly.",
     wiped_stores},
    {"overcounted", "pipeline", Measure::state, Dimension::count, kStoreDomains,
     "The sum over all keys of the amount by which the count in the state store exceeds the number of input records "
     "below the task's position. It is none before the first keyed input, and while a partition that had one has no "
     "running task.",
     miscounted<1>},
    {"undercounted", "pipeline", Measure::state, Dimension::count, kStoreDomains,
     "Like `overcounted`, for the counts that are too low. Input records that poll() never returned do not count.",
     miscounted<-1>},
};

}  // namespace

std::span<const Name> state_store_names() { return kStateStoreMetrics; }

}  // namespace kafkasim::sim
