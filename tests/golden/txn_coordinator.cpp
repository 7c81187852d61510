// txn-coordinator.jsonl: the states of one transactional id, and the responses in each state (R4.9-R4.16).
#include <algorithm>
#include <deque>
#include <memory>
#include <optional>
#include <stdexcept>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "core/transaction/coordinator.hpp"
#include "tests/golden/compare.hpp"

namespace kafkasim::golden {
namespace {

constexpr TransactionalId kId{0};
constexpr std::int32_t kPartitions = 3;  // t-0 to t-2

Duration txn_millis(const Json& count) { return Duration{integer(count) * 1'000'000}; }
ProducerId producer_id(const Json& value) { return ProducerId{integer(value)}; }
ProducerEpoch producer_epoch(const Json& value) { return ProducerEpoch{value.get<std::int16_t>()}; }

TransactionState state_of(const Json& text) {
  for (int i = 0; i <= static_cast<int>(TransactionState::prepare_epoch_fence); ++i)
    if (name(static_cast<TransactionState>(i)) == text.get<std::string>()) return static_cast<TransactionState>(i);
  throw std::invalid_argument("state " + text.dump());
}

class NoTransactionChoices final : public Choices {
 public:
  std::uint64_t below(Choice, std::uint64_t) override { throw std::logic_error{"a coordinator chooses nothing here"}; }
};

class CountingIds final : public core::ProducerIdSource {
 public:
  explicit CountingIds(std::int64_t first) : next_{first} {}
  InitProducerIdResponse claim(Turn&) override { return {ErrorCode::NONE, ProducerId{next_++}, ProducerEpoch{0}}; }

 private:
  std::int64_t next_;
};

/// Replays a case against a coordinator. Steps of the case complete its log writes and its markers.
class Script {
 public:
  Script(Comparison& comparison, std::int32_t version, std::int64_t next_id, Duration max_timeout)
      : compare_{comparison},
        version_{version},
        ids_{next_id},
        coordinator_{catalogue(), config(version, max_timeout)} {
    image_.replay(TopicRecord{TopicId{0}, {}});
    for (std::int32_t number = 0; number < kPartitions; ++number)
      image_.replay(PartitionRecord{{TopicId{0}, number}, PartitionRegistration{}});
    turn([&](Turn& t) {
      coordinator_.start(false, t);
      coordinator_.on_elected(0, LeaderEpoch{0}, t);
    });
  }

  void load(const TransactionRecord& record) {
    turn([&](Turn& t) { coordinator_.load(0, LeaderEpoch{0}, {RecordContentsPtr{TransactionRecords{record}}}, t); });
  }
  /// Loads an empty log.
  void load() {
    turn([&](Turn& t) { coordinator_.load(0, LeaderEpoch{0}, {}, t); });
  }
  /// Whether the rest of the case does not apply to Kafka 4.3.
  bool stopped() const { return stopped_; }
  const core::TransactionMetadata* metadata() const { return coordinator_.transaction(kId); }
  /// Sends InitProducerId, commits its log write and returns the response.
  Json init(const InitProducerIdRequest& request) {
    replies_ = Json::array();
    turn([&](Turn& t) { coordinator_.on_init_producer_id({}, request, ids_, t); });
    if (!appends_.empty()) turn([&](Turn& t) { coordinator_.on_write_done(appends_.front(), ErrorCode::NONE, t); });
    return replies_.at(0);
  }

