// The connections a broker opens: who owns which channel numbers and timers.
#pragma once

#include "core/network/network_client.hpp"

namespace kafkasim::core {

/// The broker's conversations with the controller; each has its own connection, as in Kafka, so that one may be dead
/// while another works. The value is the index of TimerKind::controller_channel.
enum class ControllerLink : std::int32_t {
  life_cycle,       // "heartbeat": registration and heartbeats
  alter_partition,  // "alter-partition"
  metadata,         // the Raft observer's fetches
  producer_ids,     // "forwarding": AllocateProducerIds
  forwarding,       // an operator's requests
};

inline constexpr ChannelId kControllerChannels = 200'000;
inline constexpr ChannelId kMarkerChannels = 260'000;        // to the leaders of transactions' partitions
inline constexpr ChannelId kVerificationChannels = 270'000;  // to transaction coordinators
inline constexpr ChannelId kShareStateChannels = 280'000;    // to share coordinators
inline constexpr ChannelId kFetcherChannels = 300'000;

/// The index of TimerKind::transaction. The first three are the coordinator's and its log's, as of TimerKind::group.
enum class TransactionTimer : std::int32_t {
  coordinator,
  log_loaded,
  write_expired,
  markers,         // the thread that sends them looks again
  marker_network,  // its connections
  verification,    // a first batch asks its coordinator again
  verification_network,
};

inline constexpr TimerKey kShareTimer{TimerKind::share, 0};         // all deadlines of ShareHost
inline constexpr TimerKey kShareNetworkTimer{TimerKind::share, 1};  // its connections

/// num.replica.fetchers is at most this here: it bounds the numbers of timers and channels.
inline constexpr std::int32_t kMaxFetchers = 64;

constexpr ChannelId channel_base(ControllerLink link) {
  return kControllerChannels + static_cast<std::int32_t>(link) * NetworkClient::kChannelSpan;
}
constexpr ChannelId fetcher_channel_base(std::int32_t fetcher) {
  return kFetcherChannels + fetcher * NetworkClient::kChannelSpan;
}
constexpr bool is_controller_channel(ChannelId channel) {
  return channel >= kControllerChannels &&
         channel < channel_base(ControllerLink::forwarding) + NetworkClient::kChannelSpan;
}
constexpr bool is_fetcher_channel(ChannelId channel) { return channel >= kFetcherChannels; }
constexpr std::int32_t fetcher_of(ChannelId channel) {
  return (channel - kFetcherChannels) / NetworkClient::kChannelSpan;
}
constexpr BrokerId leader_of(ChannelId channel) {
  return BrokerId{(channel - kFetcherChannels) % NetworkClient::kChannelSpan};
}

}  // namespace kafkasim::core
