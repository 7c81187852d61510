// Derives the `cluster` section of a scenario from the imported nodes.
#pragma once

#include "sim/import/imported_config.hpp"

namespace kafkasim::sim {

struct PlannedBroker {
  std::string real_id, rack;  // empty if unknown
  ImportedSettings config;    // the differences from ClusterPlan::config
  bool combined = false;
};

struct ClusterPlan {
  std::vector<PlannedBroker> brokers;  // the first one is broker 1; never empty
  int controllers = 0;                 // 0 in ZooKeeper mode
  bool combined = false;
  bool has_assumed_brokers = false;  // the files describe fewer brokers
  bool has_assumed_controllers = false;  // the files describe neither a controller nor the voters
  int log_dirs = 1;
  std::string disk_capacity;
  ImportedSettings config;
  /// num.partitions and default.replication.factor for CreateTopics, if they differ from those for automatic creation.
  ImportedSettings creation_defaults;
};

/// Checks the settings of the nodes, and records omissions and remarks in `imported`.
ClusterPlan plan_cluster(ImportedConfig& imported);

/// Returns the value of a setting, or "".
std::string value_in(const ImportedSettings& settings, const std::string& name);

/// Returns "1 broker" or "2 brokers".
std::string with_count(int count, const std::string& noun);

}  // namespace kafkasim::sim
