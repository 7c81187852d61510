// One replica's log: batches as descriptors, never bytes (R1.7-R1.13, R1.30-R1.38). A value: copy, compare, hash it.
#pragma once

#include <algorithm>
#include <boost/container/small_vector.hpp>
#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "core/base/error_code.hpp"
#include "core/base/fields.hpp"
#include "core/base/ids.hpp"
#include "core/base/invariant.hpp"
#include "core/base/special_members.hpp"
#include "core/base/time.hpp"
#include "core/log/epoch_cache.hpp"
#include "core/log/held_batches.hpp"
#include "core/log/log_defect.hpp"
#include "core/log/producer_state.hpp"
#include "core/log/producer_state_manager.hpp"
#include "core/protocol/batch.hpp"
#include "core/protocol/config.hpp"
#include "core/protocol/data_messages.hpp"
#include "core/protocol/decision.hpp"

namespace kafkasim::core {

/// A segment file; it ends where the next one begins.
struct Segment {
  Offset base;
  std::int64_t position = 0;  // bytes of the log before it
  Instant first_timestamp{};  // of its first batch; like the next one without meaning while it is empty
  Instant largest_timestamp{};
  // Its indexes get an entry each when more than index.interval.bytes were written since the last one (R1.11).
  std::int64_t bytes_since_entry = 0;
  std::int32_t offset_entries = 0;
  std::int32_t time_entries = 0;  // only for a larger timestamp than the last one's
  Instant last_time_entry = Instant::min();
  /// The same before its first batch was indexed.
  Segment emptied() const { return {.base = base, .position = position, .first_timestamp = first_timestamp}; }
  friend bool operator==(const Segment&, const Segment&) = default;
  FIELDS(base, position, first_timestamp, largest_timestamp, bytes_since_entry, offset_entries, time_entries,
         last_time_entry)
};

/// Of one log: mostly a single one.
using Segments = boost::container::small_vector<Segment, 1>;

/// What one round of retention did.
struct Deletion {
  bool moved = false;              // the log begins later now
  bool rolled = false;             // the active segment was rolled to go with the rest (R1.16); charge an fsync
  std::vector<PayloadId> batches;  // that were in the segments deleted
  LocalDecision by_size{}, by_age{};
};

struct AppendResult {
  /// MESSAGE_TOO_LARGE, INVALID_RECORD, INVALID_TIMESTAMP, RECORD_LIST_TOO_LARGE, R4.2; then nothing was written.
  ErrorCode error = ErrorCode::NONE;
  OffsetRunsPtr record_errors{};  // INVALID_RECORD, INVALID_TIMESTAMP: the records that failed validation
  Offset first_offset;            // of a duplicate: where the original is
  Offset last_offset;
  bool duplicate = false;  // nothing was written, the producer is told success (R4.2 a)
  bool rolled = false;
  bool synced = false;             // by flush.messages: the append ended with the fsync
  Offset flushed_to;               // known: an fsync up to here was made (roll, flush.messages); charge the disk
  Decision roll = Decision::none;  // if time decided the roll
  LocalDecision rejection{};

  bool appended() const { return error == ErrorCode::NONE && !duplicate; }
};

struct ReadResult {
  ErrorCode error = ErrorCode::NONE;  // OFFSET_OUT_OF_RANGE below the log start or above the log end
  Batches records;
  std::int64_t size_bytes = 0;
};

/// The size of a read. Kafka cuts a read at its byte limit, also inside a batch, and the reader discards that part.
struct ReadBytes {
  std::int64_t whole = 0;
  std::int64_t partial = 0;
};

/// Invariants: log_start <= log_end, flushed_end <= log_end; batches ascend without overlap (gaps are legal, R1.9);
/// there is always a segment, the last one is active.
class Log {
 public:
  SPECIAL_MEMBERS(Log);

  /// An empty log that begins at `start`.
  explicit Log(const TopicConfig& config = {}, Offset start = Offset{0});
  /// A changed topic configuration holds from the next append on.
  void configure(const TopicConfig& config) { config_ = config; }
  const TopicConfig& config() const { return config_; }

  // --- writing -----------------------------------------------------------------------------------------------

