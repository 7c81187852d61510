// Counts partitions, and the part of them that the fixed times of a broker do not include (R3.60).
#pragma once

#include <algorithm>
#include <cstdint>

#include "core/protocol/catalogue.hpp"
#include "core/protocol/partition_costs.hpp"

namespace kafkasim::core {

class PartitionCount {
 public:
  PartitionCount(const Catalogue& catalogue, const PartitionCosts& costs)
      : catalogue_{&catalogue}, included_{costs.included} {}

  /// Returns whether this partition adds time.
  bool add(TopicPartition tp) {
    ++all_;
    if (tp.partition >= kIncludedInternalPartitions || !catalogue_->is_internal(tp.topic)) return all_ > included_;
    ++included_;
    return false;
  }
  std::int64_t all() const { return all_; }
  std::int64_t charged() const { return std::max<std::int64_t>(0, all_ - included_); }

 private:
  static constexpr std::int32_t kIncludedInternalPartitions = 50;

  const Catalogue* catalogue_;
  std::int64_t included_;
  std::int64_t all_ = 0;
};

}  // namespace kafkasim::core
