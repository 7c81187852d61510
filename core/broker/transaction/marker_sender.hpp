// Sends a transaction coordinator's markers to the partition leaders (Kafka's TransactionMarkerChannelManager).
#pragma once

#include <cstdint>
#include <map>
#include <vector>

#include "core/base/fields.hpp"
#include "core/broker/transaction/broker_sender.hpp"
#include "core/transaction/coordinator.hpp"

namespace kafkasim::core {

/// Sends each marker to the leader that this broker knows. It retries until the partition has the marker or the
/// coordinator no longer needs it (R4.14), with pauses once the leader has refused it for 50 ms. New markers,
/// responses and failed requests wake the thread. While a marker has no leader or a Complete record must be written
/// again, the thread also wakes after 30 s. A metadata change ends only a pause, so a partition without a leader may
/// wait that long.
class MarkerSender {
 public:
  MarkerSender();

  /// Whether run() is due, because an event has woken the thread or there are new markers.
  bool awake(const TransactionCoordinator& coordinator, const MetadataImage& image) const {
    return awake_ || coordinator.has_markers() || (paused_ && image.end != metadata_end_);
  }
  /// Runs one iteration of the thread: sends the markers that are due.
  void run(TransactionCoordinator& coordinator, const MetadataImage& image, Turn& turn);
  /// Ensures that the thread wakes again. The failed write of a Complete record does not wake it.
  void retry_later(Turn& turn);

  /// Whether this is one of the sender's connections. The broker passes only their events to the functions below.
  bool owns(ChannelId channel) const { return sender_.owns(channel); }
  void on_connected(ChannelId channel, Turn& turn) { sender_.on_connected(channel, turn); }
  void on_disconnected(ChannelId channel, bool refused, Turn& turn);
  /// `response` may be null only if it matches no request in flight.
  void on_response(ChannelId channel, Correlation correlation, const WriteTxnMarkersResponse* response,
                   TransactionCoordinator& coordinator, Turn& turn);
  void on_timer(TimerKey key, Turn& turn);

  friend bool operator==(const MarkerSender&, const MarkerSender&) = default;
  FIELDS(sender_, waiting_, in_flight_, next_tag_, wake_at_, metadata_end_, awake_, paused_)

 private:
  void requeue(const std::vector<std::int64_t>& tags);
  void sleep_until(Instant time, Turn& turn);

  BrokerSender sender_;
  std::vector<PendingMarker> waiting_;  // not sent; each lists only the partitions that still need the marker
  std::map<std::int64_t, std::vector<PendingMarker>> in_flight_;  // by the tag of the request
  std::int64_t next_tag_ = 1;
  Instant wake_at_ = kNever;       // the end of the sleep or pause; kNever while the thread is idle
  std::int64_t metadata_end_ = 0;  // at the last run()
  bool awake_ = false;
  bool paused_ = false;  // before it retries refused markers
};

}  // namespace kafkasim::core