  /// A client's or coordinator's batch on the leader (R1.7): offsets from the log end, `epoch` stamped on `batch`,
  /// which holds both on return if it was appended. MESSAGE_TOO_LARGE above max.message.bytes, RECORD_LIST_TOO_LARGE
  /// above segment.bytes, producer checks R4.2. `wall`: the broker's clock, by which CreateTimes are judged; none:
  /// they are not.
  AppendResult append_as_leader(Batch& batch, LeaderEpoch epoch, std::optional<Instant> wall = {},
                                const AppendTerms& terms = {});
  /// What one fetch brought from the leader (R1.9), as one append: offsets and epochs are kept, neither sequences
  /// (R4.5) nor max.message.bytes are checked, and no segment is rolled in between; all of it must fit into one, else
  /// RECORD_LIST_TOO_LARGE. The first base offset must not be below the log end.
  AppendResult append_as_follower(std::span<const SharedBatch> fetched);
  AppendResult append_as_follower(const Batches& fetched) { return append_as_follower(fetched.shared()); }
  AppendResult append_as_follower(const Batch& batch) { return append_as_follower(Batches{batch}); }
  /// A new leader's epoch begins at the log end, even if it never writes (R2.29).
  void assign_epoch_start(LeaderEpoch epoch) { epochs_.assign(epoch, log_end_); }
  /// Replaces the epoch cache, for a release that maintains it by other rules.
  void set_epochs(const EpochCache& epochs) { epochs_ = epochs; }
  /// Cuts everything at and above `to`: batches, epochs, producer state (R4.7), flushed end. False: `to` is not below
  /// the log end; then only an epoch that begins at the log end (elected here, never written) is dropped.
  bool truncate_to(Offset to);
  /// Drops the whole log; it begins anew, empty, at `start` (R2.36).
  void truncate_fully(Offset start);
  /// A new active segment begins at the log end, unless one does already.
  void roll();
  /// Moves the log start up (R1.21); lower values are ignored. `to` <= log end.
  void increment_log_start(Offset to) {
    if (to > log_start_) move_log_start(to);
  }
  /// One run of the retention task (R1.14-R1.18): old segments go, as a prefix, as long as they lie below the high
  /// watermark; below the log start, above retention.bytes, or older than retention.ms by `wall`. The log start
  /// follows.
  Deletion delete_old_segments(Instant wall, Offset high_watermark);
  /// The disk lost everything from `to` on: the batch that holds it goes as a whole, a log cut below its start begins
  /// anew there, empty (R1.34).
  void lose_from(Offset to);

  /// Compaction (core/log/cleaner.hpp): the closed segments from the one that begins at `base` up to the one that
  /// begins at `end` become a single one, which holds `left`. `aborted`: what its index of aborted transactions keeps.
  /// Whatever lies from `end` on keeps its offsets and positions.
  void replace_segments(Offset base, Offset end, const Batches& left, const std::vector<CompletedTransaction>& aborted);

  // --- reading -----------------------------------------------------------------------------------------------

  /// Whole batches from the one holding `from` on that end at or below `bound`, at most `max_bytes` of them; the first
  /// one in any case if `at_least_one` (R1.37, R1.38). One read never leaves its segment. `from` at or above the bound
  /// but not above the log end: empty, no error.
  ReadResult read(Offset from, Offset bound, std::int64_t max_bytes, bool at_least_one) const;
  /// The same of an offset that it covers(), into `records`.
  ReadBytes read(Offset from, Offset bound, std::int64_t max_bytes, bool at_least_one, Batches& records) const;
  bool covers(Offset from) const { return log_start_ <= from && from <= log_end_; }
  /// Bytes a read from `from` up to `bound` could return, over all segments; 0 if `from` >= `bound`. Costs O(log
  /// batches).
  std::int64_t readable_bytes(Offset from, Offset bound) const;
  /// ListOffsets by time: in the first segment whose largest time reaches `at`, the first record at or above the log
  /// start that does; unknown when there is none there, whatever later segments hold.
  Offset offset_for_time(Instant at) const;
  /// Both offsets lie in one segment; equal offsets always do, also right after a roll (R2.13).
  bool same_segment(Offset a, Offset b) const;
  /// First offset of the segment that `offset` lies in; that of the first one for what was deleted.
  Offset segment_base(Offset offset) const { return segments_[segment_of(offset)].base; }
  /// Batches still in memory: the log from first_held() on.
  const HeldBatches& batches() const { return batches_; }
  /// The batch holding `offset`, or nullptr (gap, or not below the log end). `offset` >= first_held().
  const Batch* batch_at(Offset offset) const;

