// What one process has spent on compression, and what it gained.
#pragma once

#include <cstdint>

#include "core/base/fields.hpp"
#include "core/base/time.hpp"

namespace kafkasim::sim {

struct CompressionWork {
  Duration cpu{};  // the time for compression and decompression
  Instant first = kNever, last = kStart;  // of a client: when this work began and ended

  // The rest is about the batches of a producer.
  std::int64_t uncompressed_bytes = 0, compressed_bytes = 0;
  std::int64_t requests = 0;      // the produce requests that brokers received
  std::int64_t recompressed = 0;  // the batches that leaders wrote again with the codec of the topic
  Duration at_leaders{};          // the time that leaders spent on the recompressed batches

  friend bool operator==(const CompressionWork&, const CompressionWork&) = default;
  FIELDS(cpu, first, last, uncompressed_bytes, compressed_bytes, requests, recompressed, at_leaders)
};

}  // namespace kafkasim::sim
