// The table of APIs: names, Kafka's API keys, and the types that are derived from it.
#include <string>
#include <type_traits>

#include <fmt/format.h>

#include "core/protocol/message.hpp"
#include "tests/support/catch.hpp"

namespace apis_test {

using namespace kafkasim;

static_assert(std::is_same_v<ResponseTo<ProduceRequest>, ProduceResponse>);
static_assert(std::is_same_v<ResponseTo<MetadataFetchRequest>, MetadataFetchResponse>);
static_assert(kAlternativeCount<Request> == std::size(kApiTable));
static_assert(kAlternativeCount<Response> == std::size(kApiTable));

TEST_CASE("the APIs have Kafka's names and keys, and keep their order", "[protocol][apis]") {
  // The keys are the "apiKey" fields of clients/src/main/resources/common/message/*Request.json in Kafka 4.3.
  const std::string expected =
      "Produce=0 Fetch=1 ListOffsets=2 OffsetForLeaderEpoch=23 Metadata=3 InitProducerId=22 FindCoordinator=10 "
      "JoinGroup=11 SyncGroup=14 Heartbeat=12 LeaveGroup=13 OffsetCommit=8 OffsetFetch=9 BrokerRegistration=62 "
      "BrokerHeartbeat=63 AlterPartition=56 AllocateProducerIds=67 MetadataFetch=1 ElectLeaders=43 CreateTopics=19 "
      "CreatePartitions=37 IncrementalAlterConfigs=44 ApiVersions=18 AddPartitionsToTxn=24 AddOffsetsToTxn=25 "
      "EndTxn=26 WriteTxnMarkers=27 TxnOffsetCommit=28 DeleteRecords=21 DeleteGroups=42 "
      "AlterPartitionReassignments=45 ";
  std::string actual;
  for (std::size_t api = 0; api < std::size(kApiTable); ++api)
    actual += fmt::format("{}={} ", api_name(api), api_key(api));
  CHECK(actual.substr(0, expected.size()) == expected);  // new rows may follow
}

TEST_CASE("only MetadataFetch shares its API key", "[protocol][apis]") {
  for (std::size_t api = 0; api < std::size(kApiTable); ++api) {
    const std::string name{api_name(api)};
    CHECK(std::string{kafka_api_name(api)} == (name == "MetadataFetch" ? "Fetch" : name));
  }
}

TEST_CASE("a request and its response find their row in the table of APIs", "[protocol][apis]") {
  CHECK(std::string{api_name(Request{JoinGroupRequest{}})} == "JoinGroup");
  CHECK(std::string{api_name(Response{JoinGroupResponse{}})} == "JoinGroup");
  CHECK(api_handler(ProduceRequest{}) == ApiHandler::broker);
  CHECK(api_handler(JoinGroupRequest{}) == ApiHandler::coordinator);
  CHECK(api_handler(BrokerHeartbeatRequest{}) == ApiHandler::controller);
  CHECK(api_handler(CreateTopicsRequest{}) == ApiHandler::forwarded);
}

}  // namespace apis_test
