// The requests that brokers send to each other for transactions: queueing, batching and retries.
#include <cstdint>
#include <string>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "core/broker/channels.hpp"
#include "core/broker/transaction/broker_sender.hpp"
#include "core/broker/transaction/marker_sender.hpp"
#include "core/broker/transaction/transaction_verifier.hpp"
#include "tests/core/network/steady.hpp"
#include "tests/core/transaction/bench.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::core::inter_broker_requests_test {
namespace {

constexpr NodeId kBrokerTwo{2};
constexpr TopicPartition kOrders{TopicId{0}, 0};
using Tags = std::vector<std::int64_t>;

/// Completes the connection to broker 2 at time `ms`.
template <class Sender>
void connect(Sender& sender, ChannelId base, Steps& steps, std::int64_t ms) {
  Turn turn = steps.at(ms);
  sender.on_connected(base + 2, turn);
}

/// The requests of this type that were sent in the last turn.
template <class Message>
std::vector<Message> sent(const Steps& steps) {
  std::vector<Message> requests;
  for (const SendRequest& effect : steps.all<SendRequest>())
    if (const auto* message = get_if<Message>(&effect.request)) requests.push_back(*message);
  return requests;
}

Correlation last_correlation(const Steps& steps) { return steps.all<SendRequest>().back().correlation; }

}  // namespace

