#include "sim/advice/reruns/fault_targets.hpp"

#include <algorithm>
#include <vector>

#include <fmt/format.h>

#include "core/protocol/metadata_records.hpp"
#include "sim/run/history/history.hpp"
#include "sim/run/world/host.hpp"
#include "sim/run/world/view.hpp"

namespace kafkasim::sim {
namespace {

void add_broker_roles(const View& view, TopicId topic, HostRoles& roles) {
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
}

void add_consumer_roles(const View& view, HostRoles& roles) {
  for (const auto& [name, group] : view.history().groups())
    for (const auto& [member, partitions] : group.owned)
      for (const TopicPartition tp : partitions)
        roles[view.host(member).name].insert("consumes " + std::string{view.names().topic(tp.topic)});
}

// Adds one fact for each host that a fault strikes. Faults that repeat are left out.
void add_host_count_facts(const Scenario& scenario, const Result& result, std::set<std::string>& facts) {
  const std::size_t entries = std::min(result.timeline.size(), scenario.timeline.size());
  for (std::size_t index = 0; index < entries; ++index) {
    const Entry& entry = scenario.timeline[index];
    if (!entry.verb().fault || entry.when.kind == When::Kind::every) continue;
    for (std::size_t host = 0; host < result.timeline[index].hosts.size(); ++host)
      facts.insert(fmt::format("{} strikes host {}", index, host));
  }
}

// A set holds each text once, so the second occurrence of a fact is added as "FACT again", the third as "FACT again
// again", and so on.
void add_counted_fact(std::string fact, std::set<std::string>& facts) {
  while (facts.contains(fact)) fact += " again";
  facts.insert(fact);
}

// Adds the roles of the hosts that the timeline entry with this index has struck.
//
// If the entry names brokers, a change that moves replicas off these brokers only avoids the fault. The facts then also
// count the brokers that replicate each topic. They do not for a rack, because moving replicas out of a rack is a fix.
void add_role_facts(const Scenario& scenario, const Result& result, std::size_t index, const HostRoles& roles,
                    std::set<std::string>& facts) {
  if (index >= result.timeline.size() || scenario.timeline[index].targets.empty()) return;
  const bool names_brokers = scenario.timeline[index].targets.front().kind == TargetKind::broker;
  for (const std::string& host : result.timeline[index].hosts) {
    if (!roles.contains(host)) continue;
    for (const std::string& role : roles.at(host)) {
      const std::string fact = std::to_string(index) + " " + role;
      if (names_brokers && role.starts_with("replicates"))
        add_counted_fact(fact, facts);
      else
        facts.insert(fact);
    }
  }
}

}  // namespace

HostRoles host_roles(const View& view) {
  HostRoles roles;
  for (const TopicId topic : view.topics_of_interest()) add_broker_roles(view, topic, roles);
  add_consumer_roles(view, roles);
  return roles;
}

std::set<std::string> fault_targets(const Scenario& scenario, const Result& result, const Symptom& symptom,
                                    const HostRoles& roles) {
  std::set<std::string> facts;
  add_host_count_facts(scenario, result, facts);
  if (!symptom.finding) return facts;
  for (const std::size_t index : symptom.finding->entries) add_role_facts(scenario, result, index, roles, facts);
  return facts;
}

}  // namespace kafkasim::sim
