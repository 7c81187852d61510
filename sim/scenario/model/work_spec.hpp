// What a consumer's application does with its records one by one: those that fail, threads, what it knows already.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/base/fields.hpp"
#include "core/base/time.hpp"
#include "sim/scenario/model/values.hpp"

namespace kafkasim::sim {

/// What a consumer's application does with a record that it cannot work through.
enum class OnRecordFailure : std::uint8_t { retry, skip, crash, close, dead_letter, retry_topics };

struct RecordPlace {
  std::string topic;
  int partition = 0;
  std::int64_t offset = 0;
  friend bool operator==(const RecordPlace&, const RecordPlace&) = default;
  FIELDS(topic, partition, offset)
};

/// A record that failed is sent there, and tried again when it has lain there for `delay`.
struct RetryTopic {
  std::string topic;
  Duration delay{};
  friend bool operator==(const RetryTopic&, const RetryTopic&) = default;
  FIELDS(topic, delay)
};

/// on.failure: which records the application cannot work through, and what it does.
struct FailureSpec {
  bool given = false;
  Ratio share{0, 1};                    // of all records
  std::vector<std::string> keys;        // ... those of these keys
  std::vector<RecordPlace> places;      // ... and these; with neither of the three: all
  std::optional<DurationRange> during;  // only then
  std::int64_t times = 0;               // a record works after as many failures; 0: never
  OnRecordFailure then = OnRecordFailure::retry;
  std::int64_t retries = 0;    // in place, before `then`
  Duration backoff = 1s;       // between attempts in place
  Duration backoff_max{};      // it doubles up to that; 0: it stays as it is
  bool keeps_polling = false;  // between attempts in place: it seeks back to the record, and reads other partitions
  std::vector<RetryTopic> retry_topics;
  std::string dead_letter;          // topic; "" = none: after the last retry topic a record is skipped
  std::optional<Duration> restart;  // after `crash` and `close`; none: never
  friend bool operator==(const FailureSpec&, const FailureSpec&) = default;
  FIELDS(given, share, keys, places, during, times, then, retries, backoff, backoff_max, keeps_polling, retry_topics,
         dead_letter, restart)
};

/// workers: threads to which the polling one hands its records.
struct WorkerSpec {
  enum class Order : std::uint8_t { key, partition, none };
  int threads = 0;  // 0: the polling thread works through them itself
  Order order = Order::key;
  std::int64_t pause_above = 0;  // records in hand; 0: it never pauses
  friend bool operator==(const WorkerSpec&, const WorkerSpec&) = default;
  FIELDS(threads, order, pause_above)
};

/// What a pipeline promises: which of output and offsets comes first, or that both become valid together.
enum class DeliveryMode : std::uint8_t { at_least_once, at_most_once, transactional };

/// Consume, process, produce: what a member makes of its records.
struct PipelineSpec {
  std::string name;  // "" = the member belongs to none
  std::string to;    // topic of its output: a record for each that it has worked through
  DeliveryMode mode = DeliveryMode::at_least_once;
  std::int64_t records = 0;  // transactional: one ends after as many; 0: `span` after its first
  Duration span{};
  bool seeks_back = true;  // after an aborted transaction, to where the last commit stands
  bool on() const { return !name.empty(); }
  bool transactional() const { return mode == DeliveryMode::transactional; }
  friend bool operator==(const PipelineSpec&, const PipelineSpec&) = default;
  FIELDS(name, to, mode, records, span, seeks_back)
};

/// By what a group tells records that it has worked through already.
enum class Deduplicate : std::uint8_t { none, id, offset };

}  // namespace kafkasim::sim
