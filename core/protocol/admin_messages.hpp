// An operator's requests: to any broker, which forwards them to the controller (KIP-590), or to a partition's leader or
// a group's coordinator.
#pragma once

#include <optional>
#include <vector>

#include "core/base/error_code.hpp"
#include "core/base/fields.hpp"
#include "core/base/ids.hpp"
#include "core/base/time.hpp"
#include "core/protocol/broker_settings.hpp"
#include "core/protocol/config.hpp"

namespace kafkasim {

/// R2.48. Answers per partition; KIP-460.
struct ElectLeadersRequest {
  bool unclean = false;  // else preferred
  std::vector<TopicPartition> partitions;
  friend bool operator==(const ElectLeadersRequest&, const ElectLeadersRequest&) = default;
  FIELDS(unclean, partitions)
};

struct ElectLeadersResponse {
  struct Partition {
    TopicPartition partition;
    ErrorCode error = ErrorCode::NONE;
    friend bool operator==(const Partition&, const Partition&) = default;
    FIELDS(partition, error)
  };
  ErrorCode error = ErrorCode::NONE;  // of the whole request
  std::vector<Partition> partitions;
  friend bool operator==(const ElectLeadersResponse&, const ElectLeadersResponse&) = default;
  FIELDS(error, partitions)
};

/// One topic. An assignment, or numbers for the placer (R3.32).
struct CreateTopicsRequest {
  TopicId topic;
  TopicConfig config;
  std::int32_t num_partitions = 1;
  std::int32_t replication_factor = 1;
  std::vector<std::vector<BrokerId>> assignments;
  bool invalid_config = false;  // it names a setting, or a value, that no topic may have
  bool automatic = false;       // a broker sends it because a client asked for the metadata of the topic
  friend bool operator==(const CreateTopicsRequest&, const CreateTopicsRequest&) = default;
  FIELDS(topic, config, num_partitions, replication_factor, assignments, invalid_config, automatic)
};

struct CreateTopicsResponse {
  ErrorCode error = ErrorCode::NONE;
  friend bool operator==(const CreateTopicsResponse&, const CreateTopicsResponse&) = default;
  FIELDS(error)
};

/// One topic. The response does not wait until the brokers have deleted its logs.
struct DeleteTopicsRequest {
  TopicId topic;
  friend bool operator==(const DeleteTopicsRequest&, const DeleteTopicsRequest&) = default;
  FIELDS(topic)
};

struct DeleteTopicsResponse {
  ErrorCode error = ErrorCode::NONE;
  friend bool operator==(const DeleteTopicsResponse&, const DeleteTopicsResponse&) = default;
  FIELDS(error)
};

/// Removes the registration of a broker. Only KRaft mode has this request (KIP-631).
struct UnregisterBrokerRequest {
  BrokerId broker;
  friend bool operator==(const UnregisterBrokerRequest&, const UnregisterBrokerRequest&) = default;
  FIELDS(broker)
};

struct UnregisterBrokerResponse {
  ErrorCode error = ErrorCode::NONE;
  friend bool operator==(const UnregisterBrokerResponse&, const UnregisterBrokerResponse&) = default;
  FIELDS(error)
};

/// R2.49: these partitions get other replicas. None: moves that are under way are taken back.
struct AlterPartitionReassignmentsRequest {
  std::vector<TopicPartition> partitions;
  std::vector<BrokerId> replicas;
  friend bool operator==(const AlterPartitionReassignmentsRequest&,
                         const AlterPartitionReassignmentsRequest&) = default;
  FIELDS(partitions, replicas)
};

struct AlterPartitionReassignmentsResponse {
  ErrorCode error = ErrorCode::NONE;  // of the whole request
  std::vector<ErrorCode> partitions;  // in its order
  friend bool operator==(const AlterPartitionReassignmentsResponse&,
                         const AlterPartitionReassignmentsResponse&) = default;
  FIELDS(error, partitions)
};

/// One topic, to `count` partitions in all; the new ones are placed with the topic's replication factor.
struct CreatePartitionsRequest {
  TopicId topic;
  std::int32_t count = 0;
  std::vector<std::vector<BrokerId>> assignments;  // of the new ones; empty: by the placer
  friend bool operator==(const CreatePartitionsRequest&, const CreatePartitionsRequest&) = default;
  FIELDS(topic, count, assignments)
};

struct CreatePartitionsResponse {
  ErrorCode error = ErrorCode::NONE;
  friend bool operator==(const CreatePartitionsResponse&, const CreatePartitionsResponse&) = default;
  FIELDS(error)
};

/// Settings of one topic, of one broker or of all; those without a value stay as they are.
struct IncrementalAlterConfigsRequest {
  TopicId topic;
  TopicConfig set;                   // those that it calls its own (TopicConfig::own)
  bool invalid_config = false;       // it names a setting, or a value, that no topic may have, or no running broker
  std::optional<BrokerId> broker{};  // instead of a topic; unknown: all of them
  DynamicSettings set_on_brokers{};
  std::uint32_t deleted = 0;  // of `set` or `set_on_brokers`, which has their defaults: they are no longer set
  GroupId group{};            // instead of a topic
  ConsumerGroupConfig set_on_group{};
  bool replaces_group = false;  // the settings that `set_on_group` lacks are deleted
  friend bool operator==(const IncrementalAlterConfigsRequest&, const IncrementalAlterConfigsRequest&) = default;
  FIELDS(topic, set, invalid_config, broker, set_on_brokers, deleted, group, set_on_group, replaces_group)
};

struct IncrementalAlterConfigsResponse {
  ErrorCode error = ErrorCode::NONE;
  friend bool operator==(const IncrementalAlterConfigsResponse&, const IncrementalAlterConfigsResponse&) = default;
  FIELDS(error)
};

/// Upgrades or downgrades metadata.version. Controllers do not register with each other in the simulator, so the
/// request also names the controller with the oldest version.
struct UpdateFeaturesRequest {
  Release metadata_version;
  BrokerId oldest_controller;
  Release oldest_version;
  friend bool operator==(const UpdateFeaturesRequest&, const UpdateFeaturesRequest&) = default;
  FIELDS(metadata_version, oldest_controller, oldest_version)
};

struct UpdateFeaturesResponse {
  ErrorCode error = ErrorCode::NONE;
  friend bool operator==(const UpdateFeaturesResponse&, const UpdateFeaturesResponse&) = default;
  FIELDS(error)
};

/// To the leader: nobody reads what lies below `before` any more. Unknown: all up to the high watermark.
struct DeleteRecordsRequest {
  TopicPartition partition;
  Offset before;
  Duration timeout{};  // for the followers to have done the same
  friend bool operator==(const DeleteRecordsRequest&, const DeleteRecordsRequest&) = default;
  FIELDS(partition, before, timeout)
};

struct DeleteRecordsResponse {
  ErrorCode error = ErrorCode::NONE;
  Offset low_watermark;  // the lowest log start of all replicas
  friend bool operator==(const DeleteRecordsResponse&, const DeleteRecordsResponse&) = default;
  FIELDS(error, low_watermark)
};

/// To the coordinator: the group and its offsets are forgotten.
struct DeleteGroupsRequest {
  GroupId group;
  /// If it is not empty, this is Kafka's OffsetDelete: the group stays, and so do the offsets of subscribed topics.
  std::vector<TopicPartition> only{};
  friend bool operator==(const DeleteGroupsRequest&, const DeleteGroupsRequest&) = default;
  FIELDS(group, only)
};

struct DeleteGroupsResponse {
  ErrorCode error = ErrorCode::NONE;
  friend bool operator==(const DeleteGroupsResponse&, const DeleteGroupsResponse&) = default;
  FIELDS(error)
};

}  // namespace kafkasim
