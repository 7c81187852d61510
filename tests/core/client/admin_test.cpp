// An operator's client: one call after the other, retried until default.api.timeout.ms.
#include "core/client/admin.hpp"

#include "tests/core/network/steady.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::core {
namespace {

/// The calls that returned in the last turn: "3 NONE".
std::string returned(const Steps& steps) {
  std::string text;
  for (const CallReturned& call : steps.all<CallReturned>())
    text += std::to_string(call.call) + " " + std::string{name(call.error)};
  return text;
}

/// An operator that is connected to broker 1 and has sent call 3.
struct Calling {
  Steps steps;
  Admin admin{NodeId{2001}, {NodeId{1}}};
  Correlation correlation = 0;

  Calling() {
    call(3, 0);
    Turn turn = steps.at(1);
    admin.on_connected(channel, turn);
    Turn answer = steps.at(1);
    admin.on_response(channel, 0, ApiVersionsResponse{}, answer);
    sent();
  }
  void call(std::int32_t number, std::int64_t ms) {
    Turn turn = steps.at(ms);
    admin.call(number, CreateTopicsRequest{TopicId{5}, {}, 1, 1, {}}, turn);
    for (const OpenChannel& open : steps.all<OpenChannel>()) channel = open.channel;
  }
  bool sent() {
    const auto requests = steps.all<SendRequest>();
    if (!requests.empty()) correlation = requests.front().correlation;
    return requests.size() == 1;
  }
  std::string answer(ErrorCode error, std::int64_t ms) {
    Turn turn = steps.at(ms);
    admin.on_response(channel, correlation, CreateTopicsResponse{error}, turn);
    return returned(steps);
  }
  bool sent_at(std::int64_t ms) {
    Turn turn = steps.at(ms);
    admin.on_timer({}, turn);
    return sent();
  }
  ChannelId channel = 0;
};

}  // namespace

TEST_CASE("an answer ends the call; a retriable error starts it again after retry.backoff.ms", "[client][admin]") {
  Calling it;
  CHECK(it.answer(ErrorCode::REQUEST_TIMED_OUT, 2).empty());
  CHECK_FALSE(it.sent_at(101));
  CHECK(it.sent_at(102));
  CHECK(it.answer(ErrorCode::TOPIC_ALREADY_EXISTS, 103) == "3 TOPIC_ALREADY_EXISTS");
}

TEST_CASE("a topic that does not exist is reported, not waited for", "[client][admin]") {
  Calling it;
  CHECK(it.answer(ErrorCode::UNKNOWN_TOPIC_OR_PARTITION, 2) == "3 UNKNOWN_TOPIC_OR_PARTITION");
}

