// An exercise and a verdict for the playground. sim/web/app/live/live.d.ts describes the fields.
#pragma once

#include "sim/common/util/json_writer.hpp"
#include "sim/course/exercise/exercise_judge.hpp"

namespace kafkasim::sim {

/// The ticket, with the values of the attempt.
void write_exercise(JsonWriter& json, const Exercise& exercise, const Attempt& attempt);
void write_exercise_verdict(JsonWriter& json, const ExerciseVerdict& verdict);

}  // namespace kafkasim::sim
