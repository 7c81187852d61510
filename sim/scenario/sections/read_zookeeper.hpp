// The parts of a scenario that concern ZooKeeper mode.
#pragma once

#include <optional>
#include <string>

#include "sim/scenario/sections/section.hpp"

namespace kafkasim::sim {

/// Reads `cluster.zookeeper`, and rejects the combinations that Kafka does not have. A release without KRaft has set
/// the default number of servers already. Call it before the KRaft keys are read.
void read_zookeeper(Context& context, const SectionReader& section, ClusterSpec& cluster);

/// Warns of the broker settings that only the other mode uses.
void warn_of_mode_settings(Context& context, const UserSettings& user);

/// Reads the target `zookeeper`, for which `number` is empty, or `zookeeper N`. Returns 0 or N.
std::optional<int> read_zookeeper_server(Context& context, const std::string& number, const Place& place);

}  // namespace kafkasim::sim
