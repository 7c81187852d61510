// The fixes for a mirror, which copies topics and committed offsets to a second cluster, and for a failover to that
// cluster.
// A row stands with the problem that it cures, whichever key it changes. fix.hpp explains the form of a row.
#include "sim/advice/fixes/table/sections.hpp"

namespace kafkasim::sim::fixes {

std::span<const Fix> mirror_fixes() {
  using enum Cause;
  static constexpr Fix kFixes[] = {
      Fix{{mirror_is_asynchronous}, set(of::mirror, "config.max.partition.fetch.bytes", "52428800")},
      Fix{{mirror_resumed_from_saved_position}, set(of::mirror, "config.exactly.once.source.support", "enabled")},
      Fix{{mirror_resumed_from_saved_position}, set(of::mirror, "config.offset.flush.interval.ms", "1000")},
      Fix{{checkpoint_is_old, failover_without_offsets},
          set(of::mirror, "config.emit.checkpoints.interval.seconds", "1")},
      Fix{{checkpoint_is_old}, set(of::mirror, "config.sync.group.offsets.interval.seconds", "1")},
      Fix{{offset_translation_rounds_down}, set(of::mirror, "config.offset.lag.max", "0")},
      Fix{{failover_without_offsets}, set(of::mirror, "config.sync.group.offsets.enabled", "true")},
      Fix{{failover_without_offsets}, set(of::group, "config.auto.offset.reset", "earliest")},
      Fix{{failover_before_the_next_commit}, lower(of::group, "config.auto.commit.interval.ms", "1000")},
  };
  return kFixes;
}

}  // namespace kafkasim::sim::fixes
