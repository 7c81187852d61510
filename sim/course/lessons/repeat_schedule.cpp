#include "sim/course/lessons/repeat_schedule.hpp"

#include <algorithm>
#include <ctime>
#include <iterator>

namespace kafkasim::sim {

std::int64_t local_day() {
  constexpr std::int64_t kSecondsInDay = 86'400;
  const std::time_t now = std::time(nullptr);
  std::tm local{};
  localtime_r(&now, &local);
  return (now + local.tm_gmtoff) / kSecondsInDay;
}

QuestionReview after_right_answer(QuestionReview review, std::int64_t today) {
  constexpr std::int64_t kIntervalDays[] = {1, 3, 7, 14, 30, 60, 120};
  if (today < review.due) return review;
  const std::int64_t index = std::min<std::int64_t>(review.streak, std::ssize(kIntervalDays) - 1);
  return {review.streak + 1, today + kIntervalDays[index]};
}

const char* review_label(ReviewState state) {
  switch (state) {
    case ReviewState::missed:
      return "missed last time";
    case ReviewState::due:
      return "due for review";
    case ReviewState::unseen:
      return "new";
    case ReviewState::not_due:
      return "not due yet";
  }
  return "";
}

}  // namespace kafkasim::sim
