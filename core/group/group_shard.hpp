// The groups of one partition of `__consumer_offsets`, and what waits for its log.
#pragma once

#include <cstdint>
#include <vector>

#include "core/base/error_code.hpp"
#include "core/base/fields.hpp"
#include "core/base/id_map.hpp"
#include "core/base/ids.hpp"
#include "core/base/shared_value.hpp"
#include "core/group/classic/classic_group.hpp"
#include "core/group/offsets.hpp"
#include "core/protocol/effects.hpp"
#include "core/protocol/transaction_records.hpp"

namespace kafkasim::core {

/// A reply that is ready but waits for the log (S-15).
struct DeferredReply {
  enum class Api : std::uint8_t {
    heartbeat,
    leave,
    offset_commit,
    offset_fetch,
    txn_offset_commit,
    delete_group,
    prepared
  };
  RequestToken to;
  Api api = Api::heartbeat;
  ErrorCode error = ErrorCode::NONE;
  std::vector<std::pair<TopicPartition, CommittedOffset>> offsets{};  // offset_fetch only
  std::vector<ErrorCode> members{};                                   // leave only
  Instant deadline = kNever;                                          // offsets.commit.timeout.ms
  bool own = false;                                                   // of the operation that wrote, not of a later one
  SharedValue<Response> response{};                                   // prepared only: it is sent unless `error` is set

  friend bool operator==(const DeferredReply&, const DeferredReply&) = default;
  FIELDS(to, api, error, offsets, members, deadline, own, response)
};

/// One write, from hand-over to the broker until it is committed or refused.
struct WriteInFlight {
  enum class Kind : std::uint8_t { offsets, new_group, assignment, empty_group, static_rejoin, sweep, marker };
  std::uint64_t token = 0;
  Kind kind = Kind::offsets;
  GroupId group;
  GroupMetadataRecord record;          // not for offsets
  Instant deadline = kNever;           // offsets.commit.timeout.ms
  bool timed_out = false;              // it has passed and the group was told
  std::vector<DeferredReply> replies;  // its own, and those of later operations that wrote nothing
  std::vector<GroupId> forgotten{};    // sweep: groups that end with it
  TransactionMarker marker{};          // marker: the end of a transaction with offsets here
  std::uint64_t ticket = 0;            // marker: whom to tell
  StaticMemberRejoin static_rejoin{};  // for Kind::static_rejoin

  friend bool operator==(const WriteInFlight&, const WriteInFlight&) = default;
  FIELDS(token, kind, group, record, deadline, timed_out, replies, forgotten, marker, ticket, static_rejoin)
};

/// Sends a reply that need not wait any longer.
void send(const DeferredReply& reply, Turn& turn);

struct GroupShard {
  LeaderEpoch epoch;
  bool loading = true;
  IdMap<GroupId, ClassicGroup> groups;  // the consumer groups are in ConsumerGroups
  GroupOffsets offsets;
  std::vector<WriteInFlight> writes;  // oldest first
  Instant sweep_at = kNever;          // when old offsets and empty groups are looked for next

  /// Groups and offsets as the log tells them, oldest record first. Groups of offsets alone are Empty.
  void replay(const GroupRecords& records);
  void replay(const TransactionMarker& marker) { offsets.end_transaction(marker.producer_id, marker.commit); }
  /// Earliest time limit of a write or of a reply that waits for one.
  Instant next_limit() const;

  friend bool operator==(const GroupShard&, const GroupShard&) = default;
  FIELDS(epoch, loading, groups, offsets, writes, sweep_at)
};

}  // namespace kafkasim::core
