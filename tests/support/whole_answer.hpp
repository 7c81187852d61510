// The text of `why --all` in one piece. The command prints each part as soon as it is known.
#pragma once

#include <string>

#include "sim/present/advice/answer_text.hpp"

namespace kafkasim::sim {

inline std::string whole_answer_text(const Answer& answer) {
  AnswerText parts{120, true};
  std::string text = parts.harm(answer) + parts.evidence(answer);
  text += parts.changes(answer, answer.remedies);
  return text + parts.end(answer);
}

}  // namespace kafkasim::sim
