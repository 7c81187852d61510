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

void add_broker_assignments(const View& view, TopicId topic, HostAssignments& assignments) {
  for (const TopicPartition tp : view.partitions(topic)) {
    const PartitionRegistration* partition = view.metadata().partition(tp);
    if (partition == nullptr) continue;
    for (const BrokerId replica : partition->replicas) {
      const Host* host = view.broker_host(replica);
      if (host == nullptr) continue;
      const std::string name{view.names().topic(topic)};
      assignments[host->name].insert("replicates " + name);
      if (replica == partition->leader) assignments[host->name].insert("leads " + name);
    }
  }
}

void add_consumer_assignments(const View& view, HostAssignments& assignments) {
  for (const auto& [name, group] : view.history().groups())
    for (const auto& [member, partitions] : group.owned)
      for (const TopicPartition tp : partitions)
        assignments[view.host(member).name].insert("consumes " + std::string{view.names().topic(tp.topic)});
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

// Adds the assignments of the hosts that the timeline entry with this index has affected.
//
// If the entry names brokers, a change that moves replicas off these brokers only avoids the fault. The facts then also
// count the brokers that replicate each topic. For a rack, the brokers are not counted, because moving replicas
// out of a rack is a fix.
void add_assignment_facts(const Scenario& scenario, const Result& result, std::size_t index,
                          const HostAssignments& assignments, std::set<std::string>& facts) {
  if (index >= result.timeline.size() || scenario.timeline[index].targets.empty()) return;
  const bool names_brokers = scenario.timeline[index].targets.front().kind == TargetKind::broker;
  for (const std::string& host : result.timeline[index].hosts) {
    if (!assignments.contains(host)) continue;
    for (const std::string& assignment : assignments.at(host)) {
      const std::string fact = std::to_string(index) + " " + assignment;
      if (names_brokers && assignment.starts_with("replicates"))
        add_counted_fact(fact, facts);
      else
        facts.insert(fact);
    }
  }
}

}  // namespace

HostAssignments host_assignments(const View& view) {
  HostAssignments assignments;
  for (const TopicId topic : view.topics_of_interest()) add_broker_assignments(view, topic, assignments);
  add_consumer_assignments(view, assignments);
  return assignments;
}

std::set<std::string> fault_targets(const Scenario& scenario, const Result& result, const Symptom& symptom,
                                    const HostAssignments& assignments) {
  std::set<std::string> facts;
  add_host_count_facts(scenario, result, facts);
  if (!symptom.finding) return facts;
  for (const std::size_t index : symptom.finding->entries)
    add_assignment_facts(scenario, result, index, assignments, facts);
  return facts;
}

}  // namespace kafkasim::sim
