// The Raft protocol of the controller quorum (KIP-595, KIP-996): its messages, and the entries of its log.
// Voters and brokers fetch the log with MetadataFetch (controller_messages.hpp).
#pragma once

#include <cstdint>
#include <vector>

#include "core/base/error_code.hpp"
#include "core/base/fields.hpp"
#include "core/base/ids.hpp"
#include "core/protocol/decision.hpp"
#include "core/protocol/metadata_records.hpp"

namespace kafkasim {

/// The epoch of a quorum at time 0. The first voter leads it.
inline constexpr std::int32_t kFirstQuorumEpoch = 1;

/// What a node knows of the leader of the quorum. Every Raft response carries it.
struct LeaderAndEpoch {
  BrokerId leader{};  // unknown: the node knows no leader of this epoch
  std::int32_t epoch = 0;
  friend bool operator==(const LeaderAndEpoch&, const LeaderAndEpoch&) = default;
  FIELDS(leader, epoch)
};

/// The end of a log, or of one epoch in it. Of two logs, the one with the greater position is more up to date.
struct LogPosition {
  std::int32_t epoch = 0;  // of the record before `end`
  std::int64_t end = 0;
  friend constexpr auto operator<=>(const LogPosition&, const LogPosition&) = default;
  FIELDS(epoch, end)
};

/// One record of the replicated log. `unclean` and `decided` are not in Kafka's log. They let any leader that commits
/// the record report why it was written.
struct QuorumEntry {
  std::int32_t epoch = 0;
  MetadataRecord record;
  bool unclean = false;
  Decided decided{};
  friend bool operator==(const QuorumEntry&, const QuorumEntry&) = default;
  FIELDS(epoch, record, unclean, decided)
};

struct VoteRequest {
  BrokerId replica_id;
  std::int32_t replica_epoch = 0;
  LogPosition log_end;
  bool pre_vote = false;  // the sender has not raised its epoch, and the answer is not a vote
  friend bool operator==(const VoteRequest&, const VoteRequest&) = default;
  FIELDS(replica_id, replica_epoch, log_end, pre_vote)
};

struct VoteResponse {
  ErrorCode error = ErrorCode::NONE;
  LeaderAndEpoch current_leader{};
  bool vote_granted = false;
  bool voted_for_another = false;  // not in Kafka's response; it only lets the candidate report a split vote
  friend bool operator==(const VoteResponse&, const VoteResponse&) = default;
  FIELDS(error, current_leader, vote_granted, voted_for_another)
};

/// A leader announces itself to a voter.
struct BeginQuorumEpochRequest {
  LeaderAndEpoch leader;
  friend bool operator==(const BeginQuorumEpochRequest&, const BeginQuorumEpochRequest&) = default;
  FIELDS(leader)
};

struct BeginQuorumEpochResponse {
  ErrorCode error = ErrorCode::NONE;
  LeaderAndEpoch current_leader{};
  friend bool operator==(const BeginQuorumEpochResponse&, const BeginQuorumEpochResponse&) = default;
  FIELDS(error, current_leader)
};

/// A leader tells a voter that it has resigned.
struct EndQuorumEpochRequest {
  LeaderAndEpoch leader;
  std::vector<BrokerId> preferred_successors;  // the voter with the longest log is first
  friend bool operator==(const EndQuorumEpochRequest&, const EndQuorumEpochRequest&) = default;
  FIELDS(leader, preferred_successors)
};

struct EndQuorumEpochResponse {
  ErrorCode error = ErrorCode::NONE;
  LeaderAndEpoch current_leader{};
  friend bool operator==(const EndQuorumEpochResponse&, const EndQuorumEpochResponse&) = default;
  FIELDS(error, current_leader)
};

}  // namespace kafkasim
