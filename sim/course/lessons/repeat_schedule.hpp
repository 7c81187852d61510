// When `kafkasim drill` asks a question again. Predictions and open questions share this schedule.
#pragma once

#include <cstdint>

namespace kafkasim::sim {

/// The drill asks its questions in this order.
enum class ReviewState : std::uint8_t { missed, due, unseen, not_due };

struct QuestionReview {
  std::int64_t streak = 0;  // the right answers since the last wrong one, without early ones
  std::int64_t due = 0;     // a day, as local_day() counts it
};

/// Today in the user's time zone, in days since 1970-01-01.
std::int64_t local_day();

/// An answer before the due day changes nothing, so repeating a question on one day does not extend its interval.
QuestionReview after_right_answer(QuestionReview review, std::int64_t today);

const char* review_label(ReviewState state);

}  // namespace kafkasim::sim
