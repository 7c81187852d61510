// The fixes for share groups (KIP-932), whose members lock single records and own no partitions.
// A row stands with the problem that it cures, whichever key it changes. fix.hpp explains the form of a row.
#include "sim/advice/fixes/table/sections.hpp"

namespace kafkasim::sim::fixes {

std::span<const Fix> share_group_fixes() {
  using enum Cause;
  static constexpr Fix kFixes[] = {
      Fix{{share_lock_expired, share_delivery_limit},
          raise(of::group, "config.share.record.lock.duration.ms", "60000")},
      Fix{{share_lock_held, share_lock_limit}, lower(of::group, "config.share.record.lock.duration.ms", "15000")},
      Fix{{share_lock_expired, share_session_ended, share_leader_changed, share_batch_held, share_member_slowed},
          lower(of::group, "config.max.poll.records", "1")},
      Fix{{share_lock_expired, share_batch_held, share_member_slowed},
          set(of::group, "config.share.acquire.mode", "record_limit")},
      Fix{{share_lock_expired, share_batch_held, share_member_slowed}, lower(of::group, "config.max.poll.records", "1")}
          .with(set(of::group, "config.share.acquire.mode", "record_limit")),
      Fix{{share_session_ended, share_leader_changed, share_accepted_before_processing},
          set(of::group, "commit", "sync")},
      Fix{{share_session_ended, share_leader_changed, share_lock_expired}, set(of::group, "commit", "sync.record")},
      Fix{{share_commit_wait}, set(of::group, "commit", "auto")},
      Fix{{share_delivery_limit}, raise(of::group, "config.share.delivery.count.limit", "10")},
      Fix{{share_offset_reset}, set(of::group, "config.share.auto.offset.reset", "earliest")},
      Fix{{share_records_deleted}, set(of::topic, "config.retention.ms", "-1")},
      Fix{{share_no_order}, set(of::group, "members", "1")},
      Fix{{share_lock_limit}, raise(of::group, "config.share.partition.max.record.locks", "4000")},
      Fix{{share_group_too_slow, share_dead_member}, set(of::group, "members", to::twice_the_members)},
      Fix{{share_group_too_slow},
          set(of::group, "process", to::quarter_of_processing)
              .only_if(when::blames_usual_processing, when::has_common_processing_time)},
  };
  return kFixes;
}

}  // namespace kafkasim::sim::fixes
