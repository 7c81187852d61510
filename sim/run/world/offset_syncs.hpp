// The offset syncs of one partition, with which MirrorMaker 2 translates an offset of the first cluster.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "core/base/fields.hpp"

namespace kafkasim::sim {

/// An offset in the first cluster, and the corresponding offset in the second.
struct OffsetPair {
  std::int64_t source = 0;
  std::int64_t target = 0;
  friend bool operator==(const OffsetPair&, const OffsetPair&) = default;
  FIELDS(source, target)
};

/// Keeps 64 syncs, newest first. The distance between neighbours may double from each one to the next, so an older
/// offset is translated less precisely (Kafka's OffsetSyncStore).
class OffsetSyncs {
 public:
  /// A sync below the newest one replaces all syncs.
  void add(OffsetPair sync);
  /// The target offset from which a consumer misses no record at or above `source`. None if all syncs are above it.
  std::optional<std::int64_t> translate(std::int64_t source) const;

  friend bool operator==(const OffsetSyncs&, const OffsetSyncs&) = default;
  FIELDS(slots_)

 private:
  std::vector<OffsetPair> slots_;  // empty before the first sync; neighbours may be equal
};

}  // namespace kafkasim::sim
