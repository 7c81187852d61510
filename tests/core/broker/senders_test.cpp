// What brokers ask of each other for transactions: who waits behind a request, and what becomes of him.
#include <cstdint>
#include <string>
#include <vector>

#include "core/broker/channels.hpp"
#include "core/broker/transaction/broker_sender.hpp"
#include "core/broker/transaction/marker_sender.hpp"
#include "core/broker/transaction/transaction_verifier.hpp"
#include "tests/core/network/steady.hpp"
#include "tests/core/transaction/bench.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::core::senders_test {
namespace {

constexpr NodeId kTwo{2};
constexpr TopicPartition kOrders{TopicId{0}, 0};
using Tags = std::vector<std::int64_t>;

/// The connection to broker 2 is made at that time; requests follow at once.
template <class Sender>
void connect(Sender& sender, ChannelId base, Steps& steps, std::int64_t ms) {
  Turn turn = steps.at(ms);
  sender.on_connected(base + 2, turn);
}

/// Requests of that kind that the last turn has sent.
template <class Message>
std::vector<Message> sent(const Steps& steps) {
  std::vector<Message> all;
  for (const SendRequest& one : steps.all<SendRequest>())
    if (const auto* message = std::get_if<Message>(&one.request)) all.push_back(*message);
  return all;
}

Correlation newest(const Steps& steps) { return steps.all<SendRequest>().back().correlation; }

}  // namespace

