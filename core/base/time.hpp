// Simulated time: 64-bit integer nanoseconds, nothing else (no clock is ever read).
#pragma once

#include <chrono>
#include <cstdint>
#include <limits>

namespace kafkasim {

/// A span of simulated time.
using Duration = std::chrono::nanoseconds;

/// Tag for instants of the run: it has no now(), so nobody can ask it for the time.
struct SimulatedClock {
  using rep = std::int64_t;
  using period = std::nano;
  using duration = Duration;
  using time_point = std::chrono::time_point<SimulatedClock>;
  static constexpr bool is_steady = true;
};

/// An instant of the run: nanoseconds since its start. Negative for preloaded records and before a warm start.
using Instant = std::chrono::time_point<SimulatedClock>;

using namespace std::chrono_literals;

inline constexpr Instant kStart{};
/// No event is earlier. It is the initial value of a time until which something is busy or has to wait.
inline constexpr Instant kEarliest = kStart - 1h;
inline constexpr Instant kNever{Duration{std::numeric_limits<std::int64_t>::max()}};

constexpr std::int64_t nanoseconds(Instant at) { return __builtin_bit_cast(std::int64_t, at); }
constexpr std::int64_t nanoseconds(Duration span) { return __builtin_bit_cast(std::int64_t, span); }
constexpr Instant at_nanoseconds(std::int64_t value) { return __builtin_bit_cast(Instant, value); }

// In a file that is not optimized, an operator of <chrono> makes up to eight calls. These overloads make one.
#define KAFKASIM_TIME_OPERATOR(Result, op, Left, Right)                                                            \
  constexpr Result operator op(Left a, Right b) {                                                                  \
    return __builtin_bit_cast(Result, __builtin_bit_cast(std::int64_t, a) op __builtin_bit_cast(std::int64_t, b)); \
  }
#define KAFKASIM_TIME_COMPARISONS(Time)        \
  KAFKASIM_TIME_OPERATOR(bool, <, Time, Time)  \
  KAFKASIM_TIME_OPERATOR(bool, <=, Time, Time) \
  KAFKASIM_TIME_OPERATOR(bool, >, Time, Time)  \
  KAFKASIM_TIME_OPERATOR(bool, >=, Time, Time) \
  KAFKASIM_TIME_OPERATOR(bool, ==, Time, Time)
KAFKASIM_TIME_COMPARISONS(Instant)
KAFKASIM_TIME_COMPARISONS(Duration)
KAFKASIM_TIME_OPERATOR(Duration, -, Instant, Instant)
KAFKASIM_TIME_OPERATOR(Instant, -, Instant, Duration)
KAFKASIM_TIME_OPERATOR(Instant, +, Instant, Duration)
#undef KAFKASIM_TIME_COMPARISONS
#undef KAFKASIM_TIME_OPERATOR

/// `from + span`, or kNever when either is infinite.
constexpr Instant later(Instant from, Duration span) {
  std::int64_t sum = 0;
  return __builtin_add_overflow(nanoseconds(from), span.count(), &sum) || from == kNever ? kNever : at_nanoseconds(sum);
}

}  // namespace kafkasim
