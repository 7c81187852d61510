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

Repetition after_right_answer(Repetition repetition, std::int64_t today) {
  constexpr std::int64_t kIntervalDays[] = {1, 3, 7, 14, 30, 60, 120};
  if (today < repetition.due) return repetition;
  const std::int64_t index = std::min<std::int64_t>(repetition.streak, std::ssize(kIntervalDays) - 1);
  return {repetition.streak + 1, today + kIntervalDays[index]};
}

const char* repeat_label(RepeatState state) {
  switch (state) {
    case RepeatState::missed:
      return "missed last time";
    case RepeatState::due:
      return "due again";
    case RepeatState::unseen:
      return "new";
    case RepeatState::not_due:
      return "not due yet";
  }
  return "";
}

}  // namespace kafkasim::sim
