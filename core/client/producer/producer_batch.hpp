// One batch on its way from the first append to the end of its futures (P-7..P-10, P-23, P-30).
#pragma once

#include <algorithm>
#include <cstdint>
#include <vector>

#include "core/base/fields.hpp"
#include "core/base/ids.hpp"
#include "core/base/time.hpp"
#include "core/client/producer/compression_estimate.hpp"
#include "core/network/exponential_backoff.hpp"
#include "core/protocol/batch.hpp"
#include "core/protocol/config.hpp"
#include "core/protocol/notes.hpp"
#include "core/protocol/record_run.hpp"
#include "core/protocol/record_size.hpp"

namespace kafkasim::core {

struct ProducerBatch {
  TopicPartition partition;
  std::uint32_t serial = 0;  // 0 until its records are fixed (BatchClosed)
  RecordRuns runs;
  std::int32_t record_count = 0;
  std::int32_t size_bytes = kBatchHeaderBytes;  // without compression
  std::int32_t write_limit = 0;  // P-7: max(batch.size, upper bound of its first record)
  std::int32_t factor = 0;       // CompressionEstimate::factor() at its creation; 0: it counts uncompressed bytes
  std::int32_t compressed = 0;   // its size after compress(); 0: no codec has run
  std::int64_t pool_bytes = 0;   // buffer.memory it holds; 0 for the products of a split
  Instant created{};             // first append: delivery.timeout.ms and the first linger count from here
  Instant newest{};              // CreateTime of the newest record
  std::uint64_t number = 0;      // in order of creation; the parts of a split keep it
  bool append_closed = false;    // takes no more records; counts as full (P-8)
  bool split = false;            // made by splitting a batch that was too large (P-23)

  std::int32_t attempts = 0;  // times it was queued again
  Instant last_attempt{};     // creation, or when it was queued again
  Duration backoff{};         // drawn once per attempt (P-25)
  LeaderEpoch leader_epoch;   // last seen for its partition
  std::int32_t attempts_at_leader_change = 0;
  std::int32_t counted_retries = 0;  // librdkafka: the attempts that count against `retries` (L-11)
  std::int32_t refusals = 0;         // the retries that refused connections have used
  bool misses_refusal = false;       // it is in its own backoff during the next refused connection

  ProducerId producer_id;  // idempotence: stamped at first drain (P-37)
  ProducerEpoch producer_epoch;
  std::int32_t base_sequence = -1;
  bool renumbered = false;  // its sequence was given anew by an epoch bump since it was last drained (P-40)
  bool done = false;        // its futures are complete; only a reply is awaited (P-30)
  bool refused = false;     // send() threw for its records, so the application hears no more of them (P-67)

