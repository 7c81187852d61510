// The section `mirror`: MirrorMaker 2 and the second cluster to which it replicates.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/time.hpp"
#include "sim/scenario/model/values.hpp"

namespace kafkasim::sim {

/// The name of the mirror's process, and its target in the timeline.
inline constexpr std::string_view kMirrorName = "mirror";

struct MirrorSpec {
  std::vector<std::string> topics;
  std::vector<std::string> groups;       // the groups that get checkpoints
  Duration latency = 40ms;               // one way, between the clusters
  Duration flush_interval = 60s;         // offset.flush.interval.ms
  Duration checkpoint_interval = 60s;    // emit.checkpoints.interval.seconds
  Duration sync_interval = 60s;          // sync.group.offsets.interval.seconds
  std::int64_t offset_lag_max = 100;     // offset.lag.max
  std::int64_t fetch_bytes = 1'048'576;  // max.partition.fetch.bytes of the mirror's consumer
  bool syncs_group_offsets = false;      // sync.group.offsets.enabled
  bool exactly_once = false;             // exactly.once.source.support
  Place place;
};

/// The source of the offsets at which a group resumes in the second cluster.
enum class FailoverOffsets : std::uint8_t { synced, translated, same, earliest, latest };

}  // namespace kafkasim::sim
