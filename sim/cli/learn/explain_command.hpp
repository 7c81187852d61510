// The parts of `kafkasim explain` that `kafkasim list` and `kafkasim learn` also use.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "sim/course/lessons/answers.hpp"
#include "sim/course/lessons/lessons.hpp"
#include "sim/present/terminal/terminal.hpp"

namespace kafkasim::sim {

/// The answer or definition with its step of the course. One that does not fit is marked as the closest.
std::string answer_text(const FoundAnswer& found, const Terminal& terminal);
/// The lessons that show the answer, and then the other `hits` of its query.
std::vector<Lesson> lessons_on(const FoundAnswer& found, const std::vector<Lesson>& catalogue,
                               std::vector<Lesson> hits);

/// How many questions follow the closest answer.
inline constexpr std::size_t kOtherQuestions = 3;

/// For a query that no answer fits: the closest answer, and the questions of some or all of the others.
std::string closest_text(const std::vector<FoundAnswer>& closest, bool lists_all, const Terminal& terminal);

/// Whether the text fits a screen of 24 rows, together with the shell's prompt.
bool fits_screen(const std::string& text);

}  // namespace kafkasim::sim
