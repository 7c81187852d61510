#include "sim/run/timeline/entry_effects.hpp"

#include <algorithm>
#include <map>
#include <string>
#include <utility>

#include "sim/run/host/storage.hpp"
#include "sim/run/progress/progress.hpp"
#include "sim/run/timeline/verb_actions.hpp"
#include "sim/run/world/view.hpp"
#include "sim/scenario/model/client_names.hpp"
#include "sim/scenario/model/client_verbs.hpp"
#include "sim/scenario/model/machine_verbs.hpp"
#include "sim/scenario/model/network_verbs.hpp"
#include "sim/scenario/model/outside_verbs.hpp"
#include "sim/scenario/model/process_verbs.hpp"

namespace kafkasim::sim {
namespace {

// What stands between an entry and one of its targets.
struct TargetObstacle {
  enum class Extent : std::uint8_t { remark, while_idle, final };  // a remark does not prevent the action
  EntryObstacle obstacle = EntryObstacle::none;
  Extent extent = Extent::final;
};

const GroupHistory& group_of_member(const View& view, const ConsumerDriver& member) {
  return *view.history().group(view.scenario().consumers[member.group].name);
}

std::int64_t records_received(const View& view, HostIndex member) {
  const auto& members = group_of_member(view, *view.consumer_driver(member)).members;
  return members.contains(member) ? members.at(member).delivered : 0;
}

// A number that rises when one of the hosts receives a record or starts, whichever the entry waits for.
std::int64_t activity_of(const View& view, const EntryMiss& miss) {
  std::int64_t sum = 0;
  for (const HostIndex host : miss.hosts)
    sum += miss.obstacle == EntryObstacle::no_record
               ? records_received(view, host)
               : 2 * view.host(host).generation + (view.host(host).state == ProcessState::down ? 0 : 1);
  return sum;
}

// Whether `test` holds for an entry and its state.
template <class Predicate>
bool any_entry(const View& view, Predicate test) {
  for (std::size_t i = 0; i < view.timeline().entries.size(); ++i)
    if (test(view.scenario().timeline[i], view.timeline().entries[i])) return true;
  return false;
}

TargetObstacle process_obstacle(const Entry& entry, const Host& host) {
  const bool is_down = host.state == ProcessState::down;
  if (entry.is<verbs::Start>() && host.state == ProcessState::starting) return {EntryObstacle::starting};
  if (entry.is<verbs::Start>() && !is_down && !host.stop_begun)
    return {host.frozen ? EntryObstacle::frozen : EntryObstacle::running};
  if (entry.is<verbs::Thaw>() && !host.frozen) return {EntryObstacle::not_frozen};
  if (entry.is<verbs::Freeze>() && host.frozen) return {EntryObstacle::frozen};
  if (entry.is<verbs::Freeze, verbs::Rate>() && !host.up()) return {EntryObstacle::down};
  if (!is_down) return {};
  if (entry.is<verbs::Crash, verbs::Shutdown, verbs::Leave>() || (entry.is<verbs::PowerLoss>() && !host.powered) ||
      (entry.verb().consumer_call && host.role == Role::consumer))
    return {EntryObstacle::down};
  if (entry.is<verbs::Slow, verbs::Sleep, verbs::Clock>() || entry.verb().affects == Affects::disks)
    return {EntryObstacle::down, TargetObstacle::Extent::while_idle};
  return {};
}

TargetObstacle disk_obstacle(const View& view, const Entry& entry, const Host& host) {
  std::vector<AssignedPartition> named;
  if (const auto* fault = entry.get_if<verbs::DiskFault>(); fault != nullptr && fault->dir_of) named = {*fault->dir_of};
  const auto* loss = entry.get_if<verbs::LoseData>();
  if (loss != nullptr) named = loss->partitions;
  const core::LogDir* disk = disk_of(host);
  if (disk == nullptr || (named.empty() && (loss == nullptr || !loss->to))) return {};
  EntryObstacle obstacle = named.empty() ? EntryObstacle::no_data : EntryObstacle::no_replica;
  for (const auto& [tp, replica] : disk->replicas) {
    bool is_named = named.empty();
    for (const AssignedPartition& partition : named)
      is_named = is_named || tp == TopicPartition{view.topic(partition.topic), partition.partition};
    if (!is_named) continue;
    if (loss == nullptr || host.up() || replica.log.log_end() > Offset{loss->to.value_or(0)}) return {};
    obstacle = EntryObstacle::no_data;
  }
  const bool removes_marker = loss != nullptr && !loss->keep_marker && disk->clean_shutdown;
  return {obstacle, removes_marker ? TargetObstacle::Extent::remark : TargetObstacle::Extent::final};
}

TargetObstacle client_obstacle(const View& view, const Entry& entry, const Host& host) {
  const auto is_alone = [&] {  // otherwise the entry can restore a value that another one has changed
    return !any_entry(
        view, [&](const Entry& other, const auto&) { return &other != &entry && other.verb() == entry.verb(); });
  };
  if (const ProducerDriver* producer = view.producer_driver(host.index);
      producer != nullptr && entry.is<verbs::Rate>()) {
    const ProducerSpec& spec = view.scenario().producers[producer->spec];
    if (producer->stopped || (spec.count && producer->next_index >= *spec.count)) return {EntryObstacle::finished};
    if (spec.rate.kind == RateSpec::Kind::even && entry.get<verbs::Rate>().to == spec.rate && is_alone())
      return {EntryObstacle::same_value, TargetObstacle::Extent::remark};  // the times of the records shift
  }
  const ConsumerDriver* member = view.consumer_driver(host.index);
  if (member == nullptr || host.consumer() == nullptr) return {};
  if (const auto* slow = entry.get_if<verbs::Slow>()) {
    if (slow->process == member->member.process && is_alone()) return {EntryObstacle::same_value};
    if (member->member.one_by_one() ? records_received(view, host.index) > 0 : !member->to_process.empty()) return {};
    return {EntryObstacle::no_record, TargetObstacle::Extent::while_idle};
  }
  if (entry.is<verbs::Resume>() && !member->member.one_by_one() &&
      !any_entry(view, [&](const Entry& other, const EntryState& state) {
        return other.is<verbs::Pause>() && std::ranges::contains(state.hosts, host.index);
      }))
    return {EntryObstacle::not_paused};
  const GroupHistory& group = group_of_member(view, *member);
  if (host.consumer()->assignment().empty() && (entry.verb().fault || entry.is<verbs::Leave>()) &&
      group.state == GroupStateChanged::State::stable && group.ownerless_since.empty() &&
      host.consumer()->group_metadata().generation.value() > 0 && records_received(view, host.index) == 0)
    return {EntryObstacle::no_partition, TargetObstacle::Extent::remark};
  return {};
}

// Returns whether the entry can act on none of its hosts.
bool record_obstacles(const View& view, const Entry& entry, EntryState& state) {
  EntryMiss miss{.at = view.now()};
  const bool is_first = state.miss.obstacle == EntryObstacle::none;
  std::size_t blocked = 0;
  for (const HostIndex index : state.hosts) {
    const Host& host = view.host(index);
    TargetObstacle found = process_obstacle(entry, host);
    if (found.obstacle == EntryObstacle::none) found = disk_obstacle(view, entry, host);
    if (found.obstacle == EntryObstacle::none) found = client_obstacle(view, entry, host);
    if (found.obstacle == EntryObstacle::none) continue;
    const bool joins = miss.hosts.empty() || miss.obstacle == found.obstacle;
    // An idle target counts only if `miss` can follow its activity.
    if (found.extent == TargetObstacle::Extent::while_idle) {
      if (!is_first || !joins || entry.when.kind == When::Kind::every) continue;
      miss.activity = 0;
    }
    blocked += found.extent == TargetObstacle::Extent::remark ? 0 : 1;
    if (!joins) continue;
    miss.obstacle = found.obstacle;
    miss.hosts.push_back(index);
  }
  if (miss.activity) miss.activity = activity_of(view, miss);
  if (is_first && !miss.hosts.empty()) state.miss = std::move(miss);
  return blocked > 0 && blocked == state.hosts.size();
}

bool ends_no_fault(const View& view, const Entry& entry) {
  const auto* reversal = entry.get_if<verbs::Reversal>();
  const bool heals_all = entry.is<verbs::Heal>() && entry.get<verbs::Heal>().all_faults;
  return reversal != nullptr && !any_entry(view, [&](const Entry& fault, const EntryState& state) {
           return state.active && (heals_all || fault.id == reversal->id) &&
                  (!entry.is<verbs::Heal>() || fault.verb().affects == Affects::links);
         });
}

void record_medians_before_fault(World& world) {
  std::map<std::string, LatencyHistogram> clients;
  const auto of_client = [&](HostIndex host) -> LatencyHistogram& {
    return clients[without_instance(world.hosts[host].name)];
  };
  for (const auto& [host, producer] : world.history.producers()) of_client(host).merge(producer.latency);
  for (const auto& [host, producer] : world.history.producers())
    if (producer.latency.count() > 0)
      world.timeline.medians_before_fault.emplace_back(host, of_client(host).percentile(50, 100));
}

}  // namespace

bool apply_and_record(World& world, std::size_t index) {
  const View view{world};
  const Entry& entry = world.scenario().timeline[index];
  EntryState& state = world.timeline.entries[index];
  if (entry.verb().fault && !std::exchange(world.timeline.has_fault, true)) record_medians_before_fault(world);
  bool is_idle = false;
  const auto miss = [&](EntryObstacle obstacle) {
    is_idle = true;
    if (state.miss.obstacle == EntryObstacle::none) state.miss = {obstacle, world.now()};
  };
  // A network fault resolves its targets itself, and changes no process.
  const bool is_of_links = entry.verb().affects == Affects::links;
  if (!is_of_links) is_idle = record_obstacles(view, entry, state);
  if (ends_no_fault(view, entry)) miss(EntryObstacle::no_fault);
  const std::size_t cuts = state.cuts.size();
  const bool is_done = apply_action(world, index);
  if (!entry.targets.empty() && state.hosts.empty()) miss(EntryObstacle::no_target);
  if (entry.verb().blocks_links && state.cuts.size() == cuts) miss(EntryObstacle::no_link);
  if (entry.is<verbs::Degrade>() && state.receivers.empty()) miss(EntryObstacle::no_link);
  if (is_of_links && !is_idle) record_obstacles(view, entry, state);
  ++state.runs;
  state.idle_runs += is_idle ? 1 : 0;
  return is_done;
}

void close_miss(World& world, std::size_t index) {
  EntryState& state = world.timeline.entries[index];
  // A member that is down sleeps after its next start.
  if (!state.miss.activity || world.scenario().timeline[index].is<verbs::Sleep>()) return;
  if (has_miss(View{world}, index)) return state.miss.activity.reset();
  state.miss = {};
  state.idle_runs = 0;
}

void record_traffic_end(World& world) {
  world.timeline.traffic_end = world.now();
  for (EntryState& state : world.timeline.entries) state.outlasts_traffic = state.active;
  const View view{world};
  for (std::int32_t group = 0; group < std::ssize(world.scenario().consumers); ++group) {
    const GroupProgress progress{view, GroupId{group}};
    world.timeline.backlogs.push_back(progress.lag(LagKind::unprocessed, progress.partitions()).value_or(0));
  }
}

bool has_miss(const View& view, std::size_t index) {
  const EntryMiss& miss = view.timeline().entries[index].miss;
  return miss.obstacle != EntryObstacle::none && (!miss.activity || *miss.activity == activity_of(view, miss));
}

bool changed_nothing(const View& view, std::size_t index) {
  const EntryState& state = view.timeline().entries[index];
  INVARIANT(state.idle_runs <= state.runs, "a run of an entry is idle at most once");
  if (state.runs == 0 || state.prolongs) return false;
  if (view.scenario().timeline[index].is<verbs::Hold, verbs::Drop, verbs::Reject>()) return state.caught == 0;
  return state.idle_runs == state.runs && has_miss(view, index);
}

}  // namespace kafkasim::sim
