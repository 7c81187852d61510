// What one process has spent on compression, and what it gained.
#pragma once

#include <cstdint>
#include <vector>

#include "core/base/fields.hpp"
#include "core/base/time.hpp"

namespace kafkasim::sim {

/// A period in which the codec of a client was busy for at least 90 % of the time.
struct CodecPeriod {
  static constexpr Duration kShortest = 100ms;  // a shorter period is no sign of an overload

  Instant from{}, to{};
  Duration cpu{};

  friend bool operator==(const CodecPeriod&, const CodecPeriod&) = default;
  FIELDS(from, to, cpu)
};

struct CompressionWork {
  Duration cpu{};                 // the time for compression and decompression
  std::vector<CodecPeriod> busy;  // of a client; only the last one can be shorter than kShortest

  // The rest is about the batches of a producer.
  std::int64_t uncompressed_bytes = 0, compressed_bytes = 0;
  std::int64_t requests = 0;      // the produce requests that brokers received
  std::int64_t recompressed = 0;  // the batches that leaders wrote again with the codec of the topic
  Duration at_leaders{};          // the time that leaders spent on the recompressed batches

  friend bool operator==(const CompressionWork&, const CompressionWork&) = default;
  FIELDS(cpu, busy, uncompressed_bytes, compressed_bytes, requests, recompressed, at_leaders)
};

}  // namespace kafkasim::sim
