// producer.jsonl, kind "sender": requests, retries, expiry and epochs of producers with and without idempotence
// (P-12..P-42). The sender thread must run only when the case says so. The script pauses and resumes it by sending an
// oversized record, with or without announcing that more records follow.
#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <stdexcept>
#include <utility>

#include <fmt/format.h>

#include "core/client/producer.hpp"
#include "tests/core/network/steady.hpp"
#include "tests/golden/producer_common.hpp"

namespace kafkasim::golden {
namespace {

using core::PartitionChoice;
using core::Producer;

const TopicId kSenderTopic{0};
constexpr std::int32_t kTooLarge = 1 << 30;
/// A broker that leads no partition. It gets all requests except Produce, so they never wait behind a Produce request.
constexpr std::int64_t kSpare = 4;
constexpr Duration kOneYear = std::chrono::hours{24 * 365};

class SenderScript {
 public:
  explicit SenderScript(const Json& golden_case)
      : golden_case_{golden_case},
        leaders_{leaders_of(golden_case)},
        topic_{leaders_.items().begin().key()},
        producer_{NodeId{1001}, config_of(golden_case), {node_of(kSpare)}} {
    choices_.fixed[Choice::least_loaded_node] = kSpare;
    topic_ = topic_.substr(0, topic_.rfind('-'));
    order_ = hashed_order(topic_, leaders_.size());
    look_ahead(0);
    step([](Producer& producer, Turn& turn) { producer.on_start(turn); });
    now_ = kBegin - std::chrono::hours{1};  // The metadata backoff has elapsed.
    wake();
    pause_sender();  // This also fetches the topic's partitions.
  }

  Verdict judge() {
    const Json& events = golden_case_.at("events");
    for (std::size_t i = 0; i < events.size() && comparison_.passed(); ++i) {
      const Json& event = events[i];
      now_ = kBegin + ms(event.at("t"));
      const std::string op = event.at("op").get<std::string>(), where = fmt::format("event {}, {}", i, op);
      if (op == "append") append(event);
      if (op == "run_once") {
        look_ahead(i);
        run_once(where, event);
      }
      if (op == "disconnect") disconnected_.push_back(event.at("node").get<std::string>());
      if (op == "end") comparison_.same(where, event.at("incomplete"), finished_ != appended_);
    }
    return comparison_.verdict();
  }

 private:
  static constexpr Instant kBegin{std::chrono::hours{2}};

  static ProducerConfig config_of(const Json& golden_case) {
    const Json &queues = golden_case.at("config").at("accumulator"), &sender = golden_case.at("config").at("sender");
    ProducerConfig config;
    config.acks = sender.at("acks") == 1 ? Acks::leader : Acks::all;
    config.enable_idempotence = golden_case.at("config").contains("transaction_manager");
    config.retries = sender.at("retries").get<std::int32_t>();
    config.max_request_size = sender.at("max_request_size").get<std::int32_t>();
    config.max_in_flight = sender.at("max_in_flight_one").get<bool>() ? 1 : 5;
    config.batch_size = queues.at("batch_size").get<std::int32_t>();
    config.linger = ms(queues.at("linger_ms"));
    config.delivery_timeout = ms(queues.at("delivery_timeout_ms"));
    config.buffer_memory = integer(queues.at("buffer_memory"));
    config.client.retry_backoff = ms(queues.at("retry_backoff_ms"));
    config.client.retry_backoff_max = ms(queues.at("retry_backoff_max_ms"));
    // Only the case ends a connection, and the client reconnects immediately.
    config.client.request_timeout = config.client.metadata_max_age = config.client.connections_max_idle = kOneYear;
    config.client.rebootstrap = false;
    config.client.send_buffer = 1;  // A write lasts until the iteration ends: one request per node.
    config.client.reconnect_backoff = config.client.reconnect_backoff_max = Duration{};
    return config;
  }

  /// A case gives its sender new metadata between two iterations. The simulated client requests it after an error, so a
  /// response holds the leader epochs that the case sets before the iteration that follows event `current`.
  void look_ahead(std::size_t current) {
    const Json& events = golden_case_.at("events");
    for (std::size_t i = current; i < events.size() && (i == current || events[i].at("op") != "run_once"); ++i)
      if (events[i].at("op") == "metadata_update") epochs_ = events[i].at("partitions");
  }

  std::int32_t place_of(const std::string& partition) const {
    const auto found = std::ranges::find(order_, number_of(partition));
    return static_cast<std::int32_t>(found - order_.begin());
  }
  std::string name_of(TopicPartition tp) const {
    return topic_ + "-" + std::to_string(order_.at(static_cast<std::size_t>(tp.partition)));
  }

