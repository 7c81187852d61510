// producer-transactions.jsonl: which requests a transactional producer sends, in which order, and what each response
// means for the application. Batches, their sequence numbers and their expiry are taken from the case.
#include <algorithm>
#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/client/producer/transaction_manager.hpp"
#include "tests/golden/adapter.hpp"
#include "tests/golden/compare.hpp"

namespace kafkasim::golden {
namespace {

using core::TransactionManager;

const Json& nested(const Json& event) {
  static const Json kNone = Json::array();
  return event.contains("events") ? event.at("events") : kNone;
}

template <class Predicate>
bool any_event(const Json& events, Predicate predicate) {
  return std::ranges::any_of(
      events, [&](const Json& event) { return predicate(event) || any_event(nested(event), predicate); });
}

ErrorCode transaction_error(const Json& text) {
  const auto code = parse_error_code(text.get<std::string>());
  if (!code) throw std::runtime_error{"unknown error " + text.dump()};
  return *code;
}

// The name of the exception that the application sees, or "" for no error.
std::string exception(ErrorCode error) { return error == ErrorCode::NONE ? "" : std::string{exception_name(error)}; }
// Maps a recorded exception to that of Kafka 4.3. Since 4.1 a client that stops retrying reports an abortable error.
std::string exception_in_4_3(const std::string& before) {
  const bool retries_exhausted = before == "TimeoutException" || before == "InvalidTxnStateException";
  return retries_exhausted ? std::string{exception_name(ErrorCode::TRANSACTION_ABORTABLE)} : before;
}

class ProducerScript {
 public:
  explicit ProducerScript(const Json& golden_case) {
    const Json& config = golden_case.at("config").at("transaction_manager");
    transactions_ = TransactionManager{TransactionalId{0}, ms(config.at("transaction_timeout_ms")),
                                       ms(config.at("retry_backoff_ms"))};
  }

  void perform(const Json& event, Comparison& comparison, const std::string& where) {
    const std::string op = event.at("op").get<std::string>();
    if (event.contains("t")) now_ = Instant{ms(event.at("t"))};
    if (op == "append" && event.at("new_batch") == true) ++batches_;
    if (op == "caller_sees_txn_result") transactions_.take_result();
    if (op == "disconnect") disconnected_ = true;
    if (op == "run_once") {
      run_once(nested(event), comparison, where);
    } else if (const std::optional<ErrorCode> thrown = call(op, event)) {
      comparison.same(where + " throws", event.value("throws", std::string{}), exception(*thrown));
    }
    follow(event);
    comparison.same("state after " + where, state_, std::string{core::name(transactions_.state())});
  }

 private:
  static Duration ms(const Json& value) { return std::chrono::milliseconds{integer(value)}; }
  static TopicPartition partition(const std::string& name) {
    const std::size_t dash = name.rfind('-');
    return {topic(name.substr(0, dash)), std::stoi(name.substr(dash + 1))};
  }
  static TopicId topic(const std::string& name) {
    std::uint32_t id = 0;
    for (const char c : name) id = id * 31 + static_cast<std::uint8_t>(c);
    return TopicId{static_cast<std::int32_t>(id & 0xffff)};
  }

  // Makes the application's call. The previous call has completed, unless this call repeats it or is rejected because
  // of it.
  std::optional<ErrorCode> call(const std::string& op, const Json& event) {
    using enum TransactionManager::Operation;
    const bool ends = op == "begin_commit" || op == "begin_abort";
    const bool repeated = ends && !event.contains("throws") && nested(event).empty();
    const bool refused = event.value("throws", std::string{}) == "IllegalStateException";
    const bool is_call = ends || op == "init_transactions" || op == "begin_transaction" || op == "send_offsets" ||
                         op == "maybe_add_partition";
    if (!is_call) return std::nullopt;
    transactions_.stop_waiting();
    if (!repeated && (!refused || op == last_call_)) transactions_.take_result();
    if (ends || op == "init_transactions") last_call_ = op;
    if (op == "init_transactions") return transactions_.start(init);
    if (op == "begin_transaction") return transactions_.begin();
    if (op == "begin_commit") return transactions_.start(commit);
    if (op == "begin_abort") return transactions_.start(abort);
    if (op == "maybe_add_partition") return transactions_.add(partition(event.at("tp").get<std::string>()));
    return transactions_.send_offsets(
        {{partition("offsets-0"), Offset{1}, LeaderEpoch{}}},
        {GroupId{0}, Generation{event.at("generation").get<std::int32_t>()}, event.at("member").get<std::string>()});
  }

