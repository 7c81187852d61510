// The one public metric by which all reruns of a symptom are judged.
#pragma once

#include <memory>

#include "sim/commands/whatif/symptom.hpp"

namespace kafkasim::sim {

struct Scenario;

/// Runs the scenario once more, and sets the symptom's `metric` and `baseline`. The metric covers all partitions of the
/// client, and a time or a lag is measured from the first fault on. It stays empty if no metric shows the symptom.
Symptom with_metric(const Scenario& scenario, const Result& result, Symptom symptom);

/// The scenario with the symptom's metric as its last `show` line.
std::shared_ptr<const Scenario> showing_metric(Scenario scenario, const Symptom& symptom);

}  // namespace kafkasim::sim
