// The property `incidents`: no wait of a second or more is missing from the incidents of a result.
#pragma once

#include "sim/record/result/incident.hpp"
#include "sim/record/result/result.hpp"
#include "tests/chaos/explanations.hpp"

namespace kafkasim::chaos {

/// Compares the incidents with the metrics, the partitions' own meters, the findings and the flow recorder.
void check_incidents(const sim::Result& result, ExplanationCheck& check);

}  // namespace kafkasim::chaos
