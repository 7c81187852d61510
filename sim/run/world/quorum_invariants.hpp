// The invariants of a quorum of several KRaft controllers.
#pragma once

#include <cstdint>
#include <map>

#include "core/base/fields.hpp"
#include "core/protocol/quorum_messages.hpp"
#include "core/protocol/quorum_notes.hpp"

namespace kafkasim::sim {

struct World;

/// A violation fails an INVARIANT.
///
/// OneQuorumLeader         an epoch has at most one leader, and all voters that know a leader of it agree
/// CommittedByMajority     a leader commits only records that a majority of the voters has
/// CommittedMetadataStays  the leader of a later epoch has every committed record, and no voter truncates one
///
/// Raft guarantees them only while the voters keep their disks. `lose_data` therefore asks may_lose_log().
class QuorumInvariants {
 public:
  void on(const World& world, const QuorumRoleChanged& note);
  void on(const World& world, const MetadataCommitted& note);
  void on(const World& world, const MetadataTruncated& note) const;

  /// True if a majority of all voters has this voter's records without it, and no open election depends on its vote.
  bool may_lose_log(const World& world, BrokerId voter) const;

  friend bool operator==(const QuorumInvariants&, const QuorumInvariants&) = default;
  FIELDS(leaders_, committed_)

 private:
  std::map<std::int32_t, BrokerId> leaders_;  // by epoch
  LogPosition committed_{};                   // the highest so far; epoch 0: only the metadata of time 0
};

}  // namespace kafkasim::sim
