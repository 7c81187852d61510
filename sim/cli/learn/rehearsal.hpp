// The open questions of `kafkasim drill`: the student answers aloud, reads the model answer, and judges the result.
#pragma once

#include <string>
#include <vector>

#include "sim/course/lessons/student_progress.hpp"
#include "sim/course/search/answer_search.hpp"
#include "sim/present/terminal/terminal.hpp"

namespace kafkasim::sim {

/// Sorts the questions by the student's schedule. New questions keep their order.
void order_by_schedule(std::vector<ModelAnswer>& questions, const StudentProgress& progress);

/// A sentence that says how many of the essential questions the student has seen.
std::string essentials_text(const std::vector<ModelAnswer>& questions, const StudentProgress& progress);

/// Asks the questions until the student quits. On a terminal, a missed question returns at the end. Returns those that
/// were missed at the first attempt. `progress` may be null.
std::vector<ModelAnswer> rehearse(const std::vector<ModelAnswer>& questions, StudentProgress* progress,
                                  const Terminal& terminal);

}  // namespace kafkasim::sim
