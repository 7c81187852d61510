// The life cycle of the tasks of a pipeline with a state store (StreamTask and ProcessorStateManager in Kafka Streams).
#include "sim/run/workload/store_tasks.hpp"

#include <algorithm>
#include <utility>

#include "sim/run/host/life_cycle.hpp"
#include "sim/run/workload/drivers.hpp"
#include "sim/run/workload/producer_steps.hpp"
#include "sim/run/workload/record_processing.hpp"
#include "sim/run/world/state_stores.hpp"

namespace kafkasim::sim {
namespace {

using TaskPhase = StoreTask::Phase;

constexpr std::int64_t kCheckpointOffsets = 10'000;  // a commit writes a checkpoint after more offsets than this

StoreInstance& tasks_of(World& world, const ConsumerDriver& driver) {
  return world.state_stores->instances.at(driver.host);
}

// Changes the phases of the tasks of one instance. It has no state of its own.
class TaskManager {
 public:
  TaskManager(World& world, const ConsumerDriver& driver)
      : world_{world}, driver_{driver}, spec_{driver.member.pipeline}, instance_{tasks_of(world, driver)} {}

  std::int32_t count() const { return static_cast<std::int32_t>(instance_.tasks.size()); }
  StoreTask& task(std::int32_t partition) { return instance_.tasks[static_cast<std::size_t>(partition)]; }

  // The state of the input partition in the member's consumer; null if it is not assigned.
  const core::consumer::PartitionState* input(std::int32_t partition) {
    return consumer().subscriptions().find({instance_.input, partition});
  }

  void pause(std::int32_t partition, bool paused) { consumer().pause({instance_.input, partition}, paused); }

  void activate(std::int32_t partition) {
    StoreTask& opened = task(partition);
    using Source = StoreRestore::Source;
    const bool was_standby = opened.phase == TaskPhase::standby && opened.store.offset > 0;
    if (opened.phase != TaskPhase::standby) opened.store = opened.checkpoint.value_or(StoreContent{});
    const Source source = was_standby               ? Source::standby
                          : opened.store.offset > 0 ? Source::checkpoint
                          : opened.wiped            ? Source::wiped
                          : opened.checkpoint       ? Source::checkpoint
                                                    : Source::nothing;
    std::vector<StoreRestore>& restores = world_.state_stores->restores;
    opened.restore = restores.size();
    restores.push_back({.member = driver_.host,
                        .changelog = {instance_.changelog, partition},
                        .source = source,
                        .from = opened.store.offset,
                        .begin = world_.now(),
                        .event = world_.scheduler.executing()});
    opened.wiped = false;
    enter(partition, TaskPhase::finding_end);
    pause(partition, true);
  }

  // With transactions, a running store has no checkpoint, because it can hold updates that are never committed.
  void run(std::int32_t partition) {
    StoreTask& restored = task(partition);
    restored.phase = TaskPhase::running;
    if (spec_.transactional())
      restored.checkpoint.reset();
    else
      write_checkpoint(restored);
    pause(partition, false);
  }

  // Only a clean close writes a checkpoint. With transactions, any other close wipes the store.
  void close(std::int32_t partition, bool clean) {
    StoreTask& closed = task(partition);
    if (closed.phase == TaskPhase::closed) return;
    if (closed.restores()) world_.state_stores->restores[closed.restore].end = world_.now();
    // Without transactions, a store whose updates are not all in the changelog keeps its older checkpoint.
    const bool flushed = spec_.transactional() ? !closed.uncommitted : !has_unacknowledged(partition);
    if (clean && flushed) {
      write_checkpoint(closed);
    } else if (spec_.transactional()) {
      closed.wiped = true;
      closed.checkpoint.reset();
    }
    closed.store = {};
    closed.uncommitted = false;
    std::erase_if(instance_.unacknowledged, [partition](const auto& sent) { return sent.second == partition; });
    enter(partition, TaskPhase::closed);
  }

  void stand_by(std::int32_t partition) {
    StoreTask& standby = task(partition);
    if (spec_.store.standby_replicas == 0 || standby.phase != TaskPhase::closed) return;
    standby.store = standby.checkpoint.value_or(StoreContent{});
    enter(partition, TaskPhase::standby);
  }

