// How sarama's AsyncProducer looks up the leader of one partition, with its circuit breaker (SA-2, SA-3).
#pragma once

#include <cstdint>

#include "core/base/fields.hpp"
#include "core/base/time.hpp"

namespace kafkasim::core {

struct LeaderLookup {
  Instant fails_at = kNever;           // the end of the lookup in progress, unless it finds a leader
  std::int64_t metadata_version = 0;   // at the start of that lookup
  Instant backoff_until = kEarliest;   // after a failed record
  Instant failed_at = kEarliest;       // the last failed lookup
  Instant breaker_closes = kEarliest;  // records fail without a lookup until then
  std::int32_t failures = 0;           // of lookups, for the circuit breaker
  bool is_failing = false;             // no lookup has succeeded since the last failure
  bool is_muted = false;               // the open breaker has muted the partition
  bool reached_no_broker = false;      // in the last failed lookup

  friend bool operator==(const LeaderLookup&, const LeaderLookup&) = default;
  FIELDS(fails_at, metadata_version, backoff_until, failed_at, breaker_closes, failures, is_failing, is_muted,
         reached_no_broker)
};

}  // namespace kafkasim::core