  // Replays one iteration of the sender thread, as far as the recorded iteration went.
  void run_once(const Json& events, Comparison& comparison, const std::string& where) {
    if (std::exchange(disconnected_, false) && events.empty() && next()) {
      next_.reset();
      transactions_.on_lost(now_);
    }
    for (const Json& event : events) {
      const std::string op = event.at("op").get<std::string>();
      if (op == "batch_done")
        batch_done(event, std::nullopt);
      else if (op == "split")
        batches_ += std::ssize(event.at("into")) - 1;
      else if (op == "state")
        on_state_event(event);
      else if (op == "txn_result")
        ended(event, comparison, where);
      else if (op == "send" && event.at("api") != "Metadata")
        comparison.same(where + " sends", describe_recorded(event), next() ? describe(*next_) : Json());
      else if (op == "receive" && event.at("api") != "Metadata")
        receive(event, comparison, where);
      if (!comparison.passed()) return;
    }
  }

  bool next() {
    if (!next_ && !transactions_.busy()) next_ = transactions_.next(batches_ > 0, now_);
    return next_.has_value();
  }

  // Handles a queued operation that completed without a request.
  void ended(const Json& event, Comparison& comparison, const std::string& where) {
    next();
    result(event, comparison, where);
  }

  void result(const Json& event, Comparison& comparison, const std::string& where) {
    const std::string api = event.at("of").get<std::string>();
    if (api == "FindCoordinator" || api == "AddPartitionsToTxn") return;
    const std::string error = event.at("error").get<std::string>();
    TransactionManager copy = transactions_;
    const std::optional<ErrorCode> seen = copy.take_result();
    // If an epoch bump follows, the application waits for that instead.
    if (!seen && error == "NONE" && transactions_.state() == TransactionManager::State::initializing) return;
    const std::string expected = error == "NONE" ? "" : error;
    const std::string got = seen ? exception(*seen) : "nothing";
    comparison.same(where + " result of " + api, exception_in_4_3(expected), exception_in_4_3(got));
  }

  // An abortable error without a failed request comes from unresolved sequence numbers.
  void on_state_event(const Json& event) {
    const bool broken = event.at("state") == "ABORTABLE_ERROR" && event.at("error") == "KafkaException";
    if (broken && !transactions_.has_error()) transactions_.on_unresolved();
  }

  void batch_done(const Json& event, std::optional<ErrorCode> answer) {
    --batches_;
    if (!event.contains("errors")) return;
    const std::string error = event.at("errors").front().get<std::string>();
    if (answer)
      transactions_.on_batch_failed(*answer);
    else if (error == "TimeoutException" && !transactions_.has_error())
      transactions_.on_batch_failed(ErrorCode::REQUEST_TIMED_OUT);
  }

  void receive(const Json& event, Comparison& comparison, const std::string& where) {
    const std::string api = event.at("api").get<std::string>();
    if (api == "Produce") {
      for (const Json& effect : nested(event)) {
        if (effect.at("op") != "batch_done") continue;
        std::optional<ErrorCode> error;
        if (event.contains("partitions"))
          error = transaction_error(event.at("partitions").at(effect.at("batch").at("tp").get<std::string>()).at("error"));
        batch_done(effect, error);
      }
      return;
    }
    next_.reset();
    if (event.value("disconnected", false))
      transactions_.on_lost(now_);
    else
      transactions_.on_response(answer_of(api, event.at("resp")), now_);
    for (const Json& effect : nested(event)) {
      if (effect.at("op") == "txn_result") result(effect, comparison, where);
      if (effect.at("op") == "producer_id")
        comparison.same(
            where + " identity", Json::array({effect.at("pid"), effect.at("epoch")}),
            Json::array({transactions_.identity().producer_id.value(), transactions_.identity().epoch.value()}));
    }
  }

  static Response answer_of(const std::string& api, const Json& response) {
    if (api == "FindCoordinator") {
      const Json& found = response.at("coordinators").front();
      return FindCoordinatorResponse{transaction_error(found.at("error")), BrokerId{found.at("node_id").get<std::int32_t>()}};
    }
    if (api == "InitProducerId")
      return InitProducerIdResponse{transaction_error(response.at("error")), ProducerId{integer(response.at("producer_id"))},
                                    ProducerEpoch{response.at("producer_epoch").get<std::int16_t>()}};
    if (api == "AddPartitionsToTxn") {
      AddPartitionsToTxnResponse answer;
      auto& transaction = answer.transactions.emplace_back();
      for (const Json& topic_result : response.at("results_by_topic_v3_and_below"))
        for (const Json& part : topic_result.at("results_by_partition"))
          transaction.partitions.push_back(
              {{topic(topic_result.at("name").get<std::string>()), part.at("partition_index").get<std::int32_t>()},
               ErrorCode{part.at("partition_error_code").get<std::int16_t>()}});
      return answer;
    }
    if (api == "AddOffsetsToTxn") return AddOffsetsToTxnResponse{transaction_error(response.at("error"))};
    if (api == "EndTxn") return EndTxnResponse{transaction_error(response.at("error")), {}, {}};
    ErrorCode worst = ErrorCode::NONE;  // In the simulator all partitions of a response fail together.
    for (const Json& topic_result : response.at("topics"))
      for (const Json& part : topic_result.at("partitions"))
        if (const ErrorCode error = transaction_error(part.at("error")); error != ErrorCode::NONE) worst = error;
    return TxnOffsetCommitResponse{worst};
  }

