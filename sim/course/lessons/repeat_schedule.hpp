// When `kafkasim drill` asks a question again. Predictions and open questions share this schedule.
#pragma once

#include <cstdint>

namespace kafkasim::sim {

/// The drill asks its questions in this order.
enum class RepeatState : std::uint8_t { missed, due, unseen, not_due };

struct Repetition {
  std::int64_t streak = 0;  // the right answers since the last wrong one, without early ones
  std::int64_t due = 0;     // a day, as local_day() counts it
};

/// Today in the user's time zone, in days since 1970-01-01.
std::int64_t local_day();

/// An answer before the due day changes nothing, so repeating a question on one day does not extend its interval.
Repetition after_right_answer(Repetition repetition, std::int64_t today);

const char* repeat_label(RepeatState state);

}  // namespace kafkasim::sim
