// The verbs that send a request through an admin client.
// verb_definition.hpp explains the parts of a verb.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/protocol/broker_settings.hpp"
#include "sim/scenario/model/verb_definition.hpp"

namespace kafkasim::sim::verbs {

inline constexpr std::string_view kRewindsGroup = "a group can be set back to any record";

/// An admin request about partitions.
struct PartitionRequest : Action {
  std::vector<AssignedPartition> partitions;  // the number -1 means all partitions of the topic
};

/// An admin request about a topic.
struct TopicRequest : Action {
  TopicSpec topic;
};

/// An admin request about a consumer group.
struct GroupRequest : Action {
  std::string group;
};

struct Elect final : PartitionRequest {
  static constexpr Verb kVerb{.name = "elect", .weight = 90, .harmless = true, .admin_request = true};
  static constexpr Option kKeys[] = {
      {"timeline/*/elect", ValueKind::names, "",
       "Requests a leader election, like `kafka-leader-election.sh`. The value is a partition, a topic, or a list of "
       "them.",
       "{ at: 10s, elect: orders, type: preferred }"},
      {"timeline/*/elect/type", ValueKind::words, "preferred",
       "`preferred` moves the leadership to the first replica of the assignment, if that replica is in sync. `unclean` "
       "elects a live replica for a partition without a leader, even if it is not in sync. That can lose acknowledged "
       "records.",
       "unclean", "preferred unclean"},
      {"timeline/*/elect/gets", ValueKind::text, "", kGets, "ELECTION_NOT_NEEDED"},
  };

  bool unclean = false;

  void read(ActionReader& in);
  bool apply(World& world, std::size_t index) const;
};

struct CreateTopic final : TopicRequest {
  static constexpr Verb kVerb{
      .name = "create_topic", .weight = 90, .harmless = true, .admin_request = true, .no_aftermath = true};
  static constexpr Option kKeys[] = {
      {"timeline/*/create_topic", ValueKind::name, "",
       "Creates a topic with this name. Clients in the scenario can refer to the topic before it exists.",
       "{ at: 10s, create_topic: refunds, partitions: 6 }"},
      {"timeline/*/create_topic/partitions", ValueKind::count, "1",
       "The number of partitions. The broker setting `num.partitions` changes the default.", "6", "", 1, 10000},
      {"timeline/*/create_topic/replication.factor", ValueKind::count, "3, or the number of brokers",
       "The number of replicas of each partition. The broker setting `default.replication.factor` changes the default.",
       "2", "", 1, 100},
      {"timeline/*/create_topic/assignment", ValueKind::free_form, "",
       "One list of broker ids for each partition, with the preferred leader first. It replaces `partitions` and "
       "`replication.factor`.",
       "[[1, 2, 3], [2, 3, 1]]", "[[1, 2, 3], [2, 3, 1]]"},
      {"timeline/*/create_topic/config", ValueKind::config, "", "Kafka topic settings.", "{ cleanup.policy: compact }",
       "topic"},
      {"timeline/*/create_topic/gets", ValueKind::text, "", kGets, "TOPIC_ALREADY_EXISTS"},
  };

  void read(ActionReader& in);
  bool apply(World& world, std::size_t index) const;
};

/// `topic.partitions` is the new total. `topic.assignment` has only the new partitions.
struct AddPartitions final : TopicRequest {
  static constexpr Verb kVerb{.name = "add_partitions", .weight = 90, .admin_request = true};
  static constexpr Option kKeys[] = {
      {"timeline/*/add_partitions", ValueKind::name, "", "Increases the number of partitions of this topic.",
       "{ at: 10s, add_partitions: orders, to: 6 }"},
      {"timeline/*/add_partitions/to", ValueKind::count, "", "The new total number of partitions. It is required.", "6",
       "", 1, 10000},
      {"timeline/*/add_partitions/assignment", ValueKind::free_form, "",
       "One list of broker ids for each new partition, with the preferred leader first.", "[[1, 2, 3]]", "[[1, 2, 3]]"},
      {"timeline/*/add_partitions/gets", ValueKind::text, "", kGets, "INVALID_PARTITIONS"},
  };

