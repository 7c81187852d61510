// The messages of ZooKeeper mode: between the controller and the brokers, and between a broker and ZooKeeper.
#pragma once

#include <cstdint>
#include <vector>

#include "core/base/error_code.hpp"
#include "core/base/fields.hpp"
#include "core/base/ids.hpp"
#include "core/base/time.hpp"
#include "core/protocol/decision.hpp"
#include "core/protocol/metadata_records.hpp"

namespace kafkasim {

// --- between the controller and the brokers --------------------------------------------------------------------------

/// The content of each request that the controller sends to a broker (ZK-7).
struct ControllerCommand {
  BrokerId controller_id;
  std::int32_t controller_epoch = 0;
  BrokerEpoch broker_epoch;  // of the receiver; unknown before KIP-380
  /// All brokers and topics, but only the partitions that the request is about.
  MetadataImage metadata;
  friend bool operator==(const ControllerCommand&, const ControllerCommand&) = default;
  FIELDS(controller_id, controller_epoch, broker_epoch, metadata)
};

/// Tells a broker which of its replicas lead and which follow.
struct LeaderAndIsrRequest {
  ControllerCommand command;
  friend bool operator==(const LeaderAndIsrRequest&, const LeaderAndIsrRequest&) = default;
  FIELDS(command)
};

struct LeaderAndIsrResponse {
  ErrorCode error = ErrorCode::NONE;
  friend bool operator==(const LeaderAndIsrResponse&, const LeaderAndIsrResponse&) = default;
  FIELDS(error)
};

/// Updates the metadata cache, from which a broker answers clients.
struct UpdateMetadataRequest {
  ControllerCommand command;
  bool complete = false;  // it has all partitions
  friend bool operator==(const UpdateMetadataRequest&, const UpdateMetadataRequest&) = default;
  FIELDS(command, complete)
};

struct UpdateMetadataResponse {
  ErrorCode error = ErrorCode::NONE;
  friend bool operator==(const UpdateMetadataResponse&, const UpdateMetadataResponse&) = default;
  FIELDS(error)
};

/// Tells a broker to stop fetching these partitions, or to delete its replicas of them.
struct StopReplicaRequest {
  ControllerCommand command;
  bool delete_partitions = false;
  friend bool operator==(const StopReplicaRequest&, const StopReplicaRequest&) = default;
  FIELDS(command, delete_partitions)
};

struct StopReplicaResponse {
  ErrorCode error = ErrorCode::NONE;
  friend bool operator==(const StopReplicaResponse&, const StopReplicaResponse&) = default;
  FIELDS(error)
};

/// A broker asks the controller to move its leaderships to other brokers (ZK-10).
struct ControlledShutdownRequest {
  BrokerId broker_id;
  BrokerEpoch broker_epoch;
  friend bool operator==(const ControlledShutdownRequest&, const ControlledShutdownRequest&) = default;
  FIELDS(broker_id, broker_epoch)
};

struct ControlledShutdownResponse {
  ErrorCode error = ErrorCode::NONE;
  std::int32_t remaining_partitions = 0;  // replicated partitions that the broker still leads
  friend bool operator==(const ControlledShutdownResponse&, const ControlledShutdownResponse&) = default;
  FIELDS(error, remaining_partitions)
};

// --- between a broker and ZooKeeper ----------------------------------------------------------------------------------

using SessionId = Id<struct SessionIdTag, std::int64_t>;

/// The znodes that brokers watch.
struct WatchedNodes {
  std::int64_t version = -1;  // grows with each change of these znodes
  BrokerId controller;        // /controller; unknown if the znode does not exist
  std::int32_t controller_epoch = 0;
  /// /brokers/ids and /config. A broker without a znode is `fenced`. There are no partitions.
  MetadataImage metadata;
  std::int64_t isr_notifications = 0;  // the number of znodes that were ever created in /isr_change_notification
  friend bool operator==(const WatchedNodes&, const WatchedNodes&) = default;
  FIELDS(version, controller, controller_epoch, metadata, isr_notifications)
};

/// Creates or renews a session. The server responds when a watched znode has changed, or after `max_wait`. The
/// response thus stands for both the answer to a ping and the notification of a watch.
struct ZooKeeperPingRequest {
  BrokerId broker_id;
  SessionId session;  // unknown: create one
  Duration timeout{};
  std::int64_t seen_version = -1;
  Duration max_wait{};
  friend bool operator==(const ZooKeeperPingRequest&, const ZooKeeperPingRequest&) = default;
  FIELDS(broker_id, session, timeout, seen_version, max_wait)
};

struct ZooKeeperPingResponse {
  SessionId session;  // unknown: the session has expired
  WatchedNodes nodes;
  friend bool operator==(const ZooKeeperPingResponse&, const ZooKeeperPingResponse&) = default;
  FIELDS(session, nodes)
};

/// Reads or writes znodes. A client may repeat any operation after it has lost its connection.
struct ZooKeeperOperationRequest {
  enum class Kind : std::uint8_t {
    register_broker,    // creates /brokers/ids/N from the RegisterBrokerRecord, or updates it if the session owns it
    create_controller,  // creates /controller and increments /controller_epoch
    read,               // returns all metadata
    write,              // a partition is written only if its partition epoch is the next one
    notify_isr_change,  // creates a znode in /isr_change_notification
    allocate_producer_ids,  // takes the next block
    close_session,
  };
  Kind kind = Kind::read;
  SessionId session{};
  std::int32_t controller_epoch = -1;  // of a write by the controller
  std::vector<MetadataRecord> records{};
  std::vector<TopicPartition> unclean{};  // ascending: the partitions in `records` with an unclean election
  Decision decision = Decision::none;     // the reason for a write
  BrokerId subject{};                     // Decided::broker
  friend bool operator==(const ZooKeeperOperationRequest&, const ZooKeeperOperationRequest&) = default;
  FIELDS(kind, session, controller_epoch, records, unclean, decision, subject)
};

struct ZooKeeperOperationResponse {
  enum class Result : std::uint8_t { ok, node_exists };
  Result result = Result::ok;
  std::int64_t number = 0;                   // the broker epoch, the controller epoch or the first producer id
  MetadataImage metadata{};                  // of a read
  std::vector<TopicPartition> conflicts{};   // ascending: not written, because the znode has another version
  std::vector<TopicPartition> superseded{};  // ascending: not written, because a later controller has written them
  friend bool operator==(const ZooKeeperOperationResponse&, const ZooKeeperOperationResponse&) = default;
  FIELDS(result, number, metadata, conflicts, superseded)
};

}  // namespace kafkasim
