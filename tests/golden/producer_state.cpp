// producer-state.jsonl: what a log remembers of producers and their transactions, what it refuses, and what readers of
// committed records see (R4.2-R4.7, R4.15, R4.19-R4.21).
#include <algorithm>
#include <optional>
#include <stdexcept>
#include <string>

#include "core/log/log.hpp"
#include "tests/golden/compare.hpp"
#include "tests/golden/replicas.hpp"

namespace kafkasim::golden {
namespace {

constexpr std::int64_t kEverything = 1 << 30;
constexpr std::int64_t kFirstBatchMs = 1'000'000;
constexpr Duration kExpiryCheck = std::chrono::minutes{10};  // producer.id.expiration.check.interval.ms

Duration state_millis(std::int64_t count) { return Duration{count * 1'000'000}; }

/// A case gives the setting as a number or as text.
Duration expiration_of(const Json& config) {
  const Json given = config.value("producer.id.expiration.ms", Json(86'400'000));
  return state_millis(given.is_string() ? std::int64_t{std::stoll(given.get<std::string>())} : integer(given));
}

class ProducerLog {
 public:
  ProducerLog(Comparison& comparison, const Json& config) : compare_{comparison}, expiration_{expiration_of(config)} {}

  void perform(const Json& step, const std::string& where) {
    where_ = where;
    const std::string op = step.at("op").get<std::string>();
    const Json& expected = step.at("expected");
    if (op == "append") {
      append(step);
    } else if (op == "end_txn") {
      end_transaction(step);
    } else if (op == "truncate") {
      log_.truncate_to(offset(step.at("offset")));
      set_high_watermark(std::min(high_watermark_, log_.log_end()));
    } else if (op == "truncate_fully") {
      log_.truncate_fully(offset(step.at("offset")));
      set_high_watermark(log_.log_end());
    } else if (op == "log_start") {
      log_.increment_log_start(offset(step.at("offset")));
      set_high_watermark(std::max(high_watermark_, log_.log_start()));
    } else if (op == "restart") {
      const bool clean = step.value("clean", true);
      log_.load(clean ? std::nullopt : std::optional{Offset{step.value("recovery_point", std::int64_t{0})}});
      set_high_watermark(std::min(high_watermark_, log_.log_end()));
    } else if (op == "read") {
      read(step);
    } else if (op == "aborted") {
      same("aborted", expected.value("aborted", Json::array()), aborted_index());
    } else if (op == "high_watermark") {
      set_high_watermark(step.at("offset") == "leo" ? log_.log_end() : offset(step.at("offset")));
    } else if (op == "roll") {
      log_.roll();
    } else if (op == "delete_old_segments") {
      log_.delete_old_segments(now_, high_watermark_);
    } else if (op == "advance") {
      advance(state_millis(integer(step.at("ms"))));
    } else if (op == "expire_producers") {
      log_.expire_producers(now_, expiration_);
    } else {
      throw std::invalid_argument("step " + op);
    }
    if (expected.contains("state")) learn(expected.at("state"));
    compare_state();
  }

 private:
  /// The log's own task runs on time, but sees the clock as it is after the whole step.
  void advance(Duration by) {
    now_ += by;
    if (now_ < next_check_) return;
    log_.expire_producers(now_, expiration_);
    while (next_check_ <= now_) next_check_ += kExpiryCheck;
  }

  bool same(const char* what, const Json& expected, const Json& seen) {
    return compare_.same(where_ + " " + what, expected, seen);
  }

  void set_high_watermark(Offset to) {
    high_watermark_ = to;
    log_.on_high_watermark(to);
  }

  void append(const Json& step) {
    Batch appended = batch({}, {}, step.value("count", 1));
    if (step.contains("pid")) {
      appended.producer_id = ProducerId{integer(step.at("pid"))};
      appended.producer_epoch = ProducerEpoch{step.at("producer_epoch").get<std::int16_t>()};
      appended.base_sequence = step.at("seq").get<std::int32_t>();
      appended.transactional = step.value("txn", false);
    }
    write(appended, step);
  }

  void end_transaction(const Json& step) {
    const TransactionMarker marker{
        .commit = step.at("commit").get<bool>(),
        .coordinator_epoch = CoordinatorEpoch{step.at("coordinator_epoch").get<std::int32_t>()},
        .producer_id = ProducerId{integer(step.at("pid"))}};
    Batch appended = marker_batch(marker, ProducerEpoch{step.at("producer_epoch").get<std::int16_t>()});
    write(appended, step);
  }

  void write(Batch& appended, const Json& step) {
    const Json& expected = step.at("expected");
    const LeaderEpoch epoch{step.value("leader_epoch", 0)};
    appended.leader_epoch = epoch;
    appended.max_timestamp = now_;
    core::AppendResult result;
    if (step.value("origin", "client") == "replication") {
      appended.base_offset = log_.log_end();
      result = log_.append_as_follower(appended);
    } else {
      result = log_.append_as_leader(appended, epoch);
    }
    if (!same("error", expected.value("error", "NONE"), error_text(result.error))) return;
    if (result.error != ErrorCode::NONE) return;
    same("result", expected.at("result"), result.duplicate ? "duplicate" : "ok");
    same("first_offset", expected.at("first_offset"), result.first_offset.value());
    if (expected.contains("last_offset")) same("last_offset", expected.at("last_offset"), result.last_offset.value());
  }

