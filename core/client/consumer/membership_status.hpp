// The state of a member of the consumer protocol (KIP-848), for those who observe it.
#pragma once

#include <cstdint>

#include "core/base/error_code.hpp"
#include "core/base/fields.hpp"
#include "core/base/time.hpp"

namespace kafkasim::core::consumer {

/// Kafka's MemberState, as the client sees it (C-59 to C-69).
enum class MembershipState : std::uint8_t {
  unsubscribed,     // it is not in the group and does not try to join
  joining,          // it sends heartbeats with epoch 0
  reconciling,      // it has received an assignment and has not applied it yet
  acknowledging,    // it has applied the assignment, and its next heartbeat says so
  stable,           // it owns the assignment that it received last
  fenced,           // the coordinator rejected its id or epoch; it rejoins after onPartitionsLost
  prepare_leaving,  // unsubscribe() runs the rebalance listener
  leaving,          // its next heartbeat leaves the group
  stale,            // it left because max.poll.interval.ms was exceeded; it rejoins after onPartitionsLost
  fatal,            // it received an error that it cannot recover from, and never joins again
};

/// What the member needs before it can take its next step.
enum class MembershipWait : std::uint8_t {
  none,         // it is stable, unsubscribed or has failed
  coordinator,  // a lookup of the coordinator, or a heartbeat response
  metadata,     // the metadata of an assigned topic
  poll,         // the application's next poll()
  commit,       // the response to the automatic commit before a reconciliation
  listener,     // the return of the application's rebalance listener
};

struct MembershipStatus {
  MembershipState state = MembershipState::unsubscribed;
  MembershipWait wait = MembershipWait::none;
  std::int32_t epoch = 0;             // as in its heartbeats: 0 to join, -1 or -2 after leaving
  Duration heartbeat_interval{};      // from the coordinator; 0 before the first response
  Instant next_heartbeat = kNever;    // kNever: it sends none, or waits for a response
  ErrorCode error = ErrorCode::NONE;  // the reason for the states `fenced` and `fatal`
  friend bool operator==(const MembershipStatus&, const MembershipStatus&) = default;
  FIELDS(state, wait, epoch, heartbeat_interval, next_heartbeat, error)
};

}  // namespace kafkasim::core::consumer
