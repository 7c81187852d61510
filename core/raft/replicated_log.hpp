// One voter's copy of the metadata log: a snapshot of time 0, and the entries after it.
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "core/base/fields.hpp"
#include "core/raft/voter_state.hpp"

namespace kafkasim::core {

/// The epochs of the entries never decrease. All voters have the same snapshot.
class ReplicatedLog {
 public:
  ReplicatedLog() = default;
  ReplicatedLog(SharedValue<MetadataImage> snapshot, std::vector<QuorumEntry> entries);

  const SharedValue<MetadataImage>& snapshot() const { return snapshot_; }
  /// The offset of the first entry.
  std::int64_t start() const { return snapshot_->end; }
  std::int64_t end() const { return start() + std::ssize(entries_); }
  LogPosition position() const { return {entries_.empty() ? kFirstQuorumEpoch : entries_.back().epoch, end()}; }
  /// The end of the highest epoch in this log that is not above `epoch`.
  LogPosition end_of_epoch(std::int32_t epoch) const;
  /// The end of each epoch, in ascending order.
  std::vector<LogPosition> epochs() const;
  /// The entries from `from` to before `to`. The result is valid until the log changes.
  std::span<const QuorumEntry> read(std::int64_t from, std::int64_t to) const;

  void append(QuorumEntry entry);
  void truncate(std::int64_t to);
  std::vector<QuorumEntry> take_entries() && { return std::move(entries_); }

  FIELDS(snapshot_, entries_)
  friend bool operator==(const ReplicatedLog&, const ReplicatedLog&) = default;

 private:
  SharedValue<MetadataImage> snapshot_;
  std::vector<QuorumEntry> entries_;
};

}  // namespace kafkasim::core
