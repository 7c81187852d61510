#include "sim/run/simulation/warm_start.hpp"

#include <string>
#include <type_traits>

#include <fmt/format.h>

#include "sim/run/history/share_history.hpp"
#include "sim/run/host/runtime.hpp"
#include "sim/run/host/settings.hpp"
#include "sim/run/host/storage.hpp"
#include "sim/run/simulation/simulation.hpp"
#include "sim/run/workload/drivers.hpp"
#include "sim/run/world/state_stores.hpp"

namespace kafkasim::sim {
namespace {

// Executes the events before `end`, and advances the clock to it.
void run_before(World& world, Watchdog& watchdog, Instant end) {
  for (Event event; world.scheduler.next_at() < end && world.scheduler.next(event);) {
    watchdog.watch(world, event);
    dispatch_to_machine(world, event);
  }
  world.scheduler.skip_to(end, world.scheduler.queued());
}

// A request for a topic that does not exist could create it. Only a running system has done that already.
void prepare_producers(World& world) {
  for (const ProducerDriver& driver : world.producers)
    for (const TopicId topic : driver.topics) {
      Host& host = world.hosts[driver.host];
      if (host.producer() == nullptr || host.stop_begun) continue;
      if (!world.scenario().is_running && !View{world}.metadata().topics.contains(topic)) continue;
      call_process(world, host, [topic](auto& program, Turn& turn) {
        if constexpr (std::is_same_v<std::decay_t<decltype(program)>, core::Producer>) program.prepare(topic, turn);
      });
    }
}

// These two return what the client lacks at time 0, or nothing.
std::string producer_obstacle(const World& world, const ProducerDriver& driver) {
  const core::Producer* producer = world.hosts[driver.host].producer();
  if (producer == nullptr) return {};
  const View view{world};
  for (const TopicId topic : driver.topics)
    if (view.metadata().topics.contains(topic) && producer->partitions_for(topic) == 0) return "gets no metadata";
  if (!producer->config().enable_idempotence || !driver.initialized || producer->producer_id().known()) return {};
  return "gets no producer id";
}

std::string member_obstacle(const World& world, const ConsumerDriver& driver) {
  const GroupSpec& spec = world.scenario().consumers[driver.group];
  const GroupHistory& group = *world.history.group(spec.name);
  const Host& host = world.hosts[driver.host];
  const auto member = group.members.find(driver.host);
  if (member != group.members.end() && !member->second.exceptions.empty() && !host.up())
    return "ends with " + member->second.exceptions.begin()->first;
  if (!host.up()) return "does not run";
  const View view{world};
  const ShareGroupHistory* shares = view.share_history(spec.name);
  bool has_partitions = false;
  for (const std::string& name : spec.assign.empty() ? driver.member.topics : std::vector<std::string>{})
    for (TopicPartition tp{view.topic(name), 0}; tp.partition < view.metadata().partition_count(tp.topic);
         ++tp.partition) {
      has_partitions = true;
      if (shares != nullptr ? shares->find(tp) == nullptr
                            : !group.last_owner.contains(tp) || group.ownerless_since.contains(tp))
        return fmt::format("is in a group in which no member gets {}-{}", name, tp.partition);
    }
  const core::Consumer* consumer = host.consumer();
  if (consumer == nullptr) return has_partitions && host.share_consumer()->assignment().empty() ? "cannot join" : "";
  if (has_partitions && consumer->group_metadata().generation.value() <= 0) return "cannot join its group";
  if (driver.step == ConsumerDriver::Step::listening ||
      (!group.rebalances.empty() && group.rebalances.back().end == kNever))
    return "is in a rebalance that does not end";
  for (const TopicPartition tp : consumer->assignment()) {
    if (view.metadata().partition(tp) == nullptr) continue;
    if (consumer->awaits_position(tp)) return "gets no position";
    if (world.state_stores && world.state_stores->holding_up(driver.host, tp) != nullptr)
      return "cannot restore its state store";
    if (driver.member.commits() && !group.committed.contains(tp)) return "cannot commit its offsets";
  }
  return {};
}

std::string warm_start_obstacle(const World& world) {
  for (const ConsumerDriver& driver : world.consumers)
    if (starts_warm(world.scenario(), driver))
      if (const std::string lack = member_obstacle(world, driver); !lack.empty())
        return "consumer " + world.hosts[driver.host].name + " " + lack;
  for (const ProducerDriver& driver : world.producers)
    if (const std::string lack = producer_obstacle(world, driver); !lack.empty())
      return "producer " + world.hosts[driver.host].name + " " + lack;
  return {};
}

// A broker accepts any first sequence from a producer that it does not know. The batches behind a failed first one
// would then be stored, and that one would be rejected forever. This cannot happen after earlier traffic.
void introduce_producers(World& world) {
  const MetadataImage& metadata = View{world}.metadata();
  for (const ProducerDriver& driver : world.producers) {
    const core::Producer* producer = world.hosts[driver.host].producer();
    if (producer == nullptr || !producer->producer_id().known()) continue;
    for (const TopicId topic : driver.topics)
      for (TopicPartition tp{topic, 0}; tp.partition < metadata.partition_count(topic); ++tp.partition)
        for (const BrokerId replica : metadata.partition(tp)->replicas)
          if (auto* broker = get_if<core::Broker>(&world.hosts[View{world}.broker_host(replica)->index].program))
            broker->add_earlier_producer(tp, producer->producer_id());
  }
}

void restore_offset_resets(World& world) {
  for (const ConsumerDriver& driver : world.consumers)
    if (auto* consumer = get_if<core::Consumer>(&world.hosts[driver.host].program))
      consumer->set_offset_reset(consumer_settings(world.hosts[driver.host], driver.member).auto_offset_reset);
  for (Host& host : world.hosts)
    for (const GroupSpec& group : world.scenario().consumers)
      if (auto* broker = get_if<core::Broker>(&host.program); broker != nullptr && group.share())
        broker->set_share_group_config(View{world}.group(group.name), group.prototype.share_group);
}

void clear_counters(World& world) {
  world.scheduler.restart_numbers();
  world.history.forget_warm_up();
  world.controllers.forget_warm_up();
  if (world.shares) world.shares->forget_warm_up();
  if (world.state_stores) world.state_stores->restores.clear();
  world.network.forget_work();
  world.load = {};
  for (Host& host : world.hosts) {
    host.load = {};
    for (DiskQueue& disk : host.disks) disk.work = disk.awaited = {};
  }
  world.active_at = kStart;
  world.lag_cache.invalidate_all();
}

}  // namespace

// Only the restore of a large state store takes longer than a rebalance may.
std::vector<Duration> warm_up_times(const Scenario& scenario) {
  for (const GroupSpec& group : scenario.consumers)
    for (const MemberSpec& member : group.members)
      if (scenario.is_running && member.pipeline.stateful()) return {30s, 10min, 2h};
  return {30s, 10min};
}

bool starts_warm(const Scenario& scenario, const ConsumerDriver& driver) {
  const MemberSpec& member = driver.member;
  return scenario.starts_warm && !driver.joins_later && !member.start && !member.manual_start && !member.manual;
}

bool warm_up(World& world, bool is_last_attempt) {
  Watchdog watchdog;
  // The first call gets the metadata, and a later one connects. The producer of a member starts with that member.
  for (const Duration ahead : {20s, 10s, 5s}) {
    run_before(world, watchdog, kStart - ahead);
    prepare_producers(world);
  }
  run_before(world, watchdog, kStart);
  if (const std::string obstacle = warm_start_obstacle(world); !obstacle.empty()) {
    if (!is_last_attempt) return false;
    const Scenario& scenario = world.scenario();
    const int line = scenario.start_place.line;
    throw WarmStartFailed{
        fmt::format("{}{}: 'start: {}' does not work, because {}; write 'start: cold' to see the cause", scenario.file,
                    line > 0 ? ":" + std::to_string(line) : "", scenario.is_running ? "running" : "warm", obstacle),
        obstacle};
  }
  if (world.scenario().is_running) {
    introduce_producers(world);
    restore_offset_resets(world);
  }
  clear_counters(world);
  if (!world.scenario().rules.simplified.unflushed_warm_up)
    for (Host& host : world.hosts) flush_all_logs(host);
  for (ProducerDriver& driver : world.producers)
    if (world.hosts[driver.host].up()) set_rate(world, driver, world.scenario().producers[driver.spec].rate);
  return true;
}

}  // namespace kafkasim::sim
