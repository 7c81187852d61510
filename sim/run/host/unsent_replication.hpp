// The fetch responses that a leader has not sent when it crashes. With acks=1, their records are already acknowledged.
#pragma once

#include "sim/run/net/connection.hpp"

namespace kafkasim::sim {

struct Host;
struct World;

/// The host's process crashes or loses power now. Drops the responses to its followers that had not left the process.
void drop_unsent_replication(World& world, const Host& host);

/// Only for HostSpec::delays_before_crash. Returns when a response leaves that is ready at `written`, just before a
/// crash. A response that would give an acknowledged record its second copy waits until the crash.
Instant delay_replication(World& world, ConnectionId id, const Response& response, Instant written);

}  // namespace kafkasim::sim
