// Reads the verb `reject`, and knows the errors that Kafka returns for each request.
#include <sstream>

#include "sim/common/util/strings.hpp"
#include "sim/scenario/literals/hints.hpp"
#include "sim/scenario/model/outside_verbs.hpp"
#include "sim/scenario/verbs/timeline_parts.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::string_view kOfLeader =
    "NOT_LEADER_OR_FOLLOWER UNKNOWN_TOPIC_OR_PARTITION KAFKA_STORAGE_ERROR TOPIC_AUTHORIZATION_FAILED";
constexpr std::string_view kOfGroup =
    "NOT_COORDINATOR COORDINATOR_NOT_AVAILABLE COORDINATOR_LOAD_IN_PROGRESS GROUP_AUTHORIZATION_FAILED";
constexpr std::string_view kOfTransaction =
    "NOT_COORDINATOR COORDINATOR_NOT_AVAILABLE COORDINATOR_LOAD_IN_PROGRESS TRANSACTIONAL_ID_AUTHORIZATION_FAILED "
    "INVALID_PRODUCER_EPOCH PRODUCER_FENCED CONCURRENT_TRANSACTIONS";
constexpr std::string_view kOfController =
    "NOT_CONTROLLER REQUEST_TIMED_OUT TOPIC_AUTHORIZATION_FAILED INVALID_REQUEST";

struct RejectableRequest {
  std::string_view name;
  bool has_topics;
  std::string_view common_errors, own_errors;
};

// From the documentation of Kafka's response classes, and from the broker's handlers. Each request can also get
// UNKNOWN_SERVER_ERROR.
constexpr RejectableRequest kRejectableRequests[] = {
    {"Produce", true, kOfLeader,
     "NOT_ENOUGH_REPLICAS NOT_ENOUGH_REPLICAS_AFTER_APPEND REQUEST_TIMED_OUT MESSAGE_TOO_LARGE RECORD_LIST_TOO_LARGE "
     "CORRUPT_MESSAGE INVALID_RECORD INVALID_TIMESTAMP INVALID_TOPIC_EXCEPTION INVALID_REQUIRED_ACKS UNKNOWN_TOPIC_ID "
     "OUT_OF_ORDER_SEQUENCE_NUMBER UNKNOWN_PRODUCER_ID INVALID_PRODUCER_EPOCH INVALID_PRODUCER_ID_MAPPING "
     "INVALID_TXN_STATE CONCURRENT_TRANSACTIONS TRANSACTION_ABORTABLE TRANSACTIONAL_ID_AUTHORIZATION_FAILED "
     "CLUSTER_AUTHORIZATION_FAILED"},
    {"Fetch", true, kOfLeader,
     "OFFSET_OUT_OF_RANGE OFFSET_NOT_AVAILABLE REPLICA_NOT_AVAILABLE FENCED_LEADER_EPOCH UNKNOWN_LEADER_EPOCH "
     "CORRUPT_MESSAGE UNKNOWN_TOPIC_ID"},
    {"ListOffsets", true, kOfLeader,
     "REPLICA_NOT_AVAILABLE FENCED_LEADER_EPOCH UNKNOWN_LEADER_EPOCH LEADER_NOT_AVAILABLE OFFSET_NOT_AVAILABLE"},
    {"OffsetForLeaderEpoch", true, kOfLeader, "REPLICA_NOT_AVAILABLE FENCED_LEADER_EPOCH UNKNOWN_LEADER_EPOCH"},
    {"DeleteRecords", true, kOfLeader, "OFFSET_OUT_OF_RANGE REQUEST_TIMED_OUT POLICY_VIOLATION"},
    {"Metadata", true, "",
     "UNKNOWN_TOPIC_OR_PARTITION LEADER_NOT_AVAILABLE INVALID_TOPIC_EXCEPTION TOPIC_AUTHORIZATION_FAILED"},
    {"FindCoordinator", false, "",
     "COORDINATOR_NOT_AVAILABLE COORDINATOR_LOAD_IN_PROGRESS GROUP_AUTHORIZATION_FAILED "
     "TRANSACTIONAL_ID_AUTHORIZATION_FAILED INVALID_REQUEST"},
    {"JoinGroup", false, kOfGroup,
     "UNKNOWN_MEMBER_ID FENCED_INSTANCE_ID REBALANCE_IN_PROGRESS INCONSISTENT_GROUP_PROTOCOL INVALID_SESSION_TIMEOUT "
     "GROUP_MAX_SIZE_REACHED"},
    {"SyncGroup", false, kOfGroup,
     "UNKNOWN_MEMBER_ID FENCED_INSTANCE_ID REBALANCE_IN_PROGRESS ILLEGAL_GENERATION INCONSISTENT_GROUP_PROTOCOL"},
    {"Heartbeat", false, "",
     "NOT_COORDINATOR COORDINATOR_NOT_AVAILABLE GROUP_AUTHORIZATION_FAILED UNKNOWN_MEMBER_ID FENCED_INSTANCE_ID "
     "REBALANCE_IN_PROGRESS ILLEGAL_GENERATION"},
    {"LeaveGroup", false, kOfGroup, "UNKNOWN_MEMBER_ID FENCED_INSTANCE_ID"},
    {"ConsumerGroupHeartbeat", false, kOfGroup,
     "UNKNOWN_MEMBER_ID FENCED_MEMBER_EPOCH UNRELEASED_INSTANCE_ID UNSUPPORTED_ASSIGNOR GROUP_MAX_SIZE_REACHED "
     "TOPIC_AUTHORIZATION_FAILED INVALID_REQUEST"},
    {"OffsetCommit", true, kOfGroup,
     "UNKNOWN_MEMBER_ID FENCED_INSTANCE_ID REBALANCE_IN_PROGRESS ILLEGAL_GENERATION STALE_MEMBER_EPOCH "
     "GROUP_ID_NOT_FOUND OFFSET_METADATA_TOO_LARGE REQUEST_TIMED_OUT UNKNOWN_TOPIC_OR_PARTITION "
     "TOPIC_AUTHORIZATION_FAILED"},
    {"OffsetFetch", false, kOfGroup, "UNKNOWN_MEMBER_ID STALE_MEMBER_EPOCH"},
    {"ListGroups", false, "", "COORDINATOR_NOT_AVAILABLE COORDINATOR_LOAD_IN_PROGRESS"},
    {"InitProducerId", false, kOfTransaction, "CLUSTER_AUTHORIZATION_FAILED INVALID_TRANSACTION_TIMEOUT"},
    {"AddPartitionsToTxn", true, kOfTransaction,
     "INVALID_TXN_STATE INVALID_PRODUCER_ID_MAPPING TOPIC_AUTHORIZATION_FAILED UNKNOWN_TOPIC_OR_PARTITION"},
    {"AddOffsetsToTxn", false, kOfTransaction,
     "INVALID_TXN_STATE INVALID_PRODUCER_ID_MAPPING GROUP_AUTHORIZATION_FAILED"},
    {"TxnOffsetCommit", true, kOfGroup,
     "UNKNOWN_MEMBER_ID FENCED_INSTANCE_ID ILLEGAL_GENERATION OFFSET_METADATA_TOO_LARGE REQUEST_TIMED_OUT "
     "INVALID_PRODUCER_EPOCH INVALID_TXN_STATE TRANSACTION_ABORTABLE TRANSACTIONAL_ID_AUTHORIZATION_FAILED "
     "UNKNOWN_TOPIC_OR_PARTITION TOPIC_AUTHORIZATION_FAILED"},
    {"EndTxn", false, kOfTransaction, "INVALID_TXN_STATE INVALID_PRODUCER_ID_MAPPING TRANSACTION_ABORTABLE"},
    {"CreateTopics", true, kOfController,
     "TOPIC_ALREADY_EXISTS INVALID_TOPIC_EXCEPTION INVALID_PARTITIONS INVALID_REPLICATION_FACTOR "
     "INVALID_REPLICA_ASSIGNMENT INVALID_CONFIG POLICY_VIOLATION"},
    {"DeleteTopics", true, kOfController, "UNKNOWN_TOPIC_OR_PARTITION TOPIC_DELETION_DISABLED"},
    {"CreatePartitions", true, kOfController,
     "UNKNOWN_TOPIC_OR_PARTITION INVALID_PARTITIONS INVALID_REPLICA_ASSIGNMENT INVALID_REPLICATION_FACTOR"},
};

