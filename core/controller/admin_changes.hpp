// The records that an admin request leads to. The KRaft controller and the controller of ZooKeeper mode share them.
#pragma once

#include <string_view>
#include <vector>

#include "core/controller/partition_changes.hpp"
#include "core/controller/placement.hpp"
#include "core/protocol/admin_messages.hpp"

namespace kafkasim::core {

/// What the placement of new replicas depends on (R3.32).
struct Placer {
  std::vector<UsableBroker> brokers;
  Choices& choices;
  std::string_view topic_name;
};

// Each function returns the error for the response. `write` must be empty, and it stays empty after an error.

ErrorCode create_topic(const MetadataImage& image, const CreateTopicsRequest& request, const Placer& placer,
                       Write& write);
ErrorCode create_partitions(const MetadataImage& image, const CreatePartitionsRequest& request, const Placer& placer,
                            Write& write);
ErrorCode alter_config(const MetadataImage& image, const IncrementalAlterConfigsRequest& request, bool elr_enabled,
                       Write& write);

}  // namespace kafkasim::core
