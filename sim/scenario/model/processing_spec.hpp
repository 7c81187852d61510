// How a consumer application processes single records: failing and slow records, worker threads, pipelines and
// deduplication.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/base/fields.hpp"
#include "core/base/time.hpp"
#include "sim/scenario/model/values.hpp"

namespace kafkasim::sim {

/// The reaction of a consumer application to a record that it fails to process. Only a share consumer can release or
/// reject a record.
enum class OnRecordFailure : std::uint8_t { retry, skip, crash, close, dead_letter, retry_topics, release, reject };

struct RecordPosition {
  std::string topic;
  int partition = 0;
  std::int64_t offset = 0;
  friend bool operator==(const RecordPosition&, const RecordPosition&) = default;
  FIELDS(topic, partition, offset)
};

/// A failed record is sent to this topic and retried after `delay`.
struct RetryTopic {
  std::string topic;
  Duration delay{};
  friend bool operator==(const RetryTopic&, const RetryTopic&) = default;
  FIELDS(topic, delay)
};

/// The records that fail or that are slow. If none of `share`, `keys` and `places` names records, it has every record,
/// unless `is_empty`.
struct RecordSelection {
  bool is_empty = false;                // the scenario gives a share of 0%, and no keys or offsets
  Ratio share{0, 1};                    // this fraction of all records
  std::vector<std::string> keys;        // the records with these keys
  std::vector<RecordPosition> places;   // the records at these offsets
  std::optional<DurationRange> during;  // only attempts in this interval
  std::int64_t times = 0;               // only this many attempts of each record; 0 means all
  bool names_records() const { return share.numerator > 0 || !keys.empty() || !places.empty(); }
  friend bool operator==(const RecordSelection&, const RecordSelection&) = default;
  FIELDS(is_empty, share, keys, places, during, times)
};

/// The key `slow.records`: the records that take another processing time than the rest.
struct SlowRecordSpec {
  /// Whether the scenario has `slow.records`.
  bool given = false;
  RecordSelection records;
  DistributionSpec process;
  friend bool operator==(const SlowRecordSpec&, const SlowRecordSpec&) = default;
  FIELDS(given, records, process)
};

/// The key `on.failure`: the records whose processing fails, and the application's reaction.
struct FailureSpec {
  /// Whether the scenario has `on.failure`.
  bool given = false;
  bool unreadable = false;  // only the records that cannot be deserialized fail, and `records` is unused
  RecordSelection records;
  OnRecordFailure then = OnRecordFailure::retry;
  std::int64_t retries = 0;    // blocking retries before `then` applies
  Duration backoff = 1s;       // the wait between blocking retries
  Duration backoff_max{};      // the backoff doubles up to this limit; 0 keeps it constant
  bool keeps_polling = false;  // during the backoff, seeks back to the record and consumes other partitions
  std::vector<RetryTopic> retry_topics;
  std::string dead_letter;          // the dead letter topic; if empty, a record is skipped after the last retry topic
  std::optional<Duration> restart;  // the delay of the restart after `crash` or `close`; nullopt means never
  /// False for `fail: 0%`, which describes only the reaction.
  bool has_failing_records() const { return given && !records.is_empty; }
  friend bool operator==(const FailureSpec&, const FailureSpec&) = default;
  FIELDS(given, unreadable, records, then, retries, backoff, backoff_max, keeps_polling, retry_topics, dead_letter,
         restart)
};

/// The key `on.commit.error`: the reaction of a consumer application to an exception from commitSync().
struct CommitErrorSpec {
  enum class Then : std::uint8_t { go_on, close, crash };
  Then then = Then::go_on;
  std::optional<Duration> restart;  // the delay of the restart; nullopt means never
  bool ends_process() const { return then != Then::go_on; }
  friend bool operator==(const CommitErrorSpec&, const CommitErrorSpec&) = default;
  FIELDS(then, restart)
};

/// The key `workers`: a thread pool to which the polling thread passes its records.
struct WorkerSpec {
  enum class Order : std::uint8_t { key, partition, none };
  int threads = 0;  // 0 means that the polling thread processes the records
  Order order = Order::key;
  std::int64_t pause_above = 0;  // pauses above this many unprocessed records; 0 means never
  friend bool operator==(const WorkerSpec&, const WorkerSpec&) = default;
  FIELDS(threads, order, pause_above)
};

/// The delivery guarantee of a pipeline: it writes output before offsets, offsets before output, or both atomically.
enum class DeliveryMode : std::uint8_t { at_least_once, at_most_once, transactional };

/// The key `state.store`: a count for each key, which is backed by a changelog topic as in Kafka Streams.
struct StateStoreSpec {
  std::string changelog;          // empty if the pipeline has no store
  std::int64_t value_size = 100;  // of a changelog record
  Duration restore_time = 10us;   // to apply one changelog record
  bool persistent = true;         // the local state survives the process
  int standby_replicas = 0;       // if it is not 0, each instance has a standby task for every other partition
  friend bool operator==(const StateStoreSpec&, const StateStoreSpec&) = default;
  FIELDS(changelog, value_size, restore_time, persistent, standby_replicas)
};

/// The consume-process-produce loop of a group member.
struct PipelineSpec {
  std::string name;  // empty if the member is not part of a pipeline
  std::string to;    // the output topic; it gets one record for each processed record
  DeliveryMode mode = DeliveryMode::at_least_once;
  std::int64_t records = 0;  // records per transaction; if 0, a transaction ends `span` after its first record
  Duration span{};
  bool seeks_back = true;  // returns to the committed offsets after an aborted transaction
  StateStoreSpec store;
  bool stateful() const { return !store.changelog.empty(); }
  bool on() const { return !name.empty(); }
  bool transactional() const { return mode == DeliveryMode::transactional; }
  friend bool operator==(const PipelineSpec&, const PipelineSpec&) = default;
  FIELDS(name, to, mode, records, span, seeks_back, store)
};

/// How a group recognizes records that it has already processed.
enum class Deduplicate : std::uint8_t { none, id, offset };

}  // namespace kafkasim::sim
