// When applications send, and with which keys, as a scenario says it.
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
  std::string constant;
  std::int64_t keys = 0;
  Ratio shape{};  // zipf exponent; share of the hot key
  friend bool operator==(const KeySpec&, const KeySpec&) = default;
  FIELDS(kind, constant, keys, shape)
};

struct RateStep {
  Duration length{};            // 0 = for ever
  std::int64_t from_milli = 0;  // records per 1000 s at the start of the step
  std::int64_t to_milli = 0;    // at its end (a ramp when different)
  friend bool operator==(const RateStep&, const RateStep&) = default;
  FIELDS(length, from_milli, to_milli)
};

struct RateSpec {
  enum class Kind : std::uint8_t { none, even, poisson, on_off, steps, max, await };
  Kind kind = Kind::none;
  std::int64_t per_1000s = 0;  // records per 1000 s, rounded (5/h = 1.39 becomes 1: use per_second for the interval)
  Ratio per_second{};          // the same, exact: 10/min = 1/6
  Duration on{}, off{};        // on_off
  std::vector<RateStep> steps;
  int loops = 0;  // await(N)
  friend bool operator==(const RateSpec&, const RateSpec&) = default;
  FIELDS(kind, per_1000s, per_second, on, off, steps, loops)
};

}  // namespace kafkasim::sim
