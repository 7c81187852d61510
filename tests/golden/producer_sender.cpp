// producer.jsonl, kind "sender": idempotent producers and those without sequences, their requests, retries, expiry and
// epochs (P-12..P-42). Its network thread looks only when a case says so: an application that goes on sending holds it
// back, and a record that no request could carry lets it look, or holds it again.
#include <map>
#include <optional>
#include <set>
#include <stdexcept>
#include <utility>

#include "core/client/producer.hpp"
#include "tests/core/network/steady.hpp"
#include "tests/golden/producer_parts.hpp"

namespace kafkasim::golden {
namespace {

using core::PartitionChoice;
using core::Producer;

const TopicId kTopic{0};
constexpr std::int32_t kTooLarge = 1 << 30;
/// A broker that leads nothing: what is not about records goes there, and waits for no answers to records.
constexpr std::int64_t kSpare = 4;
constexpr Duration kNeverHere = std::chrono::hours{24 * 365};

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
    now_ = kBegin - std::chrono::hours{1};  // it may ask for metadata again
    wake();
    hold();  // the topic's partitions come with it
  }

  Verdict judge() {
    const Json& events = golden_case_.at("events");
    for (std::size_t i = 0; i < events.size() && comparison_.passed(); ++i) {
      const Json& event = events[i];
      now_ = kBegin + ms(event.at("t"));
      const std::string op = event.at("op").get<std::string>(), where = "event " + std::to_string(i) + ", " + op;
      if (op == "append") append(event);
      if (op == "run_once") {
        look_ahead(i);
        go_round(where, event);
      }
      if (op == "disconnect") broken_.push_back(event.at("node").get<std::string>());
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
    // A case tells itself when a connection ends, and it stands again at once.
    config.client.request_timeout = config.client.metadata_max_age = config.client.connections_max_idle = kNeverHere;
    config.client.rebootstrap = false;
    config.client.send_buffer = 1;  // a request is being written until the round ends: each node gets one in a round
    config.client.reconnect_backoff = config.client.reconnect_backoff_max = Duration{};
    return config;
  }

  /// A case gives its sender new metadata between two rounds. Here the client asks for it after an error, so a
  /// response holds the leader epochs that the case sets before the round that follows event `current`.
  void look_ahead(std::size_t current) {
    const Json& events = golden_case_.at("events");
    for (std::size_t i = current; i < events.size() && (i == current || events[i].at("op") != "run_once"); ++i)
      if (events[i].at("op") == "metadata_update") epochs_ = events[i].at("partitions");
  }

  std::int32_t place_of(const std::string& partition) const {
    const auto found = std::find(order_.begin(), order_.end(), number_of(partition));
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
  void hold() { send(kTooLarge, PartitionChoice::partition(0), true); }
  void let_go() { send(kTooLarge, PartitionChoice::partition(0), false); }
  void send(std::int32_t bytes, PartitionChoice choice, bool more) {
    RecordRun run{records_++, 1, bytes, now_, Duration{}};
    run.time_offset = Instant{} - now_;
    step([&](Producer& producer, Turn& turn) { producer.send(run, kTopic, choice, turn, more); });
  }

  // --- the network thread -----------------------------------------------------------------------------------------
  void wake() {
    step([](Producer& producer, Turn& turn) { producer.on_timer({TimerKind::sender, 0}, turn); });
  }
  void go_round(const std::string& where, const Json& event) {
    sent_.clear();
    done_ = Json::array();
    let_go();
    wake();
    hold();
    Json expected = Json::object(), done = Json::array();
    for (const Json& one : inner(event)) {
      if (one.at("op") == "send_produce") expected[std::to_string(integer(one.at("node")))] = without_age(one);
      asked_ |= one.at("op") == "send";
    }
    if (!comparison_.same(where + ", sent", expected, Json(sent_))) return;
    // A round that fails batches is followed by the next one at once, which may ask again before the case does.
    const bool early = init_.has_value() && !done_.empty();
    if (!comparison_.same(where + ", asks for a producer id", asked_ || early, init_.has_value())) return;
    for (const Written& written : std::exchange(written_, {}))
      step([&](Producer& producer, Turn& turn) { producer.on_written(written.channel, written.correlation, turn); });

    for (const Json& one : inner(event)) {
      if (one.at("op") == "disconnect") broken_.push_back(one.at("node").get<std::string>());
      if (one.at("op") == "receive") receive(one);
      if (one.at("op") == "batch_done") done.push_back(told(one));
      for (const Json& effect : inner(one))
        if (effect.at("op") == "batch_done") done.push_back(told(effect));
    }
    comparison_.same(where + ", done", done, done_);
  }

  void receive(const Json& answer) {
    if (answer.at("api") == "InitProducerId") {
      if (!init_) throw std::logic_error{"nobody asked for a producer id"};
      const Written asked = *std::exchange(init_, std::nullopt);
      asked_ = false;
      if (answer.contains("disconnected")) {
        broken_.clear();
        return lose(asked.channel);
      }
      const Json& told = answer.at("resp");
      ErrorCode error{};
      if (!parse_error_code(told.at("error").get<std::string>(), error)) throw std::logic_error{"no such error"};
      return respond(asked, InitProducerIdResponse{error, ProducerId{integer(told.at("producer_id"))},
                                                   ProducerEpoch{told.at("producer_epoch").get<std::int16_t>()}});
    }
    if (answer.contains("disconnected")) {
      for (const std::string& node : std::exchange(broken_, {})) lose(node_of(std::stoi(node)).value());
      return;
    }
    ProduceResponse response;
    std::set<std::int32_t> places;
    for (const auto& [name, told] : answer.at("partitions").items()) {
      ErrorCode error{};
      if (!parse_error_code(told.at("error").get<std::string>(), error)) throw std::logic_error{"no such error"};
      response.partitions.push_back(
          {{kTopic, place_of(name)}, error, offset(told.at("offset")), offset(told.at("log_start")), {}});
      places.insert(place_of(name));
    }
    std::set<ChannelId> seen;
    for (auto flight = flights_.begin(); flight != flights_.end(); ++flight) {
      if (!seen.insert(flight->written.channel).second || flight->places != places) continue;
      const Written asked = flight->written;
      flights_.erase(flight);
      return respond(asked, std::move(response));
    }
    throw std::logic_error{"an answer to no request in flight"};
  }

  struct Written {
    ChannelId channel = 0;
    Correlation correlation = 0;
  };
  struct Flight {
    Written written;
    std::set<std::int32_t> places;
  };

  void lose(ChannelId channel) {
    std::erase_if(flights_, [channel](const Flight& flight) { return flight.written.channel == channel; });
    step([channel](Producer& producer, Turn& turn) { producer.on_disconnected(channel, false, turn); });
  }
  template <class Answer>
  void respond(Written to, Answer&& answer) {
    step([&](Producer& producer, Turn& turn) {
      producer.on_response(to.channel, to.correlation, Response{std::forward<Answer>(answer)}, turn);
    });
  }

  /// Connections stand at once, metadata comes at once; producer ids and answers to records come when the case says.
  template <class What>
  void step(What&& what) {
    Outbox out;
    Turn turn{now_, now_, choices_, out};
    what(producer_, turn);
    for (Effect& effect : out.effects()) perform(effect);
  }
  void perform(Effect& effect) {
    if (const auto* open = std::get_if<OpenChannel>(&effect))
      step([&](Producer& producer, Turn& turn) { producer.on_connected(open->channel, turn); });
    if (const auto* note = std::get_if<Note>(&effect)) hear(*note);
    const auto* request = std::get_if<SendRequest>(&effect);
    if (request == nullptr) return;
    const Written written{request->channel, request->correlation};
    if (const auto* produce = std::get_if<ProduceRequest>(&request->request)) {
      if (request->send_buffer > 0) written_.push_back(written);
      Flight flight{written, {}};
      Json& batches = sent_[std::to_string(request->channel - 1)] = Json::array();
      for (const ProduceRequest::Partition& one : produce->partitions) {
        flight.places.insert(one.partition.partition);
        batches.push_back(described(one));
      }
      flights_.push_back(std::move(flight));
      return;
    }
    if (request->send_buffer > 0)
      step([&](Producer& producer, Turn& turn) { producer.on_written(written.channel, written.correlation, turn); });
    if (std::holds_alternative<ApiVersionsRequest>(request->request)) respond(written, ApiVersionsResponse{});
    if (std::holds_alternative<MetadataRequest>(request->request)) respond(written, metadata());
    if (std::holds_alternative<InitProducerIdRequest>(request->request)) init_ = written;
  }

  MetadataResponse metadata() const {
    MetadataResponse reply;
    for (std::int64_t id = 0; id <= kSpare; ++id) reply.brokers.push_back(node_of(id));
    for (const auto& [name, leader] : leaders_.items()) {
      const std::string told = epochs_.value(name, leader).get<std::string>();
      const std::size_t epoch = told.find('@');
      reply.partitions.push_back(
          {{kTopic, place_of(name)},
           ErrorCode::NONE,
           node_of(std::stoi(leader.get<std::string>())),
           epoch == std::string::npos ? LeaderEpoch{} : LeaderEpoch{std::stoi(told.substr(epoch + 1))}});
    }
    std::sort(reply.partitions.begin(), reply.partitions.end(),
              [](const auto& a, const auto& b) { return a.partition < b.partition; });
    return reply;
  }

  // --- what happened ----------------------------------------------------------------------------------------------
  void finish(Json done, PayloadId payload) {
    const std::int64_t records = counts_[payload.serial];
    finished_ += records;
    done["records"] = records;
    done_.push_back(std::move(done));
  }
  void hear(const Note& note) {
    if (const auto* closed = std::get_if<BatchClosed>(&note)) {
      std::int64_t& records = counts_[closed->payload.serial];
      for (const RecordRun& run : closed->runs) records += run.count;
    }
    if (const auto* sent = std::get_if<BatchSent>(&note)) attempts_[sent->payload.serial] = sent->attempt;
    if (const auto* acked = std::get_if<BatchAcked>(&note))
      finish({{"tp", name_of(acked->partition)}, {"offset", acked->base_offset.value()}}, acked->payload);
    if (const auto* failed = std::get_if<BatchFailed>(&note))
      finish({{"tp", name_of(failed->partition)}, {"error", std::string{exception_name(failed->error)}}},
             failed->payload);
  }
  static Json told(const Json& done) {
    Json one{{"tp", done.at("batch").at("tp")}, {"records", done.at("batch").at("records")}};
    if (done.contains("errors"))
      one["error"] = done.at("errors").front();
    else
      one["offset"] = done.at("offset");
    return one;
  }
  Json described(const ProduceRequest::Partition& one) {
    Json batch{{"tp", name_of(one.partition)},
               {"records", one.batch.record_count},
               {"bytes", one.batch.size_bytes},
               {"attempts", attempts_[one.batch.payload.serial]}};
    if (producer_.config().enable_idempotence) {
      batch["seq"] = one.batch.base_sequence;
      batch["epoch"] = one.batch.producer_epoch.value();
      batch["pid"] = one.batch.producer_id.value();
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
  std::vector<std::int32_t> order_;  // partitions bear their place in it: both sides look at them in the same order
  Producer producer_;
  Comparison comparison_;
  core::SteadyChoices choices_;
  Instant now_{};
  std::int64_t records_ = 0, appended_ = 0, finished_ = 0;
  std::optional<Written> init_;
  bool asked_ = false;  // the case's sender waits for a producer id
  std::vector<Written> written_;
  std::vector<Flight> flights_;      // oldest first
  std::vector<std::string> broken_;  // nodes whose connections ended; their requests have not heard of it
  std::map<std::string, Json> sent_;
  Json done_ = Json::array();
  std::map<std::uint32_t, std::int64_t> counts_;
  std::map<std::uint32_t, std::int32_t> attempts_;
};

}  // namespace

Verdict judge_sender(const Json& golden_case) { return SenderScript{golden_case}.judge(); }

}  // namespace kafkasim::golden
