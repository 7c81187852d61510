// Kafka's protocol errors: values the simulation goes on with. What clients do with each: P-34.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

namespace kafkasim {

enum class ErrorCode : std::int16_t {
  // Made by a client itself, on no wire: what stands for an exception without a code of its own.
  SSL_AUTHENTICATION_FAILED = -120,
  TRANSACTION_ABORTED = -106,
  COMMIT_FAILED = -105,
  ILLEGAL_STATE = -104,
  KAFKA_EXCEPTION = -103,
  ILLEGAL_ARGUMENT = -102,
  BUFFER_EXHAUSTED = -101,
  // Made by a serializer or deserializer that uses a schema registry.
  SERIALIZATION_FAILED = -121,
  SERIALIZATION_TIMED_OUT = -122,
  DESERIALIZATION_FAILED = -123,
  // Made by librdkafka itself, with its numbers. Its names for them begin with an underscore: _QUEUE_FULL.
  LOCAL_TRANSPORT = -195,
  LOCAL_MSG_TIMED_OUT = -192,
  LOCAL_UNKNOWN_PARTITION = -190,
  LOCAL_UNKNOWN_TOPIC = -188,
  LOCAL_TIMED_OUT = -185,
  LOCAL_QUEUE_FULL = -184,
  LOCAL_STATE = -172,
  LOCAL_PURGE_QUEUE = -152,
  LOCAL_FATAL = -150,
  LOCAL_GAPLESS_GUARANTEE = -148,
  LOCAL_DESTROY_BROKER = -137,
  // Kafka's.
  UNKNOWN_SERVER_ERROR = -1,
  NONE = 0,
  OFFSET_OUT_OF_RANGE = 1,
  CORRUPT_MESSAGE = 2,
  UNKNOWN_TOPIC_OR_PARTITION = 3,
  LEADER_NOT_AVAILABLE = 5,
  NOT_LEADER_OR_FOLLOWER = 6,
  REQUEST_TIMED_OUT = 7,
  BROKER_NOT_AVAILABLE = 8,
  REPLICA_NOT_AVAILABLE = 9,
  MESSAGE_TOO_LARGE = 10,
  STALE_CONTROLLER_EPOCH = 11,
  OFFSET_METADATA_TOO_LARGE = 12,
  NETWORK_EXCEPTION = 13,
  COORDINATOR_LOAD_IN_PROGRESS = 14,
  COORDINATOR_NOT_AVAILABLE = 15,
  NOT_COORDINATOR = 16,
  INVALID_TOPIC_EXCEPTION = 17,
  RECORD_LIST_TOO_LARGE = 18,
  NOT_ENOUGH_REPLICAS = 19,
  NOT_ENOUGH_REPLICAS_AFTER_APPEND = 20,
  INVALID_REQUIRED_ACKS = 21,
  ILLEGAL_GENERATION = 22,
  INCONSISTENT_GROUP_PROTOCOL = 23,
  UNKNOWN_MEMBER_ID = 25,
  INVALID_SESSION_TIMEOUT = 26,
  REBALANCE_IN_PROGRESS = 27,
  TOPIC_AUTHORIZATION_FAILED = 29,
  GROUP_AUTHORIZATION_FAILED = 30,
  CLUSTER_AUTHORIZATION_FAILED = 31,
  INVALID_TIMESTAMP = 32,
  UNSUPPORTED_VERSION = 35,
  TOPIC_ALREADY_EXISTS = 36,
  INVALID_PARTITIONS = 37,
  INVALID_REPLICATION_FACTOR = 38,
  INVALID_REPLICA_ASSIGNMENT = 39,
  INVALID_CONFIG = 40,
  NOT_CONTROLLER = 41,
  INVALID_REQUEST = 42,
  POLICY_VIOLATION = 44,
  OUT_OF_ORDER_SEQUENCE_NUMBER = 45,
  DUPLICATE_SEQUENCE_NUMBER = 46,
  INVALID_PRODUCER_EPOCH = 47,
  INVALID_TXN_STATE = 48,
  INVALID_PRODUCER_ID_MAPPING = 49,
  INVALID_TRANSACTION_TIMEOUT = 50,
  CONCURRENT_TRANSACTIONS = 51,
  TRANSACTION_COORDINATOR_FENCED = 52,
  TRANSACTIONAL_ID_AUTHORIZATION_FAILED = 53,
  OPERATION_NOT_ATTEMPTED = 55,
  KAFKA_STORAGE_ERROR = 56,
  SASL_AUTHENTICATION_FAILED = 58,
  UNKNOWN_PRODUCER_ID = 59,
  NON_EMPTY_GROUP = 68,
  GROUP_ID_NOT_FOUND = 69,
  TOPIC_DELETION_DISABLED = 73,
  FENCED_LEADER_EPOCH = 74,
  UNKNOWN_LEADER_EPOCH = 75,
  STALE_BROKER_EPOCH = 77,
  OFFSET_NOT_AVAILABLE = 78,
  MEMBER_ID_REQUIRED = 79,
  PREFERRED_LEADER_NOT_AVAILABLE = 80,
  GROUP_MAX_SIZE_REACHED = 81,
  FENCED_INSTANCE_ID = 82,
  ELIGIBLE_LEADERS_NOT_AVAILABLE = 83,
  ELECTION_NOT_NEEDED = 84,
  NO_REASSIGNMENT_IN_PROGRESS = 85,
  INVALID_RECORD = 87,
  UNSTABLE_OFFSET_COMMIT = 88,
  PRODUCER_FENCED = 90,
  INVALID_UPDATE_VERSION = 95,
  UNKNOWN_TOPIC_ID = 100,
  DUPLICATE_BROKER_REGISTRATION = 101,
  BROKER_ID_NOT_REGISTERED = 102,
  INELIGIBLE_REPLICA = 107,
  NEW_LEADER_ELECTED = 108,
  FENCED_MEMBER_EPOCH = 110,
  UNRELEASED_INSTANCE_ID = 111,
  UNSUPPORTED_ASSIGNOR = 112,
  STALE_MEMBER_EPOCH = 113,
  TRANSACTION_ABORTABLE = 120,
  INVALID_RECORD_STATE = 121,
  SHARE_SESSION_NOT_FOUND = 122,
  INVALID_SHARE_SESSION_EPOCH = 123,
  SHARE_SESSION_LIMIT_REACHED = 133,
};

/// Kafka's name: "NOT_ENOUGH_REPLICAS".
std::string_view name(ErrorCode code);
/// The application's exception: "NotEnoughReplicasException" (Errors.java).
std::string_view exception_name(ErrorCode code);
/// What librdkafka reports to the application, without the prefix RD_KAFKA_RESP_ERR_: "MSG_SIZE_TOO_LARGE".
std::string_view librdkafka_name(ErrorCode code);
/// Whether a call has given up waiting, so that the application may repeat it.
bool is_call_timeout(ErrorCode code);
/// Whether a serializer or deserializer has made the error.
bool is_schema_error(ErrorCode code);
/// Whether a request has timed out or lost its connection, so that its result is unknown.
bool is_unanswered(ErrorCode code);
/// Whether an ACL has denied the request.
bool is_authorization_error(ErrorCode code);
/// Retriable for a generic client (P-34).
bool retriable(ErrorCode code);
/// Retriable and the client refreshes its metadata (P-34, "M").
bool invalidates_metadata(ErrorCode code);
/// The code of that Kafka name; empty when there is none.
std::optional<ErrorCode> parse_error_code(std::string_view text);

}  // namespace kafkasim
