#include "sim/commands/cli/import/import_experiments.hpp"

#include <algorithm>
#include <filesystem>
#include <iostream>

#include "sim/common/text/number_format.hpp"
#include "sim/present/terminal/shell_text.hpp"
#include "sim/scenario/reader/reader.hpp"
#include "sim/scenario/yaml/tree.hpp"

namespace kafkasim::sim {
namespace {

constexpr const char* kSuggestedImportFile = "imported.yaml";
constexpr std::int64_t kFaultStartSeconds = 3;
constexpr std::size_t kSlowProcessingMs = 20;  // one member then processes half of the example rate of 100/s
constexpr std::size_t kMostSlowMembers = 25;   // a poll of 500 records then ends within max.poll.interval.ms

// Returns "" unless the shell has redirected the stream to a file, and the system shows its name.
std::string redirected_file(const std::ostream& out) {
  std::error_code error;
  const std::filesystem::path file = std::filesystem::read_symlink("/proc/self/fd/1", error);
  if (&out != &std::cout || !std::filesystem::is_regular_file(file, error)) return "";
  const std::string relative = std::filesystem::proximate(file, error).string();
  return relative.starts_with("..") || relative.starts_with('-') ? file.string() : relative;
}

// --set replaces the timeline, so it must repeat the imported ACLs and quotas.
std::string imported_timeline_entries(const Node& root) {
  std::string entries;
  if (const Node* timeline = root.find("timeline"))
    for (const Node& entry : timeline->items) entries += yaml_text(entry, YamlStyle::one_line) + ", ";
  return entries;
}

struct ExperimentSeconds {
  std::int64_t fault = 0, run = 0;
};

// The fault outlasts the broker's session. The traffic then continues for the recovery: a TCP retransmission can wait
// as long as the fault has lasted, and a restarted broker can wait for its old session to expire.
ExperimentSeconds experiment_seconds(const ClusterSpec& cluster) {
  constexpr std::int64_t kShortestFault = 22, kFailover = 4, kRestart = 10, kRounding = 30;
  const auto session_of = [&](const BrokerConfig& config) -> std::int64_t {
    return (cluster.zookeeper > 0 ? config.zookeeper_session_timeout : config.broker_session_timeout) / 1s;
  };
  std::int64_t session = session_of(cluster.config);
  for (const auto& [id, config] : cluster.broker_configs) session = std::max(session, session_of(config));
  const std::int64_t fault = std::max(kShortestFault, session + kFailover);
  const std::int64_t recovered = kFaultStartSeconds + 2 * fault + session + kRestart;
  return {fault, (recovered / kRounding + 1) * kRounding};
}

// A topic with a producer and a group.
struct ExperimentTarget {
  std::string topic;
  const GroupSpec* group = nullptr;
  const ProducerSpec* producer = nullptr;  // null if the command must add one
};

ExperimentTarget experiment_target(const Scenario& scenario) {
  for (const ProducerSpec& producer : scenario.producers)
    for (const GroupSpec& group : scenario.consumers)
      for (const std::string& topic : group.topics)
        if (std::find(producer.topics.begin(), producer.topics.end(), topic) != producer.topics.end())
          return {topic, &group, &producer};
  for (const GroupSpec& group : scenario.consumers)
    if (!group.topics.empty()) return {group.topics.front(), &group};
  return {};
}

std::string slow_group_fault(const ExperimentTarget& target) {
  const std::size_t topics = target.producer == nullptr ? 1 : target.producer->topics.size();
  const std::size_t time = kSlowProcessingMs * std::min(target.group->members.size() * topics, kMostSlowMembers);
  return "slow: " + target.group->name + ", process: " + std::to_string(time) + "ms";
}

// Without keys, the sticky partitioner may write nothing to the leader's partition before the fault.
std::vector<std::string> overrides_for_leader(const ProducerSpec& producer, const std::string& topic,
                                              const Scenario& scenario) {
  for (const TopicSpec& spec : scenario.topics)
    if (spec.name == topic && spec.partitions > 1) return {"producers." + producer.name + ".key=uniform(1000)"};
  return {};
}

// A slow group has an effect only if it can form and gets records.
std::vector<std::string> overrides_for_group(const ExperimentTarget& target, const ClusterSpec& cluster) {
  std::vector<std::string> sets;
  if (cluster.lacks_offsets_topic)
    sets.push_back("cluster.config.offsets.topic.replication.factor=" + std::to_string(cluster.brokers));
  if (target.producer == nullptr)
    sets.push_back("producers.example-load={topic: " + target.topic + ", rate: 100/s, key: uniform(1000)}");
  return sets;
}

}  // namespace

std::string import_experiments(const std::string& text, const ImportTrial& trial, const std::ostream& out) {
  Loaded loaded = load_scenario("", text);
  if (loaded.scenarios.empty()) return "";
  Scenario& scenario = loaded.scenarios.front();
  std::erase_if(scenario.producers, [&](const ProducerSpec& it) { return trial.idle_clients.contains(it.name); });
  if (scenario.producers.empty()) return "next: correct the settings, because no producer can write\n";
  const ExperimentSeconds seconds = experiment_seconds(scenario.cluster);
  const ExperimentTarget target = experiment_target(scenario);
  const std::string file = redirected_file(out);
  Diagnostics ignored;
  const Node root = parse_yaml("", text, ignored);
  const std::string entries = imported_timeline_entries(root);
  const auto experiment = [&](const std::string& title, const std::string& fault,
                              const std::vector<std::string>& sets) {
    const std::string timeline = "timeline=[" + entries + "{at: " + std::to_string(kFaultStartSeconds) + "s, " + fault +
                                 ", for: " + std::to_string(seconds.fault) + "s}]";
    std::string command = "kafkasim run " + shell_path(file.empty() ? kSuggestedImportFile : file) +
                          " --set duration=" + std::to_string(seconds.run) + "s --set " + shell_word(timeline);
    for (const std::string& set : sets) command += " --set " + shell_word(set);
    return "  # " + title + "\n  " + printable_line(command) + "\n";
  };
  const bool has_load = target.producer != nullptr;
  const ProducerSpec& producer = has_load ? *target.producer : scenario.producers.front();
  const std::string& topic = has_load ? target.topic : producer.topics.front();
  const std::string leader = "leader of " + topic + "-0";
  const std::vector<std::string> keys = overrides_for_leader(producer, topic, scenario);
  std::string steps = "next: ";
  if (file.empty()) steps += std::string{"save the scenario as "} + kSuggestedImportFile + ", and ";
  steps += "try a fault\n";
  steps += experiment("Crash a broker", "crash: " + leader, keys);
  steps += experiment("Isolate a leader from the network", "isolate: " + leader, keys);
  if (target.group == nullptr) return steps;
  const std::vector<std::string> sets = overrides_for_group(target, scenario.cluster);
  if ((sets.empty() ? trial : try_import(text, sets)).idle_clients.contains(target.group->name)) return steps;
  return steps + experiment("Slow down a consumer group", slow_group_fault(target), sets);
}

}  // namespace kafkasim::sim
