// The part of a run in which the reruns measure a symptom.
#pragma once

#include "sim/advice/symptoms/symptom.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {

/// A count of records covers the whole run. A wait or a peak of the lag is measured from the first fault on. If the
/// client has several episodes of the problem, such as two outages, the period leaves out the episodes that other
/// faults have caused. The end is kNever if the period lasts until the run ends.
Span measured_period(const Scenario& scenario, const Result& result, const Symptom& symptom);

}  // namespace kafkasim::sim