  void read(ActionReader& in);
  bool apply(World& world, std::size_t index) const;
};

/// Changes a topic, unless `broker` is set. `topic.invalid_config` applies in both cases.
struct AlterConfig final : TopicRequest {
  static constexpr Verb kVerb{.name = "alter_config", .weight = 90, .admin_request = true};
  static constexpr Option kKeys[] = {
      {"timeline/*/alter_config", ValueKind::text, "",
       "Changes settings without a restart, like `kafka-configs.sh --alter`. The value is a topic, a consumer "
       "group, `broker N` or `all brokers`.",
       "{ at: 10s, alter_config: orders, set: { min.insync.replicas: 3 } }"},
      {"timeline/*/alter_config/set", ValueKind::config, "",
       "The new topic settings, group settings (`consumer.*`) or dynamic broker settings. This key is required. To "
       "change "
       "other settings of a broker or a client, use `restart` with `config`.",
       "{ retention.ms: 60000 }", "altered"},
      {"timeline/*/alter_config/gets", ValueKind::text, "", kGets, "INVALID_CONFIG"},
  };

  std::vector<std::string> settings;  // the names; the values are in `topic.config` or in a member below
  std::optional<int> broker;          // -1: all brokers
  DynamicSettings set_on_brokers;
  std::string group;
  ConsumerGroupConfig set_on_group;

  void read(ActionReader& in);
  bool apply(World& world, std::size_t index) const;
};

struct Reassign final : PartitionRequest {
  static constexpr Verb kVerb{.name = "reassign", .weight = 90, .admin_request = true};
  static constexpr Option kKeys[] = {
      {"timeline/*/reassign", ValueKind::names, "",
       "Moves replicas to other brokers, like `kafka-reassign-partitions.sh`. The value is a partition, a topic, or a "
       "list of them. The new replicas catch up before the old ones are removed. The entry is complete when the "
       "controller has accepted the request.",
       "{ at: 10s, reassign: orders-0, to: [2, 3, 4] }"},
      {"timeline/*/reassign/to", ValueKind::free_form, "",
       "The broker ids of the new replicas, with the preferred leader first. The entry needs `to`, `throttle` or "
       "`cancel`.",
       "[2, 3, 4]", "[2, 3, 1]"},
      {"timeline/*/reassign/cancel", ValueKind::boolean, "false",
       "Cancels a reassignment that is in progress, and removes the throttle.", "true"},
      {"timeline/*/reassign/throttle", ValueKind::free_form, "",
       "Limits the replication traffic of the moving partitions on each broker, like `--throttle`. A later entry "
       "changes the rate. The throttle outlasts the reassignment until an entry with `throttle: none` removes it.",
       "10MB/s", "10MB/s"},
      {"timeline/*/reassign/gets", ValueKind::text, "", kGets, "ok"},
  };

  std::vector<int> replicas;             // empty: cancels the reassignment, unless there is a throttle
  std::optional<std::int64_t> throttle;  // bytes per second; kUnlimited removes the throttle

  std::string_view needs_history(const Scenario& /*scenario*/) const override {
    return "a new replica copies the log from its start";
  }
  void read(ActionReader& in);
  bool apply(World& world, std::size_t index) const;
};

struct DeleteTopic final : TopicRequest {
  static constexpr Verb kVerb{.name = "delete_topic", .weight = 92, .admin_request = true};
  static constexpr Option kKeys[] = {
      {"timeline/*/delete_topic", ValueKind::name, "",
       "Deletes this topic with its records and its committed offsets. A client that still uses the topic creates it "
       "again, unless `auto.create.topics.enable` is false.",
       "{ at: 10s, delete_topic: payments }"},
      {"timeline/*/delete_topic/gets", ValueKind::text, "", kGets, "UNKNOWN_TOPIC_OR_PARTITION"},
  };

