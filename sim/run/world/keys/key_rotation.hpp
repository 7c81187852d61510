// Chooses the keys of a producer so that they visit the partitions in turn. Each partition gets the share that random
// keys would give it, but without their noise, which the few records of a scale model would magnify.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <vector>

#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {

class KeyRotation {
 public:
  /// More keys of equal weight would hardly change the shares of the partitions, so they are left out.
  static constexpr std::int64_t kMostKeys = 1 << 20;

  /// The producer has ProducerSpec::key_rotation, several keys, and a partitioner that hashes them.
  explicit KeyRotation(const ProducerSpec& producer);
  /// The table takes long to compute, so all producers and runs with the same keys share it.
  static std::shared_ptr<const KeyRotation> shared(const ProducerSpec& producer);

  /// `turn` selects the partition, and `choice` one of its keys. Each of them covers all 64-bit numbers evenly.
  std::int64_t key_number(std::uint64_t turn, std::uint64_t choice) const;

 private:
  // The keys are ordered by partition. Each key covers a range of numbers that is as long as its weight, and begins at
  // the end of the previous one.
  std::vector<std::int32_t> keys_;
  std::vector<std::uint64_t> key_ends_, partition_ends_;
};

}  // namespace kafkasim::sim