const RejectableRequest* read_rejected_request(ActionReader& in) {
  const Node* node = in.section.text("reject");
  if (node == nullptr) return nullptr;
  std::vector<std::string> known;
  for (const RejectableRequest& row : kRejectableRequests) {
    if (node->text == row.name || node->text == std::string{row.name} + " request") return &row;
    known.emplace_back(row.name);
  }
  in.context.error(node->place,
                   "'reject' cannot answer " + in_quotes(node->text) + "; choose from " + joined(known, ", "));
  return nullptr;
}

ErrorCode read_injected_error(ActionReader& in, const RejectableRequest& request) {
  std::vector<std::string> known;
  const auto wanted = in.section.get<std::string>("error");
  std::istringstream errors{std::string{request.own_errors} + " " + std::string{request.common_errors} +
                            " UNKNOWN_SERVER_ERROR"};
  for (std::string name; errors >> name; known.push_back(name)) {
    const auto code = parse_error_code(name);
    INVARIANT(code.has_value(), "the table has known errors");
    if (name == wanted) return *code;
  }
  in.section.error(wanted ? "error" : "reject",
                   (wanted ? in_quotes(*wanted) + " is not an error code of " + std::string{request.name}
                           : "'reject' needs an 'error'") +
                       "; choose from " + joined(known, ", "));
  return ErrorCode::NONE;
}

}  // namespace

void verbs::Reject::read(ActionReader& in) {
  if (in.context.applications.empty())
    in.section.error("reject", "'reject' answers only real clients; add 'outside', and use `kafkasim serve`");
  for (const Node* name : in.section.items("from")) {
    if (!in.context.applications.contains(name->text))
      in.context.error(name->place, in_quotes(name->text) +
                                        " is not a real application; name one from 'outside', or write 'client' with "
                                        "a client.id");
    from.push_back(name->text);
  }
  in.section.read("client", client);
  in.section.read("count", count);
  const RejectableRequest* row = read_rejected_request(in);
  if (row == nullptr) return;
  request = row->name;
  error = read_injected_error(in, *row);
  if (in.section.read("topic", topic) && !row->has_topics)
    in.section.error("topic", "the errors of " + request + " concern no topic; remove 'topic'");
}

}  // namespace kafkasim::sim
