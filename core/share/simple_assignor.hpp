// The assignor of share groups. It may assign a partition to several members (R5.62).
#pragma once

#include <cstdint>
#include <vector>

#include "core/base/id_map.hpp"
#include "core/base/ids.hpp"
#include "core/protocol/share_records.hpp"

namespace kafkasim::core {

/// Computes the target assignment of each member from the subscriptions and the previous targets. `partitions` has the
/// number of assignable partitions of each topic.
///
/// With M members and P partitions, each partition gets at most ceil(M / P) members, and the members get equal numbers
/// of partitions, give or take one. If the subscriptions differ, this holds for each topic and its subscribers. Members
/// keep their partitions as far as these numbers allow.
std::vector<std::vector<TopicPartition>> assign_simple(const std::vector<const ShareMember*>& members,
                                                       const IdMap<TopicId, std::int32_t>& partitions);

}  // namespace kafkasim::core
