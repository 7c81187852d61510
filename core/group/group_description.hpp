// A group as its coordinator knows it, in the same form for the classic protocol and the consumer protocol.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "core/base/time.hpp"
#include "core/protocol/notes.hpp"

namespace kafkasim::core {

/// The properties of a group that take constant time to read.
struct GroupSummary {
  GroupType type = GroupType::classic;
  GroupStateChanged::State state = GroupStateChanged::State::empty;
  std::int32_t epoch = 0;             // the group epoch, or the generation of a classic group
  std::int32_t assignment_epoch = 0;  // of the target assignment; the generation of a classic group
  std::int32_t members = 0;
  std::int32_t classic_members = 0;  // those that use the classic protocol
};

struct MemberDescription {
  MemberId id;
  std::string client;  // the client id of its latest process
  std::string
      listed_client;        // the one that Kafka's tools show: a classic static member keeps that of its first process
  std::string instance_id;  // "" = dynamic
  GroupType protocol = GroupType::classic;
  std::int32_t epoch = 0;  // the member epoch or the generation; kStaticLeaveEpoch after a static member has closed
  MemberState state = MemberState::stable;
  std::vector<TopicId> topics;    // by name and by resolved pattern
  Assignment assigned;            // without `pending_revocation`
  Assignment target;              // equals `assigned` in a classic group
  Assignment pending_revocation;  // the member owns these until it acknowledges their revocation
  Duration session_timeout{};
  Duration rebalance_timeout{};
  bool has_group_timeout = false;  // `session_timeout` is consumer.session.timeout.ms
  Instant session_deadline = kNever;
};

struct GroupDescription : GroupSummary {
  std::string assignor;                                // the server-side assignor, or the protocol of a classic group
  MemberId leader;                                     // of a classic group
  std::vector<MemberDescription> member_descriptions;  // ordered by id
  Instant assigned_at = Instant::min();  // the wall time of the target assignment of the consumer protocol
};

}  // namespace kafkasim::core
