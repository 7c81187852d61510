// Records of the cluster metadata log, as the active controller commits them and brokers replay them (R3.34).
#pragma once

#include <cstddef>
#include <iterator>
#include <string>
#include <vector>

#include "core/base/fields.hpp"
#include "core/base/id_map.hpp"
#include "core/base/ids.hpp"
#include "core/base/shared_map.hpp"
#include "core/base/tagged_union.hpp"
#include "core/protocol/broker_settings.hpp"
#include "core/protocol/config.hpp"
#include "core/protocol/topic_incarnations.hpp"

namespace kafkasim {

/// One partition as the controller knows it.
struct PartitionRegistration {
  std::vector<BrokerId> replicas;  // [0] is preferred
  std::vector<BrokerId> isr;
  std::vector<BrokerId> elr;             // eligible leader replicas: out of the ISR, yet complete (KIP-966)
  std::vector<BrokerId> last_known_elr;  // at most one member
  BrokerId leader;                       // unknown = none
  LeaderEpoch leader_epoch{0};
  PartitionEpoch partition_epoch{0};
  bool recovering = false;           // leaderRecoveryState (KIP-704)
  std::vector<BrokerId> adding{};    // of `replicas`: a reassignment brings them (R2.49)
  std::vector<BrokerId> removing{};  // ... and takes these away once the others are in sync

  bool is_reassigning() const { return !adding.empty() || !removing.empty(); }
  /// The replicas that a reassignment adds do not count (OngoingReassignmentState.replicationFactor).
  std::ptrdiff_t replication_factor() const { return std::ssize(replicas) - std::ssize(adding); }
  bool is_under_replicated() const { return std::ssize(isr) < replication_factor(); }
  friend bool operator==(const PartitionRegistration&, const PartitionRegistration&) = default;
  FIELDS(replicas, isr, elr, last_known_elr, leader, leader_epoch, partition_epoch, recovering, adding, removing)
};

struct BrokerRegistration {
  BrokerEpoch epoch;
  std::uint64_t incarnation = 0;
  std::string rack;
  bool fenced = true;
  bool in_controlled_shutdown = false;
  std::vector<TopicPartition> offline_replicas{};  // ascending: replicas in its offline log directories (KIP-858)
  Release version{};                               // of its software; zero: the cluster's initial version

