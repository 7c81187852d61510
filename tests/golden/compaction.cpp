// compaction.jsonl: the cleanable range of a log, the records that remain after a pass, and the aborted transactions
// that are still reported to consumers (R1.24-R1.28).
#include <algorithm>
#include <map>
#include <optional>
#include <stdexcept>
#include <string>
#include <utility>

#include "core/log/cleaner.hpp"
#include "core/log/log.hpp"
#include "core/protocol/record_size.hpp"
#include "tests/golden/compare.hpp"
#include "tests/golden/replicas.hpp"

namespace kafkasim::golden {
namespace {

constexpr std::int64_t kFirstMs = 1'000'000;
constexpr std::int64_t kProducerExpirationMs = 86'400'000;  // producer.id.expiration.ms
constexpr std::int64_t kExpiryCheckMs = 600'000;            // producer.id.expiration.check.interval.ms

Duration span_of(std::int64_t ms) { return Duration{ms * 1'000'000}; }

TopicConfig compacted_topic(const Json& settings) {
  TopicConfig config;
  config.deletes = false;
  config.compacts = true;  // The cases run the cleaner whatever their cleanup.policy is.
  const auto read_duration = [&](const char* name, Duration& into) {
    if (settings.contains(name)) into = span_of(std::stoll(settings.at(name).get<std::string>()));
  };
  read_duration("delete.retention.ms", config.delete_retention);
  read_duration("min.compaction.lag.ms", config.min_compaction_lag);
  read_duration("max.compaction.lag.ms", config.max_compaction_lag);
  return config;
}

/// The size of a record at the start of a batch. A null key or value takes one byte.
std::int32_t bytes_of(const Json& key, const Json& value) {
  const auto part = [](const Json& text) {
    if (text.is_null()) return 1;
    const auto size = static_cast<std::int32_t>(text.get<std::string>().size());
    return varint_bytes(size) + size;
  };
  const std::int32_t body = 3 + part(key) + part(value) + 1;
  return varint_bytes(body) + body;
}

class CompactedLog {
 public:
  CompactedLog(Comparison& comparison, const Json& config) : compare_{comparison}, log_{compacted_topic(config)} {}

  void perform(const Json& step, const std::string& where) {
    where_ = where;
    const std::string op = step.at("op").get<std::string>();
    if (op == "append") {
      append(step);
    } else if (op == "end_txn") {
      end_transaction(step);
    } else if (op == "roll") {
      log_.roll();
    } else if (op == "high_watermark") {
      set_high_watermark(step.at("offset") == "leo" ? log_.log_end() : offset(step.at("offset")));
    } else if (op == "log_start") {
      log_.increment_log_start(offset(step.at("offset")));
      set_high_watermark(std::max(high_watermark_, log_.log_start()));
    } else if (op == "advance") {
      advance(integer(step.at("ms")));
    } else if (op == "restart") {
      log_.load(step.value("clean", true) ? std::nullopt : std::optional{Offset{0}});
      set_high_watermark(std::min(high_watermark_, log_.log_end()));
    } else if (op == "clean") {
      clean(step);
    } else if (op == "cleanable") {
      compare_cleanable(step);
    } else if (op == "aborted") {
      compare_aborted(step.at("expected"));
    } else {
      throw std::invalid_argument("step " + op);
    }
    if (step.contains("expected") && step.at("expected").contains("state"))
      compare_state(step.at("expected").at("state"));
  }

 private:
  bool same(const char* label, const Json& expected, const Json& seen) {
    return compare_.same(where_ + " " + label, expected, seen);
  }
  Instant now() const { return kStart + span_of(now_ms_); }

  void set_high_watermark(Offset to) {
    high_watermark_ = to;
    log_.on_high_watermark(to);
  }

  void advance(std::int64_t ms) {
    now_ms_ += ms;
    if (now_ms_ < next_check_ms_) return;
    log_.expire_producers(now(), span_of(kProducerExpirationMs));
    while (next_check_ms_ <= now_ms_) next_check_ms_ += kExpiryCheckMs;
  }

  void append(const Json& step) {
    // A step with `count` appends that many records without a key.
    const Json records = step.contains("records")
                             ? step.at("records")
                             : Json(step.at("count").get<std::size_t>(), Json{{"key", nullptr}, {"value", "v"}});
    Batch next = batch({}, {}, static_cast<std::int32_t>(records.size()));
    next.max_timestamp = now();
    next.size_bytes = kBatchHeaderBytes;
    RecordKeys keys;
    for (const Json& record : records) {
      const Json &key = record.at("key"), &value = record.at("value");
      const std::int32_t bytes = bytes_of(key, value);
      next.size_bytes += record_bytes_at(bytes, std::ssize(keys), 0);
      keys.push_back({key.is_null() ? kNoKey : key_hash(key.get<std::string>()), bytes, value.is_null()});
    }
    next.keys = RecordKeysPtr{std::move(keys)};
    if (step.contains("pid")) {
      next.producer_id = ProducerId{integer(step.at("pid"))};
      next.producer_epoch = ProducerEpoch{step.at("producer_epoch").get<std::int16_t>()};
      next.base_sequence = step.at("seq").get<std::int32_t>();
      next.transactional = step.value("txn", false);
    }
    const core::AppendResult result = write(next);
    if (step.contains("expected")) {
      const Json& expected = step.at("expected");
      same("result", expected.at("result"), result.duplicate ? "duplicate" : "ok");
      same("first_offset", expected.at("first_offset"), result.first_offset.value());
      same("last_offset", expected.at("last_offset"), result.last_offset.value());
    }
    for (std::size_t i = 0; result.appended() && i < records.size(); ++i)
      texts_[next.base_offset.value() + static_cast<std::int64_t>(i)] = {records[i].at("key"), records[i].at("value")};
  }

