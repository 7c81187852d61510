#include "sim/run/host/member_work.hpp"

#include <algorithm>

#include "core/replication/partition.hpp"
#include "sim/run/history/takeovers.hpp"
#include "sim/run/world/host.hpp"
#include "sim/run/world/world.hpp"

namespace kafkasim::sim {
namespace {

// The leader, or without one the preferred replica.
const Host* leader_host(const View& view, TopicPartition tp) {
  const PartitionRegistration* registration = view.served_partition(tp);
  if (registration == nullptr) return nullptr;
  return view.broker_host(registration->leader.known() ? registration->leader : registration->replicas.front());
}

bool separates(const EntryState& fault, HostIndex host, const Host* other) {
  for (const auto& [from, to] : fault.cuts)
    if (other != nullptr && ((from == host && to == other->index) || (from == other->index && to == host))) return true;
  return false;
}

// Whether the records at the member's position wait for the high watermark, or for an open transaction.
bool has_read_all(const View& view, const GroupHistory& group, HostIndex member, TopicPartition tp) {
  const core::Partition* replica = view.leader_replica(tp);
  if (replica == nullptr) return false;
  const bool reads_committed = group.read_committed_members.contains(member);
  return view.host(member).consumer()->position(tp) ==
         (reads_committed ? replica->last_stable_offset() : replica->high_watermark());
}

}  // namespace

Instant last_work(const View& view, const GroupHistory& group, TopicPartition tp) {
  const auto owner = group.last_owner.find(tp);
  const ConsumerDriver* driver = owner == group.last_owner.end() ? nullptr : view.consumer_driver(owner->second);
  if (driver == nullptr || !view.host(driver->host).up() || view.host(driver->host).frozen) return kEarliest;
  for (const WorkerThread& thread : driver->work.threads)
    if (thread.state == WorkerThread::State::processing && thread.queue.front().partition == tp) return view.now();
  if (driver->step != ConsumerDriver::Step::processing || driver->finish.empty()) return kEarliest;
  Instant last = kEarliest;
  auto range = driver->to_process.begin();
  std::int64_t done = driver->done_of_front;  // of `range`
  driver->each_done(view.now() + 1ns, [&](std::int64_t count, Instant at) {
    for (done += count; range != driver->to_process.end(); ++range) {
      if (range->partition == tp && done > 0) last = at;
      if (done < range->count) break;
      done -= range->count;
    }
  });
  const bool is_current = range != driver->to_process.end() && range->partition == tp;
  return is_current && driver->record_began <= view.now() ? view.now() : last;
}

void report_last_work(World& world, HostIndex member, const std::vector<TopicPartition>& partitions) {
  const View view{world};
  const ConsumerDriver* driver = view.consumer_driver(member);
  if (driver == nullptr) return;
  const GroupHistory& group = world.history.group(GroupId{static_cast<std::int32_t>(driver->group)});
  for (const TopicPartition tp : partitions) world.history.worked_on(member, tp, last_work(view, group, tp));
}

std::vector<Rebalance::Pause> pauses_while_unreachable(const View& view, HostIndex member, const EntryState& fault) {
  const ConsumerDriver& driver = *view.consumer_driver(member);
  const GroupId id{static_cast<std::int32_t>(driver.group)};
  const GroupHistory& group = view.history().group(id);
  if (fault.cuts.empty() || !driver.to_process.empty() || !group.owned.contains(member) ||
      view.metadata().partition_count(view.names().offsets_topic) == 0 ||
      !separates(fault, member, leader_host(view, view.offsets_partition(id))))
    return {};
  const Host* controller = view.active_controller().known() ? view.node_host(view.active_controller()) : nullptr;
  const core::Consumer* consumer = view.host(member).consumer();
  const Instant now = view.now();
  std::vector<Rebalance::Pause> pauses;
  for (const TopicPartition tp : group.owned.at(member)) {
    const Host* leader = leader_host(view, tp);
    if (group.last_owner.at(tp) != member || consumer == nullptr || !group.gap_by_partition.contains(tp)) continue;
    if (const auto* state = consumer->subscriptions().find(tp); state != nullptr && state->paused) continue;
    // The owner works if the leader is the isolated one, or if the records are not readable yet.
    if (leader == nullptr || separates(fault, leader->index, controller) || has_read_all(view, group, member, tp))
      continue;
    const auto is_cut = [&](const EntryState& entry) { return separates(entry, member, leader); };
    const std::vector<EntryState>& entries = view.timeline().entries;
    if (!consumer->awaits_position(tp) && std::ranges::none_of(entries, is_cut)) continue;
    const auto waiting = group.gap_by_partition.at(tp).open(now);
    if (!waiting || waiting->end != now) continue;
    const Instant begin =
        after_last_work(group, tp, std::max({fault.applied_at, waiting->begin, last_work(view, group, tp)}));
    if (begin + GapMeter::kWindow <= now) pauses.push_back({tp, begin, now});
  }
  return pauses;
}

void report_unreachable(World& world, HostIndex member, const EntryState& fault) {
  for (const Rebalance::Pause& pause : pauses_while_unreachable(View{world}, member, fault))
    world.history.unreachable(member, pause.partition, pause.begin);
}

void report_response(World& world, HostIndex member) {
  const View view{world};
  const ConsumerDriver* driver = view.consumer_driver(member);
  if (driver == nullptr) return;
  const GroupHistory& group = view.history().group(GroupId{static_cast<std::int32_t>(driver->group)});
  if (group.ownerless_since.empty() || !group.owned.contains(member) || view.host(member).consumer() == nullptr) return;
  for (const TopicPartition tp : group.owned.at(member)) {
    if (!group.ownerless_since.contains(tp)) continue;
    const Host* leader = leader_host(view, tp);
    if (leader == nullptr || !leader->up() || leader->frozen || !view.topology().reachable(leader->index, member) ||
        has_read_all(view, group, member, tp))
      world.history.reachable(member, tp, view.now());
  }
}

void report_unreachable(World& world, HostIndex member) {
  if (View{world}.consumer_driver(member) == nullptr) return;
  for (const EntryState& fault : world.timeline.entries) report_unreachable(world, member, fault);
}

}  // namespace kafkasim::sim
