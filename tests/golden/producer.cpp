// producer.jsonl: how the record accumulator batches records (P-7..P-16, P-54..P-56), and the retry backoff.
#include <algorithm>
#include <chrono>
#include <deque>
#include <map>
#include <optional>
#include <stdexcept>

#include <fmt/format.h>

#include "core/client/producer/accumulator.hpp"
#include "core/network/exponential_backoff.hpp"
#include "tests/core/network/steady.hpp"
#include "tests/golden/producer_common.hpp"

namespace kafkasim::golden {
namespace {

using core::Accumulator;
using core::ClientMetadata;
using core::ExponentialBackoff;
using core::PartitionChoice;
using core::ProducerBatch;

const TopicId kTopic{0};

std::int64_t in_ms(Duration time) { return std::chrono::duration_cast<std::chrono::milliseconds>(time).count(); }
Instant at(const Json& event) { return Instant{ms(event.at("t"))}; }

/// Returns the random values that a case recorded.
class RecordedChoices : public SteadyChoices {
 public:
  std::deque<std::uint64_t> draws;
  std::vector<std::size_t> places;  // for each available partition in Java's order, its index in numeric order
  std::uint64_t below(Choice choice, std::uint64_t bound) override {
    if (choice != Choice::sticky_partition) return SteadyChoices::below(choice, bound);
    if (draws.empty()) throw std::logic_error{"a draw that Kafka does not make"};
    const std::uint64_t drawn = draws.front() % bound;
    draws.pop_front();
    return bound == places.size() ? places[drawn] : drawn;  // Java also orders weighted choices by number.
  }
};

class AccumulatorScript {
 public:
  /// A case records new leaders only at the next ready(). The first `stale_appends` appends after a ready() still use
  /// the old leaders.
  AccumulatorScript(const Json& golden_case, std::size_t stale_appends)
      : golden_case_{golden_case},
        stale_appends_{stale_appends},
        config_{config_of(golden_case)},
        accumulator_{config_},
        metadata_{ClientConfig{}, {node_of(0)}} {
    metadata_.add_topic(kTopic);
    learn_next(0, true);
  }

  Verdict judge() {
    const Json& events = golden_case_.at("events");
    for (std::size_t i = 0; i < events.size() && comparison_.passed(); ++i) {
      const Json& event = events[i];
      now_ = at(event);
      const std::string op = event.at("op").get<std::string>();
      appends_ = op == "ready" ? 0 : appends_ + (op == "append" ? 1 : 0);
      if (op == "append" ? appends_ > stale_appends_ : op == "ready") learn_next(i, false);
      step(op, fmt::format("event {}, {}", i, op), event);
    }
    return comparison_.verdict();
  }

 private:
  static ProducerConfig config_of(const Json& golden_case) {
    const Json& given = golden_case.at("config").at("accumulator");
    ProducerConfig config;
    config.batch_size = given.at("batch_size").get<std::int32_t>();
    config.linger = ms(given.at("linger_ms"));
    config.delivery_timeout = ms(given.at("delivery_timeout_ms"));
    config.buffer_memory = integer(given.at("buffer_memory"));
    config.partitioner_adaptive = given.at("adaptive").get<bool>();
    config.client.retry_backoff = ms(given.at("retry_backoff_ms"));
    config.client.retry_backoff_max = ms(given.at("retry_backoff_max_ms"));
    for (const Json& event : golden_case.at("events"))
      if (event.at("op") == "drain") config.max_request_size = event.at("max_size").get<std::int32_t>();
    return config;
  }

  void step(const std::string& op, const std::string& where, const Json& event) {
    if (op == "append") append(where, event);
    if (op == "ready") ready(where, event);
    if (op == "drain") drain(where, event);
    if (op == "begin_flush") flushing_ = true;
    if (op == "mute_partition") accumulator_.mute(partition(event.at("tp")));
    if (op == "unmute_partition") accumulator_.unmute(partition(event.at("tp")));
    if (op == "expired_batches")
      comparison_.same(where, event.at("expired"), described(accumulator_.take_expired(now_)));
    if (op == "reenqueue") {
      ProducerBatch batch = take(event.at("batch"));
      batch.requeued(
          ExponentialBackoff{config_.client.retry_backoff, config_.client.retry_backoff_max}.base(batch.attempts),
          now_);
      accumulator_.requeue(std::move(batch));
    }
    if (op == "batch_done") done_.push_back(take(event.at("batch")));
    if (op == "deallocate") {
      const auto found = std::ranges::find_if(
          done_, [&](const ProducerBatch& batch) { return batch.partition == partition(event.at("tp")); });
      if (found == done_.end()) throw std::logic_error{"memory of a batch that is not done"};
      accumulator_.release(found->pool_bytes);
      done_.erase(found);
    }
  }

