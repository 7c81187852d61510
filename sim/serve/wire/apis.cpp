// clang-format off
// The layouts leave out the tagged fields of requests. Fields with the same meaning have the same name in all messages:
// `topics` has `name`, `id` and `partitions`, and a partition has `index` and `error`.
#include "sim/serve/wire/apis.hpp"

#include <algorithm>

#include <fmt/format.h>

namespace kafkasim::sim::wire {
namespace {

struct ApiRow {
  std::string_view name;
  int key, first, last, flexible;
  std::string_view request, response;
  int journal = 1;
};

constexpr ApiRow kApiRows[] = {
  {"Produce", 0, 3, 13, 9,
   "transactional_id:str? acks:i16 timeout:i32 topics:[name:str@0-12 id:uuid@13 partitions:[index:i32 records:bytes?]]",
   "topics:[name:str@0-12 id:uuid@13 partitions:[index:i32 error:i16 base_offset:i64=-1 append_time:i64=-1 "
   "log_start:i64@5=-1 record_errors:[index:i32 message:str?]@8 message:str@8? leader:{id:i32 epoch:i32}@10#0]] "
   "throttle:i32 endpoints:[node:i32 host:str port:i32 rack:str?]@10#0"},
  {"Fetch", 1, 4, 18, 12,
   "replica:i32@0-14=-1 max_wait:i32 min_bytes:i32 max_bytes:i32 isolation:i8 session:i32@7 session_epoch:i32@7=-1 "
   "topics:[name:str@0-12 id:uuid@13 partitions:[index:i32 current_epoch:i32@9=-1 offset:i64 last_epoch:i32@12=-1 "
   "log_start:i64@5 max_bytes:i32]] forgotten:[name:str@7-12 id:uuid@13 partitions:i32*]@7 rack:str@11",
   "throttle:i32 error:i16@7 session:i32@7 topics:[name:str@0-12 id:uuid@13 partitions:[index:i32 error:i16 "
   "high_watermark:i64=-1 last_stable:i64=-1 log_start:i64@5=-1 diverging:{epoch:i32 end:i64}@12#0 "
   "leader:{id:i32 epoch:i32}@12#1 aborted:[producer_id:i64 first_offset:i64]? read_replica:i32@11=-1 records:bytes]] "
   "endpoints:[node:i32 host:str port:i32 rack:str?]@16#0"},
  {"ListOffsets", 2, 1, 11, 6,
   "replica:i32 isolation:i8@2 topics:[name:str partitions:[index:i32 current_epoch:i32@4=-1 timestamp:i64]] "
   "timeout:i32@10",
   "throttle:i32@2 topics:[name:str partitions:[index:i32 error:i16 timestamp:i64=-1 offset:i64=-1 epoch:i32@4=-1]]"},
  {"Metadata", 3, 0, 13, 9,
   "topics:[id:uuid@10 name:str?10]?1 create:i8@4=1 cluster_operations:i8@8-10 topic_operations:i8@8",
   "throttle:i32@3 brokers:[node:i32 host:str port:i32 rack:str@1?] cluster_id:str@2? controller:i32@1 "
   "topics:[error:i16 name:str?12 id:uuid@10 internal:i8@1 partitions:[error:i16 index:i32 leader:i32 epoch:i32@7 "
   "replicas:i32* isr:i32* offline:i32*@5] operations:i32@8=-2147483648] operations:i32@8-10=-2147483648 error:i16@13"},
  {"OffsetCommit", 8, 2, 10, 8,
   "group:str generation:i32 member:str instance:str@7? retention:i64@2-4 "
   "topics:[name:str@0-9 id:uuid@10 partitions:[index:i32 offset:i64 epoch:i32@6=-1 metadata:str?]]",
   "throttle:i32@3 topics:[name:str@0-9 id:uuid@10 partitions:[index:i32 error:i16]]"},
  {"OffsetFetch", 9, 1, 10, 6,
   "group:str@0-7 topics:[name:str partitions:i32*]@0-7?2 groups:[group:str member:str@9? member_epoch:i32@9=-1 "
   "topics:[name:str@8-9 id:uuid@10 partitions:i32*]?]@8 require_stable:i8@7",
   "throttle:i32@3 topics:[name:str partitions:[index:i32 offset:i64=-1 epoch:i32@5=-1 metadata:str error:i16]]@0-7 "
   "error:i16@2-7 groups:[group:str topics:[name:str@8-9 id:uuid@10 "
   "partitions:[index:i32 offset:i64=-1 epoch:i32=-1 metadata:str error:i16]] error:i16]@8"},
  {"FindCoordinator", 10, 0, 6, 3,
   "key:str@0-3 type:i8@1 keys:str*@4",
   "throttle:i32@1 error:i16@0-3 message:str@1-3? node:i32@0-3=-1 host:str@0-3 port:i32@0-3=-1 "
   "coordinators:[key:str node:i32=-1 host:str port:i32=-1 error:i16 message:str?]@4"},
  {"JoinGroup", 11, 0, 9, 6,
   "group:str session_timeout:i32 rebalance_timeout:i32@1 member:str instance:str@5? protocol_type:str "
   "protocols:[name:str metadata:bytes] reason:str@8?",
   "throttle:i32@2 error:i16 generation:i32=-1 protocol_type:str@7? protocol:str?7 leader:str skip_assignment:i8@9 "
   "member:str members:[member:str instance:str@5? metadata:bytes]"},
  {"Heartbeat", 12, 0, 4, 4,
   "group:str generation:i32 member:str instance:str@3?",
   "throttle:i32@1 error:i16"},
  {"LeaveGroup", 13, 0, 5, 4,
   "group:str member:str@0-2 members:[member:str instance:str? reason:str@5?]@3",
   "throttle:i32@1 error:i16 members:[member:str instance:str? error:i16]@3"},
  {"SyncGroup", 14, 0, 5, 4,
   "group:str generation:i32 member:str instance:str@3? protocol_type:str@5? protocol:str@5? "
   "assignments:[member:str assignment:bytes]",
   "throttle:i32@1 error:i16 protocol_type:str@5? protocol:str@5? assignment:bytes"},
  {"DescribeGroups", 15, 0, 6, 5,
   "groups:str* operations:i8@3",
   "throttle:i32@1 groups:[error:i16 message:str@6? group:str state:str protocol_type:str protocol:str "
   "members:[member:str instance:str@4? client_id:str client_host:str metadata:bytes assignment:bytes] "
   "operations:i32@3=-2147483648]"},
  {"ListGroups", 16, 0, 5, 3,
   "states:str*@4 types:str*@5",
   "throttle:i32@1 error:i16 groups:[group:str protocol_type:str state:str@4 type:str@5]"},
  {"SaslHandshake", 17, 0, 1, Layout::kNoVersion,
   "mechanism:str",
   "error:i16 mechanisms:str*", 2},
  {"ApiVersions", 18, 0, 4, 3,
   "software:str@3 software_version:str@3",
   "error:i16 apis:[key:i16 first:i16 last:i16] throttle:i32@1 supported:[name:str min:i16 max:i16]@3#0 "
   "features_epoch:i64@3#1 finalized:[name:str max:i16 min:i16]@3#2"},
  {"CreateTopics", 19, 2, 7, 5,
   "topics:[name:str partitions:i32 factor:i16 assignments:[index:i32 brokers:i32*] configs:[name:str value:str?]] "
   "timeout:i32 validate_only:i8",
   "throttle:i32 topics:[name:str id:uuid@7 error:i16 message:str? partitions:i32@5=-1 factor:i16@5=-1 "
   "configs:[name:str value:str? read_only:i8 source:i8 sensitive:i8]@5 config_error:i16@5#0]"},
  {"DeleteTopics", 20, 1, 6, 4,
   "topics:[name:str? id:uuid]@6 names:str*@0-5 timeout:i32",
   "throttle:i32 topics:[name:str?6 id:uuid@6 error:i16 message:str@5?]"},
  {"DeleteRecords", 21, 0, 2, 2,
   "topics:[name:str partitions:[index:i32 offset:i64]] timeout:i32",
   "throttle:i32 topics:[name:str partitions:[index:i32 low_watermark:i64=-1 error:i16]]"},
  {"InitProducerId", 22, 0, 5, 2,
   "transactional_id:str? timeout:i32 producer_id:i64@3=-1 producer_epoch:i16@3=-1",
   "throttle:i32 error:i16 producer_id:i64=-1 producer_epoch:i16=-1"},
  {"OffsetForLeaderEpoch", 23, 2, 4, 4,
   "replica:i32@3=-2 topics:[name:str partitions:[index:i32 current_epoch:i32 epoch:i32]]",
   "throttle:i32 topics:[name:str partitions:[error:i16 index:i32 epoch:i32=-1 end:i64=-1]]"},
  {"AddPartitionsToTxn", 24, 0, 3, 3,  // the later versions are for brokers
   "transactional_id:str producer_id:i64 producer_epoch:i16 topics:[name:str partitions:i32*]",
   "throttle:i32 topics:[name:str partitions:[index:i32 error:i16]]"},
  {"AddOffsetsToTxn", 25, 0, 4, 3,
   "transactional_id:str producer_id:i64 producer_epoch:i16 group:str",
   "throttle:i32 error:i16"},
  {"EndTxn", 26, 0, 5, 3,
   "transactional_id:str producer_id:i64 producer_epoch:i16 commit:i8",
   "throttle:i32 error:i16 producer_id:i64@5=-1 producer_epoch:i16@5=-1"},
  {"TxnOffsetCommit", 28, 0, 5, 3,
   "transactional_id:str group:str producer_id:i64 producer_epoch:i16 generation:i32@3=-1 member:str@3 "
   "instance:str@3? topics:[name:str partitions:[index:i32 offset:i64 epoch:i32@2=-1 metadata:str?]]",
   "throttle:i32 topics:[name:str partitions:[index:i32 error:i16]]"},
  {"DescribeAcls", 29, 1, 3, 2,
   "type:i8 name:str? pattern:i8 principal:str? host:str? operation:i8 permission:i8",
   "throttle:i32 error:i16 message:str? resources:[type:i8 name:str pattern:i8 "
   "acls:[principal:str host:str operation:i8 permission:i8]]", 5},
  {"CreateAcls", 30, 1, 3, 2,
   "acls:[type:i8 name:str pattern:i8 principal:str host:str operation:i8 permission:i8]",
   "throttle:i32 results:[error:i16 message:str?]", 5},
  {"DeleteAcls", 31, 1, 3, 2,
   "filters:[type:i8 name:str? pattern:i8 principal:str? host:str? operation:i8 permission:i8]",
   "throttle:i32 results:[error:i16 message:str? "
   "acls:[error:i16 message:str? type:i8 name:str pattern:i8 principal:str host:str operation:i8 permission:i8]]", 5},
  {"DescribeConfigs", 32, 1, 4, 4,
   "resources:[type:i8 name:str keys:str*?] synonyms:i8 documentation:i8@3",
   "throttle:i32 resources:[error:i16 message:str? type:i8 name:str configs:[name:str value:str? read_only:i8 "
   "source:i8 sensitive:i8 synonyms:[name:str value:str? source:i8] type:i8@3 documentation:str@3?]]"},
  {"AlterConfigs", 33, 0, 2, 2,
   "resources:[type:i8 name:str configs:[name:str value:str?]] validate_only:i8",
   "throttle:i32 resources:[error:i16 message:str? type:i8 name:str]", 2},
  {"DescribeLogDirs", 35, 1, 5, 2,
   "topics:[name:str partitions:i32*]?",
   "throttle:i32 error:i16@3 dirs:[error:i16 path:str topics:[name:str partitions:[index:i32 size:i64 lag:i64 "
   "future:i8]] total:i64@4=-1 usable:i64@4=-1 cordoned:i8@5]", 2},
  {"SaslAuthenticate", 36, 0, 2, 2,
   "token:bytes",
   "error:i16 message:str? token:bytes lifetime:i64@1", 5},
  {"CreatePartitions", 37, 0, 3, 2,
   "topics:[name:str count:i32 assignments:[brokers:i32*]?] timeout:i32 validate_only:i8",
   "throttle:i32 topics:[name:str error:i16 message:str?]"},
  {"DeleteGroups", 42, 0, 2, 2,
   "groups:str*",
   "throttle:i32 groups:[group:str error:i16]"},
  {"ElectLeaders", 43, 0, 2, 2,
   "type:i8@1 topics:[name:str partitions:i32*]? timeout:i32",
   "throttle:i32 error:i16@1 topics:[name:str partitions:[index:i32 error:i16 message:str?]]"},
  {"IncrementalAlterConfigs", 44, 0, 1, 1,
   "resources:[type:i8 name:str configs:[name:str operation:i8 value:str?]] validate_only:i8",
   "throttle:i32 resources:[error:i16 message:str? type:i8 name:str]"},
  {"AlterPartitionReassignments", 45, 0, 1, 0,
   "timeout:i32 may_resize:i8@1=1 topics:[name:str partitions:[index:i32 replicas:i32*?]]",
   "throttle:i32 may_resize:i8@1=1 error:i16 message:str? "
   "topics:[name:str partitions:[index:i32 error:i16 message:str?]]"},
  {"ListPartitionReassignments", 46, 0, 0, 0,
   "timeout:i32 topics:[name:str partitions:i32*]?",
   "throttle:i32 error:i16 message:str? "
   "topics:[name:str partitions:[index:i32 replicas:i32* adding:i32* removing:i32*]]"},
  {"OffsetDelete", 47, 0, 0, Layout::kNoVersion,
   "group:str topics:[name:str partitions:[index:i32]]",
   "error:i16 throttle:i32 topics:[name:str partitions:[index:i32 error:i16]]", 2},
  {"DescribeClientQuotas", 48, 0, 1, 1,  // the value of a quota has the bits of a double
   "components:[kind:str match:i8 name:str?] strict:i8",
   "throttle:i32 error:i16 message:str? entries:[entity:[kind:str name:str?] quotas:[key:str value:i64]]?", 5},
  {"AlterClientQuotas", 49, 0, 1, 1,
   "entries:[entity:[kind:str name:str?] quotas:[key:str value:i64 remove:i8]] validate_only:i8",
   "throttle:i32 entries:[error:i16 message:str? entity:[kind:str name:str?]]", 5},
  {"DescribeUserScramCredentials", 50, 0, 0, 0,
   "users:[user:str]?",
   "throttle:i32 error:i16 message:str? "
   "results:[user:str error:i16 message:str? credentials:[mechanism:i8 iterations:i32]]", 5},
  {"AlterUserScramCredentials", 51, 0, 0, 0,
   "deletions:[user:str mechanism:i8] upsertions:[user:str mechanism:i8 iterations:i32 salt:bytes password:bytes]",
   "throttle:i32 results:[user:str error:i16 message:str?]", 5},
  {"DescribeQuorum", 55, 0, 2, 0,
   "topics:[name:str partitions:[index:i32]]",
   "error:i16 message:str@2? topics:[name:str partitions:[index:i32 error:i16 message:str@2? leader:i32=-1 "
   "epoch:i32=-1 high_watermark:i64=-1 "
   "voters:[node:i32 directory:uuid@2 end:i64=-1 fetched:i64@1=-1 caught_up:i64@1=-1] "
   "observers:[node:i32 directory:uuid@2 end:i64=-1 fetched:i64@1=-1 caught_up:i64@1=-1]]] "
   "nodes:[node:i32 listeners:[name:str host:str port:i16]]@2", 2},
  {"DescribeCluster", 60, 0, 2, 0,
   "operations:i8 endpoint_type:i8@1=1 fenced:i8@2",
   "throttle:i32 error:i16 message:str? endpoint_type:i8@1=1 cluster_id:str controller:i32=-1 "
   "brokers:[node:i32 host:str port:i32 rack:str? fenced:i8@2] operations:i32=-2147483648"},
  {"DescribeProducers", 61, 0, 0, 0,
   "topics:[name:str partitions:i32*]",
   "throttle:i32 topics:[name:str partitions:[index:i32 error:i16 message:str? producers:[producer_id:i64 "
   "producer_epoch:i32 sequence:i32 timestamp:i64 coordinator_epoch:i32 transaction_start:i64]]]", 2},
  {"DescribeTransactions", 65, 0, 0, 0,
   "transactional_ids:str*",
   "throttle:i32 transactions:[error:i16 transactional_id:str state:str timeout:i32 started:i64 producer_id:i64 "
   "producer_epoch:i16 topics:[name:str partitions:i32*]]", 2},
  {"ListTransactions", 66, 0, 2, 0,
   "states:str* producer_ids:i64* duration:i64@1=-1 pattern:str@2?",
   "throttle:i32 error:i16 unknown_states:str* transactions:[transactional_id:str producer_id:i64 state:str]", 2},
  {"ConsumerGroupHeartbeat", 68, 0, 1, 0,
   "group:str member:str member_epoch:i32 instance:str? rack:str? rebalance_timeout:i32 subscription:str*? "
   "regex:str@1? assignor:str? topics:[id:uuid partitions:i32*]?",
   "throttle:i32 error:i16 message:str? member:str? member_epoch:i32 interval:i32 "
   "assignment:{topics:[id:uuid partitions:i32*]}?"},
  {"ConsumerGroupDescribe", 69, 0, 1, 0,
   "groups:str* operations:i8",
   "throttle:i32 groups:[error:i16 message:str? group:str state:str epoch:i32 assignment_epoch:i32 assignor:str "
   "members:[member:str instance:str? rack:str? member_epoch:i32 client_id:str client_host:str subscription:str* "
   "regex:str? assignment:{topics:[id:uuid name:str partitions:i32*]} "
   "target:{topics:[id:uuid name:str partitions:i32*]} type:i8@1] operations:i32=-2147483648]"},
};

}  // namespace

const std::vector<Api>& apis() {
  static const std::vector<Api> kAll = [] {
    std::vector<Api> table;
    for (const ApiRow& row : kApiRows)
      table.push_back({row.name, row.key, row.first, row.last, row.flexible, parse_layout(row.request),
                     parse_layout(row.response), row.journal});
    return table;
  }();
  return kAll;
}

const Api* find_api(int key) {
  const auto found = std::ranges::find_if(apis(), [key](const Api& api) { return api.key == key; });
  return found == apis().end() ? nullptr : &*found;
}

std::string request_frame(const Api& api, int version, std::int32_t correlation, std::string_view client_id,
                          const Data& request) {
  std::string bytes;
  put_integer(bytes, api.key, 2);
  put_integer(bytes, version, 2);
  put_integer(bytes, correlation, 4);
  put_integer(bytes, std::ssize(client_id), 2);
  bytes += client_id;
  if (version >= api.flexible) bytes += '\0';
  request.write(bytes, {version, version >= api.flexible});
  return bytes;
}

DecodedRequest read_request(std::string_view frame, int journal) {
  constexpr int kFirstShareKey = 76, kLastShareKey = 79;
  ByteReader reader{frame};
  const auto key = static_cast<int>(reader.integer(2)), number = static_cast<int>(reader.integer(2));
  const auto correlation = static_cast<std::int32_t>(reader.integer(4));
  const Api* api = find_api(key);
  if (key >= kFirstShareKey && key <= kLastShareKey) throw BadInput{"share groups are not served"};
  if (api == nullptr || api->journal > journal) throw BadInput{"the API key " + std::to_string(key) + " is not served"};
  const auto bad_request = [&](const std::string& problem) {
    return BadInput{fmt::format("{} version {}{}", api->name, number, problem)};
  };
  if (number < api->first || number > api->last) {
    if (key == kApiVersionsKey) return {*api, std::nullopt, correlation, {}, Data{api->request}};
    throw bad_request(fmt::format(" is not served; Kafka 4.3 has {} to {}", api->first, api->last));
  }
  const Version version{number, number >= api->flexible};
  const std::string_view client_id = reader.take(std::max<std::int64_t>(reader.integer(2), 0));
  if (version.flexible) skip_tagged_fields(reader);
  try {
    return {*api, number, correlation, client_id, Data::read(api->request, reader, version)};
  } catch (const BadInput& bad) {
    throw bad_request(std::string{" is invalid: "} + bad.what());
  }
}

std::string response_frame(const Api& api, int version, std::int32_t correlation, const Data& response) {
  std::string frame(4, '\0');
  put_integer(frame, correlation, 4);
  if (version >= api.flexible && api.key != kApiVersionsKey) put_unsigned_varint(frame, 0);
  response.write(frame, {version, version >= api.flexible});
  set_integer(frame, 0, std::ssize(frame) - 4, 4);
  return frame;
}

const Layout& subscription_layout() {
  static const Layout kLayout = parse_layout(
      "subscription:str* user_data:bytes? topics:[name:str partitions:i32*]@1 generation:i32@2=-1 rack:str@3?");
  return kLayout;
}

const Layout& assignment_layout() {
  static const Layout kLayout = parse_layout("topics:[name:str partitions:i32*] user_data:bytes?");
  return kLayout;
}

}  // namespace kafkasim::sim::wire
