// Names the wait that sets a recovery time, if it is not the client's first wait after the fault.
#pragma once

#include <vector>

#include "sim/advice/symptoms/symptom.hpp"

namespace kafkasim::sim {

/// The statement on that wait, and the last fault or leader change before it. The list is empty unless the symptom is
/// the figure `recovery`, and that figure ends with a wait that began long after the first fault or after the client
/// had caught up.
std::vector<Message> late_wait(const Result& result, const Symptom& symptom);

}  // namespace kafkasim::sim
