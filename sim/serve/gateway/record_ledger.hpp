// Finds the bytes of produced batches in the journal, numbers their records, and recognizes retries.
//
// A retry cannot be recognized by its batch: clients merge batches, and some change the timestamps. A record is a retry
// if its batch has a known producer id, epoch and sequence. It is also one if its partition and content equal those of
// a record whose last attempt has failed, and both or neither have a producer id. A transactional record is retried
// only within its transaction. Equal content counts only as far as the application's records are otherwise distinct.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string_view>
#include <tuple>
#include <vector>

#include "core/base/id_map.hpp"
#include "core/protocol/effects.hpp"
#include "sim/run/net/topology.hpp"
#include "sim/serve/wire/journal.hpp"
#include "sim/serve/wire/record_batch.hpp"

namespace kafkasim::sim {
struct World;
}

namespace kafkasim::sim::wire {

/// One batch in one request.
struct Attempt {
  HostIndex application = 0;
  std::int32_t connection = 0;
  BrokerId broker;
  Acks acks = Acks::all;
  TopicPartition partition;
  TransactionalId transactional_id{};  // of a transactional batch
  // Set by RecordLedger::sent():
  PayloadId payload{};
  std::int32_t number = 0;
  bool idempotent = false;
  std::int16_t transaction_epoch = 0;
  std::int32_t incarnation = 0;  // of the topic
};

/// Reports a note of an application to the history and the observers.
void report_note(World& world, HostIndex application, Note&& note);

class RecordLedger {
 public:
  /// `repeated`: the wrong_guesses() of the same journal, if they are known.
  RecordLedger(World& world, const Journal& journal, std::set<KeyHash> repeated)
      : world_{world}, journal_{journal}, repeated_{std::move(repeated)} {}

  /// The journal has `bytes` at `position`. `batch` is what they contain.
  void sent(Attempt& attempt, std::string_view bytes, std::int64_t position, const RecordBatch& batch);
  /// `replied`: when the broker sent its response; kNever with acks=0.
  void acknowledged(const Attempt& attempt, Offset base_offset, Instant replied);
  void failed(const Attempt& attempt, ErrorCode error, bool is_injected = false);
  void transaction_ends(TransactionalId id) { failed_.erase(id); }

  /// Empty unless a real client has produced the batch.
  std::string bytes_of(PayloadId payload) const;
  /// The result refers to `bytes`.
  RecordBatch records_in(const std::string& bytes) const;
  /// The contents that counted as retries despite a new timestamp, and that later proved to repeat anyway.
  std::set<KeyHash> wrong_guesses() const;

 private:
  struct Sent {
    std::int64_t position = 0, size = 0;
    std::int32_t attempts = 0;
  };
  /// The latest record with some content.
  struct Recent {
    KeyHash content = 0;
    std::int64_t timestamp = 0, number = 0;
    PayloadId payload{}, first_copy{};  // the second one only if this record is a resend
    bool repeats = false;   // another record had this content, and was not waiting for its acknowledgement
    bool has_twin = false;  // and it had this timestamp
  };
  struct FailedRecord {
    std::int64_t timestamp = 0;
    PayloadId payload;
    Instant first_sent{};
  };
  /// The records of one scope whose last attempt has failed.
  struct FailedRecords {
    std::map<std::pair<KeyHash, std::int64_t>, FailedRecord> by_age;    // content, number
    std::set<std::tuple<KeyHash, std::int64_t, std::int64_t>> by_time;  // content, timestamp, number
  };
  /// What an attempt and its retry have in common.
  using Scope = std::tuple<HostIndex, TopicPartition, std::int32_t, bool, std::int16_t>;
  /// With the producer id, the epoch, the base sequence and a hash of the records.
  using Sequence = std::tuple<Scope, std::int64_t, std::int16_t, std::int32_t, KeyHash>;

  static Scope scope_of(const Attempt& attempt);
  void set_failed(const Attempt& attempt, bool failed);
  Recent& recent(HostIndex application, KeyHash content);
  bool is_open(PayloadId id) const;
  bool was_acked_before(PayloadId id, std::int64_t timestamp) const;
  bool has_waited(PayloadId id, std::int64_t timestamp) const;
  /// Returns the number and the first attempt of the failed record that this one retries, and forgets its failure.
  /// `follows_retry`: an earlier record of its batch is a retry.
  std::optional<std::pair<std::int64_t, FailedRecord>> take_retried(const Attempt& attempt, KeyHash content,
                                                                    std::int64_t timestamp, bool follows_retry);
  void note_new_record(const Attempt& attempt, KeyHash content, std::int64_t timestamp, std::int64_t number);
  void forget_removed();
  /// Returns the records' numbers. `earlier` gets the batches of those that are retried.
  RecordRuns number_records(const Attempt& attempt, const RecordBatch& batch, const std::vector<KeyHash>& contents,
                            std::set<PayloadId>& earlier);
  PayloadId close_batch(const Attempt& attempt, std::string_view bytes, std::int64_t position, const RecordBatch& batch,
                        const std::vector<KeyHash>& contents);
  void join_producers(std::int32_t connection, PayloadId earlier);

  World& world_;
  const Journal& journal_;
  std::set<KeyHash> repeated_;
  std::map<KeyHash, std::pair<HostIndex, TopicId>> guesses_;
  IdMap<HostIndex, std::vector<Recent>> recent_;     // tables of a fixed size, by content
  std::size_t forgets_at_ = 0;                       // a size of `batches_`
  IdMap<PayloadId, Sent> batches_;
  std::map<Sequence, PayloadId> sequences_;
  IdMap<TransactionalId, std::map<Scope, FailedRecords>> failed_;
  IdMap<HostIndex, std::uint32_t> serials_;
};

}  // namespace kafkasim::sim::wire