  // --- the application --------------------------------------------------------------------------------------------
  void append(const Json& event) {
    const std::string partition = topic_ + "-" + std::to_string(integer(event.at("partition")));
    ++appended_;
    send(record_bytes(event), PartitionChoice::partition(place_of(partition)), true);
  }
  void pause_sender() { send(kTooLarge, PartitionChoice::partition(0), true); }
  void resume_sender() { send(kTooLarge, PartitionChoice::partition(0), false); }
  void send(std::int32_t bytes, PartitionChoice choice, bool more) {
    RecordRun run{records_++, 1, bytes, now_, Duration{}};
    run.time_offset = Instant{} - now_;
    step([&](Producer& producer, Turn& turn) { producer.send(run, kSenderTopic, choice, turn, more); });
  }

  // --- the network thread -----------------------------------------------------------------------------------------
  void wake() {
    step([](Producer& producer, Turn& turn) { producer.on_timer({TimerKind::sender, 0}, turn); });
  }
  void run_once(const std::string& where, const Json& event) {
    sent_.clear();
    done_ = Json::array();
    resume_sender();
    wake();
    pause_sender();
    Json expected = Json::object(), done = Json::array();
    for (const Json& nested : nested_events(event)) {
      if (nested.at("op") == "send_produce") expected[std::to_string(integer(nested.at("node")))] = without_age(nested);
      awaits_producer_id_ |= nested.at("op") == "send";
    }
    if (!comparison_.same(where + ", sent", expected, Json(sent_))) return;
    // After an iteration that fails batches the next one follows immediately. It can request a producer id earlier than
    // the case does.
    const bool early = init_.has_value() && !done_.empty();
    if (!comparison_.same(where + ", asks for a producer id", awaits_producer_id_ || early, init_.has_value())) return;
    for (const Written& written : std::exchange(written_, {}))
      step([&](Producer& producer, Turn& turn) { producer.on_written(written.channel, written.correlation, turn); });

    for (const Json& nested : nested_events(event)) {
      if (nested.at("op") == "disconnect") disconnected_.push_back(nested.at("node").get<std::string>());
      if (nested.at("op") == "receive") receive(nested);
      if (nested.at("op") == "batch_done") done.push_back(batch_result(nested));
      for (const Json& effect : nested_events(nested))
        if (effect.at("op") == "batch_done") done.push_back(batch_result(effect));
    }
    comparison_.same(where + ", done", done, done_);
  }

  void receive(const Json& answer) {
    if (answer.at("api") == "InitProducerId") {
      if (!init_) throw std::logic_error{"nobody asked for a producer id"};
      const Written request = *std::exchange(init_, std::nullopt);
      awaits_producer_id_ = false;
      if (answer.contains("disconnected")) {
        disconnected_.clear();
        return disconnect(request.channel);
      }
      const Json& recorded = answer.at("resp");
      const ErrorCode error = parse_error_code(recorded.at("error").get<std::string>()).value();
      return respond(request, InitProducerIdResponse{error, ProducerId{integer(recorded.at("producer_id"))},
                                                     ProducerEpoch{recorded.at("producer_epoch").get<std::int16_t>()}});
    }
    if (answer.contains("disconnected")) {
      for (const std::string& node : std::exchange(disconnected_, {})) disconnect(node_of(std::stoi(node)).value());
      return;
    }
    ProduceResponse response;
    std::set<std::int32_t> places;
    for (const auto& [name, recorded] : answer.at("partitions").items()) {
      const ErrorCode error = parse_error_code(recorded.at("error").get<std::string>()).value();
      response.partitions.push_back(
          {{kSenderTopic, place_of(name)}, error, offset(recorded.at("offset")), offset(recorded.at("log_start")), {}});
      places.insert(place_of(name));
    }
    std::set<ChannelId> seen;
    for (auto pending = in_flight_.begin(); pending != in_flight_.end(); ++pending) {
      if (!seen.insert(pending->written.channel).second || pending->places != places) continue;
      const Written request = pending->written;
      in_flight_.erase(pending);
      return respond(request, std::move(response));
    }
    throw std::logic_error{"an answer to no request in flight"};
  }

  struct Written {
    ChannelId channel = 0;
    Correlation correlation = 0;
  };
  struct InFlightRequest {
    Written written;
    std::set<std::int32_t> places;
  };

  void disconnect(ChannelId channel) {
    std::erase_if(in_flight_, [channel](const InFlightRequest& pending) { return pending.written.channel == channel; });
    step([channel](Producer& producer, Turn& turn) { producer.on_disconnected(channel, false, turn); });
  }
  template <class ResponseType>
  void respond(Written to, ResponseType&& answer) {
    step([&](Producer& producer, Turn& turn) {
      producer.on_response(to.channel, to.correlation, Response{std::forward<ResponseType>(answer)}, turn);
    });
  }

