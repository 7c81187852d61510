// The notes about the active controller and the voters of a quorum. A single controller emits none of them.
#pragma once

#include <cstdint>
#include <string_view>

#include "core/base/fields.hpp"
#include "core/base/ids.hpp"

namespace kafkasim {

/// A controller became the active one. In a quorum, this is when it commits the first record of its epoch.
/// The controller that is active at time 0 does not emit it.
struct ControllerChanged {
  BrokerId controller;
  std::int32_t epoch = 0;  // the epoch of the quorum, or the controller epoch in ZooKeeper mode
  friend bool operator==(const ControllerChanged&, const ControllerChanged&) = default;
  FIELDS(controller, epoch)
};

/// The states of a voter in Kafka's QuorumState.
enum class QuorumRole : std::uint8_t {
  unattached,   // it does not follow a leader, and waits for one or for its election timeout
  follower,     // it fetches from the leader
  prospective,  // it asks for pre-votes
  candidate,    // it has raised the epoch and asks for votes
  leader,
  resigned,  // it led this epoch, and accepts no more writes
};

/// Why a voter changed its role, epoch or leader.
enum class QuorumReason : std::uint8_t {
  started,            // the process started, with the election state from its disk
  fetch_timeout,      // no fetch succeeded within controller.quorum.fetch.timeout.ms
  leader_resigned,    // the leader sent EndQuorumEpoch
  election_timeout,   // it learned of no leader, or got too few answers, within its election timeout
  split_vote,         // the election timeout of a candidate ended, and another voter had refused its vote
  pre_vote_granted,   // by a majority
  pre_vote_rejected,  // by so many voters that no majority is possible
  elected,            // a majority voted for it
  higher_epoch,       // a message had a higher epoch, but named no leader
  leader_found,       // a message named the leader
  check_quorum,       // no majority fetched from the leader within 1.5 fetch timeouts
  shutdown,           // the leader's process is stopping
};

std::string_view name(QuorumRole role);
std::string_view name(QuorumReason reason);

/// A voter changed its role, epoch or leader. The voters at time 0 do not emit it.
struct QuorumRoleChanged {
  BrokerId voter;
  QuorumRole role = QuorumRole::unattached;
  QuorumReason reason = QuorumReason::started;
  std::int32_t epoch = 0;
  BrokerId leader;  // the leader of this epoch, if the voter knows it
  friend bool operator==(const QuorumRoleChanged&, const QuorumRoleChanged&) = default;
  FIELDS(voter, role, reason, epoch, leader)
};

/// The leader of `epoch` raised its high watermark to `end`. The notes of the committed records follow.
struct MetadataCommitted {
  BrokerId leader;
  std::int32_t epoch = 0;
  std::int64_t end = 0;
  friend bool operator==(const MetadataCommitted&, const MetadataCommitted&) = default;
  FIELDS(leader, epoch, end)
};

/// A voter removed uncommitted records that the leader does not have.
struct MetadataTruncated {
  BrokerId voter;
  std::int64_t from = 0;  // the log end before
  std::int64_t to = 0;
  friend bool operator==(const MetadataTruncated&, const MetadataTruncated&) = default;
  FIELDS(voter, from, to)
};

}  // namespace kafkasim