TEST_CASE("a broker sender has one request in flight, and a disconnect fails all its requests", "[broker][senders]") {
  BrokerSender sender{1'000, {TimerKind::transaction, 9}};
  Steps steps;
  Turn begin = steps.at(0);
  for (const std::int64_t tag : {1, 2, 3}) sender.submit(kBrokerTwo, AddPartitionsToTxnRequest{}, tag, begin);
  connect(sender, 1'000, steps, 1);
  const Correlation handshake = last_correlation(steps);
  Turn handshake_done = steps.at(2);
  CHECK_FALSE(sender.on_response(1'002, handshake, handshake_done));
  REQUIRE(sent<AddPartitionsToTxnRequest>(steps).size() == 1);
  const Correlation first = last_correlation(steps);
  Turn answered = steps.at(3);
  CHECK(sender.on_response(1'002, first, answered) == 1);
  CHECK(sent<AddPartitionsToTxnRequest>(steps).size() == 1);
  Turn lost = steps.at(4);
  CHECK(sender.on_disconnected(1'002, false, lost) == Tags{2, 3});
}

namespace {

/// Verifies the first batches of producers in orders-0 with the transaction coordinator on broker 2.
struct VerifierBench {
  TransactionVerifier verifier;
  Steps steps;

  void verify(std::int32_t id, std::int64_t ms) {
    Turn turn = steps.at(ms);
    ProduceRequest request;
    request.adds_partitions = true;
    TransactionVerifier::HeldRequest held{
        {static_cast<std::uint32_t>(id), 0}, std::move(request), {{ErrorCode::NONE, 1}}, turn.now};
    const AddPartitionsToTxnRequest::Transaction transaction{
        TransactionalId{id}, ProducerId{1000 + id}, ProducerEpoch{0}, false, {kOrders}};
    verifier.verify(std::move(held), {transaction, kBrokerTwo}, turn);
  }
  void finish_handshake(std::int64_t ms) {
    connect(verifier, kVerificationChannels, steps, ms);
    const Correlation handshake = last_correlation(steps);
    Turn turn = steps.at(ms);
    verifier.on_response(kVerificationChannels + 2, handshake, nullptr, turn);
    in_flight_ = last_correlation(steps);
  }
  /// Delivers the coordinator's response for these transactional ids.
  void answer(const std::vector<std::int32_t>& ids, ErrorCode error, std::int64_t ms) {
    AddPartitionsToTxnResponse response;
    for (const std::int32_t id : ids) response.transactions.push_back({TransactionalId{id}, {{kOrders, error}}});
    Turn turn = steps.at(ms);
    verifier.on_response(kVerificationChannels + 2, in_flight_, &response, turn);
    if (!steps.all<SendRequest>().empty()) in_flight_ = last_correlation(steps);
  }
  /// The transactional ids in the requests of the last turn, such as "2 3".
  std::string requested_ids() const {
    std::vector<std::string> ids;
    for (const auto& request : sent<AddPartitionsToTxnRequest>(steps))
      for (const auto& transaction : request.transactions)
        ids.push_back(std::to_string(transaction.transactional_id.value()));
    return fmt::to_string(fmt::join(ids, " "));
  }
  /// The time to which the last turn set this timer, or kNever.
  Instant timer_deadline(TransactionTimer timer) const {
    Instant at = kNever;
    for (const SetTimer& effect : steps.all<SetTimer>())
      if (effect.key.index == static_cast<std::int32_t>(timer)) at = effect.at;
    return at;
  }

 private:
  Correlation in_flight_ = 0;
};

}  // namespace

TEST_CASE("verifications that queue up behind a request in flight are sent in one request (KIP-890)",
          "[broker][senders]") {
  VerifierBench broker;
  broker.verify(1, 0);
  broker.finish_handshake(1);
  CHECK(broker.requested_ids() == "1");
  broker.verify(2, 2);
  broker.verify(3, 2);
  CHECK(broker.requested_ids().empty());
  SECTION("after the response") {
    broker.answer({1}, ErrorCode::NONE, 3);
    CHECK(broker.requested_ids() == "2 3");
  }
  SECTION("after a disconnect, on a new connection") {
    Turn lost = broker.steps.at(3);
    broker.verifier.on_disconnected(kVerificationChannels + 2, false, lost);
    CHECK(broker.timer_deadline(TransactionTimer::verification_network) == at_ms(53));  // reconnect.backoff.ms
    Turn retry = broker.steps.at(53);
    broker.verifier.on_timer(
        {TimerKind::transaction, static_cast<std::int32_t>(TransactionTimer::verification_network)}, retry);
    broker.finish_handshake(54);
    CHECK(broker.requested_ids() == "2 3");
  }
  const auto ready = broker.verifier.take_ready();
  REQUIRE(ready.size() == 1);
  CHECK(ready[0].from.connection == 1);
}

TEST_CASE("each verification that gets CONCURRENT_TRANSACTIONS is retried after its own 20 ms (KIP-890)",
          "[broker][senders]") {
  constexpr TimerKey kRetryTimer{TimerKind::transaction, static_cast<std::int32_t>(TransactionTimer::verification)};
  VerifierBench broker;
  broker.verify(1, 0);
  broker.finish_handshake(1);
  broker.verify(2, 2);
  broker.answer({1}, ErrorCode::CONCURRENT_TRANSACTIONS, 3);
  broker.answer({2}, ErrorCode::CONCURRENT_TRANSACTIONS, 8);
  for (const std::int64_t at : {23, 28}) {
    CAPTURE(at);
    CHECK(broker.timer_deadline(TransactionTimer::verification) == at_ms(at));
    Turn turn = broker.steps.at(at);
    broker.verifier.on_timer(kRetryTimer, turn);
    CHECK(broker.verifier.take_retries().size() == 1);
  }
}

TEST_CASE("a marker is resent immediately after a disconnect or a retriable error (R4.14)", "[broker][senders]") {
  transaction_bench::Bench decided{2};
  decided.begin({kOrders});
  decided.end(true);
  MetadataImage image;
  image.brokers[kBrokerTwo].fenced = false;
  image.partitions[kOrders].leader = kBrokerTwo;
  MarkerSender sender;
  Steps steps;
  const auto connected = [&](std::int64_t ms) {
    connect(sender, kMarkerChannels, steps, ms);
    const Correlation handshake = last_correlation(steps);
    Turn turn = steps.at(ms);
    sender.on_response(kMarkerChannels + 2, handshake, nullptr, decided.coordinator, turn);
  };
  Turn begin = steps.at(0);
  sender.run(decided.coordinator, image, begin);
  connected(1);
  REQUIRE(sent<WriteTxnMarkersRequest>(steps).size() == 1);
  CHECK_FALSE(sender.awake(decided.coordinator, {}));
  SECTION("after a disconnect") {
    Turn lost = steps.at(2);
    sender.on_disconnected(kMarkerChannels + 2, false, lost);
  }
  SECTION("after NOT_LEADER_OR_FOLLOWER") {
    const Correlation correlation = last_correlation(steps);
    const WriteTxnMarkersResponse refusal{{{ProducerId{1000}, {{kOrders, ErrorCode::NOT_LEADER_OR_FOLLOWER}}}}};
    Turn refused = steps.at(2);
    sender.on_response(kMarkerChannels + 2, correlation, &refusal, decided.coordinator, refused);
  }
  CHECK(sender.awake(decided.coordinator, {}));
}

}  // namespace kafkasim::core::inter_broker_requests_test