  // --- leaders ----------------------------------------------------------------------------------------------------
  /// Applies the leaders of the first ready() from `event` on. With `any`, skips ready() events without leaders.
  void learn_next(std::size_t event, bool any) {
    const Json& events = golden_case_.at("events");
    const auto has_leaders = [&](const Json& candidate) {
      return candidate.at("op") == "ready" && (!any || candidate.contains("events"));
    };
    while (event < events.size() && !has_leaders(events[event])) ++event;
    if (event == events.size() || event == learned_ || !events[event].contains("events")) return;
    learned_ = event;
    learn(events[event].at("events").front().at("leaders"));
  }

  void learn(const Json& leaders) {
    const std::string first = leaders.items().begin().key();
    order_ = hashed_order(first.substr(0, first.rfind('-')), leaders.size());
    MetadataResponse reply;
    for (std::int32_t id = 0; id < 8; ++id) reply.brokers.push_back(node_of(id));
    for (const auto& [name, leader] : leaders.items()) {
      const std::string description = leader.get<std::string>();
      const std::size_t epoch = description.find('@');
      reply.partitions.push_back(
          {partition(name), ErrorCode::NONE,
           description.starts_with("none") ? BrokerId{} : BrokerId{node_of(std::stoi(description)).value()},
           epoch == std::string::npos ? LeaderEpoch{} : LeaderEpoch{std::stoi(description.substr(epoch + 1))}});
    }
    std::ranges::sort(reply.partitions, [](const auto& a, const auto& b) { return a.partition < b.partition; });
    core::Steps steps;
    Turn turn = steps.at(refreshes_ += 3'600'000);  // The metadata has its own clock in this script.
    core::NetworkClient network{0, ClientConfig{}, 5};
    for (const NodeId node : std::vector<NodeId>{metadata_.nodes()}) {
      network.ready(node, turn);
      core::establish(network, node.value(), turn);
    }
    metadata_.request_update(true);
    if (!metadata_.maybe_update(network, 0, turn)) throw std::logic_error{"no refresh"};
    metadata_.on_response(reply, turn);

    const auto available = metadata_.available(kTopic);
    choices_.places.clear();
    for (const std::int32_t number : order_) {
      const auto found = std::ranges::find(available, to_simulated(number));
      if (found != available.end()) choices_.places.push_back(static_cast<std::size_t>(found - available.begin()));
    }
  }

  /// Renumbers a partition by its position in Java's hash order, so that both sides iterate in the same order. The
  /// adaptive partitioner is an exception: Java then uses numeric order, and drains are compared without their order.
  std::int32_t to_simulated(std::int32_t number) const {
    if (config_.partitioner_adaptive) return number;
    const auto found = std::ranges::find(order_, number);
    return found == order_.end() ? number : static_cast<std::int32_t>(found - order_.begin());
  }
  std::int32_t to_recorded(std::int32_t place) const {
    const bool known = !config_.partitioner_adaptive && static_cast<std::size_t>(place) < order_.size();
    return known ? order_[static_cast<std::size_t>(place)] : place;
  }
  TopicPartition partition(const Json& name) const {
    return {kTopic, to_simulated(number_of(name.get<std::string>()))};
  }
  TopicPartition partition(const std::string& name) const { return {kTopic, to_simulated(number_of(name))}; }

  // --- records ----------------------------------------------------------------------------------------------------
  /// The end of a partition's queue.
  struct Tail {
    std::int32_t batches = 0;
    std::uint64_t number = 0;
    std::int32_t bytes = 0;
    bool full = false;
  };
  std::map<std::int32_t, Tail> tails() const {
    std::map<std::int32_t, Tail> found;
    accumulator_.each_batch([&](const ProducerBatch& batch) {
      Tail& tail = found[batch.partition.partition];
      tail = {tail.batches + 1, batch.number, batch.size_bytes, batch.full()};
    });
    return found;
  }

