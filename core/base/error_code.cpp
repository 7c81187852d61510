#include "core/base/error_code.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

#include "core/base/error_names.hpp"
#include "core/base/invariant.hpp"

namespace kafkasim {
namespace {

enum class Retry { no, yes, refresh };

struct Row {
  ErrorCode code;
  std::string_view name;
  std::string_view exception;
  Retry retry;
};

// Which errors clients retry, and which make them refresh their metadata too (P-34).
constexpr Row kRows[] = {
    {ErrorCode::TRANSACTION_ABORTED, "TRANSACTION_ABORTED", "TransactionAbortedException", Retry::no},
    {ErrorCode::COMMIT_FAILED, "COMMIT_FAILED", "CommitFailedException", Retry::no},
    {ErrorCode::ILLEGAL_STATE, "ILLEGAL_STATE", "IllegalStateException", Retry::no},
    {ErrorCode::KAFKA_EXCEPTION, "KAFKA_EXCEPTION", "KafkaException", Retry::no},
    {ErrorCode::ILLEGAL_ARGUMENT, "ILLEGAL_ARGUMENT", "IllegalArgumentException", Retry::no},
    {ErrorCode::BUFFER_EXHAUSTED, "BUFFER_EXHAUSTED", "BufferExhaustedException", Retry::no},
    {ErrorCode::SERIALIZATION_FAILED, "SERIALIZATION_FAILED", "SerializationException", Retry::no},
    {ErrorCode::SERIALIZATION_TIMED_OUT, "SERIALIZATION_TIMED_OUT", "TimeoutException", Retry::no},
    {ErrorCode::DESERIALIZATION_FAILED, "DESERIALIZATION_FAILED", "RecordDeserializationException", Retry::no},
    {ErrorCode::UNKNOWN_SERVER_ERROR, "UNKNOWN_SERVER_ERROR", "UnknownServerException", Retry::no},
    {ErrorCode::NONE, "NONE", "", Retry::no},
    {ErrorCode::OFFSET_OUT_OF_RANGE, "OFFSET_OUT_OF_RANGE", "OffsetOutOfRangeException", Retry::no},
    {ErrorCode::CORRUPT_MESSAGE, "CORRUPT_MESSAGE", "CorruptRecordException", Retry::yes},
    {ErrorCode::UNKNOWN_TOPIC_OR_PARTITION, "UNKNOWN_TOPIC_OR_PARTITION", "UnknownTopicOrPartitionException",
     Retry::refresh},
    {ErrorCode::LEADER_NOT_AVAILABLE, "LEADER_NOT_AVAILABLE", "LeaderNotAvailableException", Retry::refresh},
    {ErrorCode::NOT_LEADER_OR_FOLLOWER, "NOT_LEADER_OR_FOLLOWER", "NotLeaderOrFollowerException", Retry::refresh},
    {ErrorCode::REQUEST_TIMED_OUT, "REQUEST_TIMED_OUT", "TimeoutException", Retry::yes},
    {ErrorCode::BROKER_NOT_AVAILABLE, "BROKER_NOT_AVAILABLE", "BrokerNotAvailableException", Retry::no},
    {ErrorCode::REPLICA_NOT_AVAILABLE, "REPLICA_NOT_AVAILABLE", "ReplicaNotAvailableException", Retry::refresh},
    {ErrorCode::MESSAGE_TOO_LARGE, "MESSAGE_TOO_LARGE", "RecordTooLargeException", Retry::no},
    {ErrorCode::STALE_CONTROLLER_EPOCH, "STALE_CONTROLLER_EPOCH", "ControllerMovedException", Retry::no},
    {ErrorCode::OFFSET_METADATA_TOO_LARGE, "OFFSET_METADATA_TOO_LARGE", "OffsetMetadataTooLarge", Retry::no},
    {ErrorCode::NETWORK_EXCEPTION, "NETWORK_EXCEPTION", "NetworkException", Retry::refresh},
    {ErrorCode::COORDINATOR_LOAD_IN_PROGRESS, "COORDINATOR_LOAD_IN_PROGRESS", "CoordinatorLoadInProgressException",
     Retry::yes},
    {ErrorCode::COORDINATOR_NOT_AVAILABLE, "COORDINATOR_NOT_AVAILABLE", "CoordinatorNotAvailableException", Retry::yes},
    {ErrorCode::NOT_COORDINATOR, "NOT_COORDINATOR", "NotCoordinatorException", Retry::yes},
    {ErrorCode::INVALID_TOPIC_EXCEPTION, "INVALID_TOPIC_EXCEPTION", "InvalidTopicException", Retry::no},
    {ErrorCode::RECORD_LIST_TOO_LARGE, "RECORD_LIST_TOO_LARGE", "RecordBatchTooLargeException", Retry::no},
    {ErrorCode::NOT_ENOUGH_REPLICAS, "NOT_ENOUGH_REPLICAS", "NotEnoughReplicasException", Retry::yes},
    {ErrorCode::NOT_ENOUGH_REPLICAS_AFTER_APPEND, "NOT_ENOUGH_REPLICAS_AFTER_APPEND",
     "NotEnoughReplicasAfterAppendException", Retry::yes},
    {ErrorCode::INVALID_REQUIRED_ACKS, "INVALID_REQUIRED_ACKS", "InvalidRequiredAcksException", Retry::no},
    {ErrorCode::ILLEGAL_GENERATION, "ILLEGAL_GENERATION", "IllegalGenerationException", Retry::no},
    {ErrorCode::INCONSISTENT_GROUP_PROTOCOL, "INCONSISTENT_GROUP_PROTOCOL", "InconsistentGroupProtocolException",
     Retry::no},
    {ErrorCode::UNKNOWN_MEMBER_ID, "UNKNOWN_MEMBER_ID", "UnknownMemberIdException", Retry::no},
    {ErrorCode::INVALID_SESSION_TIMEOUT, "INVALID_SESSION_TIMEOUT", "InvalidSessionTimeoutException", Retry::no},
    {ErrorCode::REBALANCE_IN_PROGRESS, "REBALANCE_IN_PROGRESS", "RebalanceInProgressException", Retry::no},
    {ErrorCode::TOPIC_AUTHORIZATION_FAILED, "TOPIC_AUTHORIZATION_FAILED", "TopicAuthorizationException", Retry::no},
    {ErrorCode::GROUP_AUTHORIZATION_FAILED, "GROUP_AUTHORIZATION_FAILED", "GroupAuthorizationException", Retry::no},
    {ErrorCode::TRANSACTIONAL_ID_AUTHORIZATION_FAILED, "TRANSACTIONAL_ID_AUTHORIZATION_FAILED",
     "TransactionalIdAuthorizationException", Retry::no},
    {ErrorCode::SASL_AUTHENTICATION_FAILED, "SASL_AUTHENTICATION_FAILED", "SaslAuthenticationException", Retry::no},
    {ErrorCode::SSL_AUTHENTICATION_FAILED, "SSL_AUTHENTICATION_FAILED", "SslAuthenticationException", Retry::no},
    {ErrorCode::CLUSTER_AUTHORIZATION_FAILED, "CLUSTER_AUTHORIZATION_FAILED", "ClusterAuthorizationException",
     Retry::no},
    {ErrorCode::INVALID_TIMESTAMP, "INVALID_TIMESTAMP", "InvalidTimestampException", Retry::no},
    {ErrorCode::UNSUPPORTED_VERSION, "UNSUPPORTED_VERSION", "UnsupportedVersionException", Retry::no},
    {ErrorCode::TOPIC_ALREADY_EXISTS, "TOPIC_ALREADY_EXISTS", "TopicExistsException", Retry::no},
    {ErrorCode::INVALID_PARTITIONS, "INVALID_PARTITIONS", "InvalidPartitionsException", Retry::no},
    {ErrorCode::INVALID_REPLICATION_FACTOR, "INVALID_REPLICATION_FACTOR", "InvalidReplicationFactorException",
     Retry::no},
    {ErrorCode::INVALID_REPLICA_ASSIGNMENT, "INVALID_REPLICA_ASSIGNMENT", "InvalidReplicaAssignmentException",
     Retry::no},
    {ErrorCode::INVALID_CONFIG, "INVALID_CONFIG", "InvalidConfigurationException", Retry::no},
    {ErrorCode::NOT_CONTROLLER, "NOT_CONTROLLER", "NotControllerException", Retry::yes},
    {ErrorCode::INVALID_REQUEST, "INVALID_REQUEST", "InvalidRequestException", Retry::no},
    {ErrorCode::POLICY_VIOLATION, "POLICY_VIOLATION", "PolicyViolationException", Retry::no},
    {ErrorCode::OUT_OF_ORDER_SEQUENCE_NUMBER, "OUT_OF_ORDER_SEQUENCE_NUMBER", "OutOfOrderSequenceException", Retry::no},
    {ErrorCode::DUPLICATE_SEQUENCE_NUMBER, "DUPLICATE_SEQUENCE_NUMBER", "DuplicateSequenceException", Retry::no},
    {ErrorCode::INVALID_PRODUCER_EPOCH, "INVALID_PRODUCER_EPOCH", "InvalidProducerEpochException", Retry::no},
    {ErrorCode::INVALID_TXN_STATE, "INVALID_TXN_STATE", "InvalidTxnStateException", Retry::no},
    {ErrorCode::INVALID_PRODUCER_ID_MAPPING, "INVALID_PRODUCER_ID_MAPPING", "InvalidPidMappingException", Retry::no},
    {ErrorCode::INVALID_TRANSACTION_TIMEOUT, "INVALID_TRANSACTION_TIMEOUT", "InvalidTxnTimeoutException", Retry::no},
    {ErrorCode::CONCURRENT_TRANSACTIONS, "CONCURRENT_TRANSACTIONS", "ConcurrentTransactionsException", Retry::yes},
    {ErrorCode::TRANSACTION_COORDINATOR_FENCED, "TRANSACTION_COORDINATOR_FENCED",
     "TransactionCoordinatorFencedException", Retry::no},
    {ErrorCode::OPERATION_NOT_ATTEMPTED, "OPERATION_NOT_ATTEMPTED", "OperationNotAttemptedException", Retry::no},
    {ErrorCode::KAFKA_STORAGE_ERROR, "KAFKA_STORAGE_ERROR", "KafkaStorageException", Retry::refresh},
    {ErrorCode::UNKNOWN_PRODUCER_ID, "UNKNOWN_PRODUCER_ID", "UnknownProducerIdException", Retry::no},
    {ErrorCode::NON_EMPTY_GROUP, "NON_EMPTY_GROUP", "GroupNotEmptyException", Retry::no},
    {ErrorCode::GROUP_ID_NOT_FOUND, "GROUP_ID_NOT_FOUND", "GroupIdNotFoundException", Retry::no},
    {ErrorCode::TOPIC_DELETION_DISABLED, "TOPIC_DELETION_DISABLED", "TopicDeletionDisabledException", Retry::no},
    {ErrorCode::FENCED_LEADER_EPOCH, "FENCED_LEADER_EPOCH", "FencedLeaderEpochException", Retry::refresh},
    {ErrorCode::UNKNOWN_LEADER_EPOCH, "UNKNOWN_LEADER_EPOCH", "UnknownLeaderEpochException", Retry::yes},
    {ErrorCode::STALE_BROKER_EPOCH, "STALE_BROKER_EPOCH", "StaleBrokerEpochException", Retry::no},
    {ErrorCode::OFFSET_NOT_AVAILABLE, "OFFSET_NOT_AVAILABLE", "OffsetNotAvailableException", Retry::yes},
    {ErrorCode::MEMBER_ID_REQUIRED, "MEMBER_ID_REQUIRED", "MemberIdRequiredException", Retry::no},
    {ErrorCode::PREFERRED_LEADER_NOT_AVAILABLE, "PREFERRED_LEADER_NOT_AVAILABLE",
     "PreferredLeaderNotAvailableException", Retry::no},
    {ErrorCode::GROUP_MAX_SIZE_REACHED, "GROUP_MAX_SIZE_REACHED", "GroupMaxSizeReachedException", Retry::no},
    {ErrorCode::FENCED_INSTANCE_ID, "FENCED_INSTANCE_ID", "FencedInstanceIdException", Retry::no},
    {ErrorCode::ELIGIBLE_LEADERS_NOT_AVAILABLE, "ELIGIBLE_LEADERS_NOT_AVAILABLE",
     "EligibleLeadersNotAvailableException", Retry::no},
    {ErrorCode::ELECTION_NOT_NEEDED, "ELECTION_NOT_NEEDED", "ElectionNotNeededException", Retry::no},
    {ErrorCode::NO_REASSIGNMENT_IN_PROGRESS, "NO_REASSIGNMENT_IN_PROGRESS", "NoReassignmentInProgressException",
     Retry::no},
    {ErrorCode::INVALID_RECORD, "INVALID_RECORD", "InvalidRecordException", Retry::no},
    {ErrorCode::UNSTABLE_OFFSET_COMMIT, "UNSTABLE_OFFSET_COMMIT", "UnstableOffsetCommitException", Retry::yes},
    {ErrorCode::PRODUCER_FENCED, "PRODUCER_FENCED", "ProducerFencedException", Retry::no},
    {ErrorCode::INVALID_UPDATE_VERSION, "INVALID_UPDATE_VERSION", "InvalidUpdateVersionException", Retry::no},
    {ErrorCode::UNKNOWN_TOPIC_ID, "UNKNOWN_TOPIC_ID", "UnknownTopicIdException", Retry::refresh},
    {ErrorCode::DUPLICATE_BROKER_REGISTRATION, "DUPLICATE_BROKER_REGISTRATION", "DuplicateBrokerRegistrationException",
     Retry::no},
    {ErrorCode::BROKER_ID_NOT_REGISTERED, "BROKER_ID_NOT_REGISTERED", "BrokerIdNotRegisteredException", Retry::no},
    {ErrorCode::INELIGIBLE_REPLICA, "INELIGIBLE_REPLICA", "IneligibleReplicaException", Retry::no},
    {ErrorCode::NEW_LEADER_ELECTED, "NEW_LEADER_ELECTED", "NewLeaderElectedException", Retry::no},
    {ErrorCode::FENCED_MEMBER_EPOCH, "FENCED_MEMBER_EPOCH", "FencedMemberEpochException", Retry::no},
    {ErrorCode::UNRELEASED_INSTANCE_ID, "UNRELEASED_INSTANCE_ID", "UnreleasedInstanceIdException", Retry::no},
    {ErrorCode::UNSUPPORTED_ASSIGNOR, "UNSUPPORTED_ASSIGNOR", "UnsupportedAssignorException", Retry::no},
    {ErrorCode::STALE_MEMBER_EPOCH, "STALE_MEMBER_EPOCH", "StaleMemberEpochException", Retry::no},
    {ErrorCode::TRANSACTION_ABORTABLE, "TRANSACTION_ABORTABLE", "TransactionAbortableException", Retry::no},
    {ErrorCode::INVALID_RECORD_STATE, "INVALID_RECORD_STATE", "InvalidRecordStateException", Retry::no},
    {ErrorCode::SHARE_SESSION_NOT_FOUND, "SHARE_SESSION_NOT_FOUND", "ShareSessionNotFoundException", Retry::yes},
    {ErrorCode::INVALID_SHARE_SESSION_EPOCH, "INVALID_SHARE_SESSION_EPOCH", "InvalidShareSessionEpochException",
     Retry::yes},
    {ErrorCode::SHARE_SESSION_LIMIT_REACHED, "SHARE_SESSION_LIMIT_REACHED", "ShareSessionLimitReachedException",
     Retry::yes},
    {ErrorCode::LOCAL_TRANSPORT, "_TRANSPORT", "_TRANSPORT", Retry::no},
    {ErrorCode::LOCAL_MSG_TIMED_OUT, "_MSG_TIMED_OUT", "_MSG_TIMED_OUT", Retry::no},
    {ErrorCode::LOCAL_UNKNOWN_PARTITION, "_UNKNOWN_PARTITION", "_UNKNOWN_PARTITION", Retry::no},
    {ErrorCode::LOCAL_UNKNOWN_TOPIC, "_UNKNOWN_TOPIC", "_UNKNOWN_TOPIC", Retry::no},
    {ErrorCode::LOCAL_TIMED_OUT, "_TIMED_OUT", "_TIMED_OUT", Retry::no},
    {ErrorCode::LOCAL_QUEUE_FULL, "_QUEUE_FULL", "_QUEUE_FULL", Retry::no},
    {ErrorCode::LOCAL_STATE, "_STATE", "_STATE", Retry::no},
    {ErrorCode::LOCAL_PURGE_QUEUE, "_PURGE_QUEUE", "_PURGE_QUEUE", Retry::no},
    {ErrorCode::LOCAL_FATAL, "_FATAL", "_FATAL", Retry::no},
    {ErrorCode::LOCAL_GAPLESS_GUARANTEE, "_GAPLESS_GUARANTEE", "_GAPLESS_GUARANTEE", Retry::no},
    {ErrorCode::LOCAL_DESTROY_BROKER, "_DESTROY_BROKER", "_DESTROY_BROKER", Retry::no},
};

// The errors that librdkafka calls by another name than Kafka's protocol does.
constexpr std::pair<ErrorCode, std::string_view> kLibrdkafkaNames[] = {
    {ErrorCode::NONE, ""},
    {ErrorCode::TRANSACTION_ABORTED, "_PURGE_QUEUE"},
    {ErrorCode::ILLEGAL_STATE, "_STATE"},
    {ErrorCode::KAFKA_EXCEPTION, "_INVALID_DIFFERENT_RECORD"},
    {ErrorCode::PRODUCER_FENCED, "_FENCED"},
    {ErrorCode::UNKNOWN_SERVER_ERROR, "UNKNOWN"},
    {ErrorCode::CORRUPT_MESSAGE, "INVALID_MSG"},
    {ErrorCode::UNKNOWN_TOPIC_OR_PARTITION, "UNKNOWN_TOPIC_OR_PART"},
    {ErrorCode::NOT_LEADER_OR_FOLLOWER, "NOT_LEADER_FOR_PARTITION"},
    {ErrorCode::MESSAGE_TOO_LARGE, "MSG_SIZE_TOO_LARGE"},
};

const Row& row(ErrorCode code) {
  const Row* found = std::find_if(std::begin(kRows), std::end(kRows), [code](const Row& r) { return r.code == code; });
  INVARIANT(found != std::end(kRows), "every error has a row");
  return *found;
}

}  // namespace

std::string_view name(ErrorCode code) { return row(code).name; }
std::string_view exception_name(ErrorCode code) { return row(code).exception; }

std::string_view librdkafka_name(ErrorCode code) {
  for (const auto& [renamed, text] : kLibrdkafkaNames)
    if (renamed == code) return text;
  return name(code);
}

bool is_call_timeout(ErrorCode code) {
  return code == ErrorCode::REQUEST_TIMED_OUT || code == ErrorCode::LOCAL_TIMED_OUT;
}

bool is_schema_error(ErrorCode code) {
  return code == ErrorCode::SERIALIZATION_FAILED || code == ErrorCode::SERIALIZATION_TIMED_OUT ||
         code == ErrorCode::DESERIALIZATION_FAILED;
}

bool is_unanswered(ErrorCode code) {
  return is_call_timeout(code) || code == ErrorCode::NETWORK_EXCEPTION || code == ErrorCode::LOCAL_TRANSPORT ||
         code == ErrorCode::LOCAL_DESTROY_BROKER;
}

bool is_authorization_error(ErrorCode code) {
  return code == ErrorCode::TOPIC_AUTHORIZATION_FAILED || code == ErrorCode::GROUP_AUTHORIZATION_FAILED ||
         code == ErrorCode::TRANSACTIONAL_ID_AUTHORIZATION_FAILED;
}

bool retriable(ErrorCode code) { return row(code).retry != Retry::no; }
bool invalidates_metadata(ErrorCode code) { return row(code).retry == Retry::refresh; }

std::vector<std::string> error_code_names() {
  std::vector<std::string> names;
  for (const Row& r : kRows)
    if (r.code != ErrorCode::NONE) names.emplace_back(r.name);
  return names;
}

std::optional<ErrorCode> parse_error_code(std::string_view text) {
  for (const Row& r : kRows)
    if (r.name == text) return r.code;
  for (const auto& [code, librdkafka] : kLibrdkafkaNames)
    if (!text.empty() && librdkafka == text) return code;
  return std::nullopt;
}

}  // namespace kafkasim
