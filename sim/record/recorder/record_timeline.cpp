// Records timeline entries, and the processes that start and end.
#include <algorithm>

#include "sim/record/recorder/fact_state.hpp"
#include "sim/run/check/failover.hpp"
#include "sim/run/host/settings.hpp"
#include "sim/run/host/storage.hpp"
#include "sim/run/metrics/metric_table.hpp"
#include "sim/scenario/model/client_verbs.hpp"
#include "sim/scenario/model/control_verbs.hpp"

namespace kafkasim::sim {
namespace {

// The broker opens its logs after the scan, so they are still as the last process left them.
Duration log_recovery_of(const World& world, const Host& host) {
  if (host.broker() == nullptr || !host.broker()->disk().unclean) return {};
  const std::int32_t threads = broker_settings(world, host).num_recovery_threads_per_data_dir;
  return time_of(host.broker()->disk().bytes_to_recover(threads), world.scenario().cluster.host.recovery_bytes);
}

ProcessFact::Phase phase_of(const Host& host) {
  using enum ProcessFact::Phase;
  if (host.state == ProcessState::down) return down;
  if (host.state == ProcessState::starting) return starting;
  if (host.state == ProcessState::stopping || host.stop_begun) return stopping;
  return host.broker() != nullptr && !host.broker()->accepts_clients() ? starting : running;
}

}  // namespace

void FactState::record_entries() {
  const auto add = [this](const ActionFact& action) {
    const auto earlier = [](const ActionFact& a, const ActionFact& b) { return a.stamp < b.stamp; };
    facts_.actions.insert(std::ranges::upper_bound(facts_.actions, action, earlier), action);
  };
  for (std::size_t i = 0; i < entries_.size(); ++i) {
    const EntryState& state = world().timeline.entries[i];
    const Verb& verb = world().scenario().timeline[i].verb();
    EntrySnapshot& seen = entries_[i];
    const bool took_effect = state.status != EntryStatus::failed || verb.only_observes;
    if (std::exchange(seen.applied_at, state.applied_at) != state.applied_at && took_effect)
      add({.stamp = {state.applied_at, now_.event},
           .entry = i,
           .is_reaction = verb.is<verbs::Wait>() && entry_ != i,
           .hosts =
               world().scenario().timeline[i].when.kind == When::Kind::every ? state.hosts : std::vector<HostIndex>{}});
    if (std::exchange(seen.ended, state.ended) != state.ended) add({.stamp = now_, .entry = i, .ended = true});
    seen.done = seen.done || state.status == EntryStatus::done;
  }
}

void FactState::record_processes() {
  for (const Host& machine : world().hosts) {
    HostState& state = hosts_[machine.index];
    if (state.up && state.generation != machine.generation) {
      if (machine.role == Role::producer) record_unacknowledged(machine.index);
      if (machine.role == Role::consumer)
        for (auto& [tp, consumption] : groups_[consumer_driver(machine.index).group].partitions)
          stop_consuming(machine.index, consumption, true);
      state.process = {};
      state.up = false;
    }
    if (!state.up && machine.up() && (now_.at > kStart || machine.generation > 0)) {
      facts_.starts.push_back({now_, machine.index, log_recovery_of(world(), machine)});
      if (machine.role == Role::consumer && consumer_driver(machine.index).group_ids > 1)
        follow_new_group_id(consumer_driver(machine.index).group);
    }
    if (const ProcessFact::Phase phase = phase_of(machine); std::exchange(state.phase, phase) != phase)
      facts_.processes.push_back({now_, machine.index, phase});
    state.up = machine.up();
    state.generation = machine.generation;
    const bool server = facts_.hosts[machine.index].is_server() || machine.role == Role::registry ||
                        machine.role == Role::mirror;
    state.needs_repair =
        machine.frozen || (server && machine.in_cluster && (machine.state == ProcessState::down || machine.stop_begun));
  }
}

// Call it before record_processes(), while `hosts_` has the state before the repair.
void FactState::record_end_of_traffic() {
  facts_.traffic_end = now_;
  for (const EntryState& entry : world().timeline.entries)  // observers do not see the event in which a `wait` ends
    if (entry.applied_at != kNever) facts_.traffic_end.at = std::max(facts_.traffic_end.at, entry.applied_at);
  for (std::size_t group = 0; group < groups_.size(); ++group)
    facts_.groups[group].at_end_of_traffic = offsets_of(group);
  if (world().phase != Phase::settling || has_failover(view())) return;
  for (const Host& machine : world().hosts)
    if (hosts_[machine.index].needs_repair) facts_.repaired.push_back(machine.index);
}

// If an entry repeats, only its first poll() counts.
void FactState::record_scripted_poll(HostIndex origin, const PollReturned& returned) {
  constexpr std::int64_t kMaxRecordedValues = 6;
  const std::optional<std::size_t> entry = consumer_driver(origin).calling;
  if (!entry || !world().scenario().timeline[*entry].is<verbs::Poll>() || entries_[*entry].done) return;
  PollFact& fact = facts_.polls[*entry];
  fact.returned = world().now();
  for (const PolledRecords& range : returned.records) {
    const std::int64_t first = range.first.value();
    if (fact.ranges.empty() || fact.ranges.back().partition != range.partition || fact.ranges.back().end != first)
      fact.ranges.push_back({range.partition, first, first});
    fact.ranges.back().end += range.count;
    fact.records += range.count;
    const Payload* payload = world().history.payload(range.batch->payload);
    for (std::int32_t i = 0; payload != nullptr && fact.records <= kMaxRecordedValues && i < range.count; ++i)
      fact.values.push_back(to_text(value_of(view(), *world().history.producer_of(range.batch->payload),
                                             History::record(*payload, range.skip + i).first)));
  }
  if (std::ssize(fact.values) != fact.records) fact.values.clear();
}

void FactState::on(HostIndex origin, const BrokerRegistered& note) {
  if (note.error != ErrorCode::DUPLICATE_BROKER_REGISTRATION || control_.facts().zookeeper) return;
  const HostIndex broker = host_of(note.broker);
  if (std::exchange(hosts_[broker].rejected_generation, host(broker).generation) != host(broker).generation)
    facts_.registrations.push_back({now_, broker, broker_settings(world(), host(origin)).broker_session_timeout});
}

void FactState::on(HostIndex /*origin*/, const BrokerStateChanged& /*note*/) { broker_changed_ = true; }

void FactState::on(HostIndex origin, const PartitionWork& note) {
  facts_.partition_work.push_back(
      {now_, origin, note.kind == PartitionWork::Kind::loading, note.partitions, note.time});
}

void FactState::on(HostIndex origin, const LogDirFailed& note) {
  impairments_.log_dir_failed(world(), origin, note.dir);
}

}  // namespace kafkasim::sim
