// Applies client quotas to the connections of brokers (R6.4). Call these functions only if World::quotas exists.
#pragma once

#include "sim/run/world/world.hpp"

namespace kafkasim::sim {

/// An I/O thread has served the request. This limits the size of a fetch before the broker sees it.
void meter_request(World& world, const Host& broker, Envelope& request);
/// The broker has completed the request. `response` is null with acks=0. A throttled fetch loses its records.
/// Returns false if the response is delayed, and the caller must not send it.
bool meter_response(World& world, Host& broker, RequestToken token, Response* response);
/// Tells a client the throttle time of a response that it is about to receive.
void report_throttle(World& world, Host& client, ConnectionId id, Correlation correlation);
/// A timer of TimerKind::throttle has fired on a client or a broker.
void end_throttle(World& world, Host& host, std::int32_t index);

}  // namespace kafkasim::sim