  void perform(const Json& step, std::size_t number) {
    now_ = kStart + txn_millis(step.at("t"));
    replies_ = Json::array();
    const std::string op = step.at("op").get<std::string>();
    const RequestToken from{static_cast<std::uint32_t>(number), 0};
    ops_.push_back(op);
    if (op == "set_state") return set_state(step.at("state"));
    turn([&](Turn& t) {
      if (op == "init_producer_id") {
        InitProducerIdRequest request{kId, txn_millis(step.at("timeout_ms")), {}, {}};
        if (step.contains("expected_pid")) {
          request.producer_id = producer_id(step.at("expected_pid"));
          request.producer_epoch = producer_epoch(step.at("expected_epoch"));
        }
        coordinator_.on_init_producer_id(from, request, ids_, t);
      } else if (op == "add_partitions" || op == "verify_partitions") {
        AddPartitionsToTxnRequest::Transaction transaction{
            kId, producer_id(step.at("pid")), producer_epoch(step.at("epoch")), op == "verify_partitions", {}};
        for (const Json& tp : step.at("partitions"))
          transaction.partitions.push_back({TopicId{0}, tp.get<std::string>().back() - '0'});
        coordinator_.on_add_partitions(from, {{transaction}, version_ == 2}, image_, t);
      } else if (op == "end_txn") {
        coordinator_.on_end_txn(from,
                                {kId, producer_id(step.at("pid")), producer_epoch(step.at("epoch")),
                                 step.at("result") == "COMMIT", version_ == 2},
                                ids_, t);
      } else if (op == "log_append_result") {
        const ErrorCode error = parse_error_code(step.at("error").get<std::string>()).value();
        const std::uint64_t token = appends_.front();
        appends_.pop_front();
        coordinator_.on_write_done(token, error, t);
      } else if (op == "markers_written") {
        const core::PendingMarker order = markers_.front();
        markers_.pop_front();
        for (const TopicPartition tp : order.marker.partitions) coordinator_.on_marker(order, tp, ErrorCode::NONE, t);
      } else if (op == "abort_timed_out") {
        coordinator_.on_timer(ids_, t);
      } else if (op != "advance") {
        throw std::invalid_argument("step " + op);
      }
    });
    // A partition leaves the transaction when its marker is written. The recorded classes wrote no markers.
    if (op == "markers_written") recorded_["partitions"] = expected_["partitions"] = Json::array();
    stopped_ = repeats_last_epoch(step) || loses_leadership_while_completing(step);
    if (stopped_) return;
    epoch_ = step.value("epoch", -1);
    compare(step.at("expect"), step.value("error", "") == "NONE", fmt::format("step {} {}", number, op));
  }

 private:
  static CataloguePtr catalogue() {
    auto names = std::make_shared<Catalogue>();
    names->topics = {"t"};
    names->transactional_ids = {"tid"};
    return names;
  }
  static BrokerConfig config(std::int32_t version, Duration max_timeout) {
    BrokerConfig config;
    config.transaction_version = version;
    config.rules.fence_raises_epoch_once = false;  // The cases were recorded before that change.
    config.transaction_state_log_num_partitions = 1;
    config.transaction_max_timeout = max_timeout;
    config.transaction_abort_interval = Duration{1};  // The case decides when the check runs.
    return config;
  }

  template <class Step>
  void turn(Step step) {
    NoTransactionChoices choices;
    Outbox out;
    Turn t{now_ + Duration{++turns_}, now_, choices, out};  // Time advances so that each check is due.
    step(t);
    for (const core::PendingWrite& write : coordinator_.take_writes()) appends_.push_back(write.token);
    for (core::PendingMarker& order : coordinator_.take_markers()) markers_.push_back(std::move(order));
    for (const Effect& effect : out.effects())
      if (const auto* reply = get_if<SendReply>(&effect)) replies_.push_back(seen(*reply));
  }

  static Json seen(const SendReply& reply) {
    Json json{{"to", reply.to.connection}};
    if (const auto* init = get_if<InitProducerIdResponse>(&reply.response)) {
      json.update({{"error", error_text(init->error)},
                   {"pid", init->producer_id.value()},
                   {"epoch", init->producer_epoch.value()}});
    } else if (const auto* end = get_if<EndTxnResponse>(&reply.response)) {
      json.update({{"error", error_text(end->error)},
                   {"pid", end->producer_id.value()},
                   {"epoch", end->producer_epoch.value()}});
    } else {
      for (const auto& part : get<AddPartitionsToTxnResponse>(reply.response).transactions.front().partitions)
        json["partitions"]["t-" + std::to_string(part.partition.partition)] = error_text(part.error);
    }
    return json;
  }

