// The fixes for problems that an administrator causes with quotas, rollbacks, reassignments and deleted topics.
// A row stands with the problem that it cures, whichever key it changes. fix.hpp explains the form of a row.
#include "sim/advice/fixes/table/sections.hpp"

namespace kafkasim::sim::fixes {

std::span<const Fix> administration_fixes() {
  using enum Cause;
  static constexpr Fix kFixes[] = {
      // Quotas
      // A quota can delay a request beyond its timeout. The producer then retries, or reports a failure.
      Fix{{quota_exceeded, reported_failed_yet_stored, retry_after_lost_answer},
          set(of::producer_quota, "producer_byte_rate", "none")}
          .weakens("cost.no-quota"),
      Fix{{quota_exceeded}, set(of::consumer_quota, "consumer_byte_rate", "none")}.weakens("cost.no-quota"),
      Fix{{quota_exceeded}, set(of::request_quota, "request_percentage", "none")}.weakens("cost.no-quota"),

      // Rollbacks to an older version
      Fix{{version_too_old}, set(of::rollback, "version", to::release_series_of_scenario)},

      // Reassignments and deleted topics
      Fix{{reassignment_throttled, throttle_below_traffic},
          set(of::throttled_reassignment, "throttle", to::ten_times_the_throttle).only_if(when::can_raise_throttle)}
          .weakens("cost.faster-copy"),
      Fix{{reassignment_throttled, throttle_below_traffic}, set(of::throttled_reassignment, "throttle", "none")}
          .weakens("cost.faster-copy"),
      Fix{{reassignment_throttled, throttle_below_traffic, reassignment_copies_the_log},
          raise(of::cluster, "config.num.replica.fetchers", "4")},
      Fix{{reassignment_copies_the_log}, raise(of::cluster, "config.replica.fetch.max.bytes", "10485760")},
      Fix{{reassignment_copies_the_log}, raise(of::cluster, "network.bandwidth", "10Gbit/s")},
      Fix{{topic_recreated}, set(of::group, "config.auto.offset.reset", "earliest")},
      Fix{{topic_deleted, topic_recreated}, set(of::cluster, "config.delete.topic.enable", "false")}.weakens(
          "cost.no-deletion"),
  };
  return kFixes;
}

}  // namespace kafkasim::sim::fixes
