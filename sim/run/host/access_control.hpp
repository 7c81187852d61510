// Authentication and authorization on a broker's listener. Call these functions only if World::security is set.
#pragma once

#include "sim/run/world/world.hpp"

namespace kafkasim::sim {

/// Authenticates a new connection. Returns false if the connection of another broker fails, which then looks refused.
/// A client learns of a failure with its first request.
bool authenticate(World& world, ConnectionId id);

/// Returns true if the broker must process the request, from which the denied topics are then removed. Otherwise the
/// response or the end of the connection is in `turn`.
bool admit_request(World& world, RequestToken token, Request& request, Turn& turn);

/// Adds the errors of the denied topics to the broker's response, which is null with acks=0. Returns whether there
/// were any.
bool report_denied_topics(World& world, ConnectionId id, Response* response);

}  // namespace kafkasim::sim
