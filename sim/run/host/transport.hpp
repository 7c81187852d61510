// The CPU time that a connection costs for each byte if it uses TLS, or if the broker cannot use zero copy.
#pragma once

#include "sim/run/world/world.hpp"

namespace kafkasim::sim {

/// The transport of a connection that `client` has just opened.
Transport transport_of(const World& world, const Host& client, const Connection& connection);

/// The time in which the server's network thread decrypts a request on a TLS connection.
Duration decrypt_request(Host& server, std::size_t thread, std::int64_t bytes);
/// The time in which the server's network thread encrypts or copies a response that has `record_bytes` of batches.
Duration write_response(Host& server, const Connection& connection, std::int64_t bytes, std::int64_t record_bytes);
/// A thread passes the bytes to the link while it works on them, from `begin` to `end`. Returns the time from which the
/// link sends them, so that the last byte does not leave before `end`.
Instant departure_of(const World& world, std::int64_t bytes, Instant begin, Instant end);

/// A client encrypts a request on its one network thread. Returns the time from which the link sends it.
Instant encrypt_request(const World& world, Host& client, std::int64_t bytes);
/// A client decrypts a response while it arrives. Returns the time that remains after the last byte.
Duration decrypt_response(const World& world, Host& client, std::int64_t bytes);

}  // namespace kafkasim::sim
