// The server-side assignors `uniform` and `range`, which compute the target assignment of a consumer group (R5.50).
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "core/base/id_map.hpp"
#include "core/base/ids.hpp"
#include "core/group/consumer/rules.hpp"
#include "core/protocol/consumer_group_records.hpp"

namespace kafkasim::core {

struct ServerAssignorInput {
  struct Member {
    std::string_view instance_id;  // "" = dynamic
    std::vector<TopicId> topics;   // sorted; each is in `partition_counts`
    Assignment previous;           // its previous target: sorted, and only partitions that exist in `topics`
  };
  std::vector<Member> members;  // ordered by member id
  IdMap<TopicId, std::int32_t> partition_counts;
  bool homogeneous = true;  // all members have the same subscription
};

/// Each function returns one sorted assignment for each member, in the order of the input.
using TargetAssignments = std::vector<Assignment>;

/// Gives each subscriber of a topic a contiguous range. Static members come first, ordered by instance id.
TargetAssignments assign_by_range(const ServerAssignorInput& input);
/// Balances the partition counts of the members, and moves few partitions.
TargetAssignments assign_uniformly(const ServerAssignorInput& input, const ConsumerGroupRules& rules = {});
/// The part of assign_uniformly() for members with different subscriptions.
TargetAssignments assign_heterogeneous(const ServerAssignorInput& input);

}  // namespace kafkasim::core
