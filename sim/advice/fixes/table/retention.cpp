// The fixes for records that retention deletes, for wrong timestamps and for full disks.
// A row stands with the problem that it cures, whichever key it changes. fix.hpp explains the form of a row.
#include "sim/advice/fixes/table/sections.hpp"

namespace kafkasim::sim::fixes {

std::span<const Fix> retention_fixes() {
  using enum Cause;
  static constexpr Fix kFixes[] = {
      Fix{{wrong_clock, retention_by_size_or_age, retention_faster_than_reader, retention_before_the_reader},
          set(of::topic, "config.retention.ms", "-1")},
      Fix{{wrong_clock, retention_by_size_or_age}, set(of::topic, "config.message.timestamp.type", "LogAppendTime")},
      Fix{{time_refused}, set(of::topic, "config.message.timestamp.type", "LogAppendTime")},
      Fix{{time_refused}, set(of::topic, "config.message.timestamp.after.max.ms", "9223372036854775807")},
      Fix{{disk_full}, set(of::cluster, "disk.capacity", to::ten_times_the_disk).only_if(when::has_disk_capacity)},
      Fix{{disk_full}, set(of::largest_topic, "config", to::quarter_of_the_disk).only_if(when::has_disk_capacity)}
          .with(lower(of::cluster, "config.log.retention.check.interval.ms", "10000"))
          .risks("risk.retention"),
      Fix{{retention_faster_than_reader, retention_before_the_reader},
          set(of::topic, "config.retention.ms", to::ten_times_the_retention)},
      Fix{{retention_by_size_or_age, retention_faster_than_reader}, set(of::topic, "config.retention.bytes", "-1")},
  };
  return kFixes;
}

}  // namespace kafkasim::sim::fixes