  std::string_view needs_history(const Scenario& /*scenario*/) const override {
    return "the records of a deleted topic are counted when it is deleted";
  }
  void read(ActionReader& in);
  bool apply(World& world, std::size_t index) const;
};

/// The reader stores the rack and the settings of the new broker in ClusterSpec. The broker is the entry's target.
struct AddBroker final : Action {
  static constexpr Verb kVerb{.name = "add_broker",
                              .weight = 90,
                              .words = {"is added to the cluster", "are added to the cluster"},
                              .harmless = true,
                              .ok_when_done = true};
  static constexpr Option kKeys[] = {
      {"timeline/*/add_broker", ValueKind::count, "",
       "Starts a new broker with this id and an empty disk. No existing partition moves to it. The entry is complete "
       "when the broker is unfenced.",
       "{ at: 10s, add_broker: 7, rack: a }", "", 1, kFirstZooKeeperId - 1},
      {"timeline/*/add_broker/rack", ValueKind::name, "",
       "The rack of the new broker. It is required if the cluster has racks.", "a"},
      {"timeline/*/add_broker/config", ValueKind::config, "", "Kafka broker settings that override `cluster.config`.",
       "{ num.replica.fetchers: 4 }", "broker"},
      {"timeline/*/add_broker/gets", ValueKind::text, "", kNoResult, "ok"},
  };

  static void read(ActionReader& in);
  static bool apply(World& world, std::size_t index);
};

/// The broker is the entry's target.
struct RemoveBroker final : Action {
  static constexpr Verb kVerb{.name = "remove_broker", .weight = 92, .admin_request = true, .ok_when_done = true};
  static constexpr Option kKeys[] = {
      {"timeline/*/remove_broker", ValueKind::count, "",
       "Shuts the broker with this id down for good, and unregisters it like `kafka-cluster.sh unregister`. Its "
       "replicas are not moved, so `reassign` them first.",
       "{ at: 10s, remove_broker: 3 }", "", 0, kFirstZooKeeperId - 1},
      {"timeline/*/remove_broker/gets", ValueKind::text, "", kGets, "ok"},
  };

  static void read(ActionReader& in);
  static bool apply(World& world, std::size_t index);
};

struct Finalize final : Action {
  static constexpr Verb kVerb{.name = "finalize", .weight = 90, .admin_request = true, .no_aftermath = true};
  static constexpr Option kKeys[] = {
      {"timeline/*/finalize", ValueKind::text, "",
       "Upgrades or downgrades `metadata.version` to this release, like `kafka-features.sh`. Every registered broker "
       "and every controller must have at least this version. A downgrade fails if the metadata format has changed.",
       "{ at: 10s, finalize: \"4.3\" }"},
      {"timeline/*/finalize/gets", ValueKind::text, "", kGets, "INVALID_UPDATE_VERSION"},
  };

  kafkasim::Release version;

  void read(ActionReader& in);
  bool apply(World& world, std::size_t index) const;
};

struct DeleteRecords final : PartitionRequest {
  static constexpr Verb kVerb{.name = "delete_records", .weight = 90, .admin_request = true, .no_aftermath = true};
  static constexpr Option kKeys[] = {
      {"timeline/*/delete_records", ValueKind::names, "",
       "Advances the log start offset, like `kafka-delete-records.sh`. The value is a partition, a topic, or a list of "
       "them.",
       "{ at: 10s, delete_records: orders-0, before: 100 }"},
      {"timeline/*/delete_records/before", ValueKind::free_form, "",
       "The first offset to keep, or `end` for the high watermark. It is required.", "100", "100"},
      {"timeline/*/delete_records/gets", ValueKind::text, "", kGets, "OFFSET_OUT_OF_RANGE"},
  };

  std::int64_t before = 0;  // -1: the high watermark

