// MirrorMaker 2. The process runs beside the second cluster. In each round trip it fetches once from every partition.
#include <algorithm>
#include <utility>

#include "core/group/coordinator.hpp"
#include "core/replication/partition.hpp"
#include "sim/run/host/life_cycle.hpp"
#include "sim/run/kernel/event_kind.hpp"
#include "sim/run/workload/mirror.hpp"
#include "sim/run/world/mirror_state.hpp"

namespace kafkasim::sim::mirror {
namespace {

// The two events of a round trip: the request reaches the first cluster, and the response reaches the mirror.
constexpr std::uint32_t kFetchArrives = 0;
constexpr std::uint32_t kResponseArrives = 1;

void schedule_mirror_step(World& world, const Host& host, std::uint32_t step) {
  world.scheduler.schedule(world.now() + world.scenario().mirror->latency, host.index, event_kind::application,
                           std::uint32_t{host.generation} << 16 | step);
}

bool reaches(const World& world, const Host& broker) {
  const Host& host = world.hosts[world.mirror->host];
  const Topology& topology = world.network.topology();
  return host.up() && !host.frozen && broker.up() && !broker.frozen && topology.reachable(host.index, broker.index) &&
         topology.reachable(broker.index, host.index);
}

void fetch_partition(World& world, TopicPartition tp, MirroredPartition& partition) {
  const core::Partition* leader = reachable_leader(world, tp);
  if (leader == nullptr) return;
  const core::Log& log = leader->log();
  partition.last_fetch = world.now();
  partition.leader = View{world}.broker_host(leader->self())->index;
  partition.isr = leader->isr();
  // After a truncation of the source, the mirror continues where the logs diverge (KIP-320).
  std::int64_t valid = log.log_end().value();
  if (partition.epoch.known())
    if (const Offset end = log.end_offset_for(partition.epoch).end_offset; end.known()) valid = end.value();
  if (const std::int64_t kept = std::max(valid, log.log_start().value()); kept < partition.replicated) {
    partition.truncated += partition.replicated - kept - partition.skipped.erase(kept, partition.replicated);
    partition.replicated = kept;
  }
  const std::int64_t from = std::max(std::min(partition.position, partition.replicated), log.log_start().value());
  MirrorFetch& fetch = partition.in_flight.emplace(MirrorFetch{{}, from});
  if (from >= leader->high_watermark().value()) return;
  Batches batches;
  log.read(Offset{from}, leader->high_watermark(), world.scenario().mirror->fetch_bytes, true, batches);
  for (const SharedBatch& batch : batches.shared()) {
    fetch.next = batch->next_offset().value();
    if (batch->kind == Batch::Kind::control) continue;
    const auto before = static_cast<std::int32_t>(std::max<std::int64_t>(0, from - batch->base_offset.value()));
    for (const OffsetRun& run : batch->runs())
      if (const std::int32_t skip = std::max(run.first, before); skip < run.end())
        fetch.runs.push_back({.batch = batch, .skip = skip, .count = run.end() - skip});
  }
}

// The mirror emits a sync for its first record, after a gap in the source offsets, and after offset.lag.max records.
void emit_syncs(MirroredPartition& partition, const TargetRun& run, std::int64_t lag_max) {
  const bool continues = partition.last_written && partition.last_written->source + 1 == run.source();
  for (std::int64_t at = continues ? partition.last_synced + 1 + lag_max : run.offset; at < run.offset + run.count;
       at += 1 + lag_max) {
    partition.syncs.add({run.source() + at - run.offset, at});
    partition.last_synced = at;
  }
  partition.last_written = OffsetPair{run.source() + run.count - 1, run.offset + run.count - 1};
}

// Each save also emits a sync for the last record.
void save_position(MirroredPartition& partition) {
  partition.saved = partition.position;
  if (partition.last_written) partition.syncs.add(*partition.last_written);
}

void write_fetched(World& world, TopicPartition tp, MirroredPartition& partition) {
  if (!partition.in_flight) return;
  const MirrorSpec& spec = *world.scenario().mirror;
  if (partition.in_flight->next > partition.replicated)
    partition.skipped.insert(partition.replicated, partition.in_flight->next);
  if (partition.failed_over && !partition.in_flight->runs.empty()) world.lag_cache.invalidate(tp, LagCache::kAll);
  for (TargetRun& run : partition.in_flight->runs) {
    run.offset = partition.remote.end();
    run.written = world.now();
    const std::int64_t fresh = partition.skipped.erase(run.source(), run.source() + run.count);
    partition.duplicates += run.count - fresh;
    run.duplicate = fresh == 0;
    if (!run.duplicate) partition.epoch = run.batch->leader_epoch;
    emit_syncs(partition, run, spec.offset_lag_max);
    partition.remote.runs.push_back(std::move(run));
  }
  partition.position = partition.in_flight->next;
  partition.replicated = std::max(partition.replicated, partition.position);
  if (spec.exactly_once && partition.saved != partition.position) save_position(partition);
  partition.in_flight.reset();
}

void save_positions(MirrorState& state) {
  for (auto& [tp, partition] : state.partitions) save_position(partition);
}

void emit_checkpoints(World& world, const std::string& group) {
  const View view{world};
  const GroupId id = view.group(group);
  const core::GroupCoordinator* coordinator = view.names().offsets_topic.known() ? view.coordinator(id) : nullptr;
  if (coordinator == nullptr) return;
  const TopicId offsets = view.names().offsets_topic;
  const std::int32_t shard = core::coordinator_partition(group, view.metadata().partition_count(offsets));
  if (reachable_leader(world, {offsets, shard}) == nullptr) return;
  for (const auto& [tp, committed] : coordinator->committed(id)) {
    const auto partition = world.mirror->partitions.find(tp);
    if (partition == world.mirror->partitions.end()) continue;
    const std::optional<std::int64_t> target = partition->second.syncs.translate(committed.offset.value());
    if (!target) continue;
    const MirrorCheckpoint fresh{{committed.offset.value(), *target}, world.now()};
    MirrorCheckpoint& known = world.mirror->checkpoints.try_emplace({group, tp}, fresh).first->second;
    // A checkpoint moves back only if the group has moved back.
    if (fresh.offsets.target >= known.offsets.target || fresh.offsets.source < known.offsets.source) known = fresh;
  }
}

void run_mirror_timers(World& world) {
  MirrorState& state = *world.mirror;
  const MirrorSpec& spec = *world.scenario().mirror;
  const auto is_due = [now = world.now()](Instant& next, Duration interval) {
    if (now < next) return false;
    next += interval * ((now - next) / interval + 1);
    return true;
  };
  if (is_due(state.next_flush, spec.flush_interval)) save_positions(state);
  if (spec.syncs_group_offsets && is_due(state.next_sync, spec.sync_interval))
    for (const auto& [key, checkpoint] : state.checkpoints) {
      MirrorCheckpoint& synced = state.synced.try_emplace(key, checkpoint).first->second;
      if (checkpoint.offsets.target >= synced.offsets.target) synced = checkpoint;
    }
  if (is_due(state.next_checkpoint, spec.checkpoint_interval))
    for (const std::string& group : spec.groups) emit_checkpoints(world, group);
}

// The replica of the last fetch, or null.
const core::Partition* last_source(const World& world, TopicPartition tp) {
  const auto partition = world.mirror->partitions.find(tp);
  if (partition == world.mirror->partitions.end() || !partition->second.leader) return nullptr;
  return View{world}.replica(tp, BrokerId{world.hosts[*partition->second.leader].node});
}

}  // namespace

const core::Partition* reachable_leader(const World& world, TopicPartition tp) {
  const View view{world};
  const core::Partition* leader = view.leader_replica(tp);
  // A consumer keeps fetching from a former leader that has not learned of the election.
  if (leader == nullptr || !leader->is_leader()) leader = last_source(world, tp);
  if (leader == nullptr || !leader->is_leader()) return nullptr;
  const Host& broker = *view.broker_host(leader->self());
  return reaches(world, broker) && broker.broker()->accepts_clients() ? leader : nullptr;
}

void create(World& world, HostIndex host) {
  MirrorState& state = world.mirror.emplace();
  state.host = host;
  const View view{world};
  for (const std::string& topic : world.scenario().mirror->topics)
    for (const TopicPartition tp : view.partitions(view.topic(topic))) state.partitions[tp];
}

void on_started(World& world, Host& host) {
  MirrorState& state = *world.mirror;
  const MirrorSpec& spec = *world.scenario().mirror;
  for (auto& [tp, partition] : state.partitions) {
    partition.position = partition.saved;
    partition.in_flight.reset();
    partition.last_written.reset();
  }
  state.next_flush = world.now() + spec.flush_interval;
  state.next_checkpoint = world.now() + spec.checkpoint_interval;
  state.next_sync = world.now() + spec.sync_interval;
  schedule_mirror_step(world, host, kFetchArrives);
}

void on_shutdown(World& world, Host& host) {
  save_positions(*world.mirror);
  begin_exit(world, host);
}

void on_event(World& world, Host& host, std::uint32_t payload) {
  if ((payload >> 16) != host.generation || host.state != ProcessState::running) return;
  if ((payload & 0xffff) == kFetchArrives) {
    for (auto& [tp, partition] : world.mirror->partitions) fetch_partition(world, tp, partition);
    return schedule_mirror_step(world, host, kResponseArrives);
  }
  for (auto& [tp, partition] : world.mirror->partitions) write_fetched(world, tp, partition);
  run_mirror_timers(world);
  world.touched |= domain::logs;
  schedule_mirror_step(world, host, kFetchArrives);
}

}  // namespace kafkasim::sim::mirror