  bool full() const { return append_closed || (record_count > 0 && counted_bytes() >= write_limit); }
  /// The size in a request.
  std::int32_t wire_bytes() const { return compressed == 0 ? size_bytes : compressed; }
  /// The size that the producer's limits count: an estimate until the batch is compressed.
  std::int64_t counted_bytes() const { return factor == 0 ? size_bytes : estimated_bytes(); }
  std::int64_t estimated_bytes() const;
  /// The uncompressed bytes that records of `each` bytes may still add. P-22: the next record counts in full.
  std::int64_t room(std::int32_t each) const { return factor == 0 ? write_limit - size_bytes : estimated_room(each); }
  std::int64_t estimated_room(std::int32_t each) const;
  /// The uncompressed bytes that count as `bytes`.
  std::int64_t uncompressed(std::int64_t bytes) const {
    return factor == 0 ? bytes : bytes * CompressionEstimate::kOne / factor;
  }
  /// Runs the producer's codec, unless that has been done. The batch has the payload of its first record.
  void compress(const ProducerConfig& config);
  /// After compress(): the ratio that a CompressionEstimate observes.
  std::int32_t compression_ratio() const;
  /// What the run's next record takes here, and how many of the run's records in a row take as much. Times and offsets
  /// are told as differences to the batch's first record, in more bytes the larger they are (P-10).
  struct Fit {
    std::int32_t bytes = 0;
    std::int32_t alike = 1;
  };
  /// `ahead`: so many records come before them.
  Fit fit(const RecordRun& run, std::int32_t ahead = 0) const {
    const std::int32_t before = record_count + ahead;
    const Duration behind = record_count == 0 ? Duration{} : run.create_time(0) - runs.front().create_time(0);
    const auto alike = static_cast<std::int32_t>(std::min<std::int64_t>(next_longer(before) - before, run.count));
    // Mostly all of them come so soon that the difference in time takes a single byte.
    constexpr Duration kSoon = 63ms;
    if (behind < Duration{} || behind + run.spacing * (alike - 1) >= kSoon) [[unlikely]]
      return fit_late(run, before, alike);
    return {record_bytes_at(run.record_bytes, before, 0), alike};
  }
  Fit fit_late(const RecordRun& run, std::int32_t before, std::int64_t alike) const;
  /// P-9: the first record always fits.
  bool has_room(const Fit& record) const {
    if (append_closed) return false;
    return record_count == 0 || record.bytes <= room(record.bytes);
  }
  bool has_sequence() const { return base_sequence >= 0; }
  std::int32_t last_sequence() const { return advance_sequence(base_sequence, record_count - 1); }

  /// Adds the first `count` records of the run; has_room for all of them. `each`: what fit(run) says.
  void append(const RecordRun& run, std::int32_t count, const Fit& each);
  /// Remembers the partition's leader epoch: a newer one during a retry ends the back-off (P-48).
  void see_leader_epoch(LeaderEpoch epoch) {
    if (!epoch.known() || epoch == leader_epoch) return;
    leader_epoch = epoch;
    attempts_at_leader_change = attempts;
  }
  /// P-12: attempts > 0, its wait is not over, and no new leader is known.
  bool backing_off(Instant now) const {
    return attempts != 0 && attempts != attempts_at_leader_change && now < later(last_attempt, backoff);
  }
  /// Counts a failed attempt; the batch waits before it is drained again (P-25, P-26).
  void requeued(Duration wait, Instant now);
  std::int64_t used_retries() const { return std::int64_t{attempts} + refusals; }
  bool expired(Duration delivery_timeout, Instant now) const { return now >= later(created, delivery_timeout); }

  friend bool operator==(const ProducerBatch&, const ProducerBatch&) = default;
  FIELDS(partition, serial, runs, record_count, size_bytes, write_limit, pool_bytes, created, newest, number,
         append_closed, split, attempts, last_attempt, backoff, leader_epoch, attempts_at_leader_change, producer_id,
         producer_epoch, base_sequence, renumbered, done, refused, counted_retries, factor, compressed, refusals,
         misses_refusal)
};

/// `run` without its first `count` records.
RecordRun after(const RecordRun& run, std::int32_t count);
/// The first `count` records of the run.
RecordRun first_of(const RecordRun& run, std::int32_t count);

/// Describes the batch in `data`, as a produce request carries it.
void describe(const ProducerBatch& batch, PayloadId payload, bool transactional, const ProducerConfig& config,
              Batch& data);
/// The note that the batch's records are fixed.
BatchClosed closed_note(const ProducerBatch& batch, PayloadId payload, const ProducerConfig& config);

/// Bytes of a batch that holds only the batch's largest record.
std::int32_t largest_record(const ProducerBatch& batch);

/// Moves the first record of a batch that was never sent into a batch of its own, which holds no pool memory.
ProducerBatch take_first_record(ProducerBatch& batch);

/// P-23: the batch's records in batches of at most `target_bytes` (one record at least), oldest first. They keep
/// creation time and sequence numbers, hold no pool memory and count as never tried. `factor`: see ProducerBatch.
std::vector<ProducerBatch> split_batch(const ProducerBatch& batch, std::int32_t target_bytes, std::int32_t factor = 0);

}  // namespace kafkasim::core
