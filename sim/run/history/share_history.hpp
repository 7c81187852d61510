// The history of each record in the share groups of a run: when it was completed, and why it was redelivered or
// archived. GroupHistory counts the deliveries and the processing. Nothing in a run depends on this history.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "core/base/id_map.hpp"
#include "core/protocol/share_notes.hpp"
#include "sim/run/history/history.hpp"

namespace kafkasim::sim {

/// The host that reports a note, and the event in which it does.
struct NoteSource {
  HostIndex host = 0;
  Instant at{};
  std::uint64_t event = 0;

  friend bool operator==(const NoteSource&, const NoteSource&) = default;
  FIELDS(host, at, event)
};

/// Records of one partition that were not accepted, for the same reason and at about the same time.
struct ShareIncident {
  std::optional<ShareCause> cause;  // no value: a new leader has loaded a state in which they are not complete
  bool archived = false;            // otherwise they became available again
  std::string member;               // the member that held them; empty for a new leader
  NoteSource first;
  Instant last{};
  IntervalSet offsets{};
  std::int32_t delivery_count = 0;  // the highest
  std::int64_t redelivered = 0;     // deliveries that followed, of records that poll() had returned before
  std::int64_t processed = 0;       // the part of `redelivered` that the group had already processed
  Instant redelivered_at = kNever;  // the last of these deliveries

  friend bool operator==(const ShareIncident&, const ShareIncident&) = default;
  FIELDS(cause, archived, member, first, last, offsets, delivery_count, redelivered, processed, redelivered_at)
};

struct SharePartitionHistory {
  NoteSource started;      // when a leader first loaded the state
  std::int64_t began = 0;  // the start offset at that time
  std::int64_t stored_start = 0;  // the start offset that the share coordinator has committed
  HostIndex leader = 0;    // the last broker that loaded the state
  LeaderEpoch leader_epoch;
  IntervalSet completed;  // offsets that will not be delivered again, including all below the start offset
  IntervalSet archived;   // offsets that were rejected or reached the delivery count limit
  IntervalSet excluded;   // offsets without a record for the group: markers, aborted and compacted records
  std::vector<PositionJump> deleted;  // the offsets that the log start offset passed before they were complete
  std::vector<ShareIncident> incidents;
  std::map<std::int64_t, std::size_t> returned;  // offsets that await a redelivery, with their incident

  /// The first offset that is not complete.
  std::int64_t start_offset() const;
  /// The offsets below `end` that are not complete.
  std::int64_t lag(std::int64_t end) const { return end - completed.count(0, end); }

  friend bool operator==(const SharePartitionHistory&, const SharePartitionHistory&) = default;
  FIELDS(started, began, stored_start, leader, leader_epoch, completed, archived, excluded, deleted, incidents,
         returned)
};

template <class What>
struct DatedNote {
  NoteSource source;
  What note;

  friend bool operator==(const DatedNote&, const DatedNote&) = default;
  FIELDS(source, note)
};

struct ShareGroupHistory {
  std::string name;
  IdMap<TopicPartition, SharePartitionHistory> partitions;  // those whose state a leader has loaded
  std::vector<DatedNote<ShareGroupChanged>> changes;
  std::vector<DatedNote<ShareAssignmentChanged>> assignments;
  IdMap<HostIndex, std::int64_t> delivered;  // by member

  /// Null until a leader has loaded the state of the partition.
  const SharePartitionHistory* find(TopicPartition tp) const;

  friend bool operator==(const ShareGroupHistory&, const ShareGroupHistory&) = default;
  FIELDS(name, partitions, changes, assignments, delivered)
};

class ShareHistory {
 public:
  /// `hosts` has the names of all hosts.
  ShareHistory(const Scenario& scenario, const std::vector<std::string>& hosts);

  /// Null if there is no share group with this id.
  const ShareGroupHistory* group(GroupId id) const;

  /// These take the notes of share groups, and update `history` where it measures the same.
  void on(const NoteSource& source, const ShareStateLoaded& note, History& history);
  void on(const NoteSource& source, const ShareRecordsChanged& note, History& history);
  void on(const NoteSource& source, const ShareStateStored& note, History& history);
  void on(const NoteSource& source, const ShareGroupChanged& note, History& history);
  void on(const NoteSource& source, const ShareAssignmentChanged& note, History& history);
  static void on(const NoteSource& source, const ShareAcknowledgementsCompleted& note, History& history);

  /// As History::forget_warm_up(). The last change of each group and member stays, with the time 0.
  void forget_warm_up();

  /// Takes the place of History::polled() for a share consumer.
  void polled(HostIndex member, const PollReturned& returned, Instant now, History& history);

  friend bool operator==(const ShareHistory&, const ShareHistory&) = default;
  FIELDS(groups_, group_by_host_)

 private:
  IdMap<GroupId, ShareGroupHistory> groups_;
  IdMap<HostIndex, GroupId> group_by_host_;
};

/// The records of a partition that were accepted although the member that received them ended before processing them.
std::vector<Unworked> accepted_unprocessed(const GroupHistory& group, TopicPartition tp,
                                           const SharePartitionHistory& partition);
/// The number of these offsets that are archived and that the group has never processed.
std::int64_t archived_unprocessed(const GroupHistory& group, TopicPartition tp, const SharePartitionHistory& partition,
                                  const IntervalSet& offsets);

}  // namespace kafkasim::sim