TEST_CASE("a call whose connection breaks is made again, and ends after a minute", "[client][admin]") {
  Calling it;
  Turn turn = it.steps.at(2);
  it.admin.on_disconnected(it.channel, false, turn);
  CHECK(returned(it.steps).empty());
  Turn last = it.steps.at(60'000);
  it.admin.on_timer({}, last);
  CHECK(returned(it.steps) == "3 REQUEST_TIMED_OUT");
}

TEST_CASE("an answer that stays away for request.timeout.ms breaks the connection", "[client][admin]") {
  Calling it;
  Turn turn = it.steps.at(30'001);
  it.admin.on_timer({}, turn);
  CHECK(it.steps.all<CloseChannel>().size() == 1);
  CHECK(returned(it.steps).empty());
}

TEST_CASE("a broker is asked itself about its settings, whoever else there is", "[client][admin]") {
  Steps steps;
  Admin admin{NodeId{2001}, {NodeId{1}, NodeId{2}, NodeId{3}}};
  IncrementalAlterConfigsRequest request;
  request.broker = BrokerId{3};
  Turn turn = steps.at(0);
  admin.call(1, request, turn);
  REQUIRE(steps.all<OpenChannel>().size() == 1);
  CHECK(steps.all<OpenChannel>().front().peer == NodeId{3});
}

namespace {

/// Brokers 1 to 3; what is sent and where.
struct Finding {
  Steps steps;
  Admin admin{NodeId{2001}, {NodeId{1}}};
  ChannelId channel = 0;
  Correlation correlation = 0;

  /// The request that goes out at `ms`, once `act` is done and a connection that it opens stands.
  template <class Act>
  std::optional<SendRequest> next(std::int64_t ms, Act&& act) {
    Turn turn = steps.at(ms);
    act(turn);
    if (const auto opened = steps.all<OpenChannel>(); !opened.empty()) {
      channel = opened.front().channel;
      Turn connected = steps.at(ms);
      admin.on_connected(channel, connected);
      const Correlation greeting = steps.all<SendRequest>().front().correlation;
      Turn greeted = steps.at(ms);
      admin.on_response(channel, greeting, ApiVersionsResponse{}, greeted);
    }
    const auto requests = steps.all<SendRequest>();
    if (requests.empty()) return std::nullopt;
    channel = requests.front().channel;
    correlation = requests.front().correlation;
    return requests.front();
  }
  std::optional<SendRequest> answer(std::int64_t ms, Response response) {
    return next(ms, [&](Turn& turn) { admin.on_response(channel, correlation, std::move(response), turn); });
  }
  std::optional<SendRequest> wait(std::int64_t ms) {
    return next(ms, [&](Turn& turn) { admin.on_timer({}, turn); });
  }
};

constexpr TopicPartition kPartition{TopicId{5}, 2};

}  // namespace

TEST_CASE("a producer is fenced at its coordinator, which is looked up, again when it has moved", "[client][admin]") {
  Finding it;
  const auto asked = it.next(0, [&](Turn& turn) {
    it.admin.call(7, InitProducerIdRequest{TransactionalId{4}, 30s, {}, {}}, turn);
  });
  REQUIRE(asked);
  CHECK(get<FindCoordinatorRequest>(asked->request).transactional_id == TransactionalId{4});
  const auto fence = it.answer(1, FindCoordinatorResponse{ErrorCode::NONE, BrokerId{3}});
  REQUIRE(fence);
  CHECK(holds_alternative<InitProducerIdRequest>(fence->request));
  CHECK_FALSE(it.answer(2, InitProducerIdResponse{ErrorCode::NOT_COORDINATOR, {}, {}}));
  CHECK(it.steps.all<SetTimer>().back().at == at_ms(102));
  const auto again = it.wait(102);
  REQUIRE(again);
  CHECK(holds_alternative<FindCoordinatorRequest>(again->request));
  CHECK(it.answer(103, FindCoordinatorResponse{ErrorCode::NONE, BrokerId{3}}));
  CHECK_FALSE(it.answer(104, InitProducerIdResponse{ErrorCode::CONCURRENT_TRANSACTIONS, {}, {}}));
  const auto retried = it.wait(304);
  REQUIRE(retried);
  CHECK(holds_alternative<InitProducerIdRequest>(retried->request));
  it.answer(305, InitProducerIdResponse{ErrorCode::NONE, ProducerId{1}, ProducerEpoch{2}});
  CHECK(returned(it.steps) == "7 NONE");
}

TEST_CASE("a marker goes to the partition's leader; what that refuses is reported", "[client][admin]") {
  Finding it;
  const auto asked = it.next(0, [&](Turn& turn) {
    it.admin.call(
        8, WriteTxnMarkersRequest{{{ProducerId{1}, ProducerEpoch{0}, CoordinatorEpoch{0}, false, 0, {kPartition}}}},
        turn);
  });
  REQUIRE(asked);
  CHECK(get<MetadataRequest>(asked->request).topics == std::vector{kPartition.topic});
  MetadataResponse known;
  known.partitions = {{kPartition, ErrorCode::NONE, BrokerId{2}, LeaderEpoch{0}}};
  const auto marker = it.answer(1, known);
  REQUIRE(marker);
  CHECK(holds_alternative<WriteTxnMarkersRequest>(marker->request));
  it.answer(2, WriteTxnMarkersResponse{{{ProducerId{1}, {{kPartition, ErrorCode::NOT_ENOUGH_REPLICAS}}}}});
  CHECK(returned(it.steps) == "8 NOT_ENOUGH_REPLICAS");
}

TEST_CASE("an operator who leaves closes its connections", "[client][admin]") {
  Calling it;
  Turn turn = it.steps.at(5);
  it.admin.on_shutdown(turn);
  CHECK(it.steps.all<CloseChannel>().size() == 1);
  CHECK(it.steps.all<ClientClosed>().size() == 1);
}

/// An operator asks for something that a leader or coordinator does; broker 1 tells who that is.
struct Asking {
  Steps steps;
  Admin admin{NodeId{2001}, {NodeId{1}}};
  std::map<std::int32_t, Correlation> last;  // by node

  /// What was sent in that turn: "1 Metadata".
  std::string sent() {
    std::string text;
    for (const SendRequest& one : steps.all<SendRequest>()) {
      last[one.channel] = one.correlation;
      text += std::to_string(one.channel) + " " + std::string{api_name(one.request)};
    }
    return text;
  }
  std::string call(Request request) {
    Turn turn = steps.at(0);
    admin.call(7, std::move(request), turn);
    return connect(1);
  }
  std::string connect(ChannelId channel) {
    Turn turn = steps.at(1);
    admin.on_connected(channel, turn);
    Turn ready = steps.at(1);
    admin.on_response(channel, 0, ApiVersionsResponse{}, ready);
    return sent();
  }
  std::string answer(ChannelId from, Response response, std::int64_t ms) {
    Turn turn = steps.at(ms);
    admin.on_response(from, last[from], std::move(response), turn);
    return returned(steps) + sent();
  }
  std::string later(std::int64_t ms) {
    Turn turn = steps.at(ms);
    admin.on_timer({}, turn);
    return sent();
  }
};

TEST_CASE("the leader deletes records: it is looked up, and again when it is another one by now", "[client][admin]") {
  const TopicPartition orders{TopicId{0}, 0};
  const auto led_by = [&](std::int32_t id) {
    MetadataResponse response;
    response.partitions.push_back({orders, ErrorCode::NONE, BrokerId{id}, LeaderEpoch{1}});
    return response;
  };
  Asking it;
  CHECK(it.call(DeleteRecordsRequest{orders, Offset{5}, 30s}) == "1 Metadata");
  CHECK(it.answer(1, led_by(2), 2).empty());
  CHECK(it.connect(2) == "2 DeleteRecords");
  CHECK(it.answer(2, DeleteRecordsResponse{ErrorCode::NOT_LEADER_OR_FOLLOWER, {}}, 3).empty());
  CHECK(it.later(103) == "1 Metadata");
  CHECK(it.answer(1, led_by(1), 104) == "1 DeleteRecords");
  CHECK(it.answer(1, DeleteRecordsResponse{ErrorCode::NONE, Offset{5}}, 105) == "7 NONE");
}

TEST_CASE("a group's coordinator is looked up until there is one", "[client][admin]") {
  Asking it;
  CHECK(it.call(DeleteGroupsRequest{GroupId{0}}) == "1 FindCoordinator");
  CHECK(it.answer(1, FindCoordinatorResponse{ErrorCode::COORDINATOR_NOT_AVAILABLE, {}}, 2).empty());
  CHECK(it.later(102) == "1 FindCoordinator");
  CHECK(it.answer(1, FindCoordinatorResponse{ErrorCode::NONE, BrokerId{1}}, 103) == "1 DeleteGroups");
  CHECK(it.answer(1, DeleteGroupsResponse{ErrorCode::NON_EMPTY_GROUP}, 104) == "7 NON_EMPTY_GROUP");
}

}  // namespace kafkasim::core