  void set_state(const Json& state) {
    TransactionRecord record;
    record.transactional_id = kId;
    record.producer_id = producer_id(state.at("pid"));
    record.producer_epoch = producer_epoch(state.at("epoch"));
    record.timeout = txn_millis(state.at("timeout_ms"));
    record.state = state_of(state.at("state"));
    record.updated = now_;
    load(record);
    recorded_ = expected_ = state;
  }

  // The recorded classes respond to AddPartitionsToTxn with one error code for all partitions.
  static Json with_single_error(Json reply, const Json& expected) {
    if (expected.contains("partitions") || !reply.contains("partitions")) return reply;
    reply["error"] = reply.at("partitions").front();
    reply.erase("partitions");
    return reply;
  }

  // Since 4.0 the end of a transaction keeps its epoch as the last epoch, so this request counts as a retry and
  // succeeds. The rest of the case then differs.
  bool repeats_last_epoch(const Json& step) const {
    return version_ == 2 && step.at("op") == "init_producer_id" && ended() && step.contains("expected_epoch") &&
           step.at("expected_epoch") == expected_.at("last_epoch");
  }
  // The final write fails because the coordinator has moved. In Kafka the log then makes the old coordinator drop the
  // transaction; the steps of a case only stand in for that log.
  bool loses_leadership_while_completing(const Json& step) const {
    const Json pending = expected_.value("pending", Json());
    return step.value("error", "") == "NOT_LEADER_OR_FOLLOWER" && pending.is_string() &&
           pending.get<std::string>().starts_with("Complete");
  }
  static bool ends(const Json& state) { return state.value("state", "").starts_with("Complete"); }
  bool ended() const { return ends(expected_); }

  // Converts a response of the recorded classes, which date from October 2024, to the response of Kafka 4.3.
  Json reply_in_4_3(Json reply) const {
    const std::string& op = ops_.at(reply.at("to").get<std::size_t>());
    const std::string error = reply.value("error", "");
    // Only version 2 returns the next producer id and epoch.
    if (op == "end_txn" && version_ < 2 && error == "NONE") reply.update({{"pid", -1}, {"epoch", -1}});
    // A pending transition is checked first, because the client may already know its new producer id.
    const bool waits = op == "add_partitions" || (op == "end_txn" && version_ == 2);
    const bool pending = !expected_.value("pending", Json()).is_null();
    if (waits && pending && (error == "INVALID_PRODUCER_ID_MAPPING" || error == "PRODUCER_FENCED"))
      reply["error"] = "CONCURRENT_TRANSACTIONS";
    // With the current epoch the request ends the next transaction, which has nothing to commit.
    else if (op == "end_txn" && version_ == 2 && error == "PRODUCER_FENCED" && ended() &&
             epoch_ == expected_.at("epoch"))
      reply["error"] = "INVALID_TXN_STATE";
    return reply;
  }

  void compare(const Json& expect, bool logged, const std::string& where) {
    Json expected = Json::array();
    for (const Json& reply : expect.value("replies", Json::array()))
      if (reply.at("to") != "timeout") expected.push_back(reply_in_4_3(reply));
    Json seen = Json::array();
    for (std::size_t i = 0; i < replies_.size(); ++i)
      seen.push_back(with_single_error(replies_[i], i < expected.size() ? expected[i] : Json::object()));
    compare_.same(where + " replies", expected, seen);
    compare_.same(where + " appends", expect.value("appends_pending", 0), appends_.size());
    Json markers = Json::array();
    for (const core::PendingMarker& order : markers_)
      markers.push_back({{"result", order.marker.commit ? "COMMIT" : "ABORT"},
                         {"pid", order.marker.producer_id.value()},
                         {"epoch", order.marker.producer_epoch.value()},
                         {"partitions", order.marker.partitions.size()}});
    compare_.same(where + " markers", expect.value("markers_pending", Json::array()), markers);
    if (expect.contains("state") || logged) update_expected(expect.value("state", Json::object()), logged);
    if (metadata() != nullptr) compare_.same(where + " state", expected_, current_state());
  }

