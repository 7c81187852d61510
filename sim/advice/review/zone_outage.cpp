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

// The smallest quorum that survives the loss of any zone has three voters in three zones.
constexpr std::size_t kLeastSafeVoters = 3, kLeastSafeZones = 3;

std::set<std::string> zones_of_brokers(const ClusterSpec& cluster) {
  std::set<std::string> zones;
  for (const auto& [broker, rack] : cluster.racks) zones.insert(rack);
  return zones;
}

// The largest share of an even spread, which is the quotient rounded up.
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

// The result is 1 for a topic that the scenario does not declare.
std::size_t min_insync_replicas_of_topic(const Scenario& scenario, const std::string& name) {
  for (const TopicSpec& topic : scenario.topics)
    if (topic.name == name) return static_cast<std::size_t>(topic.config.min_insync_replicas);
  return 1;
}

bool quorum_survives_each_zone(const ClusterSpec& cluster) {
  const auto voters = static_cast<std::size_t>(cluster.zookeeper > 0 ? cluster.zookeeper : cluster.controllers);
  std::map<std::string, std::size_t> voters_in_zone;
  // In combined mode, the voters are brokers, and have the racks of those brokers.
  const auto& rack_of_node = cluster.combined ? cluster.racks : cluster.controller_racks;
  for (const auto& [node, rack] : rack_of_node)
    if (cluster.is_voter(node)) ++voters_in_zone[rack];
  // Voters without racks are taken to be spread evenly.
  if (voters_in_zone.empty())
    return !loses_majority(most_in_one_zone(voters, zones_of_brokers(cluster).size()), voters);
  for (const auto& [zone, count] : voters_in_zone)
    if (loses_majority(count, voters)) return false;
  return true;
}

std::set<std::string> zones_critical_for_quorum(const ObservedRun& work) {
  std::multiset<std::string> racks_of_voters;
  for (const ObservedMachine& machine : work.machines)
    if (machine.is_voter) racks_of_voters.insert(machine.rack);
  std::set<std::string> critical;
  for (const std::string& rack : racks_of_voters)
    if (loses_majority(racks_of_voters.count(rack), racks_of_voters.size())) critical.insert(rack);
  return critical;
}

std::set<std::string> zones_critical_for_groups(const ObservedRun& work) {
  std::map<std::string, std::set<std::string>> racks_of_client;
  for (const ObservedMachine& machine : work.machines)
    racks_of_client[without_instance(machine.name)].insert(machine.rack);
  std::set<std::string> critical;
  for (const std::string& group : work.groups) {
    const std::set<std::string>& racks = racks_of_client[group];
    if (racks.size() == 1) critical.insert(*racks.begin());
  }
  return critical;
}

std::set<std::string> zones_critical_for_partitions(const Scenario& scenario, const ObservedRun& work) {
  std::map<std::string, std::string> rack_of_machine;
  for (const ObservedMachine& machine : work.machines) rack_of_machine[machine.name] = machine.rack;
  std::set<std::string> critical;
  for (const ObservedWork& partition : work.partitions) {
    std::multiset<std::string> racks_of_replicas;
    for (const std::string& broker : partition.replicas) racks_of_replicas.insert(rack_of_machine[broker]);
    const std::size_t needed = min_insync_replicas_of_topic(scenario, partition.owner);
    for (const std::string& rack : racks_of_replicas) {
      const std::size_t remaining = racks_of_replicas.size() - racks_of_replicas.count(rack);
      if (remaining < needed) critical.insert(rack);
    }
  }
  return critical;
}

// Places the controllers in the zones of the brokers. If those are too few, it adds zones named "a", "b" and "c".
Change spread_controllers_over_zones(const ClusterSpec& cluster) {
  std::set<std::string> zones = zones_of_brokers(cluster);
  for (char name = 'a'; zones.size() < kLeastSafeZones; ++name) zones.insert(std::string{name});
  zones.erase("");  // the brokers without a rack
  return {{KeyOwner::cluster(), "controllers.rack"}, "[" + joined(zones, ", ") + "]"};
}

}  // namespace

ZoneOutage zone_outage(const ClusterSpec& cluster, const ObservedRun& work, const std::string& zone, std::size_t run) {
  ZoneOutage outage;
  std::vector<std::string> voters_without_rack;
  for (const ObservedMachine& machine : work.machines) {
    if (machine.rack == zone)
      outage.machines.push_back(machine.name);
    else if (machine.is_voter && machine.rack.empty())
      voters_without_rack.push_back(machine.name);
  }
  if (voters_without_rack.empty()) return outage;
  const std::size_t voters = voters_without_rack.size();
  const std::size_t failed = most_in_one_zone(voters, zones_of_brokers(cluster).size());
  for (std::size_t i = 0; i < failed; ++i) outage.machines.push_back(voters_without_rack[(run + i) % voters]);
  outage.assumption = placement_text(cluster, failed, voters);
  return outage;
}

std::set<std::string> critical_zones(const Scenario& scenario, const ObservedRun& work) {
  std::set<std::string> critical = zones_critical_for_quorum(work);
  critical.merge(zones_critical_for_groups(work));
  critical.merge(zones_critical_for_partitions(scenario, work));
  critical.erase("");  // the machines without a rack are no zone
  return critical;
}

bool has_replica_in(const ObservedRun& work, const ObservedWork& partition, const std::string& zone) {
  return std::ranges::any_of(work.machines, [&](const ObservedMachine& machine) {
    return machine.rack == zone && partition.replicas.contains(machine.name);
  });
}

bool has_only_voters(const ObservedRun& work, const std::string& zone) {
  const auto is_non_voter_in_zone = [&](const ObservedMachine& machine) {
    return machine.rack == zone && !machine.is_voter;
  };
  const auto has_replica = [&](const ObservedWork& partition) { return has_replica_in(work, partition, zone); };
  return std::ranges::none_of(work.machines, is_non_voter_in_zone) &&
         std::ranges::none_of(work.partitions, has_replica);
}

std::vector<Proposal> quorum_changes(const ClusterSpec& cluster) {
  if (cluster.racks.empty() || quorum_survives_each_zone(cluster)) return {};
  const bool has_enough_zones = zones_of_brokers(cluster).size() >= kLeastSafeZones;
  const Change three_voters{{KeyOwner::cluster(), cluster.zookeeper > 0 ? "zookeeper" : "controllers"},
                            std::to_string(kLeastSafeVoters)};
  std::vector<Proposal> changes;
  if (has_enough_zones) changes.push_back({.change = three_voters, .risks = {"risk.quorum"}});

  // Only dedicated controllers can get racks of their own.
  if (cluster.zookeeper > 0 || cluster.combined) return changes;
  Proposal spread{.change = spread_controllers_over_zones(cluster)};
  if (static_cast<std::size_t>(cluster.controllers) < kLeastSafeVoters) spread.prerequisite = three_voters;
  if (!has_enough_zones) spread.risks = {"risk.third-zone"};
  changes.push_back(std::move(spread));
  return changes;
}

}  // namespace kafkasim::sim