  bool has_offline(TopicPartition tp) const;
  friend bool operator==(const BrokerRegistration&, const BrokerRegistration&) = default;
  FIELDS(epoch, incarnation, rack, fenced, in_controlled_shutdown, offline_replicas, version)
};

struct RegisterBrokerRecord {
  BrokerId broker;
  BrokerRegistration registration;
  friend bool operator==(const RegisterBrokerRecord&, const RegisterBrokerRecord&) = default;
  FIELDS(broker, registration)
};

struct BrokerRegistrationChangeRecord {
  BrokerId broker;
  BrokerEpoch epoch;
  bool fenced = false;
  bool in_controlled_shutdown = false;
  std::vector<TopicPartition> offline_replicas{};  // as in the registration
  friend bool operator==(const BrokerRegistrationChangeRecord&, const BrokerRegistrationChangeRecord&) = default;
  FIELDS(broker, epoch, fenced, in_controlled_shutdown, offline_replicas)
};

struct TopicRecord {
  TopicId topic;
  TopicConfig config;
  friend bool operator==(const TopicRecord&, const TopicRecord&) = default;
  FIELDS(topic, config)
};

/// The whole partition, new or changed (PartitionRecord and PartitionChangeRecord in one: the values are the same).
struct PartitionRecord {
  TopicPartition partition;
  PartitionRegistration registration;
  friend bool operator==(const PartitionRecord&, const PartitionRecord&) = default;
  FIELDS(partition, registration)
};

/// Ids that a broker gets at a time (R4.1).
inline constexpr std::int32_t kProducerIdBlock = 1000;

struct ProducerIdsRecord {
  std::int64_t next_producer_id = 0;
  friend bool operator==(const ProducerIdsRecord&, const ProducerIdsRecord&) = default;
  FIELDS(next_producer_id)
};

/// Settings of a broker, or of all where it is unknown (ConfigRecord, of one request).
struct BrokerSettingsRecord {
  BrokerId broker;
  DynamicSettings set;
  std::uint32_t deleted = 0;  // see IncrementalAlterConfigsRequest
  friend bool operator==(const BrokerSettingsRecord&, const BrokerSettingsRecord&) = default;
  FIELDS(broker, set, deleted)
};

/// Settings of a consumer group that an operator has changed.
struct GroupSettingsRecord {
  GroupId group;
  ConsumerGroupConfig set;
  bool replaces = false;  // the settings that `set` lacks are deleted
  friend bool operator==(const GroupSettingsRecord&, const GroupSettingsRecord&) = default;
  FIELDS(group, set, replaces)
};

/// Deletes a topic with its partitions and settings.
struct RemoveTopicRecord {
  TopicId topic;
  friend bool operator==(const RemoveTopicRecord&, const RemoveTopicRecord&) = default;
  FIELDS(topic)
};

/// Removes a broker's registration. The broker stays in the replica lists of its partitions.
struct UnregisterBrokerRecord {
  BrokerId broker;
  friend bool operator==(const UnregisterBrokerRecord&, const UnregisterBrokerRecord&) = default;
  FIELDS(broker)
};

/// Finalizes a level of metadata.version.
struct FeatureLevelRecord {
  Release metadata_version;
  friend bool operator==(const FeatureLevelRecord&, const FeatureLevelRecord&) = default;
  FIELDS(metadata_version)
};

/// The first record that the leader of a quorum writes in its epoch. It changes no metadata.
struct LeaderChangeRecord {
  BrokerId leader;
  friend bool operator==(const LeaderChangeRecord&, const LeaderChangeRecord&) = default;
  FIELDS(leader)
};

using MetadataRecord = TaggedUnion<RegisterBrokerRecord, BrokerRegistrationChangeRecord, TopicRecord, PartitionRecord,
                                   ProducerIdsRecord, BrokerSettingsRecord, RemoveTopicRecord, UnregisterBrokerRecord,
                                   LeaderChangeRecord, FeatureLevelRecord, GroupSettingsRecord>;

/// What replaying the log up to `end` gives: the controller's truth, or a broker's view of it. Every process has one,
/// and they hardly ever differ or change.
struct MetadataImage {
  std::int64_t end = 0;  // offset after the last record replayed
  SharedMap<IdMap<BrokerId, BrokerRegistration>> brokers;
  SharedMap<IdMap<TopicId, TopicConfig>> topics;  // what a topic does not say itself follows `settings` of all
  SharedMap<IdMap<TopicPartition, PartitionRegistration>> partitions;
  SharedMap<IdMap<BrokerId, DynamicSettings>> settings;           // set by operators; of the unknown broker: on all
  SharedMap<IdMap<GroupId, ConsumerGroupConfig>> group_settings;  // set by operators
  TopicIncarnations incarnations;
  Release metadata_version{};  // zero: the cluster's initial version

  void replay(const MetadataRecord& record);
  const PartitionRegistration* partition(TopicPartition tp) const;
  const BrokerRegistration* broker(BrokerId id) const;
  /// Registered, not fenced, not in controlled shutdown: acceptable as a leader (R3.21).
  bool active(BrokerId id) const;
  std::int32_t partition_count(TopicId topic) const;
  /// min(min.insync.replicas, replicas of partition 0 of the topic) (R3.25).
  std::int32_t effective_min_isr(TopicId topic) const;
  /// A broker's settings: what was set on it goes before what was set on all, and that before its own file.
  BrokerConfig settings_of(BrokerId broker, const BrokerConfig& file) const;

  friend bool operator==(const MetadataImage&, const MetadataImage&) = default;
  FIELDS(end, brokers, topics, partitions, settings, group_settings, incarnations, metadata_version)
};

}  // namespace kafkasim
