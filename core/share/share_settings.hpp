// The effective settings of share groups: those of the group where it has them, and otherwise those of the broker.
#pragma once

#include <cstdint>

#include "core/base/fields.hpp"
#include "core/base/id_map.hpp"
#include "core/base/ids.hpp"
#include "core/protocol/share_config.hpp"

namespace kafkasim::core {

/// The members have the meaning that ShareBrokerConfig and ShareGroupConfig describe.
struct ShareGroupSettings {
  Duration heartbeat_interval{};
  Duration session_timeout{};
  Duration assignment_interval{};
  Duration record_lock_duration{};
  std::int32_t delivery_count_limit = 0;
  std::int32_t partition_max_record_locks = 0;
  std::int32_t max_size = 0;
  ShareOffsetReset auto_offset_reset = ShareOffsetReset::latest;
  Duration auto_offset_reset_duration{};
  bool read_committed = false;
  bool renew_acknowledge_enable = true;

  friend bool operator==(const ShareGroupSettings&, const ShareGroupSettings&) = default;
  FIELDS(heartbeat_interval, session_timeout, assignment_interval, record_lock_duration, delivery_count_limit,
         partition_max_record_locks, max_size, auto_offset_reset, auto_offset_reset_duration, read_committed,
         renew_acknowledge_enable)
};

struct ShareSettings {
  ShareBrokerConfig broker{};
  IdMap<GroupId, ShareGroupConfig> groups{};

  ShareGroupSettings of(GroupId group) const;

  friend bool operator==(const ShareSettings&, const ShareSettings&) = default;
  FIELDS(broker, groups)
};

}  // namespace kafkasim::core