  void end_transaction(const Json& step) {
    const TransactionMarker marker{
        .commit = step.at("commit").get<bool>(),
        .coordinator_epoch = CoordinatorEpoch{step.at("coordinator_epoch").get<std::int32_t>()},
        .producer_id = ProducerId{integer(step.at("pid"))}};
    Batch next = marker_batch(marker, ProducerEpoch{step.at("producer_epoch").get<std::int16_t>()});
    next.max_timestamp = now();
    write(next);
  }

  core::AppendResult write(Batch& next) {
    const core::AppendResult result = log_.append_as_leader(next, LeaderEpoch{0});
    same("error", "NONE", error_text(result.error));
    return result;
  }

  void clean(const Json& step) {
    const Json& expected = step.at("expected");
    core::CleanableRange part = core::cleanable(log_, cleaned_, high_watermark_, now());
    const bool forced = step.value("force", false);  // A forced pass starts at the log start offset.
    same("first_dirty", expected.at("first_dirty"), part.first_dirty.value());
    same("first_uncleanable", expected.at("first_uncleanable"), part.first_uncleanable.value());
    same("ran", expected.at("ran"), forced || part.first_dirty < part.first_uncleanable);
    if (forced) part.first_dirty = log_.log_start();
    // A broker skips a log without cleanable bytes, but the recording called Kafka's Cleaner for it anyway.
    if (forced || part.first_dirty < part.first_uncleanable) {
      core::CompactionPass pass{log_, part, now()};
      while (!pass.done()) pass.write_next(log_);
    }
    cleaned_ = part.end;
    if (expected.contains("next_dirty")) same("next_dirty", expected.at("next_dirty"), cleaned_.value());
    same("records", expected.at("records"), records_left());
    same("batches", expected.at("batches"), batches_left());
  }

  void compare_cleanable(const Json& step) {
    const Json& expected = step.at("expected");
    const Json checkpoint = step.value("last_clean", Json());
    const Offset cleaned = checkpoint.is_null() ? cleaned_ : offset(checkpoint);
    const core::CleanableRange part = core::cleanable(log_, cleaned, high_watermark_, now());
    same("first_dirty", expected.at("first_dirty"), part.first_dirty.value());
    same("first_uncleanable", expected.at("first_uncleanable"), part.first_uncleanable.value());
    same("clean_bytes", expected.at("clean_bytes"), part.clean_bytes);
    same("cleanable_bytes", expected.at("cleanable_bytes"), part.cleanable_bytes);
    same("max_compaction_delay", expected.at("max_compaction_delay"), nanoseconds(part.overdue) / 1'000'000);
  }

  void compare_aborted(const Json& expected) {
    Json index = Json::array();
    for (const core::CompletedTransaction& transaction : log_.aborted_index())
      index.push_back({transaction.producer_id.value(), transaction.first_offset.value(), transaction.marker.value(),
                       transaction.last_stable_offset.value()});
    same("aborted", expected.at("aborted"), index);
  }

  Json records_left() const {
    Json left = Json::array();
    for (const Batch& log_batch : log_.batches()) {
      if (log_batch.kind == Batch::Kind::control) continue;
      for (const OffsetRun& run : log_batch.runs())
        for (std::int32_t delta = run.first; delta < run.end(); ++delta) {
          const std::int64_t at = (log_batch.base_offset + delta).value();
          left.push_back({at, texts_.at(at).first, texts_.at(at).second});
        }
    }
    return left;
  }

  Json batches_left() const {
    Json left = Json::array();
    for (const Batch& log_batch : log_.batches())
      left.push_back({log_batch.base_offset.value(), log_batch.last_offset().value(), log_batch.record_count,
                      log_batch.producer_id.value(), log_batch.kind == Batch::Kind::control,
                      log_batch.delete_horizon == kNever ? Json() : Json(milliseconds(log_batch.delete_horizon))});
    return left;
  }

  void compare_state(const Json& expected) {
    Json segments = Json::array();
    for (const core::Segment& segment : log_.segments()) segments.push_back(segment.base.value());
    const Json state{{"leo", log_.log_end().value()},
                     {"hw", high_watermark_.value()},
                     {"lso", log_.last_stable_offset(high_watermark_).value()},
                     {"log_start", log_.log_start().value()},
                     {"segments", segments}};
    for (const auto& [name, value] : expected.items())
      if (state.contains(name)) same(name.c_str(), value, state.at(name));
  }

  Comparison& compare_;
  core::Log log_;
  Offset high_watermark_{0};
  Offset cleaned_;
  std::int64_t now_ms_ = kFirstMs;
  std::int64_t next_check_ms_ = kFirstMs + kExpiryCheckMs;
  std::map<std::int64_t, std::pair<Json, Json>> texts_;  // key and value, by offset
  std::string where_;
};

Verdict judge_compaction(const Json& golden_case) {
  Comparison comparison;
  CompactedLog log{comparison, golden_case.value("config", Json::object())};
  int number = 0;
  for (const Json& step : golden_case.at("steps")) {
    log.perform(step, "step " + std::to_string(++number) + " " + step.at("op").get<std::string>());
    if (!comparison.passed()) break;
  }
  return comparison.verdict();
}

}  // namespace

Adapter compaction_adapter() { return {"compaction", judge_compaction, {}}; }

}  // namespace kafkasim::golden