  void read(const Json& step) {
    const Json& expected = step.at("expected");
    const std::string isolation = step.at("isolation").get<std::string>();
    const Offset from = offset(step.at("offset"));
    if (isolation != "log_end" && from >= log_.log_start()) set_high_watermark(log_.settled(high_watermark_));
    const Offset bound = isolation == "log_end"     ? log_.log_end()
                         : isolation == "committed" ? log_.last_stable_offset(high_watermark_)
                                                    : high_watermark_;
    const core::ReadResult result = log_.read(from, bound, kEverything, true);
    same("error", expected.value("error", "NONE"), error_text(result.error));
    if (!expected.contains("offsets")) return;
    Json seen = Json::array();
    for (const Batch& one : result.records)
      for (Offset at = one.base_offset; at < one.next_offset(); at = at + 1) seen.push_back(at.value());
    same("offsets", expected.at("offsets"), seen);
    if (!expected.contains("aborted")) return;
    Json aborted = Json::array();
    if (from < bound)
      for (const AbortedTransaction& one :
           log_.aborted(from, result.records.empty() ? from : result.records.back().next_offset()))
        aborted.push_back({one.producer_id.value(), one.first_offset.value()});
    same("aborted", expected.at("aborted"), aborted);
  }

  Json aborted_index() const {
    Json index = Json::array();
    for (const core::CompletedTransaction& one : log_.aborted_index())
      index.push_back(
          {one.producer_id.value(), one.first_offset.value(), one.marker.value(), one.last_stable_offset.value()});
    return index;
  }

  void learn(const Json& changes) {
    for (const char* const key : {"leo", "hw", "lso", "log_start", "segments"})
      if (changes.contains(key)) expected_[key] = changes.at(key);
    if (!changes.contains("producers")) return;
    for (const auto& [id, producer] : changes.at("producers").items()) {
      if (producer.is_null())
        expected_["producers"].erase(id);
      else
        expected_["producers"][id] = {{"epoch", producer.at("epoch")},
                                      {"last_seq", producer.at("last_seq")},
                                      {"coordinator_epoch", producer.value("coordinator_epoch", Json(-1))},
                                      {"txn_first", producer.value("txn_first", Json())}};
      if (!producer.is_null() && producer.contains("batches")) batches_[id] = producer.at("batches");
    }
  }

  void compare_state() {
    Json producers = Json::object();
    for (const auto& [id, entry] : log_.producers().entries()) {
      const std::string name = std::to_string(id.value());
      producers[name] = {
          {"epoch", entry.epoch.value()},
          {"last_seq", entry.last_sequence()},
          {"coordinator_epoch", entry.coordinator_epoch.value()},
          {"txn_first", entry.transaction_start.known() ? Json(entry.transaction_start.value()) : Json()}};
      if (!batches_.contains(name)) continue;
      Json known = Json::array();
      for (const core::BatchMetadata& one : entry.batches)
        known.push_back({one.first_sequence, one.last_sequence, one.first_offset.value()});
      same(("batches of " + name).c_str(), batches_.at(name), known);
    }
    Json segments = Json::array();
    for (const core::Segment& one : log_.segments()) segments.push_back(one.base.value());
    Json seen{{"leo", log_.log_end().value()},
              {"log_start", log_.log_start().value()},
              {"producers", producers},
              {"segments", segments}};
    if (expected_.contains("hw")) seen["hw"] = high_watermark_.value();
    if (expected_.contains("lso")) seen["lso"] = log_.last_stable_offset(high_watermark_).value();
    same("state", expected_, seen);
  }

  Comparison& compare_;
  Duration expiration_;
  Instant now_ = kStart + state_millis(kFirstBatchMs);
  Instant next_check_ = now_ + kExpiryCheck;
  core::Log log_;
  Offset high_watermark_{0};
  Json expected_{{"leo", 0}, {"log_start", 0}, {"producers", Json::object()}, {"segments", {0}}};
  Json batches_ = Json::object();  // [first, last sequence, first offset] of those that a producer is known by; if told
  std::string where_;
};

Verdict judge_producer_state(const Json& golden_case) {
  Comparison comparison;
  ProducerLog log{comparison, golden_case.value("config", Json::object())};
  int number = 0;
  for (const Json& step : golden_case.at("steps")) {
    log.perform(step, "step " + std::to_string(++number) + " " + step.at("op").get<std::string>());
    if (!comparison.passed()) break;
  }
  return comparison.verdict();
}

template <class... Names>
bool has_operation(const Json& golden_case, Names... names) {
  return any_step(golden_case, [&](const Json& step) { return ((step.at("op") == names) || ...); });
}

bool asks_for_lateness(const Json& golden_case) { return has_operation(golden_case, "has_late_txn"); }
// A group coordinator's batches have none here, as in Kafka itself.
bool gives_coordinators_sequences(const Json& golden_case) {
  return any_step(golden_case, [](const Json& step) { return step.value("origin", "client") == "coordinator"; });
}

}  // namespace

Adapter producer_state_adapter() {
  return {"producer-state",
          judge_producer_state,
          {{asks_for_lateness, "the metric of late transactions is not modelled"},
           {gives_coordinators_sequences, "coordinators write without sequences"}}};
}

}  // namespace kafkasim::golden
