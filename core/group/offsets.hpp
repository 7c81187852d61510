// Committed offsets of the groups of one offsets partition (R5.17, R5.18). A commit is pending until its record is
// committed; only then it is visible as committed.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <utility>
#include <vector>

#include "core/base/fields.hpp"
#include "core/base/id_map.hpp"
#include "core/base/ids.hpp"
#include "core/protocol/group_records.hpp"

namespace kafkasim::core {

struct CommittedOffset {
  Offset offset;
  LeaderEpoch leader_epoch;  // of the last consumed record, -1 = not told (KIP-320)
  Instant committed_at{};
  std::int32_t metadata = 0;  // as in the request
  friend bool operator==(const CommittedOffset&, const CommittedOffset&) = default;
  FIELDS(offset, leader_epoch, committed_at, metadata)
};

using CommittedOffsets = IdMap<TopicPartition, CommittedOffset>;

class GroupOffsets {
 public:
  /// Commits and tombstones of a write that is not committed yet. Neither ownership nor direction is checked (S-13).
  void add_pending(std::uint64_t write, const GroupRecords& records);
  /// The write is committed: its records replace what was there.
  void commit(std::uint64_t write);
  /// The append was refused: nothing happened.
  void drop(std::uint64_t write);
  /// A record read from the log.
  void replay(const OffsetCommitRecord& record);
  void replay(const OffsetTombstone& record);
  /// The transaction of that producer has ended (R4.12): what it committed replaces what was there, unless somebody has
  /// committed since; what it aborted never was.
  void end_transaction(ProducerId producer, bool commit);

  /// Visible ones; empty for a group without any.
  const CommittedOffsets& committed(GroupId group) const;
  /// The value once everything written so far is committed (OffsetFetch with require_stable, as the Java client asks).
  CommittedOffset latest(GroupId group, TopicPartition partition) const;
  bool any(GroupId group) const { return by_group_.contains(group); }
  /// Those with an offset of any kind: committed, not committed yet, or part of an open transaction.
  std::set<TopicPartition> partitions(GroupId group) const;
  /// Some write of this group's offsets is not committed yet, or part of an open transaction.
  bool pending(GroupId group) const;
  /// An open transaction holds an offset of that partition: OffsetFetch has to wait for its end (R5.18).
  bool unstable(GroupId group, TopicPartition partition) const;

  friend bool operator==(const GroupOffsets&, const GroupOffsets&) = default;
  FIELDS(by_group_, pending_, transactional_, overtaken_, order_)

 private:
  using Place = std::pair<GroupId, TopicPartition>;
  void put(GroupId group, TopicPartition partition, const CommittedOffset& value);

  struct Pending {
    GroupId group;
    TopicPartition partition;
    CommittedOffset value;   // unknown offset: a tombstone
    ProducerId producer_id;  // known: of its transaction
    friend bool operator==(const Pending&, const Pending&) = default;
    FIELDS(group, partition, value, producer_id)
  };
  void make_visible(const Pending& one);
  /// An offset in an open transaction; `order`: of its record among those that matter to transactions.
  struct Transactional {
    CommittedOffset value;
    std::uint64_t order = 0;
    friend bool operator==(const Transactional&, const Transactional&) = default;
    FIELDS(value, order)
  };

  IdMap<GroupId, CommittedOffsets> by_group_;
  std::map<std::uint64_t, std::vector<Pending>> pending_;  // by write, oldest first
  IdMap<ProducerId, std::map<Place, Transactional>> transactional_;
  std::map<Place, std::uint64_t> overtaken_;  // what took effect while some transaction was open
  std::uint64_t order_ = 0;
};

}  // namespace kafkasim::core