  void append(const std::string& where, const Json& event) {
    for (const Json& draw : event.value("events", Json::array())) choices_.draws.push_back(draw.at("value"));
    std::map<std::int32_t, Tail> before = tails();
    Outbox out;
    Turn turn{now_, now_, choices_, out};
    RecordRun run{records_++, 1, record_bytes(event), now_, Duration{}};
    run.time_offset = Instant{} - now_;  // All records have the same CreateTime.
    const std::int32_t number = event.at("partition").get<std::int32_t>();
    const PartitionChoice choice =
        number < 0 ? PartitionChoice::keyless() : PartitionChoice::partition(to_simulated(number));
    const Accumulator::Appended appended = accumulator_.append(kTopic, choice, run, Instant::min(), metadata_, turn);
    comparison_.same(where + ", draws left", 0, choices_.draws.size());
    if (!comparison_.same(where + ", throws", event.contains("throws"), appended.out_of_memory)) return;
    if (appended.out_of_memory) return;
    for (const auto& [index, tail] : tails()) {
      const Tail& old = before[index];
      const bool fresh = tail.number != old.number;
      if (!fresh && tail.bytes == old.bytes) continue;
      Json seen{{"batch_is_full", tail.batches > 1 || tail.full},
                {"new_batch", fresh},
                {"appended_bytes", fresh ? tail.bytes : tail.bytes - old.bytes}};
      if (event.contains("chosen")) seen["chosen"] = to_recorded(index);
      Json expected;
      for (const auto& [key, unused] : seen.items()) expected[key] = event.at(key);
      comparison_.same(where, expected, seen);
    }
  }

  void ready(const std::string& where, const Json& event) {
    const Accumulator::Ready ready = accumulator_.ready(metadata_, false, flushing_, now_);
    Json nodes = Json::array();
    for (const NodeId node : ready.nodes) nodes.push_back(node.value() - 1);
    comparison_.same(where, event.at("ready_nodes"), nodes);
    comparison_.same(where + ", unknown leaders", event.contains("unknown_leader_topics"), ready.unknown_leaders);
    // Once a node is ready, its remaining partitions are skipped, so the next check time depends on their order.
    // Recorded tests with a random backoff omit that time.
    if (ready.nodes.empty() && (event.contains("next_check_ms") || golden_case_.contains("generated_by_real_code")))
      comparison_.same(where + ", next check", event.value("next_check_ms", std::int64_t{-1}),
                       ready.next_check == kNever ? -1 : in_ms(ready.next_check - now_));
  }

  void drain(const std::string& where, const Json& event) {
    Json expected = event.at("drained"), seen = Json::object();
    for (const Json& node : Json::parse(event.at("nodes").get<std::string>())) {
      std::vector<ProducerBatch> batches = accumulator_.drain(node_of(integer(node)), metadata_, nullptr, now_);
      Json& list = seen[std::to_string(integer(node))] = described(batches);
      if (config_.partitioner_adaptive) {
        std::sort(list.begin(), list.end());
        Json& wanted = expected[std::to_string(integer(node))];
        std::sort(wanted.begin(), wanted.end());
      }
      for (ProducerBatch& batch : batches) drained_.push_back(std::move(batch));
    }
    comparison_.same(where, expected, seen);
  }

  Json described(const ProducerBatch& batch) const {
    return {{"tp", topic_name() + "-" + std::to_string(to_recorded(batch.partition.partition))},
            {"records", batch.record_count},
            {"bytes", batch.size_bytes},
            {"attempts", batch.attempts},
            {"age_ms", in_ms(now_ - batch.created)}};
  }
  Json described(const std::vector<ProducerBatch>& batches) const {
    Json list = Json::array();
    for (const ProducerBatch& batch : batches) list.push_back(described(batch));
    return list;
  }
  ProducerBatch take(const Json& batch) {
    const auto found =
        std::ranges::find_if(drained_, [&](const ProducerBatch& held) { return described(held) == batch; });
    if (found == drained_.end()) throw std::logic_error{"nobody holds " + batch.dump()};
    ProducerBatch taken = std::move(*found);
    drained_.erase(found);
    return taken;
  }
  std::string topic_name() const {
    for (const Json& event : golden_case_.at("events"))
      if (event.contains("topic")) return event.at("topic").get<std::string>();
    return {};
  }