  // Describes a recorded request by the fields that describe() also has for a simulated request.
  static Json describe_recorded(const Json& event) {
    const Json& request = event.at("req");
    Json fields = Json::array({event.at("api")});
    if (request.contains("key_type")) fields.push_back(request.at("key_type") == 1 ? "transaction" : "group");
    if (request.contains("v3_and_below_producer_id"))
      fields.insert(fields.end(), {request.at("v3_and_below_producer_id"), request.at("v3_and_below_producer_epoch"),
                                   request.at("v3_and_below_topics").size()});
    if (request.contains("producer_id"))
      fields.insert(fields.end(), {request.at("producer_id"), request.at("producer_epoch")});
    if (request.contains("committed")) fields.push_back(request.at("committed"));
    if (request.contains("generation_id"))
      fields.insert(fields.end(), {request.at("generation_id"), request.at("member_id")});
    return fields;
  }
  static Json describe(const TransactionManager::Next& next) {
    Json fields = Json::array({std::string{api_name(next.request)}});
    const auto identity = [&](const auto& request) {
      fields.insert(fields.end(), {request.producer_id.value(), request.producer_epoch.value()});
    };
    if (const auto* find = get_if<FindCoordinatorRequest>(&next.request))
      fields.push_back(find->transactional_id.known() ? "transaction" : "group");
    if (const auto* init = get_if<InitProducerIdRequest>(&next.request)) identity(*init);
    if (const auto* add = get_if<AddPartitionsToTxnRequest>(&next.request)) {
      identity(add->transactions.front());
      std::vector<TopicId> topics;
      for (const TopicPartition tp : add->transactions.front().partitions) topics.push_back(tp.topic);
      topics.erase(std::ranges::unique(topics).begin(), topics.end());
      fields.push_back(topics.size());
    }
    if (const auto* offsets = get_if<AddOffsetsToTxnRequest>(&next.request)) identity(*offsets);
    if (const auto* end = get_if<EndTxnRequest>(&next.request)) {
      identity(*end);
      fields.push_back(end->committed);
    }
    if (const auto* commit = get_if<TxnOffsetCommitRequest>(&next.request)) {
      identity(*commit);
      fields.insert(fields.end(), {Json(commit->generation.value()), Json(commit->member_id)});
    }
    return fields;
  }

  // Keeps the last recorded state.
  void follow(const Json& event) {
    if (event.at("op") == "state") state_ = event.at("state").get<std::string>();
    for (const Json& child : nested(event)) follow(child);
  }

  TransactionManager transactions_;
  std::optional<TransactionManager::Next> next_;  // the request in flight
  std::int64_t batches_ = 0;                      // unacknowledged batches
  bool disconnected_ = false;
  std::string last_call_;
  Instant now_{};
  std::string state_ = "UNINITIALIZED";
};

bool no_transactions(const Json& golden_case) {
  return golden_case.at("kind") != "sender" || !golden_case.at("config").contains("transaction_manager") ||
         golden_case.at("config").at("transaction_manager").at("transactional_id").is_null();
}
bool sets_state_directly(const Json& golden_case) {
  const Json& events = golden_case.at("events");
  return std::ranges::any_of(events, [](const Json& event) { return event.at("op") == "state"; });
}
// This AddOffsetsToTxn error was abortable in the recorded version and is fatal in 4.3.
bool answer_has_changed(const Json& golden_case) {
  return any_event(golden_case.at("events"), [](const Json& event) {
    return event.value("api", std::string{}) == "AddOffsetsToTxn" && event.contains("resp") &&
           event.at("resp").at("error") == "INVALID_PRODUCER_ID_MAPPING";
  });
}
bool old_brokers(const Json& golden_case) {
  if (golden_case.at("source") ==
      "TransactionManagerTest.testAbortTransactionAndResetSequenceNumberOnUnknownProducerId")
    return true;  // Brokers before KIP-360 cannot bump an epoch.
  return any_event(golden_case.at("events"), [](const Json& event) {
    return event.contains("unsupported_version") ||
           event.value("error", std::string{}) == "UnsupportedForMessageFormatException";
  });
}

Verdict check_transactions(const Json& golden_case) {
  ProducerScript script{golden_case};
  Comparison comparison;
  const Json& events = golden_case.at("events");
  for (std::size_t i = 0; i < events.size() && comparison.passed(); ++i)
    script.perform(events[i], comparison, std::to_string(i) + " " + events[i].at("op").get<std::string>());
  return comparison.verdict();
}

}  // namespace

Adapter producer_transactions_adapter() {
  return {"producer-transactions",
          check_transactions,
          {{no_transactions, "no transactional producer in it"},
           {sets_state_directly, "the test puts the state there by hand"},
           {answer_has_changed,
            "INVALID_PRODUCER_ID_MAPPING is fatal here, as in 4.3, and was abortable when it was recorded"},
           {old_brokers,
            "needs brokers that are older than the client, an old message format, or the errors before KIP-360"}}};
}

}  // namespace kafkasim::golden
