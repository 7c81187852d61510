// The channels, timers and fixed times of ZooKeeper mode.
#pragma once

#include <algorithm>
#include <cstdint>

#include "core/protocol/effects.hpp"

namespace kafkasim::core {

inline constexpr ChannelId kZooKeeperPingChannel = 100'000;
inline constexpr ChannelId kZooKeeperOperationChannel = 100'001;
inline constexpr ChannelId kCommandChannels = 110'000;  // from the controller to the brokers
inline constexpr ChannelId kControlledShutdownChannels = 120'000;
inline constexpr ChannelId kZooKeeperModeChannelsEnd = 130'000;

inline constexpr TimerKey kZooKeeperServerTimer{TimerKind::zookeeper, 0};
inline constexpr TimerKey kZooKeeperSessionTimer{TimerKind::zookeeper, 1};
inline constexpr TimerKey kControllerWorkTimer{TimerKind::zookeeper, 2};
inline constexpr TimerKey kControllerBalanceTimer{TimerKind::zookeeper, 3};
inline constexpr TimerKey kCommandTimer{TimerKind::zookeeper, 4};
inline constexpr TimerKey kControlledShutdownTimer{TimerKind::zookeeper, 5};
inline constexpr TimerKey kZooKeeperStageTimer{TimerKind::zookeeper, 6};  // ends a stage of a broker's start or stop
inline constexpr TimerKey kIsrNotificationTimer{TimerKind::zookeeper, 7};
inline constexpr TimerKey kApplyCommandTimer{TimerKind::zookeeper, 8};

/// ZooKeeper's default tickTime, which the zookeeper.properties of Kafka's distribution does not change.
inline constexpr Duration kZooKeeperTick = 3s;

/// A server grants a session timeout of 2 to 20 ticks (ZK-1).
constexpr Duration negotiated_timeout(Duration requested) {
  return std::clamp(requested, 2 * kZooKeeperTick, 20 * kZooKeeperTick);
}

/// The default of controller.socket.timeout.ms.
inline constexpr Duration kControllerSocketTimeout = 30s;

/// At time 0, each broker has a session with its own id, and this broker is the controller of this epoch.
inline constexpr BrokerId kFirstZooKeeperController{1};
inline constexpr std::int32_t kFirstControllerEpoch = 1;

/// A uniformly distributed duration below `bound`, which must be positive.
inline Duration random_below(Duration bound, Choice what, Turn& turn) {
  return Duration{static_cast<std::int64_t>(turn.choices.below(what, static_cast<std::uint64_t>(nanoseconds(bound))))};
}

}  // namespace kafkasim::core
