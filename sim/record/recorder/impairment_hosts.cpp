// Impairments of processes, disks, clocks and applications.
#include <algorithm>
#include <map>

#include "core/base/id_map.hpp"
#include "sim/record/recorder/activity.hpp"
#include "sim/record/recorder/impairment_tracker.hpp"
#include "sim/run/host/storage.hpp"
#include "sim/run/kernel/event_kind.hpp"
#include "sim/run/world/view.hpp"
#include "sim/run/world/world.hpp"
#include "sim/scenario/model/admin_verbs.hpp"
#include "sim/scenario/model/client_verbs.hpp"
#include "sim/scenario/model/control_verbs.hpp"
#include "sim/scenario/model/machine_verbs.hpp"
#include "sim/scenario/model/mirror_verbs.hpp"
#include "sim/scenario/model/process_verbs.hpp"

namespace kafkasim::sim {
namespace {

bool is_in_force(const EntryState& state, HostIndex host) {
  return state.active &&
         std::ranges::any_of(state.in_force, [host](const FaultOn& fault) { return fault.host == host; });
}

// The log directory that a disk fault applies to: -1 for all of them, none if the broker lacks the named partition.
std::optional<std::int32_t> faulty_dir(const World& world, const Host& host, const verbs::DiskFault& fault) {
  if (fault.dir > 0 || !fault.dir_of) return fault.dir - 1;
  const TopicPartition tp{View{world}.topic(fault.dir_of->topic), fault.dir_of->partition};
  const core::LogDir* disk = disk_of(host);
  if (disk == nullptr || !disk->replicas.contains(tp)) return std::nullopt;
  return static_cast<std::int32_t>(dir_of(host, tp));
}

// The offline log directory that has halted a broker. In ZooKeeper mode it is the one that failed last.
ImpairmentId fatal_log_dir(const World& world, const std::vector<ImpairmentId>& log_dirs) {
  if (world.scenario().cluster.zookeeper == 0) return log_dirs.front();
  const bool all_offline = std::ranges::all_of(log_dirs, [](const auto& impairment) { return impairment.has_value(); });
  if (!all_offline && world.scenario().rules.broker_survives_log_dir_failure) return std::nullopt;
  return *std::ranges::max_element(log_dirs);
}

void find_largest_topic(const Host& host, Impairment& full) {
  std::map<TopicId, std::int64_t> bytes;
  std::int64_t total = 0, most = 0;
  for (const auto& [tp, stored] : disk_of(host)->replicas) {
    if (stored.dir != full.log_dir) continue;
    const core::Partition* running = host.broker() == nullptr ? nullptr : host.broker()->partition(tp);
    const std::int64_t size = (running == nullptr ? stored.log : running->log()).size_bytes();
    total += size;
    if ((bytes[tp.topic] += size) <= most) continue;
    most = bytes[tp.topic];
    full.partition = {tp.topic, -1};
  }
  full.topic_percent = static_cast<std::int32_t>(most / (total / 100 + 1));
}

// Without a timeline entry behind it, the directory has reached its capacity.
Impairment log_dir_failure(const World& world, const Host& host, std::int32_t dir) {
  Impairment failure{.kind = ImpairmentKind::disk_full, .host = host.index, .log_dir = dir};
  for (std::size_t i = 0; i < world.timeline.entries.size(); ++i) {
    const Entry& entry = world.scenario().timeline[i];
    const auto* fault = entry.get_if<verbs::DiskFailure>();
    if (fault == nullptr) continue;
    const std::optional<std::int32_t> named = faulty_dir(world, host, *fault);
    if (!is_in_force(world.timeline.entries[i], host.index) || (named != dir && named != -1)) continue;
    failure.entry = i;
    if (entry.is<verbs::FailDisk>()) failure.kind = ImpairmentKind::disk_failed;
    break;
  }
  if (!failure.entry && disk_of(host) != nullptr) find_largest_topic(host, failure);
  return failure;
}

// The mean time for a record without a `slow`; none if the host processes no records.
std::optional<Duration> usual_processing(const World& world, HostIndex host) {
  if (const ConsumerDriver* driver = View{world}.consumer_driver(host)) return mean_time(driver->member.process);
  for (const QueueWorker& worker : world.queues.workers)
    if (worker.host == host) return mean_time(world.scenario().receivers[worker.group].process);
  return std::nullopt;
}

}  // namespace

void ImpairmentTracker::update_process(const World& world, const Host& host) {
  TrackedHost& tracked = hosts_[host.index];
  if (tracked.process != host.index) return;
  const bool ended = host.generation != tracked.generation;
  if (!tracked.up && (host.up() || (ended && kind_ == event_kind::started))) {  // a process can end while it starts
    for (const std::size_t id : std::exchange(tracked.stops, {})) close(id);
  }
  if (!host.frozen) close(tracked.frozen);
  if (host.frozen && !tracked.frozen)
    tracked.frozen = open({.kind = ImpairmentKind::frozen, .host = host.index, .entry = entry_});
  open_stop(world, host);
  if (ended) {
    tracked.stopping = false;
    tracked.leaving.reset();
  }
  tracked.generation = host.generation;
  tracked.up = host.up();
  tracked.powered = host.powered;
}

// Records why the process ended or began to end in the latest event, if it did.
void ImpairmentTracker::open_stop(const World& world, const Host& host) {
  TrackedHost& tracked = hosts_[host.index];
  const bool ended = host.generation != tracked.generation;
  const Verb& verb = entry_ ? world.scenario().timeline[*entry_].verb() : verbs::Note::kVerb;
  const bool closes =
      host.up() && tracked.driver && world.consumers[*tracked.driver].step == ConsumerDriver::Step::closing;
  Impairment stop{.kind = ImpairmentKind::shut_down, .host = host.index, .entry = entry_};
  if (verb.is<verbs::PowerLoss>() && (ended || (tracked.powered && !host.powered))) {
    stop.kind = ImpairmentKind::power_lost;
  } else if (verb.is<verbs::Crash>() && ended) {
    stop.kind = ImpairmentKind::crashed;
  } else if (tracked.stopping && ended && host.role == Role::broker && fatal_log_dir(world, tracked.log_dirs)) {
    // The broker halts before its controlled shutdown is complete.
    stop = {.kind = ImpairmentKind::halted, .host = host.index, .cause = fatal_log_dir(world, tracked.log_dirs)};
  } else if (tracked.stopping || !(ended || closes || host.stop_begun || host.state == ProcessState::stopping)) {
    return;
  } else if (!verb.is<verbs::Shutdown, verbs::Restart, verbs::Leave, verbs::RemoveBroker, verbs::FailOver>()) {
    if (host.role == Role::admin || host.role == Role::restorer) return;
    stop.entry = tracked.leaving;
    // The end of the traffic shuts a broker down that is too old for metadata.version.
    const bool replaced = host.stop_begun && host.version != Release{};
    if (!replaced &&
        (host.role == Role::broker || host.metadata_disk_failed || (host.voter && host.version != Release{}))) {
      stop.kind = ImpairmentKind::halted;
      stop.cause =
          tracked.fatal_damage ? std::exchange(tracked.fatal_damage, {}) : fatal_log_dir(world, tracked.log_dirs);
      // In ZooKeeper mode, any other halt is a failed start. Its cause is the stop that made the start necessary.
      if (!stop.cause && world.zookeeper)
        for (const ImpairmentKind kind :
             {ImpairmentKind::crashed, ImpairmentKind::power_lost, ImpairmentKind::shut_down})
          stop.cause = latest(stop.cause, find(host.index, kind, kStart));
    } else if (!tracked.leaving && kind_ != event_kind::stop_client) {
      stop.kind = ImpairmentKind::exited;
    }
  }
  tracked.stopping = host.up();
  tracked.stops.push_back(open(std::move(stop)));
}

void ImpairmentTracker::log_dir_failed(const World& world, HostIndex broker, std::int32_t dir) {
  ImpairmentId& id = hosts_[broker].log_dirs.at(static_cast<std::size_t>(dir));
  if (!id) id = open(log_dir_failure(world, world.hosts[broker], dir));
}

ImpairmentId ImpairmentTracker::damage_of(HostIndex broker, TopicPartition tp) const {
  const auto found = index_.find({ImpairmentKind::log_damaged, broker, broker});
  if (found == index_.end()) return std::nullopt;
  for (auto id = found->second.rbegin(); id != found->second.rend(); ++id)
    if (at(*id).partition == tp) return *id;
  return std::nullopt;
}

void ImpairmentTracker::update_log_dirs(const World& world, const Host& host) {
  if (host.role == Role::controller) {
    if (host.metadata_disk_failed) return log_dir_failed(world, host.index, 0);
    for (ImpairmentId& failure : hosts_[host.index].log_dirs) close(failure);
    return;
  }
  const core::LogDir* disk = disk_of(host);
  for (std::size_t dir = 0; disk != nullptr && dir < disk->dirs.size(); ++dir) {
    if (disk->dirs[dir].broken || disk->dirs[dir].offline)
      log_dir_failed(world, host.index, static_cast<std::int32_t>(dir));
    else
      close(hosts_[host.index].log_dirs.at(dir));
  }
}

// Updates slow disks and wrong clocks.
void ImpairmentTracker::update_host_faults(const World& world, std::size_t entry) {
  const Entry& spec = world.scenario().timeline[entry];
  if (!spec.is<verbs::SlowDisk, verbs::Clock>()) return;
  const EntryState& state = world.timeline.entries[entry];
  Ids& ids = by_entry_[entry];
  for (const std::size_t id : ids)
    if (!is_in_force(state, at(id).host)) close(id);
  std::erase_if(ids, [&](std::size_t id) { return at(id).end.known(); });
  for (const FaultOn& fault : state.in_force) {
    if (std::ranges::any_of(ids, [&](std::size_t id) { return at(id).host == fault.host; })) continue;
    Impairment impairment{.kind = ImpairmentKind::wrong_clock, .host = fault.host, .entry = entry};
    impairment.value = spec.is<verbs::Clock>() ? spec.get<verbs::Clock>().by : spec.get<verbs::SlowDisk>().fsync;
    if (spec.is<verbs::SlowDisk>()) {
      const std::optional<std::int32_t> dir = faulty_dir(world, world.hosts[fault.host], spec.get<verbs::SlowDisk>());
      const Role role = world.hosts[fault.host].role;
      const bool is_voter = role == Role::controller && world.scenario().cluster.dedicated_controllers() > 1;
      if (!dir || (role != Role::broker && !is_voter)) continue;
      impairment.kind = ImpairmentKind::slow_disk;
      impairment.log_dir = *dir;
    }
    ids.push_back(open(std::move(impairment)));
  }
}

// Of several `slow` entries on one host, the latest counts.
void ImpairmentTracker::update_processing(const World& world) {
  IdMap<HostIndex, std::pair<Instant, std::size_t>> latest_slow;
  for (std::size_t entry = 0; entry < by_entry_.size(); ++entry) {
    if (!world.scenario().timeline[entry].is<verbs::Slow>()) continue;
    for (const FaultOn& fault : world.timeline.entries[entry].in_force)
      latest_slow[fault.host] = std::max(latest_slow[fault.host], std::pair{fault.since, entry});
  }
  for (TrackedHost& tracked : hosts_) {
    if (!tracked.slowed) continue;
    const auto found = latest_slow.find(at(*tracked.slowed).host);
    if (found == latest_slow.end() || at(*tracked.slowed).entry != found->second.second) close(tracked.slowed);
  }
  for (const auto& [host, fault] : latest_slow) {
    if (hosts_[host].slowed) continue;
    const Duration mean = mean_time(world.scenario().timeline[fault.second].get<verbs::Slow>().process);
    if (mean <= usual_processing(world, host).value_or(mean)) continue;
    hosts_[host].slowed =
        open({.kind = ImpairmentKind::slow_processing, .host = host, .entry = fault.second, .value = mean});
  }
}

// Handles the entries that act once and leave no fault in force: `lose_data`, `damage`, `leave` and `sleep`.
void ImpairmentTracker::update_one_time_faults(const World& world, std::size_t entry) {
  const Verb& verb = world.scenario().timeline[entry].verb();
  const EntryState& state = world.timeline.entries[entry];
  if ((world.touched & domain::timeline) == 0 || state.status == EntryStatus::failed) return;
  for (const HostIndex host : state.hosts) {
    if (verb.is<verbs::LoseData>()) close(open({.kind = ImpairmentKind::data_lost, .host = host, .entry = entry}));
    if (const auto* damage = world.scenario().timeline[entry].get_if<verbs::Damage>()) {
      const TopicPartition tp{View{world}.topic(damage->partition.topic), damage->partition.partition};
      close(open({.kind = ImpairmentKind::log_damaged, .host = host, .entry = entry, .partition = tp}));
    }
    if (!hosts_[host].driver) continue;
    if (verb.is<verbs::Leave>() && world.consumers[*hosts_[host].driver].close_after) hosts_[host].leaving = entry;
    const auto is_pending = [host](const Sleeper& sleeper) { return sleeper.host == host && !sleeper.id; };
    if (verb.is<verbs::Sleep>() && std::ranges::none_of(sleepers_, is_pending))
      sleepers_.push_back({.host = host, .entry = entry, .span = world.scenario().timeline[entry].lasts->low});
  }
}

bool ImpairmentTracker::still_sleeps(const World& world, Sleeper& sleeper) {
  const ConsumerDriver& driver = world.consumers[*hosts_[sleeper.host].driver];
  const bool up = world.hosts[sleeper.host].up();
  if (!sleeper.id) {
    if (driver.sleep > Duration{} && !driver.asleep)
      sleeper.span = driver.sleep;
    else if (up)
      sleeper.id =
          open({.kind = ImpairmentKind::sleeping, .host = sleeper.host, .entry = sleeper.entry, .value = sleeper.span});
    return up;
  }
  const bool sleeps = up && driver.step == ConsumerDriver::Step::waiting &&
                      (driver.asleep || stamp_.at < later(at(*sleeper.id).begin.at, sleeper.span));
  if (!sleeps) close(sleeper.id);
  return sleeps;
}

}  // namespace kafkasim::sim