TEST_CASE("one request at a time: the next one follows the answer, and is lost with the connection",
          "[broker][senders][later]") {
  BrokerSender sender{1'000, {TimerKind::transaction, 9}};
  Steps steps;
  Turn begin = steps.at(0);
  for (const std::int64_t tag : {1, 2, 3}) sender.submit(kTwo, AddPartitionsToTxnRequest{}, tag, begin);
  connect(sender, 1'000, steps, 1);
  const Correlation greeting = newest(steps);
  Turn greeted = steps.at(2);
  CHECK_FALSE(sender.on_response(1'002, greeting, greeted));
  REQUIRE(sent<AddPartitionsToTxnRequest>(steps).size() == 1);
  const Correlation first = newest(steps);
  Turn answered = steps.at(3);
  CHECK(sender.on_response(1'002, first, answered) == 1);
  CHECK(sent<AddPartitionsToTxnRequest>(steps).size() == 1);
  Turn lost = steps.at(4);
  CHECK(sender.on_disconnected(1'002, false, lost) == Tags{2, 3});
}

namespace {

/// A producer's first batch in orders-0, which the coordinator on broker 2 is asked about.
struct Asking {
  TransactionVerifier verifier;
  Steps steps;

  void ask(std::int32_t id, std::int64_t ms) {
    Turn turn = steps.at(ms);
    ProduceRequest request;
    request.adds_partitions = true;
    TransactionVerifier::HeldRequest held{
        {static_cast<std::uint32_t>(id), 0}, std::move(request), {{ErrorCode::NONE, 1}}, turn.now};
    const AddPartitionsToTxnRequest::Transaction about{
        TransactionalId{id}, ProducerId{1000 + id}, ProducerEpoch{0}, false, {kOrders}};
    verifier.verify(std::move(held), {about, kTwo}, turn);
  }
  void greet(std::int64_t ms) {
    connect(verifier, kVerificationChannels, steps, ms);
    const Correlation greeting = newest(steps);
    Turn turn = steps.at(ms);
    verifier.on_response(kVerificationChannels + 2, greeting, nullptr, turn);
    asked_ = newest(steps);
  }
  /// The question about these ids is answered.
  void answer(const std::vector<std::int32_t>& ids, ErrorCode error, std::int64_t ms) {
    AddPartitionsToTxnResponse response;
    for (const std::int32_t id : ids) response.transactions.push_back({TransactionalId{id}, {{kOrders, error}}});
    Turn turn = steps.at(ms);
    verifier.on_response(kVerificationChannels + 2, asked_, &response, turn);
    if (!steps.all<SendRequest>().empty()) asked_ = newest(steps);
  }
  /// "2 3": whom the last turn has asked about.
  std::string about() const {
    std::string ids;
    for (const auto& request : sent<AddPartitionsToTxnRequest>(steps))
      for (const auto& one : request.transactions)
        ids += (ids.empty() ? "" : " ") + std::to_string(one.transactional_id.value());
    return ids;
  }
  /// When the timer was set to by the last turn.
  Instant wakes(TransactionTimer timer) const {
    Instant at = kNever;
    for (const SetTimer& one : steps.all<SetTimer>())
      if (one.key.index == static_cast<std::int32_t>(timer)) at = one.at;
    return at;
  }

 private:
  Correlation asked_ = 0;
};

}  // namespace

TEST_CASE("first batches that arrive while a coordinator is asked are asked about together, next (KIP-890)",
          "[broker][senders][later]") {
  Asking broker;
  broker.ask(1, 0);
  broker.greet(1);
  CHECK(broker.about() == "1");
  broker.ask(2, 2);
  broker.ask(3, 2);
  CHECK(broker.about().empty());
  SECTION("after the answer") {
    broker.answer({1}, ErrorCode::NONE, 3);
    CHECK(broker.about() == "2 3");
  }
  SECTION("after the loss of the connection, over another one") {
    Turn lost = broker.steps.at(3);
    broker.verifier.on_disconnected(kVerificationChannels + 2, false, lost);
    CHECK(broker.wakes(TransactionTimer::verification_network) == at_ms(53));  // reconnect.backoff.ms
    Turn again = broker.steps.at(53);
    broker.verifier.on_timer(
        {TimerKind::transaction, static_cast<std::int32_t>(TransactionTimer::verification_network)}, again);
    broker.greet(54);
    CHECK(broker.about() == "2 3");
  }
  const auto ready = broker.verifier.take_ready();
  REQUIRE(ready.size() == 1);
  CHECK(ready[0].from.connection == 1);
}

TEST_CASE("each batch whose transaction before is still ending is looked at again after its own 20 ms (KIP-890)",
          "[broker][senders][later]") {
  constexpr TimerKey kAgain{TimerKind::transaction, static_cast<std::int32_t>(TransactionTimer::verification)};
  Asking broker;
  broker.ask(1, 0);
  broker.greet(1);
  broker.ask(2, 2);
  broker.answer({1}, ErrorCode::CONCURRENT_TRANSACTIONS, 3);
  broker.answer({2}, ErrorCode::CONCURRENT_TRANSACTIONS, 8);
  for (const std::int64_t at : {23, 28}) {
    CAPTURE(at);
    CHECK(broker.wakes(TransactionTimer::verification) == at_ms(at));
    Turn turn = broker.steps.at(at);
    broker.verifier.on_timer(kAgain, turn);
    CHECK(broker.verifier.take_retries().size() == 1);
  }
}

TEST_CASE("a marker goes out again at once when its connection is lost or its partition refuses it (R4.14)",
          "[broker][senders][later]") {
  transaction_bench::Bench decided{2};
  decided.begin({kOrders});
  decided.end(true);
  MetadataImage image;
  image.brokers[kTwo].fenced = false;
  image.partitions[kOrders].leader = kTwo;
  MarkerSender sender;
  Steps steps;
  const auto connected = [&](std::int64_t ms) {
    connect(sender, kMarkerChannels, steps, ms);
    const Correlation greeting = newest(steps);
    Turn turn = steps.at(ms);
    sender.on_response(kMarkerChannels + 2, greeting, nullptr, decided.coordinator, turn);
  };
  Turn begin = steps.at(0);
  sender.run(decided.coordinator, image, begin);
  connected(1);
  REQUIRE(sent<WriteTxnMarkersRequest>(steps).size() == 1);
  CHECK_FALSE(sender.awake(decided.coordinator));
  SECTION("lost") {
    Turn lost = steps.at(2);
    sender.on_disconnected(kMarkerChannels + 2, false, lost);
  }
  SECTION("refused") {
    const Correlation asked = newest(steps);
    const WriteTxnMarkersResponse refusal{{{ProducerId{1000}, {{kOrders, ErrorCode::NOT_LEADER_OR_FOLLOWER}}}}};
    Turn refused = steps.at(2);
    sender.on_response(kMarkerChannels + 2, asked, &refusal, decided.coordinator, refused);
  }
  CHECK(sender.awake(decided.coordinator));
}

}  // namespace kafkasim::core::senders_test
