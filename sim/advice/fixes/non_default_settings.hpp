// The settings in which a scenario differs from Kafka's defaults. If no known remedy helps, one of them may be the
// cause.
#pragma once

#include <vector>

#include "sim/advice/fixes/proposal.hpp"
#include "sim/advice/symptoms/symptom.hpp"

namespace kafkasim::sim {

/// One change for each non-default setting that resets it to Kafka's default. It covers the affected client, its
/// topics, the producers of those topics and the brokers.
std::vector<Proposal> resets_to_defaults(const Symptom& symptom, const Scenario& scenario);

/// The explanation for a symptom that such a change prevented. It names the setting and its meaning.
Explanation cause_of_setting(const Change& reset, const Scenario& scenario);

}  // namespace kafkasim::sim
