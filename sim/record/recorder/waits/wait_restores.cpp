// The waits of a task that restores its state store.
#include "sim/record/recorder/waits/wait_reader.hpp"
#include "sim/run/world/state_stores.hpp"

namespace kafkasim::sim {

std::optional<Wait> WaitReader::restore_of(HostIndex member, TopicPartition input) const {
  const StoreTask* task = world_->state_stores ? world_->state_stores->holding_up(member, input) : nullptr;
  if (task == nullptr) return std::nullopt;
  const StoreRestore& restore = world_->state_stores->restores[task->restore];
  return Wait{.kind = WaitKind::restoring,
              .host = member,
              .partition = restore.changelog,
              .limit = restore.from,
              .observed = restore.source == StoreRestore::Source::wiped ? 1 : 0};
}

void WaitReader::expand_restoring(const Wait& wait) {
  const StoreInstance& instance = world_->state_stores->instances.at(wait.host);
  const StoreTask& task = instance.tasks.at(static_cast<std::size_t>(wait.partition.partition));
  const core::Consumer* restorer = host_at(instance.restorer).consumer();
  if (!task.restores() || !instance.polled.empty() || restorer == nullptr) return;
  if (restorer->has_fetched(wait.partition, Offset{task.store.offset})) return;
  if (add(outage(wait.host, wait.partition, false))) return;
  const Host& leader = *leader_of(wait.partition);
  const ChannelId channel = restorer->network(core::consumer::Link::data).channel(leader.node);
  if (add(throttle(request(instance.restorer, leader.node, channel)))) return;
  const core::Partition* replica = leading(leader, wait.partition);
  if (task.phase == StoreTask::Phase::restoring && restorer->config().read_committed &&
      replica->last_stable_offset().value() <= task.store.offset)
    add(blocking_transaction(wait.partition, *replica));
}

}  // namespace kafkasim::sim
