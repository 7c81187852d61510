// The times in which the brokers served clients by older metadata than the controller's (View::served_metadata()).
#pragma once

#include <algorithm>
#include <vector>

#include "core/base/time.hpp"
#include "core/protocol/metadata_records.hpp"

namespace kafkasim::sim {

struct OutdatedMetadata {
  Instant from{}, to = kNever;
  MetadataImage image;
};

/// The element that covers `at`, or null. `times` is ascending.
inline const OutdatedMetadata* outdated_at(const std::vector<OutdatedMetadata>& times, Instant at) {
  const auto found = std::ranges::partition_point(times, [at](const auto& time) { return time.to <= at; });
  return found != times.end() && found->from <= at ? &*found : nullptr;
}

}  // namespace kafkasim::sim