  Offset log_start() const { return log_start_; }
  Offset log_end() const { return log_end_; }
  const EpochCache& epochs() const { return epochs_; }
  /// The last known epoch as a fetch sends it (lastFetchedEpoch): unknown while the cache is empty.
  LeaderEpoch latest_epoch() const { return epochs_.latest(); }
  /// The epoch of the last batch. latest_epoch() can be that of a leader that has not written yet.
  LeaderEpoch last_batch_epoch() const { return batches_.empty() ? latest_epoch() : batches_.back().leader_epoch; }
  EpochEndOffset end_offset_for(LeaderEpoch epoch) const { return epochs_.end_offset_for(epoch, log_end_); }
  const ProducerState& producers() const { return producers_.state(); }

  // --- transactions ------------------------------------------------------------------------------------------------

  /// Everything below has no open transaction and no marker that may still be lost (R4.20). Never above the high
  /// watermark.
  Offset last_stable_offset(Offset high_watermark) const {
    const Offset unstable = producers_.state().first_unstable();
    return unstable.known() ? std::min(std::max(unstable, log_start_), high_watermark) : high_watermark;
  }
  /// A high watermark with nothing at or above it, as a cut into the only batch leaves it, counts as the log end when
  /// it is next asked for (LocalLog.convertToOffsetMetadataOrThrow).
  Offset settled(Offset high_watermark) const;
  /// To be told whenever it has moved.
  void on_high_watermark(Offset high_watermark) { producers_.on_high_watermark(high_watermark); }
  /// For a reader who gets [from, end): those with records there, or up to the next entry of the offset index, by
  /// marker (R4.21).
  std::vector<AbortedTransaction> aborted(Offset from, Offset end) const;
  const std::vector<CompletedTransaction>& aborted_index() const { return aborted_; }
  /// A marker that stands behind this batch has aborted its transaction.
  bool was_aborted(const Batch& batch) const;
  /// See ProducerState.
  std::uint64_t begin_verification(const Batch& batch, bool bumps_epoch, Instant wall) {
    return producers_.begin_verification(batch, bumps_epoch, wall);
  }

  const Segments& segments() const { return segments_; }
  std::int64_t size_bytes() const {
    return end_position_ - segments_.front().position + (defects_ ? defect_bytes() : 0);
  }
  /// Bytes ever written since the log began, less what was cut off.
  std::int64_t end_position() const { return end_position_; }
  /// Where the batch that holds `offset` begins, counted like end_position(); gaps and what is no more held count as
  /// their successor.
  std::int64_t position_at(Offset offset) const;
  /// First offset of the first batch that begins at or above `position`.
  Offset offset_at_position(std::int64_t position) const;

  // --- durability --------------------------------------------------------------------------------------------

  /// Everything below is fsynced (recovery point, R1.31).
  Offset flushed_end() const { return flushed_end_; }
  /// fsync of the whole log (clean shutdown, explicit flush).
  void flush() { flushed_end_ = log_end_; }
  /// Bytes of the segments that an unclean start scans (R1.34, R1.36) when `recovery_point` is the checkpointed one,
  /// which a finished recovery does not move (S-5).
  std::int64_t bytes_from_segment_of(Offset recovery_point) const;
  /// Power loss: what is not below `durable_end` is gone, a torn batch included (R1.32); epochs and producers follow.
  /// `durable_end` below flushed_end() counts as flushed_end(). Returns the new log end.
  Offset lose_after(Offset durable_end);
  /// Process start: epochs that begin at the log end (elected, never written) are gone from the cache. After an unclean
  /// stop `recovery_point` is told. Producer state comes from snapshots, which tell of each producer's newest batch,
  /// and from the batches behind them (R4.6).
  void load(std::optional<Offset> recovery_point = {});
  /// producer.id.expiration.ms (R4.6).
  void expire_producers(Instant wall, Duration age);
  /// The log stands for one that has flushed batches of this producer from time 0, after which sequence 0 comes next.
  void add_earlier_producer(ProducerId producer);

  // --- damage: log_damage.cpp --------------------------------------------------------------------------------

