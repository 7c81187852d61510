// The analysis of a run can give two causes for one wait, such as two brokers that were down at the same time. The
// reruns without each fault can then show that the second cause has no effect.
#pragma once

#include "sim/advice/why/answer.hpp"

namespace kafkasim::sim {

/// Whether the reruns in Answer::blame refute the second cause. They do if at least one fault is behind that cause, and
/// each such fault has no effect and is not also behind the first cause. A fault is behind a cause if the fault hits a
/// host that the cause names. Answer::has_second_cause() must be true.
bool is_second_cause_refuted(const Result& result, const Answer& answer);

}  // namespace kafkasim::sim
