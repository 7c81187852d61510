// Names the wait that sets a recovery time, if it is not the client's first wait after the fault.
//
// A wait is a period in which the records of a client are older than the age limit that counts as recovered. The
// recovery time lasts from the first fault to the end of the last wait. With a crash at 10 s and waits from 10 s to
// 12 s and from 50 s to 51 s, the recovery time is 41 s. The second wait is then a late wait, which the crash alone may
// not explain.
#pragma once

#include <vector>

#include "sim/advice/symptoms/symptom.hpp"

namespace kafkasim::sim {

/// The lines that describe the late wait and the last fault or leader change before it. The list is empty unless the
/// symptom is the figure `recovery` and the last wait is late: it follows an earlier wait, or it covers less than half
/// of the recovery time.
std::vector<Message> late_wait(const Result& result, const Symptom& symptom);

}  // namespace kafkasim::sim
