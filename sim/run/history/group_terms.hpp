// The states and decisions of a group coordinator in terms that apply to both group protocols.
#pragma once

#include <cstddef>
#include <string_view>

#include "core/protocol/decision.hpp"
#include "core/protocol/notes.hpp"

namespace kafkasim::sim {

/// In the order of GroupStateChanged::State, as Kafka prints them.
inline constexpr std::string_view kGroupStateNames[] = {"Empty", "PreparingRebalance", "CompletingRebalance", "Stable",
                                                        "Dead",  "Assigning",          "Reconciling"};
/// In the order of GroupStateChanged::Reason.
inline constexpr std::string_view kRebalanceReasonNames[] = {"none",   "join",         "leave",    "expired",
                                                             "rejoin", "subscription", "metadata", "pending_sync"};

constexpr std::string_view state_name(GroupStateChanged::State state) {
  return kGroupStateNames[static_cast<std::size_t>(state)];
}
constexpr std::string_view reason_name(GroupStateChanged::Reason reason) {
  return kRebalanceReasonNames[static_cast<std::size_t>(reason)];
}

constexpr bool is_rebalancing(GroupStateChanged::State state) {
  using enum GroupStateChanged::State;
  return state != empty && state != stable && state != dead;
}

/// Whether `note` starts a rebalance, if none is in progress. `epoch` and `members` are those of the group's previous
/// note. A consumer group is also Reconciling while a static member restarts, which is no rebalance.
inline bool starts_rebalance(const GroupStateChanged& note, Generation epoch, std::int32_t members) {
  if (note.type == GroupType::classic) return is_rebalancing(note.state);
  return note.state == GroupStateChanged::State::assigning || (note.generation > epoch && members + note.members > 0);
}

/// Whether the decision ends the membership of Decided::member.
constexpr bool removes_member(Decision decision) {
  using enum Decision;
  return decision == member_left || decision == member_session_expired || decision == member_rejoin_timed_out ||
         decision == member_join_timed_out || decision == member_sync_timed_out || decision == member_replaced ||
         decision == member_revocation_timed_out;
}

/// Whether the decision rejects a request of Decided::member and leaves the group as it is.
constexpr bool rejects_member(Decision decision) {
  using enum Decision;
  return decision == member_rejected || decision == member_fenced || decision == instance_id_unreleased ||
         decision == migration_refused || decision == upgrade_failed;
}

}  // namespace kafkasim::sim