  /// Removes bytes from the end of the files. The rest of a batch that is cut stays there as a defect.
  void cut_bytes(std::int64_t bytes);
  void append_zeros(std::int64_t bytes);
  /// Invalidates the checksum of the batch that holds `offset`. Returns false if there is no such batch.
  bool flip_byte(Offset offset);
  /// False if the log certainly has no defect.
  bool may_be_damaged() const { return static_cast<bool>(defects_); }
  /// The scan of an unclean start truncates the log at the first defect that it finds (R1.34). Returns false if it
  /// finds none.
  bool truncate_at_defect(Offset recovery_point);
  /// Whether a start after a clean shutdown fails on this log (R1.39).
  bool fails_clean_load() const;
  /// Where a read from `from` meets a defect, or the log end offset (R1.40). Requires covers(from).
  Offset readable_end(Offset from) const;
  /// Whether `offset` is in the log and a defect keeps it from being read.
  bool is_unreadable(Offset offset) const {
    return defects_ && covers(offset) && offset < log_end_ && readable_end(offset) <= offset;
  }
  /// Whether a segment that begins below `end` has a defect.
  bool has_defect_below(Offset end) const;

  // --- memory ------------------------------------------------------------------------------------------------

  /// First offset whose batch is still in memory; reading, truncating or losing below it is a broken invariant.
  Offset first_held() const { return first_held_; }
  /// Batches wholly below `offset` will never be read, truncated or lost again on this replica: they may be forgotten.
  /// Nothing else that can be asked of this log changes by it.
  void retire_below(Offset offset);
  /// The number of retired offsets in [from, to) that hold a transaction marker, or with `read_committed` also an
  /// aborted record.
  std::int64_t retired_gaps(Offset from, Offset to, bool read_committed) const;

  friend bool operator==(const Log&, const Log&) = default;
  FIELDS(config_, batches_, segments_, epochs_, producers_, aborted_, retired_producers_, retired_segment_,
         retired_markers_, retired_aborted_, log_start_, log_end_, flushed_end_, first_held_, end_position_, defects_,
         earlier_producers_)

 private:
  void roll_if_full(std::int64_t bytes, Instant newest, Offset base, AppendResult& result);
  void roll(Offset base);
  void move_log_start(Offset to);
  void look_over_active_segment();
  bool expired(const Segment& segment, Instant wall) const;
  template <class Deletable>
  void delete_prefix(Offset high_watermark, Deletable&& deletable, Deletion& done);
  void drop_below_first_segment(Deletion& done);
  void write(SharedBatch shared, AppendResult& result);
  void flush_if_due(AppendResult& result);
  // The first held batch that ends above `offset`.
  std::size_t index_of(Offset offset) const {
    INVARIANT(offset >= first_held_, "retired batches are never asked for again");
    return batches_.first_above(offset);
  }
  Offset next_index_entry(Offset end) const;
  std::int64_t position_of(std::size_t index) const {
    return index == batches_.size() ? end_position_ : batches_.entry(index).position;
  }
  std::size_t segment_of(Offset offset) const {
    return offset >= segments_.back().base ? segments_.size() - 1 : closed_segment_of(offset);
  }
  std::size_t closed_segment_of(Offset offset) const;
  // log_producers.cpp
  void rebuild_producers(Offset end);
  void tell_producers(Offset from, Offset to);
  Offset written_end(Offset base, Offset end) const;
  void recover_producers(Offset recovery_point);
  void load_producers(bool clean);
  void forget_first(std::size_t count);
  // log_damage.cpp
  LogDefects defects() const;
  void set_defects(LogDefects list);
  void add_defect(LogDefect::Kind kind, Offset offset, std::int64_t bytes);
  void drop_defects_from(Offset offset);
  std::int64_t defect_bytes() const;

  std::vector<CompletedTransaction> aborted_;  // the .txnindex of all segments, by marker
  ProducerState retired_producers_;            // as of first_held_: what a rebuild cannot read any more
  Segment retired_segment_;                    // as of first_held_, the one that the last batch below it lies in
  std::vector<Offset> retired_markers_;
  std::vector<Offset> retired_aborted_;  // the first offset and the end of each range of aborted records
  std::vector<ProducerId> earlier_producers_;  // ascending
  // Each append uses the following members, so they stand together.
  TopicConfig config_;
  HeldBatches batches_;
  Segments segments_;
  EpochCache epochs_;
  ProducerStateManager producers_;
  Offset log_start_;
  Offset log_end_;
  Offset flushed_end_;
  Offset first_held_;
  std::int64_t end_position_ = 0;
  SharedValue<LogDefects> defects_;  // null without any; their bytes count only in size_bytes()
};

}  // namespace kafkasim::core
