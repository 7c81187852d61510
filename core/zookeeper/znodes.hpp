// The data that Kafka keeps in ZooKeeper, and the operations on it.
#pragma once

#include <cstdint>

#include "core/base/id_map.hpp"
#include "core/protocol/effects.hpp"

namespace kafkasim::core {

/// Each operation is committed at once, and emits the notes on committed changes.
class Znodes {
 public:
  Znodes() = default;
  /// The brokers of `initial` are registered, and kFirstZooKeeperController is the controller.
  Znodes(MetadataImage initial, std::int64_t next_producer_id);

  /// `client` is the broker that owns the session of the request. It does not handle Kind::close_session.
  ZooKeeperOperationResponse perform(const ZooKeeperOperationRequest& request, BrokerId client, Turn& turn);
  /// Deletes the ephemeral znodes of the session. `reason` has the broker of the session.
  void end_session(SessionId session, const Decided& reason, Turn& turn);

  const MetadataImage& image() const { return image_; }
  WatchedNodes watched() const;
  std::int64_t version() const { return version_; }

  friend bool operator==(const Znodes&, const Znodes&) = default;
  FIELDS(image_, owners_, session_ends_, writer_epochs_, controller_, controller_session_, controller_epoch_, version_,
         isr_notifications_, next_producer_id_)

 private:
  using Operation = ZooKeeperOperationRequest;
  using Outcome = ZooKeeperOperationResponse;

  Outcome register_broker(const Operation& request, Turn& turn);
  Outcome create_controller(SessionId session, BrokerId client);
  Outcome write(const Operation& request, BrokerId client, Turn& turn);
  std::optional<PartitionRecord> check(const PartitionRecord& record, std::int32_t controller_epoch,
                                       Outcome& outcome) const;
  Decided reason_for(const Operation& request, TopicPartition tp) const;
  void write_partition(const PartitionRecord& record, const Operation& request, Turn& turn);
  void write_other(const MetadataRecord& record, const Operation& request, Turn& turn);

  MetadataImage image_;
  IdMap<BrokerId, SessionId> owners_;                  // of the znodes in /brokers/ids
  IdMap<BrokerId, Decided> session_ends_;              // why each broker last lost its znode
  IdMap<TopicPartition, std::int32_t> writer_epochs_;  // the last controller epoch that wrote each partition
  BrokerId controller_;
  SessionId controller_session_;
  std::int32_t controller_epoch_ = 0;
  std::int64_t version_ = 0;
  std::int64_t isr_notifications_ = 0;
  std::int64_t next_producer_id_ = 0;
};

}  // namespace kafkasim::core
