// What the offset of a stored copy means for a group that has not finished its record.
#pragma once

#include <cstdint>

#include "sim/run/check/final_logs.hpp"
#include "sim/run/check/ledger.hpp"
#include "sim/run/history/history.hpp"

namespace kafkasim::sim {

struct SharePartitionHistory;

/// The fate of the copies from some offset up to `end`, and the counts besides the fate that they belong to.
struct CopyFate {
  std::int64_t end = 0;
  Fate fate = Fate::not_meant;
  bool is_skipped = false, is_below_start = false, is_deleted = false;
};

/// For one group and one log.
class CopyFates {
 public:
  CopyFates(const View& view, const GroupSpec& spec, TopicPartition tp, const FinalLog& log);

  /// For the offsets from `from` on, and at most up to `to`, of records that poll() has returned.
  CopyFate of_delivered(std::int64_t from, std::int64_t to) const;
  /// Returns the fate of records that poll() has not returned. `copy` is null for forgotten batches, and has the
  /// number 0 for preloaded records.
  CopyFate of_undelivered(const StoredCopy* copy, std::int64_t from, std::int64_t to) const;
  const Reading& reading() const { return reading_; }

 private:
  const FinalLog& log_;
  Reading reading_;
  const SharePartitionHistory* share_ = nullptr;
  std::int64_t resumes_at_ = 0;  // the group receives the offsets from here on again
  bool reads_committed_ = false, has_read_uncommitted_ = false;
  bool starts_at_earliest_ = false;
  IntervalSet aborted_in_any_epoch_;
  const IntervalSet* due_again_ = nullptr;  // the group would have received these offsets again, had they a record
};

}  // namespace kafkasim::sim
