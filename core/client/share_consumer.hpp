// A KafkaShareConsumer (KIP-932): it acquires records, and acknowledges each of them.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "core/base/boxed.hpp"
#include "core/base/fields.hpp"
#include "core/base/special_members.hpp"
#include "core/protocol/catalogue.hpp"
#include "core/protocol/config.hpp"
#include "core/protocol/effects.hpp"

namespace kafkasim::core {

class ClientMetadata;
namespace share {
class Client;  // share/client.hpp
}

/// One process with an application thread and a network thread. The network thread sends heartbeats and reads responses
/// also between calls. The application makes one call at a time, and waits for the effect that ends it.
class ShareConsumer {
 public:
  SPECIAL_MEMBERS(ShareConsumer);

  /// The consumer subscribes to `topics`, and joins the group at its first poll. `client_id` is "workers/1".
  ShareConsumer(NodeId self, std::string client_id, GroupId group, const ConsumerConfig& config,
                std::vector<TopicId> topics, std::vector<NodeId> bootstrap);

  // --- process ------------------------------------------------------------------------------------------------------
  void on_start(Turn& turn);
  void on_connected(ChannelId channel, Turn& turn);
  void on_disconnected(ChannelId channel, bool refused, Turn& turn);
  void on_response(ChannelId channel, Correlation correlation, Response&& response, Turn& turn);
  void on_written(ChannelId channel, Correlation correlation, Turn& turn);
  /// See NetworkClient::on_throttle(). The host calls it with the time 0 for a timer of TimerKind::throttle.
  void on_throttle(ChannelId channel, Duration time, Turn& turn);
  void on_timer(TimerKey key, Turn& turn);
  void on_shutdown(Turn& turn) { close(turn); }

  // --- the application ----------------------------------------------------------------------------------------------
  /// Ends with PollReturned, in this turn or later; PolledRecords::delivery_count is set. In implicit mode, the call
  /// accepts the records of the previous poll. In explicit mode, it throws IllegalStateException if one of them has no
  /// acknowledgement. Renewed records are returned again, with the same delivery count.
  void poll(Duration timeout, Turn& turn);
  /// acknowledge() for `count` records in a row. The next poll, commit or close sends the acknowledgements. Returns
  /// false for IllegalStateException: the mode is implicit, or a record is not in flight.
  bool acknowledge(TopicPartition partition, Offset first, std::int32_t count, AcknowledgeType type);
  /// Ends with CallReturned, which has the first of the exceptions that Kafka returns for the partitions. In implicit
  /// mode, both commits first accept the records of the previous poll.
  void commit_sync(std::int32_t call, Turn& turn);
  /// Does not block, and has no CallReturned. The notes ShareAcknowledgementsCompleted report the results.
  void commit_async(Turn& turn);
  /// Changes the subscription. The next regular heartbeat sends it.
  void subscribe(std::vector<TopicId> topics, Turn& turn);
  /// Leaves the group. poll() throws IllegalStateException until the consumer subscribes again.
  void unsubscribe(Turn& turn);
  /// wakeup() and close(): a call in progress ends (PollReturned, or CallReturned with WakeupException). The consumer
  /// sends its acknowledgements, closes its share sessions and leaves the group. Ends with ClientClosed.
  void close(Turn& turn);

  // --- views --------------------------------------------------------------------------------------------------------
  NodeId id() const { return self_; }
  const ConsumerConfig& config() const;
  bool closed() const;
  bool subscribed() const;
  /// Ascending.
  const std::vector<TopicPartition>& assignment() const;
  /// 0 while the consumer is not a member.
  std::int32_t member_epoch() const;
  const ClientMetadata& metadata() const;
  /// The records that poll() has returned and that have no acknowledgement yet.
  std::vector<PolledRecords> unacknowledged() const;
  /// The batches that the consumer has fetched and may still return from poll().
  std::vector<PayloadId> fetched() const;
  /// The consumer is a member, holds no records, and has no acknowledgement without a result.
  bool idle() const;

  friend bool operator==(const ShareConsumer& a, const ShareConsumer& b) { return a.equals(b); }
  FIELDS(self_, client_)

 private:
  bool equals(const ShareConsumer& other) const;

  NodeId self_;
  Boxed<share::Client> client_;
};

}  // namespace kafkasim::core
