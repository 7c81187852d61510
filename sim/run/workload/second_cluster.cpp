// The producers and groups that have failed over. They run no Kafka client: at a fixed interval they write to the logs
// of the second cluster or read from them, and report that to the history.
#include <algorithm>
#include <limits>
#include <utility>

#include "core/base/id_map.hpp"
#include "core/client/librdkafka_producer/partitioner.hpp"
#include "sim/run/host/life_cycle.hpp"
#include "sim/run/kernel/event_kind.hpp"
#include "sim/run/workload/drivers.hpp"
#include "sim/run/workload/mirror.hpp"
#include "sim/run/workload/poll_schedule.hpp"
#include "sim/run/workload/producer_steps.hpp"
#include "sim/run/world/mirror_state.hpp"
#include "sim/run/world/observer.hpp"
#include "sim/scenario/model/client_verbs.hpp"

namespace kafkasim::sim::mirror {
namespace {

constexpr Duration kClientInterval = 10ms;
// The history names a record by its partition and offset in the first cluster. Records that were written in the second
// cluster get an offset and a leader epoch above all of those.
constexpr std::int64_t kLocalOffsets = std::int64_t{1} << 50;
constexpr LeaderEpoch kLocalEpoch{std::numeric_limits<std::int32_t>::max()};
// The payload of an application event that no process of the first cluster has scheduled.
constexpr std::uint32_t kMovedClientEvent = std::numeric_limits<std::uint32_t>::max();
constexpr std::uint32_t kLatePollEvent = kMovedClientEvent - 1;

void schedule_moved_client(World& world, const MovedClient& client, Duration after) {
  world.scheduler.schedule(world.now() + after, client.hosts.front(), event_kind::application, kMovedClientEvent);
}

void mark_failed_over(World& world, TopicId topic) {
  for (const TopicPartition tp : View{world}.partitions(topic)) world.mirror->partitions.at(tp).failed_over = true;
}

// --- producers -------------------------------------------------------------------------------------------------------

// Records without a key go to one partition in each interval.
TopicPartition local_partition(const World& world, ProducerDriver& driver, std::int64_t index) {
  const ProducerSpec& spec = world.scenario().producers[driver.spec];
  const TopicId topic = driver.topics[static_cast<std::size_t>(index) % driver.topics.size()];
  const std::int32_t count = View{world}.metadata().partition_count(topic);
  std::int64_t number = (world.now() - kStart) / kClientInterval;
  Prepared table{topic, core::PartitionChoice::keyless()};
  if (spec.partition.kind == PartitionChoice::Kind::table) apply_partition_table(spec, driver, {.first = index}, table);
  if (table.choice.kind == core::PartitionChoice::Kind::partition) {
    number = table.choice.value;
  } else if (spec.partition.kind == PartitionChoice::Kind::fixed) {
    number = spec.partition.partition;
  } else if (spec.partition.kind == PartitionChoice::Kind::round_robin) {
    number = index / std::ssize(driver.topics);
  } else if (const auto key = key_of(driver, index); key && !spec.config.partitioner_ignore_keys) {
    const core::PartitionChoice choice = core::choice_for_key(spec.config, *key);
    if (choice.kind == core::PartitionChoice::Kind::key)
      number = core::partition_for(core::key_hash_of(spec.config), choice.value, count);
  }
  return {topic, static_cast<std::int32_t>(number % count)};
}

void write_local_batch(World& world, MovedClient& client, TopicPartition tp, const RecordRuns& runs) {
  const HostIndex host = client.hosts.front();
  TargetLog& log = world.mirror->partitions.at(tp).local;
  ++client.last_batch.serial;
  Batch batch;
  batch.set_records(static_cast<std::int32_t>(runs.size()));
  batch.base_offset = Offset{kLocalOffsets + log.end()};
  batch.leader_epoch = kLocalEpoch;
  batch.payload = client.last_batch;
  batch.max_timestamp = runs.back().handed_over;
  batch.size_bytes = kBatchHeaderBytes;
  for (const RecordRun& run : runs) batch.size_bytes += run.record_bytes;
  BatchClosed closed;
  closed.payload = batch.payload;
  closed.partition = tp;
  closed.size_bytes = batch.size_bytes;
  closed.runs = runs;
  const BatchSent sent{batch.payload, tp, BrokerId{}, 0};
  const BatchAcked acked{batch.payload, tp, Offset{log.end()}};
  if (world.observer != nullptr) world.observer->noted(world, host, Note{closed});
  world.history.note(host, closed, world.now());
  world.history.note(host, sent, world.now());
  world.history.note(host, acked, world.now());
  if (world.observer != nullptr) world.observer->noted(world, host, Note{acked});
  log.runs.push_back(
      {.batch = SharedBatch{batch}, .count = batch.record_count, .offset = log.end(), .written = world.now()});
  world.lag_cache.invalidate(tp, LagCache::kAll);
  client.first_success = std::min(client.first_success, world.now());
}

// Returns false if the producer has no more records to send.
bool produce_locally(World& world, MovedClient& client, ProducerDriver& driver) {
  const Scenario& scenario = world.scenario();
  const ProducerSpec& spec = scenario.producers[driver.spec];
  Instant end = scenario.duration ? kStart + *scenario.duration : kNever;
  if (spec.stop) end = std::min(end, kStart + *spec.stop);
  const std::int64_t most = spec.count.value_or(std::numeric_limits<std::int64_t>::max());
  IdMap<TopicPartition, RecordRuns> batches;
  for (; driver.traffic.next_at() < std::min(end, world.now()) && driver.next_index < most; driver.traffic.advance(1))
    for (std::int64_t i = 0; i < driver.traffic.burst() && driver.next_index < most; ++i, ++driver.next_index) {
      const RecordRun run{.first = driver.next_index,
                          .record_bytes = generated_bytes(driver, driver.next_index),
                          .handed_over = driver.traffic.next_at()};
      const TopicPartition tp = local_partition(world, driver, run.first);
      world.history.handed_over(driver.host, tp.topic, run, world.now());
      batches[tp].push_back(run);
    }
  for (const auto& [tp, runs] : batches) write_local_batch(world, client, tp, runs);
  world.touched |= domain::producers | domain::consumers;
  return world.phase == Phase::traffic && driver.traffic.next_at() < end && driver.next_index < most;
}

void move_producer(World& world, MovedClient& client, ProducerDriver& driver) {
  const ProducerSpec& spec = world.scenario().producers[driver.spec];
  const Instant start = std::max(world.now(), kStart + spec.start.low);
  const Instant last_acked = world.history.producer(driver.host)->last_acked;
  client.last_success = last_acked == kStart ? start : last_acked;
  client.last_batch = {world.next_client_node++, 0};
  world.history.process_started(driver.host, NodeId{client.last_batch.client}, world.now());
  driver.traffic = Traffic{spec.rate, spec.burst, start,
                           stream(world.scenario().seed, "producer/" + spec.name + "/arrivals after the failover")};
  for (const TopicId topic : driver.topics) mark_failed_over(world, topic);
  schedule_moved_client(world, client, kClientInterval);
}

// --- groups ----------------------------------------------------------------------------------------------------------

// The offset that the `fail_over` gives the group in a remote topic. None: auto.offset.reset applies.
std::optional<std::int64_t> remote_start_offset(const MirrorState& state, const GroupSpec& group,
                                                FailoverOffsets offsets, TopicPartition tp, ResumedPartition& resumed) {
  const std::int64_t end = state.partitions.at(tp).remote.end();
  if (offsets == FailoverOffsets::earliest) return 0;
  if (offsets == FailoverOffsets::latest) return end;
  if (offsets == FailoverOffsets::same)
    return resumed.committed >= 0 && resumed.committed <= end ? std::optional{resumed.committed} : std::nullopt;
  const MirrorCheckpoints& known = offsets == FailoverOffsets::synced ? state.synced : state.checkpoints;
  const auto found = known.find({group.name, tp});
  if (found == known.end()) return std::nullopt;
  resumed.checkpoint = found->second;
  return found->second.offsets.target;
}

// The group has no offsets in the local topics, so auto.offset.reset applies there unless the `fail_over` names an end.
void resume_group(World& world, MovedClient& client, const GroupSpec& group) {
  const MirrorState& state = *world.mirror;
  const bool resets_to_end = group.prototype.config.auto_offset_reset == OffsetReset::latest;
  const bool local_end =
      client.offsets == FailoverOffsets::latest || (resets_to_end && client.offsets != FailoverOffsets::earliest);
  for (auto& [tp, resumed] : client.partitions) {
    const MirroredPartition& logs = state.partitions.at(tp);
    const std::optional<std::int64_t> start = remote_start_offset(state, group, client.offsets, tp, resumed);
    resumed.reset = !start;
    resumed.remote_next = resumed.remote_start = start.value_or(resets_to_end ? logs.remote.end() : 0);
    resumed.local_next = resumed.local_start = local_end ? logs.local.end() : 0;
  }
  client.resumed = world.now();
  world.lag_cache.invalidate_all();
}

// Call it before the history learns of the delivery of the source offsets [begin, end).
void count_redeliveries(const IntervalSet& received, ResumedPartition& resumed, bool duplicate, std::int64_t begin,
                        std::int64_t end) {
  const auto count = [&](Redelivery cause, std::int64_t below) {
    const std::int64_t to = std::clamp(below, begin, end);
    if (begin < to) resumed.redelivered[static_cast<std::size_t>(cause)] += received.count(begin, to);
    begin = to;
  };
  if (duplicate) return count(Redelivery::mirror_duplicate, end);
  if (resumed.checkpoint) count(Redelivery::translation, resumed.checkpoint->offsets.source);
  count(resumed.checkpoint ? Redelivery::checkpoint_age : Redelivery::start_offset, resumed.committed);
  count(Redelivery::uncommitted, end);
}

// Delivers up to `room` records from `next` on, and returns their number.
std::int64_t deliver_from(World& world, HostIndex member, const std::string& group, TopicPartition tp,
                          ResumedPartition& resumed, bool remote, std::int64_t room) {
  const MirroredPartition& logs = world.mirror->partitions.at(tp);
  const std::vector<TargetRun>& runs = (remote ? logs.remote : logs.local).runs;
  std::int64_t& next = remote ? resumed.remote_next : resumed.local_next;
  const std::int64_t start = next;
  auto run = std::ranges::partition_point(
      runs, [start](const TargetRun& copied) { return copied.offset + copied.count <= start; });
  for (; run != runs.end() && next - start < room; ++run) {
    const auto passed = static_cast<std::int32_t>(next - run->offset);
    const auto count = static_cast<std::int32_t>(std::min<std::int64_t>(run->count - passed, room - (next - start)));
    const Offset first{run->source() + passed};
    PollReturned poll;
    poll.records.push_back({tp, first, count, run->skip + passed, run->batch});
    if (remote)
      count_redeliveries(world.history.redeliveries(*world.history.group(group), poll.records.front()), resumed,
                         run->duplicate, first.value(), first.value() + count);
    if (world.observer != nullptr) world.observer->polled_second_cluster(world, member, poll);
    world.history.polled(member, poll, world.now());
    report_processed(world, *consumer_driver(world, member), poll.records.front(), world.now(), {});
    next += count;
    world.lag_cache.invalidate(tp, LagCache::kAll);
  }
  return next - start;
}

// The members take the partitions in turn. Returns false if the poll was empty.
bool poll_locally(World& world, MovedClient& client, const GroupSpec& group, std::size_t member) {
  ConsumerDriver& driver = *consumer_driver(world, client.hosts[member]);
  const std::int64_t most = driver.member.config.max_poll_records;
  std::int64_t records = 0;
  for (const bool remote : {true, false}) {
    std::size_t number = 0;
    for (auto& [tp, resumed] : client.partitions)
      if (number++ % client.hosts.size() == member)
        records += deliver_from(world, driver.host, group.name, tp, resumed, remote, most - records);
  }
  if (records == 0) return false;
  if (driver.next_process) driver.process = *std::exchange(driver.next_process, std::nullopt);
  Duration work = driver.process_poll.draw_duration(driver.stream.word());
  for (std::int64_t i = 0; i < records; ++i) work += driver.process.draw_duration(driver.stream.word());
  Instant& busy_until = client.busy_until[member];
  busy_until = std::max(busy_until, world.now() - kClientInterval) + std::max(work, driver.member.poll_every);
  client.first_success = std::min(client.first_success, world.now());
  return true;
}

void consume_locally(World& world, MovedClient& client, const GroupSpec& group) {
  world.touched |= domain::consumers | domain::groups;
  if (client.resumed == kNever) resume_group(world, client, group);
  // A poll takes no time. It comes after the instant at which the lag rose, so that the lag has that value at some
  // time.
  const auto is_new = [&](const TargetLog& log) { return !log.runs.empty() && log.runs.back().written == world.now(); };
  if (std::ranges::any_of(client.partitions, [&](const auto& partition) {
        const MirroredPartition& logs = world.mirror->partitions.at(partition.first);
        return client.resumed == world.now() || is_new(logs.remote) || is_new(logs.local);
      })) {
    world.scheduler.schedule(world.now() + 1ns, client.hosts.front(), event_kind::application, kLatePollEvent);
    return;
  }
  for (std::size_t member = 0; member < client.hosts.size(); ++member)
    while (client.busy_until[member] <= world.now() && poll_locally(world, client, group, member)) {
    }
}

void move_group(World& world, MovedClient& client, const GroupSpec& group) {
  const View view{world};
  const GroupHistory& history = *world.history.group(group.name);
  Instant start = kNever;  // of the first member
  for (const HostIndex host : client.hosts) {
    const std::optional<DurationRange>& planned = consumer_driver(world, host)->member.start;
    start = std::min(start, std::max(world.now(), kStart + (planned ? planned->low : Duration{})));
  }
  client.last_success = history.delivered == 0 ? start : history.last_delivery;
  client.busy_until.assign(client.hosts.size(), world.now());
  for (const std::string& topic : group.topics) {
    mark_failed_over(world, view.topic(topic));
    for (const TopicPartition tp : view.partitions(view.topic(topic))) {
      const auto committed = world.mirror->commits.find({view.group(group.name).value(), tp});
      client.partitions[tp].committed = committed == world.mirror->commits.end() ? -1 : committed->second;
    }
  }
  world.history.group_failed_over(group.name, world.now());
  const bool classic = group.prototype.config.group_protocol != GroupProtocol::consumer;
  const Duration delay = classic ? world.scenario().cluster.config.group_initial_rebalance_delay : Duration{};
  schedule_moved_client(world, client, start - world.now() + delay + kClientInterval);
}

// A member stays behind if a `join` has not added it yet, or if a `leave` has removed it.
bool stays_behind(const World& world, const ConsumerDriver& member) {
  const Host& host = world.hosts[member.host];
  if (host.state != ProcessState::down) return false;
  for (std::size_t i = 0; i < world.timeline.entries.size(); ++i)
    if (const std::vector<HostIndex>& hosts = world.timeline.entries[i].hosts;
        world.scenario().timeline[i].is<verbs::Leave>() && std::ranges::contains(hosts, host.index))
      return true;
  return member.joins_later && host.generation == 0;
}

}  // namespace

void fail_over(World& world, Host& host, std::size_t entry, FailoverOffsets offsets) {
  MirrorState& state = *world.mirror;
  ProducerDriver* producer = producer_driver(world, host.index);
  const ConsumerDriver* consumer = consumer_driver(world, host.index);
  if (state.moved_hosts.contains(host.index) || (producer == nullptr && consumer == nullptr)) return;
  const std::string& name = consumer != nullptr ? world.scenario().consumers[consumer->group].name : host.name;
  MovedClient& client = state.moved[name];
  client.entry = entry;
  client.at = world.now();
  client.offsets = offsets;
  const auto stop = [&](Host& process, bool moves) {
    if (moves) client.hosts.push_back(process.index);
    crash(world, process);
    state.moved_hosts[process.index] = name;
  };
  if (producer != nullptr) {
    stop(host, true);
    return move_producer(world, client, *producer);
  }
  for (const ConsumerDriver& member : world.consumers)
    if (member.group == consumer->group) stop(world.hosts[member.host], !stays_behind(world, member));
  if (client.hosts.empty()) client.hosts.push_back(host.index);
  move_group(world, client, world.scenario().consumers[consumer->group]);
}

bool takes_event(World& world, Host& host, std::uint32_t payload) {
  if (host.role == Role::mirror) {
    on_event(world, host, payload);
    return true;
  }
  const auto name = world.mirror->moved_hosts.find(host.index);
  if (name == world.mirror->moved_hosts.end()) return false;
  if (payload != kMovedClientEvent && payload != kLatePollEvent) return true;
  MovedClient& client = world.mirror->moved.at(name->second);
  if (ProducerDriver* producer = producer_driver(world, host.index)) {
    if (!produce_locally(world, client, *producer)) return true;
  } else {
    consume_locally(world, client, world.scenario().consumers[consumer_driver(world, host.index)->group]);
  }
  if (payload == kMovedClientEvent) schedule_moved_client(world, client, kClientInterval);
  return true;
}

}  // namespace kafkasim::sim::mirror
