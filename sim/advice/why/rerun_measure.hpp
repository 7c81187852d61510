// The reruns can compare another number than the one in the headline of an answer. This note then names that number.
#pragma once

#include "sim/advice/why/answer.hpp"

namespace kafkasim::sim {

/// Says what the reruns measure, such as "The reruns measure 'lag', which is 120 in this run". The message is empty if
/// the reruns judge an expectation, have no metric, or measure the number in the headline. `result` is the original
/// run.
Message rerun_measure_note(const Result& result, const Answer& answer);

}  // namespace kafkasim::sim