  std::string_view needs_history(const Scenario& /*scenario*/) const override {
    return "records are deleted one by one, wherever a segment ends";
  }
  void read(ActionReader& in);
  bool apply(World& world, std::size_t index) const;
};

struct ResetOffsets final : GroupRequest {
  static constexpr Verb kVerb{.name = "reset_offsets", .weight = 90, .admin_request = true, .no_aftermath = true};
  static constexpr Option kKeys[] = {
      {"timeline/*/reset_offsets", ValueKind::name, "",
       "Sets the committed offsets of this group, like `kafka-consumer-groups.sh --reset-offsets`. The request fails "
       "if the group has members.",
       "[{ at: 10s, shutdown: billing }, { reset_offsets: billing, to: beginning }, { start: billing }]"},
      {"timeline/*/reset_offsets/offsets", ValueKind::free_form, "",
       "A map from partition to new offset. The entry needs either `offsets` or `to`.", "{ orders-0: 20 }",
       "{ orders-0: 20 }"},
      {"timeline/*/reset_offsets/to", ValueKind::free_form, "",
       "The new position in every partition: an offset, `beginning`, `end` or `timestamp TIME`. TIME with a sign is "
       "relative to now. TIME without a sign is counted from the start of the run.",
       "timestamp -5s", "timestamp -1h"},
      {"timeline/*/reset_offsets/topics", ValueKind::names, "",
       "With `to`. The topics or partitions to reset. The default is all topics of the group.", "[orders-0]"},
      {"timeline/*/reset_offsets/gets", ValueKind::text, "", kGets, "UNKNOWN_MEMBER_ID"},
  };

  SeekTarget target;

  std::string_view needs_history(const Scenario& /*scenario*/) const override {
    return target.offsets.empty() && target.to == SeekTarget::To::end ? "" : kRewindsGroup;
  }
  void read(ActionReader& in);
  bool apply(World& world, std::size_t index) const;
};

struct DeleteGroup final : GroupRequest {
  static constexpr Verb kVerb{.name = "delete_group", .weight = 90, .admin_request = true, .no_aftermath = true};
  static constexpr Option kKeys[] = {
      {"timeline/*/delete_group", ValueKind::name, "",
       "Deletes this group and its committed offsets, like `kafka-consumer-groups.sh --delete`. The request fails if "
       "the group has members.",
       "[{ at: 10s, shutdown: billing }, { delete_group: billing }]"},
      {"timeline/*/delete_group/gets", ValueKind::text, "", kGets, "NON_EMPTY_GROUP"},
  };

  std::string_view needs_history(const Scenario& /*scenario*/) const override { return kRewindsGroup; }
  void read(ActionReader& in);
  bool apply(World& world, std::size_t index) const;
};

struct Fence final : Action {
  static constexpr Verb kVerb{.name = "fence", .weight = 90, .admin_request = true, .no_aftermath = true};
  static constexpr Option kKeys[] = {
      {"timeline/*/fence", ValueKind::targets, "",
       "Fences the `transactional.id` of a producer, like `Admin.fenceProducers()`. The coordinator aborts the open "
       "transaction and bumps the producer epoch. This also works if the producer has crashed.",
       "{ at: 10s, fence: ledger }"},
      {"timeline/*/fence/gets", ValueKind::text, "", kGets, "ok"},
  };

  static void read(ActionReader& in);
  static bool apply(World& world, std::size_t index);
};

struct AbortTransaction final : PartitionRequest {
  static constexpr Verb kVerb{.name = "abort_transaction", .weight = 90, .admin_request = true, .no_aftermath = true};
  static constexpr Option kKeys[] = {
      {"timeline/*/abort_transaction", ValueKind::text, "",
       "Writes an abort marker for the oldest open transaction in this partition, like `kafka-transactions.sh abort`. "
       "The transaction coordinator is not informed. If the partition has no open transaction, the entries that wait "
       "for this one never run.",
       "[{ at: 10s, begin: ledger }, { send: ledger, records: 5 }, { abort_transaction: payments-0 }]"},
      {"timeline/*/abort_transaction/offset", ValueKind::count, "",
       "Selects the open transaction that starts at this offset, instead of the oldest one.", "120", "", 0},
      {"timeline/*/abort_transaction/gets", ValueKind::text, "", kGets, "ok"},
  };

  std::int64_t offset = -1;  // -1: the oldest open transaction

  void read(ActionReader& in);
  bool apply(World& world, std::size_t index) const;
};

inline constexpr VerbList<Elect, CreateTopic, AddPartitions, AlterConfig, Reassign, DeleteRecords, ResetOffsets,
                          DeleteGroup, Fence, AbortTransaction, DeleteTopic, AddBroker, RemoveBroker, Finalize>
    kAdminVerbs;

}  // namespace kafkasim::sim::verbs