  // Since 4.0 a logged transition applies the whole new state. An Empty id has no start time, the end of a transaction
  // keeps the last epoch, and the previous producer id is recorded.
  void update_expected(const Json& changes, bool logged) {
    recorded_.update(changes);
    Json now = recorded_;
    if (logged) now["prev_pid"] = expected_.at("pid");
    if (!logged && expected_.contains("prev_pid")) now["prev_pid"] = expected_.at("prev_pid");
    if (now.at("state") == "Empty") now["start"] = -1;
    const bool continues = now.at("state") == "Ongoing" && now.at("epoch") == expected_.value("epoch", Json());
    if (version_ == 2 && expected_.contains("last_epoch") && (continues || ends(now)))
      now["last_epoch"] = expected_.at("last_epoch");
    expected_ = now;
  }

  Json current_state() const {
    const TransactionRecord& now = metadata()->current();
    const auto pending = metadata()->pending();
    Json partitions = Json::array();
    for (const TopicPartition tp : now.partitions) partitions.push_back("t-" + std::to_string(tp.partition));
    return {{"state", name(now.state)},
            {"pending", pending ? Json(name(*pending)) : Json(nullptr)},
            {"pid", now.producer_id.value()},
            {"epoch", now.producer_epoch.value()},
            {"last_epoch", now.last_producer_epoch.value()},
            {"prev_pid", now.previous_producer_id.value()},
            {"next_pid", now.next_producer_id.value()},
            {"timeout_ms", now.timeout.count() / 1'000'000},
            {"partitions", partitions},
            {"start", now.started == kNoTransaction ? -1 : nanoseconds(now.started) / 1'000'000},
            {"failed_epoch_fence", metadata()->failed_epoch_fence()}};
  }

