// The settings of share groups (KIP-932): those of a broker, of one group, and of a share consumer.
#pragma once

#include <cstdint>
#include <optional>

#include "core/base/fields.hpp"
#include "core/base/time.hpp"

namespace kafkasim {

/// A part of BrokerConfig. The minimums and maximums restrict the settings of a group; the scenario reader checks them.
struct ShareBrokerConfig {
  Duration heartbeat_interval = 5s;                    // group.share.heartbeat.interval.ms
  Duration min_heartbeat_interval = 5s;                // group.share.min.heartbeat.interval.ms
  Duration max_heartbeat_interval = 15s;               // group.share.max.heartbeat.interval.ms
  Duration session_timeout = 45s;                      // group.share.session.timeout.ms
  Duration min_session_timeout = 45s;                  // group.share.min.session.timeout.ms
  Duration max_session_timeout = 60s;                  // group.share.max.session.timeout.ms
  Duration assignment_interval = 1s;                   // group.share.assignment.interval.ms
  Duration min_assignment_interval{};                  // group.share.min.assignment.interval.ms
  Duration max_assignment_interval = 15s;              // group.share.max.assignment.interval.ms
  Duration record_lock_duration = 30s;                 // group.share.record.lock.duration.ms
  Duration min_record_lock_duration = 15s;             // group.share.min.record.lock.duration.ms
  Duration max_record_lock_duration = 60s;             // group.share.max.record.lock.duration.ms
  std::int32_t delivery_count_limit = 5;               // group.share.delivery.count.limit
  std::int32_t min_delivery_count_limit = 2;           // group.share.min.delivery.count.limit
  std::int32_t max_delivery_count_limit = 10;          // group.share.max.delivery.count.limit
  std::int32_t partition_max_record_locks = 2000;      // group.share.partition.max.record.locks
  std::int32_t min_partition_max_record_locks = 100;   // group.share.min.partition.max.record.locks
  std::int32_t max_partition_max_record_locks = 4000;  // group.share.max.partition.max.record.locks
  std::int32_t max_size = 200;                         // group.share.max.size
  std::int32_t max_share_sessions = 2000;              // group.share.max.share.sessions
  std::int32_t state_topic_num_partitions = 50;        // share.coordinator.state.topic.num.partitions
  std::int32_t state_topic_replication_factor = 3;     // share.coordinator.state.topic.replication.factor
  std::int32_t state_topic_min_isr = 2;                // share.coordinator.state.topic.min.isr
  Duration state_write_timeout = 5s;                   // share.coordinator.write.timeout.ms
  Duration state_topic_prune_interval = 5min;          // share.coordinator.state.topic.prune.interval.ms

  friend bool operator==(const ShareBrokerConfig&, const ShareBrokerConfig&) = default;
  FIELDS(heartbeat_interval, min_heartbeat_interval, max_heartbeat_interval, session_timeout, min_session_timeout,
         max_session_timeout, assignment_interval, min_assignment_interval, max_assignment_interval,
         record_lock_duration, min_record_lock_duration, max_record_lock_duration, delivery_count_limit,
         min_delivery_count_limit, max_delivery_count_limit, partition_max_record_locks, min_partition_max_record_locks,
         max_partition_max_record_locks, max_size, max_share_sessions, state_topic_num_partitions,
         state_topic_replication_factor, state_topic_min_isr, state_write_timeout, state_topic_prune_interval)
};

enum class ShareOffsetReset : std::uint8_t { latest, earliest, by_duration };

/// The settings of one share group. Where an optional has no value, the setting of the broker applies.
struct ShareGroupConfig {
  std::optional<Duration> heartbeat_interval{};                   // share.heartbeat.interval.ms
  std::optional<Duration> session_timeout{};                      // share.session.timeout.ms
  std::optional<Duration> assignment_interval{};                  // share.assignment.interval.ms
  std::optional<Duration> record_lock_duration{};                 // share.record.lock.duration.ms
  std::optional<std::int32_t> delivery_count_limit{};             // share.delivery.count.limit
  std::optional<std::int32_t> partition_max_record_locks{};       // share.partition.max.record.locks
  ShareOffsetReset auto_offset_reset = ShareOffsetReset::latest;  // share.auto.offset.reset
  Duration auto_offset_reset_duration{};                          // the duration of by_duration
  bool read_committed = false;                                    // share.isolation.level is read_committed
  bool renew_acknowledge_enable = true;                           // share.renew.acknowledge.enable

  friend bool operator==(const ShareGroupConfig&, const ShareGroupConfig&) = default;
  FIELDS(heartbeat_interval, session_timeout, assignment_interval, record_lock_duration, delivery_count_limit,
         partition_max_record_locks, auto_offset_reset, auto_offset_reset_duration, read_committed,
         renew_acknowledge_enable)
};

/// A part of ConsumerConfig.
struct ShareConsumerConfig {
  bool explicit_acknowledgement = false;  // share.acknowledgement.mode is explicit
  bool record_limit = false;              // share.acquire.mode is record_limit

  friend bool operator==(const ShareConsumerConfig&, const ShareConsumerConfig&) = default;
  FIELDS(explicit_acknowledgement, record_limit)
};

}  // namespace kafkasim