  const Json& golden_case_;
  std::size_t stale_appends_;
  std::size_t appends_ = 0;
  ProducerConfig config_;
  Accumulator accumulator_;
  ClientMetadata metadata_;
  Comparison comparison_;
  RecordedChoices choices_;
  Instant now_{};
  bool flushing_ = false;  // The recorded tests never wait for a flush to end.
  std::int64_t records_ = 0, refreshes_ = 0;
  std::optional<std::size_t> learned_;
  std::vector<std::int32_t> order_;
  std::vector<ProducerBatch> drained_, done_;
};

Verdict judge_backoff(const Json& golden_case) {
  const ExponentialBackoff backoff{ms(golden_case.at("initial_ms")), ms(golden_case.at("max_ms"))};
  const auto drawn = [&](std::int32_t attempt, std::uint64_t jitter) {
    core::Steps steps;
    steps.choices.fixed[Choice::backoff_jitter] = jitter;
    Turn turn = steps.at(0);
    return in_ms(backoff.draw(attempt, turn));
  };
  constexpr std::uint64_t kMost = 399'999;
  Comparison comparison;
  for (const Json& attempt : golden_case.at("attempts")) {
    const auto n = attempt.at("n").get<std::int32_t>();
    comparison.same("attempt " + std::to_string(n), attempt,
                    Json{{"n", n},
                         {"no_jitter_ms", in_ms(backoff.base(n))},
                         {"seen_min_ms", drawn(n, 0)},
                         {"seen_max_ms", drawn(n, kMost)}});
  }
  return comparison.verdict();
}

Verdict check_producer(const Json& golden_case) {
  if (golden_case.at("kind") == "exponential_backoff") return judge_backoff(golden_case);
  if (golden_case.at("kind") == "sender") return judge_sender(golden_case);
  const std::size_t events = golden_case.at("events").size();
  const Verdict verdict = AccumulatorScript{golden_case, events}.judge();
  for (std::size_t stale_appends = 0; stale_appends < events && !verdict.passed(); ++stale_appends)
    if (const Verdict other = AccumulatorScript{golden_case, stale_appends}.judge(); other.passed()) return other;
  return verdict;
}

bool is_compressed(const Json& golden_case) {
  return golden_case.at("kind") == "accumulator" &&
         golden_case.at("config").at("accumulator").at("compression") != "none";
}
bool is_old_format(const Json& golden_case) {
  return golden_case.at("kind") == "accumulator" && golden_case.at("config").contains("transaction_manager");
}
bool has_own_times(const Json& golden_case) {
  const std::string source = golden_case.value("source", "");
  return source.ends_with("testNextReadyCheckDelay") || source.ends_with("WhenABatchIsBeingRetried");
}
bool depends_on_drain_order(const Json& golden_case) {
  if (golden_case.at("kind") != "accumulator" || !golden_case.at("config").at("accumulator").at("adaptive").get<bool>())
    return false;
  for (const Json& event : golden_case.at("events"))
    if (event.at("op") == "drain" && event.at("max_size") < (1 << 20)) return true;
  return false;
}
bool mutes_nodes(const Json& golden_case) {
  return golden_case.contains("config") && golden_case.at("config").at("accumulator").at("availability_timeout_ms") > 0;
}
bool omits_leaders(const Json& golden_case) {
  bool drains = false;
  for (const Json& event : golden_case.value("events", Json::array())) {
    if (event.at("op") == "ready" && event.contains("events")) return false;
    drains |= event.at("op") == "drain";
  }
  return drains;
}

}  // namespace

Adapter producer_adapter() {
  return {"producer",
          check_producer,
          {{is_transactional, "transactions have a file of their own"},
           {calls_sender_internals, "calls single methods of a sender, or its callbacks call it"},
           {uses_acks_zero, "answers to acks=0, which real brokers never send"},
           {metadata_changes, "leaders change, or a topic expires, while requests wait"},
           {has_unknown_errors, "errors that no broker here sends"},
           {sends_old_format, "record formats before 2 are gone from 4.x"},
           {has_out_of_order_responses,
            "answers out of their connection's order, or to a part of a request: no broker sends them"},
           {sends_before_reading, "an answer makes room for the next request before the client has read it"},
           {disconnects_between_iterations, "a connection breaks between two rounds of the loop: here that is a round"},
           {expires_before_others, "after batches expired the loop goes round again at once, not when the case says"},
           {is_compressed, "compression is a ratio here"},
           {is_old_format, "record formats before 2 are gone from 4.x"},
           {omits_leaders, "the leaders are not told"},
           {mutes_nodes, "which nodes take requests is not told"},
           {has_own_times, "the test hands over times of its own"},
           {depends_on_drain_order,
            "a full request ends with the hash table's order, and draws go by number: not both here"}}};
}

}  // namespace kafkasim::golden