  void checkpoint_if_due(std::int32_t partition) {
    StoreTask& open = task(partition);
    if (spec_.transactional() || open.phase == TaskPhase::closed || has_unacknowledged(partition)) return;
    if (open.store.offset - (open.checkpoint ? open.checkpoint->offset : 0) > kCheckpointOffsets)
      write_checkpoint(open);
  }

 private:
  core::Consumer& consumer() { return *world_.hosts[driver_.host].consumer(); }

  static void write_checkpoint(StoreTask& of) { of.checkpoint = of.store; }

  bool has_unacknowledged(std::int32_t partition) const {
    return std::ranges::any_of(instance_.unacknowledged,
                               [partition](const auto& sent) { return sent.second == partition; });
  }

  void enter(std::int32_t partition, TaskPhase phase) {
    task(partition).phase = phase;
    task(partition).repositions = true;
    std::erase_if(instance_.polled, [partition](const PolledUpdates& some) { return some.partition == partition; });
    world_.touched |= domain::consumers;
    wake_restorer(world_, instance_);
  }

  World& world_;
  const ConsumerDriver& driver_;
  const PipelineSpec& spec_;
  StoreInstance& instance_;
};

// The caller must call drive_manual() afterwards.
void queue_update(World& world, ConsumerDriver& driver, std::int32_t partition, const std::string& key) {
  StoreInstance& instance = tasks_of(world, driver);
  ProducerDriver& sender = *producer_driver(world, driver.sender.value());
  const std::int64_t count = instance.tasks[static_cast<std::size_t>(partition)].store.counts.at(key);
  const std::int64_t number = sender.next_index++;
  sender.given[number] = {true, key, std::to_string(count), std::nullopt, driver.member.pipeline.store.value_size};
  sender.manual.push_back({.index = number, .topic = instance.changelog, .partition = partition});
  instance.unacknowledged[number] = partition;
  ++driver.work.pipeline.in_flight;
}

}  // namespace

void add_store_instance(World& world, const ConsumerDriver& driver, HostIndex restorer) {
  if (!world.state_stores) world.state_stores.emplace();
  const PipelineSpec& pipeline = driver.member.pipeline;
  StoreInstance& instance = world.state_stores->instances[driver.host];
  instance.pipeline = pipeline.name;
  instance.member = driver.host;
  instance.restorer = restorer;
  instance.input = View{world}.topic(driver.member.topics.front());
  instance.changelog = View{world}.topic(pipeline.store.changelog);
  const TopicSpec& changelog = world.scenario().topics.at(static_cast<std::size_t>(instance.changelog.value()));
  instance.tasks.resize(static_cast<std::size_t>(changelog.partitions));
}

Host& restorer_of(World& world, const ConsumerDriver& driver) { return world.hosts[tasks_of(world, driver).restorer]; }

void start_tasks(World& world, const ConsumerDriver& driver) { start_process(world, restorer_of(world, driver)); }

void end_tasks(World& world, const ConsumerDriver& driver) {
  const core::Consumer* consumer = world.hosts[driver.host].consumer();
  TaskManager tasks{world, driver};
  for (std::int32_t partition = 0; partition < tasks.count(); ++partition) {
    tasks.close(partition, consumer != nullptr && consumer->closed());
    if (!driver.member.pipeline.store.persistent) tasks.task(partition) = {};
  }
  crash(world, restorer_of(world, driver));
}

void lose_tasks(World& world, const ConsumerDriver& driver) {
  TaskManager tasks{world, driver};
  for (std::int32_t partition = 0; partition < tasks.count(); ++partition)
    if (tasks.task(partition).active()) tasks.close(partition, false);
}

void rebalance_tasks(World& world, const ConsumerDriver& driver) {
  if (driver.listener.event == ListenerCalled::Event::lost) return lose_tasks(world, driver);
  if (driver.listener.event == ListenerCalled::Event::revoked) return;  // the task commits first, and closes later
  TaskManager tasks{world, driver};
  for (std::int32_t partition = 0; partition < tasks.count(); ++partition) {
    const StoreTask& task = tasks.task(partition);
    // A partition that was revoked and assigned again has lost its position and is no longer paused.
    const core::consumer::PartitionState* input = tasks.input(partition);
    const bool kept = input != nullptr && task.active() &&
                      (task.holds_input() ? input->paused : input->state != core::consumer::FetchState::initializing);
    if (kept) continue;
    if (task.active()) tasks.close(partition, true);
    if (input != nullptr)
      tasks.activate(partition);
    else
      tasks.stand_by(partition);
  }
}

void maintain_tasks(World& world, const ConsumerDriver& driver) {
  TaskManager tasks{world, driver};
  for (std::int32_t partition = 0; partition < tasks.count(); ++partition) {
    const StoreTask& task = tasks.task(partition);
    tasks.checkpoint_if_due(partition);
    if (tasks.input(partition) == nullptr) {
      if (!task.active()) continue;
      tasks.close(partition, true);
      tasks.stand_by(partition);
    } else if (task.phase == TaskPhase::restored) {
      tasks.run(partition);
    } else if (task.phase != TaskPhase::running) {
      tasks.pause(partition, true);  // the timeline may have resumed it
    }
  }
}

void note_store_input(World& world, const ConsumerDriver& driver, const UnprocessedRecord& record) {
  const std::optional<std::string> key = key_of(world, record.origin);
  if (!key) return;
  auto& [retired, offsets] = world.state_stores->inputs[driver.member.pipeline.name][record.partition.partition][*key];
  offsets.insert(record.offset.value());
  for (; *offsets.begin() < world.history.retired(record.partition).end().value(); ++retired)
    offsets.erase(offsets.begin());
}

void update_store(World& world, ConsumerDriver& driver, const UnprocessedRecord& record) {
  const std::optional<std::string> key = key_of(world, record.origin);
  if (!key) return;
  StoreTask& task = tasks_of(world, driver).tasks.at(static_cast<std::size_t>(record.partition.partition));
  INVARIANT(task.phase == TaskPhase::running, "a task processes records only after its restore");
  ++task.store.counts[*key];
  task.uncommitted = driver.member.pipeline.transactional();
  queue_update(world, driver, record.partition.partition, *key);
}

bool resend_update(World& world, ConsumerDriver& driver, std::int64_t number) {
  const ProducerDriver& sender = *producer_driver(world, driver.sender.value());
  if (sender.sent_on.contains(number)) return false;
  // The failed record itself could overwrite a later count of its key.
  if (const auto failed = tasks_of(world, driver).unacknowledged.extract(number))
    queue_update(world, driver, failed.mapped(), *sender.given.at(number).key);
  return true;
}

void on_changelog_acked(World& world, const ProducerDriver& sender, const BatchAcked& acked) {
  const auto found = world.state_stores->instances.find(sender.member.value_or(sender.host));
  if (found == world.state_stores->instances.end() || acked.partition.topic != found->second.changelog) return;
  StoreInstance& instance = found->second;
  std::int64_t records = 0;
  std::size_t awaited = 0;  // none if the task has been closed since
  for (const RecordRun& run : *world.history.runs_of(acked.payload)) {
    records += run.count;
    for (std::int64_t number = run.first; number < run.first + run.count; ++number)
      awaited += instance.unacknowledged.erase(number);
  }
  StoreContent& store = instance.tasks.at(static_cast<std::size_t>(acked.partition.partition)).store;
  if (awaited > 0 && acked.base_offset.known())
    store.offset = std::max(store.offset, acked.base_offset.value() + records);
}

void end_store_transaction(World& world, const ConsumerDriver& driver, bool committed) {
  TaskManager tasks{world, driver};
  const bool lost =
      driver.step == ConsumerDriver::Step::listening && driver.listener.event == ListenerCalled::Event::lost;
  for (std::int32_t partition = 0; partition < tasks.count(); ++partition) {
    if (!std::exchange(tasks.task(partition).uncommitted, false) || committed) continue;
    tasks.close(partition, false);
    if (!lost) tasks.activate(partition);
  }
}

}  // namespace kafkasim::sim
