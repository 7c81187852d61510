#include "sim/import/assumed_topics.hpp"

#include <algorithm>
#include <string>

#include <fmt/format.h>

#include "sim/common/util/strings.hpp"
#include "sim/import/imported_nodes.hpp"

namespace kafkasim::sim {
namespace {

constexpr int kSafeReplicas = 3;  // also the default of a scenario
constexpr int kSafeMinIsr = 2;
constexpr const char* kMinIsr = "min.insync.replicas";
constexpr const char* kDefaultReplicas = "default.replication.factor";

// Whether the files give the value of a broker setting, or leave Kafka's default in force. That default reaches a topic
// with certainty only if the brokers create the topic themselves.
bool is_decided(const char* setting, const ImportedConfig& imported, const ClusterPlan& plan) {
  if (imported.cluster_settings.contains(setting)) return true;
  bool has_whole_node = false, has_unknown_value = false;
  for (const ImportedNode& node : imported.nodes) {
    if (!raw_value(node, setting).empty()) return true;
    has_whole_node = has_whole_node || !node.is_excerpt;
    has_unknown_value = has_unknown_value || find_raw(node, setting) != nullptr;
  }
  return has_whole_node && !has_unknown_value &&
         lower_case(value_in(plan.config, "auto.create.topics.enable")) != "false";
}

int broker_count(const ClusterPlan& plan) { return static_cast<int>(plan.brokers.size()); }

int replicas_of(const ImportedTopic& topic, const ClusterPlan& plan) {
  const int replicas = parse_count(topic.replicas.empty() ? value_in(plan.config, kDefaultReplicas) : topic.replicas);
  return std::min(replicas > 0 ? replicas : kSafeReplicas, broker_count(plan));
}

// The highest value of any broker, or 0 if none sets it.
int default_min_isr(const ClusterPlan& plan) {
  int min_isr = parse_count(value_in(plan.config, kMinIsr));
  for (const PlannedBroker& broker : plan.brokers)
    min_isr = std::max(min_isr, parse_count(value_in(broker.config, kMinIsr)));
  return min_isr;
}

}  // namespace

void guess_replication(ImportedTopic& topic, const ImportedConfig& imported, const ClusterPlan& plan) {
  const int safe_replicas = std::min(std::max(kSafeReplicas, default_min_isr(plan) + 1), broker_count(plan));
  if (!is_decided(kDefaultReplicas, imported, plan) && replicas_of(topic, plan) < safe_replicas)
    topic.replicas = std::to_string(safe_replicas);
  // With only as many replicas as the minimum, each stopped broker would block the writes.
  if (!is_decided(kMinIsr, imported, plan) && replicas_of(topic, plan) > kSafeMinIsr)
    topic.config[kMinIsr] = std::to_string(kSafeMinIsr);
}

void guess_partitions(ImportedTopic& topic, int consumers, const ImportedConfig& imported, const ClusterPlan& plan) {
  if (consumers > 1 && !is_decided("num.partitions", imported, plan)) topic.partitions = std::to_string(consumers);
}

void make_writable(ImportedTopic& topic, ImportedConfig& imported, const ClusterPlan& plan) {
  const int min_isr = default_min_isr(plan), brokers = broker_count(plan);
  if (min_isr <= replicas_of(topic, plan)) return;
  topic.replicas = std::to_string(std::min(min_isr + 1, brokers));
  const std::string assumption =
      fmt::format("{}{} is {}, so the topic {} is assumed to have ", "The brokers' ", kMinIsr, min_isr, topic.name);
  if (min_isr <= brokers) return imported.remark(assumption + topic.replicas + " replicas instead of the default.");
  topic.config[kMinIsr] = topic.replicas;
  imported.remark(assumption + "a lower value. The cluster has only " + with_count(brokers, "broker") + ".");
}

}  // namespace kafkasim::sim
