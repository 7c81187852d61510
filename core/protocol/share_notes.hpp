// The notes of share groups (KIP-932). They are alternatives of Note.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/error_code.hpp"
#include "core/base/fields.hpp"
#include "core/base/ids.hpp"
#include "core/protocol/share_records.hpp"

namespace kafkasim {

/// The values are Kafka's. The client itself sends `gap` for an acquired offset that has no record for the application.
enum class AcknowledgeType : std::uint8_t { gap, accept, release, reject, renew };

/// Acknowledges the offsets from `first` to `last`, both included.
struct AcknowledgementBatch {
  Offset first;
  Offset last;
  AcknowledgeType type = AcknowledgeType::accept;
  friend bool operator==(const AcknowledgementBatch&, const AcknowledgementBatch&) = default;
  FIELDS(first, last, type)
};

// --- the leader of a partition ---------------------------------------------------------------------------------------

/// Why records of a share-partition have changed. The comments name the resulting state.
enum class ShareCause : std::uint8_t {
  fetched,   // acquired; the offsets may include control records and compacted records
  renewed,   // acquired, with a new lock
  accepted,  // acknowledged
  rejected,  // archived
  // These four make the records available. At the delivery count limit, they archive them instead.
  released,
  lock_expired,
  session_closed,     // the member closed its share session
  connection_closed,  // the connection of the share session was closed
  // These four archive offsets that were not delivered to an application this time.
  gap,        // the client found no record: a control record, or a record that compaction has removed
  aborted,    // share.isolation.level is read_committed, and the transaction was aborted
  compacted,  // the records were available again, but compaction has removed them
  deleted,    // the log start offset has passed them
};

/// The state of records has changed. For an acknowledgement or a closed session, the leader writes this note when the
/// share coordinator has confirmed the write. If the leader crashes before that, there is only ShareStateStored.
struct ShareRecordsChanged {
  SharePartitionKey key;
  ShareStateBatch records;  // the offsets, their new state and their delivery count
  ShareCause cause = ShareCause::fetched;
  std::string member;  // the client id of the member that acquires or held the records; empty if there is none
  friend bool operator==(const ShareRecordsChanged&, const ShareRecordsChanged&) = default;
  FIELDS(key, records, cause, member)
};

/// A leader has read the state of a share-partition, at the first ShareFetch in its leader epoch. All acquisitions of
/// earlier leaders have ended.
struct ShareStateLoaded {
  ShareState state;    // its start offset is known
  bool reset = false;  // no start offset was stored, so share.auto.offset.reset has determined it
  friend bool operator==(const ShareStateLoaded&, const ShareStateLoaded&) = default;
  FIELDS(state, reset)
};

// --- the coordinators ------------------------------------------------------------------------------------------------

/// The share coordinator has committed a write of a leader to __share_group_state.
struct ShareStateStored {
  ShareState change;
  friend bool operator==(const ShareStateStored&, const ShareStateStored&) = default;
  FIELDS(change)
};

/// The group coordinator has changed or loaded a share group.
struct ShareGroupChanged {
  enum class Reason : std::uint8_t {
    joined,           // `member`
    left,             // `member`
    session_expired,  // `member`
    subscription,     // `member` has changed its subscription
    metadata,         // the subscribed topics or their numbers of partitions have changed
    initialized,      // partitions have been initialized and can now be assigned
    assigned,         // the assignor has computed the target assignment for `epoch`
    loaded,           // a new coordinator has read the group from its log
  };
  GroupId group;
  std::int32_t epoch = 0;
  std::int32_t members = 0;
  Reason reason = Reason::joined;
  std::string member{};  // a client id
  friend bool operator==(const ShareGroupChanged&, const ShareGroupChanged&) = default;
  FIELDS(group, epoch, members, reason, member)
};

// --- the share consumer ----------------------------------------------------------------------------------------------

/// The member has a new assignment, or has lost its membership.
struct ShareAssignmentChanged {
  enum class Reason : std::uint8_t {
    assigned,
    fenced,                  // the coordinator does not know the member or its epoch, so the member joins again
    poll_interval_exceeded,  // the member leaves, and joins again at the next poll
    left,                    // unsubscribe() or close()
  };
  std::int32_t member_epoch = 0;
  std::vector<TopicPartition> partitions;  // the complete assignment
  Reason reason = Reason::assigned;
  friend bool operator==(const ShareAssignmentChanged&, const ShareAssignmentChanged&) = default;
  FIELDS(member_epoch, partitions, reason)
};

/// The client knows the result of acknowledgements. An AcknowledgementCommitCallback would receive it.
struct ShareAcknowledgementsCompleted {
  TopicPartition partition;
  std::vector<AcknowledgementBatch> batches;
  ErrorCode error = ErrorCode::NONE;
  std::string_view exception{};  // empty for success
  bool synchronous = false;      // commitSync() has sent them, so its CallReturned also reports the first exception
  friend bool operator==(const ShareAcknowledgementsCompleted&, const ShareAcknowledgementsCompleted&) = default;
  FIELDS(partition, batches, error, exception, synchronous)
};

// The names in traces and JSON, which are those of the enumerators.
std::string_view name(AcknowledgeType type);
std::string_view name(ShareRecordState state);
std::string_view name(ShareCause cause);
std::string_view name(ShareGroupChanged::Reason reason);
std::string_view name(ShareAssignmentChanged::Reason reason);

}  // namespace kafkasim
