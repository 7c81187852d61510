// The text of `why --all` in one piece. The command prints each part as soon as it is known.
#pragma once

#include <string>

#include "sim/present/advice/answer_text.hpp"

namespace kafkasim::sim {

inline std::string whole_answer_text(const Answer& answer) {
  AnswerText parts{answer, 120, true};
  std::string text = parts.harm() + parts.evidence();
  text += parts.changes(answer.remedies);
  return text + parts.end();
}

}  // namespace kafkasim::sim
