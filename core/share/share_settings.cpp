#include "core/share/share_settings.hpp"

namespace kafkasim::core {

ShareGroupSettings ShareSettings::of(GroupId group) const {
  const auto found = groups.find(group);
  const ShareGroupConfig own = found == groups.end() ? ShareGroupConfig{} : found->second;
  return {.heartbeat_interval = own.heartbeat_interval.value_or(broker.heartbeat_interval),
          .session_timeout = own.session_timeout.value_or(broker.session_timeout),
          .assignment_interval = own.assignment_interval.value_or(broker.assignment_interval),
          .record_lock_duration = own.record_lock_duration.value_or(broker.record_lock_duration),
          .delivery_count_limit = own.delivery_count_limit.value_or(broker.delivery_count_limit),
          .partition_max_record_locks = own.partition_max_record_locks.value_or(broker.partition_max_record_locks),
          .max_size = broker.max_size,
          .auto_offset_reset = own.auto_offset_reset,
          .auto_offset_reset_duration = own.auto_offset_reset_duration,
          .read_committed = own.read_committed,
          .renew_acknowledge_enable = own.renew_acknowledge_enable};
}

}  // namespace kafkasim::core
