// The send rate and the record keys of a producer, as the scenario describes them.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "core/base/fields.hpp"
#include "core/base/time.hpp"
#include "sim/scenario/model/values.hpp"

namespace kafkasim::sim {

struct KeySpec {
  enum class Kind : std::uint8_t { none, constant, sequence, uniform, zipf, hot };
  Kind kind = Kind::none;
  std::string constant;   // the key of Kind::constant
  std::int64_t keys = 0;  // the number of distinct keys
  Ratio shape{};          // the zipf exponent, or the share of the hot key
  friend bool operator==(const KeySpec&, const KeySpec&) = default;
  FIELDS(kind, constant, keys, shape)
};

/// Makes the keys of a producer visit the partitions in turn. Only a scale model of `review` has it.
struct KeyRotationSpec {
  int partitions = 1;
  std::int64_t thinning = 1;  // only one key in this many is used, so that a key repeats as often as at full size
};

/// One phase of a rate that changes over time.
struct RateStep {
  Duration length{};            // 0 means forever
  std::int64_t from_milli = 0;  // records per 1000 s at the start of the step
  std::int64_t to_milli = 0;    // the rate at the end of the step; a different value makes a ramp
  friend bool operator==(const RateStep&, const RateStep&) = default;
  FIELDS(length, from_milli, to_milli)
};

struct RateSpec {
  enum class Kind : std::uint8_t { none, even, poisson, on_off, steps, max, await };
  Kind kind = Kind::none;
  std::int64_t per_1000s = 0;  // records per 1000 s, rounded (5/h gives 1); compute intervals from per_second
  Ratio per_second{};          // the exact rate: 10/min is 1/6
  Duration on{}, off{};        // the lengths of the phases of on_off
  std::vector<RateStep> steps;
  int loops = 0;  // the N of await(N)
  friend bool operator==(const RateSpec&, const RateSpec&) = default;
  FIELDS(kind, per_1000s, per_second, on, off, steps, loops)
};

}  // namespace kafkasim::sim
