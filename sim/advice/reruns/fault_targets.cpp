#include "sim/advice/reruns/fault_targets.hpp"

#include <algorithm>
#include <vector>

#include <fmt/format.h>

#include "core/protocol/metadata_records.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/run/history/history.hpp"
#include "sim/run/world/host.hpp"
#include "sim/run/world/view.hpp"

namespace kafkasim::sim {
namespace {

// The names that can stand for each other, by their kind. A member that starts later is not like the others.
using TargetKinds = std::map<std::string, std::vector<std::string>>;

TargetKinds similar_targets(const Scenario& scenario) {
  TargetKinds kinds;
  const auto add = [&](const std::string& kind, const std::string& name) {
    if (!std::ranges::contains(kinds[kind], name)) kinds[kind].push_back(name);
  };
  const ClusterSpec& cluster = scenario.cluster;
  for (int id = cluster.first_broker; id <= cluster.last_broker(); ++id) add("broker", "broker " + std::to_string(id));
  for (const auto& [broker, rack] : cluster.racks) add("rack", "rack " + rack);
  for (const TopicSpec& topic : scenario.topics) {
    const int partitions = topic.assignment.empty() ? topic.partitions : static_cast<int>(topic.assignment.size());
    for (int i = 0; i < partitions; ++i) kinds["topic " + topic.name].push_back(topic.name + "-" + std::to_string(i));
  }
  for (const GroupSpec& group : scenario.consumers) {
    std::map<std::string, int> instances;
    for (const MemberSpec& member : group.members) {
      const std::string& owner = member.pipeline.on() ? member.pipeline.name : group.name;
      const std::string name = owner + "/" + std::to_string(member.pipeline.on() ? ++instances[owner] : member.number);
      if (!member.manual_start && member.start.value_or(DurationRange{}).high == Duration{})
        kinds["client " + owner].push_back(name);
    }
  }
  return kinds;
}

// The place of the name with which the text ends, as in "leader of orders-0". It is the number of names if none does.
std::size_t place_of_target(const std::string& text, const std::vector<std::string>& names) {
  const auto is_named = [&](const std::string& name) { return text == name || text.ends_with(" " + name); };
  return static_cast<std::size_t>(std::ranges::find_if(names, is_named) - names.begin());
}

bool names_target(const Line& line, const std::string& target) {
  for (const Expression* expression : expressions_in(line)) {
    if (expression->text == target || expression->value.text == target) return true;
    for (const Argument& argument : expression->arguments)
      if ((" " + joined(argument.words, " ") + " ").contains(" " + target + " ")) return true;
  }
  return false;
}

void shift_in_node(Node& node, const TargetKinds& kinds, std::size_t shift) {
  for (Field& field : node.fields)
    if (field.key != "id") shift_in_node(field.value, kinds, shift);
  for (Node& item : node.items) shift_in_node(item, kinds, shift);
  for (const auto& [kind, names] : kinds)
    if (const std::size_t place = place_of_target(node.text, names); place < names.size()) {
      node.text = node.text.substr(0, node.text.size() - names[place].size()) + names[(place + shift) % names.size()];
      return;
    }
}

}  // namespace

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
  for (std::size_t entry = 0; entry < std::min(result.timeline.size(), scenario.timeline.size()); ++entry)
    if (scenario.timeline[entry].verb().fault && scenario.timeline[entry].when.kind != When::Kind::every)
      for (std::size_t host = 0; host < result.timeline[entry].hosts.size(); ++host)
        targets.insert(fmt::format("{} strikes host {}", entry, host));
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

std::size_t count_target_shifts(const Scenario& scenario, const Line* expectation) {
  const TargetKinds kinds = similar_targets(scenario);
  for (const auto& [kind, names] : kinds)
    for (const std::string& name : names)
      if (expectation != nullptr && names_target(*expectation, name)) return 0;
  std::size_t most = 1;
  for (const Entry& entry : scenario.timeline)
    for (const Target& target : entry.targets)
      for (const auto& [kind, names] : kinds) {
        if (!entry.verb().fault || place_of_target(target.text, names) == names.size()) continue;
        // Consecutive partitions have different leaders.
        most = std::max(most,
                        kind.starts_with("topic ") ? std::min(names.size(), kinds.at("broker").size()) : names.size());
      }
  return most - 1;
}

void shift_targets(Node& timeline, const Scenario& scenario, std::size_t shift) {
  shift_in_node(timeline, similar_targets(scenario), shift);
}

}  // namespace kafkasim::sim