  /// Runs one turn. Connections and metadata succeed immediately. The case supplies the responses to InitProducerId and
  /// Produce.
  template <class Call>
  void step(Call&& call) {
    Outbox out;
    Turn turn{now_, now_, choices_, out};
    call(producer_, turn);
    for (Effect& effect : out.effects()) perform(effect);
  }
  void perform(Effect& effect) {
    if (const auto* open = get_if<OpenChannel>(&effect))
      step([&](Producer& producer, Turn& turn) { producer.on_connected(open->channel, turn); });
    if (const auto* note = get_if<Note>(&effect)) on_note(*note);
    const auto* request = get_if<SendRequest>(&effect);
    if (request == nullptr) return;
    const Written written{request->channel, request->correlation};
    if (const auto* produce = get_if<ProduceRequest>(&request->request)) {
      if (request->send_buffer > 0) written_.push_back(written);
      InFlightRequest pending{written, {}};
      Json& batches = sent_[std::to_string(request->channel - 1)] = Json::array();
      for (const ProduceRequest::Partition& entry : produce->partitions) {
        pending.places.insert(entry.partition.partition);
        batches.push_back(described(entry));
      }
      in_flight_.push_back(std::move(pending));
      return;
    }
    if (request->send_buffer > 0)
      step([&](Producer& producer, Turn& turn) { producer.on_written(written.channel, written.correlation, turn); });
    if (holds_alternative<ApiVersionsRequest>(request->request)) respond(written, ApiVersionsResponse{});
    if (holds_alternative<MetadataRequest>(request->request)) respond(written, metadata());
    if (holds_alternative<InitProducerIdRequest>(request->request)) init_ = written;
  }

  MetadataResponse metadata() const {
    MetadataResponse reply;
    for (std::int64_t id = 0; id <= kSpare; ++id) reply.brokers.push_back(node_of(id));
    for (const auto& [name, leader] : leaders_.items()) {
      const std::string description = epochs_.value(name, leader).get<std::string>();
      const std::size_t epoch = description.find('@');
      reply.partitions.push_back(
          {{kSenderTopic, place_of(name)},
           ErrorCode::NONE,
           node_of(std::stoi(leader.get<std::string>())),
           epoch == std::string::npos ? LeaderEpoch{} : LeaderEpoch{std::stoi(description.substr(epoch + 1))}});
    }
    std::ranges::sort(reply.partitions, [](const auto& a, const auto& b) { return a.partition < b.partition; });
    return reply;
  }

  // --- Results ------------------------------------------------------------------------------------------------------
  void finish(Json done, PayloadId payload) {
    const std::int64_t records = counts_[payload.serial];
    finished_ += records;
    done["records"] = records;
    done_.push_back(std::move(done));
  }
  void on_note(const Note& note) {
    if (const auto* closed = get_if<BatchClosed>(&note)) {
      std::int64_t& records = counts_[closed->payload.serial];
      for (const RecordRun& run : closed->runs) records += run.count;
    }
    if (const auto* sent = get_if<BatchSent>(&note)) attempts_[sent->payload.serial] = sent->attempt;
    if (const auto* acked = get_if<BatchAcked>(&note))
      finish({{"tp", name_of(acked->partition)}, {"offset", acked->base_offset.value()}}, acked->payload);
    if (const auto* failed = get_if<BatchFailed>(&note))
      finish({{"tp", name_of(failed->partition)}, {"error", std::string{exception_name(failed->error)}}},
             failed->payload);
  }
  static Json batch_result(const Json& done) {
    Json result{{"tp", done.at("batch").at("tp")}, {"records", done.at("batch").at("records")}};
    if (done.contains("errors"))
      result["error"] = done.at("errors").front();
    else
      result["offset"] = done.at("offset");
    return result;
  }
  Json described(const ProduceRequest::Partition& entry) {
    Json batch{{"tp", name_of(entry.partition)},
               {"records", entry.batch.record_count},
               {"bytes", entry.batch.size_bytes},
               {"attempts", attempts_[entry.batch.payload.serial]}};
    if (producer_.config().enable_idempotence) {
      batch["seq"] = entry.batch.base_sequence;
      batch["epoch"] = entry.batch.producer_epoch.value();
      batch["pid"] = entry.batch.producer_id.value();
    }
    return batch;
  }
  static Json without_age(const Json& send) {
    Json batches = send.at("batches");
    for (Json& batch : batches) batch.erase("age_ms");
    return batches;
  }

  const Json& golden_case_;
  const Json& leaders_;
  Json epochs_ = Json::object();  // see look_ahead()
  std::string topic_;
  std::vector<std::int32_t> order_;  // Java's hash order. A partition's index in it is its simulated number.
  Producer producer_;
  Comparison comparison_;
  SteadyChoices choices_;
  Instant now_{};
  std::int64_t records_ = 0, appended_ = 0, finished_ = 0;
  std::optional<Written> init_;
  bool awaits_producer_id_ = false;  // The recorded sender waits for a producer id.
  std::vector<Written> written_;
  std::vector<InFlightRequest> in_flight_;  // oldest first
  std::vector<std::string> disconnected_;   // nodes whose disconnect the producer has not seen yet
  std::map<std::string, Json> sent_;
  Json done_ = Json::array();
  std::map<std::uint32_t, std::int64_t> counts_;
  std::map<std::uint32_t, std::int32_t> attempts_;
};

}  // namespace

Verdict judge_sender(const Json& golden_case) { return SenderScript{golden_case}.judge(); }

}  // namespace kafkasim::golden
