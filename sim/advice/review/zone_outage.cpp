#include "sim/advice/review/zone_outage.hpp"

#include <algorithm>
#include <cstdint>
#include <map>
#include <utility>

#include <fmt/format.h>

#include "sim/common/util/strings.hpp"
#include "sim/scenario/model/client_names.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::size_t kLeastSafeQuorum = 3;

std::set<std::string> zones_of(const ClusterSpec& cluster) {
  std::set<std::string> zones;
  for (const auto& [broker, rack] : cluster.racks) zones.insert(rack);
  return zones;
}

std::size_t most_in_one_zone(std::size_t machines, std::size_t zones) { return (machines + zones - 1) / zones; }

bool loses_majority(std::size_t failed, std::size_t voters) { return 2 * failed >= voters; }

std::string placement_text(const ClusterSpec& cluster, std::size_t failed, std::size_t voters) {
  const std::string kind = cluster.zookeeper > 0 ? "ZooKeeper server" : "controller";
  if (voters == 1)
    return "The only " + kind + " has no rack, so it is taken to be in the zone that fails. No leader is elected then.";
  return fmt::format(
      "The {}s have no racks, so they are spread evenly, and the zone with the most fails: {} of {}. The quorum {} its "
      "majority.",
      kind, failed, voters, loses_majority(failed, voters) ? "loses" : "keeps");
}

std::int32_t least_replicas(const Scenario& scenario, const std::string& name) {
  for (const TopicSpec& topic : scenario.topics)
    if (topic.name == name) return topic.config.min_insync_replicas;
  return 1;
}

bool survives_each_zone(const ClusterSpec& cluster) {
  const auto voters = static_cast<std::size_t>(cluster.zookeeper > 0 ? cluster.zookeeper : cluster.controllers);
  std::map<std::string, std::size_t> in_zone;
  for (const auto& [node, rack] : cluster.combined ? cluster.racks : cluster.controller_racks)
    if (cluster.is_voter(node)) ++in_zone[rack];
  if (in_zone.empty()) return !loses_majority(most_in_one_zone(voters, zones_of(cluster).size()), voters);
  return std::ranges::none_of(in_zone, [&](const auto& zone) { return loses_majority(zone.second, voters); });
}

}  // namespace

ZoneOutage zone_outage(const ClusterSpec& cluster, const ObservedRun& work, const std::string& rack, std::size_t run) {
  ZoneOutage outage;
  std::vector<std::string> voters;
  for (const ObservedMachine& machine : work.machines)
    if (machine.rack == rack)
      outage.machines.push_back(machine.name);
    else if (machine.is_voter && machine.rack.empty())
      voters.push_back(machine.name);
  if (voters.empty()) return outage;
  const std::size_t failed = most_in_one_zone(voters.size(), zones_of(cluster).size());
  for (std::size_t i = 0; i < failed; ++i) outage.machines.push_back(voters[(run + i) % voters.size()]);
  outage.assumption = placement_text(cluster, failed, voters.size());
  return outage;
}

std::set<std::string> critical_zones(const Scenario& scenario, const ObservedRun& work) {
  std::map<std::string, std::string> rack_of;
  std::map<std::string, std::set<std::string>> racks_of_client;
  std::multiset<std::string> racks_of_voters;
  for (const ObservedMachine& machine : work.machines) {
    rack_of[machine.name] = machine.rack;
    racks_of_client[without_instance(machine.name)].insert(machine.rack);
    if (machine.is_voter) racks_of_voters.insert(machine.rack);
  }
  std::set<std::string> critical;
  for (const std::string& rack : racks_of_voters)
    if (loses_majority(racks_of_voters.count(rack), racks_of_voters.size())) critical.insert(rack);
  for (const std::string& group : work.groups)
    if (const std::set<std::string>& racks = racks_of_client[group]; racks.size() == 1) critical.insert(*racks.begin());
  for (const ObservedWork& partition : work.partitions) {
    std::multiset<std::string> racks;
    for (const std::string& broker : partition.replicas) racks.insert(rack_of[broker]);
    const auto needed = static_cast<std::size_t>(least_replicas(scenario, partition.owner));
    for (const std::string& rack : racks)
      if (racks.size() - racks.count(rack) < needed) critical.insert(rack);
  }
  critical.erase("");  // the machines without a rack
  return critical;
}

bool has_replica_in(const ObservedRun& work, const ObservedWork& partition, const std::string& zone) {
  return std::ranges::any_of(work.machines, [&](const ObservedMachine& machine) {
    return machine.rack == zone && partition.replicas.contains(machine.name);
  });
}

bool has_only_voters(const ObservedRun& work, const std::string& zone) {
  const auto is_other = [&](const ObservedMachine& machine) { return machine.rack == zone && !machine.is_voter; };
  const auto has_replica = [&](const ObservedWork& partition) { return has_replica_in(work, partition, zone); };
  return std::ranges::none_of(work.machines, is_other) && std::ranges::none_of(work.partitions, has_replica);
}

std::vector<Proposal> quorum_changes(const ClusterSpec& cluster) {
  if (cluster.racks.empty() || survives_each_zone(cluster)) return {};
  std::set<std::string> zones = zones_of(cluster);
  const Change quorum{{KeyOwner::cluster(), cluster.zookeeper > 0 ? "zookeeper" : "controllers"},
                      std::to_string(kLeastSafeQuorum)};
  const bool has_zones = zones.size() >= kLeastSafeQuorum;
  std::vector<Proposal> changes;
  if (has_zones) changes.push_back({.change = quorum, .risks = {"risk.quorum"}});
  if (cluster.zookeeper > 0 || cluster.combined) return changes;
  for (char name = 'a'; zones.size() < kLeastSafeQuorum; ++name) zones.insert(std::string{name});
  zones.erase("");
  Proposal spread{.change = {{KeyOwner::cluster(), "controllers.rack"}, "[" + joined(zones, ", ") + "]"}};
  if (static_cast<std::size_t>(cluster.controllers) < kLeastSafeQuorum) spread.prerequisite = quorum;
  if (!has_zones) spread.risks = {"risk.third-zone"};
  changes.push_back(std::move(spread));
  return changes;
}

}  // namespace kafkasim::sim
