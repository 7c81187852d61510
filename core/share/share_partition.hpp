// A share-partition in the memory of the partition's leader: the state of each in-flight record (R5.63-R5.67).
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "core/base/fields.hpp"
#include "core/log/log.hpp"
#include "core/protocol/effects.hpp"
#include "core/share/share_settings.hpp"

namespace kafkasim::core {

/// The member that acquires records.
struct ShareHolder {
  std::string member_id;
  std::string client_id;
  friend bool operator==(const ShareHolder&, const ShareHolder&) = default;
  FIELDS(member_id, client_id)
};

/// The in-flight records are those from the start offset up to the end offset.
///
/// An acknowledgement takes effect in two steps. The first returns a change, which the caller writes to the share
/// coordinator under a number of its choice. finish_write() then applies or discards it. Acquisitions are not written.
class SharePartition {
 public:
  /// Consecutive in-flight offsets that have the same state.
  struct Range {
    /// A new state that waits for its write. The records stay acquired until then, but their lock does not expire.
    struct Transition {
      std::uint64_t write = 0;
      ShareRecordState state = ShareRecordState::available;
      ShareCause cause = ShareCause::released;
      friend bool operator==(const Transition&, const Transition&) = default;
      FIELDS(write, state, cause)
    };
    ShareStateBatch records;
    // Records that were first acquired together are redelivered together. These two describe that in-flight batch.
    Offset batch_first;
    std::int64_t batch_size = 0;
    ShareHolder holder{};
    Instant lock_expiry = kNever;
    std::optional<Transition> transition{};

    std::int64_t size() const { return records.last - records.first + 1; }
    friend bool operator==(const Range&, const Range&) = default;
    FIELDS(records, batch_first, batch_size, holder, lock_expiry, transition)
  };
  using Ranges = std::map<Offset, Range>;  // by first offset, without holes

  /// `state` has a start offset, and the leader epoch for all writes.
  SharePartition(const ShareState& state, const ShareGroupSettings& settings);

  // --- acquiring (share_partition_acquire.cpp) ----------------------------------------------------------------------

  /// The bytes that a fetch could read from the first offset that can be acquired; 0 if the limit on in-flight records
  /// forbids it. If the log start offset has passed that offset, the records below the log start offset are archived.
  std::int64_t acquirable_bytes(const Log& log, Offset high_watermark, Turn& turn);

  struct Limits {
    std::int64_t max_records = 0;
    std::int64_t max_bytes = 0;
    bool record_limit = false;  // max_records is exact; otherwise it is rounded up to whole batches
  };
  struct Acquisition {
    std::vector<ShareStateBatch> acquired;
    Batches batches;
    std::int64_t count = 0;  // the offsets in `acquired`
  };
  /// Call it only if acquirable_bytes() is positive. The result may still be empty.
  Acquisition acquire(const Log& log, Offset high_watermark, const ShareHolder& holder, const Limits& limits,
                      Turn& turn);

  // --- ending a delivery attempt ------------------------------------------------------------------------------------

  struct Change {
    ErrorCode error = ErrorCode::NONE;
    std::optional<ShareState> state{};  // what must be written
  };
  /// Applies all acknowledgements or none. It ignores offsets below the start offset.
  Change acknowledge(const std::string& member_id, const std::vector<AcknowledgementBatch>& batches,
                     std::uint64_t write, Turn& turn);
  /// Releases all records of a member whose share session has ended.
  Change release(const std::string& member_id, ShareCause cause, std::uint64_t write);
  /// Releases the records whose locks have expired. This takes effect at once, whatever happens to the write.
  Change expire_locks(Turn& turn);
  /// `change` is the state that was to be written under the number `write`. This may advance the start offset.
  void finish_write(std::uint64_t write, const ShareState& change, bool succeeded, Turn& turn);

  // --- views --------------------------------------------------------------------------------------------------------

  Offset start_offset() const { return start_; }
  Offset end_offset() const { return end_; }
  std::int64_t acquired() const { return acquired_; }
  std::int64_t completed() const { return completed_; }
  const Ranges& ranges() const { return ranges_; }
  Instant next_lock_expiry() const { return locks_.empty() ? kNever : locks_.begin()->first; }

  friend bool operator==(const SharePartition&, const SharePartition&) = default;
  FIELDS(key_, leader_epoch_, settings_, start_, end_, ranges_)
  NOT_STATE(available_, locks_, acquired_, completed_)  // they follow from ranges_

 private:
  struct Acquiring;

  // All changes to ranges_ go through these, which maintain the indexes.
  void insert(Range range);
  void index(const Range& range);
  void unindex(const Range& range);
  template <class Edit>
  void edit(Range& range, Edit&& apply) {
    unindex(range);
    apply(range);
    index(range);
  }
  /// Makes `offset` the first offset of a range, and returns the first range at or after it.
  Ranges::iterator split(Offset offset);
  /// Calls use(range) for the in-flight offsets from `first` to `last`, after splitting the ranges at both ends.
  template <class Use>
  void each_range(Offset first, Offset last, Use&& use) {
    split(last + 1);
    for (auto at = split(first); at != ranges_.end() && at->first <= last; ++at) use(at->second);
  }
  /// Adds available offsets that have never been delivered, up to `end`.
  void extend(Offset end);

  ErrorCode check(const std::string& member_id, const AcknowledgementBatch& batch) const;
  ShareRecordState state_after_release(const Range& range) const;
  void begin_transition(Range& range, const Range::Transition& transition, std::vector<ShareStateBatch>& batches);
  void set_state(Range& range, ShareRecordState state, ShareCause cause, Turn& turn);
  Change change_of(std::vector<ShareStateBatch> batches) const;
  void advance_start();

  Offset next_fetch_offset() const { return available_.empty() ? end_ : *available_.begin(); }
  Offset readable_end(const Log& log, Offset high_watermark) const;
  void follow_log_start(Offset log_start, Turn& turn);
  void acquire_first_time(const Log& log, Acquiring& acquiring);
  bool acquire_again(Acquiring& acquiring);
  void lock(Offset first, std::int64_t count, Acquiring& acquiring);
  Acquisition finish_acquisition(const Log& log, const Acquiring& acquiring, Turn& turn);

  SharePartitionKey key_;
  LeaderEpoch leader_epoch_;
  ShareGroupSettings settings_;
  Offset start_;
  Offset end_;  // exclusive
  Ranges ranges_;
  std::set<Offset> available_;
  std::set<std::pair<Instant, Offset>> locks_;  // of the acquired ranges without a transition
  std::int64_t acquired_ = 0;
  std::int64_t completed_ = 0;
};

}  // namespace kafkasim::core
