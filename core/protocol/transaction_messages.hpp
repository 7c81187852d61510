// The requests and responses of transactions, with Kafka's field names. InitProducerId is in data_messages.hpp, and
// FindCoordinator is in group_messages.hpp.
#pragma once

#include <cstdint>
#include <vector>

#include "core/base/error_code.hpp"
#include "core/base/fields.hpp"
#include "core/base/ids.hpp"
#include "core/protocol/group_messages.hpp"

namespace kafkasim {

/// A client sends it for one transaction (v3). A broker sends it for the transactions of its clients (v4, KIP-890).
struct AddPartitionsToTxnRequest {
  struct Transaction {
    TransactionalId transactional_id;
    ProducerId producer_id;
    ProducerEpoch producer_epoch;
    bool verify_only = false;  // only check that the partitions are in the transaction
    std::vector<TopicPartition> partitions;
    friend bool operator==(const Transaction&, const Transaction&) = default;
    FIELDS(transactional_id, producer_id, producer_epoch, verify_only, partitions)
  };
  std::vector<Transaction> transactions;
  bool from_broker = false;
  friend bool operator==(const AddPartitionsToTxnRequest&, const AddPartitionsToTxnRequest&) = default;
  FIELDS(transactions, from_broker)
};

struct AddPartitionsToTxnResponse {
  struct Partition {
    TopicPartition partition;
    ErrorCode error = ErrorCode::NONE;
    friend bool operator==(const Partition&, const Partition&) = default;
    FIELDS(partition, error)
  };
  struct Transaction {
    TransactionalId transactional_id;
    std::vector<Partition> partitions;
    friend bool operator==(const Transaction&, const Transaction&) = default;
    FIELDS(transactional_id, partitions)
  };
  std::vector<Transaction> transactions;  // in the order of the request
  friend bool operator==(const AddPartitionsToTxnResponse&, const AddPartitionsToTxnResponse&) = default;
  FIELDS(transactions)
};

/// Adds the group's partition of the offsets topic. Clients of transaction.version 2 do not send it (KIP-890).
struct AddOffsetsToTxnRequest {
  TransactionalId transactional_id;
  ProducerId producer_id;
  ProducerEpoch producer_epoch;
  GroupId group;
  friend bool operator==(const AddOffsetsToTxnRequest&, const AddOffsetsToTxnRequest&) = default;
  FIELDS(transactional_id, producer_id, producer_epoch, group)
};

struct AddOffsetsToTxnResponse {
  ErrorCode error = ErrorCode::NONE;
  friend bool operator==(const AddOffsetsToTxnResponse&, const AddOffsetsToTxnResponse&) = default;
  FIELDS(error)
};

struct EndTxnRequest {
  TransactionalId transactional_id;
  ProducerId producer_id;
  ProducerEpoch producer_epoch;
  bool committed = false;  // true commits the transaction, false aborts it
  /// EndTxn v5 (transaction.version 2): each transaction has its own epoch, and the response carries the next one.
  bool bumps_epoch = false;
  friend bool operator==(const EndTxnRequest&, const EndTxnRequest&) = default;
  FIELDS(transactional_id, producer_id, producer_epoch, committed, bumps_epoch)
};

struct EndTxnResponse {
  ErrorCode error = ErrorCode::NONE;
  ProducerId producer_id;  // both unknown unless the epoch was bumped
  ProducerEpoch producer_epoch;
  friend bool operator==(const EndTxnResponse&, const EndTxnResponse&) = default;
  FIELDS(error, producer_id, producer_epoch)
};

/// A transaction coordinator sends it to the leaders of the partitions in a transaction (R4.14).
struct WriteTxnMarkersRequest {
  struct Marker {
    ProducerId producer_id;
    ProducerEpoch producer_epoch;
    CoordinatorEpoch coordinator_epoch;
    bool commit = false;
    std::int32_t transaction_version = 0;
    std::vector<TopicPartition> partitions;
    friend bool operator==(const Marker&, const Marker&) = default;
    FIELDS(producer_id, producer_epoch, coordinator_epoch, commit, transaction_version, partitions)
  };
  std::vector<Marker> markers;
  friend bool operator==(const WriteTxnMarkersRequest&, const WriteTxnMarkersRequest&) = default;
  FIELDS(markers)
};

struct WriteTxnMarkersResponse {
  struct Marker {
    ProducerId producer_id;
    std::vector<AddPartitionsToTxnResponse::Partition> partitions;
    friend bool operator==(const Marker&, const Marker&) = default;
    FIELDS(producer_id, partitions)
  };
  std::vector<Marker> markers;  // in the order of the request
  friend bool operator==(const WriteTxnMarkersResponse&, const WriteTxnMarkersResponse&) = default;
  FIELDS(markers)
};

/// Sends offsets to the group coordinator. They take effect when the transaction commits (R4.12).
struct TxnOffsetCommitRequest {
  TransactionalId transactional_id;
  GroupId group;
  ProducerId producer_id;
  ProducerEpoch producer_epoch;
  Generation generation;  // unknown: without group metadata (before KIP-447)
  MemberId member_id;
  std::vector<OffsetCommitRequest::Partition> partitions;
  bool adds_partitions = false;  // v5: as in ProduceRequest
  std::string group_instance_id{};
  friend bool operator==(const TxnOffsetCommitRequest&, const TxnOffsetCommitRequest&) = default;
  FIELDS(transactional_id, group, producer_id, producer_epoch, generation, member_id, partitions, adds_partitions,
         group_instance_id)
};

struct TxnOffsetCommitResponse {
  ErrorCode error = ErrorCode::NONE;  // all partitions fail or succeed together here
  friend bool operator==(const TxnOffsetCommitResponse&, const TxnOffsetCommitResponse&) = default;
  FIELDS(error)
};

}  // namespace kafkasim
