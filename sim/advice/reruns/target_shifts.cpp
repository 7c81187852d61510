#include "sim/advice/reruns/target_shifts.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "sim/common/util/strings.hpp"

namespace kafkasim::sim {
namespace {

// The names of the targets that can replace each other, by their kind. The kinds are "broker", "rack", "topic NAME" for
// the partitions of a topic, and "client NAME" for the members of a group or the instances of a pipeline.
using TargetsByKind = std::map<std::string, std::vector<std::string>>;

void add_cluster_targets(const ClusterSpec& cluster, TargetsByKind& targets) {
  for (int id = cluster.first_broker; id <= cluster.last_broker(); ++id)
    targets["broker"].push_back("broker " + std::to_string(id));
  for (const auto& [broker, rack] : cluster.racks) {
    const std::string name = "rack " + rack;
    if (!std::ranges::contains(targets["rack"], name)) targets["rack"].push_back(name);
  }
}

void add_partition_targets(const TopicSpec& topic, TargetsByKind& targets) {
  const int partitions = topic.assignment.empty() ? topic.partitions : static_cast<int>(topic.assignment.size());
  for (int i = 0; i < partitions; ++i) targets["topic " + topic.name].push_back(topic.name + "-" + std::to_string(i));
}

// A member that starts later cannot replace a member that runs from the start.
void add_member_targets(const GroupSpec& group, TargetsByKind& targets) {
  std::map<std::string, int> instances_of_pipeline;
  for (const MemberSpec& member : group.members) {
    const bool is_pipeline = member.pipeline.on();
    const std::string& client = is_pipeline ? member.pipeline.name : group.name;
    const int number = is_pipeline ? ++instances_of_pipeline[client] : member.number;
    const bool starts_later = member.manual_start || (member.start && member.start->high != Duration{});
    if (!starts_later) targets["client " + client].push_back(client + "/" + std::to_string(number));
  }
}

TargetsByKind interchangeable_targets(const Scenario& scenario) {
  TargetsByKind targets;
  add_cluster_targets(scenario.cluster, targets);
  for (const TopicSpec& topic : scenario.topics) add_partition_targets(topic, targets);
  for (const GroupSpec& group : scenario.consumers) add_member_targets(group, targets);
  return targets;
}

// The index of the name with which the text ends. For example, "leader of orders-0" ends with "orders-0".
std::optional<std::size_t> index_of_final_name(const std::string& text, const std::vector<std::string>& names) {
  for (std::size_t i = 0; i < names.size(); ++i)
    if (text == names[i] || text.ends_with(" " + names[i])) return i;
  return std::nullopt;
}

bool names_target(const Line& line, const std::string& target) {
  for (const Expression* expression : expressions_in(line)) {
    if (expression->text == target || expression->value.text == target) return true;
    for (const Argument& argument : expression->arguments) {
      // The spaces make only whole words match, so "broker 1" is not found in "broker 12".
      const std::string words = " " + joined(argument.words, " ") + " ";
      if (words.contains(" " + target + " ")) return true;
    }
  }
  return false;
}

bool names_any_target(const Line& line, const TargetsByKind& targets) {
  for (const auto& [kind, names] : targets)
    for (const std::string& name : names)
      if (names_target(line, name)) return true;
  return false;
}

// The number of targets that are worth a run for a fault at `target`, including `target` itself.
std::size_t count_target_choices(const Target& target, const TargetsByKind& targets) {
  std::size_t most = 1;
  for (const auto& [kind, names] : targets) {
    if (!index_of_final_name(target.text, names)) continue;
    std::size_t choices = names.size();
    // Consecutive partitions have different leaders, so one partition for each broker suffices.
    if (kind.starts_with("topic ")) choices = std::min(choices, targets.at("broker").size());
    most = std::max(most, choices);
  }
  return most;
}

std::string with_shifted_target(const std::string& text, const TargetsByKind& targets, std::size_t shift) {
  for (const auto& [kind, names] : targets) {
    const std::optional<std::size_t> index = index_of_final_name(text, names);
    if (!index) continue;
    const std::string prefix = text.substr(0, text.size() - names[*index].size());
    return prefix + names[(*index + shift) % names.size()];
  }
  return text;
}

// The `id` of an entry is no target, even if it looks like one.
void shift_in_node(Node& node, const TargetsByKind& targets, std::size_t shift) {
  for (Field& field : node.fields)
    if (field.key != "id") shift_in_node(field.value, targets, shift);
  for (Node& item : node.items) shift_in_node(item, targets, shift);
  node.text = with_shifted_target(node.text, targets, shift);
}

}  // namespace

std::size_t count_target_shifts(const Scenario& scenario, const Line* expectation) {
  const TargetsByKind targets = interchangeable_targets(scenario);
  if (expectation != nullptr && names_any_target(*expectation, targets)) return 0;
  std::size_t most_choices = 1;
  for (const Entry& entry : scenario.timeline) {
    if (!entry.verb().fault) continue;
    for (const Target& target : entry.targets)
      most_choices = std::max(most_choices, count_target_choices(target, targets));
  }
  return most_choices - 1;  // the original target needs no shift
}

void shift_targets(Node& timeline, const Scenario& scenario, std::size_t shift) {
  shift_in_node(timeline, interchangeable_targets(scenario), shift);
}

}  // namespace kafkasim::sim