  Comparison& compare_;
  std::int32_t version_;
  Instant now_ = kStart;
  CountingIds ids_;
  core::TransactionCoordinator coordinator_;
  MetadataImage image_;
  std::deque<std::uint64_t> appends_;
  std::deque<core::PendingMarker> markers_;
  std::vector<std::string> ops_;  // the operation of each step
  std::int64_t turns_ = 0;
  std::int64_t epoch_ = -1;  // the epoch in the current step
  bool stopped_ = false;
  Json recorded_ = Json::object();  // The state in the case. `expected_` is the state in Kafka 4.3.
  Json replies_ = Json::array();
  Json expected_ = Json::object();
};

Verdict judge_transitions(const Json& golden_case) {
  // Since 4.0 an idle transactional id may be aborted, too.
  Json expected = golden_case.at("legal");
  for (const char* const idle : {"Empty", "CompleteCommit", "CompleteAbort"})
    expected.push_back({idle, "PrepareAbort"});
  Json seen = Json::array();
  constexpr int kStates = static_cast<int>(TransactionState::prepare_epoch_fence) + 1;
  for (int from = 0; from < kStates; ++from)
    for (int to = 0; to < kStates; ++to)
      if (core::is_valid_transition(static_cast<TransactionState>(from), static_cast<TransactionState>(to)))
        seen.push_back({name(static_cast<TransactionState>(from)), name(static_cast<TransactionState>(to))});
  std::sort(expected.begin(), expected.end());
  std::sort(seen.begin(), seen.end());
  return {expected.dump(), seen.dump()};
}

// Checks one InitProducerId request for a transactional id in a given state.
Verdict judge_init(const Json& golden_case) {
  Comparison comparison;
  Script script{comparison, 0, 1000, std::chrono::minutes{15}};
  TransactionRecord record;
  record.transactional_id = kId;
  record.producer_id = producer_id(golden_case.at("pid"));
  record.previous_producer_id = producer_id(golden_case.at("previous_pid"));
  record.producer_epoch = producer_epoch(golden_case.at("epoch"));
  record.last_producer_epoch = producer_epoch(golden_case.at("last_epoch"));
  record.timeout = std::chrono::seconds{60};
  record.state = state_of(golden_case.at("state"));
  if (record.state != TransactionState::empty) record.started = kStart;
  const bool open = record.state == TransactionState::ongoing || record.state == TransactionState::prepare_commit ||
                    record.state == TransactionState::prepare_abort;
  if (open) record.partitions = {{TopicId{0}, 0}};
  script.load(record);

  InitProducerIdRequest request{kId, std::chrono::seconds{30}, {}, {}};
  if (golden_case.contains("expected_pid")) {
    request.producer_id = producer_id(golden_case.at("expected_pid"));
    request.producer_epoch = producer_epoch(golden_case.at("expected_epoch"));
  }
  Json reply = script.init(request);
  Json expected = golden_case.at("expect");
  Json& expected_reply = expected.at("reply");
  if (expected_reply.contains("throws")) expected_reply = {{"error", "UNKNOWN_SERVER_ERROR"}};
  // A prepared transaction is still completing, and the coordinator checks that first.
  if (record.state == TransactionState::prepare_commit || record.state == TransactionState::prepare_abort)
    expected_reply = {{"error", "CONCURRENT_TRANSACTIONS"}};
  if (!expected_reply.contains("pid")) reply.erase("pid"), reply.erase("epoch");
  reply.erase("to");
  const TransactionRecord& now = script.metadata()->current();
  Json seen{{"reply", reply},
            {"state", name(now.state)},
            {"pid", now.producer_id.value()},
            {"epoch", now.producer_epoch.value()},
            {"last_epoch", now.last_producer_epoch.value()},
            {"previous_pid", now.previous_producer_id.value()},
            {"timeout_ms", now.timeout.count() / 1'000'000}};
  // Since 4.0 each logged transition records the previous producer id.
  if (record.state != now.state) expected["previous_pid"] = golden_case.at("pid");
  comparison.same("answer", expected, seen);
  return comparison.verdict();
}

Verdict judge_script(const Json& golden_case) {
  Comparison comparison;
  const Json& config = golden_case.at("config");
  Script script{comparison, config.at("transaction_version").get<std::int32_t>(), integer(config.at("next_pid")),
                txn_millis(config.at("max_timeout_ms"))};
  const Json& steps = golden_case.at("steps");
  if (steps.front().at("op") != "set_state") script.load();
  for (std::size_t i = 0; i < steps.size() && comparison.passed() && !script.stopped(); ++i)
    script.perform(steps[i], i);
  return comparison.verdict();
}

Verdict check_txn_coordinator(const Json& golden_case) {
  if (golden_case.contains("legal")) return judge_transitions(golden_case);
  return golden_case.contains("steps") ? judge_script(golden_case) : judge_init(golden_case);
}

bool is_client_case(const Json& golden_case) {
  return golden_case.value("of", "") == "producer client transaction manager";
}
bool has_partial_identity(const Json& golden_case) {
  const auto half = [](const Json& request) {
    return request.contains("expected_pid") && (request.at("expected_pid") < 0) != (request.at("expected_epoch") < 0);
  };
  return half(golden_case) || (golden_case.contains("steps") && any_step(golden_case, half));
}

}  // namespace

Adapter txn_coordinator_adapter() {
  return {"txn-coordinator",
          check_txn_coordinator,
          {{is_client_case, "the producer's own states"},
           {has_partial_identity, "a producer id without an epoch is refused before it gets there"}}};
}

}  // namespace kafkasim::golden
