// Data that is gone from the disk of a broker or controller that is down.
#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "sim/run/timeline/timeline_runner.hpp"
#include "sim/run/timeline/verb_actions.hpp"
#include "sim/run/world/view.hpp"
#include "sim/scenario/model/machine_verbs.hpp"

namespace kafkasim::sim {
namespace {

// A directory of a partition is gone, or what was at its end. Nobody can know it, and a marker that stayed says the
// opposite: the broker may lead with what is left.
void lose_partition(World& world, Host& host, TopicPartition tp, const std::optional<std::int64_t>& to) {
  auto& replicas = host.log_dir->replicas.edit();
  const auto found = replicas.find(tp);
  if (found == replicas.end()) return;
  if (found->second.log.log_end() > Offset{to.value_or(0)}) world.invariants.data_lost(tp, host.index);
  if (to) {
    found->second.log.lose_from(Offset{*to});
    found->second.recovery_point = std::min(found->second.recovery_point, found->second.log.log_end());
    host.disk.truncated(tp, {found->second.log.log_end(), found->second.log.end_position()});
  } else {
    replicas.erase(found);
    host.disk.truncated(tp, {});
  }
}

// A new disk: nothing on it, the metadata log neither. The broker keeps its id (it is formatted for its cluster).
void wipe(World& world, Host& host) {
  core::LogDir fresh;
  fresh.dirs = host.log_dir->dirs;
  for (const auto& [tp, stored] : host.log_dir->replicas) {
    if (stored.log.log_end() > Offset{0}) world.invariants.data_lost(tp, host.index);
    host.disk.truncated(tp, {});
  }
  host.log_dir = std::move(fresh);
  host.quorum_state = {};
}

bool wipes_voter(const Host& host, const verbs::LoseData& fault) {
  return host.voter && fault.partitions.empty() && !fault.to;
}

// The voter forgets its epoch, its vote and its log. Only the metadata of time 0 remains, which every voter has.
// False: that could lose committed metadata or give an epoch two leaders, and the disk is unchanged.
bool wipe_metadata_log(const World& world, Host& host) {
  if (!world.invariants.quorum().may_lose_log(world, host.node)) return false;
  const SharedValue<MetadataImage> snapshot = host.metadata->voter.snapshot;
  const std::int64_t next_producer_id = std::int64_t{world.scenario().cluster.brokers} * kProducerIdBlock;
  const core::VoterDisk disk{{kFirstQuorumEpoch}, snapshot};  // a voter's epoch is at least that of its log
  host.metadata = core::DurableMetadata{*snapshot, next_producer_id, snapshot->end, {}, disk};
  return true;
}

// Erases the logs of all the voters among `hosts`, or of none. Returns the reason for a refusal, or an empty text.
std::string wipe_voters(World& world, const std::vector<HostIndex>& hosts, const verbs::LoseData& fault) {
  std::vector<std::pair<HostIndex, core::DurableMetadata>> erased;
  for (const HostIndex index : hosts) {
    Host& host = world.hosts[index];
    if (!wipes_voter(host, fault)) continue;
    erased.emplace_back(index, host.metadata.value_or(core::DurableMetadata{}));
    if (wipe_metadata_log(world, host)) continue;
    for (auto& [voter, disk] : erased) world.hosts[voter].metadata = std::move(disk);
    if (world.scenario().cluster.controllers == 1)
      return host.name + " has the only copy of the metadata log, and its loss is not modelled";
    return "the quorum needs the metadata log or the vote of " + host.name +
           ", and their loss is not modelled; a majority of the controllers must keep its records, and no election "
           "may be in progress";
  }
  return {};
}

void lose(World& world, Host& host, const verbs::LoseData& fault) {
  const std::optional<BrokerEpoch> marker = host.log_dir->clean_shutdown;
  if (fault.partitions.empty() && !fault.to) {
    wipe(world, host);
  } else if (fault.partitions.empty()) {
    std::vector<TopicPartition> all;
    for (const auto& [tp, stored] : host.log_dir->replicas) all.push_back(tp);
    for (const TopicPartition tp : all) lose_partition(world, host, tp, fault.to);
  }
  for (const AssignedPartition& one : fault.partitions)
    lose_partition(world, host, {View{world}.topic(one.topic), one.partition}, fault.to);
  host.log_dir->clean_shutdown = fault.keep_marker ? marker : std::nullopt;
}

}  // namespace

bool verbs::LoseData::apply(World& world, std::size_t index) const {
  const EntryState& state = world.timeline.entries[index];
  for (const HostIndex index_of_host : state.hosts) {
    const Host& host = world.hosts[index_of_host];
    if (host.role != Role::broker && !wipes_voter(host, *this)) {
      fail_entry(world, index, host.name + " is not a broker");
      return false;
    }
    if (host.state != ProcessState::down) {
      fail_entry(world, index, host.name + " is not down");
      return false;
    }
  }
  if (std::string refusal = wipe_voters(world, {state.hosts.begin(), state.hosts.end()}, *this); !refusal.empty()) {
    fail_entry(world, index, std::move(refusal));
    return false;
  }
  for (const HostIndex index_of_host : state.hosts)
    if (Host& host = world.hosts[index_of_host]; host.role == Role::broker) lose(world, host, *this);
  world.touched |= domain::logs;
  return true;
}

}  // namespace kafkasim::sim
