#include "sim/commands/whatif/fault_targets.hpp"

#include "core/protocol/metadata_records.hpp"
#include "sim/run/history/history.hpp"
#include "sim/run/world/host.hpp"
#include "sim/run/world/view.hpp"

namespace kafkasim::sim {

HostRoles host_roles(const View& view) {
  HostRoles roles;
  for (const TopicId topic : view.topics_of_interest())
    for (const TopicPartition tp : view.partitions(topic)) {
      const PartitionRegistration* partition = view.metadata().partition(tp);
      if (partition == nullptr) continue;
      for (const BrokerId replica : partition->replicas) {
        const Host* host = view.broker_host(replica);
        if (host == nullptr) continue;
        const std::string name{view.names().topic(topic)};
        roles[host->name].insert("replicates " + name);
        if (replica == partition->leader) roles[host->name].insert("leads " + name);
      }
    }
  for (const auto& [name, group] : view.history().groups())
    for (const auto& [member, partitions] : group.owned)
      for (const TopicPartition tp : partitions)
        roles[view.host(member).name].insert("consumes " + std::string{view.names().topic(tp.topic)});
  return roles;
}

std::set<std::string> fault_targets(const Scenario& scenario, const Result& result, const Symptom& symptom,
                                    const HostRoles& roles) {
  std::set<std::string> targets;
  if (!symptom.finding) return targets;
  for (const std::size_t entry : symptom.finding->entries) {
    if (entry >= result.timeline.size() || scenario.timeline[entry].targets.empty()) continue;
    // Replicas that move out of a failing rack are a fix. Those that move off the brokers of an entry are none.
    const bool counts_hosts = scenario.timeline[entry].targets.front().kind == TargetKind::broker;
    for (const std::string& host : result.timeline[entry].hosts) {
      const auto found = roles.find(host);
      if (found == roles.end()) continue;
      for (const std::string& role : found->second) {
        std::string target = std::to_string(entry) + " " + role;
        while (!targets.insert(target).second && counts_hosts && role.starts_with("replicates")) target += " again";
      }
    }
  }
  return targets;
}

}  // namespace kafkasim::sim
