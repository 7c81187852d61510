// The fixes for compaction that comes too early or too late, and for clients that send or poll too rarely.
// A row stands with the problem that it cures, whichever key it changes. fix.hpp explains the form of a row.
#include "sim/advice/fixes/table/sections.hpp"

namespace kafkasim::sim::fixes {

std::span<const Fix> compaction_and_polling_fixes() {
  using enum Cause;
  static constexpr Fix kFixes[] = {
      Fix{{compacted}, raise(of::topic, "config.min.compaction.lag.ms", "3600000")},
      Fix{{compacted}, set(of::topic, "config.cleanup.policy", "delete")},
      // Idempotence limits what a librdkafka producer may have in flight.
      Fix{{one_round_trip_at_a_time},
          set(of::producer, "config.enable.idempotence", "false").only_if(when::is_idempotent_librdkafka)}
          .weakens("cost.no-idempotence"),
      Fix{{not_yet_cleaned}, lower(of::topic, "config.segment.ms", "60000")},
      Fix{{not_polling}, set(of::group, "poll.every", "0ms")},
      // A member that does not poll leaves the group sooner, and the other members take its partitions.
      Fix{{not_polling, poll_interval_exceeded},
          lower(of::group, "config.max.poll.interval.ms", "5000").only_if(when::has_several_members)}
          .after_a_fault(),
  };
  return kFixes;
}

}  // namespace kafkasim::sim::fixes
