// Charges processes the CPU time of compression and decompression. Call these only if Plan::compresses is set.
#pragma once

#include "sim/run/world/world.hpp"

namespace kafkasim::sim {

/// The producer has compressed a batch.
void charge_compression(World& world, Host& producer, const BatchClosed& batch);
/// The time at which the producer has compressed its batches and can write the request.
Instant compressed_at(World& world, const Host& producer, const Request& request);
/// The time of an I/O thread to validate the compressed batches of a request, and to recompress batches.
Duration charge_validation(World& world, const Host& broker, HostIndex client, const Request& request);
/// The time from now until the consumer has decompressed the batches of a response.
Duration charge_decompression(World& world, Host& consumer, const Response& response);

}  // namespace kafkasim::sim
